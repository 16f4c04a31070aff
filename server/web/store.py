"""Stores rooms in an SQLite file, so that they survive a server restart. Implements `rooms/storage.py`."""

from __future__ import annotations

import errno
import json
import os
import secrets
import sqlite3
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
from weakref import finalize

from server.rooms.storage import StoredRoom, StoreUnusable
from server.run.branches import Branch, TimedCommand
from server.run.start import Start
from server.web.hall_store import HallStore
from server.web.migrations import migrate

_SPACE_BYTES = 256 * 1024
"""With less free space than this, the disk counts as full."""


class Store:
    """One SQLite file in a data folder, or an in-memory database if `folder` is None.

    Every method raises `StoreUnusable` if the file can't be read or written."""

    def __init__(self, folder: Path | None) -> None:
        self._folder = folder
        self._place = "memory" if folder is None else str(folder)
        self._unlock: Callable[[], object] = lambda: None
        with self._guarded():
            if folder is not None:
                folder.mkdir(parents=True, exist_ok=True, mode=0o700)
                self._unlock = finalize(self, os.close, _locked(folder))
            path = ":memory:" if folder is None else folder / "rooms.sqlite"
            # Callers hold the registry's lock, so threads can share the connection.
            self._database = sqlite3.connect(path, check_same_thread=False, isolation_level=None)
            self._prepare()
        self.halls = HallStore(self._database, self._guarded)

    @contextmanager
    def _guarded(self) -> Iterator[None]:
        """Turn file and database errors into `StoreUnusable`."""
        try:
            yield
        except (OSError, sqlite3.Error) as problem:
            reason = getattr(problem, "strerror", None) or str(problem)
            says = f"Can't save rooms in {self._place}: {str(problem).rstrip('.')}."
            raise StoreUnusable(says, reason) from problem

    def _prepare(self) -> None:
        execute = self._database.execute
        execute("PRAGMA busy_timeout = 2000")
        migrate(self._database)
        execute("PRAGMA journal_mode = WAL")
        # A power failure may lose the last few writes. A server crash loses nothing.
        execute("PRAGMA synchronous = NORMAL")
        execute("PRAGMA foreign_keys = ON")

    def secret(self) -> bytes:
        """Return the key that signs room cookies. It's created once and stored with the rooms."""
        with self._guarded():
            row = self._database.execute("SELECT value FROM secret").fetchone()
            if row is None:
                row = (secrets.token_bytes(32),)
                self._database.execute("INSERT INTO secret VALUES (?)", row)
            return bytes(row[0])

    def check(self) -> None:
        """Check that there's free disk space. SQLite notices a full disk only when its files have to grow."""
        if self._folder is None:
            return
        with self._guarded():
            trial = self._folder / "trial"
            try:
                trial.write_bytes(bytes(_SPACE_BYTES))
            finally:
                trial.unlink(missing_ok=True)

    def begin(self, room: StoredRoom) -> None:
        """Store a whole room, replacing any earlier version of it."""
        with self._guarded(), self._database as database:
            database.execute("BEGIN")
            database.execute("DELETE FROM room WHERE key = ?", (room.key,))
            database.execute(
                "INSERT INTO room VALUES (?, ?, ?, ?, ?, ?)",
                (
                    room.key, json.dumps(asdict(room.start)), room.speed, room.playing, room.seen_at,
                    room.branch,
                ),
            )  # fmt: skip
            for branch in room.branches:
                self._put_branch(room.key, branch)
            for number, commands in room.commands.items():
                database.executemany(
                    "INSERT INTO command VALUES (?, ?, ?, ?, ?)",
                    [
                        (room.key, number, position, command.at_us, command.text)
                        for position, command in enumerate(commands, 1)
                    ],
                )

    def add(self, key: str, branch: int, position: int, command: TimedCommand) -> None:
        """Store one accepted command, the `position`-th of its branch."""
        row = (key, branch, position, command.at_us, command.text)
        with self._guarded():
            self._database.execute("INSERT INTO command VALUES (?, ?, ?, ?, ?)", row)

    def note(self, room: StoredRoom) -> None:
        """Store a room's position and playback settings. Its commands are already stored."""
        row = (room.speed, room.playing, room.seen_at, room.branch, room.key)
        with self._guarded(), self._database as database:
            database.execute("BEGIN")
            database.execute(
                "UPDATE room SET speed = ?, playing = ?, seen_at = ?, branch = ? WHERE key = ?", row
            )
            for branch in room.branches:
                if branch.number == room.branch:
                    self._put_branch(room.key, branch)

    def _put_branch(self, key: str, branch: Branch) -> None:
        row = (
            key, branch.number, branch.name, branch.parent, branch.at_us, branch.events, branch.now_us,
        )  # fmt: skip
        self._database.execute("INSERT OR REPLACE INTO branch VALUES (?, ?, ?, ?, ?, ?, ?)", row)

    def load(self, key: str) -> StoredRoom | None:
        """Return a stored room, or None."""
        with self._guarded():
            row = self._database.execute("SELECT * FROM room WHERE key = ?", (key,)).fetchone()
            if row is None:
                return None
            branches = self._database.execute(
                "SELECT number, name, parent, at_us, events, now_us FROM branch WHERE room = ? "
                "ORDER BY number",
                (key,),
            ).fetchall()
            commands = self._database.execute(
                "SELECT branch, at_us, text FROM command WHERE room = ? ORDER BY branch, position", (key,)
            ).fetchall()
        _, start, speed, playing, seen_at, shown = row
        by_branch: dict[int, list[TimedCommand]] = {}
        for branch, at_us, text in commands:
            by_branch.setdefault(branch, []).append(TimedCommand(at_us, text))
        return StoredRoom(
            key=key,
            start=Start(**json.loads(start)),
            speed=speed,
            playing=bool(playing),
            seen_at=seen_at,
            branches=[Branch(*branch) for branch in branches],
            branch=shown,
            commands=by_branch,
        )

    def forget_unseen_since(self, wall: float) -> int:
        """Delete every room whose last tab closed before `wall`. Return how many."""
        with self._guarded():
            return self._database.execute("DELETE FROM room WHERE seen_at < ?", (wall,)).rowcount

    def keep_progress(self, code: str, document: str, wall: float, since: float, most: int) -> None:
        """Store a document under a code. Delete any from before `since`, and the oldest beyond `most`."""
        with self._guarded(), self._database as database:
            database.execute("BEGIN")
            database.execute("DELETE FROM progress WHERE kept_at < ?", (since,))
            database.execute("INSERT INTO progress VALUES (?, ?, ?)", (code, wall, document))
            database.execute(
                "DELETE FROM progress WHERE code IN "
                "(SELECT code FROM progress ORDER BY kept_at DESC, rowid DESC LIMIT -1 OFFSET ?)",
                (most,),
            )

    def kept_progress(self, code: str, since: float) -> str | None:
        """Return the document stored under a code, or None if it's missing or from before `since`."""
        with self._guarded():
            row = self._database.execute(
                "SELECT document FROM progress WHERE code = ? AND kept_at >= ?", (code, since)
            ).fetchone()
        return None if row is None else str(row[0])

    def close(self) -> None:
        """Close the file. The store can't be used afterwards."""
        self._database.close()
        self._unlock()


def _locked(folder: Path) -> int:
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
        raise StoreUnusable(
            f"Another server is already using {folder}. Stop that server, or use --data DIR to give this one "
            "its own folder."
        ) from None
    return lock
