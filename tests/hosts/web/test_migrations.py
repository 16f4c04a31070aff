"""The store keeps everything across upgrades: folders of every release, later schemas and failed steps."""

from __future__ import annotations

import json
import re
import shutil
import sqlite3
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from server.hosts.web.stores import migrations
from server.hosts.web.stores.store import Store
from server.runs.run.branches import Branch, TimedCommand
from server.teaching.lectures.storage import restored
from server.teaching.rooms.requests import RestartRequest
from server.teaching.rooms.storage import StoreUnusable
from tests.support.rooms import FakeCatalogue, MakeHarness
from tests.support.serving import ROOT

RELEASED = sorted((ROOT / "tests/released").glob("*/data"))


@pytest.fixture(params=RELEASED, ids=lambda folder: folder.parent.name)
def folder(request: pytest.FixtureRequest, tmp_path: Path) -> Path:
    """Return a copy of a data folder that a release wrote."""
    return shutil.copytree(request.param, tmp_path / "data")


def rows(folder: Path) -> dict[str, list[dict]]:
    with closing(sqlite3.connect(folder / "rooms.sqlite")) as database:
        database.row_factory = sqlite3.Row
        tables = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        return {name: [dict(row) for row in database.execute(f"SELECT * FROM {name}")] for name in tables}


def test_a_released_folder_keeps_every_row(folder: Path) -> None:
    before = rows(folder)
    assert all(before[table] for table in ("secret", "room", "branch", "command"))
    with closing(Store(folder)) as store:
        assert {store.load(room["key"]).start.version for room in before["room"]} == {1}
        halls = (restored(*store.halls.load(hall["code"])) for hall in before.get("hall", ()))
        has_counts = {hall.code: hall.has_counts for hall in halls}
    after = rows(folder)
    for old, new in zip(before.pop("room"), after.pop("room"), strict=True):
        assert json.loads(new.pop("start")) == {"version": 1} | json.loads(old.pop("start"))
        assert new == {"kept_bytes": 0} | old
    added = {
        "homework": {"due": "{}", "edition": 0, "name_label": ""},
        "student": {"replaced_keys": "", "choice": 0, "is_apart": 0},
        "student_steps": {"done_at": 0},
    }
    told = {row["code"]: row["expires_at"] for row in before.get("homework", ())}
    for student in before.get("student", ()):
        student.setdefault("expires_at", told[student["homework"]])
    for hall in before.get("hall", ()):
        assert hall.setdefault("has_counts", has_counts[hall["code"]]) == has_counts[hall["code"]]
    before = {name: [added.get(name, {}) | row for row in found] for name, found in before.items()}
    assert after == {name: [] for name in after} | before


def test_the_next_migration_keeps_every_row(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    Store(folder).close()
    before = rows(folder)
    monkeypatch.setattr(migrations, "MIGRATIONS", (*migrations.MIGRATIONS, "CREATE TABLE vote (answer);"))
    Store(folder).close()
    assert rows(folder) == before | {"vote": []}


def test_a_migration_that_fails_changes_nothing(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before = rows(folder)
    with monkeypatch.context() as patch:
        patch.setattr(migrations, "MIGRATIONS", (*migrations.MIGRATIONS, "DROP TABLE command; nonsense;"))
        with pytest.raises(StoreUnusable, match="syntax error"):
            Store(folder)
    assert rows(folder) == before
    Store(folder).close()


def test_a_newer_folder_is_refused_and_left_untouched(folder: Path) -> None:
    with closing(sqlite3.connect(folder / "rooms.sqlite")) as database:
        database.execute("PRAGMA user_version = 99")
    before = (folder / "rooms.sqlite").read_bytes()
    with pytest.raises(
        StoreUnusable, match=r"a newer version of Follow the Leader wrote this folder \(schema 99"
    ):
        Store(folder)
    assert (folder / "rooms.sqlite").read_bytes() == before


def test_the_store_uses_nothing_that_came_after_sqlite_3_34() -> None:
    sources = (path.read_text("utf-8") for path in (ROOT / "server/hosts/web/stores").glob("*store.py"))
    assert not re.search("RETURNING|DROP COLUMN", "".join(sources) + migrations.for_sqlite(0))


def test_an_older_sqlite_is_told_the_version_that_it_needs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 26, 0))
    with pytest.raises(StoreUnusable, match=r"needs 3\.34 or later"):
        Store(None)


def test_a_room_of_the_first_schema_becomes_a_branch(tmp_path: Path) -> None:
    with closing(sqlite3.connect(tmp_path / "rooms.sqlite")) as database:
        database.executescript(
            f"""{migrations.MIGRATIONS[0]} PRAGMA user_version = 1;
            INSERT INTO room VALUES ('key', '{{"seed": 7}}', 2.0, 1, 90, 5000, 123.0);
            INSERT INTO command VALUES ('key', 1, 400, 'kill A');"""
        )
    with closing(Store(tmp_path)) as store:
        room = store.load("key")
        assert (room.start.seed, room.speed, room.playing, room.seen_at, room.branch) == (7, 2, True, 123, 1)
        assert room.branches == [Branch(1, "main", None, 0, 90, 5000)]
        assert room.commands == {1: [TimedCommand(400, "kill A")]}


@pytest.mark.parametrize("acts", [False, True])
def test_a_room_whose_scenario_is_missing_is_kept_until_its_visitor_acts(
    make_harness: MakeHarness, monkeypatch: pytest.MonkeyPatch, acts: bool
) -> None:
    """A server that was started once without `--lessons` doesn't cost anybody their run."""
    first = make_harness()
    first.open()
    first.rooms.actions.restart("tab", RestartRequest(scenario="mine"))
    first.command("write x 1")
    start_run = FakeCatalogue.start_run
    with monkeypatch.context() as patch:
        patch.setattr(
            FakeCatalogue,
            "start_run",
            lambda self, start: start_run(self, replace(start, scenario=start.scenario and "missing")),
        )
        second = make_harness(first.rooms.store)
        second.open()
        assert second.last()["notice"] == "There is no scenario called missing."
        second.pass_time(10)
        if acts:
            second.command("write y 2")
        second.rooms.save()
    third = make_harness(first.rooms.store)
    third.open()
    assert [text for *_, text in third.run().state["commands"]] == ["write y 2" if acts else "write x 1"]
