"""Tests for fair scheduling: one visitor's messages and long tasks don't hold up the others."""

from __future__ import annotations

import json
from collections.abc import Generator
from contextlib import nullcontext
from queue import Queue
from threading import Event, Thread
from typing import Any

import pytest

from server.hosts.web.process import scheduler as scheduling
from server.hosts.web.process.scheduler import Busy, Scheduler, share_sockets
from server.runs.sharing.pieces import json_pieces

# --- sockets -------------------------------------------------------------------------------------


class Transport:
    """A stand-in for a Socket.IO connection."""

    def __init__(self) -> None:
        self.closed = self.upgraded = False
        self.last_ping: float | None = None
        self.queue: Queue[str] = Queue()

    def close(self, wait: bool) -> None:
        self.closed = True


class Wire:
    """A stand-in for the Socket.IO server, with one connection called `tab`."""

    def __init__(self) -> None:
        self.log: list[str] = []
        self.transport = Transport()
        self.sockets = {"tab": self.transport}
        self.now = self.cost_seconds = 0.0
        self.handlers: dict[str, Any] = {"message": self.handle}
        self.environ: dict[str, Any] = {"tab": {}}
        self.server = self.eio = self.manager = self
        share_sockets(self, Scheduler(self.sleep, lambda: self.now))
        self.receive = self.handlers["message"]

    def handle(self, connection: str, message: str) -> None:
        self.log.append(message)
        self.now += self.cost_seconds

    def on(self, name: str, handler: object) -> None:
        self.handlers[name] = handler

    def sid_from_eio_sid(self, connection: str, namespace: str) -> str:
        return connection

    def emit(self, name: str, payload: dict[str, str], to: str) -> None:
        self.log.append(payload["says"])

    def sleep(self, seconds: float) -> None:
        self.log.append("others")
        if not self.transport.queue.empty():
            self.transport.queue.get()  # Meanwhile the browser reads an answer.


def test_others_have_a_turn_after_a_slice_of_messages() -> None:
    """Other connections get a turn once the messages from one have taken a slice."""
    wire = Wire()
    wire.cost_seconds = 0.003
    for message in ("first", "second", "third", "fourth", "fifth"):
        wire.receive("tab", message)
    assert wire.log == ["first", "second", "others", "third", "fourth", "others", "fifth"]


def test_who_does_not_read_is_not_read_from() -> None:
    """A client's next message isn't handled until the client has read enough of its answers."""
    wire = Wire()
    for _ in range(scheduling.UNREAD_MAX + 5):
        wire.transport.queue.put("answer")
    wire.receive("tab", "question")
    assert wire.transport.queue.qsize() == scheduling.UNREAD_MAX


def test_who_never_stops_is_told_and_disconnected() -> None:
    """A client that sends too many messages gets one error, is disconnected and is then ignored."""
    wire = Wire()
    for number in range(int(scheduling.MESSAGES.burst) + 10):
        wire.receive("tab", str(number))
    assert wire.transport.closed
    assert str(int(scheduling.MESSAGES.burst) - 1) in wire.log
    assert str(int(scheduling.MESSAGES.burst)) not in wire.log
    assert wire.log.count(scheduling.TOO_MANY) == 1


@pytest.mark.parametrize("is_pong_stuck", [False, True])
def test_a_flood_that_is_read_slowly_is_told_before_its_ping_times_out(is_pong_stuck: bool) -> None:
    """A client that answers its pings may go on at the same pace."""
    wire = Wire()
    wire.cost_seconds, wire.transport.last_ping = 0.1, 1.0 if is_pong_stuck else None
    for number in range(300):
        wire.receive("tab", str(number))
    assert (wire.transport.closed, wire.log.count(scheduling.TOO_MANY)) == (is_pong_stuck, is_pong_stuck)


# --- long work -----------------------------------------------------------------------------------


class Work:
    """A long task in its own thread, which runs until `end` is called."""

    def __init__(self, scheduler: Scheduler, visitor: str) -> None:
        self.has_begun, self.may_end = Event(), Event()
        self.result: object = None
        self.thread = Thread(target=self.run, args=(scheduler, visitor))
        self.thread.start()

    def run(self, scheduler: Scheduler, visitor: str) -> None:
        try:
            self.result = scheduler.run_in_slices(visitor, self.steps())
        except Busy as problem:
            self.result = problem

    def steps(self) -> Generator[None, None, str]:
        self.has_begun.set()
        self.may_end.wait(10)
        yield
        return "done"

    def end(self) -> object:
        self.may_end.set()
        self.thread.join(10)
        return self.result


