"""Part `editor`: how soon the lecture editor opens, and follows a click or a key."""

from __future__ import annotations

import json
from contextlib import closing
from statistics import median
from typing import TYPE_CHECKING

from .browser import SERVE, in_chromium, served
from .measure import percentile
from .report import NOTHING, Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

WAIT_MS = 300_000
OPEN_MS_MAX = 1_500
PAINT_MS_MAX = 100
ITEMS = 100
OPENED = """() => document.querySelector("#slide .item-view:not([aria-busy]) [data-slide]")
  && performance.now()"""
TIME = """async (isTyping) => {
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  const view = document.querySelector("#slide .item-view");
  const notes = document.querySelector("[data-field=notes]");
  const times = [];
  for (const row of [...document.querySelectorAll(".order-row")].slice(-30).reverse()) {
    row.scrollIntoView({ block: "center" });
    await new Promise((go) => setTimeout(go, 700));
    const began = performance.now();
    const first = painted(); // Asked for later, it would wait behind the page's drawing of the slide.
    if (isTyping) (notes.value += "a"), notes.dispatchEvent(new Event("input"));
    else row.click();
    await first;
    const firstMs = performance.now() - began;
    while (view.ariaBusy) await painted();
    times.push([firstMs, performance.now() - began]);
  }
  return times;
}"""
"""Chooses up to 30 rows, or types as many letters. Times each until the first paint, and the slide's."""


def edit() -> list[Row]:
    """Open the main lecture in new browsers, and then a draft that repeats its items up to the limit."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as server:
            opened_ms = []
            for _ in range(5):
                with closing(browser.new_context()) as context:
                    opened_ms.append(_open(context.new_page(), server))
            cells = f"{median(opened_ms):.0f} ms", NOTHING, None, f"≤ {OPEN_MS_MAX} ms"
            rows = [Row("editor: the main lecture opens", *cells, median(opened_ms) <= OPEN_MS_MAX)]
            with closing(browser.new_context(viewport={"width": 1366, "height": 657})) as context:
                _open(page := context.new_page(), server)
                rows += _use(page, "main lecture")
                versions = json.loads(
                    page.evaluate("localStorage[`lecture-drafts/${location.hash.slice(7)}`]")
                )
                items = [each["fields"] | {"notes": ""} for each in versions[-1]["entries"]]
                text = json.dumps({"order": [items[place % len(items)] for place in range(ITEMS)]})
                page.locator("#open").set_input_files(
                    {"name": "a.json", "mimeType": "", "buffer": text.encode()}
                )
                page.locator(".order-row").nth(ITEMS - 1).wait_for(timeout=WAIT_MS)
                return rows + _use(page, f"{ITEMS} items")

    return in_chromium("editor", measure)


def _open(page: Page, server: str) -> float:
    """Return the milliseconds from the request to the rows and the first slide."""
    page.goto(f"{server}/teach/new?from=replication-in-50-minutes", wait_until="commit")
    return float(page.wait_for_function(OPENED, timeout=WAIT_MS).json_value())


def _use(page: Page, draft: str) -> list[Row]:
    page.locator("#length", has_text="take about").wait_for(timeout=WAIT_MS)  # Every run has been played.
    chosen, typed = (page.evaluate(TIME, is_typing) for is_typing in (False, True))
    times = {
        "a chosen row paints": [first for first, _ in chosen],
        "its slide is drawn": [whole for _, whole in chosen],
        "a key is saved and painted": [first for first, _ in typed],
    }
    rows = []
    for what, all_ms in times.items():
        ms, has_target = percentile(all_ms, 95), "slide" not in what
        target = (f"≤ {PAINT_MS_MAX} ms", ms <= PAINT_MS_MAX) if has_target else (NOTHING, None)
        rows.append(Row(f"editor, {draft}: {what}, p95", f"{ms:.0f} ms", NOTHING, None, *target))
    return rows
