"""Guarantees on the page: evidence, the requests, the source of a read, and safety switches."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Locator, expect

from tests.support import tiers
from tests.support.browser.looks import VIOLATIONS
from tests.support.browser.visitor import WHOLE, Visitor

LOSS, STALE, RETRY, UNFENCED = "async-loss", "stale-read", "retry-twice", "fencing-off"


def chip(visitor: Visitor) -> Locator:
    """Return the button that sums up the promises."""
    return visitor.page.get_by_role("button", name=re.compile("^Promises: "))


def promise(visitor: Visitor, key: str) -> Locator:
    """Return a promise in the full list."""
    return visitor.page.locator(f'[data-promise="{key}"]')


def requests(visitor: Visitor) -> Locator:
    """Return the rows of the Requests tab."""
    return visitor.page.locator(".request-rows [data-key]")


def test_a_lost_write_is_shown_and_told(visitor: Visitor) -> None:
    """Pointing at the evidence highlights the lost entry; Escape clears it and restores the focus."""
    visitor.begin_at_end_of(LOSS)
    expect(chip(visitor)).to_contain_text("✗ 1 write lost")
    chip(visitor).click()
    drawer = promise(visitor, "durable")
    expect(drawer).to_contain_text("x=3 was acknowledged")
    expect(requests(visitor)).to_have_text([re.compile("x=3✗ Lost, still on A")])
    requests(visitor).hover()
    expect(visitor.cell("A", "x=1")).to_have_css("opacity", "0.28")
    expect(visitor.cell("A", "x=3")).to_have_css("opacity", "1")
    visitor.page.keyboard.press("Escape")
    expect(drawer).to_have_count(0)
    expect(chip(visitor)).to_be_focused()
    expect(visitor.cell("B", "x=1")).to_have_css("opacity", "1")
    expect(visitor.events("x=3").filter(has_text="LOST").first).to_have_class(re.compile(r"\blost\b"))


def test_why_is_offered_where_a_loss_is_met(visitor: Visitor) -> None:
    """The requests and the caption each have a button that explains a lost write."""
    page = visitor.page
    visitor.begin_at_end_of(LOSS)
    drawer = page.get_by_role("region", name="Why?")
    visitor.dock("Requests").locator("[data-problem=lost]").click()
    opener = visitor.button("Why? What became of x=3")
    opener.click()
    expect(drawer.locator(".why-answer")).to_contain_text("Replication was asynchronous")
    expect(drawer.locator("li").filter(has_text="from A to B doesn't arrive")).to_have_count(1)
    page.keyboard.press("Escape")
    expect(opener).to_be_focused()
    visitor.press("Close the details")
    visitor.press("Inspect")
    narration = page.locator("#narration")
    why = visitor.button("Why did this happen?")
    while "got an OK, but" not in (narration.text_content() or ""):
        shown = page.locator("#time").text_content() or ""
        visitor.tool("Step back")
        expect(page.locator("#time")).not_to_have_text(shown)
    for width, height in ((1440, 900), (360, 800)):
        page.set_viewport_size({"width": width, "height": height})
        expect(why).to_be_in_viewport(ratio=WHOLE)
    why.click()
    expect(drawer.locator(".why-answer")).to_contain_text("Replication was asynchronous")


def test_a_counterexample_can_be_followed(visitor: Visitor) -> None:
    """A linearizability violation lists the four operations that prove it, oldest first."""
    visitor.begin_at_end_of(RETRY)
    chip(visitor).click()
    expect(promise(visitor, "linearizable")).to_contain_text(re.compile("^✗Reads are freshLinearizable"))
    expect(requests(visitor)).to_contain_text(["x=1", "1 from", "x=2", "1 from"])
    expect(requests(visitor)).to_have_count(4)
    visitor.press("All promises")
    expect(visitor.page.locator("[data-promise]")).to_have_count(14)


def test_a_pressed_request_shows_its_moment_and_its_way(visitor: Visitor) -> None:
    """The list keeps the later requests then, but not once the timeline is moved."""
    page, rows = visitor.page, requests(visitor)
    visitor.begin_at_end_of(LOSS)
    page.keyboard.press("l")
    page.get_by_label("Kind or client").select_option("write")
    expect(rows).to_have_count(3)
    rows.last.click()
    expect(page.locator(".node.dead")).to_have_count(0)
    expect(
        page.locator(".row-detail p", has_text=re.compile("received .* on disk .* applied"))
    ).to_have_count(3)
    expect(rows.first).to_contain_text("Lost")
    rows.last.click()
    expect(visitor.button("Back to now")).to_be_hidden()
    page.get_by_role("slider", name="Moment shown").press("Home")
    expect(rows).to_have_text([re.compile("Waiting")])
    expect(visitor.button("Lost 0")).to_be_visible()


def test_the_counts_are_the_whole_runs_although_the_list_is_not(visitor: Visitor) -> None:
    """A reloaded page knows only the newest 200 requests until its history comes, which here it never does."""
    page = visitor.page
    run = "v=1&set=outstanding:none,latency:20ms&do=0:load+reads+40/s;500:write+x+1+to+B&end=9000&look=9000"
    visitor.open(f"/play?{run}")
    page.keyboard.press("l")
    counts = page.get_by_role("group", name="Filter").get_by_role("button")
    expect(counts.first).to_have_text(re.compile(r"All 3\d\d"))
    before, note = counts.all_inner_texts(), page.get_by_text("This list has only the latest requests.")
    page.route("**/history.json*", lambda route: None)
    page.reload()
    visitor.wait().tab("Requests").click()
    expect(counts).to_have_text(before)
    expect(note).to_be_visible()


def test_the_details_keep_the_focus_while_their_write_gets_further(quiet: Visitor) -> None:
    quiet.write("x", "7")
    quiet.dock("Requests")
    requests(quiet).click()
    steps = quiet.button("Step by step: x=7")
    steps.focus()
    quiet.request("playback", action="step")
    expect(requests(quiet)).to_contain_text("Waiting, on A")
    expect(steps).to_be_focused()


def test_a_read_says_where_its_answer_came_from(visitor: Visitor) -> None:
    """Focusing a client shows which node served its last read, and which version it returned."""
    visitor.begin_at_end_of(STALE)
    visitor.client("2").get_by_role("button").focus()
    expect(visitor.page.get_by_role("tooltip")).to_contain_text("Served by C")
    expect(visitor.client("2").get_by_role("button")).to_have_accessible_description(
        re.compile("Served by C .* version 2")
    )
    visitor.page.keyboard.press("Escape")
    expect(visitor.page.get_by_role("tooltip")).to_have_count(0)


def test_a_modified_run_is_labelled(visitor: Visitor) -> None:
    """A run with a safety switch off has a label that links to the switch, until it's on again."""
    visitor.begin_at_end_of(UNFENCED)
    visitor.open()
    label = visitor.page.get_by_role("link", name="Modified: fencing off")
    label.click()
    switch = visitor.page.get_by_role("switch", name="Fencing")
    expect(switch).not_to_be_checked()
    switch.press("Space")
    expect(switch).to_be_checked()
    expect(label).to_have_count(0)


