"""The judges' own model of the cluster, built from events alone.

It shares no code with the replication it judges, so that it can't repeat a bug from there. Every entry that
was ever in a log is one `Record`, and logs refer to records. So "the same entry" means the same object, and
checking whether one entry comes before another takes one step per term. A long run forgets old records. Up to
`ObservedShard.forgotten_index`, an entry is therefore known by its segment and its index.

Events may come in any order, and some may be missing. The model accepts whatever comes, because a judge that
raises would hide the very fault it should report.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections.abc import Container
from dataclasses import dataclass, field

from server.observers.guarantees.scan import Scan
from server.observers.guarantees.segments import Lineage, LogSegment
from server.simulator.cluster.messages import Address, LogEntry, NodeId

_FORGOTTEN = "forgotten"
"""The kind of an entry whose content is no longer known."""


@dataclass(slots=True)
class Copy:
    """One replica's copy of one entry, and what happened to it. Times are virtual microseconds."""

    received_us: int
    flushed_us: int | None = None
    applied_us: int | None = None
    gone_us: int | None = None
    """When it was truncated; `None` while it's still in the replica's log."""
    gone_because: str | None = None
    """The reason of the truncation, such as `conflict`, `crash` or `wipe`."""

    @property
    def was_ignored(self) -> bool:
        """True if it was on disk, but in a file that the node's next start doesn't read."""
        return self.gone_because == "crash" and self.flushed_us is not None


@dataclass(slots=True)
class Record:
    """One log entry, shared by all the logs that have it. `(index, term)` is its identity (Raft §5.3)."""

    entry: LogEntry
    index: int
    term: int
    previous_term: int | None
    """Term of the entry just before it; 0 if there is none, `None` if unknown."""
    segment: LogSegment | None
    """`None` for a write outside the log."""
    created_by: NodeId
    created_us: int
    created_sequence: int
    copies: dict[NodeId, Copy] = field(default_factory=dict)
    committed_us: int | None = None
    is_effective: bool | None = None
    """True if applying it changed its key; `None` until a replica has applied it."""

    @property
    def is_forgotten(self) -> bool:
        """True if it only stands in for an entry whose content is no longer known."""
        return self.entry.kind == _FORGOTTEN

    @property
    def label(self) -> str:
        """Its name in sentences."""
        return "an old entry" if self.is_forgotten else self.entry.label

    def is_held(self) -> bool:
        """Return whether any replica's log still has it."""
        return any(copy.gone_us is None for copy in self.copies.values())


def is_same(one: Record | None, other: Record | None) -> bool:
    """Return whether two records are the same entry. A forgotten entry may have several."""
    if one is other or one is None or other is None:
        return one is other
    return one.segment is not None and one.segment is other.segment and one.index == other.index


@dataclass(slots=True)
class ObservedReplica:
    """One node's replica of one shard: its log and store."""

    node: NodeId
    log: dict[int, Record] = field(default_factory=dict)
    """Entries by index. A dictionary copes with gaps in what was observed."""
    last_index: int = 0
    flushed_index: int = 0
    commit_index: int = 0
    applied_index: int = 0
    is_leader: bool = False
    store: dict[str, tuple[str | None, Record | None]] = field(default_factory=dict)
    """The value of each key here and the entry that set it, including deletes."""
    errant: dict[int | None, Record] = field(default_factory=dict)
    """The writes that it has applied outside its log, by operation."""
    empty_indexes: list[int] = field(default_factory=list)
    """The entries that change no key, such as a new leader's first. Some may lie beyond the log's end."""
    lineage: Lineage = field(default_factory=Lineage)

    def note_kind(self, entry: LogEntry) -> None:
        """Note whether the log's new last entry is a write."""
        if self.empty_indexes and self.empty_indexes[-1] >= entry.index:
            del self.empty_indexes[bisect_left(self.empty_indexes, entry.index) :]
        if entry.key is None:
            self.empty_indexes.append(entry.index)

    def writes_up_to(self, index: int) -> int:
        """Return how many of the log's entries up to an index are writes."""
        return index - bisect_right(self.empty_indexes, index)

    def has_errant(self, record: Record) -> bool:
        """Return whether it has applied this write outside its log."""
        return record.entry.operation in self.errant

    def term_at(self, index: int) -> int:
        """Return the term of an entry, or 0 if there is no such entry."""
        record = self.log.get(index)
        known = record or self.lineage.at(index)
        return known.term if known is not None else 0

    @property
    def last_id(self) -> tuple[int, int]:
        """Term and index of the last entry."""
        return self.term_at(self.last_index), self.last_index


