"""Parts `rooms` and `shards`: whether one process keeps up with many rooms, or with a very busy one.

Each of the many rooms gets a write a second, and frames are encoded but not sent. The peers are the same
clusters without a view, judges or narration.
"""

from __future__ import annotations

import gc
from collections.abc import Callable
from itertools import chain
from time import monotonic, process_time, sleep
from typing import Any

from server.hosts.web.encoding import encode_payload
from server.hosts.web.process.collector import NEVER
from server.hosts.web.stores.store import Store
from server.observers.language import parse
from server.runs.run.start import Start
from server.simulator.cluster import Settings, Simulation, commands
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.ticker import TICK_SECONDS, rest_seconds

from .measure import percentile, take_turns
from .report import Row

ROOMS = 150
LOAD = "load writes 1/s"
ARRIVE_TOGETHER = 5
"""Visitors that arrive within one tick."""
LISTEN_SECONDS = 4.0
LATE_MILLISECONDS = 250.0
BUSY = {"nodes": 9, "shards": 12, "replication-factor": 3, "keys": 1000, "outstanding": 0, "apply": 0}
BUSY_LOAD = ("load writes 400/s", "load reads 1600/s by 2")
BUSY_US = 20_000_000


def rooms() -> list[Row]:
    """Measure rooms at 1× speed, each with a tab and a write a second; frames are encoded, not sent."""
    crowd, bare = Crowd(ROOMS), BareRuns(ROOMS)
    late, bare_late = take_turns(crowd.lateness_p99_ms, bare.lateness_p99_ms, rounds=3)
    return [
        Row(
            f"rooms: lateness p99 of {ROOMS} (no sockets)",
            f"{late:.0f} ms",
            f"{bare_late:.0f} ms, bare clusters",
            late / bare_late,
            f"< {LATE_MILLISECONDS:g} ms",
            late < LATE_MILLISECONDS,
        )
    ]


def shards() -> list[Row]:
    """Measure how much of one core a large and busy room takes at 1×, with its checkpoints and keyframes."""
    share, bare_share = _busy_room_share(), _bare_cluster_share()
    what = "shards: 9 nodes × 12, 2,000 operations/s"
    return [Row(what, f"{share:.0%} of a core", f"{bare_share:.0%}, bare cluster", share / bare_share)]


def _busy_room_share() -> float:
    """Play on a clock that waits for the room, and return the processor's seconds per virtual second."""
    wall, reached_us = 0.0, 0
    patient = RoomLimits(work_seconds_per_tick=60.0, slice_seconds=60.0)
    busy = Rooms(ours(), Store(None), lambda: wall, limits=patient)
    busy.open("busy", "tab", Start(settings=BUSY))
    for line in BUSY_LOAD:
        busy.presses.give("tab", [line])
    began = process_time()
    while reached_us < BUSY_US:
        wall += TICK_SECONDS
        for delivery in chain.from_iterable(busy.tick()):
            encode_payload(delivery.payload)
            reached_us = delivery.payload["now_us"]
    return (process_time() - began) * 1e6 / reached_us


def _bare_cluster_share() -> float:
    run = Simulation(Settings().with_values(BUSY))
    for line in BUSY_LOAD:
        run.execute(parse(line))
    began = process_time()
    run.run_until(BUSY_US)
    return (process_time() - began) * 1e6 / BUSY_US


class Crowd:
    """Rooms with one tab each, run the way the web layer runs them."""

    def __init__(self, count: int) -> None:
        self.rooms = Rooms(ours(), Store(None), monotonic)
        self.started_at: dict[str, float] = {}
        """The wall-clock time of each run's time 0, by connection."""
        self.late_ms: list[float] = []
        for number in range(count):
            # Visitors arrive one after another, each with their own seed, so heartbeats don't coincide.
            connection = str(number)
            self.rooms.open(f"room {number}", connection, Start(number))
            self.rooms.presses.give(connection, [LOAD])
            if number % ARRIVE_TOGETHER == 0:
                play_for(TICK_SECONDS, self._tick)

    def lateness_p99_ms(self) -> float:
        """Return the 99th percentile of the delay between an event's due time and its encoded frame."""
        play_for(0.5, self._tick)  # Let rooms recover if they fell behind during another measurement.
        self.started_at.clear()
        self.late_ms.clear()
        play_for(LISTEN_SECONDS, self._tick)
        return percentile(self.late_ms, 99)

    def _tick(self) -> None:
        for deliveries in self.rooms.tick():
            for delivery in deliveries:
                self._take(delivery.connection, dict(delivery.payload))

    def _take(self, connection: str, payload: dict[str, Any]) -> None:
        """Encode a payload and record how late its events are; keyframes don't contain any."""
        encode_payload(payload)
        now = monotonic()
        started_at = self.started_at.setdefault(connection, now - payload["now_us"] / 1e6)
        for step in payload.get("steps", ()):
            self.late_ms.append((now - started_at - step["at_us"] / 1e6) * 1000)


class BareRuns:
    """The same clusters without rooms, to measure the cost of simulation alone."""

    def __init__(self, count: int) -> None:
        self.runs = [Simulation(seed=number) for number in range(count)]
        for number, run in enumerate(self.runs):
            run.run_until((count - number) // ARRIVE_TOGETHER * int(2e6 * TICK_SECONDS))
            run.execute(commands.StartLoad("write", 1_000_000))
        self.late_ms: list[float] = []

    def lateness_p99_ms(self) -> float:
        """Return the 99th percentile of the delay between an event's due time and its trace entry."""
        now = monotonic()
        started_at = [now - run.now_us / 1e6 for run in self.runs]
        self.late_ms.clear()
        play_for(LISTEN_SECONDS, lambda: self._tick(started_at))
        return percentile(self.late_ms, 99)

    def _tick(self, started_at: list[float]) -> None:
        for run, zero in zip(self.runs, started_at, strict=True):
            seen = len(run.trace)
            run.run_until(int((monotonic() - zero) * 1e6))
            now = monotonic()
            for event in run.trace[seen:]:
                self.late_ms.append((now - zero - event.at_us / 1e6) * 1000)


def play_for(seconds: float, tick: Callable[[], None]) -> None:
    """Call `tick` for some seconds, at the web layer's pace and with its kind of garbage collection."""
    thresholds, until = gc.get_threshold(), monotonic() + seconds
    gc.set_threshold(*thresholds[:2], NEVER)
    try:
        while (began_at := monotonic()) < until:
            tick()
            gc.collect(1)
            sleep(rest_seconds(began_at, monotonic()))
    finally:
        gc.set_threshold(*thresholds)
