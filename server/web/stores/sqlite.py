"""The store's database in a data folder: one SQLite file, for one process. Implements `database.py`."""

from __future__ import annotations

import errno
import os
import sqlite3
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from weakref import finalize

from server.rooms.storage import FULL, NEWER, UNUSABLE, Displaced, Statement, StoreUnusable
from server.web.stores import migrations
from server.web.stores.database import Owner, Row

FILE = "rooms.sqlite"
OWN_FOLDER = "Stop that server, or use --data DIR to give this one its own folder."
OLDEST_VERSION = (3, 34)
"""RHEL 9 has this one. It has neither `RETURNING` nor `DROP COLUMN`."""
_SPACE_BYTES = 256 * 1024
"""With less free space than this, the disk counts as full."""


class _Connection(sqlite3.Connection):
    """Closes itself when its store is dropped. From Python 3.13 on, one that's left open warns."""

    def __del__(self) -> None:
        with suppress(sqlite3.ProgrammingError):  # It never opened.
            self.close()


class Sqlite:
    """The file in a data folder, or an in-memory database if `folder` is None. Raises `StoreUnusable`.

    `place` is what messages call it. Only the owner locks and migrates the folder, so others can open it
    beside a server."""

    def __init__(self, folder: Path | None, place: str | None = None, *, is_owner: bool = True) -> None:
        if sqlite3.sqlite_version_info < OLDEST_VERSION:
            raise StoreUnusable(
                f"This Python has SQLite {sqlite3.sqlite_version}, and the server needs "
                f"{'.'.join(map(str, OLDEST_VERSION))} or later. Use a Python with a newer one, or keep the "
                "data in PostgreSQL with --database URL."
            )
        self._folder = folder
        self._place = place or ("memory" if folder is None else str(folder))
        self._unlock: Callable[[], object] = lambda: None
        self._is_open = False
        with self._guarded():
            if folder is not None and is_owner:
                folder.mkdir(parents=True, exist_ok=True, mode=0o700)
                self._unlock = finalize(self, os.close, lock_folder(folder))
            path = ":memory:" if folder is None else folder / FILE
            # Callers hold the registry's lock, so threads can share the connection.
            self.connection: sqlite3.Connection = sqlite3.connect(
                path, check_same_thread=False, isolation_level=None, factory=_Connection
            )
            try:
                if is_owner:
                    self._prepare()
            except BaseException:
                self.close()
                raise
        self._is_open = True

    @contextmanager
    def _guarded(self) -> Iterator[None]:
        """Turn file and database errors into `StoreUnusable`."""
        try:
            yield
        except (OSError, sqlite3.Error) as problem:
            reason = getattr(problem, "strerror", None) or str(problem)
            says = f"Can't save rooms in {self._place}: {reason.rstrip('.')}."
            if not self._is_open:
                says += " Choose another folder with --data DIR."
            is_full = getattr(problem, "errno", None) in (errno.ENOSPC, errno.EDQUOT)
            is_full = is_full or getattr(problem, "sqlite_errorcode", None) == sqlite3.SQLITE_FULL
            raise StoreUnusable(says, reason, FULL if is_full else UNUSABLE) from problem

    def _prepare(self) -> None:
        execute = self.connection.execute
        execute("PRAGMA busy_timeout = 2000")
        self._migrate()
        execute("PRAGMA journal_mode = WAL")
        # A power failure may lose the last few writes. A server crash loses nothing.
        execute("PRAGMA synchronous = NORMAL")
        execute("PRAGMA foreign_keys = ON")

    def _migrate(self) -> None:
        """Bring the database to the newest schema, all at once or not at all.

        Foreign keys must be off, or rebuilding a table would delete the rows that refer to it."""
        if steps := migrations.for_sqlite(self._schema()):
            version = f"PRAGMA user_version = {len(migrations.MIGRATIONS)}"
            with self.connection:  # Rolls back if a step fails.
                self.connection.executescript(f"BEGIN; {steps} {version}; COMMIT;")

    def _schema(self) -> int:
        """Return the number of migrations that the database has had. Raises `StoreUnusable` if it's newer."""
        schema: int = self.connection.execute("PRAGMA user_version").fetchone()[0]
        if schema > len(migrations.MIGRATIONS):
            reason = (
                f"a newer version of Follow the Leader wrote this folder (schema {schema}), and nothing in "
                "it was changed. Upgrade, or use --data DIR to give this server its own folder"
            )
            raise StoreUnusable(f"Can't save rooms in {self._place}: {reason}.", reason, NEWER)
        return schema

    def read(self, *statements: Statement) -> list[list[Row]]:
        return self._run("BEGIN", statements, None)

    def write(self, *statements: Statement, fence: Owner | None = None) -> list[list[Row]]:
        # A transaction that has read already can't wait for another process's write.
        return self._run("BEGIN IMMEDIATE", statements, fence)

    def _run(self, begin: str, statements: Sequence[Statement], fence: Owner | None) -> list[list[Row]]:
        with self._guarded(), self.connection:
            execute = self.connection.execute
            execute(begin)
            self._schema()
            if fence and not execute("SELECT 1 FROM owner WHERE name = ? AND epoch = ?", fence).fetchall():
                raise Displaced
            return [execute(*statement).fetchall() for statement in statements]

    def used_bytes(self) -> int:
        """Return the size of the file's pages that are in use. Adding up the rows would stop the server."""
        names = ("page_count", "freelist_count", "page_size")
        pages, free, size = (rows[0][0] for rows in self.read(*((f"PRAGMA {each}", ()) for each in names)))
        return int((pages - free) * size)

    def check_space(self) -> None:
        """Check that there's free disk space. SQLite notices a full disk only when its files have to grow."""
        if self._folder is None:
            return
        with self._guarded():
            trial = self._folder / "trial"
            try:
                trial.write_bytes(bytes(_SPACE_BYTES))
            finally:
                trial.unlink(missing_ok=True)

    def in_background(self, work: Callable[[], None]) -> None:
        """Run work at once: a commit doesn't wait for the disk."""
        work()

    def close(self) -> None:
        """Close the file. The database can't be used afterwards."""
        self.connection.close()
        self._unlock()


def lock_folder(folder: Path, advice: str = OWN_FOLDER) -> int:
    """Lock a data folder for this process. Return the lock file's descriptor; closing it releases the lock.

    Two servers sharing a folder would each play their own run for the same visitor and overwrite each
    other's. Raises `StoreUnusable` if another server is using the folder."""
    lock = os.open(folder / "lock", os.O_RDWR | os.O_CREAT, 0o600)
    try:
        if sys.platform == "win32":
            import msvcrt

            msvcrt.locking(lock, msvcrt.LK_NBLCK, 1)
        else:
            import fcntl

            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError as problem:
        os.close(lock)
        if problem.errno not in (errno.EACCES, errno.EAGAIN):
            raise
        raise StoreUnusable(f"Another server is already using {folder}. {advice}") from None
    return lock
