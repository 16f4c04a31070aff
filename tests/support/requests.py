"""One tab in a room of the real catalogue, which sends messages as a page would."""

from __future__ import annotations

from typing import Any

from server.hosts.api.messages import read_request
from server.hosts.web.stores.store import Store
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.room import Room
from tests.support.rooms import FakeClock, Harness


def opened(store: Store | None = None, **limits: Any) -> Harness:
    """Return a harness with one tab, whose run has had time to elect a leader."""
    clock = FakeClock()
    harness = Harness(Rooms(ours(), store or Store(None), clock, RoomLimits(**limits)), clock)
    harness.open()
    harness.pass_time(1)
    return harness


def send(harness: Harness, name: str, **payload: Any) -> None:
    """Carry out a message as if the tab had sent it."""
    work = Dispatcher(harness.rooms).carry_out("tab", read_request(name, payload))
    try:
        while True:
            next(work)
    except StopIteration as end:
        harness.take(end.value.deliveries)


def room(harness: Harness) -> Room:
    return harness.rooms.table.by_key["key"]
