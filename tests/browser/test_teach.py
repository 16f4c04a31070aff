"""Putting a lecture together in the browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from server.teaching.lectures.order import parse_order
from tests.support.browser.editor import (
    add,
    drawn,
    open_file,
    press,
    press_in_file_menu,
    rows,
    search,
    start,
    titles,
)

FILE = b"title: Mine\nminutes: 10\norder:\n- show: join\n- {lesson: gone, minutes: 3, notes: Keep me.}\n- end: Bye\n"
PASTED = '“a” "b" \\ #c: \x85\u2028\xa0😀\n\nd'


@pytest.mark.smoke
def test_a_lecture_is_put_together_saved_and_opened_again(page: Page) -> None:
    page.goto("/teach/new")
    search(page, "a sample lesson")
    page.get_by_role("dialog").get_by_role("checkbox").first.uncheck()
    press(page, "Add to the lecture")
    expect(titles(page)).to_have_text(["A sample lesson"])
    page.get_by_label("Minutes", exact=True).fill("50")
    add(page, "join")
    press(page, "Move up")
    expect(page.locator("#total")).to_have_text("52 of minutes: 2 too many")
    expect(page.locator("#length")).to_contain_text("before any discussion", timeout=30_000)
    page.get_by_label("Minutes you have").fill("2")
    expect(page.locator("#length.problem")).to_contain_text("too many. Leave something out.")
    press(page, "Details")
    page.get_by_label("What it’s about").fill(PASTED)
    page.reload()
    with page.expect_download() as download:
        press_in_file_menu(page, "Save a file")
    saved = download.value.path().read_bytes()
    assert parse_order(saved.decode()).about == PASTED
    join, lesson = parse_order(saved.decode()).entries
    assert (join.item.kind, lesson.item.name, len(lesson.item.steps), lesson.minutes) == (
        "join",
        "sample",
        4,
        50,
    )
    press_in_file_menu(page, "New lecture")
    expect(titles(page)).to_have_count(0)
    open_file(page, saved)
    expect(titles(page)).to_have_text(["How to vote", "A sample lesson"])


def test_an_item_of_try_this_is_added_in_the_system_that_its_picker_shows(page: Page) -> None:
    page.goto("/teach/new")
    search(page, "try this lose a write")
    system = page.get_by_role("dialog").get_by_label("System")
    expect(system).to_have_value("textbook")
    system.select_option("kafka")
    press(page, "Add to the lecture")
    expect(titles(page)).to_have_text(["Lose a write"])
    start(page)
    expect(page.locator(".wall-text")).to_contain_text("acks=1", timeout=30_000)


def test_bad_input_gets_a_sentence_and_loses_nothing(page: Page) -> None:
    page.goto("/teach/new")
    open_file(page, FILE)
    expect(rows(page).nth(1)).to_contain_text("needs fixing")
    press(page, "Start")
    expect(page.locator("#says")).to_contain_text("Fix or remove item 2 first.")
    expect(page.locator("#slide")).to_contain_text("There's no lesson called gone.")
    open_file(page, b"order:\n- lesson: lag\n  minutes: soon\n")
    expect(page.locator("#says")).to_contain_text("line 3, minutes: this must be a number")
    page.goto("/teach/new#order=eJyrVkrOz0lVsg")
    expect(page.locator("#says")).to_contain_text("This link is damaged")
    press(page, "Run")
    link = page.get_by_label("Or paste a run’s link")
    link.fill("/play?seed=x")
    press(page, "Add")
    expect(page.locator("#run-says")).to_contain_text("Can't open this link")
    expect(link).to_have_value("/play?seed=x")
    press(page, "Cancel")
    press(page, "Remove")
    press(page, "Undo")
    expect(page.get_by_label("Your notes")).to_have_value("Keep me.")
    page.locator("#item select").select_option("sample")
    expect(titles(page)).to_have_text(["How to vote", "A sample lesson", "The end"])
    drawn(page)
    expect(page.locator("main .problem:visible")).not_to_contain_text(["gone"])


def test_a_link_carries_every_kind_to_another_browser_and_to_the_wall(page: Page, axe: str) -> None:
    page.set_viewport_size({"width": 390, "height": 800})
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.goto("/teach/new")
    for kind in (
        "end",
        "interview question",
        "figure",
        "comparison",
        "real systems side by side",
        "playground",
    ):
        add(page, kind)
    expect(titles(page).last).to_have_text("Playground")
    made = titles(page).all_inner_texts()
    rows(page).nth(3).click()
    drawn(page)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.evaluate(axe)
    assert page.evaluate("axe.run().then((found) => found.violations.map((each) => each.id))") == []
    press_in_file_menu(page, "Copy a link")
    expect(page.get_by_role("button", name="Copied")).to_be_visible()
    link = page.evaluate("navigator.clipboard.readText()")
    page.evaluate("localStorage.clear()")
    page.goto("/teach")
    page.goto(link)
    expect(titles(page)).to_have_text(made)
    start(page)
    expect(page.locator("body[data-hall]")).to_contain_text("Thank you.")
