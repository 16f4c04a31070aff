"""The presses that an experiment of one's own needs: steady writes, a slow follower and a short log."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser.visitor import QUICKLY, WHOLE, Visitor, until

CUT_OFF = """() => [...document.querySelectorAll("#verbs [data-verb], #repairs")]
  .filter((each) => each.scrollWidth > each.clientWidth + 1).map((each) => each.textContent)"""


@pytest.mark.parametrize(("width", "height"), [(1280, 585), (1366, 657)])
def test_keep_writing_is_one_press_and_its_chart_stays(visitor: Visitor, width: int, height: int) -> None:
    page = visitor.page
    page.set_viewport_size({"width": width, "height": height})
    button = visitor.button("Keep writing")
    expect(button).to_be_in_viewport(ratio=WHOLE)
    box = button.bounding_box()
    assert box is not None
    for label in ("Stop writing", "Keep writing"):
        page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        expect(visitor.button(label)).to_be_focused()
        expect(page.locator("#costs")).to_be_visible()
    assert not any(each["load"]["write"] for each in visitor.state()["clients"].values())


def test_on_a_phone_it_comes_first_under_the_arrow(visitor: Visitor) -> None:
    page = visitor.page
    page.set_viewport_size({"width": 390, "height": 664})
    expect(visitor.options("write").locator("#function")).to_be_hidden()
    page.keyboard.press("Tab")
    expect(visitor.button("Keep writing")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator("#costs")).to_be_visible()


def test_kafkas_producer_keeps_writing(page: Page) -> None:
    visitor = Visitor(page).open("/play?system=kafka")
    expect(visitor.client("2")).to_contain_text("Consumer")
    visitor.press("Keep writing")
    assert [name for name, each in visitor.state()["clients"].items() if each["load"]["write"]] == ["1"]


@pytest.mark.parametrize("system", ["postgresql", "mysql"])
def test_a_follower_that_was_away_for_too_long_needs_a_rebuild(page: Page, system: str) -> None:
    visitor = Visitor(page).open(f"/play?system={system}")
    visitor.press("More settings")
    page.locator("#plain-keep-log select").select_option(label="10 writes")
    visitor.command("kill C")
    visitor.press("Keep writing")
    visitor.go_at(QUICKLY)
    expect(visitor.client("2")).to_be_visible()
    until(page, lambda: int(page.locator("#scrub").get_attribute("max") or 0) > 30_000_000)
    visitor.do("restart")
    expect(visitor.verb("rebuild")).to_have_text("Rebuild C")


def test_two_presses_slow_a_follower_and_two_restore_it(visitor: Visitor) -> None:
    page = visitor.page
    for action, latencies_us in (("Make it slow", [1_200_000] * 4), ("Normal speed", [])):
        page.locator('#diagram .grip[data-id="C"]').press("Enter")
        page.get_by_role("menuitem", name=action).click()
        assert [link["latency_us"] for link in visitor.state()["links"].values()] == latencies_us


def test_read_doesnt_name_a_dead_node_that_another_would_answer_for(visitor: Visitor) -> None:
    visitor.options("read").get_by_label("Read from").select_option("B")
    expect(visitor.verb("read")).to_have_text("Read x from B")
    visitor.command("kill B")
    expect(visitor.verb("read")).to_have_text("Read x from A")


def test_long_labels_leave_room_for_the_repairs(page: Page) -> None:
    page.set_viewport_size({"width": 1280, "height": 585})
    visitor = Visitor(page).open("/play?system=postgresql")
    visitor.do("kill")
    visitor.hold()
    visitor.options("write").get_by_label("Client").select_option("2")
    expect(visitor.verb("write")).to_have_text("Write x=2 as client 2")
    expect(page.locator("#repairs > *")).to_have_text(["Restart A", "Promote B"])
    assert page.evaluate(CUT_OFF) == []


def test_a_phones_note_on_heartbeats_is_off_the_picture(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 664})
    Visitor(page).open("/")
    expect(page.locator(".stage .heartbeats")).to_be_hidden()
    for part in ("#turn .heartbeats", "#next"):
        expect(page.locator(part)).to_be_in_viewport(ratio=WHOLE)
