"""Tests of the real server process: startup, playback, malformed input, saved rooms and shutdown."""

from __future__ import annotations

import json
import os
import re
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from itertools import islice
from pathlib import Path
from shutil import copy, copytree

import pytest
import requests
import websocket

from server.hosts.real_servers.links import free_ports
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.memory import BLOCK_BYTES, INTERPRETER_BYTES, PROGRAM_BYTES
from server.teaching.rooms.ticker import TICK_SECONDS
from tests.support import tiers
from tests.support.serving import ROOT, Server, patched
from tests.support.tabs import Tab, visit

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def server(bare: Path) -> Iterator[Server]:
    """Start one server, shared by the tests in this file that don't stop it."""
    with Server(cwd=bare) as server:
        yield server


@pytest.fixture(scope="module")
def bare(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a checkout without lessons, whose server starts in a third of the time."""
    return bare_checkout(tmp_path_factory.mktemp("bare"))


def bare_checkout(folder: Path) -> Path:
    for name in ("server", "templates", "static"):
        copytree(ROOT / name, folder / name)
    copy(ROOT / "pyproject.toml", folder)
    (folder / "lessons/scenes").mkdir(parents=True)
    copy(ROOT / "lessons/scenes/00-living-cluster.yaml", folder / "lessons/scenes")
    return folder


def is_well(server: Server) -> bool:
    """Return whether the server is healthy; fail if it has printed errors since the last call."""
    is_alive = requests.get(f"{server.url}healthz", timeout=60).json()["ok"]
    complaints = [server.errors.pop(0) for _ in range(len(server.errors))]
    assert "".join(complaints) == ""
    return is_alive is True


@pytest.mark.smoke
def test_a_command_is_carried_out_and_seen_in_the_other_tab(server: Server) -> None:
    """A command from one tab shows up in the visitor's other tab; a misspelt one returns an error."""
    cookie = visit(server)
    with Tab(server, cookie) as first, Tab(server, cookie) as second:
        keyframe = first.event("keyframe")
        assert list(keyframe["state"]["nodes"]) == ["A", "B", "C"]
        assert second.event("keyframe")["number"] == 1
        assert first.ask("press", {"commands": ["write x 1"]}) == {"ok": True}
        second.until(lambda text: '"command.accepted"' in text)
        answer = first.ask("press", {"commands": ["kill the leeder"]})
        assert answer["ok"] is False
        assert answer["error"]["says"]
    assert is_well(server)


def test_virtual_time_keeps_pace(server: Server) -> None:
    """Frames arrive without gaps, and virtual time keeps pace with real time.

    Both bounds hold however busy the machine is: a late frame covers more time, and never less."""
    with Tab(server, visit(server)) as tab:
        tab.event("keyframe")
        for action in ("steady", "pause"):  # Key moments would pass more slowly.
            assert tab.ask("playback", {"action": action}) == {"ok": True}
        assert tab.ask("resync", {}) == {"ok": True}
        start = tab.event("keyframe")
        tab.waiting.clear()
        began = time.monotonic()
        assert tab.ask("playback", {"action": "play"}) == {"ok": True}
        frames = [tab.event("frame") for _ in range(20)]
        passed_seconds = time.monotonic() - began
        assert [frame["number"] - frames[0]["number"] for frame in frames] == list(range(20))
        played_seconds = (frames[-1]["now_us"] - start["now_us"]) / 1_000_000
        assert 12 * TICK_SECONDS <= played_seconds <= passed_seconds + RoomLimits().catch_up_seconds


def test_without_a_cookie_the_visitor_is_told_to_reload(server: Server) -> None:
    """A visitor whose cookie is missing or unknown is told to reload the page."""
    with Tab(server) as tab:
        assert "Reload the page" in tab.event("room.closed")["says"]
    with Tab(server, "room=" + "a" * 86) as tab:
        assert "Reload the page" in tab.event("room.closed")["says"]
    assert is_well(server)


PACKETS: list[str | bytes] = [
    "", "9", "x", "4", "4x", "42", "42{}", "42[]", "42[1]", '42[["press"]]', '42["press"',
    "42" + "[" * 5_000, "49", "44{}", "45", "451-[]", '451-["press",{"_placeholder":true,"num":0}]',
    '459999-["x"]', "46", "42" + "9" * 150 + '["press"]', "43", "4399[]", "43-1[]", "1", "5", "6", "0{}",
    "40/admin,", "41/admin,", "40{}", '42/admin,["press"]', b"", b"\x00", b"\xff" * 100, b"4\x00", "42\x00",
    '42["*",{}]', '42["connect"]', '42["end"]', '42["press",{"commands":["\\ud800"]}]', '42["press",NaN]',
    "😀" * 100,
]  # fmt: skip


@pytest.mark.parametrize("packet", PACKETS, ids=lambda packet: repr(packet)[:40])
def test_garbage_leaves_no_trace(server: Server, packet: str | bytes) -> None:
    """A malformed packet doesn't disturb the visitor's other tab or cause any error output."""
    cookie = visit(server)
    with Tab(server, cookie) as good, Tab(server, cookie) as bad:
        good.event("keyframe")
        bad.event("keyframe")
        if isinstance(packet, bytes):
            bad.socket.send_binary(packet)
        else:
            bad.socket.send(packet)
        answer = good.ask("playback", {"action": "pause"})
        assert answer == {"ok": True}
    assert is_well(server)


@pytest.mark.parametrize("size", [60_000, 70_000, 5_000_000])
def test_huge_messages_are_refused(server: Server, size: int) -> None:
    """The server survives huge messages. The schema rejects those below 64 KiB, the socket larger ones."""
    cookie = visit(server)
    with Tab(server, cookie) as tab:
        tab.event("keyframe")
        message = json.dumps(["press", {"commands": ["x" * size]}])
        if size < 64 * 1024:
            tab.socket.send(f"421{message}")
            assert "at most 200 characters" in tab.until(lambda text: text.startswith("431"))
        else:
            with pytest.raises((websocket.WebSocketException, OSError)):  # noqa: PT012
                tab.socket.send(f"421{message}")
                while tab.socket.recv() != "":
                    pass
                raise websocket.WebSocketConnectionClosedException
    assert is_well(server)


def test_an_address_that_is_too_long_gets_a_sentence(server: Server) -> None:
    answer = requests.get(f"{server.url}play?do={'x' * 8_200}", timeout=60)
    assert (answer.status_code, answer.text.startswith("This address is too long.")) == (414, True)


def test_http_garbage_leaves_no_trace(server: Server) -> None:
    """The server refuses foreign origins and survives malformed HTTP without any error output."""
    polling = f"{server.url}socket.io/?EIO=4&transport=polling"
    session = re.search(r'"sid":"([^"]+)"', requests.get(polling, timeout=60).text)[1]  # type: ignore[index]
    for url, body in [
        (polling, b"garbage"),
        (f"{polling}&sid=nobody", b"40"),
        (f"{polling}&sid={session}", b"\xff\xfe"),
        (f"{polling}&sid={session}", b"\x1e".join([b"42[]"] * 1_000)),
        (f"{polling}&sid={session}", b"x" * 100_000),
        (f"{server.url}socket.io/?EIO=3&transport=polling", b""),
        (f"{server.url}socket.io/?EIO=4&transport=pigeon", b""),
        (f"{server.url}play", b"x" * 100_000),
    ]:
        assert requests.post(url, data=body, timeout=60).status_code in (200, 400, 405, 413)
    foreign = requests.get(polling, headers={"Origin": "http://elsewhere.test"}, timeout=60)
    assert foreign.status_code == 400
    upgrade = {
        "Connection": "Upgrade",
        "Upgrade": "websocket",
        "Origin": "http://elsewhere.test",
        "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA==",
        "Sec-WebSocket-Version": "13",
        "Cookie": visit(server),
    }
    foreign = requests.get(polling.replace("polling", "websocket"), headers=upgrade, timeout=60)
    assert foreign.status_code == 400
    encrypted = requests.get(
        polling, headers={"Origin": server.url.replace("http", "https").strip("/")}, timeout=60
    )
    assert encrypted.status_code == 200, "behind a proxy that doesn't say how it was asked"
    host, port = server.url.removeprefix("http://").strip("/").split(":")
    for bytes_sent in (b"\x16\x03\x01\x00", b"GET / HTTP/1.1\r\nHost: x", b"NONSENSE\r\n\r\n"):
        with socket.create_connection((host, int(port)), timeout=60) as raw:
            raw.sendall(bytes_sent)
    assert is_well(server)


SLOW_REFILL = """
from server.hosts.web.process import scheduler

scheduler.MESSAGES = scheduler.Pace(scheduler.MESSAGES.burst, 1)
rooms.limits = replace(rooms.limits, requests_per_second=0.5)
"""
"""A server with the usual bursts, but with rates that even a busy machine exceeds."""


def test_a_tab_that_never_stops_asking_is_disconnected(bare: Path) -> None:
    """A tab that floods the server is refused at first, then disconnected with a reason. Other visitors
    aren't affected."""
    answers: list[str] = []
    with (
        Server(cwd=bare, program=patched(SLOW_REFILL)) as server,
        Tab(server, visit(server)) as fast,
        Tab(server, visit(server)) as calm,
    ):
        calm.event("keyframe")
        fast.event("keyframe")
        with pytest.raises((websocket.WebSocketException, OSError)):  # noqa: PT012
            for number in range(20_000):
                fast.socket.send(f'42{number}["playback",{{"action":"pause"}}]')
                if number % 100 == 99:
                    answers += [fast.until(lambda text: text.startswith("43")) for _ in range(100)]
                    calm.socket.send("3")  # On a slow machine, the flood outlasts the server's ping.
        assert "far too many requests" in fast.event("room.closed")["says"]
        assert calm.ask("playback", {"action": "pause"}) == {"ok": True}
        assert is_well(server)
    accepted = sum('"ok":true' in answer for answer in answers)
    assert 100 <= accepted < len(answers)
    refused = [answer for answer in answers if '"ok":true' not in answer]
    assert all("too fast" in answer for answer in refused)


def test_a_client_that_does_not_read_slows_nobody(server: Server) -> None:
    """A tab that stops reading doesn't hold up the visitor's other tab."""
    cookie = visit(server)
    with Tab(server, cookie) as stuck, Tab(server, cookie) as quick:
        quick.event("keyframe")
        assert quick.ask("playback", {"action": "speed", "speed": 20}) == {"ok": True}
        before = quick.event("frame")["now_us"]
        while quick.event("frame")["now_us"] - before < 40_000_000:
            pass
        assert quick.ask("playback", {"action": "pause"}) == {"ok": True}
        assert stuck.socket.connected
    assert is_well(server)


def test_more_connections_than_open_files_end_nothing(bare: Path) -> None:
    """When connections run out, idle ones are closed: new requests are served and open tabs keep working."""
    with Server(cwd=bare, files=100) as server, ExitStack() as crowd, Tab(server, visit(server)) as tab:
        tab.event("keyframe")
        host, port = server.url.removeprefix("http://").strip("/").split(":")
        for _ in range(150):
            crowd.enter_context(socket.create_connection((host, int(port)), timeout=60))
        assert requests.get(f"{server.url}healthz", timeout=60).json()["ok"]
        assert tab.ask("playback", {"action": "pause"}) == {"ok": True}
        warnings = "".join(server.errors)
        server.errors.clear()
    assert "can open only 100 files" in warnings
    assert "all connections are in use" in warnings
    assert "Traceback" not in warnings


# --- startup and shutdown ------------------------------------------------------------------------


@pytest.mark.parametrize("how", tiers.cases([signal.SIGINT, signal.SIGTERM], by_day=[signal.SIGINT]))
def test_it_ends_quietly_when_asked(bare: Path, how: signal.Signals) -> None:
    """Ctrl-C and SIGTERM stop the server with exit code 0 and no error output, even with a tab open."""
    server = Server(cwd=bare)
    with server, Tab(server, visit(server)) as tab:
        tab.event("keyframe")
        assert server.end(how) == 0
        assert server.errors == []


BUSY = """
from server import __main__ as program
from server.hosts.web import serve

catch_signals = serve.catch_signals

def work():
    print("busy", flush=True)
    while True:
        pass

def start_work_and_catch_signals(is_stored):
    import eventlet
    eventlet.spawn(work)
    return catch_signals(is_stored)

serve.catch_signals = start_work_and_catch_signals
program.main()
"""


def test_it_ends_when_asked_although_it_is_busy(bare: Path) -> None:
    """SIGTERM stops the server even while a run is stuck in a busy loop."""
    server = Server(cwd=bare, program=("-c", BUSY))
    with server:
        assert server.says() == "busy\n"
        assert server.end(signal.SIGTERM) == 0
        assert server.errors == []


@pytest.mark.parametrize("is_stored", [False, True])
def test_a_busy_server_says_that_its_rooms_are_saved_only_if_they_are(
    bare: Path, tmp_path: Path, is_stored: bool
) -> None:
    """A second Ctrl-C ends it by the same way."""
    with Server(tmp_path if is_stored else ":memory:", cwd=bare, program=("-c", BUSY)) as server:
        assert server.says() == "busy\n"
        server.send(signal.SIGINT)
        said = server.says() + server.says()
        assert said == f"\nServer stopped while it was still busy.{' Its rooms are saved.' * is_stored}\n"
        server.end(signal.SIGINT)


SLOW_START = """
import os
from server import __main__ as program
from server.hosts.web.stores import sqlite

migrate = sqlite.Sqlite._migrate

def migrate_slowly(database, read=os.read):
    print("migrating", flush=True)
    read(os.open(os.environ["GATE"], os.O_RDONLY), 1)  # Like SQLite, this stops the event loop.
    migrate(database)

sqlite.Sqlite._migrate = migrate_slowly
program.main()
"""


def test_it_takes_no_connection_until_it_tells_systemd_that_it_is_ready(
    bare: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    """During a slow migration, a proxy is refused at once, and the watchdog hears from the server."""
    folder = tmp_path_factory.mktemp("n")
    os.mkfifo(folder / "gate")
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd, ExitStack() as cleanup:
        port = next(free_ports(cleanup))
        systemd.bind(str(folder / "socket"))
        systemd.settimeout(60)
        heard = iter(lambda: systemd.recv(100), None)
        env = {
            "NOTIFY_SOCKET": str(folder / "socket"),
            "WATCHDOG_USEC": "2000000",
            "GATE": str(folder / "gate"),
        }
        server = Server(env=env, cwd=bare, port=port, program=("-c", SLOW_START))
        cleanup.callback(server.end)
        assert server.says() == "migrating\n"
        assert set(islice(heard, 14)) == {b"WATCHDOG=1"}  # That's more than a socket can have queued.
        with pytest.raises(ConnectionRefusedError):
            socket.create_connection(("127.0.0.1", port), 10)
        (folder / "gate").write_text("x")
        assert b"READY=1" in heard
        assert requests.get(f"http://127.0.0.1:{port}/healthz", timeout=30).json()["database"] == "ok"
        server.send(signal.SIGTERM)
        assert b"STOPPING=1" in heard


def test_a_request_that_has_begun_is_answered_before_the_server_stops(bare: Path) -> None:
    """After SIGTERM the port is closed at once, but an upload that was half sent still gets its answer."""
    with Server(cwd=bare) as server, ThreadPoolExecutor(1) as pool:
        place = ("127.0.0.1", int(server.url.split(":")[2].strip("/")))
        body = b"title: Mine\nscript: [write x 1]\n"
        head = f"POST /scenario HTTP/1.1\r\nHost: here\r\nCookie: {visit(server)}\r\nExpect: 100-continue\r\n"
        with socket.create_connection(place, 10) as upload:
            upload.sendall(f"{head}Content-Length: {len(body)}\r\n\r\n".encode())
            assert upload.recv(1000).startswith(b"HTTP/1.1 100")
            ended = pool.submit(server.end)
            with suppress(ConnectionRefusedError, ConnectionResetError):
                while True:
                    socket.create_connection(place, 10).close()
            upload.sendall(body)
            assert upload.recv(1000).startswith(b"HTTP/1.1 ")
        assert ended.result() == 0


@pytest.mark.smoke
@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
def test_a_room_outlives_the_server(bare: Path, tmp_path: Path, how: signal.Signals) -> None:
    """A room survives a clean shutdown and a crash: the same cookie brings back the same state."""
    first = Server(tmp_path, cwd=bare)
    first.__enter__()
    cookie = visit(first)
    with Tab(first, cookie) as tab:
        tab.event("keyframe")
        assert tab.ask("restart", {"seed": 7, "settings": {"replication": "sync"}}) == {"ok": True}
        tab.event("keyframe")
        assert tab.ask("press", {"commands": ["write x 1"]}) == {"ok": True}
        assert tab.ask("playback", {"action": "speed", "speed": 20}) == {"ok": True}
        tab.until(lambda text: '"operation.ended"' in text)
        assert tab.ask("playback", {"action": "pause"}) == {"ok": True}
        assert tab.ask("resync", {}) == {"ok": True}
        before = tab.event("keyframe")
        first.end(how)
    with Server(tmp_path, cwd=bare) as second, Tab(second, cookie) as tab:
        after = tab.event("keyframe")
        assert after["state"] == before["state"]
        assert (after["now_us"], after["sequence"]) == (before["now_us"], before["sequence"])
        assert (after["playing"], after["speed"], after["start"]) == (False, 20, before["start"])


def run_command(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "server", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=60, check=False)


def test_it_restarts_when_its_code_changes(tmp_path: Path) -> None:
    """With `--dev`, a changed template, preset or Python file shows up, and a typo doesn't end it."""
    bare_checkout(tmp_path)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with Server(cwd=tmp_path, port=port, flags=["--dev"]) as server:

        def change(name: str, old: str, new: str) -> None:
            file = tmp_path / name
            assert old in file.read_text("utf-8")
            file.write_text(file.read_text("utf-8").replace(old, new), "utf-8")

        def until(is_there: Callable[[], bool]) -> None:
            deadline = time.monotonic() + 120
            while True:
                assert time.monotonic() < deadline, "the change never showed"
                with suppress(requests.RequestException):  # It's restarting.
                    if is_there():
                        return
                time.sleep(0.05)

        change("templates/missing.html", "<h1>", "<h1>Changed: ")
        until(lambda: "<h1>Changed: " in requests.get(f"{server.url}nowhere", timeout=60).text)
        change("server/simulator/systems/postgresql.toml", 'about = "', 'about = "Changed: ')
        until(lambda: "Changed: " in requests.get(f"{server.url}systems.json", timeout=60).text)
        change("server/hosts/web/app.py", "import time", "import no_such_module")
        until(lambda: "no_such_module" in "".join(server.errors))
        change("server/hosts/web/app.py", "import no_such_module", "import time")
        change("server/teaching/rooms/registry.py", '"ok": True', '"ok": True, "changed": True')
        until(lambda: "changed" in requests.get(f"{server.url}healthz", timeout=60).json())
        server.errors.clear()


def test_what_cannot_be_started_is_said_in_one_sentence(server: Server, tmp_path: Path) -> None:
    """A server that can't start prints one line without a traceback and exits with code 2."""
    port = server.url.rsplit(":", 1)[1].strip("/")
    (tmp_path / "file").write_text("x")
    for arguments, words in [
        (["--port", port, "--data", ":memory:"], f"Can't use port {port} on 127.0.0.1"),
        (["--port", "0", "--data", str(tmp_path / "file")], "Can't save rooms in"),
        (["--port", "0", "--host", "no.such.host.invalid"], "Can't use port"),
    ]:
        done = run_command("serve", *arguments)
        assert done.returncode == 2
        assert words in done.stderr
        assert done.stderr.count("\n") == 1
        assert done.stdout == ""
    assert "0 to 65535" in run_command("serve", "--port", "99999").stderr


def test_a_host_sets_the_budget_of_memory() -> None:
    with Server(flags=["--memory", "500"]) as server:
        assert (
            "follow_the_leader_memory_bytes_max 5e+08"
            in requests.get(f"{server.url}metrics", timeout=60).text
        )
    assert "Use a number of MB" in run_command("serve", "--memory", "2GB").stderr


def test_the_budget_counts_memory_that_no_room_accounts_for() -> None:
    count = 2_000_000
    code = f"app.objects = [object() for _ in range({count})]; rooms.table.budget.review(rooms.table.clock())"
    with Server(program=patched(code)) as server:
        metrics = requests.get(f"{server.url}metrics", timeout=60).text
    (used,) = re.findall(r"(?m)^follow_the_leader_memory_bytes (.+)", metrics)
    assert float(used) > INTERPRETER_BYTES + count * BLOCK_BYTES > PROGRAM_BYTES


def test_help_explains_the_language() -> None:
    """`help` explains the whole language or one topic, and exits with code 2 for an unknown topic."""
    assert "write" in run_command("help").stdout
    assert "promote" in run_command("help", "promote").stdout
    done = run_command("help", "nonsense")
    assert (done.returncode, done.stdout, "Traceback" in done.stderr) == (2, "", False)


def test_a_file_that_is_not_there_is_refused() -> None:
    """`run` and `check` name a missing file and exit with code 2, without a traceback."""
    for subcommand in ("run", "check"):
        done = run_command(subcommand, "nowhere.file")
        assert done.returncode == 2
        assert "nowhere.file" in done.stdout + done.stderr
        assert "Traceback" not in done.stderr