@dataclass(slots=True)
class ObservedShard:
    """One replicated log, with every entry that was ever in any replica of it."""

    number: int
    replicas: dict[NodeId, ObservedReplica] = field(default_factory=dict)
    records: dict[tuple[int, int], Record] = field(default_factory=dict)
    writes: dict[str, list[tuple[int, int]]] = field(default_factory=dict)
    """Identities of all entries about each key, sorted."""
    authority: ObservedReplica | None = None
    """The leader with the highest term, dead or alive: its log is the authoritative one."""
    authority_term: int = 0
    authority_how: str = "initial"
    authority_us: int = 0
    is_tangled: bool = False
    """True if two logs broke log matching: an equal entry then says nothing about the entries before it."""
    segments: dict[int, list[LogSegment]] = field(default_factory=dict)
    """By term, oldest first. A term has several if its leader lost entries and appended others."""
    forgotten_index: int = 0
    """No entry or write after this index is forgotten: see `forget`."""
    scan: Scan = field(default_factory=Scan)
    removed: set[NodeId] = field(default_factory=set)
    """The nodes that have left the cluster, and taken their copies with them."""

    def replica(self, node: NodeId) -> ObservedReplica:
        """Return the node's replica, creating it if necessary."""
        found = self.replicas.get(node)
        if found is None:
            found = self.replicas[node] = ObservedReplica(node)
        return found

    def store_entry(
        self, replica: ObservedReplica, entry: LogEntry, at_us: int, sequence: int, is_new: bool
    ) -> tuple[Record, bool]:
        """Add an entry to a log; `is_new` if a leader made it just now. Return its record, and whether log
        matching still holds."""
        index, term = entry.index, entry.term
        before = replica.log.get(index - 1) or self.entry_at(replica, index - 1)
        previous_term = before.term if before is not None else (0 if index == 1 else None)
        record = self.records.get((index, term))
        matches = True
        if record is None and index <= self.forgotten_index and (segment := self._segment_of(index, term)):
            is_again = not is_new or entry.key is None
            record = self.recall(segment, entry) if is_again else self._stand_in(segment, index)
        if record is None:
            record = self._create(replica, entry, before, previous_term, at_us, sequence)
        elif record.entry != entry or (
            previous_term is not None
            and record.previous_term is not None
            and record.previous_term != previous_term
        ):
            # An identity may be reused once no log has the original entry.
            matches = not record.is_held() and not any(
                self.holds(each, record) for each in self.replicas.values()
            )
            record = self._create(replica, entry, before, previous_term, at_us, sequence)
        replaced = replica.log.get(index)
        if replaced is not None and replaced is not record:
            self._forget(replica, replaced, at_us, "conflict")
        replica.log[index] = record
        if index <= replica.last_index:
            replica.lineage.cut(index - 1)
        assert record.segment is not None
        replica.last_index = replica.lineage[record.segment] = index
        if replica.flushed_index >= index:
            replica.flushed_index = index - 1
        record.copies[replica.node] = Copy(at_us)
        return record, matches

    def _create(
        self,
        replica: ObservedReplica,
        entry: LogEntry,
        before: Record | None,
        previous_term: int | None,
        at_us: int,
        sequence: int,
    ) -> Record:
        index, term = entry.index, entry.term
        segment = before.segment if before is not None else None
        if segment is None or segment.term != term or segment.last_index != index - 1:
            base = None
            if segment is not None:
                base = segment.base if segment.term == term else (index - 1, segment.term)
            segment = LogSegment(self.number, term, index, index, base, sequence)
            self.segments.setdefault(term, []).append(segment)
        segment.last_index = index
        record = Record(entry, index, term, previous_term, segment, replica.node, at_us, sequence)
        self._remember(record)
        return record

    def _remember(self, record: Record) -> None:
        entry = record.entry
        self.records[(entry.index, entry.term)] = record
        if entry.key is not None:
            written = self.writes.setdefault(entry.key, [])
            identity = (entry.index, entry.term)
            if not written or written[-1] < identity:
                written.append(identity)
            elif written[bisect_right(written, identity) - 1] != identity:
                insort(written, identity)

    def lead(self, replica: ObservedReplica, term: int, how: str, at_us: int) -> None:
        """Make this replica's log the authoritative one."""
        self.authority, self.authority_term = replica, term
        self.authority_how, self.authority_us = how, at_us

    def truncate(self, replica: ObservedReplica, from_index: int, at_us: int, reason: str) -> list[Record]:
        """Remove the end of a log, and return the removed records, oldest first."""
        removed = []
        for index in range(max(from_index, 1), replica.last_index + 1):
            record = replica.log.pop(index, None)
            if record is not None:
                self._forget(replica, record, at_us, reason)
                removed.append(record)
        last = max(from_index, 1) - 1
        replica.lineage.cut(last)
        replica.last_index = min(replica.last_index, last)
        replica.flushed_index = min(replica.flushed_index, last)
        replica.commit_index = min(replica.commit_index, last)
        replica.applied_index = min(replica.applied_index, last)
        return removed

    def erase(self, replica: ObservedReplica, at_us: int) -> list[Record]:
        """Remove a whole log and the writes outside it, and return their records."""
        removed = [*self.truncate(replica, 1, at_us, "wipe"), *replica.errant.values()]
        for record in replica.errant.values():
            self._forget(replica, record, at_us, "wipe")
        replica.errant, replica.store, replica.empty_indexes = {}, {}, []
        return removed

    @staticmethod
    def _forget(replica: ObservedReplica, record: Record, at_us: int, reason: str) -> None:
        copy = record.copies.get(replica.node)
        if copy is not None and copy.gone_us is None:
            copy.gone_us = at_us
            copy.gone_because = reason

    def install_snapshot(
        self, replica: ObservedReplica, leader: ObservedReplica, index: int, at_us: int
    ) -> None:
        """Make a log equal to its leader's up to a snapshot: the entries behind that aren't lost."""
        for record in list(replica.log.values()):
            if leader.log.get(record.index) is not record or record.index > index:
                self._forget(replica, record, at_us, "conflict")
                del replica.log[record.index]
        for record in leader.log.values():
            if record.index <= index:
                replica.log[record.index] = record
                copy = record.copies.get(replica.node)
                if copy is None or copy.gone_us is not None:
                    record.copies[replica.node] = Copy(at_us, at_us, at_us)
        replica.last_index = replica.flushed_index = replica.applied_index = replica.commit_index = index
        replica.lineage = Lineage(leader.lineage)
        replica.lineage.cut(index)
        replica.empty_indexes = [each for each in leader.empty_indexes if each <= index]

    def flush(self, replica: ObservedReplica, index: int, at_us: int) -> None:
        """Mark everything up to `index` as being on this replica's disk."""
        for position in range(replica.flushed_index + 1, min(index, replica.last_index) + 1):
            record = replica.log.get(position)
            if record is not None:
                record.copies[replica.node].flushed_us = at_us
        replica.flushed_index = max(replica.flushed_index, min(index, replica.last_index))

    def follows(self, later: Record | None, earlier: Record) -> bool:
        """Return whether every log that has `later` also has `earlier`, at or before it.

        All entries of a term come from one leader, so this takes one step per term, not per entry."""
        if later is None or not self._is_current(earlier):
            return is_same(later, earlier)
        index, term = later.index, later.term
        while term > earlier.term:
            segment = self._segment_of(index, term)
            if segment is None or segment.base is None:
                return False
            index, term = segment.base
        return term == earlier.term and index >= earlier.index

    def _is_current(self, record: Record) -> bool:
        """Return whether an entry was in a log, and no newer one has taken its index and term."""
        if self.records.get((record.index, record.term)) is record:
            return True
        return record.segment is not None and self._segment_of(record.index, record.term) is record.segment

    def _segment_of(self, index: int, term: int) -> LogSegment | None:
        """Return the segment of the newest entry with this index and term."""
        if (record := self.records.get((index, term))) is not None:
            return record.segment
        segments = reversed(self.segments.get(term, ()))
        return next((each for each in segments if each.first_index <= index <= each.last_index), None)

    def holds(self, replica: ObservedReplica, record: Record) -> bool:
        """Return whether a replica's log has this entry."""
        if replica.log.get(record.index) is record:
            return True
        if record.index > self.forgotten_index or record.segment is None:
            return False
        return record.index <= replica.lineage.get(record.segment, 0)

    def is_in_authority(self, record: Record) -> bool:
        """Return whether the authoritative log has this entry."""
        authority = self.authority
        if authority is None:
            return False
        return authority.log.get(record.index) is record or self.holds(authority, record)

    # --- forgetting ------------------------------------------------------------------------------

    def entry_at(self, replica: ObservedReplica, index: int) -> Record | None:
        """Return the entry at `index` in a log. If it's forgotten, return a record that stands in for it."""
        return replica.log.get(index) or self.forgotten_at(replica.lineage, index)

    def forgotten_at(self, lineage: Lineage, index: int) -> Record | None:
        """Return a record that stands in for a forgotten entry, or `None` if there's none at `index`."""
        segment = lineage.at(index) if index <= self.forgotten_index else None
        return None if segment is None else self._stand_in(segment, index)

    def writer_at(self, replica: ObservedReplica, index: int, key: str, value: str | None) -> Record | None:
        """Return the entry at `index` in a log, which is known to have given a key this value."""
        record = self.entry_at(replica, index)
        if record is not None and record.is_forgotten:
            kind = "delete" if value is None else "write"
            record.entry = record.entry._replace(kind=kind, key=key, value=value)
        return record

    @staticmethod
    def _stand_in(segment: LogSegment, index: int) -> Record:
        entry = LogEntry(index, segment.term, _FORGOTTEN, None, None, None, None)
        return Record(entry, index, segment.term, None, segment, "", 0, segment.created_sequence)

    def recall(self, segment: LogSegment, entry: LogEntry) -> Record:
        """Give a forgotten entry a record again, now that an event has shown its content."""
        record = self.records.get((entry.index, entry.term))
        if record is not None and record.segment is segment:
            return record
        record = self._stand_in(segment, entry.index)
        record.entry = entry
        if entry.kind == "cas":
            record.is_effective = segment.newest_change(entry.key or "", entry.index) == entry.index
        if self._is_current(record):
            self._remember(record)
        for replica in self.replicas.values():
            if self.holds(replica, record):
                replica.log[entry.index], record.copies[replica.node] = record, Copy(0)
        return record

    def is_in_use(self, record: Record) -> bool:
        """Return whether a replica has an entry in its store or outside its log."""
        key, operation = record.entry.key or "", record.entry.operation
        for each in self.replicas.values():
            for held in (each.store.get(key, (None, None))[1], each.errant.get(operation)):
                if held is not None and held.index == record.index and held.term == record.term:
                    return True
        return False

    def forget(
        self, sequence: int, operations: Container[int | None], examined_max: int | None = None
    ) -> list[Record]:
        """Forget and return the entries created before an event, except those in use or of `operations`."""
        old = []
        for record in self.scan.take(
            self.records.values(), examined_max, lambda each: each.created_sequence < sequence
        ):
            if record.entry.kind == "noop":
                continue  # Its stand-in would pass for a write, whose loss breaks a promise. A term has one.
            is_undecided = record.entry.kind == "cas" and record.is_effective is None and record.is_held()
            if record.entry.operation not in operations and not is_undecided and not self.is_in_use(record):
                old.append(record)
        for record in old:
            del self.records[record.index, record.term]
            self.forgotten_index = max(self.forgotten_index, record.index)
            if record.segment and record.entry.key is not None and record.is_effective is not False:
                record.segment.add_change(record.entry.key, record.index)
            for node in record.copies:
                if self.replicas[node].log.get(record.index) is record:
                    del self.replicas[node].log[record.index]
        for key in dict.fromkeys(record.entry.key for record in old if record.entry.key is not None):
            written = self.writes[key]
            end = bisect_left(written, (self.forgotten_index + 1,))
            written[:end] = [identity for identity in written[:end] if identity in self.records]
        return old

    # --- comparing logs --------------------------------------------------------------------------

    def has_crashed_away(self, record: Record) -> bool:
        """Return whether the leader had this entry, and lost it in a crash or with its disk."""
        copy = record.copies.get(self.authority.node) if self.authority is not None else None
        if copy is None or copy.gone_us is None:
            return False
        return copy.gone_because in ("crash", "wipe") and copy.gone_us >= self.authority_us

    def common_index(self, one: ObservedReplica, other: ObservedReplica) -> int:
        """Return the last index up to which two logs are the same. Logs never become equal again after they
        diverge (Raft §5.3), so bisection finds the point; a tangled shard needs a linear search."""
        low, high = 0, min(one.last_index, other.last_index)
        if self.is_tangled:
            while low < high and is_same(self.entry_at(one, low + 1), self.entry_at(other, low + 1)):
                low += 1
            return low
        while low < high:
            middle = (low + high + 1) // 2
            if is_same(self.entry_at(one, middle), self.entry_at(other, middle)):
                low = middle
            else:
                high = middle - 1
        return low

    def newest_write(self, key: str, at: Record) -> Record | None:
        """Return the newest effective entry about `key` at or before `at`, in the history that ends there."""
        written, newest = self.writes.get(key, []), None
        for position in range(bisect_right(written, (at.index, at.term)) - 1, -1, -1):
            record = self.records.get(written[position])  # It may have been replaced, and then forgotten.
            if record is not None and record.is_effective is not False and self.follows(at, record):
                newest = record
                break
        after = newest.index if newest is not None else 0
        if after >= self.forgotten_index:
            return newest
        index, term = at.index, at.term
        while index > after and (segment := self._segment_of(index, term)) is not None:
            if (changed := segment.newest_change(key, index)) > after:
                return self._stand_in(segment, changed)
            index = segment.first_index - 1
            if segment.base is not None and segment.base[0] == index:
                term = segment.base[1]
        return newest


