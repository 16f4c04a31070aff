"""The little that the store needs from a database. `sqlite.py` and `postgresql.py` implement it.

Both run the same SQL, with `?` for each value. A transaction is a list of statements that's known in advance,
so it never waits for this process while it holds a lock.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, Protocol

from server.teaching.rooms.storage import DAMAGED, Change, Statement, StoreUnusable

Row = tuple[Any, ...]

ROWS_PER_INSERT = 100


class Owner(NamedTuple):
    """The name of a room or hall, and the epoch that it must still have."""

    name: str
    epoch: int


class Database(Protocol):
    """A database with the newest schema. Methods that use it raise `StoreUnusable`."""

    place: str
    """Its name in messages."""
    damage: str | None
    """The first sign that it's damaged. Only a restore mends that, which takes a restart."""

    def read(self, *statements: Statement) -> list[list[Row]]:
        """Return the rows of each statement, all as of the same moment."""

    def write(self, *statements: Statement, fence: Owner | None = None) -> list[list[Row]]:
        """Run statements as one transaction, and return the rows of each. Raises `Displaced`."""

    def write_flushed(self, *statements: Statement) -> list[list[Row]]:
        """Like `write`, but wait until it would survive a power cut.

        Others go on meanwhile, so call this through `Leases.attempt`, without the rooms' lock."""

    def erase(self, *statements: Statement) -> list[list[Row]]:
        """Like `write_flushed`, and overwrite in a data folder what it deletes or replaces."""

    def scrub(self, table: str) -> None:
        """Remove the rare copy of an erased row that SQLite left when it moved rows between pages."""

    def used_bytes(self) -> int:
        """Return roughly how much is stored, without browsers' copies or freed space."""

    def maintain(self) -> None:
        """Finish any erasing, and check that there's free space, as far as a write can't tell."""

    def in_background(self, work: Callable[[], None]) -> None:
        """Run work that uses this database, in a thread of its own if it may have to wait."""

    def close(self) -> None:
        """Close the database. It can't be used afterwards."""


def damaged(place: str, reason: str) -> StoreUnusable:
    """Return the error for a database that has to be restored."""
    says = (
        f"The data in {place} is damaged: {reason}. Stop the server, and restore your backup. The manual has "
        'the steps under "Backup and restore".'
    )
    return StoreUnusable(says, reason, DAMAGED)


def marks(values: Sequence[object]) -> str:
    """Return a placeholder for each value, in parentheses."""
    return f"({', '.join('?' * len(values))})"


def inserts(table: str, rows: Sequence[Sequence[object]]) -> Change:
    """Return the statements that insert rows."""
    groups = [rows[at : at + ROWS_PER_INSERT] for at in range(0, len(rows), ROWS_PER_INSERT)]
    return [
        (f"INSERT INTO {table} VALUES {', '.join(map(marks, group))}", [v for row in group for v in row])
        for group in groups
    ]
