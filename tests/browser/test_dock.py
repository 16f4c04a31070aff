"""The dock: the run over time as narration, requests, logs and charts."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.visitor import QUICKLY, WHOLE, Visitor, until

TABS = ["Narration", "Requests", "Logs", "Charts"]


@pytest.fixture
def lost(visitor: Visitor) -> Visitor:
    """Return a visitor viewing a finished run that lost an acknowledged write."""
    visitor.begin_at_end_of("async-loss")
    return visitor


PRESS_RIGHT = """document.activeElement.dispatchEvent(
  new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }))"""
"""JavaScript that repeats a real press of the key. Chromium would draw a frame for each real one."""
MOVE_ON = f"""(slider, words) => {{
  for (let presses = 0; presses < 400; presses++) {{
    paintNow();
    if (slider.getAttribute('aria-valuetext').includes(words)) return true;
    {PRESS_RIGHT};
  }}
  return false;
}}"""


def write_of_3(visitor: Visitor) -> Locator:
    """Return the row of the lost write."""
    return visitor.page.locator(".request-rows [data-key]", has_text="x=3")


def test_a_press_on_an_arrow_goes_to_that_moment(lost: Visitor) -> None:
    """The dock then hides what happened later."""
    page = lost.page
    page.set_viewport_size({"width": 1440, "height": 1000})
    page.locator("[data-half=space-time]").click()
    page.locator(".space-time [data-shape=failover]").first.click()  # Its votes are folded.
    page.locator(".space-time [data-shape=arrow][data-ink=candidate] .hit").first.click()
    expect(page.locator("body")).to_have_class(re.compile(r"\bpast\b"))
    expect(page.locator(".space-time [data-coming]", has_text="becomes")).to_be_attached()
    lost.inspect()
    page.get_by_role("separator", name="Width of Inspect").press("End")
    tab = lost.dock("Requests").locator(".dock-tab:visible")
    assert tab.evaluate("tab => tab.offsetWidth") > 800
    row = write_of_3(lost)
    expect(row).to_contain_text("OK")
    expect(row).not_to_contain_text("Lost")
    lost.press("Back to now")
    expect(row).to_contain_text("Lost")


def test_what_is_chosen_in_one_is_lit_in_all(lost: Visitor) -> None:
    """Selecting an operation highlights it in the cluster, logs and events until Escape is pressed."""
    page = lost.page
    lost.dock("Requests")
    row = write_of_3(lost)
    row.click()
    expect(row).to_have_class(re.compile(r"\blit\b"))
    expect(lost.cell("A", "x=1")).to_have_css("opacity", "0.28")
    expect(lost.cell("A", "x=3")).to_have_css("opacity", "1")
    lost.dock("Logs")
    expect(page.locator(".log-rows .lit .lost")).to_have_text("x=3")
    lost.dock("Narration")
    expect(page.locator(".event.lit").first).to_contain_text("x=3")
    page.keyboard.press("Escape")
    expect(lost.cell("B", "x=1")).to_have_css("opacity", "1")
    lost.dock("Narration")
    expect(page.locator(".event.lit")).to_have_count(0)


def test_a_dock_that_closes_puts_the_light_out(lost: Visitor) -> None:
    """Closing the dock clears the highlight."""
    lost.dock("Requests")
    row = write_of_3(lost)
    row.click()
    expect(lost.cell("B", "x=1")).to_have_css("opacity", "0.28")
    lost.page.keyboard.press("Escape")
    expect(lost.page.locator("#dock")).to_be_hidden()
    expect(lost.cell("B", "x=1")).to_have_css("opacity", "1")


def test_the_logs_open_at_their_end(page: Page) -> None:
    """The Logs tab opens scrolled to the newest entry."""
    writes = ";".join(f"{number * 200}:write+x+{number}" for number in range(1, 26))
    visitor = Visitor(page).open(f"/play?v=1&do={writes}&end=6000&look=6000")
    expect(visitor.cell("A", "x=25")).to_be_visible()
    visitor.dock("Logs")
    last = page.locator(".log-entry").filter(has_text="x=25").first
    expect(last).to_be_in_viewport()


CUT_OFF = """dock => [...dock.querySelectorAll('.dock-tab, .dock-tools, .rows, .log-entry > span')].filter(
  (each) => each.scrollWidth > each.clientWidth || each.matches('span') && each.scrollHeight > each.clientHeight + 2
).length"""


def test_four_questions_take_three_presses_long_after_a_failover(page: Page) -> None:
    """By then, the run's state has forgotten the lost write."""
    page.set_viewport_size({"width": 1366, "height": 657})
    commands = "0:load+writes+4/s+by+2;5000:cut+A+followers;5000:write+city+Trondheim;5900:kill+A"
    commands += ";7000:promote+B;115000:pause+C"
    visitor = Visitor(page).open(
        f"/play?v=1&set=nodes:5,failover:manual&do={commands}&end=120000&look=120000"
    )
    expect(page.locator("#time")).to_have_text("120.00 s")
    dock = page.locator("#dock")
    page.locator("#verdicts").click()
    expect(dock.get_by_role("row", name="city=Trondheim ✗ Lost, still on A")).to_be_in_viewport()
    visitor.tab("Logs").click()
    expect(dock.get_by_role("columnheader", name=re.compile(r"^C .* \d\d behind"))).to_be_in_viewport()
    dock.get_by_role("button", name="lost write").click()
    expect(dock.locator(".rows .lost").first).to_be_in_viewport()
    for name in TABS:
        visitor.dock(name)
        visitor.see()
        assert (
            dock.evaluate("dock => dock.offsetHeight") >= 350
        )  # Under traffic, the bar below it is a chart.
        assert dock.evaluate(CUT_OFF) == 0, name
    page.locator("#more-settings").click()
    expect(dock).to_be_hidden()
    expect(visitor.button("Back to 3: nodes")).to_be_in_viewport()
    visitor.press("Inspect")
    expect(page.locator("#settings")).to_be_hidden()


