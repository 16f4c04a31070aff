"""Part `budget`: a real server's resident memory, and who has to wait, in four workloads.

- A class: 300 visitors start light traffic, pause and keep their tabs open, under the default budget. Then
  they all play on.
- Heavy traffic, under `--memory 400`: five visitors overload their clusters until they have to wait, and
  leave. Five more do the same with the largest cluster and the highest rate, and then the first five return.
  A visitor with light traffic plays throughout. Last, twenty newcomers start light traffic, one after
  another, while all other tabs stay open.
- Second runs, under `--memory 400`: five visitors overload their clusters until they have to wait. All at
  once, they act in the past, fetch their history, ask *Why?*, download their runs and undo.
- Abandoned rooms, under `--memory 1000`: ten groups of twenty start traffic, make a write of their own, and
  close the tab without pausing. Twenty more stay, and play until their runs have as many events as a room can
  keep. Then all the others come back. The twenty pause meanwhile, and must then play on.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Any, TypeVar
from urllib.error import HTTPError
from urllib.parse import parse_qs
from urllib.request import Request, urlopen

from server.hosts.web.process.scheduler import Busy
from server.hosts.web.visitors import TOKEN_HEADER
from server.teaching.rooms.broadcast import NO_MEMORY

from .browser import served
from .classroom import Learner, resident_megabytes
from .neighbours import FAST, LARGEST, LOAD, Tab, Visitor
from .report import Row
from .websockets import Clients

Awaited = TypeVar("Awaited")

CLASS, LIGHT = 300, "load writes 6/s"
SMALL_MB, OVERRUN = 400, 1.1
HEAVY, HEAVY_US = 5, 12_000_000
"""How many visitors have heavy traffic at once, and how far they play if they never have to wait."""
OVERLOAD = (
    "set outstanding none", "set latency 5ms", "set client-latency 1ms", "set keys 1000",
    "load writes 1000/s", "load reads 1000/s by 2",
)  # fmt: skip
NEWCOMERS, NEWCOMER_SECONDS = 20, 5.0
MEMORY_MB = 1_000
GROUP, ABANDONED = 20, 200
ABANDONED_US, ACTIVE_US = 10_000_000, 310_000_000
"""How far the runs play. The active ones then have just over 100,000 events."""
PATIENCE_SECONDS = 600.0
STUCK_SECONDS = 20.0
"""Long enough for rooms that were left to be unloaded, and for their garbage to be collected."""


class BrowserTab(Tab):
    """A tab that notes being told to wait. Like a browser's, it asks for compression, which takes memory."""

    asks_for = Learner.asks_for
    has_waited = False

    def _take(self, packet: bytes) -> None:
        self.has_waited = self.has_waited or NO_MEMORY.encode() in packet
        super()._take(packet)


