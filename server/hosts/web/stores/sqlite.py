"""The store's database in a data folder: one SQLite file, for one process. Implements `database.py`."""

from __future__ import annotations

import errno
import os
import sqlite3
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from threading import RLock
from weakref import finalize

from server.hosts.web.stores import migrations
from server.hosts.web.stores.database import Owner, Row, damaged
from server.teaching.rooms.storage import FULL, NEWER, UNUSABLE, Displaced, Statement, StoreUnusable

FILE = "rooms.sqlite"
OWN_FOLDER = "Stop that server, or use --data DIR to give this one its own folder."
OLDEST_VERSION = (3, 34)
"""RHEL 9 has this one. It has neither `RETURNING` nor `DROP COLUMN`."""
_SPACE_BYTES = 256 * 1024
"""With less free space than this, the disk counts as full."""
_PAGE_BYTES_MIN = 512
"""A shorter file has been cut off. SQLite would take one of 0 or 1 bytes for a new database."""
_BUSY_MS = 2000
"""How long a transaction waits for another process."""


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
        self.place = place or ("memory" if folder is None else str(folder))
        self.damage: str | None = None
        self.wait_for_disk: Callable[[Callable[[], None]], None] = lambda flush: flush()
        """Calls a function that blocks. A server replaces this, so that others go on meanwhile."""
        self._lock = RLock()
        """Lets threads share the connection."""
        self._has_traces = True
        """True while the write-ahead log may hold something that was erased, as it may after a crash."""
        self._unlock: Callable[[], object] = lambda: None
        self._is_open = False
        with self._guarded():
            if folder is not None and is_owner:
                folder.mkdir(parents=True, exist_ok=True, mode=0o700)
                self._unlock = finalize(self, os.close, lock_folder(folder))
                _prepare_files(folder)
            path = ":memory:" if folder is None else folder / FILE
            if isinstance(path, Path) and path.stat().st_size < _PAGE_BYTES_MIN:
                self._unlock()
                raise damaged(self.place, f"{FILE} is empty or cut off")
            self.connection: sqlite3.Connection = sqlite3.connect(
                path, _BUSY_MS / 1000, check_same_thread=False, isolation_level=None, factory=_Connection
            )
            try:
                self.connection.execute("PRAGMA secure_delete = ON")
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
            code = getattr(problem, "sqlite_errorcode", 0) & 0xFF  # Without an extended code's detail.
            if code in (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB):
                self.damage = self.damage or reason
                raise damaged(self.place, reason) from problem
            says = f"Can't save rooms in {self.place}: {reason.rstrip('.')}."
            if not self._is_open:
                says += " Choose another folder with --data DIR."
            is_full = getattr(problem, "errno", None) in (errno.ENOSPC, errno.EDQUOT)
            is_full = is_full or code == sqlite3.SQLITE_FULL
            raise StoreUnusable(says, reason, FULL if is_full else UNUSABLE) from problem

    def _prepare(self) -> None:
        execute = self.connection.execute
        self._schema()
        # What's still whole is served, so damage refuses a start only if the start itself runs into it.
        with suppress(StoreUnusable), self._guarded():
            if execute("PRAGMA quick_check(1)").fetchall() != [("ok",)]:
                self.damage = f"part of {FILE} can't be read"
        self._migrate()
        execute("PRAGMA journal_mode = WAL")
        # A server crash loses nothing. A power cut may lose the writes since the last `write_flushed`.
        execute("PRAGMA synchronous = NORMAL")
        execute("PRAGMA foreign_keys = ON")

    def _migrate(self) -> None:
        """Bring the database to the newest schema, all at once or not at all.

        Foreign keys must be off, or rebuilding a table would delete the rows that refer to it."""
        if steps := migrations.for_sqlite(schema := self._schema()):
            if schema and self.damage is None:
                self.connection.execute("VACUUM")  # Earlier releases left removed names in free space.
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
            raise StoreUnusable(f"Can't save rooms in {self.place}: {reason}.", reason, NEWER)
        return schema

    def read(self, *statements: Statement) -> list[list[Row]]:
        return self._run("BEGIN", statements, None)

    def write(self, *statements: Statement, fence: Owner | None = None) -> list[list[Row]]:
        # A transaction that has read already can't wait for another process's write.
        return self._run("BEGIN IMMEDIATE", statements, fence)

    def write_flushed(self, *statements: Statement) -> list[list[Row]]:
        # `synchronous = FULL` would do the same flush inside the commit, where it stops the whole server.
        rows = self.write(*statements)
        if (folder := self._folder) is not None:
            with self._guarded():
                self.wait_for_disk(lambda: _flush(folder / f"{FILE}-wal"))
        return rows

    def erase(self, *statements: Statement) -> list[list[Row]]:
        rows = self.write_flushed(*statements)
        self._empty_log()
        return rows

    def scrub(self, table: str) -> None:
        """Write the table anew, because `secure_delete` overwrites a freed page whole."""
        if self.damage is not None:
            return
        steps = [f"CREATE TABLE copy AS SELECT * FROM {table}", f"DELETE FROM {table}"]
        steps += [f"INSERT INTO {table} SELECT * FROM copy", "DROP TABLE copy"]
        with self._lock, self._guarded():
            self.connection.execute("PRAGMA foreign_keys = OFF")  # The rows that refer to it must stay.
            try:
                self.write(*((each, ()) for each in steps))
            finally:
                self.connection.execute("PRAGMA foreign_keys = ON")
        self._empty_log()

    def _empty_log(self) -> None:
        """Empty the write-ahead log, which has earlier versions of pages.

        That's impossible while a backup reads the file. Then `maintain` tries again, and nobody waits."""
        with self._lock, self._guarded():
            execute, self._has_traces = self.connection.execute, True
            execute("PRAGMA busy_timeout = 0")
            try:
                self._has_traces = bool(execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchall()[0][0])
            finally:
                execute(f"PRAGMA busy_timeout = {_BUSY_MS}")

    def _run(self, begin: str, statements: Sequence[Statement], fence: Owner | None) -> list[list[Row]]:
        with self._lock, self._guarded(), self.connection:
            execute = self.connection.execute
            execute(begin)
            self._schema()
            if fence and not execute("SELECT 1 FROM owner WHERE name = ? AND epoch = ?", fence).fetchall():
                raise Displaced
            return [execute(*statement).fetchall() for statement in statements]

    def used_bytes(self) -> int:
        """Count the file's pages that are in use. Adding up the rows would stop the server."""
        asked = [f"PRAGMA {each}" for each in ("page_count", "freelist_count", "page_size")]
        asked.append("SELECT coalesce(sum(size), 0) FROM mirror")
        pages, free, size, copies = (rows[0][0] for rows in self.read(*((each, ()) for each in asked)))
        return int((pages - free) * size - copies)

    def maintain(self) -> None:
        """Finish any erasing, and check for space. SQLite notices a full disk only when its files grow."""
        if self._has_traces:
            self._empty_log()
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


def _prepare_files(folder: Path) -> None:
    """Create the database if it's missing, and make its files private. SQLite copies its mode to new ones."""
    if not (folder / FILE).exists():
        new = folder / f"{FILE}.new"  # An empty file counts as damaged, so it gets its header first.
        new.touch(0o600)
        with closing(sqlite3.connect(new)) as database:
            database.execute("PRAGMA journal_mode = WAL")
        new.replace(folder / FILE)
    for ending in ("", "-wal", "-shm", "-journal"):
        path = folder / f"{FILE}{ending}"
        with suppress(FileNotFoundError, PermissionError):  # Only a file's owner may change its mode.
            path.chmod(path.stat().st_mode & 0o700)


def _flush(path: Path) -> None:
    with path.open("r+b") as file:
        os.fsync(file)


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
