"""Part `traffic`: how soon the columns follow a dial in *Share the reads*, and the chart an OK.

Then a class has traffic and faults, and each visitor also turns a dial twice a second.
"""

from __future__ import annotations

from contextlib import closing
from statistics import median
from time import perf_counter
from typing import TYPE_CHECKING

from .browser import COLLECT_FRAMES, FRAME_SECONDS, FRAMES_PER_SECOND, SERVE, in_chromium, served, visited
from .measure import percentile
from .neighbours import Tab, Visitor
from .report import Row
from .websockets import Clients

if TYPE_CHECKING:
    from playwright.sync_api import Browser

FOLLOW_MS_MAX, SETTLE_MS_MAX, BAR_MS_MAX, ANSWER_MS_MAX = 300, 4000, 500, 250
VISITORS = (10, 20, 30, 45, 60)
"""The largest of these classes that's answered in time is what one worker holds."""
TARGET_VISITORS = 30
TURNS, TURN_SECONDS = 10, 0.5
PRESSES = (
    "kill A",
    "restart A",
    "set replication sync",
    "latency B C 500ms",
    "kill C",
    "set replication quorum",
)
"""The story's presses. `TURNS` turns of a dial come before and after each."""
RATES = (6, 42, 12, 36, 6)
"""Reads a second. Three nodes share each of them evenly."""

TURN = """async (rate) => {
  const dial = document.querySelector(".dial[name=read]");
  const columns = [...document.querySelectorAll(".work")];
  const heightOf = (column) => Number(column.querySelector(".level.reads").getAttribute("height"));
  const height = () => columns.reduce((sum, column) => sum + heightOf(column), 0);
  const [before, direction, began] = [height(), Math.sign(rate - dial.value), performance.now()];
  dial.value = rate;
  dial.dispatchEvent(new Event("input"));
  let [followed, settled] = [Infinity, 0];
  for (let ms = 0; ms < 6000; ms = performance.now() - began) {
    if ((height() - before) * direction >= columns.length) followed = Math.min(followed, ms);
    if (!columns.every((column) => column.ariaLabel.includes(` ${rate / 3} reads`))) settled = ms;
    await new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  }
  return [followed, settled];
}"""
"""Turns the dial. Times the columns' first pixel in that direction, and their last wrong figure."""

NOTE_OKS = """{
  const Socket = WebSocket;
  window.WebSocket = class extends Socket {
    constructor(...options) {
      super(...options);
      this.addEventListener("message", ({ data }) => {
        const found = /"bins","\\d+"\\],\\{"at_us":(\\d+)[^}]*"wait_us"/.exec(data);
        if (found && window.okAt === undefined) [window.okAt, window.okUs] = [performance.now(), +found[1]];
      });
    }
  };
}"""
"""Notes when the page hears of an OK."""
NEXT_BAR = """async () => {
  const slider = document.querySelector("#scrub");
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  window.okAt = undefined;
  while (window.okAt === undefined) await painted();
  while (Number(slider.max) < window.okUs + 100_000) await painted(); // That's its bin's latest end.
  return performance.now() - window.okAt;
}"""
"""Times the next OK until the chart has it. Bars merge, so their number doesn't tell; but the chart is drawn
whenever the slider's end moves."""


def traffic() -> list[Row]:
    """Measure one page, and then classes on the same server."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as server:
            rows = _page_rows(browser, server)
            alone = _answers_p99_ms(server, 1)
            for count in VISITORS:
                together = _answers_p99_ms(server, count)
                cells = f"{together:.0f} ms", f"{alone:.0f} ms, alone", together / alone
                name = f"traffic: answers to {count} visitors in the story, p99"
                if count == TARGET_VISITORS:
                    rows.append(Row(name, *cells, f"< {ANSWER_MS_MAX} ms", together < ANSWER_MS_MAX))
                else:
                    rows.append(Row(name, *cells))
        return rows

    return in_chromium("traffic", measure)


def _page_rows(browser: Browser, server: str) -> list[Row]:
    with visited(browser, "about:blank") as page:
        page.add_init_script(NOTE_OKS)
        page.goto(f"{server}/play", wait_until="networkidle")
        calm = 1000 / median(page.evaluate(COLLECT_FRAMES, FRAME_SECONDS))
        for name in ("Share the reads", "Read from all nodes"):
            page.get_by_role("button", name=name).click()
        page.get_by_role("button", name="Add a follower").wait_for()
        rate = 1000 / median(page.evaluate(COLLECT_FRAMES, FRAME_SECONDS))
        followed, settled = map(median, zip(*(page.evaluate(TURN, each) for each in RATES), strict=True))
        bars_ms = [page.evaluate(NEXT_BAR) for _ in range(TURNS)]
        page.get_by_role("button", name="Pause playback").click()
    rows = [
        Row(f"traffic: {what}, median", f"{ms:.0f} ms", target=f"< {most} ms", is_met=ms < most)
        for what, ms, most in (
            ("a dial to the columns' first move", followed, FOLLOW_MS_MAX),
            ("… until they've settled", settled, SETTLE_MS_MAX),
            ("an OK to its bar in the chart", median(bars_ms), BAR_MS_MAX),
        )
    ]
    cells = f"{rate:.0f} fps median", f"{calm:.0f} fps, without traffic", calm / rate
    rows.append(Row("traffic: frames", *cells, f"≥ {FRAMES_PER_SECOND:g} fps", rate >= FRAMES_PER_SECOND))
    return rows


def _answers_p99_ms(server: str, count: int) -> float:
    """Let visitors press buttons under traffic, with two requests a second each."""
    tabs: list[Tab] = []
    with closing(Clients()) as clients:
        for _ in range(count):
            with closing(Visitor(server)) as visitor:
                tabs += clients.add([Tab(server, visitor.token)])
        sent_at: dict[tuple[Tab, int], float] = {}
        turns = [f"load reads {16 + 2 * (turn % 3)}/s by 2" for turn in range(TURNS)]
        lines = [*turns, *(line for press in PRESSES for line in (press, *turns))]
        start = "restart", {"scenario": "try-sync-or-async-textbook"}
        for number, request in enumerate([start, *(("press", {"commands": [line]}) for line in lines)], 1):
            for tab in tabs:
                sent_at[tab, number] = perf_counter()
                tab.emit(*request, number)
                clients.rest(TURN_SECONDS / count)
        for tab in tabs:
            tab.emit("playback", {"action": "pause"}, number + 1)
        clients.wait(tabs, lambda tab: len(tab.answers) > number)
    assert all(answer["ok"] for tab in tabs for _, answer in tab.answers.values())
    return percentile([(tab.answers[each][0] - at) * 1000 for (tab, each), at in sent_at.items()], 99)
