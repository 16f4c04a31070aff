"""Part `real`: how fast real PostgreSQL starts, and how fast its events reach the page."""

from __future__ import annotations

from statistics import median
from typing import TYPE_CHECKING

from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.problems import NotInstalled

from .browser import EXPECT_PAINT, SERVE, WATCH_FRAMES, in_chromium, served
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

STARTS, WRITES, LOAD_SECONDS = 5, 40, 10
WRITES_PER_SECOND = 500

COMMAND = "(body) => fetch('real/command', { method: 'POST', body }).then(() => {})"
ARRIVAL = """(key) => new Promise((resolve) => {
  const [from, log] = [performance.now(), document.querySelector("#diagram .logs")];
  const observer = new MutationObserver(() => {
    const cells = [...log.querySelectorAll('.cell[data-log="B"] .label')];
    if (!cells.some(({ textContent }) => textContent === `${key}=1`)) return;
    observer.disconnect();
    window.nextPaint(() => resolve(performance.now() - from));
  });
  observer.observe(log, { subtree: true, childList: true, characterData: true });
  fetch("real/command", { method: "POST", body: `write ${key} 1` });
})"""
"""Measures from a command until a standby's new entry is painted. The wire comes later than the command, so
this is an upper bound."""
PICTURES = """(seconds) => new Promise((resolve) => {
  const log = document.querySelector("#diagram .logs");
  const count = () => Number(document.querySelector("#inspector-facts").textContent.match(/x=(\\d+)/)[1]);
  const [end, first, pictures] = [performance.now() + seconds * 1000, count(), new Set()];
  requestAnimationFrame(function look(at) {
    pictures.add(log.textContent);
    if (at < end) requestAnimationFrame(look);
    else resolve([pictures.size / seconds, (count() - first) / seconds]);
  });
})"""
"""Counts the different pictures of the logs, and the writes, whose values count up."""


def real() -> list[Row]:
    """Measure the three speeds, or return one row that says why this machine can't."""
    try:
        with driver("postgresql")():  # The very first start also creates the empty database.
            pass
    except NotInstalled as problem:
        return [Row("real", f"not measured: {problem}")]
    return in_chromium("real", _measure)


def _measure(browser: Browser) -> list[Row]:
    with served(*SERVE, "--real") as address, browser.new_page() as page:
        page.add_init_script(f"({WATCH_FRAMES})()")
        page.goto(f"{address.rstrip('/')}/real")
        start = median(_start_milliseconds(page) for _ in range(STARTS))
        paints = []
        for number in range(WRITES):
            page.wait_for_timeout(200 + number)
            paints.append(page.evaluate(ARRIVAL, f"k{number}"))
        paint = percentile(paints, 95)
        _start_milliseconds(page)
        page.evaluate(COMMAND, f"load writes {WRITES_PER_SECOND}/s")
        page.wait_for_timeout(2_000)
        before = _processor_seconds()
        pictures, writes = page.evaluate(PICTURES, LOAD_SECONDS)
        cores = (_processor_seconds() - before) / LOAD_SECONDS
    return [
        Row("real: click → three nodes streaming, median", f"{start:.0f} ms"),
        Row("real: command → a standby's entry painted, p95", f"{paint:.0f} ms"),
        Row("real: pictures under load", f"{pictures:.1f}/s at {writes:.0f} writes/s"),
        Row("real: web server, twin and watcher under that load", f"{cores:.2f} cores"),
    ]


def _start_milliseconds(page: Page) -> float:
    if page.locator("#stop-servers").is_visible():
        page.click("#stop-servers")
    page.locator("#real-status", has_text="a recording").wait_for()
    page.evaluate(EXPECT_PAINT, "running on this machine")
    page.click("#start-servers")
    return float(page.evaluate("window.painted"))


def _processor_seconds() -> float:
    """Return the processor time of the Python processes that this one has started."""
    import psutil  # It comes with an extra, and the other parts run without it.

    ours = [each for each in psutil.Process().children(recursive=True) if "python" in each.name().lower()]
    return sum(sum(each.cpu_times()[:2]) for each in ours)
