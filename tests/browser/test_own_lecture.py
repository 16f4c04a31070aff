"""A lecture of 15 minutes is made from a PDF, a slide, a poll and two of our steps, and given by clicker."""

from __future__ import annotations

from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import MakeContext
from tests.support.browser.editor import add, press, rows, search, titles
from tests.support.browser.hall import PHONE, Phone
from tests.support.browser.pacing import SEEN
from tests.support.browser.pdfs import LONG_MS, click_on, open_pdf

HEADINGS = ["Databases, week 7", "Why keep copies?", "One leader", "Waiting costs time", "For next week"]
CHART = (
    "data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 2' fill='teal'>"
    "<circle cx='1' cy='1' r='1'/><circle cx='4.5' cy='1' r='.7'/><circle cx='8' cy='1' r='.7'/></svg>"
)
STYLE = """<style>
  @page { size: 1024px 768px; margin: 0 }
  body { margin: 0; font: 40px sans-serif }
  section { height: 568px; padding: 100px; break-after: page; background: ivory }
</style>"""
POLL = "Your app got an OK. Is the order safe?"


def exported(page: Page) -> bytes:
    """Return slides in 4:3, as a presentation program exports them."""
    parts = [
        f'<section><h1>{each}</h1><img src="{CHART}" alt="Three servers"></section>' for each in HEADINGS
    ]
    page.set_content(f"<html lang=en>{STYLE}{''.join(parts)}")
    page.evaluate(SEEN)
    return page.pdf(prefer_css_page_size=True, print_background=True, tagged=True)


def make_lecture(page: Page, pdf: bytes) -> None:
    page.goto("/teach/new")
    page.locator("[name=title]").fill("Week 7")
    page.get_by_label("Minutes you have").fill("15")
    open_pdf(page, pdf, "week-7.pdf")
    page.get_by_role("radio", name="Page 3").check()
    add(page, "poll")
    page.get_by_label("The question").fill(POLL)
    page.get_by_label("The options").fill("Always\nIt depends\nNever")
    page.get_by_label("The right answer").select_option("It depends")
    search(page, "the OK that didn't last")
    for box in page.get_by_role("dialog").get_by_role("checkbox").all():
        box.set_checked(box.get_attribute("value") in ("orders", "bet"))
    press(page, "Add to the lecture")
    rows(page).last.click()
    page.get_by_role("radio", name="Page 4").check()
    add(page, "slide")
    page.get_by_label("The slide, in Markdown").fill("# Pick one\n\n- `async` is fast\n- `quorum` is safe")
    rows(page).last.click()
    add(page, "end")
    wanted = ["pages 1–3", POLL, "", "page 4", "Pick one", "page 5", "The end"]
    expect(titles(page)).to_contain_text(wanted, timeout=LONG_MS)
    for row, minutes in zip(rows(page).all(), "3251211", strict=True):
        row.click()
        page.get_by_label("Minutes", exact=True).fill(minutes)
    expect(page.locator("#planned")).to_have_text("15")


def expect_heading(host: Locator, number: int) -> None:
    expect(host.locator(".wall-pdf:visible")).to_contain_text(HEADINGS[number - 1], timeout=LONG_MS)
    expect(host.locator(".wall-pdf canvas")).to_be_visible()


def click_until(page: Page, goal: Locator) -> None:
    for _ in range(20):
        if goal.count():
            return
        click_on(page)
    raise AssertionError(f"The clicker never reached {goal}")


def test_a_lecture_of_ones_own_is_made_and_given(page: Page, make_context: MakeContext) -> None:
    make_lecture(page, exported(page.context.new_page()))
    page.get_by_role("button", name="Start", exact=True).click()
    wall = page.locator("#wall")
    expect_heading(wall, 1)
    expect(page.locator("#spoken")).to_have_text(f"Page 1 {HEADINGS[0]} Three servers")
    with page.expect_popup() as popup:
        page.keyboard.press("n")
    console = popup.value
    phone = Phone(make_context(**PHONE), page.locator("body").get_attribute("data-hall") or "")
    expect(phone.main).to_contain_text("look at the projector")

    click_on(page)
    expect_heading(console.locator("#preview-now"), 2)
    expect_heading(console.locator("#preview-next"), 3)
    click_on(page)
    click_on(page)
    expect(phone.main).to_contain_text(POLL)
    phone.vote(1)
    expect(console.locator("#answered")).to_have_text("1 of 1 phone")
    click_until(page, page.locator(".wall[data-phase=told]"))
    expect(phone.main).to_contain_text("It depends")

    click_until(page, page.locator(".wall[data-phase=open]"))
    phone.vote(2)
    expect(console.locator("#answered")).to_have_text("1 of 1 phone")
    click_until(page, page.locator(".wall[data-kind=run]"))
    click_until(page, page.locator(".wall[data-kind=pdf]"))
    page.reload()
    expect_heading(wall, 4)
    expect(phone.main).to_contain_text("look at the projector")
    click_on(page)
    expect(wall.locator(".wall-title")).to_have_text("Pick one")
    click_on(page, "PageUp")
    expect_heading(wall, 4)
    click_until(page, page.locator(".wall[data-kind=end]"))
    expect(phone.main).to_contain_text("That’s it for today")
    console.get_by_role("button", name="Results").click()
    expect(console.locator("#results > li")).to_have_count(2)

    page.goto("/teach/new")
    page.get_by_role("button", name="Handout").click()
    expect(page.locator(".sheet-pdf img")).to_have_count(len(HEADINGS), timeout=LONG_MS)
    expect(page.locator(".sheet-ask").first).to_have_text(POLL)
