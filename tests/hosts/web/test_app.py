"""The web layer: pages, headers, cookies, static files, and valid and invalid socket messages."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import flask
import pytest
from flask.testing import FlaskClient
from flask_socketio import SocketIO, SocketIOTestClient

from server.hosts.api.calls import UNKNOWN_ROOM
from server.hosts.web import app as web
from server.hosts.web.sockets import CarefulPacket, Sockets
from server.hosts.web.static_files import YEAR_SECONDS
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue
from tests.support import tiers
from tests.support.rooms import Harness

VALID = {"commands": ["write x 1"]}


@pytest.fixture
def site(harness: Harness, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> flask.Flask:
    """Return the application with fake runs and its own templates and static files."""
    for name, content in {
        "lessons/scenes/03-async-loss.yaml": "title: A promise made too early\nscript: [write x 1]",
        "templates/home.html": "<title>Home</title>{{ url_for('static', filename='js/a.js') }}",
        "templates/play.html": "<!doctype html><title>Play</title>",
        "templates/missing.html": "<h1>{{ says }}</h1>",
        "static/js/a.js": "export const a = 1;\n" * 100,
        "static/css/a.css": "a { color: red }\n" * 100,
        "static/picture.png": "not really a picture " * 100,
        "static/vendor/.lock": "hidden",
        "static/.bundle.json": "{}",
    }.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content)
    monkeypatch.setattr("server.paths.folder", lambda name: tmp_path / name)
    catalogue = Catalogue(Library([tmp_path / "lessons"]))
    app = web.create_app(harness.rooms, catalogue)
    app.testing = True
    return app


@pytest.fixture
def browser(site: flask.Flask) -> FlaskClient:
    """Return an HTTP client that keeps cookies."""
    return site.test_client()


Connect = Callable[..., SocketIOTestClient]


@pytest.fixture
def connect(site: flask.Flask) -> Iterator[Connect]:
    """Return a function that opens a socket with an HTTP client's cookies, as a browser would."""
    socketio: SocketIO = site.extensions["socketio"]
    opened: list[SocketIOTestClient] = []

    def open_socket(browser: FlaskClient | None = None) -> SocketIOTestClient:
        socket = socketio.test_client(site, flask_test_client=browser)
        opened.append(socket)
        return socket

    yield open_socket
    for socket in opened:
        if socket.is_connected():
            socket.disconnect()


def received(socket: SocketIOTestClient, name: str) -> list[Any]:
    """Return the payloads of all `name` events received since the last call."""
    return [event["args"][0] for event in socket.get_received() if event["name"] == name]


def ask(socket: SocketIOTestClient, name: str, *payload: object) -> Any:
    """Send a message and return its acknowledgement."""
    return socket.emit(name, *payload, callback=True)


# --- pages ---------------------------------------------------------------------------------------


@pytest.mark.parametrize("path", ["/", "/play"])
def test_a_page_gives_out_a_room_cookie_once(browser: FlaskClient, path: str) -> None:
    """A first visit sets an HttpOnly, SameSite=Lax cookie with a 256-bit room key; the next keeps it."""
    response = browser.get(path)
    assert response.status_code == 200
    header = response.headers["Set-Cookie"]
    assert "HttpOnly" in header
    assert "SameSite=Lax" in header
    assert "Secure" not in header
    value = re.match(r"room=([^;]+)", header)[1]  # type: ignore[index]
    assert len(value.partition(".")[0]) == 43, "32 bytes in base64"
    assert f"room={value};" in browser.get(path).headers["Set-Cookie"]


def test_the_cookie_is_secure_over_https(browser: FlaskClient) -> None:
    """The room cookie is marked Secure when the page is requested over HTTPS."""
    assert "Secure" in browser.get("/", base_url="https://localhost").headers["Set-Cookie"]


