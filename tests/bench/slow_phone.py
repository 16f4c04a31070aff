"""Part `phone`: the frames of a lesson's task and of its article, on a small screen with a slow processor."""

from __future__ import annotations

from contextlib import closing
from typing import TYPE_CHECKING, NamedTuple

from .browser import COLLECT_FRAMES, FRAME_SECONDS, SERVE, in_chromium, served
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

LESSON, STEP = "lessons/search-index", "task"
SLOWDOWN = 4
SETTLE_MS = 1_500

COUNT_DRAWING = """(seconds) => new Promise((resolve) => {
  const ask = window.requestAnimationFrame, changes = new MutationObserver(() => count++);
  let count = document.getAnimations().filter(({ playState }) => playState === "running").length;
  window.requestAnimationFrame = (paint) => (count++, ask(paint));
  changes.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
  setTimeout(() => {
    window.requestAnimationFrame = ask;
    changes.disconnect();
    resolve(count);
  }, seconds * 1000);
})"""
"""Counts the frames that a page asks for, its changes and its running animations."""


class FrameRate(NamedTuple):
    """How smoothly a page has played."""

    per_second: float
    processor_ms: float
    """The main thread's processor time for one frame, without the slowdown."""


def phone() -> list[Row]:
    """Measure each page while it plays, and then while it should rest."""

    def measure(browser: Browser) -> list[Row]:
        context = browser.new_context(viewport={"width": 390, "height": 844}, is_mobile=True)
        with served(*SERVE) as server, closing(context):
            page = context.new_page()
            page.goto(f"{server}/{LESSON}?step={STEP}")
            page.locator("body[data-hands-on] #diagram .node").first.wait_for()
            playing = _frame_rate(page)
            page.locator("#play").click()
            rows = _rows(page, "a task", playing, "paused")
            page.goto(f"{server}/{LESSON}/read?answers")
            page.locator(".sheet-picture:not([data-drawn])").first.wait_for(state="detached")
            page.get_by_role("button", name="Play").first.click()
            playing = _frame_rate(page)
            if not page.get_by_role("button", name="Pause").count():
                return [*rows, Row("phone: an article's picture", "not measured: its run ended too soon")]
            page.locator(".neighbours").scroll_into_view_if_needed()
            return rows + _rows(page, "an article's picture", playing, "scrolled away")

    return in_chromium("phone", measure)


def _frame_rate(page: Page) -> FrameRate:
    session = page.context.new_cdp_session(page)
    session.send("Performance.enable", {"timeDomain": "threadTicks"})

    def busy_ms() -> float:
        metrics = session.send("Performance.getMetrics")["metrics"]
        return 1000 * float(next(each["value"] for each in metrics if each["name"] == "TaskDuration"))

    page.wait_for_timeout(SETTLE_MS)
    before_ms = busy_ms()
    count = len(page.evaluate(COLLECT_FRAMES, 2))
    each_ms = (busy_ms() - before_ms) / count
    session.send("Emulation.setCPUThrottlingRate", {"rate": SLOWDOWN})
    lengths_ms = page.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
    session.send("Emulation.setCPUThrottlingRate", {"rate": 1})
    session.detach()
    return FrameRate(1000 * len(lengths_ms) / sum(lengths_ms), each_ms)


def _rows(page: Page, what: str, playing: FrameRate, resting: str) -> list[Row]:
    rate, empty = playing.per_second, _frame_rate(page).per_second
    count = page.evaluate(COUNT_DRAWING, 2)
    return [
        Row(
            f"phone: {what}, {SLOWDOWN} times slower",
            f"{rate:.0f} frames/s, {playing.processor_ms:.1f} ms each",
            f"{empty:.0f}, {resting}",
            empty / rate,
        ),
        Row(f"phone: {what}, {resting}, frames and changes", str(count)),
    ]
