"""Judges each read: which state its answer came from, and how old that was.

A read is *stale* if it misses a write that its caller could have relied on: a write to the same key that's
in the authoritative log, that a client had been told succeeded **before the read was called**, and that the
answering node hadn't applied. A read isn't stale if it returns a newer value than the last acknowledged one,
misses a write acknowledged during the read, or misses a lost write (the ledger reports those).

`entries` counts the acknowledged writes to the key that were missed. `staleness_us` is the time from the
first client being told of one of them to the answer. `entries_behind` counts the log entries of any key that
the leader had applied and the answering node hadn't.

**Bounded staleness** (Terry, *Replicated Data Consistency Explained Through Baseball*, 2011): no read misses
a write that was acknowledged more than `staleness-bound` before the read was called.
"""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import dataclass, field

from server.observers.guarantees.findings import Finding, Promise, promised, seconds, value_text
from server.observers.guarantees.ledger import Ledger, Life, Shown
from server.observers.guarantees.observed import ObservedCluster, ObservedReplica, ObservedShard, Record
from server.observers.guarantees.segments import OUT_OF_ORDER_MAX
from server.simulator.cluster.events import ReadAnswered
from server.simulator.cluster.functions import first_result, is_call
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.phrases import EXACT, counted, duration, mention


@dataclass(slots=True)
class ReadJudgement:
    """An answered read, compared with the state of the leader with the highest term at that moment."""

    operation: int
    key: str
    node: NodeId
    value: str | None
    version: int
    answered_us: int
    leader: NodeId | None
    """The running leader with the highest term; `None` if there was none."""
    leader_value: str | None
    leader_version: int
    stale: bool
    entries: int
    """Number of acknowledged writes to the key that it missed."""
    staleness_us: int
    """Time since a client was told of the first missed write; 0 if it missed none."""
    entries_behind: int
    """Log entries of any key that the leader had applied and this node hadn't."""
    missed: int | None
    """Operation number of the first missed write."""
    missed_label: str | None
    is_dirty: bool
    """True if the value came from an entry that isn't in the authoritative log."""
    lost_label: str | None = None
    """The newest lost write to the key, if it's newer than the value returned."""
    first_value: str | None = None
    """If the value came from a statement: the result on the node that accepted its write."""

    @property
    def says(self) -> str:
        """One sentence: what was returned, by which node, and how that compares."""
        answer = f"{self.node} answered {value_text(self.key, self.value)}"
        if self.stale:
            behind = ""
            if self.leader and self.entries_behind:
                behind = f"; it was {counted(self.entries_behind, 'log entry')} behind {self.leader}"
            return (
                f"{answer} and missed {counted(self.entries, 'acknowledged write')} to {mention(self.key)}: "
                f"{self.missed_label} had been acknowledged {duration(self.staleness_us)} earlier{behind}."
            )
        if self.is_dirty:
            return f"{answer} from an entry that isn't in {self.leader or 'the last leader'}'s log."
        if self.first_value not in (None, self.value):
            first = value_text(self.key, self.first_value)
            return f"{answer}, its own result of a write that first gave {first}."
        if self.leader is None:
            return f"{answer} while there was no leader."
        if self.leader != self.node and self.leader_version != self.version:
            held = value_text(self.key, self.leader_value)
            return f"{answer} while the leader, {self.leader}, had {held}: no promise was broken."
        if self.lost_label is not None:
            return f"{answer}, the newest value that still exists: {self.lost_label} was lost."
        return f"{answer}, the newest value."


