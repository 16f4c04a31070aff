"""Two workers on PostgreSQL behind a real nginx, below a path prefix and with TLS, as in docs/workers.md."""

from __future__ import annotations

import asyncio
import json
import shutil
import socket
import ssl
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import closing, contextmanager
from pathlib import Path
from queue import Queue
from threading import Thread
from typing import Any
from urllib.error import HTTPError

import aiohttp
import pytest
import requests
import socketio

from server.hosts.web.process.listening import raise_file_limit
from tests.bench.school import PYTHON, UNIT, School, Visitor, adapted, shown
from tests.bench.websockets import Client, Clients
from tests.support import worker_faults
from tests.support.forked_workers import Forker
from tests.support.schools import open_school
from tests.support.serving import Server

pytestmark = pytest.mark.slow

PROGRESS = {"version": 1, "steps": {}, "quizzes": {}, "drills": {}}
PATIENCE_SECONDS = 60


def browser(school: School, token: str | None = None) -> requests.Session:
    session = requests.Session()
    session.trust_env, session.verify = False, str(school.certificate)
    session.headers["Origin"] = f"https://127.0.0.1:{school.port}"
    if token is not None:
        session.cookies["room"] = token
    return session


class Socket:
    """A page's socket, on the real client library.

    It uses the asyncio client. The threaded one reads and writes a TLS connection from two threads at once,
    which OpenSSL doesn't allow: now and then, it takes an open connection for closed."""

    def __init__(self, school: School, route: str, transport: str, **auth: str) -> None:
        self.namespace = "/hall" if "role" in auth else "/"
        self.events: Queue[tuple[str, Any]] = Queue()
        auth |= {"code": route} if "role" in auth else {}
        self._opened: Future[asyncio.AbstractEventLoop] = Future()
        self._closing = asyncio.Event()
        self._thread = Thread(
            target=asyncio.run, args=[self._run(school, route, transport, auth)], daemon=True
        )
        self._thread.start()
        self._loop = self._opened.result(PATIENCE_SECONDS)

    async def _run(self, school: School, route: str, transport: str, auth: dict[str, str]) -> None:
        connector = aiohttp.TCPConnector(ssl=ssl.create_default_context(cafile=school.certificate))
        async with aiohttp.ClientSession(connector=connector) as http:
            self.client = socketio.AsyncClient(reconnection=False, http_session=http, handle_sigint=False)
            self.client.on("*", lambda name, payload=None: self.events.put((name, payload)), self.namespace)
            await self.client.connect(
                f"{school.url}?route={route}",
                headers={"Origin": f"https://127.0.0.1:{school.port}"},
                auth=auth,
                transports=[transport],
                namespaces=[self.namespace],
                socketio_path="replication/socket.io",
                wait=False,
            )
            self._opened.set_result(asyncio.get_running_loop())
            await self._closing.wait()

    def next(self, event: str) -> Any:
        """Return the payload of the next such event."""
        while (found := self.events.get(timeout=PATIENCE_SECONDS))[0] != event:
            pass
        return found[1]

    def ask(self, event: str, **payload: object) -> Any:
        """Return the answer to a message."""
        call = self.client.call(event, payload, self.namespace, PATIENCE_SECONDS)
        return asyncio.run_coroutine_threadsafe(call, self._loop).result()

    def close(self) -> None:
        """Hang up."""
        self._loop.call_soon_threadsafe(self._closing.set)
        self._thread.join(PATIENCE_SECONDS)
        assert not self._thread.is_alive()


@contextmanager
def tab(school: School, visitor: Visitor, transport: str = "websocket") -> Iterator[Socket]:
    with closing(Socket(school, visitor.route, transport, room=visitor.token)) as opened:
        opened.next("keyframe")
        yield opened


def scenario(school: School, visitor: Visitor) -> str:
    with school.open(f"export/scenario.yaml?route={visitor.route}", visitor.token) as file:
        return str(file.read().decode())


