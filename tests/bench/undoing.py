"""Part `undo`: how long *Undo* takes, in an ordinary playground and under the heaviest load.

The ordinary run has six presses, 60 s apart. Its peer is playing that run again. At five points in the heavy
run, the leader is killed and that's undone. Twelve steps follow, and one step back, all in processor time.
The step back replays the newest 10,000 events from a checkpoint. Closer checkpoints would slow every busy run
by a third or more.
"""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterable
from statistics import median
from time import process_time

from server.hosts.web.encoding import encode_payload
from server.hosts.web.stores.store import Store
from server.runs.run.start import CALM, Start
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, PressRequest, Request, UndoRequest
from server.teaching.rooms.room import Room
from server.work import finish

from .measure import ROUNDS
from .report import Row

RATIO_MAX = 0.1
ORDINARY = ("write x 2", "kill leader", "read x", "restart A", "write x 3", "kill leader")
PAUSE_US = 60_000_000
HEAVIEST = (
    "set latency 1ms", "set client-latency 1ms", "set flush 0ms", "set apply 0ms", "set outstanding none",
    "set keys 1000", "load writes 5000/s by 2",
)  # fmt: skip
PRESSED_AT = (60_000, 120_000, 132_000, 190_000, 300_000)
"""The run's events at each press: before its first regular checkpoint, and at different distances to one."""
STEPS = 12


def undo() -> list[Row]:
    """Measure the processor's time from a request until the room takes commands again. The worst counts."""
    tab = _Tab()
    for line in HEAVIEST:
        tab.ask(PressRequest([line]))
    presses, undos, steps, pasts = [], [], [], []
    gc.disable()  # As in a server, no full collection stops a request.
    try:
        for events in PRESSED_AT:
            tab.play(events)
            presses.append(_seconds_of(lambda: tab.ask(PressRequest(["kill leader"]))))
            tab.play(tab.room.run.event_count + 1_000)
            undos.append(_seconds_of(lambda: tab.ask(UndoRequest())))
            steps += [_seconds_of(lambda: tab.ask(PlaybackRequest("step"))) for _ in range(STEPS)]
            pasts.append(_seconds_of(lambda: finish(tab.rooms.past.history(tab.room.key))))
            tab.ask(PlaybackRequest("play"))
    finally:
        gc.enable()
    return [
        _ordinary_row(),
        _row("Undo at 5,000 writes/s, slowest", undos),
        _row("… a step, slowest", steps),
        _row("… the first step back, slowest", pasts),
        Row("undo: … the press before it, slowest", f"{max(presses):.2f} s"),
    ]


def _ordinary_row() -> Row:
    seconds, replay_seconds = map(median, zip(*(_time_ordinary() for _ in range(ROUNDS)), strict=True))
    ratio, peer = seconds / replay_seconds, f"{replay_seconds * 1000:.0f} ms, replaying the run"
    cells = f"{seconds * 1000:.0f} ms", peer, ratio
    return Row("undo: after five minutes and six presses", *cells, f"≤ {RATIO_MAX}×", ratio <= RATIO_MAX)


def _time_ordinary() -> tuple[float, float]:
    """Return the seconds of undoing the last press, and of playing the run up to it."""
    wall_seconds = 0.0
    tab = _Tab(lambda: wall_seconds)
    for line in ORDINARY:
        tab.ask(PressRequest([line]))
        until_us = tab.room.run.now_us + PAUSE_US
        while tab.room.run.now_us < until_us:
            wall_seconds += 0.25
            for deliveries in tab.rooms.tick():
                _encode(deliveries)
    seconds = _seconds_of(lambda: tab.ask(UndoRequest()))
    commands, end_us = tab.room.commands(), tab.room.run.now_us

    def replay() -> None:
        run = ours().start_run(tab.room.start)
        for command in commands:
            run.advance(command.at_us)
            run.command(command.text)
        run.advance(end_us)

    return seconds, _seconds_of(replay)


def _row(what: str, seconds: list[float]) -> Row:
    worst = max(seconds)
    return Row(f"undo: {what}", f"{worst:.2f} s")


def _seconds_of(action: Callable[[], object]) -> float:
    began = process_time()
    action()
    return process_time() - began


class _Tab:
    """A tab of the playground. Its frames are encoded, but not sent."""

    def __init__(self, clock: Callable[[], float] = process_time) -> None:
        self.rooms = Rooms(ours(), Store(None), clock, first_start=Start(scenario=CALM))
        self.rooms.open("room", "tab")

    @property
    def room(self) -> Room:
        return self.rooms.table.by_key["room"]

    def ask(self, request: Request) -> None:
        _encode(finish(Dispatcher(self.rooms).carry_out("tab", request)).deliveries)
        self.play(0)

    def play(self, events: int) -> None:
        """Tick until the run has this many events, and isn't being restored."""
        while self.room.run.event_count < events or self.room.is_loading:
            for deliveries in self.rooms.tick():
                _encode(deliveries)


def _encode(deliveries: Iterable[Delivery]) -> None:
    for delivery in deliveries:
        encode_payload(delivery.payload)
