"""The manual's commands for a backup and a restore, run as they're written."""

from __future__ import annotations

import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from threading import Event
from typing import Any

import pytest
import requests

from server.hosts.web.stores.opening import open_store
from server.hosts.web.stores.store import Store
from tests.bench.school import adapted
from tests.support.serving import ROOT, Server
from tests.support.tabs import Tab, visit

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(shutil.which("sqlite3") is None, reason="The program sqlite3 isn't installed."),
]

BROKEN = {"half": lambda whole: whole[: len(whole) // 2], "empty": lambda whole: b"", "missing": None}


def commands(page: str) -> list[str]:
    """Return a page's backup and its restore. The data folder is `data`."""
    section = (ROOT / "docs" / page).read_text("utf-8").split("## Backup and restore")[1].split("\n## ")[0]
    return re.findall(r"```sh\n(.*?)```", section.replace("/var/lib/follow-the-leader", "data"), re.DOTALL)


def works(script: str, folder: Path) -> bool:
    return subprocess.run(script, shell=True, cwd=folder, timeout=60).returncode == 0


def files(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def break_file(path: Path, how: str) -> None:
    if (cut := BROKEN[how]) is None:
        path.unlink()
    else:
        path.write_bytes(cut(path.read_bytes()))


@pytest.mark.parametrize("store", ["sqlite", "postgresql"])
def test_the_backup_of_a_running_server_brings_its_rooms_back(
    store: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    if store == "sqlite":
        backup, restore = commands("hosting.md")
        old = new = dict[str, Any](data=tmp_path / "data")
    else:
        postgresql = request.getfixturevalue("postgresql")
        old, new = ({"database": postgresql.new_database()} for _ in range(2))
        backup, restore = commands("database.md")
        backup = adapted(backup, {".new rooms &&": f".new {old['database']} &&"})
        restore = adapted(restore, {"NEW": new["database"]})

    with Server(**old) as server, Tab(server, cookie := visit(server)) as room:
        assert f"kept in {old.get('data', 'the PostgreSQL database')}" in server.greeting
        room.event("keyframe")
        assert room.ask("press", {"commands": ["write k before"]}) == {"ok": True}
        assert works(backup, tmp_path)
        assert store != "sqlite" or not works(restore, tmp_path), "the server is still running"
        assert room.ask("press", {"commands": ["write k after"]}) == {"ok": True}
    assert works(restore, tmp_path)
    with Server(**new) as server, Tab(server, cookie) as room:
        room.event("keyframe")
        file = requests.get(f"{server.url}export/scenario.yaml", headers={"Cookie": cookie}, timeout=30)
        assert re.findall(r"write k (\w+)", file.text) == ["before"]


def test_a_backup_ends_while_writes_go_on(tmp_path: Path) -> None:
    """A copy that starts again after each write would never end."""
    is_over = Event()
    with closing(Store(tmp_path / "data")) as store, ThreadPoolExecutor() as pool:
        secret = store.secret()
        store.database.write(("INSERT INTO progress VALUES ('large', 0, zeroblob(40000000))", ()))

        def keep_writing() -> None:
            while not is_over.is_set():
                store.claim("key", 1.0)

        writing = pool.submit(keep_writing)
        try:
            assert works(commands("hosting.md")[0], tmp_path)
        finally:
            is_over.set()
        writing.result()
    assert (tmp_path / "rooms.backup").stat().st_mode & 0o077 == 0
    assert works(commands("hosting.md")[1], tmp_path)
    with closing(Store(tmp_path / "data")) as store:
        assert store.secret() == secret


@pytest.mark.parametrize("how", BROKEN)
def test_a_broken_file_never_replaces_a_good_one(how: str, tmp_path: Path) -> None:
    backup, restore = commands("hosting.md")
    data, saved = tmp_path / "data", tmp_path / "rooms.backup"
    with closing(Store(data)) as store:
        secret = store.secret()
    assert works(backup, tmp_path)
    good = saved.read_bytes()
    break_file(data / "rooms.sqlite", how)
    assert not works(backup, tmp_path)
    assert saved.read_bytes() == good
    assert works(restore, tmp_path)
    with closing(Store(data)) as store:
        assert store.secret() == secret
    before = files(data)
    break_file(saved, how)
    assert not works(restore, tmp_path)
    assert files(data) == before


@pytest.mark.parametrize("how", BROKEN)
def test_a_failed_dump_or_restore_leaves_nothing_behind(how: str, postgresql: Any, tmp_path: Path) -> None:
    backup, restore = commands("database.md")
    old, new, dump = postgresql.new_database(), postgresql.new_database(), tmp_path / "rooms.dump"
    with closing(open_store(None, old)) as store:  # With this, half a dump has all of the schema.
        store.database.write(
            ("INSERT INTO progress SELECT md5(n::text), 0, '' FROM generate_series(1, 9999) n", ())
        )
    assert works(adapted(backup, {".new rooms &&": f".new {old} &&"}), tmp_path)
    good = dump.read_bytes()
    assert not works(adapted(backup, {".new rooms &&": f".new {old}_missing &&"}), tmp_path)
    assert dump.read_bytes() == good
    break_file(dump, how)
    assert not works(adapted(restore, {"NEW": new}), tmp_path)
    assert not works(f"psql {new} --command 'SELECT FROM secret'", tmp_path)
