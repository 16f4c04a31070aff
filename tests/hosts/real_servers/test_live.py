"""Tests of real servers on the diagram: who may start them, what their watchers see, and how they end."""

from __future__ import annotations

import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from types import SimpleNamespace

import flask
import pytest

from server.hosts.real_servers import guard
from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.live.command import Terminal
from server.hosts.real_servers.live.hosting import UNWATCHED_SECONDS
from server.hosts.real_servers.live.journal import Journal
from server.hosts.real_servers.live.postgresql import PostgresqlWatcher
from server.hosts.real_servers.live.process import LiveCluster
from server.hosts.real_servers.live.wal import WalCommit
from server.hosts.real_servers.problems import wait_for
from server.hosts.web import real
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores.store import Store
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import EntryAppended, OperationStarted
from server.teaching.rooms.catalogue import Catalogue, ours
from tests.support.real_servers import installed
from tests.support.serving import ROOT

# --- who may start servers -----------------------------------------------------------------------


class FakeCluster:
    def __init__(self, name: str) -> None:
        self.scenario, self.tape = None, SimpleNamespace(is_live=True)

    def stop(self) -> None:
        self.tape.is_live = False


@pytest.fixture
def site(monkeypatch: pytest.MonkeyPatch) -> Iterator[flask.Flask]:
    monkeypatch.setattr("server.hosts.real_servers.live.hosting.LiveCluster", FakeCluster)
    store, catalogue = Store(None), Catalogue(ours().library)
    yield create_app(open_rooms(store, catalogue), catalogue)
    store.close()


def start(site: flask.Flask, system: str = "postgresql", **options: object) -> flask.Response:
    """Ask for servers as a new visitor."""
    browser = site.test_client()
    browser.get("/real")
    return browser.post("/real/start", data=system, **options)


def test_without_the_flag_there_is_only_the_recording(site: flask.Flask) -> None:
    assert start(site).status_code == 404
    assert "This is a recording" in site.test_client().get("/real").text


@pytest.mark.parametrize(
    "sign",
    [
        {"REMOTE_ADDR": "192.0.2.7"},
        {"HTTP_HOST": "localhost.evil.test", "HTTP_ORIGIN": "http://localhost.evil.test"},
        {"HTTP_HOST": "localhost:8080"},
        {"HTTP_X_FORWARDED_FOR": "127.0.0.1"},
        {"HTTP_FORWARDED": "for=192.0.2.7"},
        {"SERVER_PROTOCOL": "HTTP/1.0"},
        {"HTTP_ORIGIN": "http://evil.test"},
    ],
    ids=str,
)
def test_visitors_from_elsewhere_start_nothing(site: flask.Flask, sign: dict[str, str]) -> None:
    hosting = real.allow(site)
    assert start(site, environ_overrides=sign).status_code == 403
    assert not hosting.hosted


def test_clusters_are_limited_and_unwatched_ones_stop(site: flask.Flask) -> None:
    hosting = real.allow(site)
    assert "Choose one of" in start(site, "--help").json["error"]["says"]
    assert [start(site).json["ok"] for _ in range(3)] == [True, True, False]
    first, second = hosting.hosted.values()
    first.watched_at -= UNWATCHED_SECONDS
    second.watched_at = float("inf")
    hosting.sweep()
    assert (first.cluster.tape.is_live, list(hosting.rooms.catalogue.live)) == (False, [second.name])
    assert start(site).json["ok"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "says"),
    [
        ("serve --real --host 0.0.0.0 --port 0", "only for this machine"),
        ("real oracle", "no driver for oracle"),
        ("real redis", "but fidelity redis runs cases"),
    ],
)
def test_a_wrong_start_gets_one_sentence(words: str, says: str) -> None:
    command = [sys.executable, "-m", "server", *words.split()]
    done = subprocess.run(command, cwd=ROOT, input="", capture_output=True, text=True, timeout=120)
    assert (done.returncode, done.stderr.count("\n")) == (2, 1)
    assert says in done.stderr


# --- what watchers see ---------------------------------------------------------------------------