def test_the_cookie_is_secure_behind_a_proxy_that_ends_the_encryption(browser: FlaskClient) -> None:
    """The first protocol in `X-Forwarded-Proto` decides whether the cookie is marked Secure."""
    for said, is_secure in [("https", True), ("https, http", True), ("http", False)]:
        response = browser.get("/", headers={"X-Forwarded-Proto": said})
        assert ("Secure" in response.headers["Set-Cookie"]) is is_secure


def test_a_cookie_that_this_server_did_not_sign_is_left_alone(browser: FlaskClient) -> None:
    """It may be another server's, so ours gets a name of its own."""
    forged = "a" * 43
    browser.set_cookie("room", f"{forged}.{'b' * 43}")
    header = browser.get("/").headers["Set-Cookie"]
    assert header.startswith("room-")
    assert forged not in header


def test_a_visit_from_another_site_does_not_lose_the_room(browser: FlaskClient) -> None:
    """A link from another site gets a page that reloads itself, to get a Strict cookie of 0.3.0."""
    response = browser.get("/play", headers={"Sec-Fetch-Site": "cross-site"})
    assert "Set-Cookie" not in response.headers
    assert b'http-equiv="refresh"' in response.data
    browser.get("/play", headers={"Sec-Fetch-Site": "same-origin"})
    assert b"<title>Play" in browser.get("/play", headers={"Sec-Fetch-Site": "cross-site"}).data


def test_scripts_carry_few_headers(browser: FlaskClient) -> None:
    """Scripts and styles carry only the headers that matter for them, because a page loads many."""
    headers = browser.get("/static/js/a.js").headers
    assert headers["X-Content-Type-Options"] == "nosniff"
    assert headers["Cross-Origin-Resource-Policy"] == "same-origin"
    assert "Content-Security-Policy" not in headers


@pytest.mark.parametrize("path", ["/", "/play", "/nowhere", "/healthz", "/static/no.svg", "/scenarios.json"])
def test_every_answer_carries_the_strict_headers(browser: FlaskClient, path: str) -> None:
    """Every other response forbids inline code, third-party content, framing and MIME sniffing."""
    headers = browser.get(path).headers
    policy = headers["Content-Security-Policy"]
    assert "default-src 'none'" in policy
    assert "script-src 'self';" in policy
    assert "frame-ancestors 'none'" in policy
    assert "unsafe" not in policy
    assert headers["X-Content-Type-Options"] == "nosniff"
    assert headers["Referrer-Policy"] == "same-origin"
    assert "microphone=()" in headers["Permissions-Policy"]
    assert "media-src" not in policy


def test_a_strange_host_does_not_reach_the_policy(browser: FlaskClient) -> None:
    """A malformed Host header is kept out of the Content-Security-Policy."""
    good = browser.get("/", headers={"Host": "example.test:8080"}).headers["Content-Security-Policy"]
    assert "connect-src 'self' ws://example.test:8080 wss://example.test:8080;" in good
    bad = browser.get("/", headers={"Host": "x;script-src *"}).headers["Content-Security-Policy"]
    assert "script-src *" not in bad


def test_what_is_not_there_is_said_kindly(browser: FlaskClient) -> None:
    """A missing address gets a 404 as a page or as JSON, without repeating the address."""
    response = browser.get("/<script>alert(1)</script>")
    assert response.status_code == 404
    assert b"Page not found" in response.data
    assert b"<script" not in response.data
    answer = browser.get("/nowhere.json")
    assert answer.status_code == 404
    assert answer.json == {"ok": False, "error": {"says": "Page not found."}}
    assert browser.post("/play").status_code == 405


def test_data_can_be_revalidated(browser: FlaskClient) -> None:
    """The JSON data files can be revalidated by ETag."""
    for path in ("/scenarios.json", "/language.json"):
        response = browser.get(path)
        assert response.is_json
        again = browser.get(path, headers={"If-None-Match": response.headers["ETag"]})
        assert again.status_code == 304


# --- static files --------------------------------------------------------------------------------


