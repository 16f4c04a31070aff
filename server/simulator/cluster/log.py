"""A replicated log: ordered entries, and how many of them are on disk.

An entry is received once it's in the list, and flushed once it's in the prefix that survives a crash. The
replica decides who may append, truncate or flush, and when.

A long log keeps only its newest entries. The others are behind a snapshot: the state they led to (Raft §7).
"""

from __future__ import annotations

from bisect import bisect_left
from itertools import takewhile

from server.simulator.cluster.messages import LogEntry, Members


class ReplicatedLog:
    """Entries 1…`last_index` of one replica, of which those up to `snapshot_index` are behind a snapshot."""

    __slots__ = (
        "entries", "flushed_index", "index_of_operation", "last_index", "snapshot_index", "snapshot_members",
        "snapshot_terms",
    )  # fmt: skip

    def __init__(self) -> None:
        self.entries: list[LogEntry] = []
        """The entries after the snapshot, in order."""
        self.last_index = 0
        """Index of the newest entry; 0 for an empty log."""
        self.flushed_index = 0
        """Invariant: snapshot_index <= flushed_index <= last_index."""
        self.index_of_operation: dict[int, int] = {}
        """The first entry of each client operation, which lets a leader recognise a retry. In log order;
        it includes recent entries behind the snapshot."""
        self.snapshot_index = 0
        """The last entry behind the snapshot; 0 if there's none. All of these are committed."""
        self.snapshot_terms: list[tuple[int, int]] = []
        """The first index of each term behind the snapshot, and that term."""
        self.snapshot_members: tuple[int, Members | None] = (0, None)
        """The newest members behind the snapshot, as `newest_members` returns them."""

    @property
    def last_term(self) -> int:
        """Term of the newest entry; 0 for an empty log."""
        return self.entries[-1].term if self.entries else self.term_at(self.snapshot_index)

    @property
    def last_id(self) -> tuple[int, int]:
        """(term, index) of the newest entry; comparing it tells which log is more complete (Raft §5.4.1)."""
        return self.last_term, self.last_index

    def entry(self, index: int) -> LogEntry:
        """Return the entry at an index after the snapshot."""
        return self.entries[index - self.snapshot_index - 1]

    def term_at(self, index: int) -> int:
        """Return the term of the entry at `index`: 0 for index 0, -1 beyond the end of the log."""
        if index > self.last_index:
            return -1
        if index > self.snapshot_index:
            return self.entries[index - self.snapshot_index - 1].term
        began = bisect_left(self.snapshot_terms, (index + 1,))
        return self.snapshot_terms[began - 1][1] if began else 0

    def first_index_of_term_at(self, index: int) -> int:
        """Return the first index of the run of entries with the same term as the one at `index`."""
        term = self.entry(index).term
        while index > self.snapshot_index + 1 and self.entry(index - 1).term == term:
            index -= 1
        return index

    def newest_members(self) -> tuple[int, Members | None]:
        """Return the index of the newest entry about members, and these; (0, None) if there's none."""
        for entry in reversed(self.entries):
            if entry.members is not None:
                return entry.index, entry.members
        return self.snapshot_members

    def append(self, entry: LogEntry) -> None:
        """Add an entry at the end; its index must be the next one."""
        self.entries.append(entry)
        self.last_index = entry.index
        if entry.operation is not None:
            self.index_of_operation.setdefault(entry.operation, entry.index)

    def slice(self, first_index: int, last_index: int) -> tuple[LogEntry, ...]:
        """Return the entries from `first_index` to `last_index`, both included and after the snapshot."""
        return tuple(self.entries[first_index - self.snapshot_index - 1 : last_index - self.snapshot_index])

    def truncate_from(self, index: int) -> tuple[LogEntry, ...]:
        """Remove the entries from `index` on and return them, oldest first."""
        position = index - self.snapshot_index - 1
        discarded = tuple(self.entries[position:])
        del self.entries[position:]
        self.last_index = index - 1
        self._forget_operations(discarded)
        self.flushed_index = min(self.flushed_index, index - 1)
        return discarded

    def take_snapshot(self, index: int) -> tuple[LogEntry, ...]:
        """Put the entries up to `index` behind the snapshot and return them, oldest first."""
        count = index - self.snapshot_index
        replaced = tuple(self.entries[:count])
        for entry in replaced:
            if entry.members is not None:
                self.snapshot_members = entry.index, entry.members
            if not self.snapshot_terms or self.snapshot_terms[-1][1] != entry.term:
                self.snapshot_terms.append((entry.index, entry.term))
        self.snapshot_index = index
        del self.entries[:count]
        return replaced

    def operations_up_to(self, index: int) -> tuple[tuple[int, int], ...]:
        """Return the known operations up to an index, each with its own index, oldest first."""
        return tuple(takewhile(lambda pair: pair[1] <= index, self.index_of_operation.items()))

    def begin_after(
        self, index: int, terms: tuple[tuple[int, int], ...], members: tuple[int, Members | None]
    ) -> tuple[LogEntry, ...]:
        """Replace the whole log by a snapshot, or by nothing if `index` is 0. Return the removed entries."""
        removed = tuple(self.entries)
        self.entries.clear()
        self.index_of_operation.clear()
        self.snapshot_index, self.snapshot_terms, self.snapshot_members = index, list(terms), members
        self.last_index = self.flushed_index = index
        return removed

    def _forget_operations(self, entries: tuple[LogEntry, ...]) -> None:
        for entry in entries:
            if entry.operation is not None and self.index_of_operation.get(entry.operation) == entry.index:
                del self.index_of_operation[entry.operation]


def recyclable_index(snapshot_index: int, settled_index: int, last_index: int, kept: int) -> int:
    """Return where a log's snapshot should end. It only moves once the log is a tenth longer than `kept`.

    The entries up to `settled_index` are flushed, committed and applied.
    """
    index = min(settled_index, last_index - kept)
    return index if index - snapshot_index > kept // 10 else snapshot_index
