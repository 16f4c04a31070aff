"""The ledger: follows every operation from call to end, and finds acknowledged writes that were lost.

*Acknowledged* means that the client was told: `operation.ended` with `ok` for a write, cas or delete. *Lost*
means acknowledged, but missing from the *authoritative log*: the log of the leader with the highest term,
dead or alive.

- When a new leader starts, every acknowledged write that its log lacks is lost, and a lost write that its log
  has is back.
- When a crash or a lost disk truncates the authoritative log, a write that another log still has stays
  undecided until the next leader starts. A write that no log has is lost at once.
- A write that a deposed leader acknowledges late is lost at once if the newer leader's log lacks it.

A retried operation without an idempotency key may have several entries; one of them is enough.
"""

from __future__ import annotations

from bisect import bisect_left, insort
from dataclasses import dataclass, field

from server.observers.guarantees.findings import Finding, Verdict, seconds
from server.observers.guarantees.losses import Loss, evidence, loss_of
from server.observers.guarantees.observed import (
    ObservedCluster,
    ObservedReplica,
    ObservedShard,
    Record,
)
from server.observers.guarantees.scan import Scan
from server.observers.guarantees.schema import LifeEntry, LifeLine
from server.observers.guarantees.segments import ForgottenWrite, ForgottenWrites, LogSegment
from server.simulator.cluster.events import OperationStarted
from server.simulator.cluster.functions import FunctionCall, first_result
from server.simulator.cluster.given_logs import NO_LOGS
from server.simulator.cluster.messages import ClientId, LogEntry, NodeId
from server.simulator.cluster.phrases import counted, entry_label, mention

UNANSWERED_KEPT = 1_000
"""How many old writes without an answer stay known. Such a write may take effect at any later time."""


@dataclass(slots=True)
class Shown:
    """The answer one read gave its client: the entry it saw and the state behind it."""

    operation: int
    node: NodeId
    value: str | None
    version: int
    record: Record | None
    """The entry that wrote the value; `None` if the key was never written."""
    state: Record | None
    """The last entry that the answering node had applied; `None` if there was none."""
    shard: int
    at_us: int
    called_us: int = 0
    returned_sequence: int = 0
    """The event at which the client got it."""


@dataclass(slots=True)
class Life:
    """One operation from its call to its end. Times are virtual microseconds."""

    operation: int
    client: ClientId
    kind: str
    key: str
    value: str | None
    expected: str | None
    called_us: int
    called_sequence: int
    outcome: str = "pending"
    returned_us: int | None = None
    returned_sequence: int | None = None
    result: str | None = None
    answered_by: NodeId | None = None
    shard: int = 0
    records: list[Record] = field(default_factory=list)
    """Its log entries: none for a read, several after a retry that wasn't recognised."""
    present: int = 0
    """Number of these entries in the authoritative log."""
    confirmed_us: int | None = None
    """When the leader answered OK, which is before the client hears it."""
    confirmed_by: NodeId | None = None
    confirmed: Record | None = None
    answers: list[Shown] | None = None
    """For a read in progress: every answer that a node gave, oldest first."""
    version: int = 0
    """The version that the client got with its answer."""
    is_on_leader_path: bool = True
    """True if its outcome says something about the leader, unlike a read sent to a follower."""
    floor: int = 0
    """Log position of the newest operation on this key that had ended when this one was called."""
    own_write: Record | None = None
    """For a read: this client's newest write to the key that was acknowledged before the call."""
    last_shown: Shown | None = None
    """For a read: the newest value of the key that this client had seen before the call."""
    horizon: Shown | None = None
    """For a read: the newest entry of any key that this client had seen before the call."""
    replication: str | None = None
    """Its own acknowledge policy, if it has one."""
    computed: str | None = None
    """For a function, whose result the client isn't told: the value that a read first showed it to have."""
    held_by: tuple[NodeId, ...] = ()
    """The nodes that the leader knew to have it when it answered OK, including itself."""
    is_mutation: bool = field(init=False, repr=False)
    """True if it needs an entry in the log."""

    def __post_init__(self) -> None:
        self.is_mutation = self.kind != "read"

    @classmethod
    def begun_by(cls, event: OperationStarted) -> Life:
        """Return the operation that this event begins."""
        return cls(
            event.operation, event.client, event.operation_kind, event.key, event.value,
            event.expected, event.at_us, event.sequence, shard=event.shard, replication=event.replication,
        )  # fmt: skip

    def taken_answer(self) -> Shown | None:
        """Return the answer that the client accepted. A node that was asked twice may have given two."""
        for each in self.answers or ():
            if each.node == self.answered_by and each.value == self.result and each.version == self.version:
                return each
        return None

    @property
    def written(self) -> str | None:
        """The value that a history gives this write. For a function, that's its result."""
        return self.computed or first_result(self.records[-1].entry.value if self.records else self.value)

    @property
    def is_acknowledged(self) -> bool:
        """True if the client was told that this write, cas or delete succeeded."""
        return self.outcome == "ok" and self.kind != "read"

    @property
    def label(self) -> str:
        """Its name in sentences: `x=3`, `x:1→2`, `delete x`, `read x`."""
        if self.records and type(self.value) is FunctionCall:
            return self.records[-1].label
        if self.kind in ("write", "cas"):
            return entry_label(self.kind, self.key, self.value, self.expected)
        return f"{self.kind} {mention(self.key)}"

    @property
    def noun(self) -> str:
        """Its name as a noun: `x=3`, `x:1→2`, `the delete of x`, `the read of x`."""
        return self.label if self.kind in ("write", "cas") else f"the {self.kind} of {mention(self.key)}"