def test_a_stored_tab_of_an_earlier_release_opens_its_new_home(visitor: Visitor) -> None:
    homes = dict.fromkeys(["promises", "ledger", "operations"], "Requests")
    visitor.inspect()
    key = visitor.page.evaluate("Object.keys(localStorage).find((key) => key.endsWith('inspect-play'))")
    for old, home in {**homes, "load": "Charts", "events": "Narration"}.items():
        visitor.page.evaluate("([key, name]) => localStorage.setItem(key, name)", [key, old])
        visitor.page.reload()
        expect(visitor.tab(home)).to_have_attribute("aria-selected", "true")
    expect(visitor.page.get_by_label("Level of detail")).to_have_value("all")


def test_logs_that_differ_are_marked(quiet: Visitor) -> None:
    """The Logs tab marks an isolated leader's entry that the new leader doesn't have."""
    quiet.command("set quorum-check off", "partition A | B C", "write x 1")
    quiet.play()
    expect(quiet.page.locator(".node.leader")).to_have_count(2)
    quiet.hold()
    quiet.dock("Logs")
    expect(quiet.page.locator(".log-rows .divergent")).to_have_text("x=1")


def test_events_can_be_searched_and_asked_why(lost: Visitor) -> None:
    """Events can be filtered by text and kind, and *Why?* replaces the tab until it's closed."""
    page = lost.page
    expect(lost.events().nth(5)).to_be_attached()
    found = lost.events("acknowledged write is lost")
    expect(found).to_have_count(1)
    expect(found).to_contain_text("x=3")
    lost.dock("Narration")
    kind = page.get_by_label("Level of detail")
    kind.select_option("elections")
    page.get_by_role("searchbox").fill("for")
    expect(page.locator(".event").filter(has_text="stands for election").first).to_be_visible()
    expect(page.locator(".event").filter(has_text="adds x=3 to its log")).to_have_count(0)
    page.get_by_role("searchbox").fill("")
    kind.select_option("network")
    expect(page.locator(".event code").first).to_have_text(re.compile(r"^message\."))
    kind.select_option("all")
    page.get_by_role("searchbox").fill("timer.set")
    expect(page.locator(".event").first).to_contain_text("fires at")
    lost.events("becomes leader").first.get_by_role("button", name=re.compile("^Why")).click()
    drawer = page.get_by_role("region", name="Why?")
    drawer.get_by_text("Technical details").click()
    expect(drawer.get_by_role("listitem").last).to_contain_text("becomes leader")
    expect(page.locator(".event")).to_have_count(0)
    page.keyboard.press("Escape")
    expect(drawer).to_have_count(0)
    expect(page.locator("#dock")).to_be_visible()
    expect(lost.tab("Narration")).to_have_attribute("aria-selected", "true")


