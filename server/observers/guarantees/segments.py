"""The little that the judges keep of log entries whose records are forgotten.

Any node may be promoted at any time, so no entry is ever too old to be lost, to come back, or to be missed by
a read. A log is a few segments, whatever its length, and a forgotten write is a few numbers in its segment.
"""

from __future__ import annotations

from array import array
from bisect import bisect_left, bisect_right
from dataclasses import dataclass, field
from typing import NamedTuple

from server.simulator.cluster.messages import ClientId

OUT_OF_ORDER_MAX = 1_000
"""Maximum number of answers to writes that overtake each other: more than all clients can have open."""


@dataclass(slots=True, eq=False)
class LogSegment:
    """Consecutive entries of one term. A log that has one of them also has those before it."""

    shard: int
    term: int
    first_index: int
    last_index: int
    base: tuple[int, int] | None
    """Index and term of the last entry of an older term before it."""
    created_sequence: int
    changes: dict[str, array[int]] = field(default_factory=dict)
    """For each key: the sorted indexes of the forgotten entries that changed it."""

    def add_change(self, key: str, index: int) -> None:
        """Note that a forgotten entry changed a key."""
        if self.newest_change(key, index) != index:
            indexes = self.changes.setdefault(key, array("I"))
            indexes.insert(bisect_left(indexes, index), index)

    def newest_change(self, key: str, index: int) -> int:
        """Return the index of the last forgotten change to a key up to `index`, or 0."""
        indexes = self.changes.get(key, ())
        place = bisect_right(indexes, index)
        return indexes[place - 1] if place else 0


class Lineage(dict[LogSegment, int]):
    """The segments of one log in order, each with the index of the last entry that the log has of it."""

    __slots__ = ()

    def at(self, index: int) -> LogSegment | None:
        """Return the segment of the entry at an index."""
        return next((each for each in reversed(self) if each.first_index <= index <= self[each]), None)

    def cut(self, last_index: int) -> None:
        """Remove everything after an index."""
        for segment in [each for each, end in self.items() if end > last_index]:
            if segment.first_index > last_index:
                del self[segment]
            else:
                self[segment] = last_index


class ForgottenWrite(NamedTuple):
    """An acknowledged write, as far as it's still known."""

    told_us: int
    """When its client got the OK."""
    operation: int


@dataclass(slots=True)
class _Columns:
    """The forgotten writes to one key, in log order."""

    indexes: array[int] = field(default_factory=lambda: array("I"))
    operations: array[int] = field(default_factory=lambda: array("I"))
    told_us: array[int] = field(default_factory=lambda: array("q"))
    clients: list[ClientId] = field(default_factory=list)

    def between(self, after: int, up_to: int) -> slice:
        """Return the rows of the entries after one index, up to another."""
        start = bisect_right(self.indexes, after)
        return slice(start, max(start, bisect_right(self.indexes, up_to)))


@dataclass(slots=True, eq=False)
class ForgottenWrites:
    """The acknowledged writes of one segment whose operations are forgotten."""

    segment: LogSegment
    lost_after: int | None = None
    """The writes after this index are lost; `None` if none is."""
    told_us: int = 0
    """When the last of them got its OK."""
    _keys: dict[str, _Columns] = field(default_factory=dict)

    @property
    def kept_index(self) -> int:
        """The writes up to this index aren't lost."""
        return self.segment.last_index if self.lost_after is None else self.lost_after

    def add(self, key: str, index: int, client: ClientId, write: ForgottenWrite) -> None:
        """Add a write that isn't lost."""
        columns = self._keys.get(key) or self._keys.setdefault(key, _Columns())
        place = bisect_left(columns.indexes, index)
        columns.indexes.insert(place, index)
        columns.operations.insert(place, write.operation)
        columns.told_us.insert(place, write.told_us)
        columns.clients.insert(place, client)
        self.told_us = max(self.told_us, write.told_us)
        if self.lost_after is not None:
            self.lost_after = max(self.lost_after, index)

    def take(self, key: str, operation: int, likely_index: int) -> tuple[int, ClientId, int] | None:
        """Remove a write if it's here. Return its index, its client and when that got the OK."""
        if (columns := self._keys.get(key)) is None:
            return None
        place = bisect_left(columns.indexes, likely_index)
        if operation not in columns.operations[place : place + 1]:
            if operation not in columns.operations:
                return None
            place = columns.operations.index(operation)
        del columns.operations[place]
        return columns.indexes.pop(place), columns.clients.pop(place), columns.told_us.pop(place)

    def lost(self, up_to: int | None = None, client: ClientId | None = None) -> list[int]:
        """Return the lost operations: all, or those of one client up to an index."""
        found: list[int] = []
        for columns in self._keys.values() if self.lost_after is not None else ():
            rows = columns.between(self.kept_index, self.segment.last_index if up_to is None else up_to)
            pairs = zip(columns.operations[rows], columns.clients[rows], strict=True)
            found += (operation for operation, its_client in pairs if client in (None, its_client))
        return found

    def lost_count(self) -> int:
        """Return how many of the writes are lost."""
        kept_index = self.kept_index
        return sum(len(each.indexes) - bisect_right(each.indexes, kept_index) for each in self._keys.values())

    def after(self, key: str, index: int) -> tuple[int, ForgottenWrite | None]:
        """Return how many writes to a key follow an index and aren't lost, and the first to get its OK."""
        if (columns := self._keys.get(key)) is None:
            return 0, None
        rows = columns.between(index, self.kept_index)
        near = slice(rows.start, min(rows.stop, rows.start + OUT_OF_ORDER_MAX))
        first = min(zip(columns.told_us[near], columns.operations[near], strict=True), default=None)
        return rows.stop - rows.start, first and ForgottenWrite(*first)
