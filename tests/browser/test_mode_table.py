"""The table of modes on its page: by the main button, by its rows, by link, by clicker and on paper."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.looks import SMALL_TEXTS, sideways

ALL = "healthy,leader-dies,slow,read,follower-dies"
SPILLS = """() => [...document.querySelectorAll('.mode-table :is(th, td, header, .advice), #says, .presses')]
  .filter((each) => each.checkVisibility({ visibilityProperty: true }) && !each.closest('thead'))
  .filter((each) => each.scrollWidth > each.clientWidth + 1 || each.scrollHeight > each.clientHeight + 2
    || each.getBoundingClientRect().bottom > innerHeight)
  .map((each) => each.textContent)"""
PLACES = """() => [...document.querySelectorAll('.node')]
  .map((each) => each.getScreenCTM()).map(({ e, f }) => [e, f])"""


def row(page, number):
    return page.locator("tbody tr").nth(number).locator("td b, td [role=img]")


@pytest.mark.smoke
def test_the_main_button_fills_the_table_and_leads_on(page):
    page.goto("/compare")
    page.get_by_role("button", name="Write x=2").click()
    expect(row(page, 0)).to_have_text(["0.2 s", "1.1 s", "1.1 s"])
    for label in ("the leader dies", "C is slow", "you read from C", "C dies"):
        page.get_by_role("button", name=f"What if {label}?").click()
        page.keyboard.press("Enter")
    expect(row(page, 4)).to_have_text(["0.2 s", "1.1 s", "✗ No OK"])
    expect(page.locator(".confirmation:visible")).to_have_text("C?")
    page.get_by_role("button", name="Which should you choose?").click()
    expect(page.locator(".advice").first).to_be_visible()
    page.keyboard.press("Enter")
    expect(page.locator("dialog [data-figure=lost]")).to_have_text(["2", "0", "0"])
    page.get_by_role("button", name="Back to the table").click()
    page.get_by_label("System").select_option("postgresql")
    expect(row(page, 0)).to_have_text(["1.1 ms", "72 ms", "72 ms"])
    page.get_by_role("button", name="Textbook under traffic").click()
    expect(page.locator("dialog h2:visible")).to_have_text("The textbook, not PostgreSQL")
    page.get_by_role("button", name="Back to the table").click()
    page.get_by_role("link", name="Break them yourself").click()
    expect(page.locator(".lane option:checked")).to_have_text(
        ["PostgreSQL Async", "PostgreSQL ANY 1", "PostgreSQL ANY 2"]
    )
    assert page.url.endswith("/compare/own")


def test_a_cell_appears_when_its_own_cluster_stops(page):
    page.clock.install(time=0)
    page.goto("/compare")
    play = page.get_by_role("button", name="Play: C is slow")
    play.wait_for()
    page.clock.pause_at(3600)
    play.click()
    seen = []
    for _ in range(40):
        page.clock.run_for(200)
        seen.append(" ".join(row(page, 2).all_inner_texts()))
    assert list(dict.fromkeys(seen)) == ["? ? ?", "0.2 s ? ?", "0.2 s 1.1 s ?", "0.2 s 1.1 s 2.7 s"]
    expect(page.locator(".cell.due")).to_have_count(3)
    expect(page.locator(".slowness")).to_have_count(3)
    expect(page.locator("#next")).to_have_text("What if nothing fails?")


def test_a_link_and_a_clicker_go_forwards_and_back(make_context):
    page = make_context(reduced_motion="reduce").new_page()
    page.goto("/compare?table=kafka&played=slow,nonsense,constructor,leader-dies")
    expect(row(page, 1)).to_have_text(["✗ Lost", "✓ Kept", "✓ Kept"])
    expect(page.locator(".stack-row.lost")).to_have_count(1)
    page.keyboard.press("PageDown")
    expect(row(page, 0)).to_have_text(["0.6 ms", "71 ms", "71 ms"])
    for _ in range(2):
        page.keyboard.press("PageUp")
    expect(row(page, 1)).to_have_text(["?"] * 3)
    assert page.url.endswith("/compare?table=kafka&played=slow")


def test_it_can_be_tried_again_if_the_server_is_away(page):
    page.route("**/tables/*", lambda route: route.fulfill(body="<html>"), times=1)
    page.goto("/compare?table=redis")
    expect(page.locator("#says")).to_contain_text("the server isn’t responding")
    page.get_by_role("button", name="Try again").click()
    expect(page.locator(".mode-table h2")).to_have_text(["Async", "Quorum", "Sync"])


def test_a_late_answer_does_not_replace_the_system_that_was_chosen_since(page):
    held = []
    page.route("**/tables/mysql.json", lambda route: held.append(route))
    with page.expect_request("**/tables/mysql.json"):
        page.goto("/compare?table=mysql")
    page.get_by_label("System").select_option("textbook")
    headings = page.locator(".mode-table h2")
    expect(headings).to_have_text(["Async", "Quorum", "Sync"])
    with page.expect_request_finished(lambda request: request.url.endswith("mysql.json")):
        held[0].fulfill(json={"ok": False, "error": {"says": "Too late."}})
    page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    assert headings.all_inner_texts() == ["Async", "Quorum", "Sync"]


def test_it_is_saved_and_printed_whole(page):
    page.goto(f"/compare?played={ALL}")
    expect(row(page, 4).first).to_have_text("0.2 s")
    page.get_by_role("button", name="Share").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save picture").click()
    assert download.value.path().stat().st_size > 100_000
    assert page.pdf(prefer_css_page_size=True).count(b"/Type /Page\n") == 1


@pytest.mark.parametrize("size", [(390, 664), (1280, 585), (1024, 700)], ids=str)
@pytest.mark.parametrize("system", ["textbook", "postgresql", "mysql", "kafka"])
def test_every_rest_fits_and_no_node_moves(make_context, system, size):
    window = dict(zip(("width", "height"), size, strict=True))
    page = make_context(viewport=window, reduced_motion="reduce").new_page()
    page.goto(f"/compare?table={system}")
    expect(page.locator(".node")).to_have_count(9)
    first = page.evaluate(PLACES)
    for _ in range(6):
        page.keyboard.press("PageDown")
        page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
        assert (page.evaluate(SPILLS), page.evaluate(SMALL_TEXTS), sideways(page)) == ([], [], 0)
        assert page.evaluate(PLACES) == first


def test_a_clicker_plays_on_while_the_menu_of_systems_has_the_focus(page):
    page.goto("/compare?table=postgresql")
    expect(page.locator("#next")).to_be_visible()
    page.get_by_label("System").press("PageDown")
    expect(page.locator("tbody tr").first).to_contain_text("1.1 ms until the OK")
    expect(page.get_by_label("System")).to_have_value("postgresql")