def test_why_of_a_loss_begins_with_the_write(lost: Visitor) -> None:
    """The explanation of a lost write lists its causes in order, from the write to the election."""
    page = lost.page
    row = lost.events("acknowledged write is lost")
    expect(row).to_have_count(1)
    row.get_by_role("button", name=re.compile("^Why")).click()
    drawer = page.get_by_role("region", name="Why?")
    drawer.get_by_text("Technical details").click()
    links = drawer.get_by_role("listitem")
    expect(links.filter(has_text="Client 1 asks A to write x=3")).to_have_count(1)
    told = "\n".join(links.all_inner_texts())
    pieces = [
        "asks A to write x=3",
        "answers OK to x=3",
        "x=3 from A to B doesn't arrive",
        "A is dead",
        "becomes leader",
    ]
    places = [told.find(piece) for piece in pieces]
    assert -1 not in places
    assert places == sorted(places), told
    expect(drawer.locator(".why-answer")).to_contain_text("Replication was asynchronous")
    expect(drawer.locator(".why-answer")).to_be_in_viewport(ratio=WHOLE)
    page.keyboard.press("Escape")
    lost.events("asks A to write x=3").get_by_role("button", name=re.compile("^Why")).click()
    expect(drawer.locator(".why-answer")).to_contain_text("Replication was asynchronous")


TEXTS = "() => [...document.querySelectorAll('.event-text')].map((text) => text.innerText)"
"""Reads all rows in one call: a row removed between calls would include its hidden text."""


def test_what_is_not_told_is_put_into_words_all_the_same(lost: Visitor) -> None:
    """Every election event is described in a full sentence, even if the captions leave it out."""
    page = lost.page
    lost.dock("Narration")
    page.get_by_label("Level of detail").select_option("elections")
    expect(page.locator("#scrub")).to_have_attribute("min", "0")  # The run's past has loaded.
    rows = page.locator(".event")
    expect(rows.filter(has_text="C is now in term 3.").first).to_be_visible()
    said: set[str] = set()
    rows.first.focus()

    def come_to_the_oldest() -> bool:
        said.update(page.evaluate(TEXTS))
        page.keyboard.press("PageDown")
        return said >= {"B is now in term 2.", "B believes A is the leader."}

    # Key presses within the same frame move only one page, so don't count them.
    until(page, come_to_the_oldest)
    wrong = [
        words for words in said if not words.endswith(".") or "undefined" in words or ".recognised" in words
    ]
    assert wrong == []


def test_charts_tell_their_values(lost: Visitor) -> None:
    """The keys read out a chart's marks, and go to their moments."""
    page = lost.page
    lost.dock("Charts")
    expect(page.get_by_role("group", name=re.compile("Writes behind: at most [1-9]"))).to_be_attached()
    chart = page.locator(".charts").get_by_role("group", name="What clients got")
    chart.press("PageDown")
    expect(chart.locator("output")).to_contain_text("1 lost")
    before = page.locator("#scrub").input_value()
    chart.press("Enter")
    expect(page.locator("#scrub")).not_to_have_value(before)


def test_the_dock_by_keyboard_alone(lost: Visitor) -> None:
    """The dock can be operated by keyboard alone and keeps its tab and height after a reload."""
    page = lost.page
    page.keyboard.press("l")
    expect(lost.tab("Requests")).to_have_attribute("aria-selected", "true")
    expect(page.get_by_role("tab")).to_have_text(TABS)
    page.locator(".request-rows [role=row][tabindex='0']").focus()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    expect(page.locator(".request-rows .lit:focus")).to_have_count(1)
    lost.tab("Requests").focus()
    page.keyboard.press("ArrowRight")
    expect(lost.tab("Logs")).to_have_attribute("aria-selected", "true")
    page.locator(".log-rows [data-key][tabindex='0']").focus()
    for key in ("Home", "ArrowDown", "Enter"):
        page.keyboard.press(key)
    expect(page.locator(".row-detail")).to_contain_text("B: x=2, term 1")
    handle = page.get_by_role("separator", name="Width of Inspect")
    handle.focus()
    width = int(handle.get_attribute("aria-valuenow") or 0)
    page.keyboard.press("ArrowLeft")
    expect(handle).to_have_attribute("aria-valuenow", str(width + 24))
    page.keyboard.press("Escape")
    expect(page.locator("#dock")).to_be_hidden()
    expect(lost.button("Inspect")).to_be_focused()
    page.reload()
    lost.wait()
    expect(page.locator("#dock")).to_be_hidden()
    lost.dock("Charts")
    page.reload()
    expect(lost.tab("Charts")).to_have_attribute("aria-selected", "true")
    expect(handle).to_have_attribute("aria-valuenow", str(width + 24))


