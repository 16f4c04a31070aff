"""All judges of a run behind one class: events in, findings and verdicts out."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Any

from server.observers.guarantees.availability import Availability
from server.observers.guarantees.findings import Finding, Verdict
from server.observers.guarantees.invariants import Invariants
from server.observers.guarantees.ledger import Ledger, Life
from server.observers.guarantees.linearizability import KeyVerdict
from server.observers.guarantees.live import LiveLinearizability
from server.observers.guarantees.observed import Copy, ObservedCluster, ObservedReplica, ObservedShard, Record
from server.observers.guarantees.reads import ReadJudgement, Reads
from server.observers.guarantees.sessions import Sessions
from server.observers.guarantees.traffic import Traffic
from server.simulator.cluster import events
from server.simulator.cluster.functions import Computed, first_result
from server.simulator.cluster.messages import LogEntry

BREACHES_KEPT = 200
"""Number of findings of broken promises kept as evidence."""


class Judges:
    """Judges one run from its events alone, as they happen.

    `observe` takes every event in order and returns what it revealed, which is usually nothing. Its cost
    doesn't grow with the run. All state is plain data, so `copy.deepcopy` and `pickle` can take snapshots."""

    def __init__(self) -> None:
        self.cluster = ObservedCluster()
        self.ledger = Ledger(self.cluster)
        self.reads = Reads(self.cluster, self.ledger)
        self.sessions = Sessions(self.cluster, self.ledger)
        self.invariants = Invariants(self.cluster)
        self.availability = Availability(self.cluster)
        self.linearizability = LiveLinearizability(self.cluster, self.ledger)
        self.traffic = Traffic()
        self.violations = 0
        """Number of times that an invariant, a session guarantee or linearizability was broken. Lost writes,
        stale reads and unavailability are counted separately, because some settings allow them."""
        self.breaches: deque[Finding] = deque(maxlen=BREACHES_KEPT)
        """Broken promises, oldest first; only the latest `BREACHES_KEPT`."""
        self._client_promises = (*self.sessions.promises(), *self.reads.promises())
        self._findings: list[Finding] = []
        self._verdicts: dict[str, Verdict] | None = None
        self._last_standing: tuple[object, ...] = ()
        self._forgotten_operation = 0
        """The highest number of a forgotten operation."""

    def observe(self, event: events.Event) -> list[Finding]:
        """Take the next event of the run. Never raises, whatever the order of events."""
        handler = _HANDLERS.get(type(event))
        if handler is None:
            return []
        handler(self, event)
        if not self._findings:
            return []
        found, self._findings = self._findings, []
        for finding in found:
            if finding.promise != "fresh_reads":  # A stale read breaks no promise by itself.
                self._verdicts = None
            if finding.held or finding.promise == "durable":
                continue  # Lost writes can come back; the ledger knows which are lost now.
            self.breaches.append(finding)
            if finding.promise != "fresh_reads":
                self.violations += 1
        return found

    def note_hanging(self, operation: int | None) -> None:
        """Note which write waits for followers that can't answer. No event says so, as nothing happens."""
        life = None if operation is None else self.life(operation)
        if life is not self.availability.hanging:
            self.availability.hanging, self._verdicts = life, None

    def forget_before(self, sequence: int, examined_max: int | None = None) -> list[int]:
        """Forget the details of what happened before an event, and return the operations that are now
        unknown. Later counts of writes and stale reads stay the same, but a sentence may no longer name an
        old write, and a violation that only forgotten operations can prove is missed.

        With `examined_max`, each call looks at only the next so many operations, entries and keys."""
        # A read is judged by what preceded its call, so memory grows for as long as one waits.
        sequence = min(sequence, next(iter(self.ledger.waiting_reads.values()), sequence))
        forgotten = self.ledger.forget_before(sequence, examined_max)
        for shard in self.cluster.shards.values():
            each_max = examined_max and examined_max // len(self.cluster.shards)
            self.invariants.forget(shard, shard.forget(sequence, self.ledger.lives, each_max))
        for operation in forgotten:
            self.reads.judgements.pop(operation, None)
            self.linearizability.found.pop(operation, None)
        self.sessions.forget()
        for promise in self.sessions.promises() if forgotten else ():
            promise.note_forgetting()
        self._note_searched(self.linearizability.forget_before(sequence, examined_max))
        self._forgotten_operation = max([self._forgotten_operation, *forgotten])
        return forgotten

    # --- results ---------------------------------------------------------------------------------

    @property
    def acknowledged(self) -> int:
        """Number of writes, cas and deletes that clients were told succeeded."""
        return self.ledger.acknowledged

    @property
    def lost(self) -> dict[int, str]:
        """Acknowledged operations missing from the authoritative log, each with the reason."""
        return self.ledger.lost

    @property
    def lost_count(self) -> int:
        """Number of lost operations, including those that are too old for `lost`."""
        return self.ledger.lost_count

    @property
    def stale_reads(self) -> int:
        """Number of reads that missed a write acknowledged before they were called."""
        return self.reads.stale_count

    def life(self, operation: int) -> Life | None:
        """Return everything known about one operation."""
        return self.ledger.lives.get(operation)

    def read(self, operation: int) -> ReadJudgement | None:
        """Return the judgement of a read, or `None` until a node has answered it."""
        return self.reads.judgements.get(operation)

    def verdicts(self) -> dict[str, Verdict]:
        """Return the verdict on every promise. It's the same object until something changes."""
        if self._verdicts is None:
            self._last_standing = self._standing()
            self._verdicts = {
                "durable": self.ledger.verdict(),
                "available": self.availability.verdict(),
                "linearizable": self.linearizability.verdict(),
            }
            for promise in (*self.invariants.promises(), *self._client_promises):
                self._verdicts[promise.key] = promise.verdict()
        return self._verdicts

    def evidence(self, promise: str) -> list[Finding]:
        """Return every known breach of one promise, oldest first; for `durable`, the writes lost now."""
        if promise == "durable":
            return [Finding("durable", False, says, (number,)) for number, says in self.lost.items()]
        return [finding for finding in self.breaches if finding.promise == promise]

    def check_linearizability(self) -> list[KeyVerdict]:
        """Search the keys that are still undecided, and return every key's verdict. May take a while."""
        self._note_searched(self.linearizability.settle())
        return self.linearizability.check_all()

    def _note_searched(self, found: list[Finding]) -> None:
        self.violations += len(found)
        self.breaches.extend(found)
        self._verdicts = None

    def summary(self) -> dict[str, Any]:
        """Return the `guarantees` of a run's document. Decides linearizability completely."""
        held = [verdict.held for verdict in self.check_linearizability()]
        verdicts = self.verdicts()
        # A family's judges may leave promises out.
        sessions = {
            each.key: each.first is None if each.key in verdicts else None for each in self._client_promises
        }
        invariants = ("one_leader_per_term", "log_matching", "committed_never_lost")
        return {
            "acknowledged": self.acknowledged,
            "lost": self.ledger.lost_operations(),
            "linearizable": False if False in held else None if None in held else True,
            **sessions,
            **{name: verdicts[name].held if name in verdicts else None for name in invariants},
        }

    # --- settings and machines -------------------------------------------------------------------

    def _on_setting_changed(self, event: events.SettingChanged) -> None:
        if event.node is None:
            self.cluster.settings.update(event.values)
            for own in self.cluster.own_settings.values():
                own.pop(event.setting, None)
        else:
            self.cluster.own_settings.setdefault(event.node, {})[event.setting] = event.value
        if event.setting == "logs":
            self._verdicts = None
        if event.setting == "shards":
            self.cluster.shard_count = max(self.cluster.shard_count, int(event.value))

    def _on_keys_moved(self, event: events.KeysMoved) -> None:
        source, target = self.cluster.shard(event.source_shard), self.cluster.shard(event.target_shard)
        self.linearizability.keys_moved(source, target, event.keys)

    def _on_resharding_ended(self, event: events.ReshardingEnded) -> None:
        self.cluster.shard_count = event.shards
        self._leaders_changed(event)

    def _on_node_added(self, event: events.NodeAdded) -> None:
        self.cluster.set_machine(event.node, "up", event.at_us)

    def _on_node_stopped(self, event: events.NodeKilled | events.NodePaused | events.NodeRemoved) -> None:
        state = {"node.killed": "dead", "node.paused": "paused"}.get(event.name, "removed")
        self.cluster.set_machine(event.node, state, event.at_us)
        for shard in self.cluster.shards.values() if state == "removed" else ():
            shard.removed.add(event.node)
        self._leaders_changed(event)

    def _on_node_running(self, event: events.NodeRestarted | events.NodeResumed) -> None:
        self.cluster.set_machine(event.node, "up", event.at_us)
        self._leaders_changed(event)

    def _leaders_changed(self, event: events.Event) -> None:
        self.availability.leaders_changed(event.at_us)
        self._verdicts = None

    def _on_link_cut(self, event: events.LinkCut) -> None:
        self.cluster.cuts.setdefault((event.source, event.target), event.at_us)

    def _on_link_healed(self, event: events.LinkHealed) -> None:
        self.cluster.cuts.pop((event.source, event.target), None)

    # --- roles -----------------------------------------------------------------------------------

    def _on_leader_started(self, event: events.LeaderStarted) -> None:
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        replica.is_leader = True
        self._findings += self.invariants.leader_started(shard, replica, event.term)
        previous = shard.authority
        is_rival = previous is not None and previous is not replica and event.term <= shard.authority_term
        if not is_rival and event.term >= shard.authority_term:
            shard.lead(replica, event.term, event.how, event.at_us)
            self.linearizability.leader_started(shard, previous, replica)
            found = self.ledger.leader_started(shard, previous, replica)
            self.sessions.leader_started(shard, found)
            self._judge_forgotten(shard, is_final=True)
            self._findings += found
        self._leaders_changed(event)

    def _judge_forgotten(self, shard: ObservedShard, is_final: bool = False) -> None:
        self.sessions.note_forgotten_lost(self.ledger.judge_forgotten(shard, is_final))
        self._verdicts = None

    def _on_leader_stepped(self, event: events.LeaderStepped) -> None:
        if event.was == "leader":
            self.cluster.shard(event.shard).replica(event.node).is_leader = False
            self._leaders_changed(event)

    # --- the log and the store -------------------------------------------------------------------

    def _on_entry_stored(self, event: events.EntryAppended | events.EntryReceived) -> None:
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        entry = event.entry
        replica.note_kind(entry)
        is_new = type(event) is events.EntryAppended
        if is_new and entry.operation not in self.ledger.lives:
            self._recall(entry, event)
        record, matches = shard.store_entry(replica, entry, event.at_us, event.sequence, is_new)
        if not matches:
            self._findings.append(self.invariants.log_mismatched(shard, replica, entry))
        life, found = self.ledger.entry_stored(shard, replica, record)
        if life is not None and len(life.records) > 1:
            self.linearizability.stored_twice(life)
        if life is not None and replica is shard.authority:
            self._findings += found
            self._findings += self.sessions.entry_ordered(life, record, shard)

    def _recall(self, entry: LogEntry, event: events.Event) -> None:
        """Follow a forgotten write again: a request for it has arrived late, or a node may pass it on."""
        if entry.operation is None or entry.operation > self._forgotten_operation:
            return
        if (found := self.ledger.recall(entry)) is not None:
            self.sessions.note_recalled(*found)
        else:
            self.linearizability.arrived_late(entry, event.at_us, event.sequence)

    def _on_log_flushed(self, event: events.LogFlushed) -> None:
        shard = self.cluster.shard(event.shard)
        shard.flush(shard.replica(event.node), event.index, event.at_us)

    def _on_commit_advanced(self, event: events.CommitAdvanced) -> None:
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        before, replica.commit_index = replica.commit_index, event.index
        self._findings += self.invariants.commit_advanced(shard, replica, before, event.at_us)

    def _on_entry_applied(self, event: events.EntryApplied | events.EntryRevealed) -> None:
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        if type(event) is events.EntryApplied:
            replica.applied_index = event.index
        record = replica.log.get(event.index)
        key = event.key
        if record is None and key is not None and event.changed:
            record = shard.writer_at(replica, event.index, key, event.value)
        if record is not None and (key is not None or record.entry.key is None):  # Unless it was revealed.
            copy = record.copies.get(event.node)
            if copy is not None:
                copy.applied_us = event.at_us
            if replica.errant and replica.has_errant(record):
                self.ledger.errant_logged(shard, replica, record)
            if record.is_effective is None:
                record.is_effective = event.changed
            if record.entry.kind == "cas":
                self.linearizability.cas_applied(shard, replica, record, event)
        if key is not None and event.changed:
            replica.store[key] = (event.value, record)
            if record is not None and type(record.entry.value) is Computed:
                self._findings += self.invariants.computed(event.node, record.entry, event.value)
        self._findings += self.invariants.applied(shard, replica, event.index, event.term)

    def _on_log_truncated(self, event: events.LogTruncated) -> None:
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        for entry in event.entries if event.reason == "errant" else ():
            if entry.operation not in self.ledger.lives:
                self._recall(entry, event)
            if entry.index not in replica.log and (segment := replica.lineage.at(entry.index)) is not None:
                shard.recall(segment, entry)
        removed = shard.truncate(replica, event.from_index, event.at_us, event.reason)
        if event.reason == "errant":
            replica.errant |= {record.entry.operation: record for record in removed}
        self._on_removed(shard, replica, event.from_index, removed)

    def _on_removed(
        self, shard: ObservedShard, replica: ObservedReplica, from_index: int, removed: list[Record]
    ) -> None:
        if replica is shard.authority:
            self.linearizability.truncated(shard, from_index)
        found = self.ledger.truncated(shard, replica, removed)
        self.sessions.note_lost(found)
        if from_index <= shard.forgotten_index:
            self._judge_forgotten(shard)
        self._findings += found

    def _on_disk_erased(self, event: events.DiskErased) -> None:
        """Take all copies from a node, including those outside its logs and of shards that have moved."""
        for shard in self.cluster.shards.values():
            if (replica := shard.replicas.get(event.node)) is not None:
                self._on_removed(shard, replica, 1, shard.erase(replica, event.at_us))

    def _on_snapshot_installed(self, event: events.SnapshotInstalled) -> None:
        shard = self.cluster.shard(event.shard)
        replica, leader = shard.replica(event.node), shard.replica(event.leader)
        shard.install_snapshot(replica, leader, event.index, event.at_us)

    def _on_store_rebuilt(self, event: events.StoreRebuilt) -> None:
        shard = self.cluster.shard(event.shard)
        replica = shard.replica(event.node)
        replica.applied_index, replica.commit_index = event.applied_index, event.commit_index
        errant = {key: row for key, row in replica.store.items() if row[1] and replica.has_errant(row[1])}
        replica.store = {
            key: (value, shard.writer_at(replica, index, key, value)) for key, value, index, _ in event.store
        }
        replica.store |= errant

    def _on_errant_written(self, event: events.ErrantWritten) -> None:
        shard, entry, at_us = self.cluster.shard(event.shard), event.entry, event.at_us
        replica = shard.replica(event.node)
        # It takes the place of the last applied entry, so it follows everything that entry follows.
        index = replica.applied_index
        record = Record(entry, index, replica.term_at(index), None, None, event.node, at_us, event.sequence)
        record.copies[event.node] = Copy(at_us, at_us, at_us)
        replica.errant[entry.operation] = record
        self.ledger.has_errant = True
        replica.store[entry.key or ""] = (first_result(entry.value), record)
        life, _ = self.ledger.entry_stored(shard, replica, record)
        if life is not None:
            self.ledger.confirmed(shard, life, event.node, at_us, record)

    # --- operations ------------------------------------------------------------------------------

    def _on_operation_started(self, event: events.OperationStarted) -> None:
        if event.operation in self.ledger.lives:
            return
        life = self.ledger.lives[event.operation] = Life.begun_by(event)
        if not life.is_mutation:
            self.ledger.waiting_reads[life.operation] = life.called_sequence
        if event.operation_kind == "read":
            life.is_on_leader_path = self.cluster.shard(event.shard).replica(event.target).is_leader
        self.sessions.started(life)
        self.linearizability.started(life)
        if life.is_mutation and self._verdicts is not None and self._standing() != self._last_standing:
            self._verdicts = None

    def _on_operation_retried(self, event: events.OperationRetried) -> None:
        life = self.ledger.lives.get(event.operation)
        if life is not None and life.shard != event.shard:
            life.shard = event.shard
            life.answers = life.own_write = life.last_shown = life.horizon = None  # They're in another log.

    def _on_wait_cancelled(self, event: events.WaitCancelled) -> None:
        if (life := self.ledger.lives.get(event.operation)) is not None:
            life.replication = "async"

    def _on_write_acknowledged(self, event: events.WriteAcknowledged) -> None:
        shard = self.cluster.shard(event.shard)
        record = shard.replica(event.node).log.get(event.index)
        life = self.ledger.lives.get(event.operation)
        if life is None and event.index <= shard.forgotten_index:
            return  # The client gave up long ago.
        if life is not None:
            if self.availability.is_waiting:
                self._verdicts = None  # This may be the write that the leader was waiting for.
            life.held_by = life.held_by or event.held_by
            self.ledger.confirmed(shard, life, event.node, event.at_us, record)
        own_policy = None if life is None else life.replication
        self._findings += self.invariants.acknowledged(event.node, event.operation, record, own_policy)

    def _on_read_answered(self, event: events.ReadAnswered) -> None:
        life = self.ledger.lives.get(event.operation)
        if life is not None and life.outcome == "pending" and life.shard == event.shard:
            self.reads.answered(life, event)

    def _on_load_changed(self, event: events.LoadChanged) -> None:
        self.traffic.begin(event.at_us)

    def _on_operation_ended(self, event: events.OperationEnded) -> None:
        life = self.ledger.lives.get(event.operation)
        if life is None or life.outcome != "pending":
            return
        self.ledger.waiting_reads.pop(life.operation, None)
        life.outcome, life.result, life.answered_by = event.outcome, event.value, event.node
        life.returned_us, life.returned_sequence, life.version = event.at_us, event.sequence, event.version
        self._findings += self.ledger.ended(life)
        self._findings += self.linearizability.ended(life)
        if not life.is_mutation:
            self._findings += self.reads.ended(life)
        self._findings += self.sessions.ended(life)
        self.availability.ended(life)
        self.traffic.ended(life)
        life.answers = life.last_shown = life.horizon = None  # Needed only until the operation ends.
        if self._verdicts is None:
            return
        if life.is_mutation or life.outcome != "ok" or self._standing() != self._last_standing:
            self._verdicts = None

    def _standing(self) -> tuple[object, ...]:
        """Return what a new write or an answered read can change about the verdicts without a finding. Most
        change nothing."""
        judged = [promise.is_judged for promise in self._client_promises]
        return (
            judged,
            self.availability.unanswered,
            len(self.linearizability.open),
            self.linearizability.claim,
        )


