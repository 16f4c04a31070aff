"""A server on a teacher's laptop: the traits of Windows, a full hall, a taken port and an accented folder."""

from __future__ import annotations

import errno
import os
import shlex
import socket
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import flask
import ifaddr
import pytest
import requests

from server import bundle, paths
from server.hosts.web import reach, static_files
from server.hosts.web.process import listening, selecting
from tests.bench.websockets import Clients
from tests.support import crowd
from tests.support.serving import ROOT, Server
from tests.support.tabs import Tab, visit


@pytest.mark.parametrize(("reading", "writing"), [(512, 0), (513, 0), (300, 300), (4_096, 1_025)])
def test_select_hears_every_socket_and_waits_only_if_none_is_ready(reading: int, writing: int) -> None:
    readers, writers, waits = list(range(reading)), list(range(writing)), []

    def select(*arguments: Any) -> Any:
        *sockets, timeout = arguments
        assert 0 < max(map(len, sockets)) <= 512
        waits.append(timeout)
        return tuple(each * is_ready for each in sockets)

    for is_ready in (True, False):
        waits.clear()
        given = readers, writers, readers + writers
        assert selecting.in_batches(select)(*given, 60) == tuple(each * is_ready for each in given)
        assert sum(waits) == (60 if len(waits) == 1 else 0 if is_ready else selecting.WAIT_SECONDS_MAX)


@pytest.mark.slow
def test_300_phones_vote_on_a_server_like_windows() -> None:
    with Server(program=("-m", "tests.support.like_windows")) as server:
        assert crowd.vote_together(server, 300, 600) == [150, 150]
        for path, kind in [
            ("static/css/core/page.css", "text/css"),
            ("static/js/core/dom.js", "text/javascript"),
            ("manual/pictures/write-lost.png", "image/png"),
        ]:
            assert requests.get(server.url + path, timeout=60).headers["Content-Type"].startswith(kind)


@pytest.mark.slow
def test_a_full_server_tells_phones_and_tabs_and_still_takes_the_wall() -> None:
    with Server(files=listening.SPARE_FILES + 48) as server, closing(Clients()) as clients:
        wall = crowd.open_poll(server)
        phones = crowd.join(server, clients, [crowd.phone(wall, number) for number in range(43)])
        (refusal,) = (each.refusal for each in phones if each.refusal)
        assert "no space for more phones. Vote by hand instead." in refusal
        with Tab(server, visit(server)) as tab:
            assert tab.event("room.closed")["says"].startswith("This server is full.")
        assert crowd.join(server, clients, [wall])[0].document["phase"] == "open"
        assert "can open only" in server.errors.pop(0)


@pytest.mark.slow
def test_a_taken_port_gets_a_command_with_the_same_flags(tmp_path: Path) -> None:
    (lessons := tmp_path / "my lessons").mkdir()
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = str(other.getsockname()[1])
        flags = ["--port", port, "--lessons", str(lessons), "--database", "postgresql://me:secret@/none"]
        done = subprocess.run(
            [sys.executable, "-m", "server", *flags], cwd=ROOT, capture_output=True, text=True
        )
    *words, free = shlex.split(done.stderr.partition("To use a free port, run: ")[2])
    assert words[-6:] == ["serve", "--lessons", str(lessons), "--database", "URL", "--port"]
    assert (done.returncode, free != port) == (2, True)


def test_a_suggested_port_is_free(monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        monkeypatch.setattr(listening, "SUGGESTED_PORTS", [other.getsockname()[1]])
        assert listening.free_port("127.0.0.1") == 0
    assert [listening.free_port("127.0.0.1")] == listening.SUGGESTED_PORTS


@pytest.mark.parametrize(("platform", "port"), [("darwin", 5000), ("darwin", 8000), ("win32", 5000)])
def test_only_a_mac_hears_of_airplay(monkeypatch: pytest.MonkeyPatch, platform: str, port: int) -> None:
    def bind(*arguments: object) -> None:
        raise OSError(errno.EADDRINUSE, "Address already in use")

    monkeypatch.setattr(listening, "sys", SimpleNamespace(platform=platform))
    monkeypatch.setattr(listening.Connection, "bind", bind)
    with pytest.raises(listening.PortTaken) as problem:
        listening.reserve("127.0.0.1", port)
    assert ("AirPlay" in str(problem.value)) is ((platform, port) == ("darwin", 5000))


@pytest.mark.parametrize(
    ("host", "shown"),
    [("0.0.0.0", ["127.0.0.1", "192.0.2.7"]), ("::", ["[::1]", "192.0.2.7"]), ("127.0.0.1", ["127.0.0.1"])],
)
def test_the_printed_addresses_can_be_opened(
    monkeypatch: pytest.MonkeyPatch, host: str, shown: list[str]
) -> None:
    monkeypatch.setattr(reach, "own_addresses", lambda: ["192.0.2.7"])
    listener: Any = SimpleNamespace(getsockname=lambda: (host, 8000))
    printed = [word for word in listening.greeting(listener, "memory").split() if "://" in word]
    assert printed == [f"http://{each}:8000/" for each in shown]


def test_phones_get_one_address_of_each_network_and_wi_fi_first(monkeypatch: pytest.MonkeyPatch) -> None:
    networks: dict[str, list[Any]] = {
        "lo": ["127.0.0.1"],
        "docker0": ["172.17.0.1"],
        "eth0": ["169.254.3.4"],
        "wlan0": [("fe80::1", 0, 3), "192.0.2.7", "192.0.2.8"],
        "tun0": [("2001:db8::1", 0, 0)],
    }
    adapters = [
        ifaddr.Adapter(name, name, [ifaddr.IP(each, 24, name) for each in ips])
        for name, ips in networks.items()
    ]
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: adapters)
    assert reach.own_addresses() == ["192.0.2.7", "172.17.0.1"]


def test_an_installation_looks_at_its_static_files_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "page.css").touch()
    files = static_files.StaticFiles(tmp_path)
    monkeypatch.setattr(paths, "is_checkout", lambda: False)
    version = files.version()
    monkeypatch.delattr(bundle, "stamps")
    assert files.version() == version != ""


@pytest.mark.skipif(sys.platform != "linux", reason="Only Linux takes any bytes as a name.")
def test_a_picture_is_served_from_a_folder_that_the_locale_cannot_decode(tmp_path: Path) -> None:
    (folder := tmp_path / os.fsdecode(b"Zo\xeb")).mkdir()
    (folder / "a.png").write_bytes(b"picture")
    with (
        flask.Flask("app").test_request_context(),
        static_files.file_response(folder / "a.png", "image/png") as sent,
    ):
        assert b"".join(sent.response) == b"picture"
