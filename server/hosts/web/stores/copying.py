"""The subcommand `copy-data`: copies a data folder into PostgreSQL."""

from __future__ import annotations

import os
import shutil
import sqlite3
import sys
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

from server import paths
from server.hosts.web.stores import opening
from server.hosts.web.stores.database import damaged
from server.hosts.web.stores.sqlite import FILE, Sqlite, lock_folder
from server.simulator.cluster.phrases import counted
from server.simulator.files import console
from server.teaching.rooms.storage import StoreUnusable

NOUNS = {
    "room": "room",
    "command": "command",
    "hall": "lecture",
    "answer": "vote",
    "homework": "homework code",
    "progress": "progress code",
}
"""The tables that people know, and what to call a row of each."""


def main(folder: Path, url: str | None) -> int:
    """Copy a folder of any release, all or nothing, and leave it as it is. Return the exit code."""
    try:
        print(_copy(folder, url or os.environ.get(paths.DATABASE)))
    except StoreUnusable as problem:
        print(problem, file=sys.stderr)
        return console.BAD_USE
    except (OSError, sqlite3.Error) as problem:
        print(f"Nothing was copied, because {folder} can't be read: {problem}.", file=sys.stderr)
        return console.BAD_USE
    return 0


def _copy(folder: Path, url: str | None) -> str:
    opening.check_folder(str(folder))
    if not url:
        raise StoreUnusable(f"Say where to copy to, with --database URL or the variable {paths.DATABASE}.")
    if not (folder / FILE).is_file():
        raise StoreUnusable(f"{folder} isn't a data folder: it has no file {FILE}.")
    with TemporaryDirectory() as temporary:
        # Migrate a copy, so that the release that wrote the folder can still open it.
        lock = lock_folder(folder, "Stop that server first.")
        try:
            for path in folder.glob(f"{FILE}*"):
                shutil.copyfile(path, Path(temporary, path.name))
        finally:
            os.close(lock)
        with closing(Sqlite(Path(temporary), str(folder))) as source, closing(opening.connect(url)) as target:
            if source.damage is not None:
                raise damaged(source.place, source.damage)
            execute = source.connection.execute
            names = [name for (name,) in execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
            # A table comes after those that it refers to.
            names.sort(key=lambda name: bool(execute(f"PRAGMA foreign_key_list({name})").fetchall()))
            target.fill({name: execute(f"SELECT * FROM {name}") for name in names})
            counts = {
                noun: execute(f"SELECT count(*) FROM {name}").fetchone()[0] for name, noun in NOUNS.items()
            }
    copied = ", ".join(counted(count, noun) for noun, count in counts.items())
    return f"Copied {copied} and the cookies' secret into {target.place}."
