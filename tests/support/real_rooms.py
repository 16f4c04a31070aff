"""Rooms that play real runs, and the state that a page folds from their frames."""

from __future__ import annotations

import copy
from typing import Any

from server.hosts.web.stores.store import Store
from server.runs.run.start import Start
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import BranchRequest, EnterRequest
from server.work import finish
from tests.support.rooms import FakeClock, FakeTimer, Harness


def real_harness(
    store: Store | None = None, *, first: Start | None = None, timer: FakeTimer | None = None, **limits: Any
) -> Harness:
    """Return rooms of the real catalogue on a fake clock. A new room begins with `first`."""
    clock = FakeClock()
    return Harness(Rooms(ours(), store or Store(None), clock, RoomLimits(**limits), first, timer), clock)


def opened_harness(store: Store, first: Start | None = None) -> Harness:
    """Return such rooms with one tab open."""
    harness = real_harness(store, first=first)
    harness.open()
    return harness


def branch(harness: Harness, at_us: int, text: str | None = None) -> None:
    harness.take(finish(harness.rooms.presses.branch("tab", BranchRequest(at_us=at_us, text=text))))


def enter(harness: Harness, number: int) -> None:
    harness.take(finish(harness.rooms.timelines.enter("tab", EnterRequest(branch=number))))


def play(harness: Harness) -> Any:
    return harness.rooms.table.by_key["key"].run


def fold(state: Any, steps: list[Any], until: int) -> Any:
    """Apply patches up to an event, as a page does but in the simplest way."""
    state = copy.deepcopy(state)
    for step in steps:
        if step["sequence"] > until:
            break
        for kind, path, *rest in copy.deepcopy(step["patches"]):
            holder = state
            for key in path[:-1]:
                holder = holder[key]
            if not path:
                state = rest[0]
            elif kind == "=":
                holder[path[-1]] = rest[0]
            elif kind == "-":
                del holder[path[-1]]
            elif kind == "+":
                holder[path[-1]].append(rest[0])
            elif kind == "<":
                del holder[path[-1]][rest[0] :]
            else:
                del holder[path[-1]][: rest[0]]
    return state
