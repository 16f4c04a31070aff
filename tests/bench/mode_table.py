"""Part `table`: the table of modes. How soon a press moves it, its frames, and a hundred visitors at once."""

from __future__ import annotations

import random
from concurrent.futures import ThreadPoolExecutor
from time import perf_counter, sleep
from typing import TYPE_CHECKING
from urllib.request import Request, urlopen

from server.runs.playground.mode_table import tables

from .browser import (
    CLICK_MS_MAX,
    COLLECT_FRAMES,
    FRAMES_PER_SECOND,
    SERVE,
    WATCH_FRAMES,
    in_chromium,
    served,
    served_peer,
    visited,
)
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser

VISITORS = 100
ARRIVAL_SECONDS = 10
ANSWER_MS_MAX = 250
FRAME_SECONDS = 2.5
"""Every row plays for longer."""
PATHS = ("compare", *(f"compare/tables/{system}.json" for system in tables()), "compare/traffic.json")
"""All that a visitor can ask of the server there. A press asks nothing."""

EXPECT_MOVE = """() => void (window.moved = new Promise((resolve) => {
  addEventListener("pointerdown", () => {
    const from = performance.now();
    const observer = new MutationObserver(() => {
      observer.disconnect();
      window.nextPaint(() => resolve(performance.now() - from));
    });
    const clusters = document.querySelector(".clusters");
    observer.observe(clusters, { subtree: true, attributes: true, childList: true });
  }, { once: true, capture: true });
}))"""


def measure_table() -> list[Row]:
    """Play every row of every system, and then let a class arrive."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as ours, served_peer("echo.py") as bare:
            first_ms = [_fetch_ms(f"{ours}/{path}") for path in PATHS[1:-1]]
            _fetch_ms(f"{ours}/{PATHS[-1]}")
            first = Row("table: a new server's first, the slowest system", f"{max(first_ms):.0f} ms")
            return [first, *_page_rows(browser, ours, bare), _class_row(ours)]

    return in_chromium("table", measure)


def _page_rows(browser: Browser, ours: str, bare: str) -> list[Row]:
    presses_ms, frames_ms = [], []
    for system in tables():
        with visited(browser, f"{ours}/compare?table={system}") as page:
            page.evaluate(WATCH_FRAMES)
            for button in page.locator("tbody button").all():
                page.evaluate(EXPECT_MOVE)
                button.click()
                presses_ms.append(page.evaluate("window.moved"))
                frames_ms += page.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
                page.wait_for_function(
                    "() => !document.querySelector('#next').textContent.startsWith('Skip')"
                )
    with visited(browser, f"{bare}/dots") as page:
        bare_ms = page.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
    late_ms = percentile(presses_ms, 95)
    rate, bare_rate = (1000 * len(each) / sum(each) for each in (frames_ms, bare_ms))
    frames = f"{rate:.0f} fps mean", f"{bare_rate:.0f} fps, 100 bare groups", bare_rate / rate
    return [
        Row(
            "table: press to paint, p95",
            f"{late_ms:.0f} ms",
            target=f"≤ {CLICK_MS_MAX} ms",
            is_met=late_ms <= CLICK_MS_MAX,
        ),
        Row("table: frames", *frames, f"≥ {FRAMES_PER_SECOND:g} fps", rate >= FRAMES_PER_SECOND),
    ]


def _class_row(ours: str) -> Row:
    def visit(delay_seconds: float) -> list[float]:
        sleep(delay_seconds)
        return [_fetch_ms(f"{ours}/{path}") for path in PATHS]

    delays = random.Random(1)
    alone_ms = max(each for _ in range(10) for each in visit(0))
    with ThreadPoolExecutor(VISITORS) as pool:
        visits = pool.map(visit, [delays.uniform(0, ARRIVAL_SECONDS) for _ in range(VISITORS)])
        late_ms = percentile([each for own in visits for each in own], 99)
    figures = f"{late_ms:.0f} ms", f"{alone_ms:.0f} ms, one visitor alone", late_ms / alone_ms
    return Row(
        f"table: answers to {VISITORS} visitors, p99",
        *figures,
        f"≤ {ANSWER_MS_MAX} ms",
        late_ms <= ANSWER_MS_MAX,
    )


def _fetch_ms(address: str) -> float:
    start = perf_counter()
    with urlopen(Request(address, headers={"Accept-Encoding": "gzip"})) as response:
        response.read()
    return 1000 * (perf_counter() - start)