class Watch:
    """Reads for all open tabs, and notes the server's largest resident memory meanwhile."""

    def __init__(self, address: str) -> None:
        self.address, self.peak_mb = address, 0.0
        self.groups: list[Clients] = []

    def open(self, tokens: list[str]) -> list[BrowserTab]:
        """Open a tab for each visitor, as a new group."""
        self.groups.append(Clients())
        return self.groups[-1].add([BrowserTab(self.address, token) for token in tokens])

    def until(self, tabs: list[Awaited], is_done: Callable[[Awaited], object]) -> None:
        """Wait until each of these tabs or requests is done. Raises `TimeoutError`."""
        end_at = perf_counter() + PATIENCE_SECONDS
        while [tab for tab in tabs if not is_done(tab)]:
            if perf_counter() > end_at:
                raise TimeoutError("Some runs never got as far as they should.")
            for group in self.groups:
                group.rest(0.1)
            self.peak_mb = max(self.peak_mb, resident_megabytes(self.address))

    def ask(self, tabs: list[BrowserTab], event: str, **payload: object) -> list[Any]:
        """Send a request from each tab, and return the answers."""
        return self.ask_each(event, dict.fromkeys(tabs, payload))

    def ask_each(self, event: str, payloads: dict[BrowserTab, dict[str, object]]) -> list[Any]:
        """Send each tab's own request, again if the server is busy, and return the answers."""
        numbers: dict[BrowserTab, int] = {}

        def is_answered(tab: BrowserTab) -> bool:
            _, answer = tab.answers.get(numbers.get(tab, 0), (0.0, {}))
            if tab not in numbers or answer.get("error", {}).get("says") == str(Busy()):
                numbers[tab] = next(tab.numbers)
                tab.emit(event, payloads[tab], numbers[tab])
            return numbers[tab] in tab.answers

        self.until(list(payloads), is_answered)
        answers = [tab.answers[number][1] for tab, number in numbers.items()]
        assert all(each["ok"] for each in answers), answers
        return answers

    def fetch(self, tokens: list[str], path: str) -> None:
        """Fetch an address for all these visitors at once, and again if the server says so."""

        def get(token: str) -> None:
            while True:
                try:
                    with urlopen(Request(self.address + path, headers={TOKEN_HEADER: token})) as response:
                        if response.read() and response.status == 200:
                            return
                except HTTPError as refusal:
                    if refusal.code != 429:
                        raise

        with ThreadPoolExecutor(len(tokens)) as pool:
            requests = [pool.submit(get, token) for token in tokens]
            self.until(requests, lambda each: each.done())
        for each in requests:
            each.result()

    def seconds_to_play(self, token: str) -> float:
        """Return how long a newcomer waits from opening a tab until their traffic plays, or they give up."""
        began_at = perf_counter()
        tabs = self.groups[0].add([BrowserTab(self.address, token)])
        self.ask(tabs, "press", commands=[LIGHT])
        from_us, end_at = tabs[0].now_us, began_at + STUCK_SECONDS
        self.until(tabs, lambda tab: tab.now_us > from_us + 200_000 or perf_counter() > end_at)
        return perf_counter() - began_at

    def until_stuck(self, tabs: list[BrowserTab]) -> None:
        """Wait until each run has played far enough, or waits for memory and hasn't moved for a while."""
        moved = {tab: (tab.now_us, perf_counter()) for tab in tabs}

        def is_stuck(tab: BrowserTab) -> bool:
            if tab.now_us != moved[tab][0]:
                moved[tab] = tab.now_us, perf_counter()
            return tab.has_waited and perf_counter() - moved[tab][1] > STUCK_SECONDS

        self.until(tabs, lambda tab: is_stuck(tab) or tab.now_us >= HEAVY_US)

    def play_on(self, tabs: list[BrowserTab]) -> None:
        """Press *Play*, and wait until each run has gone on for a second or has been told to wait."""
        times = {tab: tab.now_us for tab in tabs}
        self.ask(tabs, "playback", action="play")
        self.until(tabs, lambda tab: tab.has_waited or tab.now_us > times[tab] + 1_000_000)

    def commands(self, tabs: list[BrowserTab]) -> list[list[str]]:
        """Return each run's commands with their times, as its link has them."""
        return [parse_qs(each["link"])["do"] for each in self.ask(tabs, "share")]

    def play(self, tokens: list[str], until_us: int) -> list[BrowserTab]:
        """Let a group start traffic, and play it quickly up to a moment."""
        tabs = self.open(tokens)
        self.ask(tabs, "restart", scenario="try-sync-or-async-textbook")
        self.ask(tabs, "playback", action="speed", speed=20)
        self.ask(tabs, "playback", action="steady")
        self.until(tabs, lambda tab: tab.now_us >= until_us)
        self.ask(tabs, "playback", action="speed", speed=1)
        self.ask(tabs, "press", commands=["write own 1"])
        return tabs


def budget() -> list[Row]:
    """Measure each workload on a server of its own."""
    return light_traffic() + heavy_traffic() + second_runs() + abandoned_rooms()


