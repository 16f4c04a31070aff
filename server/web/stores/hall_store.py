"""Stores halls in the same database as the rooms. Implements `lectures/storage.py`."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from server.lectures.storage import StoredAnswer, StoredHall
from server.rooms.storage import Change
from server.web.stores.database import Database, Row, inserts

_HAS_ANSWERS = "EXISTS (SELECT 1 FROM answer WHERE answer.hall = code)"


class HallStore:
    """The tables `hall` and `answer`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def whole_change(self, hall: StoredHall, answers: Iterable[StoredAnswer]) -> Change:
        row = (hall.code, hall.speaker, hall.source, hall.order, hall.state, int(hall.is_ended), hall.used_at)
        return [
            ("DELETE FROM hall WHERE code = ?", [hall.code]),
            *inserts("hall", [row]),
            *inserts("answer", [(hall.code, *answer) for answer in answers]),
        ]

    def state_change(self, hall: StoredHall) -> Change:
        values = (hall.state, int(hall.is_ended), hall.used_at, hall.code)
        return [("UPDATE hall SET state = ?, is_ended = ?, used_at = ? WHERE code = ?", values)]

    def answer_change(self, code: str, answer: StoredAnswer) -> Change:
        statement = (
            "INSERT INTO answer VALUES (?, ?, ?, ?, ?) "
            "ON CONFLICT (hall, vote, round, phone) DO UPDATE SET option = excluded.option"
        )
        return [(statement, (code, *answer))]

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

    def recent(self, speaker: str, most: int) -> list[tuple[StoredHall, bool]]:
        statement = f"SELECT *, {_HAS_ANSWERS} FROM hall WHERE speaker = ? ORDER BY used_at DESC LIMIT ?"
        (rows,) = self._database.read((statement, [speaker, most]))
        return [(_hall(row[:-1]), bool(row[-1])) for row in rows]

    def forget(self, before: float, most: int) -> None:
        kept = f"SELECT code FROM hall WHERE used_at >= ? ORDER BY {_HAS_ANSWERS} DESC, used_at DESC LIMIT ?"
        old = f"SELECT code FROM hall WHERE code NOT IN ({kept})"
        # The epoch goes first, so that a hall is never deleted under an owner who can still write it.
        self._database.write(
            (f"DELETE FROM owner WHERE name IN ({old})", [before, most]),
            (
                f"DELETE FROM hall WHERE code IN ({old}) "
                "AND NOT EXISTS (SELECT 1 FROM owner WHERE name = code)",
                [before, most],
            ),
        )


def _hall(row: Row) -> StoredHall:
    hall = StoredHall(*row)
    return replace(hall, is_ended=bool(hall.is_ended))
