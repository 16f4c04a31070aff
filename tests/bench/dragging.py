"""Part `drag`: how soon the picture follows a lesson's slider, and a visitor's own crash.

Each of 60 moves is timed until it's painted. The plain files come over the line of `static_site.py`.
"""

from __future__ import annotations

import re
from contextlib import closing
from typing import TYPE_CHECKING

from server.hosts.web.site.command import site_files

from .browser import SERVE, in_chromium, served
from .measure import percentile
from .report import Row
from .static_site import on_line

if TYPE_CHECKING:
    from playwright.sync_api import Browser

PAGE, STEP = "lessons/lost-after-ok", "timing"
MOVES = 60
MS_MAX = 150
FIGURE_EVENTS = 10_000
WAIT_MS = 120_000

MOVE = """async (moves) => {
  const slider = document.querySelector(".drag input"), diagram = document.getElementById("diagram");
  const painted = (go) => requestAnimationFrame(() => setTimeout(go));
  const times = { moved: [], empty: [] };
  for (let move = 1; move <= moves; move++) {
    let began = performance.now();
    slider.value = move % (Number(slider.max) + 1);
    slider.dispatchEvent(new Event("input"));
    await new Promise((go) => diagram.addEventListener("drawn", () => setTimeout(go), { once: true }));
    times.moved.push(performance.now() - began);
    began = performance.now();
    await new Promise(painted);
    times.empty.push(performance.now() - began);
  }
  return times;
}"""
"""Moves the slider, and times each move until its picture is painted. Empty frames take turns with them."""
LONG_RUN = "v=1&do=0:load+writes+10/s+for+40s;41000:write+x+2;43000:kill+A&end=55000&look=55000"
SWITCH = """async () => {
  const began = performance.now(), diagram = document.getElementById("diagram");
  document.getElementById("picture").click();
  await new Promise((go) => diagram.addEventListener("drawn", () => setTimeout(go), { once: true }));
  return performance.now() - began;
}"""
OWN_RUN = "v=1&set=replication:async,send-delay:500ms&do=1000:write+x+1;30000:write+x+2;30700:kill+A"
OWN_MOVE = """async () => {
  const figure = document.querySelector(".space-time"), diagram = document.getElementById("diagram");
  const drawn = () =>
    new Promise((go) => diagram.addEventListener("drawn", () => setTimeout(go), { once: true }));
  const times = { handle: [], outcome: [], bare: [] };
  const [first, last] = [figure.ariaValueNow, figure.ariaValueMax].map(Number);
  const press = (key) => figure.dispatchEvent(new KeyboardEvent("keydown", { key, cancelable: true }));
  for (const [key, known, count] of [["ArrowLeft", 0, first], ["ArrowRight", first, last]])
    for (let move = 0; move < count; move++) {
      let began = performance.now();
      press(key);
      await drawn();
      if (move < known) continue;
      times.handle.push(performance.now() - began);
      while (!figure.ariaValueText.includes("x=2")) await drawn();
      times.outcome.push(performance.now() - began);
      began = performance.now();
      await fetch("/healthz");
      await new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
      times.bare.push(performance.now() - began);
    }
  return times;
}"""
"""Moves the handle to each place that hasn't been played yet. Bare requests take turns with the moves."""
FETCHED = (
    """() => performance.getEntriesByType("resource").find(({ name }) => name.includes("/drags/")).duration"""
)


def drag() -> list[Row]:
    """Measure the moves, and the one request that comes before them."""

    def measure(browser: Browser) -> list[Row]:
        with (
            on_line(site_files([], {PAGE}.__contains__), is_compressing=True) as line,
            served(*SERVE) as server,
        ):
            return [
                *_rows(browser, "on the server", f"{server}/{PAGE}"),
                *_rows(browser, "from a static site", f"{line.url}{PAGE}.html"),
                _long_run(browser, server),
                *_own_crash(browser, server),
            ]

    return in_chromium("drag", measure)


def _long_run(browser: Browser, server: str) -> Row:
    """Time the first switch to the space-time figure, on a page that has the past of a long run."""
    with closing(browser.new_context()) as context:
        page = context.new_page()
        page.set_default_timeout(WAIT_MS)
        page.goto(f"{server}/play?{LONG_RUN}")
        page.locator(".node.dead").wait_for()
        page.locator("#inspect").click()
        page.locator("#scrub[min='0']:not([data-lacks-past])").wait_for()
        events = int(re.sub(r"\D", "", page.locator("#count").text_content() or ""))
        assert events >= FIGURE_EVENTS, events
        page.locator("#inspect").click()
        figure_ms, cluster_ms = page.evaluate(SWITCH), page.evaluate(SWITCH)
    cells = f"{figure_ms:.0f} ms", f"{cluster_ms:.0f} ms, back to the cluster", figure_ms / cluster_ms
    name = f"drag: space-time figure of {events:,} events"
    return Row(name, *cells)


def _own_crash(browser: Browser, server: str) -> list[Row]:
    """Time the handle and the outcome of a dragged crash, in a run of a minute."""
    times: dict[str, list[float]] = {"handle": [], "outcome": [], "bare": []}
    while len(times["outcome"]) < MOVES:
        with closing(browser.new_context()) as context:
            page = context.new_page()
            page.set_default_timeout(WAIT_MS)
            page.goto(f"{server}/play?{OWN_RUN}&end=60000&look=60000")
            page.locator("#result").get_by_role("button", name="Drag the crash").click()
            page.locator(".space-time[data-dragged]").wait_for()
            for name, own in page.evaluate(OWN_MOVE).items():
                times[name] += own
    handle, outcome, bare = (percentile(each, 95) for each in times.values())
    cells = f"{outcome:.0f} ms", f"{bare:.0f} ms, a bare request and a frame", outcome / bare
    return [
        Row("drag: your own crash, move to outcome, p95", *cells, f"< {MS_MAX} ms", outcome < MS_MAX),
        Row("drag: … move to its handle, p95", f"{handle:.0f} ms"),
    ]


def _rows(browser: Browser, where: str, address: str) -> list[Row]:
    with closing(browser.new_context()) as context:
        page = context.new_page()
        page.goto(f"{address}?step={STEP}")
        page.locator(".space-time[data-dragged]").wait_for(timeout=WAIT_MS)
        times, fetched_ms = page.evaluate(MOVE, MOVES), page.evaluate(FETCHED)
    late, empty = percentile(times["moved"], 95), percentile(times["empty"], 95)
    cells = f"{late:.0f} ms", f"{empty:.0f} ms, an empty frame", late / empty if empty else None
    return [
        Row(f"drag: move to paint {where}, p95", *cells, f"< {MS_MAX} ms", late < MS_MAX),
        Row("drag: … all its runs, fetched a step ahead", f"{fetched_ms:.0f} ms"),
    ]
