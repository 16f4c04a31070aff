"""Part `walkthrough`: how soon an interview answer's next sentence moves, and how long the sheet takes.

One candidate goes through the six basic questions on a new server. The baseline is *Play again*, which needs
no new text or layout.
"""

from __future__ import annotations

from contextlib import closing
from time import perf_counter
from typing import TYPE_CHECKING

from server.teaching.rooms.catalogue import ours

from .browser import SERVE, in_chromium, served
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser

START = """async (button) => {
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  const began = performance.now();
  button.click();
  while (!("film" in document.body.dataset)) await painted();
  await painted();
  return performance.now() - began;
}"""
WATCHED_MS = 1000


def walk_through() -> list[Row]:
    """Time each sentence from the click until its run is playing and painted, and then the sheet."""
    return in_chromium("walkthrough", lambda browser: [_sentences(browser), _sheet(browser)])


def _sentences(browser: Browser) -> Row:
    times: dict[str, list[float]] = {"#go-on": [], "#play-again": []}
    with served(*SERVE) as server, closing(browser.new_context()) as context:
        page = context.new_page()
        for question in (each for each in ours().library.interview.values() if each.source == "seed"):
            page.goto(f"{server}/interview/{question.id}")
            page.locator("#walk-through").click()
            for button in [*times] * (len(question.short_answer) - 1):
                page.wait_for_timeout(WATCHED_MS)
                page.get_by_role("button", name="Show the result").click()
                page.locator("#play-again").wait_for()
                page.wait_for_timeout(WATCHED_MS / 2)
                times[button].append(page.locator(button).evaluate(START))
    own, again = (percentile(each, 95) for each in times.values())
    what = f"walkthrough: click to the next sentence's run, {len(times['#go-on'])} sentences, p95"
    return Row(
        what, f"{own:.0f} ms", f"{again:.0f} ms, the same one again", own / again, "≤ 150 ms", own <= 150
    )


def _sheet(browser: Browser) -> Row:
    with served(*SERVE) as server, closing(browser.new_context()) as context:
        page = context.new_page()
        began = perf_counter()
        page.goto(f"{server}/interview/sheet")
        text_s = perf_counter() - began
        page.locator(".sheet-picture:not([data-drawn])").first.wait_for(state="detached")
        all_s = perf_counter() - began
    return Row(
        "walkthrough: the answer sheet's last picture",
        f"{all_s:.1f} s",
        f"{text_s:.1f} s, its text",
        all_s / text_s,
    )
