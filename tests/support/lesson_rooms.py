"""Rooms that play lessons, and the messages of a learner's page."""

from __future__ import annotations

from typing import Any

from server.lessons.requests import LessonRequest
from server.rooms.catalogue import ours
from server.rooms.registry import Rooms
from server.rooms.room import RoomLimits
from server.web.protocol import read_request
from server.web.store import Store
from tests.support.rooms import FakeClock, House


def house_on(store: Store) -> House:
    clock = FakeClock()
    rooms = Rooms(ours(), store, clock, RoomLimits())
    return House(rooms, clock)


def say(house: House, action: str, **fields: Any) -> None:
    request = read_request("lesson", {"action": action, **fields})
    assert isinstance(request, LessonRequest)
    house.take(house.rooms.lesson("tab", request))


def shown(house: House) -> Any:
    """Return the learner's progress as last sent to the page."""
    for delivery in reversed(house.sent["tab"]):
        if "lesson" in delivery.payload:
            return delivery.payload["lesson"]
    return None
