"""Stores halls in the same database as the rooms. Implements `lectures/storage.py`."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from server.hosts.web.stores.database import Database, Row, inserts
from server.teaching.lectures.storage import StoredAnswer, StoredHall
from server.teaching.rooms.storage import Change

LISTED_MAX = 300
"""The most halls in a speaker's list."""


class HallStore:
    """The tables `hall` and `answer`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def whole_change(self, hall: StoredHall, answers: Iterable[StoredAnswer]) -> Change:
        row = (hall.code, hall.speaker, hall.source, hall.order, hall.state, int(hall.is_ended), hall.used_at)
        return [
            ("DELETE FROM hall WHERE code = ?", [hall.code]),
            *inserts("hall", [(*row, int(hall.has_counts))]),
            *inserts("answer", [(hall.code, *answer) for answer in answers]),
        ]

    def state_change(self, hall: StoredHall) -> Change:
        values = (hall.state, int(hall.is_ended), hall.used_at, int(hall.has_counts), hall.code)
        return [
            ("UPDATE hall SET state = ?, is_ended = ?, used_at = ?, has_counts = ? WHERE code = ?", values)
        ]

    def answer_change(self, code: str, answer: StoredAnswer) -> Change:
        statement = (
            "INSERT INTO answer VALUES (?, ?, ?, ?, ?) "
            "ON CONFLICT (hall, vote, round, phone) DO UPDATE SET option = excluded.option"
        )
        counted = "UPDATE hall SET has_counts = 1 WHERE code = ? AND has_counts = 0"
        return [(statement, (code, *answer)), (counted, [code])]

    def has(self, code: str) -> bool:
        return bool(self._database.read(("SELECT 1 FROM hall WHERE code = ?", [code]))[0])

    def load(self, code: str) -> tuple[StoredHall, list[StoredAnswer]] | None:
        halls, answers = self._database.read(
            ("SELECT * FROM hall WHERE code = ?", [code]),
            ("SELECT vote, round, phone, option FROM answer WHERE hall = ?", [code]),
        )
        return (_hall(halls[0]), [StoredAnswer(*answer) for answer in answers]) if halls else None

    def find(self, speaker: str, source: str) -> str | None:
        statement = (
            "SELECT code FROM hall WHERE speaker = ? AND source = ? AND is_ended = 0 ORDER BY used_at DESC"
        )
        (rows,) = self._database.read((statement, [speaker, source]))
        return str(rows[0][0]) if rows else None

    def recent(self, speaker: str, most: int) -> list[StoredHall]:
        latest = "SELECT code FROM hall WHERE speaker = ? ORDER BY used_at DESC LIMIT ?"
        listed = f"speaker = ? AND (has_counts = 1 OR code IN ({latest}))"
        statement = f"SELECT * FROM hall WHERE {listed} ORDER BY used_at DESC LIMIT {LISTED_MAX}"
        return list(map(_hall, self._database.read((statement, [speaker, speaker, most]))[0]))

    def forget(self, before: float, counted_before: float, most: int) -> None:
        is_kept = "used_at >= CASE has_counts WHEN 1 THEN ? ELSE ? END"
        kept = f"SELECT code FROM hall WHERE {is_kept} ORDER BY has_counts DESC, used_at DESC LIMIT ?"
        old = f"SELECT code FROM hall WHERE code NOT IN ({kept})"
        # The epoch goes first, so that a hall is never deleted under an owner who can still write it.
        self._database.write(
            (f"DELETE FROM owner WHERE name IN ({old})", [counted_before, before, most]),
            (
                f"DELETE FROM hall WHERE code IN ({old}) "
                "AND NOT EXISTS (SELECT 1 FROM owner WHERE name = code)",
                [counted_before, before, most],
            ),
        )


def _hall(row: Row) -> StoredHall:
    hall = StoredHall(*row)
    return replace(hall, is_ended=bool(hall.is_ended), has_counts=bool(hall.has_counts))
