"""Links, exports, scenario files and embedded frames, tested through the server's real routes and sockets."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from collections.abc import Callable, Iterator
from html import unescape
from html.parser import HTMLParser
from pathlib import Path
from typing import Any

import flask
import pytest
from flask.testing import FlaskClient
from flask_socketio import SocketIO, SocketIOTestClient

from server.hosts.api import excerpts
from server.hosts.web import app as web
from server.hosts.web import visitors
from server.hosts.web.app import open_rooms
from server.hosts.web.process import scheduler
from server.hosts.web.stores.store import Store
from server.runs.run.branches import TimedCommand
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.sharing import exchange, exports
from server.runs.sharing import links as sharing
from server.runs.sharing.exchange import FILE_BYTES_MAX
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.checkpoints import Checkpoints
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest
from tests.support.rooms import FakeClock

LINK = "v=1&seed=7&set=fencing:off&do=500:write+x+1;2500:kill+A&end=4000"
LINK_COMMANDS = [TimedCommand(500_000, "write x 1"), TimedCommand(2_500_000, "kill A")]
HOSTILE = '</script><script>alert(1)</script>"><img src=x onerror=alert(2)>'


@pytest.fixture
def rooms() -> Rooms:
    """Return rooms that run real simulations on a clock the test controls."""
    return open_rooms(Store(None), ours(), FakeClock())


@pytest.fixture
def site(rooms: Rooms) -> flask.Flask:
    app = web.create_app(rooms, ours())
    app.testing = True
    return app


@pytest.fixture
def browser(site: flask.Flask) -> FlaskClient:
    return site.test_client()


Connect = Callable[..., SocketIOTestClient]


@pytest.fixture
def connect(site: flask.Flask) -> Iterator[Connect]:
    """Return a function that opens sockets with an HTTP client's cookies or a page's own credentials."""
    socketio: SocketIO = site.extensions["socketio"]
    opened: list[SocketIOTestClient] = []

    def open_socket(browser: FlaskClient | None = None, auth: Any = None) -> SocketIOTestClient:
        socket = socketio.test_client(site, flask_test_client=browser, auth=auth)
        opened.append(socket)
        return socket

    yield open_socket
    for socket in opened:
        if socket.is_connected():
            socket.disconnect()


@pytest.fixture
def tab(browser: FlaskClient, connect: Connect) -> SocketIOTestClient:
    """Return the socket of a visitor who has opened the playground."""
    browser.get("/play")
    return connect(browser)


def ask(socket: SocketIOTestClient, name: str, **payload: object) -> Any:
    return socket.emit(name, payload, callback=True)


def keyframe(socket: SocketIOTestClient) -> Any:
    """Return a tab's current keyframe. It asks for one, because frames sent between requests aren't kept."""
    ask(socket, "resync")
    return [event["args"][0] for event in socket.get_received() if event["name"] == "keyframe"][-1]


def run_of(rooms: Rooms) -> Run:
    """Return the run of the only room."""
    (room,) = rooms.table.by_key.values()
    assert isinstance(room.run, Run)
    return room.run


def let_pass(rooms: Rooms, seconds: float) -> None:
    """Advance the clock in ticks of 50 ms."""
    clock = rooms._clock
    assert isinstance(clock, FakeClock)
    for _ in range(round(seconds / 0.05)):
        clock.now += 0.05
        for _ in rooms.tick():
            pass


# --- links ---------------------------------------------------------------------------------------


def test_a_link_begins_a_new_run_with_its_commands(rooms: Rooms, tab: SocketIOTestClient) -> None:
    """Opening a link starts a new run just before its first fault. The link's commands are its script."""
    let_pass(rooms, 2)
    assert ask(tab, "open", link=LINK) == {"ok": True}
    frame = keyframe(tab)
    assert (frame["start"]["seed"], frame["start"]["settings"]) == (7, {"fencing": False})
    assert (frame["now_us"], frame["playing"]) == (1_500_000, True)
    assert frame["state"]["run"]["modified"] == ["fencing"]
    assert [line["text"] for line in frame["script"]["lines"]] == ["write x 1", "kill A", "wait 1.5s"]
    ask(tab, "playback", action="steady")
    let_pass(rooms, 3)
    assert run_of(rooms).commands == LINK_COMMANDS


