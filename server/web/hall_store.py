"""Stores halls in the same SQLite file as the rooms. Implements `lectures/storage.py`."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager
from dataclasses import astuple, replace
from typing import Any

from server.lectures.storage import StoredAnswer, StoredHall

_HAS_ANSWERS = "EXISTS (SELECT 1 FROM answer WHERE answer.hall = code)"
_PUT_ANSWER = "INSERT OR REPLACE INTO answer VALUES (?, ?, ?, ?, ?)"


class HallStore:
    """The tables `hall` and `answer`. `guarded` turns the database's errors into `StoreUnusable`."""

    def __init__(
        self, database: sqlite3.Connection, guarded: Callable[[], AbstractContextManager[None]]
    ) -> None:
        self._database = database
        self._guarded = guarded

    def begin(self, hall: StoredHall, answers: Iterable[StoredAnswer]) -> None:
        """Store a whole hall, replacing any earlier version of it."""
        with self._guarded(), self._database as database:
            database.execute("BEGIN")
            database.execute("DELETE FROM hall WHERE code = ?", (hall.code,))
            database.execute("INSERT INTO hall VALUES (?, ?, ?, ?, ?, ?, ?)", astuple(hall))
            database.executemany(_PUT_ANSWER, [(hall.code, *answer) for answer in answers])

    def note(self, hall: StoredHall) -> None:
        """Store a hall's state, whether it has ended, and when it was used. The rest is already stored."""
        row = (hall.state, hall.is_ended, hall.used_at, hall.code)
        with self._guarded():
            self._database.execute("UPDATE hall SET state = ?, is_ended = ?, used_at = ? WHERE code = ?", row)

    def add(self, code: str, answer: StoredAnswer) -> None:
        """Store an answer, replacing that phone's earlier one in the same round."""
        with self._guarded():
            self._database.execute(_PUT_ANSWER, (code, *answer))

    def load(self, code: str) -> tuple[StoredHall, list[StoredAnswer]] | None:
        """Return a stored hall with its answers, or None."""
        with self._guarded():
            row = self._database.execute("SELECT * FROM hall WHERE code = ?", (code,)).fetchone()
            if row is None:
                return None
            answers = self._database.execute(
                "SELECT vote, round, phone, option FROM answer WHERE hall = ?", (code,)
            ).fetchall()
        return _hall(row), [StoredAnswer(*answer) for answer in answers]

    def find(self, speaker: str, source: str) -> str | None:
        """Return the code of the speaker's latest hall that has this source and hasn't ended."""
        with self._guarded():
            row = self._database.execute(
                "SELECT code FROM hall WHERE speaker = ? AND source = ? AND NOT is_ended "
                "ORDER BY used_at DESC",
                (speaker, source),
            ).fetchone()
        return None if row is None else str(row[0])

    def recent(self, speaker: str, most: int) -> list[tuple[StoredHall, bool]]:
        """Return the speaker's halls, the latest first, and whether any phone has answered in each."""
        with self._guarded():
            rows = self._database.execute(
                f"SELECT *, {_HAS_ANSWERS} FROM hall WHERE speaker = ? ORDER BY used_at DESC LIMIT ?",
                (speaker, most),
            ).fetchall()
        return [(_hall(row[:-1]), bool(row[-1])) for row in rows]

    def forget(self, before: float, most: int) -> None:
        """Delete the halls last used before `before`, and all beyond `most`: first those without answers."""
        with self._guarded():
            self._database.execute("DELETE FROM hall WHERE used_at < ?", (before,))
            if self._database.execute("SELECT count(*) FROM hall").fetchone()[0] > most:
                self._database.execute(
                    "DELETE FROM hall WHERE code IN (SELECT code FROM hall ORDER BY "
                    f"{_HAS_ANSWERS} DESC, used_at DESC "
                    "LIMIT -1 OFFSET ?)",
                    (most,),
                )


def _hall(row: tuple[Any, ...]) -> StoredHall:
    hall = StoredHall(*row)
    return replace(hall, is_ended=bool(hall.is_ended))
