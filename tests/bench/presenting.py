"""Part `present`: how soon a standard figure appears and follows the clicker, and what *Teach* costs."""

from __future__ import annotations

from contextlib import closing
from statistics import median, quantiles
from time import perf_counter
from typing import TYPE_CHECKING

from .browser import SERVE, in_chromium, served
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser

WAIT_MS = 120_000
DRAWN = "() => document.querySelector('.wall[data-slide]:not([aria-busy]) .picture') !== null"
LOADED = """() => [
  performance.getEntriesByType("navigation")[0].domContentLoadedEventEnd,
  performance.getEntriesByType("resource").find(({ name }) => name.includes("figures.json")).startTime,
]"""
MOVE_MS_MAX = 100
CLICK_THROUGH = """async (last) => {
  const wall = document.querySelector(".wall"), times = [];
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  const until = (isThere) => new Promise((resolve) => {
    const watch = new MutationObserver(() => !wall.ariaBusy && isThere() && resolve(watch.disconnect()));
    watch.observe(wall, { attributes: true });
  });
  while (wall.dataset.slide !== last) {
    await new Promise((go) => setTimeout(go, 800));
    const [before, began] = [wall.dataset.slide, performance.now()];
    const moved = until(() => wall.dataset.slide !== before);
    const rested = until(() => wall.dataset.slide !== before && wall.dataset.kind !== "run");
    dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
    const since = (event) => event.then(painted).then(() => performance.now() - began);
    times.push(await Promise.all([since(moved), since(rested)]));
  }
  return times;
}"""
"""Presses *Next* through a figure, and times each press until its first frame and until it rests."""


def present() -> list[Row]:
    """Press each figure's *Present*, beside opening *Teach* itself."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as server, closing(browser.new_context()) as context:
            page, times_ms, loads_ms = context.new_page(), [], []
            presses: list[list[float]] = []
            page.goto(f"{server}/teach")
            for link in page.locator("#figures [data-starts]").all():
                page.locator(".thumbnail[data-drawn]").nth(3).wait_for(timeout=WAIT_MS)
                loads_ms.append(page.evaluate(LOADED))
                address = link.get_attribute("data-starts")
                began = perf_counter()
                link.dispatch_event("click")
                page.wait_for_function(DRAWN, polling=10, timeout=WAIT_MS)
                times_ms.append(1000 * (perf_counter() - began))
                listed = page.request.post(f"{server}/teach/slides.json", data={"address": address}).json()
                presses += page.evaluate(CLICK_THROUGH, listed["parts"][0]["slides"][-1]["id"])
                page.goto(f"{server}/teach")
        worst, ready = max(times_ms), median(each for each, _ in loads_ms)
        gap_ms = min(asked - each for each, asked in loads_ms)
        moves_ms, rest_ms = [moved for moved, _ in presses], max(rested for _, rested in presses)
        move_ms = quantiles(moves_ms, n=20)[-1]
        cells = (
            f"{worst:.0f} ms; median {median(times_ms):.0f} ms",
            f"{ready:.0f} ms, opening Teach",
            worst / ready,
        )
        return [
            Row(
                f"present: clicker to a figure's first frame, p95 of {len(presses)}",
                f"{move_ms:.0f} ms; median {median(moves_ms):.0f} ms",
                "",
                None,
                f"≤ {MOVE_MS_MAX} ms",
                move_ms <= MOVE_MS_MAX,
            ),
            Row("present: … until it rests, slowest", f"{rest_ms:.0f} ms", "", None),
            Row(f"present: press to picture, slowest of {len(times_ms)}", *cells),
            Row("present: Teach is ready before its thumbnails load, by", f"{gap_ms:.0f} ms", "", None),
        ]

    return in_chromium("present", measure)
