"""Nothing slides under the pointer, covers what it's about, or stays after it has stopped being true."""

from __future__ import annotations

import pytest
from playwright.sync_api import FloatRect, Locator, Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS, Learner
from tests.support.browser.visitor import Visitor
from tests.support.tiers import cases

WIDTHS = cases([1280, 390], by_day=[1280])


def box_of(element: Locator) -> FloatRect:
    box = element.bounding_box()
    assert box is not None
    return box


def overlap(one: Locator, other: Locator) -> bool:
    a, b = box_of(one), box_of(other)
    across = a["x"] < b["x"] + b["width"] and b["x"] < a["x"] + a["width"]
    return across and a["y"] < b["y"] + b["height"] and b["y"] < a["y"] + a["height"]


def page_of(make_context: MakeContext, width: int) -> Page:
    return make_context(viewport={"width": width, "height": 844}, reduced_motion="reduce").new_page()


@pytest.mark.parametrize("width", WIDTHS)
def test_the_verbs_keep_their_places_and_a_menu_leaves_its_node(
    make_context: MakeContext, width: int
) -> None:
    visitor = Visitor(page_of(make_context, width)).open("/play?v=1&system=postgresql&end=2s&look=2s")
    expect(visitor.verb("kill")).to_have_text("Kill primary")
    visitor.play()
    verbs = visitor.page.locator("#verbs > :is(.split-button, button)").all()
    before = [box_of(each) for each in verbs]
    for pressed, offered in (("kill", "promote"), ("promote", "rewind"), ("split", "heal")):
        visitor.verb(pressed).dblclick()
        expect(visitor.verb(offered)).to_be_visible()
        assert [box_of(each) for each in verbs] == before, pressed
    visitor.hold()
    for node in "ABC":
        grip = visitor.node(node).locator(".grip")
        grip.click()
        assert not overlap(visitor.page.get_by_role("menu"), grip), node
        visitor.page.keyboard.press("Escape")


def test_a_refusal_ends_with_its_reason(visitor: Visitor) -> None:
    page = visitor.page
    visitor.command("set failover manual", "kill A")
    page.clock.install()
    page.clock.pause_at(page.evaluate("Date.now() / 1000 + 1"))
    page.keyboard.press("k")
    toast = page.locator("#toasts p", has_text="right now")
    expect(toast).to_be_visible()
    page.clock.run_for(2000)
    expect(toast).to_be_visible()
    visitor.verb("promote").dispatch_event("click")
    expect(visitor.verb("promote")).to_have_count(0)
    page.clock.run_for(2000)  # Any other toast stays for 7 s.
    expect(toast).to_have_count(0)


def test_a_cut_between_followers_has_no_words_under_a_node(make_context: MakeContext) -> None:
    page = page_of(make_context, 390)
    Visitor(page).open("/play?v=1&set=nodes:5&do=100:cut+B+E&end=200&look=200")
    link = page.locator(".link.quiet.broken")
    expect(link).to_have_attribute("aria-label", "Link B and E, B–E cut")
    expect(link.locator(".tag")).to_have_text("")


def test_a_stopwatch_stands_above_the_wires_on_a_phone(make_context: MakeContext) -> None:
    page = page_of(make_context, 390)
    Learner(page).open("/lessons/dead-or-quiet?step=long").work()
    stopwatch = page.locator(".stopwatch")
    expect(stopwatch).to_contain_text("leader", timeout=LONG_MS)
    assert not any(overlap(stopwatch, each) for each in page.locator(".speaker:visible").all())


def test_escape_closes_the_options_from_their_button(visitor: Visitor) -> None:
    options = visitor.options("read")
    visitor.page.keyboard.press("Escape")
    expect(options).to_be_hidden()
