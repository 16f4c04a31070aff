"""The comparison page: the same commands in three runs, and the verdict on what each run loses."""

from __future__ import annotations

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.looks import VIOLATIONS, sideways
from tests.support.browser.visitor import QUICKLY, WHOLE, Visitor

LOST = "lost"


def arrive(page: Page) -> Visitor:
    """Open the comparison page and wait until all three runs have acknowledged their first write."""
    visitor = Visitor(page)
    page.goto("/compare/own")
    expect(page.locator(".lane .node")).to_have_count(9)
    expect(page.locator("#figures small")).to_have_text(["1 write told OK"] * 3)
    return visitor


def figures(page: Page, title: str) -> Locator:
    """Return one figure's table cells, one for each run."""
    return page.locator(f'#figures [data-figure="{title}"]')


def press_under_more(page: Page, name: str) -> None:
    """Press a button under *More*, and close that again."""
    page.click("#more")
    page.get_by_role("button", name=name).click()
    page.keyboard.press("Escape")


def test_a_persons_own_failure_ends_in_a_verdict(page: Page) -> None:
    """The verbs act on all runs, and a button leads back to the first difference."""
    visitor = arrive(page)
    visitor.hold()
    visitor.do("split")
    visitor.press("Write x=2")
    visitor.go_at(QUICKLY)
    visitor.play()
    expect(page.locator("#verdict h2")).to_have_text("Async lost 1 write that was told OK.")
    expect(figures(page, LOST)).to_have_text(["1", "0", "0"])
    visitor.hold()
    visitor.do("heal")
    visitor.do("kill")
    expect(page.locator(".lane .node.dead")).to_have_count(3)
    expect(visitor.verb("kill")).to_have_accessible_description("There’s no leader right now.")
    page.get_by_role("button", name="First difference").click()
    expect(visitor.button("Back to now")).to_be_visible()
    expect(page.locator(".lane.differs > p")).to_contain_text("A answers OK to x=1")
    expect(figures(page, LOST)).to_have_text(["untested"] * 3)
    visitor.press("Back to now")
    visitor.do("restart")
    expect(page.locator(".lane .node.dead")).to_have_count(0)
    visitor.press("Undo")
    expect(page.locator(".lane .node.dead")).to_have_count(3)


@pytest.mark.parametrize(
    "size", [(1366, 768), pytest.param((390, 844), marks=pytest.mark.night)], ids=lambda size: f"{size[0]}"
)
def test_one_press_shows_what_async_loses(make_context: MakeContext, axe: str, size: tuple[int, int]) -> None:
    """Nodes, verdict and verbs are in view without scrolling, and on a laptop so is the table."""
    page = make_context(viewport={"width": size[0], "height": size[1]}).new_page()
    visitor = arrive(page)
    visitor.go_at(QUICKLY)
    visitor.press("Play: the leader loses power")
    expect(page.locator("#verdict")).to_contain_text("x=3 got no OK, because it waited for A")
    expect(figures(page, LOST)).to_have_text(["1", "0", "0"])
    visitor.hold()
    whole = ".lane .node, #figures" if size[0] > 900 else ".lane:nth-child(-n + 2) .node"
    for part in page.locator(f"{whole}, #verdict, .verbs, .bar").all():
        expect(part).to_be_in_viewport(ratio=WHOLE)
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    assert sideways(page) <= 0
    visitor.press("Start over")
    expect(page.locator(".lane .node.dead")).to_have_count(0)


def test_choosing_other_settings_begins_anew(page: Page) -> None:
    """The number of runs and their settings can be changed and survive a reload."""
    visitor = arrive(page)
    press_under_more(page, "Remove the third run")
    expect(page.locator(".lane")).to_have_count(2)
    page.get_by_label("Replication of run 2").select_option("semi-sync")
    expect(page.locator("#figures b")).to_have_text(["Async", "Semi-sync"])
    page.reload()
    expect(page.get_by_label("Replication of run 2")).to_have_value("semi-sync")
    press_under_more(page, "Add a third run")
    page.get_by_label("Replication of run 3").select_option("postgresql")
    expect(page.locator("#figures b")).to_have_text(["Async", "Semi-sync", "PostgreSQL"])
    expect(visitor.button("Play: the leader loses power")).to_be_disabled()
    visitor.do("kill")
    visitor.press("Promote B")
    expect(page.locator(".lane").last.locator(".node.leader")).to_contain_text("B")


