"""Routing keys, as one worker sees them. `test_workers.py` puts a real nginx in front of two."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from server.hosts.api.routes import HANDLERS
from server.hosts.web.routing import RECONNECT_HEADER
from tests.support.halls import ORDER, Lecture


@pytest.fixture
def lecture(tmp_path: Path) -> Lecture:
    """Return a lecture on a server that shares its store."""
    lecture = Lecture(tmp_path)
    lecture.app.config["ROUTED"] = True
    return lecture


def key_in(response: Any) -> str:
    assert response.status_code == 200
    (key,) = re.findall(r'data-route="(\w+)"', response.text)
    return str(key)


def test_a_visitors_pages_share_a_key_that_is_no_part_of_their_secret(lecture: Lecture) -> None:
    browser = lecture.browser
    key = key_in(browser.get("/play"))
    assert key_in(browser.get("/lessons/small")) == key
    assert key not in lecture.token + lecture.app.extensions["sockets"].visitors.key(lecture.token)
    newcomer = lecture.app.test_client()
    others = [newcomer.get("/play"), browser.get("/embed"), browser.get("/embed/small")]
    assert len({key, *map(key_in, others)}) == 4
    assert key_in(newcomer.get("/play")) == key_in(others[0])


def test_a_hall_is_loaded_only_by_requests_that_came_by_its_code(lecture: Lecture) -> None:
    lecture.crash(opens_screens=False)
    lecture.app.config["ROUTED"] = True
    code, browser = lecture.code, lecture.browser
    paths = [f"/hall/{code}{rest}" for rest in ("", "/console", "/votes.csv", "/qr.svg")]
    for path in [*paths, f"/JOIN/{code}", f"/join/{code.lower()}?route=other"]:
        response = browser.get(path)
        assert (response.status_code, response.location) == (307, f"?route={code}")
    assert browser.get(f"/join?code={code}").location == f"?code={code}&route={code}"
    assert browser.post("/halls", json={"order": ORDER}).location == f"?route={code}"
    assert lecture.halls.table.by_code == {}

    assert browser.post(f"/halls?route={code}", json={"order": ORDER}).json["code"] == code
    for path in (*paths[:2], f"/join/{code}"):
        assert key_in(browser.get(f"{path}?route={code}")) == code


def test_a_new_hall_is_started_on_its_speakers_worker_and_resumed_on_its_own(lecture: Lecture) -> None:
    browser, address = lecture.browser, "/play?v=1&seed=3&present"
    query = browser.get(address).location
    assert query == f"?v=1&seed=3&present&route={key_in(browser.get('/play'))}"
    (code,) = re.findall(r'data-hall="(\w+)"', browser.get(f"/play{query}").text)
    assert browser.get(f"/play{query}").location == f"?v=1&seed=3&present&route={code}"
    assert lecture.app.test_client().get(address).status_code == 200, "a new visitor has no key yet"


def test_a_handout_asks_the_worker_that_made_it_for_its_recordings(lecture: Lecture) -> None:
    query = lecture.browser.get("/lessons/small/print").location
    assert query == f"?route={key_in(lecture.browser.get(f'/lessons/small/print{query}'))}"


def test_a_page_whose_socket_is_elsewhere_is_told_to_reconnect(lecture: Lecture) -> None:
    browser = lecture.browser
    paths = ["/history.json", "/track.json", "/cure.json", "/export/scenario.yaml"]
    paths += ["/why.json", "/mode.json", "/winners.json", "/moved.json"]
    socket = lecture.app.extensions["socketio"].test_client(lecture.app, auth={"room": lecture.token})
    assert not any(RECONNECT_HEADER in browser.get(path).headers for path in paths)
    socket.disconnect()  # The room stays in memory, where it may fall behind.
    assert all(RECONNECT_HEADER in browser.get(path).headers for path in [*paths, "/recordings/gone.json"])
    assert RECONNECT_HEADER in browser.post("/scenario", data="script: []").headers


def test_a_route_cannot_use_the_room_without_saying_so(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It fails with one worker too, so whoever adds it finds out."""
    monkeypatch.setitem(HANDLERS, "history", HANDLERS["history"]._replace(needs_room=False))
    lecture = Lecture(tmp_path)
    lecture.app.testing = True
    with pytest.raises(AssertionError, match="Set needs_room"):
        lecture.browser.get("/history.json")


def test_one_process_gives_out_no_keys_and_ignores_those_it_gets(tmp_path: Path) -> None:
    lecture = Lecture(tmp_path)
    for path in ("/play", "/embed", f"/join/{lecture.code}", "/play?v=1&seed=3&route=any&present"):
        response = lecture.browser.get(path)
        assert response.status_code == 200
        assert "data-route" not in response.text
