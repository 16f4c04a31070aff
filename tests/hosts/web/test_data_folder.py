"""The files of a data folder: what's flushed, who can read them, what's erased, and how damage shows."""

from __future__ import annotations

import os
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from server.hosts.web import sweeping
from server.hosts.web.stores.store import Store
from server.teaching.rooms.storage import DAMAGED, StoreUnusable
from server.teaching.rooms.transfer import DAY_SECONDS
from tests.support.homework import School, Student, Teacher
from tests.support.serving import ROOT
from tests.support.stores import SharedSqlite


@pytest.fixture
def data(tmp_path: Path) -> Path:
    return tmp_path / "data"


@pytest.fixture
def school(data: Path, tmp_path: Path) -> Iterator[School]:
    with ExitStack() as cleanup:
        yield School(SharedSqlite(data, cleanup), tmp_path / "lessons")


def has(data: Path, text: str) -> bool:
    return any(text.encode() in path.read_bytes() for path in data.iterdir())


def overwrite_students(school: School, data: Path, content: bytes, offset: int = 0) -> None:
    """Write into the page of the table `student`, behind SQLite's back."""
    ((page,),) = school.shared.sql("SELECT rootpage FROM sqlite_master WHERE name = 'student'")
    school.shared.sql("PRAGMA wal_checkpoint(TRUNCATE)")
    with (data / "rooms.sqlite").open("r+b") as file:
        file.seek((page - 1) * 4096 + offset)
        file.write(content)
    school.shared.sql("PRAGMA shrink_memory")


def test_homework_is_flushed_without_the_rooms_lock(school: School, monkeypatch: pytest.MonkeyPatch) -> None:
    lock, was_locked = school.app.extensions["sockets"].rooms.leases.lock, []
    monkeypatch.setattr(os, "fsync", lambda _: was_locked.append(lock._is_owned()))
    teacher = Teacher(school.app)
    student = Student(school.app, teacher.code)
    for request in (student.join, lambda: student.report(done=["look"]), lambda: teacher.do("close")):
        was_locked.clear()
        request()
        assert set(was_locked) == {False}


def test_the_files_are_private_in_a_folder_that_isnt(data: Path) -> None:
    data.mkdir(mode=0o755)
    with closing(Store(data)) as store:
        store.secret()
        assert {path.stat().st_mode & 0o777 for path in data.iterdir()} == {0o600}
        killed = shutil.copytree(data, data.with_name("killed"))
    for path in killed.glob("rooms.*"):
        path.chmod(0o644)
    with closing(Store(killed)):
        assert {path.stat().st_mode & 0o777 for path in killed.iterdir()} == {0o600}


@pytest.mark.parametrize("how", ["withdraw", "remove", "rename", "delete", "expire"])
def test_a_name_that_goes_is_gone_from_the_files(school: School, data: Path, how: str) -> None:
    teacher = Teacher(school.app, asks_names=True)
    student = school.student(teacher, "Ada Lovelace").report(done=["look"])
    school.student(teacher, "Bo")
    assert has(data, "Lovelace")
    if how == "expire":
        school.clock.now += 201 * DAY_SECONDS
        sweeping.sweep(school.app)
    elif how == "withdraw":
        student.do(how)
    else:
        teacher.do(how, student=1, name="s1")
    assert not has(data, "Lovelace")


def test_a_name_that_goes_during_a_backup_is_erased_after_it(school: School, data: Path) -> None:
    student = school.student(Teacher(school.app, asks_names=True), "Ada Lovelace")
    with closing(sqlite3.connect(data / "rooms.sqlite")) as backup:
        backup.executescript("BEGIN; SELECT * FROM student")
        student.do("withdraw")
    school.shared.open().check()
    assert not has(data, "Lovelace")


def test_the_sweep_erases_a_stray_copy_of_a_name_and_keeps_all_work(school: School, data: Path) -> None:
    """SQLite can leave such a copy between a page's header and its rows."""
    school.student(Teacher(school.app)).report(done=["look"])
    before, store = school.rows(), school.shared.open()
    overwrite_students(school, data, b"Lovelace", 1000)
    store.check()
    assert has(data, "Lovelace")
    sweeping.sweep(school.app)
    assert (has(data, "Lovelace"), school.rows()) == (False, before)
    assert school.shared.sql("PRAGMA foreign_keys") == [(1,)]


def test_an_upgrade_erases_the_names_that_a_release_left_in_free_space(data: Path) -> None:
    shutil.copytree(ROOT / "tests/released/6a5331c/data", data)
    with closing(sqlite3.connect(data / "rooms.sqlite")) as database:
        database.executescript(
            "PRAGMA secure_delete = OFF;"
            "INSERT INTO progress VALUES ('old', 0, printf('%99999s', 'Lovelace'));"
            "DELETE FROM progress WHERE code = 'old'"
        )
    assert has(data, "Lovelace")
    with closing(Store(data)) as store:
        store.check()
        assert not has(data, "Lovelace")


def test_the_sweep_erases_an_expired_transfer_code(school: School, data: Path) -> None:
    school.shared.open().keep_progress("CODE", "my lab code", school.clock.now, 0, 9)
    for days, is_kept in ((6.9, True), (0.2, False)):
        school.clock.now += days * DAY_SECONDS
        sweeping.sweep(school.app)
        assert has(data, "my lab code") == is_kept


@pytest.mark.parametrize("size_bytes", [0, 1, 100, 8192])
def test_a_file_that_is_cut_off_is_refused_and_left_alone(data: Path, size_bytes: int) -> None:
    Store(data).close()
    os.truncate(data / "rooms.sqlite", size_bytes)
    with pytest.raises(StoreUnusable, match=r"is damaged: .* restore your backup"):
        Store(data)
    assert (data / "rooms.sqlite").stat().st_size == size_bytes


@pytest.mark.parametrize("is_running", [False, True])
def test_damage_shows_until_it_is_mended(
    is_running: bool, data: Path, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    with ExitStack() as cleanup:
        school = School(SharedSqlite(data, cleanup), tmp_path / "lessons")
        teacher = Teacher(school.app)
        school.student(teacher)
        overwrite_students(school, data, bytes(4096))
        if is_running:
            assert teacher.refusal("results") == f"other: {DAMAGED}"
        else:
            cleanup.close()
            school = School(SharedSqlite(data, cleanup), tmp_path / "more lessons")
        for _ in range(3):
            school.clock.now += 61
            school.app.extensions["sockets"].rooms.leases.watch()
            health = school.app.test_client().get("/healthz")
            assert (health.status_code, health.json["database"]) == (503, "damaged")
            assert "restore your backup" in health.json["error"]["says"]
        (logged,) = caplog.messages
        assert "restore your backup" in logged
        Teacher(school.app)  # What's whole still works.
