"""The way through an exercise with given logs, with a server or without."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import QUICKLY, Visitor, until
from tests.support.given_logs import FIGURE_7

_ROWS = """(root) => {
  const rows = {};
  const cells = [...root.querySelectorAll(".cell:is(.tinted, .solid)")]
    .map((cell) => [cell.querySelector(".box").getBoundingClientRect(), cell.querySelector(".label").textContent])
    .filter(([box]) => box.width > 0)
    .sort(([a], [b]) => a.x - b.x);
  for (const [box, term] of cells) rows[Math.round(box.y)] = (rows[Math.round(box.y)] ?? "") + term;
  return Object.values(rows);
}"""


def rows_of(page: Page) -> list[str]:
    """Return the terms in each row that's drawn."""
    return page.locator(".rows.whole").evaluate(_ROWS)


def enter_logs(visitor: Visitor, text: str) -> None:
    visitor.scenarios()
    visitor.page.get_by_role("menuitem", name="Start from given logs").click()
    visitor.page.get_by_role("textbox", name="Logs").fill(text)
    visitor.press("Start")


def solve_figure_7(visitor: Visitor) -> None:
    page = visitor.page
    visitor.go_at(QUICKLY)
    enter_logs(visitor, FIGURE_7)
    visitor.press("Who can win?")
    expect(page.locator("#winners")).to_have_text("A, C, D and G can win. It takes 4 votes.")
    given = rows_of(page)
    assert (len(given), given[3], given[5]) == (7, "111445566677", "11122233333")
    page.locator("#diagram .node .grip[data-id=G]").click()
    page.get_by_role("menuitem", name="Time out").click()
    expect(page.locator("[data-row=D]")).to_have_attribute(
        "aria-label", re.compile("no to G: last term 6 < 7")
    )
    expect(page.locator("#winners")).to_be_empty()
    until(page, lambda: rows_of(page) == ["11144556668"] * 7)
    page.reload()
    expect(page.locator("[data-row=F] .next")).to_have_text("12", timeout=60_000)
    visitor.press("Reset")
    until(page, lambda: rows_of(page) == given)