def visitor_on(school: School, port: int) -> Visitor:
    while school.worker_of((visitor := school.visit()).route) != port:
        pass
    return visitor


def start_hall(school: School, speaker: Visitor) -> str:
    with browser(school, speaker.token) as laptop:
        answer = laptop.post(f"{school.url}halls", json={"order": worker_faults.ORDER}).json()
    assert answer["wall"] == f"/replication/hall/{answer['code']}"
    return str(answer["code"])


def open_vote(wall: Socket) -> Any:
    document = wall.next("document")
    while document["phase"] != "open":
        if (
            not wall.ask("act", action="next", number=document["number"]).get("ignored")
            or not wall.events.empty()
        ):
            document = wall.next("document")
    return document


@pytest.mark.job("servers")
@pytest.mark.parametrize("transport", ["websocket", "polling"])
def test_rooms_lectures_and_progress_codes_outlive_their_worker(postgresql: Any, transport: str) -> None:
    with open_school(postgresql) as school:
        speaker = school.visit()
        code = start_hall(school, speaker)
        doomed = school.worker_of(code)
        (other,) = set(school.ports) - {doomed}
        ada, bob = visitor_on(school, doomed), visitor_on(school, other)
        with (
            tab(school, ada, transport) as room,
            closing(Socket(school, code, transport, role="wall", room=speaker.token)) as wall,
            closing(Socket(school, code, transport, role="phone", phone="p" * 16)) as phone,
        ):
            assert room.ask("press", commands=["write x 42"]) == {"ok": True}
            document = open_vote(wall)
            vote = {"vote": document["vote"]["id"], "round": 1, "option": 2}
            phone.next("document")
            assert phone.ask("answer", **vote) == {"ok": True}
            assert start_hall(school, speaker) == code
            for _ in school.ports:  # Addresses without a key reach each worker in turn.
                assert school.open(f"join/{code.lower()}").url.endswith(f"?route={code}")
            assert phone.ask("answer", **vote) == {"ok": True}, "the hall has stayed where it was"
            kept = json.load(
                school.open(f"progress?route={ada.route}", ada.token, json.dumps(PROGRESS).encode())
            )
            school.workers[doomed].kill()

        with pytest.raises(HTTPError, match="404") as refusal:
            school.open(f"homework/{code}")
        refusal.value.close()
        with tab(school, ada, transport):
            assert "write x 42" in scenario(school, ada)
        with closing(Socket(school, code, transport, role="phone", phone="p" * 16)) as phone:
            assert phone.next("own") == vote
        assert school.open(f"hall/{code}/votes.csv", speaker.token).headers.get_content_type() == "text/csv"
        fetched = json.load(
            school.open(f"progress/fetch?route={bob.route}", bob.token, json.dumps(kept).encode())
        )
        assert fetched["progress"].items() >= PROGRESS.items()
        log = (school.scratch.root / "follow-the-leader.log").read_text()
        assert " GET /replication/join 307 " in log
        private = [code, code.lower(), ada.route, ada.token, kept["code"], "127.0.0.1 "]
        assert [each for each in private if each in log] == []
        assert (school.scratch.root / "follow-the-leader.error.log").read_text() + school.errors() == ""


@pytest.mark.job("servers")
def test_nginx_hides_the_metrics_and_keeps_static_files(postgresql: Any) -> None:
    with open_school(postgresql) as school, browser(school) as session:
        for path in (
            "metrics",
            "healthz",
            "/metrics",
            "static/../metrics",
            "socket.io/../metrics",
            "%6detrics",
        ):
            with pytest.raises(HTTPError, match="404") as refusal:
                school.open(path)
            refusal.value.close()
        assert requests.get(f"http://127.0.0.1:{school.ports[0]}/metrics", timeout=30).ok
        page = session.get(f"{school.url}play")
        assert "Secure" in page.headers["Set-Cookie"]
        sheet = page.text.partition('rel="stylesheet" href="/replication/')[2].partition('"')[0]
        first, second = (session.get(school.url + sheet) for _ in range(2))
        assert "X-Worker" in first.headers
        assert (second.content, "X-Worker" in second.headers) == (first.content, False)


