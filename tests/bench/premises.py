"""Part `premises`: how soon a lesson's step shows its resting picture, with a premise and without one.

One learner opens every step of every lesson, in order, so no run is shared or recorded ahead.
"""

from __future__ import annotations

from contextlib import closing
from typing import TYPE_CHECKING

from server.teaching.rooms.catalogue import ours

from .browser import SERVE, in_chromium, served
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser


OPEN = """async (step) => {
  const began = performance.now();
  const shown = new Promise((go) => document.addEventListener("lesson:step", go, { once: true }));
  document.querySelector(`[data-to="${step}"]`).click();
  await shown;
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  await painted();
  return performance.now() - began;
}"""


def open_steps() -> list[Row]:
    """Time each step from the click on its place in the bar until it's painted."""

    def measure(browser: Browser) -> list[Row]:
        times: dict[bool, list[float]] = {True: [], False: []}
        with served(*SERVE) as server, closing(browser.new_context()) as context:
            page = context.new_page()
            for lesson in ours().library.lessons.values():
                page.goto(f"{server}/lessons/{lesson.id}")
                page.locator(".steps [aria-current]").wait_for()
                for step in lesson.required_steps()[1:]:
                    times[lesson.plan[step.id].premise is not None].append(page.evaluate(OPEN, step.id))
        own, others = percentile(times[True], 95), percentile(times[False], 95)
        cells = f"{own:.0f} ms", f"{others:.0f} ms, other steps", own / others
        what = f"premises: click to the resting picture, {len(times[True])} steps, p95"
        return [Row(what, *cells)]

    return in_chromium("premises", measure)
