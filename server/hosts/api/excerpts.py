"""Replays a stretch of a long run that's older than the past which its page has."""

from __future__ import annotations

import pickle
from typing import Any

from server.runs.run.replay import play_again
from server.simulator.cluster.settings import SECOND
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.replayer import Replayer
from server.work import Work

EXCERPT_EVENTS, EXCERPT_US_MAX = 6_000, 20 * SECOND
"""How much an excerpt covers. A quarter of it comes before the moment that was asked for."""


def excerpt(rooms: Rooms, key: str, at_us: int) -> Work[dict[str, Any] | None]:
    """Return the history around a moment of a room's run, or None if there's no such room.

    Raises `CommandRefused` if the room has let go of that part of the run."""
    yield from rooms.actions.own(rooms.table.find(key))
    with rooms.table.lock:
        if (room := rooms.table.find(key)) is None:
            return None
        number, now_us = room.number, room.run.now_us
        span_us = min(EXCERPT_US_MAX, now_us * EXCERPT_EVENTS // max(1, room.run.event_count))
        from_us = max(0, min(at_us, now_us) - span_us // 4)
        checkpoint = room.checkpoints.find(room.branches, room.branches.shown, from_us)
        commands = room.commands()
    replayer, until_us = Replayer(rooms.catalogue, rooms.slices), min(now_us, from_us + span_us)
    before = [each for each in commands if each.at_us <= from_us]
    run = yield from replayer.played(room, checkpoint, before, from_us)
    run.take_steps()
    state = pickle.loads(pickle.dumps(run.page_state()[1]))  # This is several times faster than `deepcopy`.
    later = [each for each in commands if from_us < each.at_us <= until_us]
    yield from replayer.sliced(room, play_again(run, later, until_us))
    return {"run": number, "state": state, "steps": run.take_steps(), "span_us": [from_us, until_us]}
