"""One write, step by step: the dialog, the ways to it, and the lesson that offers it."""

from __future__ import annotations

import re

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.visitor import QUICKLY, Visitor


def track(visitor: Visitor, write: str = "x=7") -> Locator:
    """Return the dialog once it shows the write's stops."""
    dialog = visitor.page.get_by_role("dialog", name=f"{write}, step by step")
    expect(dialog.get_by_role("radio", name="Client asks", exact=True)).to_be_focused()
    return dialog


def test_the_arrow_keys_lead_through_a_write(visitor: Visitor, axe: str) -> None:
    """Each stop has its sentence and its picture, and a policy's mark leads to the OK in a run with that policy."""
    page = visitor.page
    visitor.begin_quietly()
    visitor.write("x", "7")
    visitor.play()
    visitor.dock("Requests").get_by_role("row", name="x=7").click()
    visitor.play()  # Choosing a row pauses the run.
    opener = visitor.button("Step by step: x=7")
    opener.click()
    dialog = track(visitor)
    says, holders = dialog.get_by_role("status").last, dialog.locator(".cell.subject:visible")
    expect(says).to_contain_text("Client 1 asks A to write x=7.")
    page.keyboard.press("ArrowLeft")
    expect(dialog.get_by_role("radio", name="Client asks", exact=True)).to_be_checked()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("ArrowRight")
    expect(dialog.get_by_role("radio", name="A's disk", exact=True)).to_be_focused()
    expect(says).to_contain_text("A answers OK to x=7. As far as it knows, no other node has it yet.")
    expect(holders).to_have_count(1)
    quorum = dialog.get_by_role("button", name="Quorum: OK", exact=True)
    quorum.click()
    expect(quorum).to_have_attribute("aria-pressed", "true")
    expect(dialog.get_by_role("status").first).to_contain_text("With quorum, A takes")
    expect(says).to_contain_text(re.compile("A answers OK to x=7: A(,| and)"))
    expect(dialog.locator(".confirmation.counted:visible").first).to_be_visible()
    for width, height in ((1440, 900), (390, 844)):
        page.set_viewport_size({"width": width, "height": height})
        page.keyboard.press("End")
        expect(dialog.get_by_role("radio").last).to_be_in_viewport()
        assert sideways(page) <= 0
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    page.keyboard.press("Escape")
    expect(dialog).to_have_count(0)
    expect(opener).to_be_focused()
    expect(visitor.button("Pause playback")).to_be_attached()


def test_why_and_the_logs_lead_to_the_track(visitor: Visitor) -> None:
    """*Why?* and the Logs tab offer the track of the write that they're about."""
    page = visitor.page
    visitor.begin_quietly()
    visitor.write("x", "7")
    visitor.tool("Step")
    page.get_by_role("button", name="Why did this happen?").click()
    page.get_by_role("region", name="Why?").get_by_role("button", name="Step by step: x=7").click()
    track(visitor).get_by_role("button", name="Close").click()
    page.keyboard.press("Escape")
    visitor.dock("Logs").locator(".log-entry", has_text="x=7").first.click()
    visitor.button("Step by step: x=7").click()
    track(visitor)


def test_a_lesson_offers_the_track_once_its_step_is_done(page: Page) -> None:
    """The lesson makes the write in a cluster of its own, where each policy's OK waits for another node."""
    visitor = Visitor(page).open("/lessons/what-ok-promises?step=four")
    offer = visitor.button("One write, step by step")
    step = page.locator(".step[data-step=four]")
    for name in ("One follower", "A majority"):
        expect(offer).to_have_count(0)
        setting = step.get_by_role("button", name=name)
        setting.click()
        visitor.go_at(QUICKLY)
        expect(setting).to_contain_text("lost", timeout=120_000)
    offer.click()
    dialog = track(visitor, "order=1")
    for words, name in (("Semi-sync: OK", "A hears from B"), ("Sync: OK", "A hears from E")):
        dialog.get_by_role("button", name=words, exact=True).click()
        expect(dialog.get_by_role("radio", name=name, exact=True)).to_be_checked()