def light_traffic() -> list[Row]:
    """Count the visitors of a class who are told to wait."""
    with _watched() as watch:
        everybody = watch.open([])
        for _ in range(CLASS // GROUP):
            tabs = watch.groups[0].add([BrowserTab(watch.address, each) for each in _visitors(watch.address)])
            watch.ask(tabs, "press", commands=[LIGHT])
            watch.play_on(tabs)
            watch.ask(tabs, "playback", action="pause")
            everybody += tabs
        paused_mb = watch.peak_mb
        watch.play_on(everybody)
    waited = sum(tab.has_waited for tab in everybody)
    return [
        Row(
            f"budget: of {CLASS} with light traffic, told to wait", str(waited), target="0", is_met=not waited
        ),
        Row("budget: … the memory while they pause", f"{paused_mb:.0f} MB"),
    ]


def heavy_traffic() -> list[Row]:
    """Measure the peak on a server that's too small for its visitors, and how long newcomers wait there."""
    with _watched("--memory", str(SMALL_MB)) as watch:
        watch.ask(watch.open(_visitors(watch.address, 1)), "press", commands=[LIGHT])
        first, second = _visitors(watch.address, HEAVY), _visitors(watch.address, HEAVY)
        for tokens, settings, commands in ((first, {}, OVERLOAD), (second, LARGEST, (*FAST, LOAD))):
            tabs = watch.open(tokens)
            watch.ask(tabs, "press", id="heavy", settings=settings, commands=commands)
            watch.ask(tabs, "playback", action="speed", speed=20)
            watch.until_stuck(tabs)
            if tokens is first:
                watch.groups.pop().close()
        watch.until_stuck(watch.open(first))
        seconds = max(watch.seconds_to_play(token) for token in _visitors(watch.address, NEWCOMERS))
    what, most = f"budget: … the longest wait of {NEWCOMERS} light newcomers", f"≤ {NEWCOMER_SECONDS:g} s"
    return [
        _peak_row("budget: peak memory under heavy traffic", watch.peak_mb),
        Row(what, f"{seconds:.1f} s", target=most, is_met=seconds <= NEWCOMER_SECONDS),
    ]


def second_runs() -> list[Row]:
    """Measure the peak while heavy visitors on a full server all need a second run."""
    with _watched("--memory", str(SMALL_MB)) as watch:
        tabs = watch.open(tokens := _visitors(watch.address, HEAVY))
        watch.ask(tabs, "press", id="heavy", settings={}, commands=OVERLOAD)
        watch.ask(tabs, "playback", action="speed", speed=20)
        watch.until_stuck(tabs)
        watch.ask_each("branch", {tab: {"at_us": tab.now_us * 9 // 10, "text": "kill A"} for tab in tabs})
        for path in ("/history.json", "/why.json", "/export/trace.json"):
            watch.fetch(tokens, path)
        watch.ask(tabs, "undo")
    return [_peak_row("budget: peak memory with branches, Why? and Undo", watch.peak_mb)]


def _peak_row(what: str, peak_mb: float) -> Row:
    most_mb = OVERRUN * SMALL_MB
    return Row(what, f"{peak_mb:.0f} MB", target=f"≤ {most_mb:.0f} MB", is_met=peak_mb <= most_mb)


def abandoned_rooms() -> list[Row]:
    """Measure the peak, and count the abandoned rooms that come back with all their commands and time."""
    with _watched("--memory", str(MEMORY_MB)) as watch:
        address, left, whole = watch.address, [], 0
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
    peak, most = f"{watch.peak_mb:.0f} MB", f"≤ {MEMORY_MB:,} MB"
    return [
        Row("budget: peak memory with abandoned rooms", peak, target=most, is_met=watch.peak_mb <= MEMORY_MB),
        Row("budget: abandoned rooms that reopen whole", str(whole), target="all", is_met=whole == ABANDONED),
    ]


@contextmanager
def _watched(*flags: str) -> Iterator[Watch]:
    with (
        TemporaryDirectory() as data,
        served("server", "serve", "--port", "0", "--data", data, *flags) as address,
    ):
        yield (watch := Watch(address))
        for group in watch.groups:
            group.close()


def _visitors(address: str, count: int = GROUP) -> list[str]:
    tokens = []
    for _ in range(count):
        with closing(Visitor(address)) as visitor:
            tokens.append(visitor.token)
    return tokens
