"""The protocol's own promises (Raft, Figure 3), checked at every event that could break one.

- **One leader per term** (election safety).
- **Log matching**: two logs that share an entry (index and term) are identical up to it. Each entry remembers
  the term of the one before it, so comparing that at every append proves the rest by induction.
- **Commits kept** (leader completeness): an entry is committed once a leader's `commit.advanced`
  covers it. Every leader of a later term must have it from the start. The empty entry that only marks the
  beginning of a term doesn't count: nobody wrote it, so nobody has lost it.
- **State machine agreement**: no two nodes treat different entries at one index as committed. An entry may be
  applied before it's committed and truncated later: some policies let clients read it early. And an entry
  has the same result on every node, which a statement such as `uuid()` doesn't.
- **Acknowledged means committed**: with replication `quorum` or `sync`, and level `flushed` or `applied`, a
  leader answers OK only for committed entries. (At level `received`, they may be uncommitted.)
"""

from __future__ import annotations

from dataclasses import dataclass, field

from server.observers.guarantees.findings import Finding, Promise, promised
from server.observers.guarantees.observed import (
    ObservedCluster,
    ObservedReplica,
    ObservedShard,
    Record,
    is_same,
)
from server.observers.guarantees.segments import Lineage, LogSegment
from server.simulator.cluster.families import family_of
from server.simulator.cluster.functions import Computed
from server.simulator.cluster.messages import LogEntry, NodeId
from server.simulator.cluster.phrases import assignment, counted


@dataclass(slots=True)
class Committed:
    """The committed entries of one shard, as its leaders announced them."""

    records: dict[int, Record] = field(default_factory=dict)
    last_index: int = 0
    lineage: Lineage = field(default_factory=Lineage)
    """The committed entries that `records` no longer has."""
    first_indexes: dict[LogSegment, int] = field(default_factory=dict)
    """The index at which these begin in each segment. A leader may not have announced the earlier ones."""

    def at(self, shard: ObservedShard, index: int) -> Record | None:
        """Return the entry that's committed at an index."""
        if (record := self.records.get(index)) is not None:
            return record
        record = shard.forgotten_at(self.lineage, index)
        return record if record and record.segment and index >= self.first_indexes[record.segment] else None

    def forget(self, record: Record) -> None:
        """Keep only the place of a committed entry."""
        self.records.pop(record.index, None)
        if (segment := record.segment) is not None:
            first = self.first_indexes[segment] if segment in self.lineage else record.index
            self.first_indexes[segment] = min(first, record.index)
            self.lineage[segment] = max(record.index, self.lineage.get(segment, 0))