def test_a_long_run_makes_no_long_page(visitor: Visitor) -> None:
    """Only visible rows are in the DOM, even with 10,000 events."""
    page = visitor.page
    visitor.begin_quietly()
    visitor.command("load writes 1/s by 1", "load reads 1/s by 2")
    visitor.dock("Narration").get_by_label("Level of detail").select_option("all")
    visitor.go_at(QUICKLY)
    visitor.play()
    until(
        page,
        lambda: int((page.locator("#count").text_content() or "0 e").split()[0].replace(",", "")) > 10_000,
    )
    visitor.hold()
    grid = page.get_by_role("grid", name="Events, newest first")
    until(page, lambda: int(grid.get_attribute("aria-rowcount") or 0) > 10_000)
    assert page.locator(".event").count() < 40
    grid.locator("[role=row][tabindex='0']").focus()
    page.keyboard.press("End")
    # On a slow machine, the run is so long by now that the page has dropped its first events.
    last = grid.get_attribute("aria-rowcount") or ""
    expect(page.locator(".event:focus")).to_have_attribute("aria-rowindex", last)
    assert page.locator(".event").count() < 60
    visitor.dock("Requests")
    rows = page.get_by_role("grid", name="Requests")
    until(page, lambda: int(rows.get_attribute("aria-rowcount") or 0) > 300)
    assert page.locator(".request-rows [role=row]").count() < 40


REACHED_ON_RESIZE = """grid => {
  // This observer is told after the table's own, before the next frame is drawn.
  window.reached = [];
  new ResizeObserver(() => window.reached.push(grid.querySelectorAll('[tabindex="0"]').length > 0)).observe(grid);
}"""


def test_a_table_that_changes_size_keeps_its_place_in_the_tab_order(lost: Visitor) -> None:
    """The operations can be reached by keyboard at every moment while the window gets narrower."""
    lost.dock("Requests")
    grid = lost.page.get_by_role("grid", name="Requests")
    expect(grid.locator("[data-key]").first).to_be_visible()
    grid.evaluate(REACHED_ON_RESIZE)
    lost.page.set_viewport_size({"width": 360, "height": 900})
    until(lost.page, lambda: lost.page.evaluate("window.reached.length > 1"))
    assert lost.page.evaluate("window.reached.every(Boolean)")


def test_the_dock_on_a_phone(make_context: MakeContext) -> None:
    """On a phone, the dock is a full sheet, and doesn't overflow."""
    visitor = Visitor(make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()).open()
    page = visitor.page
    visitor.hold()
    visitor.button("Inspect").tap()
    for name in TABS:
        visitor.tab(name).tap()
        panel = page.locator("#dock")
        expect(panel).to_be_visible()
        box = panel.bounding_box()
        assert box is not None
        assert (box["x"], box["width"]) == (0, 390)
        assert box["height"] > 650
        assert page.evaluate("document.scrollingElement.scrollWidth") == 390
        expect(panel).to_be_in_viewport(ratio=WHOLE)
    visitor.button("Close this panel").tap()
    expect(page.locator("#diagram")).to_be_visible()


def test_why_and_inspect_open_beside_the_picture(lost: Visitor) -> None:
    page = lost.page
    place = "(each) => each.getBoundingClientRect().toJSON()"
    for name in ("Why?", "Inspect"):
        page.locator(":is(.narration, .bar) button", has_text=name).click()
        expect(page.locator("#dock")).to_be_in_viewport(ratio=0.99)
        picture = page.locator("#diagram").evaluate(place)
        assert page.locator("#dock").evaluate(place)["left"] >= picture["right"]
        assert picture["height"] > 400
        expect(page.locator("#result-title")).to_be_in_viewport()
        assert page.locator("#card").evaluate(place)["height"] < 50
        page.keyboard.press("Escape")
        expect(page.locator("#dock")).to_be_hidden()