@dataclass(slots=True)
class Reads:
    """Judges every answered read. Called by `Judges`."""

    cluster: ObservedCluster
    ledger: Ledger
    judgements: dict[int, ReadJudgement] = field(default_factory=dict)
    pending: dict[int, list[ReadJudgement]] = field(default_factory=dict)
    """Judgements of reads that the client has no answer to yet. A retried read may get several answers."""
    stale_count: int = 0
    bounded_staleness: Promise = promised(
        "bounded_staleness",
        "Bounded staleness",
        "No read was older than the staleness bound allows.",
        "no read has been answered",
    )

    def promises(self) -> tuple[Promise, ...]:
        """Return the promises about reads that don't depend on the client."""
        return (self.bounded_staleness,)

    def answered(self, life: Life, event: ReadAnswered) -> None:
        """Record a node's answer, and judge it against what it should have been."""
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        record = shown_record(shard, replica, event.key, event.version, event.applied_index)
        state = shard.entry_at(replica, max(event.applied_index, event.version))
        if state is not None or event.applied_index == 0:  # Otherwise nothing is known about it.
            if life.answers is None:
                life.answers = []
            life.answers.append(
                Shown(
                    life.operation, event.node, event.value, event.version, record, state,
                    shard.number, event.at_us, life.called_us,
                )
            )  # fmt: skip
        judgement = self._judge(life, event, shard, replica, record)
        self.judgements[life.operation] = judgement
        self.pending.setdefault(life.operation, []).append(judgement)

    def ended(self, life: Life) -> list[Finding]:
        """Keep the judgement of the answer that the client accepted."""
        taken = (life.answered_by, life.result, life.version)
        for judgement in self.pending.pop(life.operation, ()):
            if life.outcome == "ok" and (judgement.node, judgement.value, judgement.version) == taken:
                return self._accept(life, judgement)
        return []

    def _accept(self, life: Life, judgement: ReadJudgement) -> list[Finding]:
        self.judgements[life.operation] = judgement
        self.bounded_staleness.judge()
        if not judgement.stale:
            return []
        self.stale_count += 1
        named = (judgement.missed,) if judgement.missed is not None else ()
        stale = Finding("fresh_reads", False, judgement.says, (*named, life.operation))
        return [stale, *self._judge_bound(life, judgement)]

    def _judge_bound(self, life: Life, judgement: ReadJudgement) -> list[Finding]:
        """Check how long ago the first missed write had been acknowledged, against the staleness bound."""
        bound_us = self.cluster.settings.get("staleness-bound")
        if not isinstance(bound_us, int) or judgement.missed is None:
            return []
        late_us = judgement.staleness_us - (judgement.answered_us - life.called_us)
        if late_us <= bound_us:
            return []
        says = (
            f"Client {life.client} read {value_text(life.key, judgement.value)} from {judgement.node} at "
            f"{seconds(life.called_us)}, but {judgement.missed_label} had been acknowledged "
            f"{duration(late_us, 4)} earlier. The staleness bound is {duration(bound_us, EXACT)}."
        )
        return [self.bounded_staleness.break_with(says, judgement.missed, life.operation)]

    def _judge(
        self,
        life: Life,
        event: ReadAnswered,
        shard: ObservedShard,
        replica: ObservedReplica,
        record: Record | None,
    ) -> ReadJudgement:
        leader = self.cluster.live_leader(shard)
        leader_value, leader_version = None, 0
        if leader is not None:
            leader_value, held = leader.store.get(life.key, (None, None))
            leader_version = held.index if held is not None else 0
        position = _position(shard, replica, max(event.applied_index, event.version))
        missed_count, missed = self._missed(life, shard.number, position)
        told_us, first, label = event.at_us, None, None
        if missed is not None and missed.returned_us is not None:
            told_us, first, label = missed.returned_us, missed.operation, missed.label
        if position < shard.forgotten_index:
            for writes in self.ledger.forgotten.get(shard.number, {}).values():
                count, oldest = writes.after(life.key, position)
                missed_count += count
                if oldest is not None and oldest.told_us <= told_us:
                    (told_us, first), label = oldest, f"a write to {mention(life.key)}"
        return ReadJudgement(
            life.operation, life.key, event.node, event.value, event.version, event.at_us,
            leader.node if leader is not None else None, leader_value, leader_version,
            missed_count > 0, missed_count, event.at_us - told_us,
            max(0, leader.applied_index - position) if leader is not None else 0,
            first, label,
            record is not None and shard.authority is not None
            and not shard.is_in_authority(record),
            self._lost_since(life.key, record),
            first_result(record.entry.value) if record is not None and is_call(record.entry.value) else None,
        )  # fmt: skip

    def _lost_since(self, key: str, record: Record | None) -> str | None:
        """Return the last write to the key that's lost now and had reached a log after `record`."""
        for operation in reversed(self.ledger.lost):
            lost = self.ledger.lives[operation]
            if lost.key == key and lost.records:
                is_newer = record is None or lost.records[-1].created_sequence > record.created_sequence
                return lost.label if is_newer else None
        return None

    def _missed(self, life: Life, shard: int, position: int) -> tuple[int, Life | None]:
        """Return how many writes to the key, acknowledged before the call, are after `position` in the log,
        and the one whose client was told first. Costs a bisection, the writes acknowledged during the read,
        and a look at a few neighbours."""
        key = self.ledger.keys.get((shard, life.key))
        if key is None or not key.order or key.order[-1][0] <= position:
            return 0, None
        start = bisect_right(key.order, (position + 1, -1))
        count = len(key.order) - start
        for sequence, index in reversed(key.told):
            if sequence < life.called_sequence:
                break
            count -= index > position
        if count <= 0:
            return 0, None
        # Clients are told in nearly the same order as the log, so the first one told of a missed write is
        # close to `start`.
        first, first_sequence = None, life.called_sequence
        for _, operation in key.order[start : start + OUT_OF_ORDER_MAX]:
            write = self.ledger.lives[operation]
            if write.returned_sequence is not None and write.returned_sequence < first_sequence:
                first, first_sequence = write, write.returned_sequence
            elif write.called_sequence > first_sequence and not self.ledger.has_errant:
                break  # The rest reached the log even later, and clients are told only after that.
        return (0, None) if first is None else (count, first)


def _position(shard: ObservedShard, replica: ObservedReplica, applied_index: int) -> int:
    """Return how much of the authoritative log this replica's state includes: what it has applied, but no
    further than the point where the two logs diverge."""
    authority = shard.authority
    if authority is None or authority is replica or applied_index == 0:
        return applied_index
    state = replica.log.get(applied_index)
    # A leader that has lost its own copy in a crash doesn't make the other copies any older.
    if state is not None and (authority.log.get(applied_index) is state or shard.has_crashed_away(state)):
        return applied_index
    return min(applied_index, shard.common_index(authority, replica))


def shown_record(
    shard: ObservedShard, replica: ObservedReplica, key: str, version: int, applied_index: int
) -> Record | None:
    """Return the entry that a read of `key` saw, which may be a delete, or `None` if there was none."""
    _, record = replica.store.get(key, (None, None))
    if record is not None and (record.index <= applied_index or replica.has_errant(record)):
        return record
    if version > 0:
        return shard.entry_at(replica, version)
    state = shard.entry_at(replica, applied_index)
    return shard.newest_write(key, state) if state is not None else None
