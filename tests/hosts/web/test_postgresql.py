"""The store on a real PostgreSQL: waiting for it, losing it, starting on it, and copying into it."""

from __future__ import annotations

import re
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from urllib.parse import quote, urlencode

import pytest
import requests
from psycopg.conninfo import conninfo_to_dict

from server import paths
from server.__main__ import main
from server.hosts.real_servers.problems import wait_for
from server.hosts.web.stores import migrations, opening
from server.hosts.web.stores import postgresql as driver
from server.hosts.web.stores.store import Store
from server.teaching.lectures.storage import restored
from server.teaching.rooms import storage
from server.teaching.rooms.leases import UNCERTAIN, UNSAVED, Interrupted
from server.teaching.rooms.storage import StoreUnusable
from tests.bench.postgres import PASSWORD, Postgresql
from tests.support.halls import RIGHT, WRONG, Lecture
from tests.support.rooms import MakeHarness
from tests.support.serving import ROOT, Server
from tests.support.stores import TABLES, SharedPostgresql
from tests.support.tabs import Tab, visit

pytestmark = pytest.mark.smoke

RELEASED = sorted((ROOT / "tests/released").glob("*/data"))


@pytest.fixture
def shared(database_url: str) -> Iterator[SharedPostgresql]:
    with ExitStack() as cleanup:
        yield SharedPostgresql(database_url, cleanup)


@pytest.fixture(autouse=True)
def own_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    """Undo what opening a database sets, so that the servers of later tests have to set it themselves."""
    monkeypatch.setenv("PSYCOPG_WAIT_FUNC", "")
    monkeypatch.delenv("PSYCOPG_WAIT_FUNC")


# --- waiting ---


def test_a_blocked_statement_stalls_only_its_own_room(shared: SharedPostgresql) -> None:
    """This is the real server, on eventlet. Its URL comes from the environment."""
    with Server(data=None, env={paths.DATABASE: shared.url}) as server, Tab(server, visit(server)) as blocked:
        blocked.event("keyframe")
        ((key,),) = shared.sql("SELECT key FROM room")
        with Tab(server, visit(server)) as other:
            other.event("keyframe")
            with shared.blocking(key):
                blocked.socket.send('421["press", {"commands": ["write x 1"]}]')
                wait_for(shared.is_anybody_blocked, "the command to wait")
                assert other.ask("press", {"commands": ["write y 2"]}) == {"ok": True}
                other.waiting.clear()
                other.event("frame")
                assert shared.is_anybody_blocked(), "all that happened before the statement timed out"
            assert blocked.until(lambda text: text.startswith("431")) == '431[{"ok":true}]'


def test_nothing_is_shown_or_answered_before_it_is_stored(
    shared: SharedPostgresql, make_harness: MakeHarness
) -> None:
    harness = make_harness(shared.open())
    harness.open()
    with ThreadPoolExecutor() as threads:
        with shared.blocking("key"):
            harness.pass_time(12, 0.5)  # Two notes of its position fall due, and no tick waits for them.
            wait_for(shared.is_anybody_blocked, "a note to wait")
            assert harness.last()["now_us"] == 12_000_000
            command = threads.submit(harness.command, "write x 1")
            wait_for(lambda: harness.rooms.table.by_key["key"].lease.waiters, "the command to wait")
            harness.sent.clear()
            harness.pass_time(1)
            assert not harness.sent
        command.result()
    assert "write x" in str(harness.sent)


