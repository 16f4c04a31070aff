"""An exercise's logs in the playground and on the wall."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.exercise import enter_logs, rows_of, solve_figure_7
from tests.support.browser.visitor import Visitor
from tests.support.given_logs import FIGURE_7


def test_figure_7_from_an_empty_playground(visitor: Visitor) -> None:
    solve_figure_7(visitor)


@pytest.mark.night
def test_what_was_typed_is_kept(visitor: Visitor) -> None:
    page, text = visitor.page, "<b>S1</b>: 1 2\n" + "1\n" * 9
    enter_logs(visitor, text)
    expect(page.locator("dialog .fault")).to_contain_text("The limit is 9")
    visitor.state()
    page.locator("#scenarios").click()
    page.get_by_role("menuitem", name="Start from given logs").click()
    expect(page.locator("#typed-logs")).to_have_value(text)
    page.locator("#typed-logs").fill(text := "<b>S1</b>: 1 2\nS2: 1\nS3:")
    for key in ("Tab", "3", "Enter"):
        page.keyboard.press(key)
    expect(page.locator("#given")).to_contain_text("A = “<b>S1</b>”")
    page.locator("#add-node").click()
    expect(page.get_by_role("dialog")).to_contain_text("add or remove a row")
    expect(page.locator("#typed-logs")).to_have_value(text)
    page.keyboard.press("Escape")
    for system, says in (("etcd", "time out a member"), ("Kafka", "Undo brings yours back")):
        page.locator("#system").click()
        page.get_by_role("menuitem", name=re.compile(f"^.{{0,8}}{system}")).first.click()
        expect(page.locator("body")).to_contain_text(says)
    visitor.press("Undo")
    expect(page.locator("#given")).to_be_visible()
    state = visitor.state()
    assert (state["run"]["system"], state["settings"]["logs"], state["settings"]["terms"]) == (
        "raft",
        "1,2/1/-",
        "3,3,3",
    )


@pytest.mark.night
def test_the_wall_shows_whole_logs(visitor: Visitor) -> None:
    page = visitor.page
    enter_logs(visitor, FIGURE_7)
    rows = rows_of(page)
    visitor.press("Share")
    visitor.button("Present").click()
    expect(page.locator("[data-flags~=isLargePrint] .rows.whole")).to_be_in_viewport(ratio=1)
    assert rows_of(page) == rows