def test_rules_for_reads_and_the_speed_of_clocks(quiet: Visitor) -> None:
    """Session guarantees and clock speeds chosen on the page apply to the run."""
    quiet.settings().get_by_text("Reads and sessions").click()
    quiet.page.get_by_label("A client’s reads wait for").select_option("monotonic-reads")
    expect(quiet.page.locator("#hint-session")).to_contain_text("this client has read")
    quiet.page.get_by_label("clock runs at").select_option("80")
    state = quiet.state()
    assert state["settings"]["session"] == "monotonic-reads"
    assert state["nodes"]["A"]["settings"]["clock"] == 80


@pytest.mark.parametrize("scheme", tiers.cases(["light", "dark"], by_day=["dark"]))
@pytest.mark.parametrize("scene", tiers.cases([LOSS, UNFENCED], by_day=[UNFENCED]))
def test_everybody_can_read_it(visitor: Visitor, axe: str, scene: str, scheme: str) -> None:
    """The accessibility checker finds no problems in the evidence, the requests or the safety switches."""
    visitor.page.emulate_media(color_scheme=scheme)  # type: ignore[arg-type]
    visitor.begin_at_end_of(scene)
    visitor.settings().get_by_text("Safety switches").click()
    expect(visitor.page.get_by_role("switch", name="Fencing")).to_be_attached()
    visitor.page.evaluate(axe)
    assert visitor.page.evaluate(VIOLATIONS) == []
    for opener, content in (
        (chip(visitor), "[data-promise]"),
        (visitor.page.locator(".requests [aria-pressed][name=all]"), ".request-rows [data-key]"),
        (requests(visitor).first, ".row-detail"),
        (visitor.tab("Narration"), ".event"),
    ):
        opener.click()
        expect(visitor.page.locator(content).first).to_be_visible()
        assert visitor.page.evaluate(VIOLATIONS) == []


def test_why_leaves_out_what_the_card_says_while_that_is_in_view(visitor: Visitor) -> None:
    page, fate = visitor.page, "took over without it"
    page.set_viewport_size({"width": 850, "height": 1100})  # A wider window folds the card.
    visitor.begin_at_end_of(LOSS)
    expect(page.locator("#result-says")).to_contain_text(fate)
    page.locator("#narration-why").click()
    expect(page.locator(".why-answer")).to_contain_text("the OK didn't wait for a copy")
    expect(page.locator(".why-answer")).not_to_contain_text(fate)
    page.keyboard.press("Escape")
    page.set_viewport_size({"width": 1366, "height": 657})
    page.locator("#narration-why").click()
    expect(page.locator(".why-answer")).to_contain_text(fate)