def test_a_statement_that_stays_blocked_is_refused(
    shared: SharedPostgresql, make_harness: MakeHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    harness = make_harness(shared.open())
    harness.open()
    with monkeypatch.context() as patch, shared.blocking("key"):
        patch.setattr(driver, "STATEMENT_SECONDS", 0.05)
        with pytest.raises(Interrupted, match=UNSAVED):
            harness.command("write x 1")
    harness.open()
    assert harness.run().state["commands"] == []


def test_votes_that_arrive_during_a_commit_share_the_next_one(
    shared: SharedPostgresql, tmp_path: Path
) -> None:
    lecture = Lecture(tmp_path, shared.open)
    lecture.go_to_question()
    phones, lecture.pause_seconds = [lecture.phone(number) for number in range(8)], 0
    lease = lecture.halls.table.by_code[lecture.code].lease
    with ThreadPoolExecutor(len(phones) + 1) as threads:
        with shared.blocking(lecture.code):
            votes = [threads.submit(phone.vote, RIGHT) for phone in [*phones, phones[0]]]
            wait_for(lambda: lease.waiters == len(votes), "every vote to wait, also the repeated one")
            lecture.pass_time(1)
            assert not any(lecture.console.last()["vote"]["counts"]), "none of them is stored yet"
        assert [vote.result() for vote in votes] == [{"ok": True}] * len(votes)
    lecture.pass_time(0.05)
    assert lecture.console.last()["vote"]["counts"] == [len(phones), 0]
    ((answers, transactions),) = shared.sql("SELECT count(*), count(DISTINCT xmin::text) FROM answer")
    assert answers == len(phones)
    assert transactions <= 2


def test_no_state_is_left_in_a_session(shared: SharedPostgresql) -> None:
    """PgBouncer gives the next transaction another session."""
    store = shared.open()
    for _ in range(10):  # psycopg would prepare a statement that's used five times.
        store.claim("key", 1.0)
    with store.database._pool.connection() as connection:
        leftovers = (
            "SELECT name FROM pg_prepared_statements "
            "UNION SELECT name FROM pg_settings WHERE source = 'session' AND name NOT LIKE 'transaction%' "
            "UNION SELECT locktype FROM pg_locks WHERE locktype = 'advisory'"
        )
        assert connection.execute(leftovers).fetchall() == []


# --- losing it ---


def test_a_connection_that_was_closed_meanwhile_fails_no_command(
    shared: SharedPostgresql, make_harness: MakeHarness
) -> None:
    harness = make_harness(shared.open())
    harness.open()
    ours = (
        "FROM pg_stat_activity WHERE application_name = 'follow-the-leader' AND datname = current_database()"
    )
    ended = {pid for pid, _ in shared.sql(f"SELECT pid, pg_terminate_backend(pid) {ours}")}
    assert ended
    # The store may open a new connection meanwhile.
    wait_for(lambda: not ended & {pid for (pid,) in shared.sql(f"SELECT pid {ours}")}, "them to close")
    harness.command("write x 1")


@pytest.mark.slow
@pytest.mark.usefixtures("postgresql")
@pytest.mark.parametrize("how", ["stopped", "frozen"])
def test_a_server_refuses_while_its_database_is_away_and_recovers(how: str) -> None:
    with Postgresql() as database, Server(database=database.new_database()) as server:
        cookie = visit(server)
        with Tab(server, cookie) as tab:
            tab.event("keyframe")
            assert tab.ask("press", {"commands": ["write x 1"]})["ok"]
            (database.stop if how == "stopped" else database.process.pause)()
            says = tab.ask("press", {"commands": ["write y 2"]})["error"]["says"]
            assert says.startswith(storage.UNREACHABLE)
            assert says.endswith(UNSAVED) or (how == "frozen" and says.endswith(UNCERTAIN))
            assert storage.UNREACHABLE in tab.event("room.interrupted")["says"]
            tab.until(lambda text: text == "41")
        with Tab(server, cookie) as tab:
            assert storage.UNREACHABLE in tab.event("room.interrupted")["says"]
        assert requests.get(f"{server.url}healthz", timeout=10).status_code == 503
        (database.start if how == "stopped" else database.process.resume)()
        wait_for(lambda: requests.get(f"{server.url}healthz", timeout=10).ok, "the server to recover")
        with Tab(server, cookie) as tab:
            tab.event("keyframe")
            assert tab.ask("press", {"commands": ["write z 3"]})["ok"]
        assert server.end(signal.SIGTERM) == 0
        assert server.errors[0].startswith("ERROR: Can't save rooms in the PostgreSQL database")
        assert how == "frozen" or re.search("PostgreSQL (isn't running|is stopping)", server.errors[0])
        assert server.errors[-1] == "WARNING: Rooms can be saved again.\n"
        assert PASSWORD not in "".join(server.errors)
        server.errors.clear()


# --- starting ---


def test_workers_that_start_at_once_migrate_once(
    shared: SharedPostgresql, monkeypatch: pytest.MonkeyPatch
) -> None:
    with ThreadPoolExecutor(4) as threads:
        assert len(set(threads.map(lambda _: shared.open().secret(), range(4)))) == 1
        later = (*migrations.MIGRATIONS, "INSERT INTO progress SELECT count(*), 0, '' FROM progress;")
        monkeypatch.setattr(migrations, "MIGRATIONS", later)
        list(threads.map(lambda _: shared.open(), range(4)))
    assert shared.sql("SELECT count(*) FROM progress") == [(1,)]


def test_a_migration_that_fails_changes_nothing(
    shared: SharedPostgresql, monkeypatch: pytest.MonkeyPatch
) -> None:
    shared.open().secret()
    monkeypatch.setattr(
        migrations, "MIGRATIONS", (*migrations.MIGRATIONS, "DELETE FROM secret; SELECT 1 / 0;")
    )
    with pytest.raises(StoreUnusable, match="division by zero"):
        shared.open()
    assert shared.sql("SELECT count(*) FROM secret") == [(1,)]


def test_a_released_database_keeps_its_dates_and_its_counts(postgresql: Postgresql) -> None:
    url = postgresql.new_database()
    dump = ROOT / "tests/released/6a5331c/postgresql.sql"
    subprocess.run(["psql", "--quiet", "--file", dump, url], check=True, capture_output=True)
    with closing(opening.open_store(None, url)) as store:
        dates, codes = store.database.read(
            ("SELECT s.expires_at = h.expires_at FROM student s JOIN homework h ON homework = code", ()),
            ("SELECT code FROM hall", ()),
        )
        halls = [store.halls.load(code) for (code,) in codes]
    assert set(dates) == {(True,)}
    assert [hall.has_counts for hall, _ in halls] == [restored(*each).has_counts for each in halls]
    assert any(hall.has_counts for hall, _ in halls)


def test_damage_that_postgresql_reports_stays_a_fault(shared: SharedPostgresql) -> None:
    store = shared.open()
    with pytest.raises(StoreUnusable, match="is damaged: invalid page"):
        store.database.read(("DO $$ BEGIN RAISE 'invalid page' USING ERRCODE = 'data_corrupted'; END $$", ()))
    with pytest.raises(StoreUnusable, match="restore your backup"):
        store.check()


def test_a_newer_database_is_refused_at_the_start(shared: SharedPostgresql) -> None:
    shared.open()
    with shared.failing("newer"), pytest.raises(StoreUnusable, match="a newer version of Follow the Leader"):
        shared.open()


@pytest.mark.parametrize(
    ("password", "says"),
    [
        ("secret-word", "password authentication failed"),
        ("a@secret-word", "percent-encoded"),
        ("secret-word/a", "percent-encoded"),
        ("a/secret-word", "percent-encoded"),
        ("secret-word%zz", "percent-encoded"),
    ],
)
def test_no_message_shows_a_password(database_url: str, password: str, says: str) -> None:
    url = database_url.replace(PASSWORD, password)
    with pytest.raises(StoreUnusable, match=says) as wrong:
        opening.open_store(None, url)
    with pytest.raises(StoreUnusable, match="--database") as misplaced:
        opening.open_store(url, None)
    assert "secret-word" not in f"{wrong.value} {misplaced.value}"


def test_a_stopped_server_is_named_as_one(tmp_path: Path) -> None:
    """libpq says "No such file or directory" for its socket, and "Connection refused" for its port."""
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        port = unused.getsockname()[1]
        for url, place in {
            f"postgresql:///rooms?host={tmp_path}": f'on socket "{tmp_path}/',
            f"postgresql://127.0.0.1:{port}/rooms": f'at "127.0.0.1", port {port}.',
        }.items():
            with pytest.raises(StoreUnusable) as stopped:
                opening.open_store(None, url)
            assert f"rooms: PostgreSQL isn't running, or isn't listening {place}" in str(stopped.value)


def test_a_missing_driver_is_named_with_its_extra(database_url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(sys.modules, "server.hosts.web.stores.postgresql")
    monkeypatch.setitem(sys.modules, "psycopg_pool", None)
    with pytest.raises(StoreUnusable, match=r"Couldn't find the Python library psycopg_pool.*\[database\]"):
        opening.open_store(None, database_url)


# --- copying ---


def copy(folder: Path, shared: SharedPostgresql) -> int:
    return main(["copy-data", str(folder), "--database", shared.url])


def assert_same_rows(folder: Path, shared: SharedPostgresql) -> None:
    with closing(Store(folder)) as store:
        for table in TABLES:
            rows = store.database.read((f"SELECT * FROM {table}", ()))[0]
            assert sorted(shared.sql(f"SELECT * FROM {table}"), key=repr) == sorted(rows, key=repr)


@pytest.mark.parametrize("released", RELEASED, ids=lambda folder: folder.parent.name)
def test_a_released_folder_is_copied_whole_and_only_once(
    shared: SharedPostgresql, released: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = shutil.copytree(released, tmp_path / "data")
    assert copy(folder, shared) == 0
    said = capsys.readouterr().out
    assert said.startswith(f"Copied {len(shared.sql('SELECT * FROM room'))} rooms")
    assert f" {len(shared.sql('SELECT * FROM homework'))} homework code" in said
    assert (folder / "rooms.sqlite").read_bytes() == (released / "rooms.sqlite").read_bytes()
    assert copy(folder, shared) == 2
    assert "already in use" in capsys.readouterr().err
    assert_same_rows(folder, shared)


def test_a_lecture_is_copied_once_its_server_has_stopped(
    shared: SharedPostgresql, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    lecture = Lecture(tmp_path)
    lecture.voters(RIGHT, WRONG, RIGHT)
    assert copy(tmp_path / "data", shared) == 2
    assert "Stop that server first" in capsys.readouterr().err
    # As after a kill: the newest rows are only in SQLite's log.
    assert copy(shutil.copytree(tmp_path / "data", tmp_path / "killed"), shared) == 0
    lecture.open_store = shared.open
    lecture.crash()
    assert lecture.console.last()["vote"]["counts"] == [2, 1]


def test_a_copy_that_fails_leaves_nothing_behind(shared: SharedPostgresql, tmp_path: Path) -> None:
    assert copy(tmp_path, shared) == 2
    folder = shutil.copytree(RELEASED[0], tmp_path / "data")
    with closing(sqlite3.connect(folder / "rooms.sqlite")) as database, database:
        database.execute("INSERT INTO command VALUES ('no such room', 1, 1, 0, 'kill A')")
    assert copy(folder, shared) == 2
    assert not any(shared.sql(f"SELECT * FROM {table}") for table in TABLES)


def test_a_chore_that_outlasts_the_store_logs_no_error(
    shared: SharedPostgresql, make_harness: MakeHarness, caplog: pytest.LogCaptureFixture
) -> None:
    leases = make_harness(shared.open()).rooms.saver.leases
    leases.is_closing = True
    leases.store.close()
    with pytest.raises(Interrupted):
        leases.attempt(leases.store.check)
    assert not caplog.records


@pytest.mark.slow
def test_a_worker_starts_although_its_first_host_is_silent(database_url: str) -> None:
    given = conninfo_to_dict(database_url)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        given["host"] = f"127.0.0.1,{given['host']}"
        given["port"] = f"{silent.getsockname()[1]},{given.get('port', 5432)}"
        with closing(driver.Postgresql(f"postgresql://?{urlencode(given, quote_via=quote)}")) as database:
            assert database.read(("SELECT 1", ())) == [[(1,)]]


def test_one_silent_connection_has_all_replaced(database_url: str) -> None:
    with closing(driver.Postgresql(database_url)) as database:
        with database._pool.connection() as first, database._pool.connection() as second:
            first.silence_seconds = second.silence_seconds = 0.3
        with pytest.raises(StoreUnusable, match="doesn't answer"):
            database.read(("SELECT pg_sleep(2)", ()))
        assert (first.closed, second.closed) == (True, True)
        assert database.read(("SELECT 1", ())) == [[(1,)]]