def test_long_work_whose_turn_for_memory_does_not_come_is_refused_before_it_begins() -> None:
    scheduler = Scheduler(lambda seconds: None, lambda: 0.0)
    scheduler.memory_turn = lambda visitor: nullcontext(visitor != "heavy")
    heavy, light = Work(scheduler, "heavy"), Work(scheduler, "light")
    assert (type(heavy.end()), heavy.has_begun.is_set(), light.end()) == (Busy, False, "done")


def waiting(scheduler: Scheduler, visitor: str, count: int) -> None:
    """Wait until a visitor has `count` tasks queued."""
    while len(scheduler._heavy_of[visitor].waiting) < count:
        Event().wait(0.001)


def test_a_visitors_long_work_is_done_one_after_another() -> None:
    """A visitor's long tasks run one at a time, in a limited queue, without holding up other visitors."""
    scheduler = Scheduler(lambda seconds: None, lambda: 0.0)
    first = Work(scheduler, "a")
    assert first.has_begun.wait(10)
    later = []
    for count in range(scheduling.HEAVY_WAITING_MAX):
        later.append(Work(scheduler, "a"))
        waiting(scheduler, "a", count + 1)
    assert isinstance(Work(scheduler, "a").end(), Busy)
    assert Work(scheduler, "b").end() == "done"
    assert not any(work.has_begun.is_set() for work in later)
    assert [work.end() for work in (first, *later)] == ["done"] * (1 + len(later))
    assert scheduler._heavy_of == {}


def test_a_prefetch_runs_beside_a_visitors_other_work(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(scheduling, "PATIENCE_SECONDS", 0.01)
    scheduler = Scheduler(lambda seconds: None, lambda: 0.0)
    download, done = Work(scheduler, "a"), []
    assert download.has_begun.wait(10)
    scheduler.run_in_slices("a", (done.append(each) for each in range(2)), is_prefetch=True)
    assert (done, download.result) == ([0, 1], None)
    assert download.end() == "done"
    assert scheduler._heavy_of == {}


def test_few_visitors_long_work_is_done_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """The number of long tasks that run at once is limited, and one that waits too long is refused."""
    monkeypatch.setattr(scheduling, "PATIENCE_SECONDS", 0.01)
    scheduler = Scheduler(lambda seconds: None, lambda: 0.0)
    busy = [Work(scheduler, str(number)) for number in range(scheduling.HEAVY_AT_ONCE)]
    assert all(work.has_begun.wait(10) for work in busy)
    late = Work(scheduler, "late")
    late.thread.join(10)
    assert isinstance(late.result, Busy)
    assert [work.end() for work in busy] == ["done"] * len(busy)
    assert Work(scheduler, "late").end() == "done"


def test_slices_of_different_jobs_begin_one_at_a_time() -> None:
    """While one job makes way, the next hasn't begun to, so requests get a turn between their slices."""
    asleep, may_wake = Queue[float](), Event()
    scheduler = Scheduler(lambda seconds: (asleep.put(seconds), may_wake.wait(10)), lambda: 0.0)
    jobs = [Thread(target=scheduler.make_way, daemon=True) for _ in range(2)]
    for job in jobs:
        job.start()
    asleep.get(timeout=10)
    while not scheduler._slices.waiting and asleep.empty():
        Event().wait(0.001)
    assert asleep.empty()
    may_wake.set()
    assert asleep.get(timeout=10) == 0


def test_long_work_gives_way_by_the_clock() -> None:
    """A long task yields after a certain time, not after a certain number of steps."""
    now, turns_taken = [0.0], []
    scheduler = Scheduler(lambda seconds: turns_taken.append(now[0]), lambda: now[0])

    def work() -> Generator[None, None, None]:
        for milliseconds in (1, 1, 1, 1, 2, 30, 1):
            now[0] += milliseconds / 1000
            yield

    scheduler.run_in_slices("a", work())
    assert turns_taken == pytest.approx([0.006, 0.036])


@pytest.mark.parametrize(
    "document",
    [{}, {"steps": []}, {"run": 1, "steps": list(range(250)), "state": {"a": [1]}, "é": None}, {"a": ["<"]}],
    ids=str,
)
def test_json_in_pieces_is_the_same_json(document: dict[str, Any]) -> None:
    """JSON that's produced in pieces parses back to the same document."""
    assert json.loads("".join(json_pieces(document))) == document
