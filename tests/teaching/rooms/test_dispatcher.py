"""The table that leads from a request to its handler."""

from __future__ import annotations

from collections import Counter
from typing import get_args

from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.requests import REQUESTS, Request
from tests.support.rooms import MakeHarness


def test_every_request_has_exactly_one_handler(make_harness: MakeHarness) -> None:
    routes = Dispatcher(make_harness().rooms).routes
    assert Counter(route.kind for route in routes) == dict.fromkeys(REQUESTS.values(), 1)
    assert set(REQUESTS.values()) == set(get_args(Request))