def test_versioned_files_are_kept_for_ever_and_others_checked(browser: FlaskClient) -> None:
    """Versioned URLs are cached for a year; plain and outdated ones work but must be revalidated."""
    url = re.search(r"/static/v-\w+/js/a\.js", browser.get("/").text)[0]  # type: ignore[index]
    versioned = browser.get(url)
    assert versioned.status_code == 200
    assert versioned.mimetype == "text/javascript"
    assert versioned.cache_control.immutable
    assert versioned.cache_control.max_age == YEAR_SECONDS
    for path in ("/static/js/a.js", "/static/v-0123456789abcdef/js/a.js"):
        plain = browser.get(path)
        assert plain.data == versioned.data
        assert plain.cache_control.no_cache
        assert not plain.cache_control.immutable
        again = browser.get(path, headers={"If-None-Match": plain.headers["ETag"]})
        assert again.status_code == 304


def test_a_changed_file_changes_the_version(site: flask.Flask, browser: FlaskClient, tmp_path: Path) -> None:
    """Changing one static file changes the versioned URLs, so browsers never mix old and new code."""
    before = browser.get("/").text
    (tmp_path / "static/css/a.css").write_text("a { color: blue }")
    assert browser.get("/").text != before


def test_text_is_compressed_and_pictures_are_not(browser: FlaskClient) -> None:
    """Scripts are compressed and can still be revalidated by ETag; pictures are sent as they are."""
    wanted = {"Accept-Encoding": "br, gzip"}
    script = browser.get("/static/js/a.js", headers=wanted)
    assert script.headers["Content-Encoding"] == "br"
    assert "Accept-Encoding" in script.headers["Vary"]
    assert len(script.data) < 200
    again = browser.get("/static/js/a.js", headers={**wanted, "If-None-Match": script.headers["ETag"]})
    assert again.status_code == 304
    assert "Content-Encoding" not in browser.get("/static/picture.png", headers=wanted).headers


@pytest.mark.parametrize(
    "path",
    [
        "/static/../templates/home.html",
        "/static/%2e%2e/templates/home.html",
        "/static/vendor/.lock",
        "/static/.bundle.json",
        "/static/",
    ],
)
def test_only_static_files_are_served(browser: FlaskClient, path: str) -> None:
    """Paths outside the static folder, hidden files and the folder itself return a 404."""
    assert browser.get(path).status_code == 404


# --- the socket ----------------------------------------------------------------------------------


def test_two_tabs_of_one_browser_are_in_one_room(
    browser: FlaskClient, connect: Connect, harness: Harness
) -> None:
    """Two tabs of one browser share a room; another browser has its own."""
    browser.get("/play")
    first, second = connect(browser), connect(browser)
    stranger_browser = first.app.test_client()
    stranger_browser.get("/")
    stranger = connect(stranger_browser)
    assert [len(received(socket, "keyframe")) for socket in (first, second, stranger)] == [1, 1, 1]
    assert harness.rooms.count() == 2
    assert ask(first, "press", VALID) == {"ok": True}
    for socket in (first, second):
        (frame,) = received(socket, "frame")
        assert frame["steps"][-1]["text"] == "You said write x 1."
    assert received(stranger, "frame") == []


def test_without_a_cookie_the_socket_is_refused_in_words(browser: FlaskClient, connect: Connect) -> None:
    """A socket without a valid room cookie is told why and disconnected."""
    for value in ("", "a" * 43 + "." + "b" * 43, "ä", "." * 500):
        browser.set_cookie("room", value)
        socket = connect(browser)
        (closing,) = [event for event in socket.queue if event["name"] == "room.closed"]
        assert closing["args"] == [{"says": UNKNOWN_ROOM}]
        assert not socket.is_connected()
    assert not connect(None).is_connected()