def test_a_refused_command_says_why(page: Page) -> None:
    """A refused command stays in the field and changes none of the runs. One with a number changes one."""
    arrive(page)
    page.keyboard.press("Control+k")
    command = page.get_by_role("combobox", name="type a command")
    command.fill("kill Q")
    command.press("Enter")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("Q")
    expect(command).to_have_value("kill Q")
    command.fill("2: kill B")
    command.press("Enter")
    expect(page.locator(".lane .node.dead")).to_have_count(1)
    page.goto("/play")
    expect(page.locator("#diagram .node:not(.dead)")).to_have_count(3)


def test_inspect_jumps_to_a_crash(page: Page) -> None:
    visitor = arrive(page)
    visitor.hold()
    visitor.do("kill")
    visitor.tool("Step")
    visitor.settle()
    visitor.jump_back("crash")
    expect(page.locator("#live")).to_be_visible()


def test_rows_that_were_cut_off_can_be_tried_again(page: Page) -> None:
    dropped = {"error": {"says": "The connection dropped before this finished."}}
    page.route("**/mode.json?position=1*", lambda route: route.fulfill(json=dropped), times=1)
    page.goto("/play?v=1&set=replication:async&do=0:load+writes+2/s&end=4000&look=4000&picture=modes")
    page.get_by_role("button", name="Try again").press("Enter")
    expect(page.locator(".every-mode .says")).to_contain_text("Async answered sooner")
    expect(page.get_by_role("rowheader").filter(has_text="your run")).to_contain_text("Async")
    expect(page.get_by_role("button", name="Back to my run")).to_be_focused()


def test_etcd_offers_no_other_modes(page: Page) -> None:
    page.goto("/play?v=1&system=raft&do=0:load+writes+2/s&end=4000&look=4000")
    expect(page.locator("#costs .wait")).to_contain_text("ms")
    expect(page.locator("#every-mode")).to_be_hidden()


def test_a_linked_run_in_every_mode_opens_a_row_and_comes_back(page: Page, axe: str) -> None:
    page.goto(
        "/play?v=1&set=replication:async&do=0:load+writes+2/s;3000:kill+C&end=9000&look=9000&picture=modes"
    )
    expect(page.locator(".every-mode .says")).to_contain_text("stopped writes")
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    with page.expect_download():
        page.get_by_role("button", name="Save picture").click()
    page.get_by_role("button", name="Open this run: Sync").press("Enter")
    expect(page.locator("#costs .mode")).to_have_text("Sync")
    Visitor(page).press("Undo")
    expect(page.locator("#costs .mode")).to_have_text("Async")


def test_the_tables_runs_keep_their_quicker_links_and_say_so(page: Page) -> None:
    arrive(page)
    expect(page.locator("#scale")).to_be_hidden()
    page.goto("/compare/own?table=textbook")
    expect(page.locator("#scale")).to_be_in_viewport()
    page.get_by_label("Replication of run 2").select_option("async")
    expect(page.locator("#verdict")).to_contain_text("Sync took 900 ms longer per write than Async (run 1).")
    expect(page.locator("#verdict")).not_to_contain_text("run 2")


def test_a_phone_has_the_whole_legend_of_the_chart(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 664}).new_page()
    page.goto("/play#share-the-reads")
    legend = page.locator("#costs > p")
    expect(legend).to_be_in_viewport(ratio=1)
    assert legend.evaluate("(it) => it.clientHeight > 11 && it.scrollWidth <= it.clientWidth")
