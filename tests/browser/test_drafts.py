"""A lecturer's drafts over a term: nothing replaces one unasked."""

from __future__ import annotations

import json
import re

import pytest
from playwright.sync_api import Locator, Page, expect

from server.teaching.lectures.order import parse_order
from tests.support.browser.editor import add, open_file, press, press_in_file_menu, rows, titles
from tests.support.browser.pdfs import LONG_MS, click_on, numbered, open_pdf
from tests.support.browser.visitor import agree

FILL = """for (let size = 2 ** 22, count = 0; size >= 1; )
  try { localStorage[count++] = "x".repeat(size); } catch { size /= 2; }"""
VIOLATIONS = "axe.run().then((found) => found.violations.map((each) => each.id))"


def write(page: Page, title: str) -> None:
    page.goto("/teach/new#new")
    expect(titles(page)).to_have_count(0)
    add(page, "end")
    expect(titles(page)).to_have_text(["The end"])
    title_of(page).fill(title)


def title_of(page: Page) -> Locator:
    return page.get_by_placeholder("Untitled lecture")


def listed(page: Page) -> Locator:
    page.goto("/teach")
    return page.locator("#drafts h3")


def press_first(page: Page, name: str) -> None:
    page.locator("#drafts").get_by_role("button", name=name, exact=True).first.click()


def test_drafts_are_listed_copied_saved_and_deleted(page: Page) -> None:
    write(page, "<b>One")
    open_file(page, b"title: Two\norder: [show: join]")
    expect(title_of(page)).to_have_value("Two")
    expect(names := listed(page)).to_have_text(["Two", "<b>One"])
    press_first(page, "Copy")
    with page.expect_download() as download:
        press_first(page, "Save a file")
    assert parse_order(download.value.path().read_text("utf-8")).title == "Two (copy)"
    for answer, left in (("Keep it", 3), ("Delete", 2)):
        press_first(page, "Delete")
        page.get_by_role("dialog").get_by_role("button", name=answer).click()
        expect(names).to_have_count(left)
    expect(page.locator("h2.reading-section")).to_contain_text(["Your lectures", "Our lectures"])
    page.get_by_role("link", name="<b>One").click()
    expect(titles(page)).to_have_text(["The end"])


def test_a_lecture_that_an_earlier_release_replaced_outlasts_any_number_of_edits(
    page: Page, axe: str
) -> None:
    entry = {"fields": {"end": "Bye"}, "own": {"title": "The end", "minutes": 1}}
    old = [{"head": {"title": title}, "entries": [entry] * 15} for title in ("Replaced", "Opener")]
    page.goto("/join")
    page.evaluate("(text) => (localStorage['lecture-drafts'] = text)", json.dumps(old))
    page.goto("/teach/new")
    for _ in range(15):
        press(page, "Remove")
    page.set_viewport_size({"width": 390, "height": 800})
    expect(names := listed(page)).to_have_text(["Opener"])
    page.get_by_text("14 earlier versions").click()
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.get_by_role("button", name="Restore as a copy").last.press("Enter")
    expect(names).to_have_text(["Replaced (copy)", "Opener"])
    page.keyboard.press("Enter")
    expect(titles(page)).to_have_count(15)


def test_two_tabs_follow_each_other_and_keep_both_sides_of_a_conflict(page: Page) -> None:
    write(page, "One")
    other = page.context.new_page()
    other.add_init_script(
        "addEventListener('storage', (event) => event.stopImmediatePropagation())"
    )  # Frozen.
    other.goto(page.url)
    add(other, "join")
    expect(page.locator("#says")).to_contain_text("changed in another tab")
    expect(titles(page)).to_have_count(2)
    title_of(page).fill("Mine")
    other.wait_for_function("() => Object.values(localStorage).join().includes('Mine')")
    title_of(other).fill("Theirs")
    expect(other.locator("#says")).to_contain_text("yours is now a copy")
    expect(listed(other)).to_have_text(["Theirs (copy)", "Mine"])
    other.evaluate(
        "for (const name in localStorage) if (/^lecture-drafts/.test(name)) delete localStorage[name]"
    )
    expect(page.locator("#says")).to_contain_text("deleted in another tab")
    title_of(page).fill("Still mine")
    expect(listed(page)).to_have_text(["Still mine"])


