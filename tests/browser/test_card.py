"""Tests of the playground's card: things to try, results, and their cures."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import MakeContext
from tests.support.browser.visitor import QUICKLY, WHOLE, Visitor


def follow(visitor: Visitor, item: str, *verbs: str) -> None:
    """Start an item under *Try this*, and press each button once the card points at it."""
    visitor.page.locator("#tries button:visible, .menu button:visible").filter(has_text=item).click()
    for verb in verbs:
        visitor.page.locator(f"[data-verb={verb}][data-pointed]").click()


@pytest.mark.smoke
def test_a_lost_write_is_named_shared_and_cured(make_context: MakeContext) -> None:
    page = make_context(permissions=["clipboard-read", "clipboard-write"]).new_page()
    visitor = Visitor(page).open()
    visitor.go_at(QUICKLY)
    follow(visitor, "Lose a write", "write")
    expect(page.locator("#recipe-press")).to_have_text("Press Kill leader.")
    visitor.press("Close this card")
    page.reload()
    expect(page.locator("[data-verb=kill][data-pointed]")).to_be_visible()
    expect(page.locator("#card")).to_be_hidden()
    visitor.do("kill")
    expect(page.locator("#result-title")).to_be_visible()
    expect(page.locator("#result-title")).to_have_text("Told OK, then lost: x=2")
    expect(page.locator("#result a:visible")).to_have_attribute("href", "/lessons/lost-after-ok")

    visitor.press("Copy link")
    expect(visitor.button("Copied")).to_be_visible()
    link = page.evaluate("navigator.clipboard.readText()")
    other = Visitor(make_context().new_page()).open(link).page
    expect(other.locator("#result-says")).to_have_text(page.locator("#result-says").inner_text())

    visitor.press("Try it again with Quorum")
    expect(page.locator("[data-setting=replication] [value=quorum]")).to_be_checked()
    expect(page.locator("#script-result")).to_have_attribute("data-tone", "good")
    expect(page.locator("#result")).to_be_hidden()
    expect(page.locator("#card .primary:visible")).to_have_text("Try “Sync or async?”")


@pytest.mark.parametrize(
    "size", [pytest.param((1366, 657), marks=pytest.mark.smoke), (390, 664)], ids=["laptop", "phone"]
)
def test_time_waits_for_the_repair_of_a_hanging_write(
    make_context: MakeContext, size: tuple[int, int]
) -> None:
    page = make_context(viewport={"width": size[0], "height": size[1]}).new_page()
    visitor = Visitor(page).open("/play?v=1&set=replication:sync,discovery:connections&do=0:kill+C&end=1000")
    visitor.do("write")
    expect(page.locator("#cure-says")).to_have_text("Time waits for you.")
    page.reload()
    for part in ("#cure-says", "#way-out", "#time-out"):
        expect(page.locator(part)).to_be_in_viewport(ratio=WHOLE)
    page.locator("#way-out").click()
    expect(page.locator("#narration")).to_contain_text("is on all three nodes")

    visitor.do("kill")
    expect(page.locator("#narration")).to_contain_text("is the new leader")
    visitor.do("write")
    visitor.press("Let it time out")
    expect(page.locator("#result-title")).to_contain_text("No answer, but saved")


def test_a_hold_brings_back_a_card_that_was_closed(visitor: Visitor) -> None:
    page = visitor.page
    visitor.open("/play?v=1&set=replication:sync,discovery:connections&do=0:kill+C&end=1000")
    # The card is closed in the frame in which it appears, which is always before the hold.
    page.evaluate("""() => new MutationObserver((_, observer) => {
      if (document.querySelector("#result")?.dataset.kind !== "waiting") return;
      observer.disconnect();
      document.querySelector("#close-card").click();
    }).observe(document.querySelector("#card"), { subtree: true, attributes: true })""")
    visitor.do("write")
    expect(visitor.button("Let it time out")).to_be_visible()


def test_a_card_about_something_that_goes_on_doesnt_lead_away(visitor: Visitor) -> None:
    page = visitor.page
    visitor.go_at(QUICKLY)
    visitor.request("restart", scenario="calm-start", settings={"system": "mysql"})
    visitor.request("press", commands=["promote B"])
    expect(page.locator("#result")).to_have_attribute("data-kind", "rivals")
    expect(page.locator("#result .primary:visible").filter(has_text="Try “")).to_have_count(0)


def test_a_loss_under_traffic_has_the_whole_card(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 1366, "height": 657}).new_page()
    visitor = Visitor(page).open()
    follow(visitor, "Share the reads")
    visitor.press("Read from all nodes")
    expect(visitor.button("Add a follower")).to_be_visible()
    visitor.do("kill")
    visitor.go_at(QUICKLY)
    expect(page.locator("#try-again")).to_be_in_viewport(ratio=WHOLE)
    expect(page.locator(".load-card")).to_be_hidden()
    visitor.press("Back to the traffic")
    visitor.press("Stop the traffic")
    expect(page.locator("[data-setting=reads] [value=round-robin]")).to_be_checked()


def test_a_replay_under_traffic_ends_in_sight(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 1366, "height": 657}).new_page()
    visitor = Visitor(page).open()
    follow(visitor, "Share the reads")
    expect(page.locator(".load-card")).to_contain_text("Links are quicker than usual")
    visitor.press("Read from all nodes")
    expect(visitor.button("Add a follower")).to_be_visible()
    visitor.do("kill")
    visitor.go_at(QUICKLY)
    page.locator("#try-again").click()
    expect(page.locator("#script-result")).to_have_text("Finished")
    expect(page.locator("#script-result")).to_be_in_viewport(ratio=WHOLE)


def test_the_main_button_goes_on_with_a_paused_measurement(make_context: MakeContext) -> None:
    link = "/play?v=1&set=capacity:20/s,outstanding:none&do=0:load+reads+36/s+by+2&end=100&look=100"
    visitor = Visitor(make_context().new_page()).open(link)
    visitor.press("Play to measure")
    expect(visitor.button("Read from all nodes")).to_be_visible()


def test_a_phone_reads_the_past_from_the_menu(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    visitor = Visitor(page).open()
    visitor.press("More things to try")
    follow(visitor, "Read the past", "write", "read")
    expect(page.locator("#result-title")).to_have_text("A read from the past")
    visitor.press("Details")
    for part in ("#diagram .node >> nth=2", "[data-verb=kill]", "#try-again"):
        expect(page.locator(part)).to_be_in_viewport(ratio=WHOLE)
    visitor.press("Try something else")
    expect(visitor.button("More things to try")).to_be_visible()


SCALE = "(svg) => svg.clientWidth / svg.viewBox.baseVal.width"
"""JavaScript that returns how much the picture is enlarged."""


def test_a_low_phone_keeps_the_picture_readable_beside_a_result(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 700}, has_touch=True).new_page()
    visitor = Visitor(page).open()
    visitor.hold()
    links = page.locator("#diagram .wire .link:visible")
    expect(links).to_have_count(2)
    for link in links.all():
        assert link.evaluate("(link) => Math.min(link.getBBox().width, link.getBBox().height)") >= 24
    visitor.go_at(QUICKLY)
    follow(visitor, "Lose a write", "write", "kill")
    for _ in ("folded", "with its details"):
        expect(page.locator("#try-again")).to_be_in_viewport(ratio=WHOLE)
        expect(visitor.verb("restart")).to_be_in_viewport(ratio=WHOLE)
        visitor.settle()
        assert page.locator("#diagram > svg").first.evaluate(SCALE) > 0.9
        visitor.press("Details")


def test_the_other_items_end_as_they_promise(visitor: Visitor) -> None:
    title = visitor.page.locator("#result-title")
    visitor.go_at(QUICKLY)
    follow(visitor, "Fail over PostgreSQL", "kill", "promote")
    expect(title).to_have_text("You failed over")
    visitor.press("Try something else")
    follow(visitor, "Get two primaries", "kill", "promote", "restart", "write", "write")
    expect(title).to_have_text("Two primaries said OK")


def test_a_new_seed_starts_calmly_and_inspect_says_who_you_are(visitor: Visitor) -> None:
    page, seed = visitor.page, visitor.seed()
    visitor.settings()
    visitor.press("New seed")
    expect(page.locator("#seed")).to_have_text(f"seed {seed + 1}")
    expect(page.locator("#diagram .cell.flushed:visible")).to_have_text(["x=1"] * 3)
    names = page.locator("#diagram .client .name:visible")
    expect(names).to_have_text(["You"])
    visitor.inspect()
    expect(names).to_have_text(["You (client 1)"])
    visitor.press("Inspect")
    expect(names).to_have_text(["You"])


def test_why_names_the_cause_and_plays_the_run_without_it(visitor: Visitor) -> None:
    page = visitor.page
    visitor.request("restart", scenario="calm-start", settings={"failover": "manual"})
    visitor.request("playback", action="steady")
    visitor.press("Kill leader")
    page.locator("[data-verb=write]").click()
    expect(page.locator("#way-out")).to_have_text("Promote B")
    page.locator("#way-out").click()
    expect(page.locator("#way-out")).to_be_hidden()
    page.locator('.grip[data-kind="node"][data-id="A"]').click()
    page.get_by_role("menuitem", name="Why?").click()
    expect(page.locator(".why-answer")).to_contain_text("You killed A")
    visitor.press("Replay without the cause")
    expect(page.locator("#preview-says")).to_contain_text("Without killing A but still promoting B, ")
    expect(visitor.button("Restart A")).to_have_count(0)
    visitor.press("Back to your run")
    expect(page.locator("#preview")).to_be_hidden()
    expect(visitor.button("Restart A")).to_be_visible()
