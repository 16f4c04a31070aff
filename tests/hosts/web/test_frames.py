"""Embedded runs: when they start, and at which moment."""

from __future__ import annotations

import pytest
from flask.testing import FlaskClient

from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.stores.store import Store
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import RestartRequest
from tests.support.rooms import FakeClock

LINK = "v=1&seed=7&do=500:write+x+1;2500:kill+A&end=4000"


@pytest.fixture
def browser() -> FlaskClient:
    """Return a client for the embed pages."""
    return web.create_app(open_rooms(Store(None), ours()), ours()).test_client()


def test_a_frame_says_when_it_begins(browser: FlaskClient) -> None:
    """An embed can start when it's visible or stay paused, and can open at any moment of its scenario."""
    assert 'data-start="visible"' in browser.get("/embed/async-loss").text
    assert 'data-start="paused"' in browser.get("/embed/async-loss?start=paused&theme=dark").text
    shown = browser.get(f"/embed?{LINK}&start=paused&size=wall").text
    assert f'data-link="{LINK.replace("&", "&amp;")}"' in shown
    assert "data-look" not in browser.get("/embed/async-loss").text
    for look, look_us in {"0": 0, "1500": 1_500_000, "2.5s": 2_500_000}.items():
        assert f'data-look="{look_us}"' in browser.get(f"/embed/async-loss?look={look}").text


def test_a_frame_with_a_wrong_beginning_is_explained(browser: FlaskClient) -> None:
    """An embed with an invalid start or time explains what's wrong and which values are valid."""
    for query, says in {
        "start=soon": "has start=soon, which isn&#39;t valid. Use start=visible or start=paused.",
        "size=huge": "has size=huge, which isn&#39;t valid. Use size=desk or size=wall.",
        "look=soon": "look: &#39;soon&#39; isn&#39;t a time. Write 1500 (milliseconds) or 1.5s.",
    }.items():
        response = browser.get(f"/embed/async-loss?{query}")
        assert response.status_code == 400
        assert says in response.text


def test_a_scenario_begins_standing_still() -> None:
    """A scenario can open paused at a given moment."""
    rooms = Rooms(ours(), Store(None), FakeClock())  # Work takes no time, so it isn't spread over ticks.
    rooms.open("frame", "tab")
    rooms.actions.restart("tab", RestartRequest(scenario="async-loss", look_us=1_500_000))
    room = rooms.table.look("frame")
    assert (room.run.now_us, room.playback.playing) == (1_500_000, False)