_HANDLERS: dict[type[events.Event], Callable[[Judges, Any], None]] = {
    events.SettingChanged: Judges._on_setting_changed,
    events.NodeAdded: Judges._on_node_added,
    events.NodeKilled: Judges._on_node_stopped,
    events.NodePaused: Judges._on_node_stopped,
    events.NodeRemoved: Judges._on_node_stopped,
    events.NodeRestarted: Judges._on_node_running,
    events.NodeResumed: Judges._on_node_running,
    events.LinkCut: Judges._on_link_cut,
    events.LinkHealed: Judges._on_link_healed,
    events.LeaderStarted: Judges._on_leader_started,
    events.LeaderStepped: Judges._on_leader_stepped,
    events.EntryAppended: Judges._on_entry_stored,
    events.EntryReceived: Judges._on_entry_stored,
    events.LogFlushed: Judges._on_log_flushed,
    events.CommitAdvanced: Judges._on_commit_advanced,
    events.EntryApplied: Judges._on_entry_applied,
    events.EntryRevealed: Judges._on_entry_applied,
    events.LogTruncated: Judges._on_log_truncated,
    events.DiskErased: Judges._on_disk_erased,
    events.SnapshotInstalled: Judges._on_snapshot_installed,
    events.StoreRebuilt: Judges._on_store_rebuilt,
    events.ErrantWritten: Judges._on_errant_written,
    events.LoadChanged: Judges._on_load_changed,
    events.OperationStarted: Judges._on_operation_started,
    events.OperationRetried: Judges._on_operation_retried,
    events.KeysMoved: Judges._on_keys_moved,
    events.ReshardingEnded: Judges._on_resharding_ended,
    events.WaitCancelled: Judges._on_wait_cancelled,
    events.WriteAcknowledged: Judges._on_write_acknowledged,
    events.ReadAnswered: Judges._on_read_answered,
    events.OperationEnded: Judges._on_operation_ended,
}
"""The handler for each event that matters to a judge; other events cost one lookup."""
