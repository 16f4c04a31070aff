"""Part `budget`: a real server's memory under `--memory 1000`, with 200 abandoned rooms and 20 active ones.

Visitors come in groups of twenty. Each starts traffic, makes a write of their own, and closes the tab without
pausing. The last twenty stay, and play until their runs keep as many events as a room can. Then all the
others come back. The twenty pause meanwhile, which frees none of their memory, and must then play on.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Any
from urllib.parse import parse_qs

from .browser import served
from .classroom import resident_megabytes
from .neighbours import Tab, Visitor
from .report import Row
from .websockets import Clients

MEMORY_MB = 1_000
GROUP, ABANDONED = 20, 200
ABANDONED_US, ACTIVE_US = 10_000_000, 310_000_000
"""How far the runs play. The active ones then have just over 100,000 events."""
PATIENCE_SECONDS = 600.0


class Watch:
    """Reads for all open tabs, and notes the server's largest resident memory meanwhile."""

    def __init__(self, address: str) -> None:
        self.address, self.peak_mb = address, 0.0
        self.groups: list[Clients] = []

    def open(self, tokens: list[str]) -> list[Tab]:
        """Open a tab for each visitor, as a new group."""
        self.groups.append(Clients())
        return self.groups[-1].add([Tab(self.address, token) for token in tokens])

    def until(self, tabs: list[Tab], is_done: Callable[[Tab], object]) -> None:
        """Wait until each of these tabs is done. Raises `TimeoutError`."""
        end_at = perf_counter() + PATIENCE_SECONDS
        while not all(map(is_done, tabs)):
            if perf_counter() > end_at:
                raise TimeoutError("Some runs never got as far as they should.")
            for group in self.groups:
                group.rest(0.1)
            self.peak_mb = max(self.peak_mb, resident_megabytes(self.address))

    def ask(self, tabs: list[Tab], event: str, **payload: object) -> list[Any]:
        """Send a request from each tab, and return the answers."""
        numbers = {tab: next(tab.numbers) for tab in tabs}
        for tab, number in numbers.items():
            tab.emit(event, payload, number)
        self.until(tabs, lambda tab: numbers[tab] in tab.answers)
        answers = [tab.answers[number][1] for tab, number in numbers.items()]
        assert all(each["ok"] for each in answers), answers
        return answers

    def commands(self, tabs: list[Tab]) -> list[list[str]]:
        """Return each run's commands with their times, as its link has them."""
        return [parse_qs(each["link"])["do"] for each in self.ask(tabs, "share")]

    def play(self, tokens: list[str], until_us: int) -> list[Tab]:
        """Let a group start traffic, and play it quickly up to a moment."""
        tabs = self.open(tokens)
        self.ask(tabs, "restart", scenario="try-sync-or-async-textbook")
        self.ask(tabs, "playback", action="speed", speed=20)
        self.ask(tabs, "playback", action="steady")
        self.until(tabs, lambda tab: tab.now_us >= until_us)
        self.ask(tabs, "playback", action="speed", speed=1)
        self.ask(tabs, "command", text="write own 1")
        return tabs


def budget() -> list[Row]:
    """Measure the peak, and count the abandoned rooms that come back with all their commands and time."""
    with (
        TemporaryDirectory() as data,
        served("server", "serve", "--port", "0", "--data", data, "--memory", str(MEMORY_MB)) as address,
    ):
        watch, left, whole = Watch(address), [], 0
        for _ in range(ABANDONED // GROUP):
            tabs = watch.play(tokens := _visitors(address), ABANDONED_US)
            left.append((tokens, watch.commands(tabs), [tab.now_us for tab in tabs]))
            watch.groups.pop().close()
        active = watch.play(_visitors(address), ACTIVE_US)
        for tokens, commands, times_us in left:
            watch.ask(active, "playback", action="pause")  # Asking each time keeps their rooms in use.
            watch.until(tabs := watch.open(tokens), lambda tab: tab.now_us)
            for tab, before, after, at_us in zip(tabs, commands, watch.commands(tabs), times_us, strict=True):
                whole += before == after and tab.now_us >= at_us
            watch.groups.pop().close()
        times = {tab: tab.now_us for tab in active}
        watch.ask(active, "playback", action="play")
        watch.until(active, lambda tab: tab.now_us > times[tab] + 1_000_000)
        watch.groups.pop().close()
    peak, most = f"{watch.peak_mb:.0f} MB", f"≤ {MEMORY_MB:,} MB"
    return [
        Row("budget: the server's peak memory", peak, target=most, is_met=watch.peak_mb <= MEMORY_MB),
        Row("budget: abandoned rooms that reopen whole", str(whole), target="all", is_met=whole == ABANDONED),
    ]


def _visitors(address: str) -> list[str]:
    tokens = []
    for _ in range(GROUP):
        with closing(Visitor(address)) as visitor:
            tokens.append(visitor.token)
    return tokens
