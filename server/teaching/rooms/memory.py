"""Estimates the memory that a room and the whole process take, from counts that are cheap to get.

The sizes are fitted to the resident memory of runs with 6 to 5,000 operations a second, on Linux with
Python 3.11. `budget.py` keeps their sum within the budget.
"""

from __future__ import annotations

import sys
from itertools import zip_longest

from server.observers.view.lookups import demand_of
from server.runs.run.comparison import Lanes
from server.runs.run.run import Run
from server.teaching.rooms.room import Room

PROGRAM_BYTES = 150_000_000
"""A server without rooms, once it has read its lessons and built its search index."""
ROOM_BYTES = 200_000
TAB_BYTES = 350_000
EVENT_BYTES = 250
OPERATION_BYTES = 3_000
"""An operation that the judges remember, with its log entries and timers. They can't forget an unfinished
one, so an overloaded cluster's operations take more than all its events."""
KEY_BYTES = 5_000
"""Most of it is what the judges remember about the key, so the number of replicas hardly matters."""
INTERPRETER_BYTES = 65_000_000
BLOCK_BYTES = 90
"""The average of Python's memory blocks under heavy traffic. Under light traffic, it's about 75."""
EVENTS_MIN = 5_000
"""The events that every room can keep, however full the server is."""


def _runs(room: Room) -> list[Run]:
    """Return a room's own runs. A shared one is counted once, by the cache that has it."""
    run = room.run
    if isinstance(run, Lanes):
        return [lane.run for lane in run.lanes]
    return [run] if isinstance(run, Run) else []


def has_traffic(room: Room) -> bool:
    """Return whether a room simulates heavy traffic of its own."""
    return any(demand_of(run.state) and run.feed is None for run in _runs(room))


def requests_per_second(room: Room) -> float:
    """Return the background traffic that a room's runs are asked to send."""
    return sum(demand["offered"] for run in _runs(room) if (demand := demand_of(run.state)))


def kept_events(room: Room) -> int:
    """Return how many events a room has in memory."""
    return sum(len(run.simulation.trace) for run in _runs(room))


def size_bytes(room: Room) -> int:
    """Return roughly what a room takes. While it plays, that includes the `EVENTS_MIN` it will soon have."""
    events = max(kept_events(room), EVENTS_MIN if room.playback.playing and _runs(room) else 0)
    return ROOM_BYTES + EVENT_BYTES * events + state_bytes(room) + buffer_bytes(room)


def state_bytes(room: Room) -> int:
    """Return what a room's runs take besides their events. Copying them needs about as much again."""
    return sum(
        OPERATION_BYTES * len(run.judges.ledger.lives) + KEY_BYTES * _key_count(run) for run in _runs(room)
    )


def second_run_bytes(room: Room) -> int:
    """Return roughly what a replay of a room's runs takes. It keeps events that the room may have let go."""
    events = sum(min(run.event_count, room.limits.events_kept) for run in _runs(room))
    return EVENT_BYTES * events + state_bytes(room)


def buffer_bytes(room: Room) -> int:
    """Return the part of a room's size that `heap_bytes` can't see, because it's in a few large blocks."""
    checkpoints = [room.checkpoints, *(each.checkpoints for each in room.undo.points if each.checkpoints)]
    return TAB_BYTES * len(room.tabs) + sum(each.packed_bytes for each in checkpoints)


def heap_bytes() -> int:
    """Return what the interpreter and all its objects take, garbage included.

    Resident memory wouldn't do: Python reuses what it frees but seldom returns it, so a server that had been
    full once would stay full."""
    return INTERPRETER_BYTES + BLOCK_BYTES * sys.getallocatedblocks()


def _key_count(run: Run) -> int:
    shards = zip_longest(*(node["replicas"] for node in run.state["nodes"].values()))
    return sum(max(len(each["store"]) if each else 0 for each in replicas) for replicas in shards)
