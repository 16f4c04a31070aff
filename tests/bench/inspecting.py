"""Part `inspect`: how soon each tab of Inspect opens after ten minutes of traffic, and its frame rate.

The page watches the whole run at top speed, so it holds as much of the past as a visitor's would.
On the way, it compares the memory in the second five minutes with that in the first five.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from .browser import COLLECT_FRAMES, FRAME_SECONDS, FRAMES_PER_SECOND, SERVE, in_chromium, served, visited
from .classroom import resident_megabytes
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

TRAFFIC_SECONDS = 600
MILLISECONDS_MAX = 100
GROWTH_MAX = 1.3
RUN = (
    "v=1&set=nodes:5,capacity:50/s,keys:300,outstanding:none,send-delay:500ms,discovery:connections"
    "&do=0:load+writes+4/s+by+2;0:load+reads+16/s+by+2;10000:kill+A&end=10000"
)
TABS = {"narration": "[role=grid]", "requests": "[data-key]", "logs": "[data-key]", "charts": "svg path"}
"""Each tab, with a selector that matches once it's drawn. Calm traffic leaves the narration no rows."""

OPEN = """async ([tab, selector]) => {
  const began = performance.now();
  document.getElementById(`tab-${tab}`).click();
  do await new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  while (!document.querySelector(`#dock ${selector}`) && performance.now() - began < 10_000);
  return performance.now() - began;
}"""


def open_tabs() -> list[Row]:
    """Open each tab for the first time while the traffic goes on."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as server, visited(browser, f"{server}/play?{RUN}") as page:
            page.locator("#speed").select_option("20", force=True)
            page.locator(".node.dead").wait_for(timeout=120_000)
            early, late = (_peak_megabytes(page, server, TRAFFIC_SECONDS * part) for part in (0.5, 1))
            page.locator("#speed").select_option("1", force=True)
            return [*_rows(page), *(_memory_row(name, early[name], late[name]) for name in late)]

    return in_chromium("inspect", measure)


def _peak_megabytes(page: Page, server: str, until_seconds: float) -> dict[str, float]:
    """Play on, and return the most memory in use. Both sides drop their past in batches."""
    devtools, heaps = page.context.new_cdp_session(page), []
    while float(page.locator("#time").inner_text().split()[0]) < until_seconds:
        page.locator("#play").evaluate("button => button.ariaLabel === 'Play' && button.click()")
        page.wait_for_timeout(1000)
        devtools.send("HeapProfiler.collectGarbage")
        heaps.append(devtools.send("Runtime.getHeapUsage")["usedSize"] / 1e6)
    return {"page": max(heaps), "server": resident_megabytes(server)}


def _memory_row(name: str, early: float, late: float) -> Row:
    cells = f"{late:.0f} MB", f"{early:.0f} MB, five minutes", late / early
    return Row(
        f"inspect: the {name}'s memory, ten minutes", *cells, f"≤ {GROWTH_MAX}×", late <= GROWTH_MAX * early
    )


def _frame_rate(page: Page) -> float:
    page.wait_for_timeout(1000)
    lengths: list[float] = page.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
    return 1000 * len(lengths) / sum(lengths)


def _rows(page: Page) -> Iterator[Row]:
    closed = _frame_rate(page)
    for tab, selector in TABS.items():
        open_ms = page.evaluate(OPEN, [tab, selector])
        cells = f"{open_ms:.0f} ms", f"{1000 / closed:.0f} ms, one frame", open_ms * closed / 1000
        yield Row(f"inspect: open {tab}", *cells, f"≤ {MILLISECONDS_MAX} ms", open_ms <= MILLISECONDS_MAX)
        rate = _frame_rate(page)
        cells = f"{rate:.0f} fps mean", f"{closed:.0f} fps, Inspect closed", closed / rate
        yield Row("inspect: … its frames", *cells, f"≥ {FRAMES_PER_SECOND:g} fps", rate >= FRAMES_PER_SECOND)
