"""Estimates the memory that a room takes, from counts that are cheap to get.

`docs/limits.md` says how the sizes here were measured, and `budget.py` keeps their sum within the budget.
"""

from __future__ import annotations

from itertools import zip_longest

from server.rooms.room import Room
from server.run.comparison import Lanes
from server.run.run import Run
from server.view.lookups import demand_of

PROGRAM_BYTES = 130_000_000
"""A server without rooms, once it has read its lessons."""
ROOM_BYTES = 200_000
EVENT_BYTES = 320
KEY_BYTES = 5_000
"""Most of it is what the judges remember about the key, so the number of replicas hardly matters."""
GROWTH_BYTES = 4_000_000
"""The memory that traffic reserves besides its events: enough for about half an hour of checkpoints."""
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


def kept_events(room: Room) -> int:
    """Return how many events a room has in memory, or `EVENTS_MIN` if that's more."""
    return max(EVENTS_MIN, sum(len(run.simulation.trace) for run in _runs(room)))


def size_bytes(room: Room, events: int = 0) -> int:
    """Return roughly what a room takes now, or will take with this many events."""
    checkpoints = [room.checkpoints, *(each.checkpoints for each in room.undo.points if each.checkpoints)]
    return (
        ROOM_BYTES
        + EVENT_BYTES * max(events, kept_events(room))
        + KEY_BYTES * sum(map(_key_count, _runs(room)))
        + sum(each.packed_bytes for each in checkpoints)
    )


def traffic_bytes(room: Room) -> int:
    """Return what to reserve for a room with traffic.

    A lesson's or a case's traffic soon ends, and a whole class has it at once. So it reserves a little at a
    time, while any other run reserves all the events that it can keep."""
    ends_soon = room.start.lesson is not None or room.start.case is not None
    return size_bytes(room, 0 if ends_soon else room.limits.events_kept) + GROWTH_BYTES


def _key_count(run: Run) -> int:
    shards = zip_longest(*(node["replicas"] for node in run.state["nodes"].values()))
    return sum(max(len(each["store"]) if each else 0 for each in replicas) for replicas in shards)