@pytest.mark.job("servers")
def test_a_tab_with_another_visitors_key_is_given_its_own(postgresql: Any) -> None:
    with open_school(postgresql) as school:
        ada, bob = school.visit(), school.visit()
        with closing(Socket(school, bob.route, "polling", room=ada.token)) as old:
            assert old.next("route") == {"key": ada.route}


@pytest.mark.job("servers")
def test_nginx_leaves_a_frozen_worker_before_a_browser_gives_up_and_keeps_quiet_sockets(
    postgresql: Any,
) -> None:
    with open_school(postgresql) as school:
        ada, bob = (visitor_on(school, port) for port in school.ports)
        with tab(school, bob) as quiet:
            assert quiet.ask("playback", action="pause") == {"ok": True}
            school.workers[school.ports[0]].pause()
            with browser(school) as session:
                for _ in range(2):  # Together, these outlast the time for which a socket may be silent.
                    address = f"{school.url}socket.io/?EIO=4&transport=polling&route={ada.route}"
                    assert session.get(address, timeout=20).headers["X-Worker"].endswith(str(school.ports[1]))
            assert quiet.ask("playback", action="play") == {"ok": True}


@pytest.mark.job("servers")
def test_a_thousand_phones_get_through_nginx(postgresql: Any) -> None:
    raise_file_limit()
    with open_school(postgresql, has_tls=False) as school, closing(Clients()) as clients:
        code = start_hall(school, school.visit())
        auths = [{"code": code, "role": "phone", "phone": f"{number:016}"} for number in range(1_000)]
        phones = clients.add([Client(school.host, auth, code) for auth in auths])
        clients.wait(phones, lambda phone: phone.heard_at)


def suffer(postgresql: Any, kills: int, freezes: int, *, is_fenced: bool = True) -> Counter[str]:
    with (
        closing(Forker(is_fenced=is_fenced)) as fork,
        open_school(postgresql, has_tls=False, changes=worker_faults.HASTE, launch=fork) as school,
    ):
        return worker_faults.run(school, kills, freezes)


@pytest.mark.job("servers")
def test_kills_and_freezes_lose_nothing(postgresql: Any) -> None:
    counts = suffer(postgresql, kills=7, freezes=3)
    assert worker_faults.harm(counts) == {}
    assert all(counts[name] > 0 for name in ("commands accepted", "votes accepted", "moves of a room"))


@pytest.mark.job("servers")
def test_without_fencing_two_workers_accept_votes_for_one_hall(postgresql: Any) -> None:
    """A stale command is usually refused even then, because its place in the table is taken.

    A vote has to arrive in a short window, so the freezes go on until one does, 25 times at most."""
    rounds = (suffer(postgresql, 0, 5, is_fenced=False) for _ in range(5))
    assert any(counts["votes accepted by a second owner"] for counts in rounds)


@pytest.mark.job("servers")
def test_systemd_accepts_the_unit(tmp_path: Path) -> None:
    if shutil.which("systemd-analyze") is None:
        pytest.skip("systemd isn't installed.")
    (tmp_path / Path(UNIT).name).write_text(adapted(shown(UNIT), {PYTHON: sys.executable}))
    unit = tmp_path / "follow-the-leader@5001.service"
    done = subprocess.run(["systemd-analyze", "verify", unit], capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")


def test_a_worker_keeps_reporting_to_the_watchdog(tmp_path_factory: pytest.TempPathFactory) -> None:
    path = str(tmp_path_factory.mktemp("n") / "socket")
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind(path)
        systemd.settimeout(PATIENCE_SECONDS)
        with Server(env={"NOTIFY_SOCKET": path, "WATCHDOG_USEC": "1000000"}):
            assert b"READY=1" in iter(lambda: systemd.recv(100), None)
            assert [systemd.recv(100) for _ in range(3)] == [b"WATCHDOG=1"] * 3