def test_a_full_storage_says_so_and_loses_nothing(page: Page) -> None:
    write(page, "One")
    page.evaluate(FILL)
    add(page, "join")
    expect(page.locator("#unsaved")).to_be_visible()
    press_in_file_menu(page, "New lecture")
    press(page, "Stay")
    expect(listed(other := page.context.new_page())).to_have_text(["One"])
    press_first(other, "Copy")
    expect(other.locator("#drafts-say")).to_contain_text("storage is full")
    other.evaluate("localStorage.removeItem(0)")
    press_first(other, "Copy")
    expect(page.locator("#unsaved")).to_be_hidden()
    page.reload()
    expect(titles(page)).to_have_count(2)


def test_a_pdf_stays_as_long_as_any_draft_shows_it(page: Page) -> None:
    write(page, "One")
    open_pdf(page, numbered(1))
    listed(page)
    press_first(page, "Copy")
    for says in ("talk.pdf stays, because “One” shows it.", "Removed talk.pdf"):
        listed(page)
        press_first(page, "Delete")
        page.get_by_role("dialog").get_by_role("button", name="Delete").click()
        page.get_by_role("link", name="Make your own lecture").click()
        press(page, "Remove talk.pdf from this browser")
        if says.startswith("Removed"):
            agree(page)
        expect(page.locator("#says")).to_contain_text(says)


@pytest.mark.parametrize(
    "start", ["#drafts .primary", "[data-starts='lessons/sample']", "a[data-starts^=teach]"]
)
def test_start_asks_whether_to_resume(page: Page, start: str) -> None:
    write(page, "One")
    add(page, "join")
    seen = []
    for answer in ("", "Resume", "Begin anew"):
        listed(page)
        page.locator(".folded-materials > summary").first.click()  # The lessons.
        page.locator(start).first.click()
        if answer:
            press(page, answer)
        slide = page.locator(".wall[data-slide]").get_attribute("data-slide", timeout=LONG_MS)
        seen.append((page.locator("body").get_attribute("data-hall"), slide))
        if not answer:
            click_on(page)
    (code, first), resumed, anew = seen
    assert (resumed[0] == code, resumed[1] == first, anew[0] == code, anew[1] == first) == (
        True,
        False,
        False,
        True,
    )


def test_a_new_draft_opens_at_the_top(page: Page) -> None:
    page.set_viewport_size({"width": 1366, "height": 585})
    page.goto("/teach")
    page.get_by_role("link", name="Make your own lecture").click()
    expect(page.get_by_text("Nothing here yet")).to_be_visible()
    assert page.evaluate("[scrollY, document.querySelector(':target')]") == [0, None]


@pytest.mark.parametrize(
    ("count", "notes", "warning"),
    [
        (7, "Say this. " * 590, "41 KiB of text, and the limit is 48.$"),
        (8, "a\n" * 1_900, "45 KiB of text, and the limit is 48.$"),  # Its YAML takes twice as much.
        (9, "Say this. " * 560, "It can’t start"),
        (20, "語" * 6_000, "It can’t start"),
    ],
    ids=["near", "short lines", "over", "far over"],
)
def test_a_large_draft_gets_a_warning_and_its_file_opens(
    page: Page, count: int, notes: str, warning: str
) -> None:
    order = [{"end": f"Part {number}", "notes": notes} for number in range(count)]
    page.goto("/teach/new#new")
    open_file(page, json.dumps({"order": order}, separators=(",", ":"), ensure_ascii=False).encode())
    expect(page.locator("#near-limit")).to_have_text(re.compile(warning), timeout=LONG_MS)
    with page.expect_download() as download:
        press_in_file_menu(page, "Save a file")
    page.evaluate("localStorage.clear()")
    press_in_file_menu(page, "New lecture")
    expect(page.locator("#near-limit")).to_be_hidden()
    open_file(page, download.value.path().read_bytes())
    expect(titles(page)).to_have_count(count, timeout=LONG_MS)
    rows(page).last.click()
    assert page.get_by_label("Your notes").input_value().strip() == notes.strip()
    press(page, "Start")
    if "start" in warning:
        expect(page.locator("#says")).to_contain_text("48 KiB")
    else:
        page.wait_for_url("**/hall/*")


def test_a_full_lecture_s_refusal_goes_with_it(page: Page) -> None:
    page.goto("/teach/new#new")
    open_file(page, b"order:" + b"\n- show: join" * 1_000)
    expect(page.locator("#says")).to_contain_text("1,000 items, and the limit is 100.")
    open_file(page, b"order:" + b"\n- show: join" * 100)
    expect(page.locator("#near-limit")).to_contain_text("100 items", timeout=LONG_MS)
    press(page, "Slide")
    expect(page.locator("#says")).to_contain_text("at most 100 items")
    press_in_file_menu(page, "New lecture")
    expect(page.locator("#says")).not_to_contain_text("at most")