def test_a_refused_history_is_no_failure(
    rooms: Rooms, tab: SocketIOTestClient, browser: FlaskClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A history that can't be replayed is refused with an explanation and status 200."""

    def refuse(*_: object) -> None:
        raise CommandRefused("That moment is too long ago.")

    let_pass(rooms, 2)
    monkeypatch.setattr(Checkpoints, "find", refuse)
    answer = browser.get("/history.json")
    assert answer.status_code == 200
    assert answer.json["ok"] is False
    assert answer.json["error"]["says"] == "That moment is too long ago."


def test_the_past_of_a_run_that_is_not_ready_can_be_asked_for_again(
    rooms: Rooms, tab: SocketIOTestClient, browser: FlaskClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The answer says when to ask again. Its status is no error, which browsers would log."""
    let_pass(rooms, 2)
    (room,) = rooms.table.by_key.values()
    with monkeypatch.context() as patch:
        patch.setattr(room.playback, "replay", object())
        early = browser.get("/history.json")
    with monkeypatch.context() as patch:
        patch.setattr(scheduler, "HEAVY_WAITING_MAX", 0)
        busy = browser.get("/history.json")
    assert (early.status_code, early.headers["Retry-After"]) == (202, "1")
    assert (busy.status_code, busy.headers["Retry-After"]) == (202, "5")
    assert "still loading" in early.json["error"]["says"]
    assert "server is busy" in busy.json["error"]["says"]
    assert browser.get("/history.json").json["steps"]


def test_an_excerpt_has_the_steps_around_an_old_moment(
    rooms: Rooms, tab: SocketIOTestClient, browser: FlaskClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They're the run's own steps, with the commands of that time, and lead from the state before them."""
    monkeypatch.setattr(excerpts, "EXCERPT_US_MAX", 4_000_000)
    let_pass(rooms, 2)
    link = "v=1&do=0:load+writes+2/s;4000:kill+C;6000:kill+B;9000:restart+B&end=12000&look=12000"
    assert ask(tab, "open", link=link) == {"ok": True}
    let_pass(rooms, 3)
    whole, part = (browser.get(f"/history.json{query}").get_json() for query in ("", "?at_us=5000000"))
    assert part["span_us"] == [4_000_000, 8_000_000]
    assert part["steps"] == [each for each in whole["steps"] if 4_000_000 < each["at_us"] <= 8_000_000]
    assert [node["state"] for node in part["state"]["nodes"].values()] == ["up", "up", "dead"]
    assert browser.get("/history.json?at_us=99000000").get_json()["span_us"] == [11_000_000, 12_000_000]


def test_a_link_shows_a_moment(rooms: Rooms, tab: SocketIOTestClient, browser: FlaskClient) -> None:
    """A link to a moment opens the run paused there; pressing play continues with the rest of the script."""
    let_pass(rooms, 2)
    keyframe(tab)
    assert ask(tab, "open", link=f"{LINK}&look=2499.5") == {"ok": True}
    let_pass(rooms, 3)
    frame = keyframe(tab)
    assert (frame["now_us"], frame["playing"]) == (2_499_500, False)
    assert [line["done"] for line in frame["script"]["lines"]] == [True, False, False]
    there = Run(scenario=sharing.scenario_of(sharing.read_link(LINK), "again"))
    there.play_script(2_499_500)
    assert frame["state"] == {**there.state, "first_own_write": 1}  # Only a playground's run has that.
    history = browser.get("/history.json").get_json()
    assert [step["sequence"] for step in history["steps"]] == list(range(frame["sequence"] + 1))
    look = ask(tab, "share", look_us=600_000)["link"]
    look = re.sub("&digest=[0-9a-f]{6}", "", look)
    assert look == "v=1&seed=7&set=fencing:off&do=500:write+x+1&end=2499.5&look=600"
    assert "already happened" in ask(tab, "share", look_us=2_499_501)["says"]
    assert ask(tab, "playback", action="play") == {"ok": True}
    let_pass(rooms, 2)
    assert run_of(rooms).commands == LINK_COMMANDS


def test_a_moment_that_is_looked_at_survives_the_server(tmp_path: Path) -> None:
    """A room paused at a linked moment is restored there, even if the server stopped without saving."""
    clock = FakeClock()
    for _ in range(2):
        harness = open_rooms(Store(tmp_path), ours(), clock)
        harness.open("key", "tab")
        if clock.now == FakeClock().now:
            harness.actions.begin("tab", *exchange.open_link(f"{LINK}&look=2s"))
        let_pass(harness, 1)
        (room,) = harness.table.by_key.values()
        assert (room.run.now_us, room.playback.playing) == (2_000_000, False)
        harness.store.close()


@pytest.mark.parametrize(
    ("link", "words"),
    [
        ("", "it's empty"),
        ("v=2&seed=7", "a newer version"),
        (LINK[:-9], "Was the link cut off?"),
        ("v=1&do=0:explode&end=0", "There is no command 'explode'"),
        ("v=1&set=nodes:99", "nodes"),
        ("v=1&" + "x" * 4_500, "the limit is 4,000"),
        ("v=1&" + "x" * 9_000, "The field link can have at most 8000 characters."),
    ],
)
def test_a_bad_link_leaves_the_run_as_it_was(
    rooms: Rooms, tab: SocketIOTestClient, link: str, words: str
) -> None:
    """An invalid link is refused with an explanation and leaves the run unchanged."""
    let_pass(rooms, 2)
    before = run_of(rooms)
    answer = ask(tab, "open", link=link)
    assert answer["ok"] is False
    assert words in answer["error"]["says"]
    assert run_of(rooms) is before


def test_what_is_shared_is_the_run_as_it_is(rooms: Rooms, tab: SocketIOTestClient) -> None:
    """A shared link includes the script's and the visitor's commands, and replays to the same trace."""
    assert ask(tab, "open", link=f"{LINK}&look=2s")["ok"]
    let_pass(rooms, 1)
    assert ask(tab, "playback", action="play")["ok"]
    assert ask(tab, "press", commands=["write y 2 by 2"])["ok"]
    let_pass(rooms, 10)
    answer = ask(tab, "share")
    assert "fencing off" in answer["says"]
    shared = sharing.read_link(answer["link"])
    assert [each.text for each in shared.commands] == ["write x 1", "write y 2 by 2", "kill A"]
    again = Run(scenario=sharing.scenario_of(shared, "again"))
    again.play_script()
    run = run_of(rooms)
    run.advance(shared.end_us)
    assert again.simulation.trace_sha256() == run.simulation.trace_sha256()


@pytest.mark.slow
def test_a_run_that_fits_into_no_link_says_so(rooms: Rooms, tab: SocketIOTestClient) -> None:
    """Sharing a run that's too long for a link suggests a scenario file instead."""
    for number in range(90):
        for client in range(1, 3):
            assert ask(
                tab,
                "press",
                commands=[f"write somewhat-long-{number} a-rather-long-value-{number} by {client}"],
            )
        let_pass(rooms, 2)
    answer = ask(tab, "share")
    assert answer["ok"] is True
    assert "link" not in answer
    assert "Use a scenario file instead" in answer["says"]


def test_what_was_brought_can_be_begun_again(rooms: Rooms, tab: SocketIOTestClient) -> None:
    """Restarting a run that was opened from a link replays the link; without one, the restart is refused."""
    answer = ask(tab, "restart", scenario="own")
    assert answer["error"]["says"] == "This run wasn't started from your own scenario file."
    assert ask(tab, "open", link=LINK)["ok"]
    assert keyframe(tab)["start"]["scenario"] == "own"
    let_pass(rooms, 3)
    assert ask(tab, "restart", scenario="own") == {"ok": True}
    frame = keyframe(tab)
    assert (frame["now_us"], frame["start"]["seed"]) == (0, 7)
    assert frame["script"]["lines"][0]["done"] is False


def test_a_run_from_a_link_survives_the_server(tmp_path: Path) -> None:
    """A run opened from a link is restored after a server restart, including its script."""
    clock = FakeClock()

    def reopened() -> Rooms:
        return open_rooms(Store(tmp_path), ours(), clock)

    first = reopened()
    first.open("key", "tab")
    first.actions.begin("tab", *exchange.open_link(LINK))
    first.actions.playback("tab", PlaybackRequest(action="steady"))
    let_pass(first, 3)
    trace = run_of(first).simulation.trace_sha256()
    first.save()
    first.store.close()
    second = reopened()
    second.open("key", "tab")
    let_pass(second, 0.1)
    assert run_of(second).simulation.trace_sha256() == trace
    assert run_of(second).commands == LINK_COMMANDS


# --- files ---------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", exports.KINDS)
def test_the_room_is_taken_away_as_a_file(
    rooms: Rooms, browser: FlaskClient, tab: SocketIOTestClient, name: str
) -> None:
    """Each export of the room's run is served as a download that isn't cached."""
    assert ask(tab, "open", link=LINK)["ok"]
    let_pass(rooms, 4)
    response = browser.get(f"/export/{name}")
    assert response.status_code == 200
    assert response.headers["Content-Disposition"] == f'attachment; filename="follow-the-leader-{name}"'
    assert response.headers["Cache-Control"] == "no-store"
    assert response.text == "".join(exports.export(run_of(rooms), name)[1])


def test_the_scenario_file_plays_what_the_room_played(
    rooms: Rooms, browser: FlaskClient, tab: SocketIOTestClient
) -> None:
    """An exported scenario file replays to the same trace as the room's run."""
    assert ask(tab, "open", link=LINK)["ok"]
    let_pass(rooms, 1.7)
    assert ask(tab, "press", commands=["partition A | B C"])["ok"]
    let_pass(rooms, 6)
    again = Run(scenario=read_scenario(browser.get("/export/scenario.yaml").text, "a test"))
    again.play_script()
    run = run_of(rooms)
    run.advance(again.now_us)
    assert again.simulation.trace_sha256() == run.simulation.trace_sha256()


def test_without_a_room_there_is_no_file(browser: FlaskClient, rooms: Rooms, connect: Connect) -> None:
    """An export is refused with an explanation if no room is open or the format is unknown."""
    for path in ("/export/trace.json", "/export/replay.html"):
        answer = browser.get(path)
        assert answer.status_code == 409
        assert "Open the playground first" in answer.json["error"]["says"]
    browser.get("/play")
    assert "isn't open in any tab" in browser.get("/export/trace.json").json["error"]["says"]
    connect(browser)
    assert "There is no export called nonsense" in browser.get("/export/nonsense").json["error"]["says"]


def bring(browser: FlaskClient, body: bytes | str) -> Any:
    """Upload a scenario file and return the response."""
    return browser.post("/scenario", data=body, content_type="application/yaml")


def test_a_scenario_file_begins_a_new_run(
    rooms: Rooms, browser: FlaskClient, tab: SocketIOTestClient
) -> None:
    """Uploading a scenario file starts a new run with the file's seed, title and settings."""
    let_pass(rooms, 2)
    text = "title: 'Mine: ü'\nseed: 99\nsettings: {nodes: 5}\nscript: [wait 1s, write x 1, wait 2s]"
    assert bring(browser, text).json == {"ok": True}
    frame = keyframe(tab)
    assert (frame["start"]["seed"], frame["script"]["title"]) == (99, "Mine: ü")
    assert list(frame["state"]["nodes"]) == list("ABCDE")
    # Some editors start a file with a byte order mark.
    assert bring(browser, b"\xef\xbb\xbfseed: 5").json == {"ok": True}, (
        "with the mark that some editors write"
    )
    assert keyframe(tab)["start"]["seed"] == 5


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be"])
def test_a_scenario_file_may_be_in_utf_16(
    browser: FlaskClient, tab: SocketIOTestClient, encoding: str
) -> None:
    """A file as Windows saves it starts a run, if it has its byte order mark."""
    text = "\ufefftitle: Grüße 日本\r\nseed: 99\r\nscript: [write x 1, wait 2s]\r\n"
    assert bring(browser, text.encode(encoding)).json == {"ok": True}
    frame = keyframe(tab)
    assert (frame["start"]["seed"], frame["script"]["title"]) == (99, "Grüße 日本")


@pytest.mark.parametrize(
    ("body", "words"),
    [
        (b"script: [kil A]", "There is no command 'kil'. Did you mean kill?"),
        (b"seed: [", "this isn't valid YAML"),
        (b"\xff\xfe\x00", "isn't a text file in UTF-8"),
        ("title: Größe".encode("cp1252"), "Save the file as UTF-8"),
        (b"\x00" * 100, "this isn't"),
        (b"[" * 100_000, "nested too deeply"),
        (b"seed: 0x" + b"f" * 5_000, "seed: a whole number"),
        (b"x" * (FILE_BYTES_MAX + 1), "larger than 200 KiB"),
        (b"", "a scenario is a mapping"),
        (b"title: !!python/object/apply:os.system ['true']", "this isn't valid YAML"),
    ],
    ids=lambda value: repr(value)[:30],
)
def test_a_bad_file_leaves_the_run_as_it_was(
    rooms: Rooms, browser: FlaskClient, tab: SocketIOTestClient, body: bytes, words: str
) -> None:
    """An invalid scenario file is refused with an explanation and leaves the run unchanged."""
    before = run_of(rooms)
    answer = bring(browser, body).json
    assert answer["ok"] is False
    assert words in answer["error"]["says"]
    assert len(answer["error"]["says"]) < 600
    assert run_of(rooms) is before


def test_a_huge_file_is_not_even_read(rooms: Rooms, browser: FlaskClient, tab: SocketIOTestClient) -> None:
    """A 5 MB scenario file is rejected with status 413, and other routes keep their smaller limit."""
    before = run_of(rooms)
    answer = bring(browser, b"x" * 5_000_000)
    assert answer.status_code == 413
    assert "larger than 200 KiB" in answer.get_json()["error"]["says"]
    assert browser.post("/play", data=b"x" * 100_000).status_code == 413
    assert run_of(rooms) is before


def test_another_site_cannot_begin_a_run(site: flask.Flask, rooms: Rooms, tab: SocketIOTestClient) -> None:
    """A client without the room's cookie can't start a run in it."""
    before = run_of(rooms)
    assert "doesn't know this room" in bring(site.test_client(), "seed: 5").json["error"]["says"]
    assert run_of(rooms) is before


# --- a recording ---------------------------------------------------------------------------------


class Parts(HTMLParser):
    """The scripts, styles and Content-Security-Policy of an HTML page."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.scripts: list[tuple[dict[str, str | None], str]] = []
        self.styles: list[str] = []
        self.policy = ""
        self.inside: str | None = None
        self.feed(html)

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        values = dict(attributes)
        if tag == "script":
            self.scripts.append((values, ""))
        if tag == "meta" and values.get("http-equiv") == "Content-Security-Policy":
            self.policy = values["content"] or ""
        assert not [name for name in values if name.startswith("on")], values
        self.inside = tag if tag in ("script", "style") else None

    def handle_endtag(self, tag: str) -> None:
        self.inside = None

    def handle_data(self, data: str) -> None:
        if self.inside == "script":
            attributes, text = self.scripts[-1]
            self.scripts[-1] = (attributes, text + data)
        elif self.inside == "style":
            self.styles.append(data)


def digest(text: str) -> str:
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"


@pytest.fixture
def replay(rooms: Rooms, browser: FlaskClient, tab: SocketIOTestClient) -> str:
    """Return the recording of a run whose title contains hostile markup."""
    text = f"title: {json.dumps(HOSTILE)}\nseed: 7\nscript: [wait 500ms, write x 1, wait 2s, kill A, wait 8s]"
    assert bring(browser, text).json == {"ok": True}
    let_pass(rooms, 6)
    response = browser.get("/export/replay.html")
    assert response.headers["Content-Disposition"].startswith("attachment")
    return response.text


def test_a_recording_is_one_file_that_asks_for_nothing(replay: str) -> None:
    """A recording is a self-contained HTML file whose policy allows only its own scripts and styles."""
    parts = Parts(replay)
    kinds = [attributes.get("type") for attributes, _ in parts.scripts]
    assert kinds == ["application/json", "module"]
    assert all("src" not in attributes for attributes, _ in parts.scripts)
    for _, text in parts.scripts[1:]:
        assert digest(text) in parts.policy
    assert digest("".join(parts.styles)) in parts.policy
    assert parts.policy.startswith("default-src 'none';")
    assert "unsafe" not in parts.policy
    assert not re.search(r'(?:src|href)\s*=\s*"(?!data:|#)', replay.split("<body", 1)[1])
    script, styles = parts.scripts[1][1], "".join(parts.styles)
    assert "socket.io" not in script
    assert "import.meta" not in script
    assert not re.search(r"@import|url\((?!data:|#)", styles)
    assert styles.count("url(data:font/woff2") == 2


def test_a_recording_holds_the_run(replay: str, rooms: Rooms) -> None:
    """A recording contains every step of the run, along with its title, time and link."""
    (room,) = rooms.table.by_key.values()
    recording = json.loads(Parts(replay).scripts[0][1])
    assert [step["sequence"] for step in recording["steps"]] == list(range(room.run.event_count))
    assert recording["state"]["nodes"] == {}
    assert recording["now_us"] == room.run.now_us
    assert recording["title"] == HOSTILE
    assert sharing.read_link(recording["link"]).seed == 7


def test_nothing_breaks_out_of_a_recording(replay: str) -> None:
    """Markup in a run's title is escaped everywhere in the recording."""
    assert "<script>alert" not in replay
    assert "<img src=x" not in replay
    assert unescape(re.search(r"<title>(.*?)</title>", replay)[1]).startswith(HOSTILE)  # type: ignore[index]


# --- frames --------------------------------------------------------------------------------------


def token_of(page: str) -> str:
    found = re.search(r'data-room="([^"]+)"', page)
    assert found is not None
    return found[1]


def test_only_the_frame_may_be_framed(browser: FlaskClient) -> None:
    """Only the embed page can be framed by other sites; it sets no cookie and isn't cached."""
    response = browser.get(f"/embed?{LINK}")
    assert "frame-ancestors" not in response.headers["Content-Security-Policy"]
    assert "script-src 'self';" in response.headers["Content-Security-Policy"]
    assert "Set-Cookie" not in response.headers
    assert response.headers["Cache-Control"] == "no-store"
    for path in ("/", "/play", "/healthz", "/nowhere", "/export/trace.json"):
        assert "frame-ancestors 'none'" in browser.get(path).headers["Content-Security-Policy"]


def test_a_frame_carries_its_link_and_no_markup(browser: FlaskClient) -> None:
    """The embed page escapes the link in its address and ignores unknown themes."""
    page = browser.get(f"/embed?{LINK}&theme=dark").text
    assert f'data-link="{LINK.replace("&", "&amp;")}"' in page
    assert 'data-theme="dark"' in page
    assert "data-theme" not in browser.get("/embed?theme=evil").text
    for path in ('/embed?v=1"><script>alert(1)</script>', '/embed/"><script>alert(1)</script>'):
        assert "<script>alert" not in browser.get(path).text
    assert 'data-scenario="async-loss"' in browser.get("/embed/async-loss").text


def test_a_lesson_in_a_frame(browser: FlaskClient, connect: Connect) -> None:
    """An embedded lesson can be framed by any site, sets no cookie and gets its own room."""
    response = browser.get("/embed/lost-after-ok/bet?theme=light")
    assert "frame-ancestors" not in response.headers["Content-Security-Policy"]
    assert response.headers["Cross-Origin-Resource-Policy"] == "cross-origin"
    assert "Set-Cookie" not in response.headers
    assert response.headers["Cache-Control"] == "no-store"
    assert 'data-lesson="lost-after-ok"' in response.text
    assert 'data-step="bet" data-next' in response.text
    assert 'data-theme="light"' in response.text
    assert 'class="top"' not in response.text
    frame = connect(None, auth={"room": token_of(response.text)})
    assert ask(frame, "lesson", action="open", lesson="lost-after-ok", step="bet")["ok"]
    assert keyframe(frame)["lesson"]["step"] == "bet"
    later = browser.get("/embed/lost-after-ok/bet?step=fix").text
    assert 'data-step="fix" data-next' in later, "a frame that is loaded anew is where its learner was"
    assert 'data-lesson="keep-consistent"' in browser.get("/embed/keep-consistent").text
    both = browser.get("/embed/old-leader-returns").text
    assert 'data-lesson="old-leader-returns"' in both, "the lesson, where a scenario is called the same"


def test_a_frame_of_what_is_not_there(browser: FlaskClient) -> None:
    """Embedding an unknown lesson, step or scenario returns a 404 page that can be read in the frame."""
    for path, says in {
        "/embed/gone": "There's no lesson or scenario called gone here.",
        "/embed/lag/gone": "The lesson lag has no step called gone.",
        "/embed/async-loss/gone": "There's no lesson called async-loss here, and a scenario has no steps.",
        "/embed/<b>": "There's no lesson or scenario called &lt;b&gt; here.",
    }.items():
        response = browser.get(path)
        assert response.status_code == 404
        assert says.replace("'", "&#39;") in response.text
        assert all('target="_blank"' in link for link in re.findall(r"<a (?!class=.skip).*?>", response.text))
        assert "<header" not in response.text
        assert "<script" not in response.text
        assert "frame-ancestors" not in response.headers["Content-Security-Policy"]


def test_a_page_that_is_not_there_leads_on(browser: FlaskClient) -> None:
    """A 404 page keeps the site's header and theme, links to other pages and needs no JavaScript."""
    browser.set_cookie("theme", "dark")
    for path, says in {
        "/nothing": "Page not found.",
        "/lessons/gone": "There is no lesson called gone here.",
        "/interview/gone": "There is no question called gone here.",
        "/challenges/<b>": "There is no challenge called &lt;b&gt; here.",
    }.items():
        response = browser.get(path)
        assert response.status_code == 404
        header, main = response.text.split("<main")
        assert '<header class="top">' in header
        assert 'data-theme="dark"' in header
        assert f"<h1>{says}</h1>" in main
        for way in ("/lessons", "/interview", "/play"):
            assert f'<a href="{way}">' in main
        assert not re.search(r"https?://(?!www\.w3\.org/2000/svg)", response.text)
        assert re.findall(r"<script.*/(.*)\"", response.text) == ["header.js"]  # It opens the search.
    assert browser.get("/lessons/gone.json").json == {
        "ok": False,
        "error": {"says": "There is no lesson called gone.json here."},
    }


def test_a_frame_has_a_room_of_its_own(
    rooms: Rooms, browser: FlaskClient, connect: Connect, tab: SocketIOTestClient
) -> None:
    """Each embedded frame gets its own room, even if the browser also sends the visitor's cookie."""
    first, second = (token_of(browser.get("/embed").text) for _ in range(2))
    assert first != second
    frame = connect(browser, auth={"room": first})
    assert rooms.count() == 2
    assert ask(frame, "open", link="v=1&seed=4242")["ok"]
    assert keyframe(frame)["start"]["seed"] == 4242
    assert keyframe(tab)["start"]["seed"] != 4242
    assert ask(tab, "share")["link"] != ask(frame, "share")["link"]


def test_a_frame_says_its_token_and_no_other_is_taken(
    site: flask.Flask, rooms: Rooms, browser: FlaskClient, connect: Connect
) -> None:
    """A forged frame token is refused even with a valid cookie, and a frame's history requires its token."""
    browser.get("/play")
    for forged in ("", "x", "a" * 43 + "." + "b" * 43, "ü.ü"):
        assert not connect(browser, auth={"room": forged}).is_connected()
    assert connect(browser, auth={"room": 17}).is_connected(), "not a token at all: the cookie counts"
    token = token_of(browser.get("/embed").text)
    frame = connect(None, auth={"room": token})
    assert ask(frame, "open", link="v=1&seed=4242")["ok"]
    stranger = site.test_client()
    assert stranger.get("/history.json").status_code == 409
    history = stranger.get("/history.json", headers={visitors.TOKEN_HEADER: token})
    assert history.json["state"]["run"]["seed"] == 4242