@dataclass(slots=True)
class AcknowledgedKey:
    """The acknowledged writes to one key that are in the authoritative log."""

    order: list[tuple[int, int]] = field(default_factory=list)
    """(index, operation), in log order."""
    told: list[tuple[int, int]] = field(default_factory=list)
    """(sequence number of the event that told the client, index), in the order clients were told."""


@dataclass(slots=True)
class Ledger:
    """Follows every operation. `Judges` calls one method for each kind of event."""

    cluster: ObservedCluster
    lives: dict[int, Life] = field(default_factory=dict)
    acknowledged: int = 0
    lost: dict[int, str] = field(default_factory=dict)
    """Why each lost operation was lost. Empty again once the authoritative log has them all."""
    keys: dict[tuple[int, str], AcknowledgedKey] = field(default_factory=dict)
    """By shard and key: log indexes can only be compared within a shard."""
    open: dict[int, None] = field(default_factory=dict)
    """Acknowledged operations missing from the authoritative log but present in another: the next leader
    decides their fate."""
    surprises: dict[int, str] = field(default_factory=dict)
    """Operations that got no answer although the leader has them, each with a sentence about it."""
    forgotten: dict[int, dict[LogSegment, ForgottenWrites]] = field(default_factory=dict)
    """The acknowledged writes that are no longer in `lives`, by shard and segment."""
    forgotten_lost_count: int = 0
    """Number of these that are lost."""
    has_errant: bool = False
    """True once there's an errant write, which may reach a log only after its client was told."""
    waiting_reads: dict[int, int] = field(default_factory=dict)
    """The event that began each read that hasn't ended, oldest first."""
    scan: Scan = field(default_factory=Scan)
    losses: dict[int, Loss] = field(default_factory=dict)
    """The circumstances of each operation in `lost`."""

    @property
    def lost_count(self) -> int:
        """Number of acknowledged writes missing from the authoritative log."""
        return len(self.lost) + self.forgotten_lost_count

    def lost_operations(self) -> list[int]:
        """Return every lost operation in order, including forgotten ones."""
        segments = (each for shard in self.forgotten.values() for each in shard.values())
        return sorted((*self.lost, *(operation for each in segments for operation in each.lost())))

    # --- forgetting ------------------------------------------------------------------------------

    def forget_before(self, sequence: int, examined_max: int | None = None) -> list[int]:
        """Forget operations that ended before an event, and return them. Those whose entry is in use stay."""
        old = []
        for life in self.scan.take(
            self.lives.values(), examined_max, lambda each: each.called_sequence < sequence
        ):
            if life.returned_sequence is None or life.returned_sequence >= sequence:
                continue
            if not life.records or self._can_forget(life):
                old.append(life)
        unanswered = [life.operation for life in old if life.is_mutation and life.outcome == "unknown"]
        kept = set(unanswered[-UNANSWERED_KEPT:])
        old = [life for life in old if life.operation not in self.lost and life.operation not in kept]
        for life in old:
            del self.lives[life.operation]
            self.surprises.pop(life.operation, None)
            if life.is_acknowledged and life.records and (segment := life.records[0].segment) is not None:
                self._unlist(life)
                shard = self.forgotten.setdefault(life.shard, {})
                writes = shard.get(segment) or shard.setdefault(segment, ForgottenWrites(segment))
                write = ForgottenWrite(life.returned_us or 0, life.operation)
                writes.add(life.key, life.records[0].index, life.client, write)
                observed = self.cluster.shard(life.shard)  # It may get to the write's entry only later.
                observed.forgotten_index = max(observed.forgotten_index, life.records[0].index)
        return [life.operation for life in old]

    def _can_forget(self, life: Life) -> bool:
        """Return whether a write's first entry alone decides its fate. That's false for a write outside the
        log, and for one that a retry took to another leader."""
        if any(map(self.cluster.shard(life.shard).is_in_use, life.records)):
            return False
        segment = life.records[0].segment
        return not life.is_acknowledged or (
            life.present > 0
            and segment is not None
            and segment.shard == life.shard
            and all(each.segment is segment for each in life.records)
        )

    def recall(self, entry: LogEntry) -> tuple[Life, ForgottenWrites] | None:
        """Follow a forgotten acknowledged write again, because it's about to get a second entry. Return it
        and where it was, or `None` if the entry belongs to no such write."""
        operation, key = entry.operation or 0, entry.key or ""
        for writes in (each for shard in self.forgotten.values() for each in shard.values()):
            if (row := writes.take(key, operation, entry.index)) is not None:
                break
        else:
            return None
        (index, client, told_us), segment = row, writes.segment
        shard, sequence = self.cluster.shard(segment.shard), segment.created_sequence
        record = shard.recall(segment, entry._replace(index=index, term=segment.term))
        life = self.lives[operation] = Life(
            operation, client, entry.kind, key, entry.value, entry.expected, told_us, sequence, "ok", told_us,
            sequence, shard=shard.number, records=[record], present=int(shard.is_in_authority(record)),
        )  # fmt: skip
        if index > writes.kept_index:
            self.forgotten_lost_count -= 1
            self._lose(life, shard)
        elif life.present:
            self._list(life, shard)
        else:
            self.open[operation] = None
        return life, writes

    def judge_forgotten(self, shard: ObservedShard, is_final: bool) -> dict[ForgottenWrites, int]:
        """Judge the forgotten writes of a shard as `_judge` does the others. Return those that have new
        losses, each with the index at which these end."""
        losses: dict[ForgottenWrites, int] = {}
        if shard.authority is None:
            return losses
        for segment, writes in self.forgotten.get(shard.number, {}).items():
            before, kept = writes.kept_index, shard.authority.lineage.get(segment, 0)
            if not is_final:
                present = (each for each in shard.replicas.values() if each.node not in shard.removed)
                held = max((each.lineage.get(segment, 0) for each in present), default=0)
                kept = max(kept, min(before, held))
            if kept != before:
                self.forgotten_lost_count -= writes.lost_count()
                writes.lost_after = kept if kept < segment.last_index else None
                self.forgotten_lost_count += writes.lost_count()
            if kept < before:
                losses[writes] = before
        return losses

    # --- what happens to entries -----------------------------------------------------------------

    def entry_stored(
        self, shard: ObservedShard, replica: ObservedReplica, record: Record
    ) -> tuple[Life | None, list[Finding]]:
        """Record that an entry reached a log. Return the operation it belongs to, if it's known."""
        operation = record.entry.operation
        life = self.lives.get(operation) if operation is not None else None
        if life is None:
            return None, []
        if all(known is not record for known in life.records):
            life.records.append(record)
            life.shard = shard.number
        if replica is not shard.authority:
            return life, []
        life.present += 1
        if life.operation in self.lost or life.operation in self.open:
            return life, self._judge(life, shard)
        return life, []

    def errant_logged(self, shard: ObservedShard, replica: ObservedReplica, record: Record) -> None:
        """Count a write only once, now that a node that had it outside its log has it in the log."""
        del replica.errant[record.entry.operation]
        life = self.lives.get(record.entry.operation or 0)
        if life is not None and replica is shard.authority:
            life.present -= 1
            self._judge(life, shard)

    def truncated(
        self, shard: ObservedShard, replica: ObservedReplica, removed: list[Record]
    ) -> list[Finding]:
        """Update operations whose entries were removed from a log, and judge the acknowledged ones again."""
        findings = []
        for record in removed:
            operation = record.entry.operation
            life = self.lives.get(operation) if operation is not None else None
            if life is None:
                continue
            if replica is shard.authority:
                life.present = max(0, life.present - 1)
            if life.is_acknowledged and life.operation not in self.lost:
                findings += self._judge(life, shard)
        return findings

    def leader_started(
        self, shard: ObservedShard, previous: ObservedReplica | None, replica: ObservedReplica
    ) -> list[Finding]:
        """Make this replica's log the authoritative one, and judge every operation that this affects."""
        touched: dict[int, Life] = {}
        if previous is not replica:
            common = shard.common_index(previous, replica) if previous is not None else 0
            if previous is not None:
                self._shift(previous, common, -1, touched)
            self._shift(replica, common, +1, touched)
        for operation in self.open:
            if self.lives[operation].shard == shard.number:
                touched[operation] = self.lives[operation]
        findings = []
        for operation in sorted(touched):
            life = touched[operation]
            findings += self._judge(life, shard, is_final=True)
            findings += self._judge_surprise(life, shard)
        return findings

    def _shift(self, replica: ObservedReplica, common: int, change: int, touched: dict[int, Life]) -> None:
        logged = map(replica.log.get, range(common + 1, replica.last_index + 1))
        for record in (*logged, *replica.errant.values()):
            if record is None or record.entry.operation is None:
                continue
            life = self.lives.get(record.entry.operation)
            if life is not None:
                life.present = max(0, life.present + change)
                touched[life.operation] = life

    # --- what clients are told -------------------------------------------------------------------

    def confirmed(
        self, shard: ObservedShard, life: Life, node: NodeId, at_us: int, record: Record | None
    ) -> None:
        """Record that a leader answered OK; the client learns it later or never."""
        if life.confirmed_us is None:
            life.confirmed_us, life.confirmed_by, life.confirmed = at_us, node, record
            life.shard = shard.number

    def ended(self, life: Life) -> list[Finding]:
        """Judge an operation whose client now has the outcome: from here on, an OK is a promise."""
        shard = self.cluster.shard(life.shard)
        if not life.is_mutation:
            return []
        if life.outcome != "ok":
            return self._judge_surprise(life, shard)
        self.acknowledged += 1
        if life.present > 0:
            self._list(life, shard)
            return []
        return self._judge(life, shard)

    def _judge_surprise(self, life: Life, shard: ObservedShard) -> list[Finding]:
        if life.outcome != "unknown" or life.present == 0 or life.operation in self.surprises:
            return []
        leader = f"the leader, {shard.authority.node}," if shard.authority is not None else "the leader"
        says = (
            f"Client {life.client} gave up on {life.label} at {seconds(life.returned_us or 0)} without an "
            f"answer, but {leader} has it."
        )
        self.surprises[life.operation] = says
        return [Finding("durable", True, says, (life.operation,))]

    # --- the judgement ---------------------------------------------------------------------------

    def _judge(self, life: Life, shard: ObservedShard, is_final: bool = False) -> list[Finding]:
        """Update `lost` for one acknowledged operation."""
        operation = life.operation
        if not life.is_acknowledged or shard.authority is None:
            return []
        if life.present > 0:
            self.open.pop(operation, None)
            was_lost = self.lost.pop(operation, None) is not None
            self.losses.pop(operation, None)
            self._unlist(life)
            self._list(life, shard)
            if not was_lost:
                return []
            says = f"{life.label} was lost and is back: the leader, {shard.authority.node}, has it."
            return [Finding("durable", True, says, (operation,))]
        if operation in self.lost:
            return []
        if not is_final and self._may_return(life, shard):
            self.open[operation] = None
            return []
        self.open.pop(operation, None)
        self._unlist(life)
        return [Finding("durable", False, self._lose(life, shard), (operation,))]

    def _lose(self, life: Life, shard: ObservedShard) -> str:
        loss = self.losses[life.operation] = loss_of(self.cluster, shard, life)
        says = self.lost[life.operation] = evidence(loss, shard, life)
        return says

    @staticmethod
    def _may_return(life: Life, shard: ObservedShard) -> bool:
        """Return whether the next leader may still have this operation. That's possible if another log has an
        entry that only the leader's crash removed from the authoritative log. An entry of an older term that
        the newer leader never had will soon be gone everywhere."""
        return any(
            any(copy.gone_us is None and node not in shard.removed for node, copy in record.copies.items())
            and (record.term >= shard.authority_term or shard.has_crashed_away(record))
            for record in life.records
            if record.entry.index
        )

    def _list(self, life: Life, shard: ObservedShard) -> None:
        index = min((record.index for record in life.records if shard.is_in_authority(record)), default=0)
        if index == 0 or life.returned_sequence is None:
            return
        key = self.keys.get((life.shard, life.key))
        if key is None:
            key = self.keys[life.shard, life.key] = AcknowledgedKey()
        _insert(key.order, (index, life.operation))
        _insert(key.told, (life.returned_sequence, index))

    def _unlist(self, life: Life) -> None:
        key = self.keys.get((life.shard, life.key))
        if key is None:
            return
        for record in life.records:
            _remove(key.order, (record.index, life.operation))
            if life.returned_sequence is not None:
                _remove(key.told, (life.returned_sequence, record.index))

    # --- results ---------------------------------------------------------------------------------

    def verdict(self) -> Verdict:
        """Return `3 acknowledged, none lost`, or how many were lost and why the first one was."""
        if not self.lost_count:
            says = f"{self.acknowledged:,} acknowledged, none lost"
            if self.cluster.settings.get("logs", NO_LOGS) != NO_LOGS:
                says += ". The given entries aren't judged: nothing says which of them got an OK."
            return Verdict("Durable", True, says)
        brief = f"{self.lost_count:,} of {counted(self.acknowledged, 'acknowledged write')} lost"
        return Verdict("Durable", False, f"{brief}. {next(iter(self.lost.values()), '')}".rstrip(), brief)

    def line(self, operation: int) -> LifeLine | None:
        """Return an operation's history as plain JSON values, or `None` if it's unknown."""
        life = self.lives.get(operation)
        if life is None:
            return None
        return {
            "operation": life.operation, "client": life.client, "label": life.label, "shard": life.shard,
            "called_us": life.called_us, "returned_us": life.returned_us, "outcome": life.outcome,
            "confirmed_us": life.confirmed_us, "confirmed_by": life.confirmed_by,
            "entries": [_entry_line(record) for record in life.records],
            "is_present": life.present > 0, "lost_because": self.lost.get(operation),
            "surprise": self.surprises.get(operation),
        }  # fmt: skip


def _entry_line(record: Record) -> LifeEntry:
    return {
        "index": record.index, "term": record.term,
        "created_by": record.created_by, "created_us": record.created_us,
        "committed_us": record.committed_us,
        "copies": {
            node: {
                "received_us": copy.received_us, "flushed_us": copy.flushed_us,
                "applied_us": copy.applied_us, "gone_us": copy.gone_us, "gone_because": copy.gone_because,
            }
            for node, copy in record.copies.items()
        },
    }  # fmt: skip


def _insert(rows: list[tuple[int, int]], row: tuple[int, int]) -> None:
    if not rows or rows[-1] < row:
        rows.append(row)
    else:
        insort(rows, row)


def _remove(rows: list[tuple[int, int]], row: tuple[int, int]) -> None:
    place = bisect_left(rows, row)
    if place < len(rows) and rows[place] == row:
        del rows[place]