@dataclass(slots=True)
class Invariants:
    """Checks the protocol's promises. `Judges` calls it after updating its model of the cluster."""

    cluster: ObservedCluster
    leaders: dict[tuple[int, int], NodeId] = field(default_factory=dict)
    """The node that first led each (shard, term)."""
    committed: dict[int, Committed] = field(default_factory=dict)
    one_leader_per_term: Promise = promised(
        "one_leader_per_term", "One leader per term", "No term has had two leaders."
    )
    log_matching: Promise = promised(
        "log_matching", "Log matching", "Logs that share an entry are identical up to it."
    )
    committed_never_lost: Promise = promised(
        "committed_never_lost", "Commits kept", "Every later leader had all committed entries."
    )
    state_machine_agreement: Promise = promised(
        "state_machine_agreement",
        "State machine agreement",
        "No two nodes committed different entries at the same index.",
    )
    acknowledged_is_committed: Promise = promised(
        "acknowledged_is_committed",
        "Acknowledged means committed",
        "Under quorum and sync, only committed writes were acknowledged.",
        "no write has been acknowledged under quorum or sync, at level flushed or applied",
    )

    def promises(self) -> tuple[Promise, ...]:
        """Return the five promises in display order."""
        return (
            self.one_leader_per_term, self.log_matching, self.committed_never_lost,
            self.state_machine_agreement, self.acknowledged_is_committed,
        )  # fmt: skip

    def forget(self, shard: ObservedShard, records: list[Record]) -> None:
        """Forget the entries that the model of the cluster has forgotten."""
        if (committed := self.committed.get(shard.number)) is not None:
            for record in records:
                if is_same(committed.records.get(record.index), record):
                    committed.forget(record)

    def log_mismatched(self, shard: ObservedShard, replica: ObservedReplica, entry: LogEntry) -> Finding:
        """Report an entry that differs between two logs, or that follows different entries there."""
        shard.is_tangled = True
        return self.log_matching.break_with(
            f"Entry {entry.index} of term {entry.term} ({entry.label}) on {replica.node} differs from that "
            "entry in another log, or follows a different one.",
            *_operations(entry),
        )

    def leader_started(self, shard: ObservedShard, replica: ObservedReplica, term: int) -> list[Finding]:
        """Check that a new leader is the only one of its term and has every committed entry."""
        findings = []
        first = self.leaders.setdefault((shard.number, term), replica.node)
        if first != replica.node:
            findings.append(
                self.one_leader_per_term.break_with(
                    f"Both {first} and {replica.node} became leader of term {term}."
                )
            )
        committed = self.committed.get(shard.number)
        if committed is not None and term >= shard.authority_term:
            findings += self._judge_completeness(shard, replica, term, committed)
        return findings

    def _judge_completeness(
        self, shard: ObservedShard, replica: ObservedReplica, term: int, committed: Committed
    ) -> list[Finding]:
        last = committed.at(shard, committed.last_index)
        if last is None or (shard.holds(replica, last) and not shard.is_tangled):
            return []
        missing: list[Record] = []
        index = committed.last_index
        while index > 0 and not is_same(shard.entry_at(replica, index), record := committed.at(shard, index)):
            committed.records.pop(index, None)
            if record is not None and record.entry.kind != "noop":
                missing.append(record)
            index -= 1
        committed.last_index = index  # From here on, the new leader's log is the authoritative one.
        committed.lineage.cut(index)
        if not missing:
            return []
        missing.reverse()
        entries = counted(len(missing), "committed entry")
        first = "a change of members" if missing[0].entry.kind == "members" else missing[0].label
        says = (
            f"{replica.node} became leader of term {term} without {entries}, "
            f"starting with {first} at index {missing[0].index}."
        )
        operations = [number for record in missing for number in _operations(record.entry)]
        return [self.committed_never_lost.break_with(says, *operations)]

    def commit_advanced(
        self, shard: ObservedShard, replica: ObservedReplica, before: int, at_us: int
    ) -> list[Finding]:
        """Check what a replica's higher commit index covers: a leader commits entries, others learn of
        them."""
        committed = self.committed.get(shard.number)
        if committed is None:
            committed = self.committed[shard.number] = Committed()
        if not replica.is_leader:
            return self._judge_news(shard, replica, committed)
        last = committed.last_index
        if last and is_same(shard.entry_at(replica, last), committed.at(shard, last)):
            before = max(before, last)  # Everything before it is the same too, by log matching.
        findings = []
        for index in range(before + 1, min(replica.commit_index, replica.last_index) + 1):
            record = shard.entry_at(replica, index)
            if record is not None:
                findings += self._commit(shard, replica, committed, record, at_us)
        return findings

    def _commit(
        self,
        shard: ObservedShard,
        replica: ObservedReplica,
        committed: Committed,
        record: Record,
        at_us: int,
    ) -> list[Finding]:
        if record.committed_us is None:
            record.committed_us = at_us
        findings = []
        known = committed.at(shard, record.index)
        if known is not None and not is_same(known, record):
            findings.append(self._disagreement(replica.node, record.index, record.term, known))
        authority = shard.authority
        is_missing = not shard.is_in_authority(record) and not shard.has_crashed_away(record)
        if authority is not None and authority is not replica and is_missing:
            says = (
                f"{replica.node}, a former leader, committed {record.label} at index {record.index}, "
                f"but {authority.node}, the leader of term {shard.authority_term}, doesn't have it."
            )
            if record.entry.kind != "noop":
                findings.append(self.committed_never_lost.break_with(says, *_operations(record.entry)))
            return findings
        committed.records[record.index] = record
        if record.is_forgotten:
            committed.forget(record)
        committed.last_index = max(committed.last_index, record.index)
        return findings

    def _judge_news(
        self, shard: ObservedShard, replica: ObservedReplica, committed: Committed
    ) -> list[Finding]:
        index = min(replica.commit_index, committed.last_index)
        record, known = shard.entry_at(replica, index), committed.at(shard, index)
        if record is None or known is None or is_same(record, known):
            return []
        return [self._disagreement(replica.node, index, record.term, known)]

    def applied(self, shard: ObservedShard, replica: ObservedReplica, index: int, term: int) -> list[Finding]:
        """Check that an entry a node applied as committed is the one that was committed."""
        if index > replica.commit_index:
            return []
        committed = self.committed.get(shard.number)
        known = committed.at(shard, index) if committed is not None else None
        if known is None or known.term == term:
            return []
        return [self._disagreement(replica.node, index, term, known)]

    def computed(self, node: NodeId, entry: LogEntry, result: str | None) -> list[Finding]:
        """Check that a function gave a node the result that it gave the first one."""
        value, key = entry.value, entry.key or ""
        if not isinstance(value, Computed) or result in (None, value.result):
            return []
        first = "it first got" if node == value.origin else f"{value.origin} got"
        says = (
            f"{node} ran {entry.label} again and got {assignment(key, result)}, but {first} "
            f"{assignment(key, value.result)}. No node reports an error."
        )
        return [self.state_machine_agreement.break_with(says, *_operations(entry))]

    def _disagreement(self, node: NodeId, index: int, term: int, known: Record) -> Finding:
        label = "an empty entry" if known.entry.kind == "noop" else known.label
        says = (
            f"{node} treated its entry {index} of term {term} as committed, but a different entry was "
            f"committed in that place: {label} of term {known.term}."
        )
        return self.state_machine_agreement.break_with(says, *_operations(known.entry))

    def acknowledged(
        self, node: NodeId, operation: int, record: Record | None, own_policy: str | None
    ) -> list[Finding]:
        """Check that an acknowledged entry is committed, if `quorum` or `sync` promises it."""
        settings = self.cluster.settings_of(node)
        replication = own_policy or settings.get("replication")
        if replication not in ("quorum", "sync") or settings.get("level") == "received":
            return []
        if not family_of(settings).commits_in_order:
            return []
        self.acknowledged_is_committed.judge()
        if record is not None and record.committed_us is not None:
            return []
        what = record.entry.label if record is not None else f"operation {operation}"
        says = f"{node} acknowledged {what} under {replication} replication before it was committed."
        return [self.acknowledged_is_committed.break_with(says, operation)]


def _operations(entry: LogEntry) -> tuple[int, ...]:
    return () if entry.operation is None else (entry.operation,)
