"""Part `traffic`: how soon the columns follow a dial in *Share the reads*, and the chart an OK.

Then a class has traffic and faults, and each visitor also turns a dial twice a second. A wait lasts
until the run has that value or a newer one. A class's speed compares how far its runs got with how far a
lone visitor's did.
"""

from __future__ import annotations

from collections.abc import Sequence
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

FOLLOW_MS_MAX, SETTLE_MS_MAX, BAR_MS_MAX = 300, 4000, 500
ANSWER_MS_MAX = {30: 250, 60: 500}
"""By the size of a class."""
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
            alone, alone_us = _class_of(server, 1)
            for count, most in ANSWER_MS_MAX.items():
                together, reached_us = _class_of(server, count)
                cells = f"{together:.0f} ms", f"{alone:.0f} ms, alone", together / alone
                name = f"traffic: answers to {count} visitors in the story, p99"
                rows.append(Row(name, *cells, f"< {most} ms", together < most))
                rows.append(Row("traffic: … their runs' speed, median", f"{reached_us / alone_us:.0%}"))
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


class Presser:
    """A visitor's tab. Like a page, it sends a dial's newest value once the last one has its answer."""

    def __init__(self, tab: Tab) -> None:
        self.tab = tab
        self.given_at: list[tuple[float, int]] = []
        """When each press or turn was made, and the number of the request that carried it or a newer turn."""
        self._unsent: list[tuple[float, str]] = []
        self._last_turn: int | None = None

    def send(self, event: str, payload: object, made_at: Sequence[float] = ()) -> int:
        number = next(self.tab.numbers)
        self.given_at += [(at, number) for at in made_at or [perf_counter()]]
        self.tab.emit(event, payload, number)
        return number

    def give(self, line: str) -> None:
        if line in PRESSES:
            self.send("press", {"commands": [line]})
        else:
            self._unsent.append((perf_counter(), line))
            self.send_turn()

    def send_turn(self) -> None:
        if self._unsent and (self._last_turn is None or self._last_turn in self.tab.answers):
            made_at, lines = zip(*self._unsent, strict=True)
            self._last_turn, self._unsent = self.send("press", {"commands": lines[-1:]}, made_at), []

    def is_done(self) -> bool:
        self.send_turn()
        return not self._unsent and self.given_at[-1][1] in self.tab.answers


def _class_of(server: str, count: int) -> tuple[float, float]:
    """Let visitors press or turn twice a second. Return the wait's p99 in ms, and a run's median end."""
    pressers: dict[Tab, Presser] = {}
    with closing(Clients()) as clients:
        for _ in range(count):
            with closing(Visitor(server)) as visitor:
                [tab] = clients.add([Tab(server, visitor.token)])
                pressers[tab] = Presser(tab)
        turns = [f"load reads {16 + 2 * (turn % 3)}/s by 2" for turn in range(TURNS)]
        for line in [None, *turns, *(line for press in PRESSES for line in (press, *turns))]:
            for presser in pressers.values():
                if line is None:
                    presser.send("restart", {"scenario": "try-sync-or-async-textbook"})
                else:
                    presser.give(line)
                clients.rest(TURN_SECONDS / count)
                for each in pressers.values():
                    each.send_turn()
        reached_us = median(tab.now_us for tab in pressers)
        for presser in pressers.values():
            presser.send("playback", {"action": "pause"})
        clients.wait(list(pressers), lambda tab: pressers[tab].is_done())
    assert all(answer["ok"] for tab in pressers for _, answer in tab.answers.values())
    waits = [tab.answers[number][0] - at for tab, each in pressers.items() for at, number in each.given_at]
    return 1000 * percentile(waits, 99), reached_us
