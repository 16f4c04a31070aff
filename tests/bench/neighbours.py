"""Part `neighbours`: how long an ordinary visitor waits for answers beside the heaviest allowed visitor.

The visitor gives 20 commands a second. The peer is the same visitor alone. The neighbour plays and reshards
the largest run, and then adds tabs, further runs and every kind of expensive request.
"""

from __future__ import annotations

import json
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from http.cookies import SimpleCookie
from itertools import count, cycle
from tempfile import TemporaryDirectory
from threading import Event, Thread
from time import perf_counter
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

from server.hosts.web.visitors import COOKIE, TOKEN_HEADER
from server.teaching.rooms.limits import RoomLimits

from .browser import served
from .measure import percentile
from .report import Row
from .websockets import Client, Clients

ALONE_SECONDS, RUN_SECONDS, EVERYTHING_SECONDS = 4.0, 16.0, 24.0
ASK_SECONDS = 0.05
"""The time between two of the neighbour's commands. It doesn't wait for the answers."""
ANSWER_MILLISECONDS = 100.0
LARGEST = {"nodes": 9, "shards": 11, "replication-factor": 3, "keys": 100_000}
"""One shard below the limit, so that it can be resharded."""
FAST = ("set latency 1ms", "set client-latency 1ms", "set flush 0ms", "set apply 0ms", "set outstanding none")
LOAD = "load writes 5000/s"
RESHARD = "set shards 12"
LANES = [{"replication": each} for each in ("async", "quorum", "sync")]
LONG_ORDER = json.dumps({"order": [{"lesson": "lost-after-ok"}] * 100})
EXPORTS = ("/export/trace.json", "/export/shiviz.log", "/export/scenario.yaml")
NOW = re.compile(rb'"now_us":\s*(\d+)')


def neighbours() -> list[Row]:
    """Measure a real server, with its store on disk. The same neighbour alone is the baseline."""
    with (
        TemporaryDirectory() as data,
        served("server", "serve", "--port", "0", "--data", data) as address,
        closing(Neighbour(address)) as neighbour,
        closing(HeavyVisitor(address)) as heavy,
    ):
        alone = neighbour.answers_ms(ALONE_SECONDS)
        with meanwhile(heavy.play):
            beside_run = neighbour.answers_ms(RUN_SECONDS)
        heavy.fill_rooms()
        with meanwhile(heavy.click, heavy.download, heavy.browse):
            beside_everything = neighbour.answers_ms(EVERYTHING_SECONDS)
    if missing := [path for path in EXPORTS if not heavy.done[path]]:
        print(f"The heavy visitor didn't get {', '.join(missing)}.", file=sys.stderr)
    return [
        answers_row("neighbours: answers beside the largest run, p99", beside_run, alone),
        answers_row("neighbours: … and its tabs, rooms and requests", beside_everything, alone),
    ]


def answers_row(what: str, answers_ms: Sequence[float], alone_ms: Sequence[float]) -> Row:
    p99, alone = percentile(answers_ms, 99), percentile(alone_ms, 99)
    measured, peer = f"{p99:.0f} ms, longest {max(answers_ms):.0f}", f"{alone:.0f} ms, alone"
    return Row(what, measured, peer, p99 / alone, f"< {ANSWER_MILLISECONDS:g} ms", p99 < ANSWER_MILLISECONDS)


@contextmanager
def meanwhile(*activities: Callable[[Event], None]) -> Iterator[None]:
    """Run each activity in a thread until its event is set, and raise what any of them has raised."""
    over, problems = Event(), []

    def run(activity: Callable[[Event], None]) -> None:
        try:
            activity(over)
        except Exception as problem:
            problems.append(problem)

    interval = sys.getswitchinterval()
    sys.setswitchinterval(0.0005)  # Or waiting for these threads would count as waiting for the server.
    threads = [Thread(target=run, args=(each,), daemon=True) for each in activities]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        over.set()
        for thread in threads:
            thread.join()
        sys.setswitchinterval(interval)
    if problems:
        raise problems[0]


class Tab(Client):
    """A room's tab. It notes when each answer arrives, and only glances at frames."""

    namespace = ""

    def __init__(self, address: str, token: str, page: str = "play") -> None:
        super().__init__(address.partition("://")[2], {"room": token, "page": page})
        self.answers: dict[int, tuple[float, Any]] = {}
        """When each request was answered, and how."""
        self.now_us = 0
        self.numbers = count(1)

    def _take(self, packet: bytes) -> None:
        if packet.startswith(b"43"):
            number, _, rest = packet[2:].partition(b"[")
            self.answers[int(number)] = perf_counter(), json.loads(rest[:-1])
        elif packet.startswith(b"42") and (now := NOW.search(packet, 0, 200)):
            self.now_us = int(now[1])
        else:
            super()._take(packet)