@pytest.fixture
def scratch(monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Give the servers a folder of their own, and check that nothing is left in it."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        folder.chmod(0o755)
        monkeypatch.setenv("TMPDIR", name)
        yield folder
        wait_for(lambda: not any(folder.iterdir()) and not guard.working_in(folder), "the guard")


@contextmanager
def watched(name: str) -> Iterator[Terminal]:
    installed(name)
    cluster = LiveCluster(name)
    try:
        yield Terminal(cluster, print)
    finally:
        cluster.stop()


def play(terminal: Terminal, script: str) -> None:
    for line in map(str.strip, script.replace(";", "\n").strip().splitlines()):
        terminal.play(f"wait {line} within 100s" if line.startswith("until") else line)


def test_a_commit_with_an_early_timestamp_still_follows_its_request(monkeypatch) -> None:
    journal, write = Journal(), RealOperation(1, "1", "write", "x", "1", "A", True, None)
    journal.begin(SimpleNamespace(latencies_us={}, is_cut=lambda *link: False))
    monkeypatch.setattr(journal, "clock_us", lambda: 5_000)
    watcher = PostgresqlWatcher(journal, has_elections=False)
    watcher.cluster = SimpleNamespace(clients=SimpleNamespace(operations=[write]))
    commit = WalCommit(operation=1, end=100, wall_us=time.time_ns() // 1000 - 2_000)
    watcher._readers = {"A": SimpleNamespace(commits=lambda: [commit])}
    watcher._ends, watcher._committed_us = {}, 0
    watcher.exchanges.report(write, is_background=False)
    watcher.report_files()
    lines = journal.take(5_000)
    assert lines.index(OperationStarted.name) < lines.index(EntryAppended.name)


ATTACKS = (
    "write x 1');drop table store;--",
    "write x 1\nkill A",
    "set archive_command touch",
    "set synchronous_commit \"on'\narchive_command='touch x\"",
    'set synchronous_standby_names "$(touch x)"',
    "write x 1 as on;select",
    "kill ../A",
)


@pytest.mark.slow
def test_a_commit_hangs_in_postgresql_and_then_its_watcher_is_killed(scratch: Path) -> None:
    with watched("postgresql") as terminal:
        for line in ATTACKS:
            with pytest.raises(CommandRefused):
                terminal.cluster.command(line)
        assert terminal.cluster.tape.commands == []
        play(terminal, """
            set synchronous_standby_names b; cut A B; write x 1; until store(C).x == 1
            expect op(1).outcome == pending and store(A).x == none and node(B).last_index == 0
            write y 2 by 2 as local; until op(2).outcome == ok; expect store(A).y == 2 and store(A).x == none
            heal; until op(1).outcome == ok and store(B).x == 1; pause B
        """)  # fmt: skip
        assert guard.working_in(scratch)
        terminal.cluster.process.kill()
        with pytest.raises(CommandRefused, match="ended unexpectedly"):
            terminal.play("resume B")


@pytest.mark.slow
def test_the_terminal_has_help_and_quit_and_speaks_of_real_settings(scratch: Path, capsys) -> None:
    with watched("postgresql") as terminal:
        assert terminal.converse([b"help kill", b"set synchronous_standby_names b", b"quit", b"nonsense"])
        assert not terminal.converse(["write x Zoë".encode("cp1252")])
        play(terminal, "set primary_conninfo B on C; write x 1; until store(C).x == 1")
        play(terminal, "expect node(C).upstream == B")
    printed, errors = capsys.readouterr()
    assert "standard input: this isn't a text file in UTF-8" in errors
    assert "kill <node>" in printed
    assert "synchronous_standby_names is now b" in printed
    assert "semi-sync" not in printed


@pytest.mark.job("servers")
@pytest.mark.parametrize("name", ["postgresql", "mariadb", "mysql", "etcd", "kafka"])
def test_every_watcher_follows_a_failover_under_load(name: str, scratch: Path) -> None:
    """The picture ends up with what the servers return, and the judges find no fault that isn't there."""
    with watched(name) as terminal:
        is_manual = terminal.run.state["settings"]["protocol"] == "primary"
        rate, count = (500, 5_000) if name == "postgresql" else (20, 30)  # More than one WAL file.
        play(terminal, f"""
            load writes {rate}/s by 2; until acknowledged >= {count}; load stop; wait 1s
            write a 1; until last_write.outcome == ok and store(B).a == 1 and store(C).a == 1
            kill A; {"promote B; rejoin C;" * is_manual} until leader == B or leader == C
            write a 2; until last_write.outcome == ok and store(B).a == 2 and store(C).a == 2
            read x; until last_read.outcome == ok
            expect last_read.value == store(C).x and log(B) == log(C) and violations == 0
        """)  # fmt: skip
        assert sum(not each["background"] for each in terminal.run.state["operations"].values()) == 3


@pytest.mark.job("servers")
def test_twenty_killed_watchers_leave_nothing_behind(scratch: Path) -> None:
    """Half of them are killed while their servers start, the others with a node paused and under load."""
    installed("postgresql")
    program = [sys.executable, "-m", "server.hosts.real_servers.live.session", "postgresql"]
    for number in range(10):
        with subprocess.Popen(program, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as process:
            wait_for(lambda: any(scratch.glob("cluster-*")), "the folder")
            time.sleep(number / 20)
            process.kill()
        with watched("postgresql") as terminal:
            play(terminal, "load writes 100/s; pause B")
            terminal.cluster.process.kill()
        wait_for(lambda: not any(scratch.iterdir()) and not guard.working_in(scratch), "the guard")
