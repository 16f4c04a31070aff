"""The end of part `lab`: how soon the page plays a mistake and passes a solution, compared with CPython.

Once Python has started, each stage is checked with the previous stage's solution, and then with its own.
"""

from __future__ import annotations

import time
from contextlib import closing
from typing import TYPE_CHECKING

from server.teaching.lab import worker
from server.teaching.lab.stages import STAGES

from .browser import SERVE, in_chromium, served
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

WAIT_MS = 240_000

BREAK_IT = """() => new Promise((done) => {
  const main = document.getElementById("main"), began = performance.now();
  const finish = () => setTimeout(() => done([main.dataset.status, (performance.now() - began) / 1000]));
  document.getElementById("lab-break").click();
  new MutationObserver((_, observer) => {
    if (main.dataset.status === "busy") return;
    observer.disconnect();
    requestAnimationFrame(finish);
  }).observe(main, { attributeFilter: ["data-status"] });
})"""
"""Clicks the button, and times it until the verdict and the first picture of its run are painted."""


def in_browser() -> list[Row]:
    """Measure the first visit, then each stage with our solution of the stage before, and with its own."""

    def measure(browser: Browser) -> list[Row]:
        mistakes, passes = [], []
        with served(*SERVE) as server, closing(browser.new_context()) as context:
            page = context.new_page()
            page.set_default_timeout(WAIT_MS)
            page.goto(f"{server}/lab")
            page.locator("#lab-verdict").wait_for()
            start_seconds = page.evaluate("performance.now() / 1000")
            for stage in STAGES:
                page.locator("#lab-stages a").nth(stage.number - 1).click()
                page.locator("#lab-verdict").wait_for()
                mistakes.append(_timed(page, stage.starter, stage.number, "failed"))
                passes.append(_timed(page, stage.solution, stage.number, "passed"))
        return [
            Row("lab: first visit to the first run", f"{start_seconds:.1f} s"),
            _row("click to a mistake playing", *max(mistakes)),
            _row("click to a pass", *max(passes)),
        ]

    return in_chromium("lab", measure)


def _timed(page: Page, source: str, stage: int, status: str) -> tuple[float, float]:
    """Return the seconds that a check takes on the page, and in this process."""
    page.get_by_role("textbox", name="Your code").press("ControlOrMeta+a")
    page.keyboard.insert_text(source)
    found, seconds = page.evaluate(BREAK_IT)
    if found != status:
        raise RuntimeError(f"Stage {stage} should have {status}: {page.inner_text('#lab-verdict')}")
    began = time.perf_counter()
    list(worker.checking(source, stage))
    return seconds, time.perf_counter() - began


def _row(name: str, seconds: float, peer_seconds: float) -> Row:
    cells = f"{seconds:.1f} s", f"{peer_seconds:.1f} s, on CPython", seconds / peer_seconds
    return Row(f"lab: {name}, slowest stage", *cells)