class Visitor:
    """Somebody with a cookie, and a tab of the playground."""

    def __init__(self, address: str) -> None:
        self.address, self.clients = address, Clients()
        with urlopen(f"{address}/play") as page:
            self.token = SimpleCookie(page.headers["Set-Cookie"])[COOKIE].value
        self.done: Counter[str] = Counter()
        """The requests that have been carried out, by name."""
        self.tab = self.open()

    def open(self, page: str = "play") -> Tab:
        """Open another tab."""
        return self.clients.add([Tab(self.address, self.token, page)])[0]

    def ask(self, tab: Tab, event: str, **payload: object) -> Any:
        """Send a request, and return its answer."""
        tab.emit(event, payload, number := next(tab.numbers))
        self.clients.wait([tab], lambda tab: number in tab.answers)
        answer = tab.answers.pop(number)[1]
        self.done[event] += answer["ok"]
        return answer

    def get(self, path: str, body: bytes | None = None) -> None:
        """Fetch an address to its end. A refusal is an answer too."""
        headers = {TOKEN_HEADER: self.token, "Accept-Encoding": "gzip"}
        try:
            with urlopen(Request(self.address + path, body, headers)) as response:
                response.read()
                self.done[path.partition("?")[0]] += response.status == 200
        except HTTPError as refusal:
            refusal.close()

    def close(self) -> None:
        """Close every tab."""
        self.clients.close()


class Neighbour(Visitor):
    """An ordinary visitor, who writes and reads."""

    def answers_ms(self, seconds: float) -> list[float]:
        """Give commands at a steady pace, and return how long each answer took."""
        sent_at: dict[int, float] = {}
        began_at = perf_counter()
        for turn in range(round(seconds / ASK_SECONDS)):
            # Not in step with the server's ticks.
            self.clients.rest(began_at + (turn + turn * 0.618 % 1) * ASK_SECONDS - perf_counter())
            number = next(self.tab.numbers)
            sent_at[number] = perf_counter()
            self.tab.emit("press", {"commands": ["read x" if turn % 2 else f"write x {turn}"]}, number)
        self.clients.wait([self.tab], lambda tab: number in tab.answers)
        return [(self.tab.answers[number][0] - at) * 1000 for number, at in sent_at.items()]


class HeavyVisitor(Visitor):
    """Asks for as much as the limits allow."""

    def overload(self, tab: Tab, **start: object) -> None:
        """Start the largest cluster, with fast machines and the highest load, at the highest speed."""
        self.ask(tab, "restart", settings=LARGEST, **start)
        self.ask(tab, "playback", action="steady", speed=20)
        for text in (*FAST, LOAD):
            self.ask(tab, "press", commands=[text])

    def play(self, over: Event) -> None:
        """Play that run past its first checkpoints, and reshard it."""
        self.overload(self.tab)
        self.clients.rest(RUN_SECONDS / 2)
        self.ask(self.tab, "press", commands=[RESHARD])
        while not over.is_set():
            self.clients.rest(0.1)

    def fill_rooms(self) -> None:
        """Start the other runs, so that there's something to download."""
        self.overload(self.open("compare"), lanes=LANES)
        self.home = self.open("home")
        self.overload(self.home)

    def click(self, over: Event) -> None:
        """Fill all tabs, then go back in time, step, share, and start lessons and cases."""
        home, lesson, case = self.home, self.open("lesson"), self.open("case")
        tabs = [Tab(self.address, self.token) for _ in range(RoomLimits().connections_max - 1)]
        self.clients.add(tabs)
        for ask in cycle([
            lambda: self.ask(self.tab, "resync"),
            lambda: self.ask(home, "playback", action="step"),
            lambda: self.ask(home, "playback", action="play"),
            lambda: self.ask(self.tab, "ledger"),
            lambda: self.ask(self.tab, "evidence", promise="linearizable"),
            lambda: self.ask(self.tab, "why", operation=self.tab.now_us // 200),
            lambda: self.ask(case, "open", link=self.ask(self.tab, "share").get("link", "")),
            lambda: self.ask(lesson, "lesson", action="open", lesson="sharding", step="spread"),
            lambda: self.ask(case, "case", case="ticket-shop", part="break", finish=True),
            lambda: self.ask(self.tab, "branch", at_us=self.tab.now_us - 1_000, resumes=True),
            lambda: self.ask(self.tab, "undo"),
        ]):  # fmt: skip
            if over.is_set():
                return
            ask()

    def download(self, over: Event) -> None:
        """Fetch the runs' past, and every kind of export."""
        exports = (f"{path}?page=home" for path in EXPORTS)
        for path in cycle([*exports, "/history.json?page=home", "/history.json", "/export/replay.html"]):
            if over.wait(0.05):
                return
            self.get(path)

    def browse(self, over: Event) -> None:
        """Fetch the pages that take most work, and the longest handout."""
        for path in cycle(["/systems/vocabulary", "/experiments/shards/results.json", "/teach", ""]):
            if over.wait(0.05):
                return
            self.get(path or "/teach/new/print", None if path else urlencode({"order": LONG_ORDER}).encode())