def test_every_message_is_answered(browser: FlaskClient, connect: Connect, harness: Harness) -> None:
    """Playback, resync, restart and completion messages are acknowledged and take effect."""
    browser.get("/")
    socket = connect(browser)
    socket.get_received()
    assert ask(socket, "playback", {"action": "pause"}) == {"ok": True}
    assert received(socket, "frame")[-1]["playing"] is False
    assert ask(socket, "playback", {"action": "step"}) == {"ok": True}
    assert received(socket, "frame")[-1]["steps"][0]["name"] == "beat"
    assert ask(socket, "playback", {"action": "speed", "speed": 20}) == {"ok": True}
    assert ask(socket, "resync", {}) == {"ok": True}
    assert received(socket, "keyframe")[0]["speed"] == 20
    assert ask(socket, "restart", {"seed": 7, "settings": {"replication": "sync"}}) == {"ok": True}
    assert received(socket, "keyframe")[0]["start"]["seed"] == 7
    answer = ask(socket, "complete", {"text": "set repli"})
    hint = "set <setting> <value> [on <node>]"
    assert answer == {"ok": True, "completions": ["replication"], "hint": hint, "fit": "begun"}


def test_a_refusal_says_what_is_wrong(browser: FlaskClient, connect: Connect) -> None:
    """A refused command is answered with the run's own error message."""
    browser.get("/")
    answer = ask(connect(browser), "press", {"commands": ["nonsense"]})
    assert answer == {
        "ok": False,
        "error": {"says": "There is no command nonsense.", "word": None, "at": None, "fits": []},
    }


GARBAGE: list[tuple[Any, ...]] = [
    ("press",),
    ("press", None),
    ("press", "write x 1"),
    ("press", ["write x 1"]),
    ("press", {}),
    ("press", {"commands": [5]}),
    ("press", {"commands": [None]}),
    ("press", {"commands": ["x" * 201]}),
    ("press", {**VALID, "colour": "red"}),
    ("press", {"commands": VALID}),
    ("press", VALID, VALID),
    ("press", b"write x 1"),
    ("press", {"commands": [b"write x 1"]}),
    ("playback", {"action": "rewind"}),
    ("playback", {"action": "speed"}),
    ("playback", {"action": "speed", "speed": 0}),
    ("playback", {"action": "speed", "speed": 20.1}),
    ("playback", {"action": "speed", "speed": "1"}),
    ("playback", {"action": "speed", "speed": True}),
    ("playback", {"action": "speed", "speed": float("nan")}),
    ("playback", {"action": "speed", "speed": float("inf")}),
    ("playback", {"action": "speed", "speed": 10**400}),
    ("restart", {"seed": -1}),
    ("restart", {"seed": 2**53}),
    ("restart", {"seed": 1.5}),
    ("restart", {"settings": ["replication"]}),
    ("restart", {"settings": {"replication": {"a": 1}}}),
    ("restart", {"settings": {str(number): 1 for number in range(41)}}),
    ("restart", {"scenario": ""}),
    ("restart", {"scenario": "missing"}),
    ("resync", {"now": True}),
    ("complete", {}),
    ("why", {}),
    ("why", {"operation": -1}),
    ("message", "hello"),
    ("json", {}),
    ("*", {}),
    ("", {}),
    ("__proto__", {}),
    ("server_info", {"x": "y" * 1000}),
]


@pytest.mark.parametrize("message", GARBAGE, ids=lambda message: repr(message)[:50])
def test_garbage_is_refused_and_changes_nothing(
    message: tuple[Any, ...],
    browser: FlaskClient,
    connect: Connect,
    harness: Harness,
    caplog: pytest.LogCaptureFixture,
) -> None:
    """An invalid message gets a short error and has no effect on the room or the connection."""
    browser.get("/")
    socket = connect(browser)
    socket.get_received()
    answer = ask(socket, *message)
    assert answer["ok"] is False
    assert 10 < len(answer["error"]["says"]) < 300
    assert answer["error"]["says"].endswith(".")
    assert socket.get_received() == []
    assert caplog.records == []
    assert all(room.run.event_count == 0 for room in harness.rooms.table.by_key.values())
    assert ask(socket, "press", VALID) == {"ok": True}


