"""Rooms that play real runs, and the state that a page folds from their frames."""

from __future__ import annotations

import copy
from collections.abc import Generator
from typing import Any, TypeVar

from server.rooms.catalogue import ours
from server.rooms.registry import Rooms
from server.rooms.requests import BranchRequest, EnterRequest
from server.rooms.room import RoomLimits
from server.web.store import Store
from tests.support.rooms import FakeClock, House

Result = TypeVar("Result")


def at_once(work: Generator[None, None, Result]) -> Result:
    while True:
        try:
            next(work)
        except StopIteration as end:
            return end.value


def real_house(store: Store | None = None, **limits: Any) -> House:
    clock = FakeClock()
    return House(Rooms(ours(), store or Store(None), clock, RoomLimits(**limits)), clock)


def branch(house: House, at_us: int, text: str | None = None) -> None:
    house.take(at_once(house.rooms.branch("tab", BranchRequest(at_us=at_us, text=text))))


def enter(house: House, number: int) -> None:
    house.take(at_once(house.rooms.enter("tab", EnterRequest(branch=number))))


def play(house: House) -> Any:
    return house.rooms._rooms["key"].run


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
