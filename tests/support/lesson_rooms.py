"""Rooms that play lessons, and the messages of a learner's page."""

from __future__ import annotations

from typing import Any

from server.hosts.api.messages import read_request
from server.teaching.lessons.requests import LessonRequest
from tests.support.rooms import Harness


def say(harness: Harness, action: str, **fields: Any) -> Any:
    """Send a learner's message, and return their progress after it."""
    request = read_request("lesson", {"action": action, **fields})
    assert isinstance(request, LessonRequest)
    harness.take(harness.rooms.actions.lesson("tab", request))
    return shown(harness)


def shown(harness: Harness) -> Any:
    """Return the learner's progress as last sent to the page."""
    for delivery in reversed(harness.sent["tab"]):
        if "lesson" in delivery.payload:
            return delivery.payload["lesson"]
    return None
