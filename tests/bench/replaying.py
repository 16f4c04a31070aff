"""Part `replay`: how fast a stored room comes back, compared with the command `run` on the same events.

It measures processor time from a tab's arrival until its room takes commands. The busy room has the load of
`pipeline.py`. The peer keeps no picture, captions, traffic samples or checkpoints.
"""

from __future__ import annotations

import gc
import io
from collections.abc import Callable
from itertools import chain
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

from server.hosts.web.encoding import encode_payload
from server.hosts.web.stores.store import Store
from server.runs.run.branches import Branch
from server.runs.run.outcome import run_file
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.runs.run.start import Start
from server.simulator.systems.versions import VERSION
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.room import Room
from server.teaching.rooms.storage import StoredRoom

from .measure import take_turns
from .report import Row

LIGHT = """
script: [load writes 1/s, wait 900s]
"""
BUSY = """
settings: {nodes: 5, capacity: 150/s, reads: round-robin, outstanding: none, flush: 0ms, apply: 0ms}
script: [load writes 50/s, load reads 400/s by 2, wait 90s]
"""
WORKS = {"a write a second for 15 min": LIGHT, "450 operations/s for 90 s": BUSY}
"""Scenarios whose commands all come first."""


def replay() -> list[Row]:
    """Measure the processor's time from a tab's arrival until its stored room takes commands again."""
    catalogue = ours()
    with TemporaryDirectory() as folder:
        return [_row(catalogue, what, scenario_file(work, Path(folder))) for what, work in WORKS.items()]


def _row(catalogue: Catalogue, what: str, path: Path) -> Row:
    stored = stored_room(path)
    seconds, run_seconds = take_turns(
        lambda: cpu_seconds_of(lambda: restored(catalogue, stored)),
        lambda: cpu_seconds_of(lambda: _run(path)),
        rounds=3,
    )
    events, ratio = stored.branches[0].events, run_seconds / seconds
    speed, run_speed = (f"{events / each:,.0f} events/s" for each in (seconds, run_seconds))
    return Row(f"replay: {what}", speed, f"{run_speed}, run", 1 / ratio)


def scenario_file(work: str, folder: Path) -> Path:
    """Write a scenario with today's defaults, and return its path."""
    path = folder / "work.yaml"
    path.write_text(f"version: {VERSION}{work}")
    return path


def stored_room(path: Path) -> StoredRoom:
    """Return the room of a visitor who gave a scenario's commands, and paused at its end."""
    run = Run(scenario=load_scenario(path), is_drawn=False)
    run.play_script()
    branch = Branch(1, "main", None, events=run.event_count, now_us=run.now_us)
    start = Start(run.scenario.seed, dict(run.scenario.settings))
    return StoredRoom("room", start, 1.0, False, 0.0, [branch], 1, {1: run.commands})


def restored(catalogue: Catalogue, stored: StoredRoom) -> Room:
    """Open a stored room and tick until it's back, in slices and with checkpoints. Frames are encoded."""
    store = Store(None)
    store.database.write(*store.whole_change(stored))
    rooms = Rooms(catalogue, store, process_time)
    deliveries = rooms.open(stored.key, "tab")
    room = rooms.table.by_key[stored.key]
    while room.is_loading:
        for delivery in chain(deliveries, chain.from_iterable(rooms.tick())):
            encode_payload(delivery.payload)
        deliveries = []
    store.close()
    return room


def _run(path: Path) -> None:
    status = run_file(path, as_json=False, out=io.StringIO())
    assert status == 0


def cpu_seconds_of(action: Callable[[], object]) -> float:
    gc.collect()
    began = process_time()
    action()
    return process_time() - began