def test_refusals_name_the_field(browser: FlaskClient, connect: Connect) -> None:
    """The error for an invalid message names the field and the values it accepts."""
    browser.get("/")
    socket = connect(browser)
    for payload, words in [
        ({}, "field commands is missing"),
        ({"commands": 5}, "field commands"),
        ({"commands": ["x" * 201]}, "at most 200 characters"),
        ({"commands": ["x"], "colour": 1}, "no field colour"),
    ]:
        assert words in ask(socket, "press", payload)["error"]["says"]
    assert "0.05 and 20" in ask(socket, "playback", {"action": "speed", "speed": 99})["error"]["says"]
    assert "'play'" in ask(socket, "playback", {"action": "go"})["error"]["says"]
    assert "field sequence is missing" in ask(socket, "why", {})["error"]["says"]


@pytest.mark.slow
@pytest.mark.parametrize("clicks", tiers.cases([1_000, 10_000], by_day=[1_000]))
def test_thousands_of_clicks(clicks: int, browser: FlaskClient, connect: Connect, harness: Harness) -> None:
    """Commands over the rate limit are refused, and accepted again a second later."""
    browser.get("/")
    socket = connect(browser)
    answers = [ask(socket, "press", VALID)["ok"] for _ in range(clicks)]
    assert answers.count(True) == 100
    harness.clock.now += 1
    assert ask(socket, "press", VALID) == {"ok": True}


def test_a_fault_of_ours_is_answered_and_logged(
    browser: FlaskClient,
    connect: Connect,
    harness: Harness,
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """An exception in a handler is logged and answered, and the connection stays open."""
    browser.get("/")
    socket = connect(browser)

    def broken(connection: str) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr(harness.rooms.actions, "resync", broken)
    answer = ask(socket, "resync", {})
    assert answer["ok"] is False
    assert "Something went wrong" in answer["error"]["says"]
    assert "could not be handled" in caplog.text
    assert ask(socket, "press", VALID) == {"ok": True}


def test_ticking_goes_on_after_a_fault(
    site: flask.Flask,
    browser: FlaskClient,
    connect: Connect,
    harness: Harness,
    caplog: pytest.LogCaptureFixture,
) -> None:
    """A tick that fails to send is logged, and the room's clock keeps running."""
    browser.get("/")
    socket = connect(browser)
    socket.get_received()
    sockets: Sockets = site.extensions["sockets"]
    (room,) = harness.rooms.table.by_key.values()
    assert ask(socket, "press", VALID) == {"ok": True}
    room.run.state["unsendable"] = object()  # type: ignore[index]
    room.tabs[next(iter(room.tabs))].needs_keyframe = True
    harness.clock.now += 0.3
    sockets.tick()
    assert "A tick failed" in caplog.text
    del room.run.state["unsendable"]  # type: ignore[attr-defined]
    harness.clock.now += 0.3
    sockets.tick()
    assert received(socket, "frame")[-1]["now_us"] == pytest.approx(600_000, abs=2)


def test_a_closed_tab_leaves_its_room(browser: FlaskClient, connect: Connect, harness: Harness) -> None:
    """Closing a tab frees its connection slot."""
    browser.get("/")
    for _ in range(3 * harness.rooms.limits.connections_max):
        connect(browser).disconnect()
    assert connect(browser).is_connected()
    assert all(len(room.tabs) == 1 for room in harness.rooms.table.by_key.values())


@pytest.mark.parametrize(
    "text",
    [
        "", "x", "2", "2{}", "2[]", "2[1]", '2[["press"]]', '2["press"', "2" + "[" * 5000, "9[]", "4{}",
        "5", "6", '51-["press",{"_placeholder":true,"num":0}]', '5999-["press"]', "2" + "9" * 150 + "[]",
        "2nan", b"\x00\xff", None, 7, '2["*"]', '2["connect"]', '2["disconnect"]',
    ],
)  # fmt: skip
def test_a_packet_that_cannot_be_read_becomes_one_that_nobody_knows(text: object) -> None:
    """An unreadable packet becomes an unknown message instead of raising inside the socket library."""
    packet = CarefulPacket(encoded_packet=text) if text else CarefulPacket()
    if text:
        assert (packet.packet_type, packet.data, packet.attachment_count) == (2, [""], 0)
