"""Test the page after a reload, in two tabs, by keyboard, with the command palette and on a phone."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support import tiers
from tests.support.browser.visitor import QUICKLY, Visitor

PHONES = [{"width": 390, "height": 844}, {"width": 360, "height": 640}]


def test_reload_comes_back_to_the_same_room(quiet: Visitor) -> None:
    """Reloading the page returns to the same run, paused or playing as before."""
    quiet.write("k", "7")
    quiet.play()
    expect(quiet.cell("C", "k=7")).to_be_visible()
    quiet.hold()
    quiet.state()
    time = quiet.page.locator("#time").text_content() or ""
    quiet.page.reload()
    quiet.wait()
    expect(quiet.cell("C", "k=7")).to_be_visible()
    expect(quiet.button("Play")).to_be_visible()
    expect(quiet.page.locator("#time")).to_have_text(time)
    quiet.play()
    expect(quiet.page.locator("#time")).not_to_have_text(time)
    quiet.page.reload()
    quiet.wait()
    expect(quiet.button("Pause playback")).to_be_visible()
    expect(quiet.cell("C", "k=7")).to_be_visible()


def test_second_tab_shows_and_steers_the_same_run(quiet: Visitor) -> None:
    """Two tabs of one visitor show the same run, and either can control it."""
    second = Visitor(quiet.page.context.new_page()).open()
    assert second.seed() == quiet.seed()
    second.say("kill B")
    expect(quiet.page.locator(".node.dead")).to_have_count(1)
    quiet.say("restart B")
    expect(second.page.locator(".node.dead")).to_have_count(0)


def test_another_visitor_has_a_room_of_their_own(quiet: Visitor, make_context: MakeContext) -> None:
    """Each visitor has their own run, which other visitors' commands don't affect."""
    stranger = Visitor(make_context().new_page()).open()
    stranger.say("kill B")
    expect(stranger.page.locator(".node.dead")).to_have_count(1)
    expect(quiet.page.locator(".node.dead")).to_have_count(0)


def test_everything_by_keyboard_alone(quiet: Visitor) -> None:
    """A visitor can write, read, kill a node, change a setting, play, step and open help without a mouse."""
    page = quiet.page
    page.keyboard.press("w")
    page.keyboard.press("Control+a")
    page.keyboard.type("9")
    page.keyboard.press("Enter")
    expect(quiet.client("1")).to_contain_text("=9 …")
    page.keyboard.press("Escape")
    expect(page.locator("#diagram")).to_be_focused()  # The field has gone.
    page.keyboard.press("ArrowRight")
    expect(page.locator("#time")).not_to_have_text("0.00 s")
    page.keyboard.press("Space")
    expect(quiet.button("Pause playback")).to_be_attached()
    expect(quiet.cells("C").last).to_contain_text("=9")
    page.keyboard.press("g")
    expect(quiet.client("1")).to_contain_text("is 9")
    quiet.radio("Replication", "Async").focus()
    page.keyboard.press("ArrowRight")
    expect(quiet.radio("Replication", "Semi-sync")).to_be_checked()
    page.locator("#main").focus()
    page.keyboard.press("k")
    expect(page.locator(".node.dead")).to_have_count(1)
    page.keyboard.press("t")
    expect(page.get_by_role("table").first).to_contain_text("dead")
    page.keyboard.press("Escape")
    page.keyboard.press("?")
    expect(page.get_by_role("dialog")).to_contain_text("kill")
    page.keyboard.press("Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)


def test_bad_command_is_explained_and_changes_nothing(quiet: Visitor) -> None:
    """An invalid command changes nothing; the error marks the wrong word and suggests a correction."""
    count = quiet.page.locator("#count").text_content() or ""
    field = quiet.palette()
    fault = quiet.page.get_by_role("dialog").get_by_role("alert")
    for line, word, says in (
        ("kill leeder", "leeder", "leader"),
        ("set replication fast", "fast", "semi-sync"),
        ("write x 1 by A", "A", "client"),
        ("restart A", None, "A is not dead"),
        ("<b>x</b> & 1", "<b>x</b>", "no command"),
    ):
        field.fill(line)
        field.press("Enter")
        expect(fault.locator("code").first).to_have_text(line)
        expect(fault.locator("u")).to_have_text([word] if word else [])
        expect(fault).to_contain_text(says)
    field.fill("kill leeder")
    field.press("Enter")
    fault.get_by_role("button", name="leader", exact=True).click()
    expect(field).to_have_value("kill leader")
    expect(fault).not_to_be_visible()
    expect(quiet.page.locator("#count")).to_have_text(count)
    field.press("Enter")
    expect(quiet.node("A")).to_contain_text("dead")


def test_the_palette_completes(quiet: Visitor) -> None:
    """In the command palette, Tab accepts a suggestion and the up arrow recalls the last command."""
    field = quiet.palette()
    field.press_sequentially("wri")
    expect(quiet.page.get_by_role("listbox", name="Suggestions").get_by_role("option").first).to_have_text(
        "write"
    )
    field.press("Tab")
    expect(field).to_have_value("write ")
    field.press_sequentially("k 7")
    field.press("Enter")
    expect(quiet.client("1")).to_contain_text("k=7 …")
    quiet.palette().press("ArrowUp")
    expect(field).to_have_value("write k 7")


@pytest.mark.parametrize("size", tiers.cases(PHONES, by_day=PHONES[1:]), ids=lambda size: f"{size['width']}")
def test_on_a_phone_everything_is_within_reach(make_context: MakeContext, size: dict[str, int]) -> None:
    """On a phone, pages don't scroll sideways, and buttons work by touch and are at least 24 px."""
    context = make_context(viewport=size, has_touch=True, is_mobile=True)
    visitor = Visitor(context.new_page()).open("/")
    page = visitor.page
    assert sideways(page) <= 0
    page.get_by_role("button", name="Write x=2").tap()
    page.get_by_role("button", name="Cut A’s power").tap()
    expect(page.locator(".node.dead")).to_have_count(1)
    visitor.open("/play")
    assert sideways(page) <= 0
    page.locator("#write-options").tap()
    page.get_by_label("Key", exact=True).fill("k")
    page.get_by_label("Value", exact=True).fill("7")
    visitor.button("Write").tap()
    expect(visitor.client("1")).to_contain_text("k=7")
    for name in ("Write k=8", "Read k from A", "Kill leader"):
        box = visitor.button(name).bounding_box()
        assert box is not None
        assert min(box["width"], box["height"]) >= 24


def sideways(page: Page) -> int:
    """Return how many pixels wider the page is than the screen."""
    wide: int = page.evaluate("document.documentElement.scrollWidth - innerWidth")
    return wide


@pytest.mark.smoke
def test_unknown_page_is_friendly(make_context: MakeContext) -> None:
    """An unknown address returns status 404 and a page that says so."""
    page = make_context().new_page()
    answer = page.request.get("/nowhere")
    assert answer.status == 404
    assert "Page not found" in answer.text()


def test_quick_and_slow(quiet: Visitor) -> None:
    """The playback speed stays the same after a reload."""
    quiet.go_at("0.1")
    quiet.page.reload()
    quiet.wait()
    expect(quiet.page.locator("#speed")).to_have_value("0.1")
    quiet.go_at(QUICKLY)
