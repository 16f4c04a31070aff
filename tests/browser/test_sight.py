"""Zoom, forced colours and a focus that can be seen, on every kind of page. The checks are in `sight.py`."""

from __future__ import annotations

from collections.abc import Callable
from itertools import product

import pytest
from playwright.sync_api import Page, expect

from tests.support import tiers
from tests.support.browser import sight
from tests.support.browser.hall import BET, Console
from tests.support.browser.tours import TOURS
from tests.support.browser.visitor import Visitor

Size = tuple[int, int]

ORDINARY = [(390, 740), (1100, 800)]
SIZES = [*sight.SHORT, *ORDINARY]
IN_FULL = [
    *tiers.spread(TOURS, SIZES),
    *product(["playground", "prediction", "panels", "/lessons/what-ok-promises"], SIZES[:1]),
    ("/compare", SIZES[0]),
    ("/lessons/sample", ORDINARY[0]),  # Its last step has the fullest footer.
]


def faults_on(page: Page, tour: str, check: Callable[[Page], list[str]]) -> list[str]:
    return [f"{state}: {fault}" for state in TOURS[tour](page) for fault in check(page)]


@pytest.mark.parametrize("case", tiers.cases(product(TOURS, SIZES), in_full=IN_FULL), ids=str)
def test_nothing_is_covered(page: Page, case: tuple[str, Size]) -> None:
    """The focus is in sight in any window. A short one has nothing pinned, and scrolls in one direction."""
    tour, size = case
    page.set_viewport_size({"width": size[0], "height": size[1]})
    checks = [sight.cramped, sight.covered_stops] if size in sight.SHORT else [sight.covered_stops]
    assert faults_on(page, tour, lambda page: [fault for check in checks for fault in check(page)]) == []


@pytest.mark.parametrize(
    "tour", tiers.cases(TOURS, in_full=["playground", "prediction", "verdict", "question"])
)
def test_forced_colours_hide_no_state(page: Page, tour: str) -> None:
    assert faults_on(page, tour, sight.lost_in_forced_colors) == []


def test_forced_colours_keep_the_walls_bars(page: Page) -> None:
    console = Console(page.context, BET)
    page.goto(f"join/{console.code}")
    page.get_by_role("radio").first.check()
    expect(console.page.locator("#answered")).to_have_text("1 of 1 phone")
    console.press()
    wall = console.open_wall()
    expect(wall.locator(".wall-options")).to_contain_text("100%")
    assert sight.lost_in_forced_colors(wall) == sight.lost_in_forced_colors(page) == []


def test_escape_closes_the_split_from_anywhere(visitor: Visitor) -> None:
    for outside in (visitor.node("B").locator(".grip"), visitor.page.locator("#play")):
        visitor.press("Choose the sides")
        expect(visitor.page.locator(".sides")).to_be_visible()
        outside.focus()
        visitor.page.keyboard.press("Escape")
        expect(visitor.page.locator(".sides")).to_have_count(0)


def test_no_page_hides_its_end(page: Page) -> None:
    """On a laptop, the window doesn't scroll unless a page asks for that."""
    page.set_viewport_size({"width": 1366, "height": 657})
    page.goto("/interview")
    linked = page.locator("a[href^='/']").evaluate_all("(links) => links.map((each) => each.pathname)")
    paths = {each for each in linked if each.count("/") == 1}
    paths |= {"/systems", "/systems/mistakes", "/systems/vocabulary", "/systems/configuration"}
    is_clipped = """() => getComputedStyle(document.body).overflowY === "hidden"
      && document.body.scrollHeight > innerHeight + 1"""
    assert len(paths) > 12
    assert [each for each in sorted(paths) if page.goto(each).ok and page.evaluate(is_clipped)] == []