@dataclass(slots=True)
class ObservedMachine:
    """The state of a node, and since when."""

    state: str = "up"
    """`up`, `dead`, `paused` or `removed`."""
    since_us: int = 0


@dataclass(slots=True)
class ObservedCluster:
    """Everything the judges know about the cluster."""

    shards: dict[int, ObservedShard] = field(default_factory=dict)
    machines: dict[NodeId, ObservedMachine] = field(default_factory=dict)
    cuts: dict[tuple[Address, Address], int] = field(default_factory=dict)
    """Directions that are cut, each with the time when that happened."""
    settings: dict[str, str | int | bool] = field(default_factory=dict)
    """The cluster's settings by public name."""
    own_settings: dict[NodeId, dict[str, str | int | bool]] = field(default_factory=dict)
    """The settings in which single nodes differ."""
    shard_count: int = 1
    """How many shards are in use. Those beyond it have given away all their keys."""

    def settings_of(self, node: NodeId) -> dict[str, str | int | bool]:
        """Return the settings that apply on one node."""
        own = self.own_settings.get(node)
        return {**self.settings, **own} if own else self.settings

    def shard(self, number: int) -> ObservedShard:
        """Return the shard with this number, creating it if necessary."""
        found = self.shards.get(number)
        if found is None:
            found = self.shards[number] = ObservedShard(number)
        return found

    def machine(self, node: NodeId) -> ObservedMachine:
        """Return the node's machine, creating it if necessary."""
        found = self.machines.get(node)
        if found is None:
            found = self.machines[node] = ObservedMachine()
        return found

    def set_machine(self, node: NodeId, state: str, at_us: int) -> None:
        """Record a machine's new state. A dead or removed machine no longer leads."""
        machine = self.machine(node)
        machine.state, machine.since_us = state, at_us
        if state in ("dead", "removed"):
            for shard in self.shards.values():
                replica = shard.replicas.get(node)
                if replica is not None:
                    replica.is_leader = False

    def live_leader(self, shard: ObservedShard) -> ObservedReplica | None:
        """Return the leader of the newest term if it runs, or None."""
        leader = shard.authority
        if leader is None or not leader.is_leader or self.machine(leader.node).state != "up":
            return None
        return leader
