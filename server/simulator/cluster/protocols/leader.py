"""The leader: orders writes, replicates them to followers, and decides when they're safe.

Three states of an entry are kept apart: *appended* (in this log), *committed* (on a majority) and
*acknowledged* (a client was told OK). Only the acknowledge policy decides the third.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from server.simulator.cluster.acknowledge import ACKNOWLEDGE_POLICIES
from server.simulator.cluster.events import (
    EntryAppended,
    HandOverEnded,
    HandOverStarted,
    LeaderStarted,
    RequestDeduplicated,
    RequestRefused,
    WriteAcknowledged,
)
from server.simulator.cluster.functions import FunctionCall
from server.simulator.cluster.given_logs import NO_LOGS
from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    ClientRequest,
    LogEntry,
    NodeId,
    TimeoutNow,
)
from server.simulator.cluster.protocols.standbys import Standbys
from server.simulator.cluster.role import LeaderRole, ReadSources
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Timer


class Progress:
    """The leader's knowledge of one follower. Invariant: received_index < next_index."""

    __slots__ = (
        "applied_index", "awaited_index", "flushed_index", "goal_index", "goal_set_us", "heard_us",
        "is_probing", "next_index", "promised_until_us", "received_index", "round",
    )  # fmt: skip

    def __init__(self, next_index: int) -> None:
        self.next_index = next_index
        """The next entry to send."""
        self.received_index = 0
        """The follower's log equals this one up to here, in memory …"""
        self.flushed_index = 0
        """… on disk up to here …"""
        self.applied_index = 0
        """… and applied up to here."""
        self.is_probing = True
        """True if the leader is still looking for the point where the logs agree. It then sends one batch at
        a time, until the follower confirms the entry before `next_index`."""
        self.awaited_index = 0
        """While probing: the last entry of the batch that awaits an answer; 0 when none does."""
        self.round = 0
        """The latest of this leader's rounds that the follower has answered."""
        self.heard_us = 0
        """When its latest answer arrived."""
        self.promised_until_us = 0
        """Until then, the follower helps nobody replace this leader."""
        self.goal_index = 0
        """While a new node catches up: the end of the log when it was last measured; 0 before that."""
        self.goal_set_us = 0


@dataclass(slots=True)
class WaitingRead:
    """A read that the leader can't answer yet."""

    source: Address
    request: ClientRequest
    index: int
    """The leader must have applied its log up to here …"""
    round: int
    """… and a majority must have answered this round; 0 when that has happened or isn't needed."""


@dataclass(slots=True)
class OwnPolicy:
    """A write that asked for an acknowledge policy of its own."""

    replication: str
    waiting: list[tuple[Address, ClientRequest]]
    """The requests that wait for its OK; empty once it was given."""


class Leader(LeaderRole):
    """The leader of one term. This state is lost with the role, as in the Raft paper."""

    __slots__ = (
        "_hand_over", "_heartbeat", "acknowledged_index", "answered_index", "has_told_successor",
        "inherited_index", "own_index", "own_policies", "progress", "sent_early_index", "standbys",
        "successor", "successor_term", "told_index", "waiting", "waiting_reads",
    )  # fmt: skip

    name = "leader"

    def __init__(self, replica: Replica) -> None:
        super().__init__(replica)
        self.inherited_index = replica.log.last_index
        """The end of the log when this leadership began: readable at once, and reads wait until it's
        applied."""
        nodes = (*replica.voting_peers, *replica.members.learners)
        self.progress = {peer: Progress(self.inherited_index + 1) for peer in nodes}
        self.sent_early_index = 0
        """Entries up to here may be sent before they're on this disk."""
        self.acknowledged_index = 0
        """The last entry for which the acknowledge policy's condition is met."""
        self.answered_index = replica.log.last_index
        """The last entry whose waiting clients have been answered, but for writes with their own policy."""
        self.told_index = 0
        """The last entry that any client was told OK about."""
        self.waiting: dict[int, list[tuple[Address, ClientRequest]]] = {}
        """Requests waiting for their entry to be safe, by log index."""
        self.own_policies: dict[int, OwnPolicy] = {}
        """Writes with a policy of their own that another policy may still hide, by log index."""
        self.standbys = Standbys(self)
        self.waiting_reads: list[WaitingRead] = []
        """Reads that can't be answered yet, in order of arrival."""
        self.successor: NodeId | None = None
        """The node that takes over in a planned switchover; until then, no new writes are accepted."""
        self.successor_term = 0
        self.has_told_successor = False
        self.own_index = self.inherited_index
        """An entry of this term: once it's committed, so is everything inherited. 0 at the start of a run."""
        self._heartbeat: Timer | None = None
        self._hand_over: Timer | None = None

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Announce the leadership and begin the term."""
        replica = self.replica
        replica.record(LeaderStarted, replica.term, how, votes)
        self.replica.placement.show_members(self.machine.name, replica.members)
        self.open_term(how)
        self._on_heartbeat_timer()
        replica.flush()
        self._advance()

    @property
    def has_opened_run(self) -> bool:
        """True for the leader of term 1, unless it was elected: empty given logs begin in term 0."""
        return self.replica.term == 1 and self.machine.settings.logs == NO_LOGS

    def open_term(self, how: str) -> None:
        """Append an empty entry: only an entry of this term can commit those of earlier ones (Raft §5.4.2,
        §8). The leader that a run opens with needs none."""
        replica = self.replica
        if replica.log.last_term != replica.term and not self.has_opened_run:
            self.own_index += 1
            self._append(LogEntry(self.own_index, replica.term, "noop", None, None, None, None))

    # --- messages ---------------------------------------------------------------------------------

    def serves(self, request: ClientRequest) -> bool:
        """Return True: a leader handles every request."""
        return True

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a read, or append a write to the log and remember who asked."""
        if request.operation_kind == "read":
            self._on_read(source, request)
            return
        log = self.replica.log
        if self.machine.settings.idempotent_retries and request.operation in log.index_of_operation:
            self._on_retry(source, request, log.index_of_operation[request.operation])
        elif not self.replica.placement.takes_writes(request.key):
            self.replica.refuse_moved(source, request)
        elif self.successor is not None:
            self.replica.refuse(source, request, "handing over", None)
        elif len(log.entries) >= LIMITS.log_entries_max:
            self.replica.refuse(source, request, "log full", None)
        elif not self.standbys.may_append(request.replication):
            self.replica.record(RequestRefused, request.operation, "too few in sync", None)
            self.replica.send(
                source, ClientReply(request.operation, request.attempt, "too few", None, 0, None)
            )
        else:
            index, value = log.last_index + 1, request.value
            if type(value) is FunctionCall:
                value = self.replica.compute(request.operation, value)
            entry = LogEntry(
                index, self.replica.term, request.operation_kind,
                request.key, value, request.expected, request.operation,
            )  # fmt: skip
            self._append(entry)
            self.send_queue.add(entry)
            self._wait_for_ok(index, source, request)
            self.replica.flush()

    def _wait_for_ok(self, index: int, source: Address, request: ClientRequest) -> None:
        replication = request.replication
        if replication is None:
            replication = self.machine.settings.replication
            self.waiting.setdefault(index, []).append((source, request))
        else:
            own = self.own_policies.setdefault(index, OwnPolicy(replication, []))
            own.waiting.append((source, request))
        if replication == "semi-sync":
            self.standbys.on_append(index)

    def _on_read(self, source: Address, request: ClientRequest) -> None:
        """Answer now, or once this replica has applied enough and, if needed, proved that it still leads."""
        awaited_round = self.begin_proof()
        index = max(self._first_readable_index(), self.readable_index() if awaited_round else 0)
        read = WaitingRead(source, request, index, awaited_round)
        self.waiting_reads.append(read)
        del self.waiting_reads[: -LIMITS.reads_waiting_max]
        self._answer_reads()
        if self.waiting_reads and self.waiting_reads[-1] is read:
            self.replica.defer_read(request, "proof" if awaited_round else "apply", index)

    def read_sources(self) -> ReadSources:
        """Return this node, once it has applied what it inherited."""
        return super().read_sources() if self.replica.applied_index >= self._first_readable_index() else None

    def begin_proof(self) -> int:
        """Begin to prove that this replica still leads, if a read has to wait for that. Return the round that
        a majority must answer, or 0."""
        return 0

    def _on_retry(self, source: Address, request: ClientRequest, index: int) -> None:
        """Wait for the entry that this operation already has instead of appending another."""
        self.replica.record(RequestDeduplicated, request.operation, index)
        reached_index = self.reached_index(request.replication or self.machine.settings.replication)
        if index <= min(reached_index, self.replica.applied_index):
            self._answer(index, source, request)
        else:
            self.answered_index = min(self.answered_index, index - 1)
            self._wait_for_ok(index, source, request)
            self._advance()

    def on_append_entries_reply(self, source: NodeId, message: AppendEntriesReply) -> None:
        """Update what is known about a follower, or go back to where its log agrees."""
        progress = self.progress.get(source)
        if progress is None:
            return
        self.on_round_answered(progress, message)
        if not message.success:
            self._on_rejection(source, progress, message)
            return
        if progress.is_probing and message.received_index >= progress.next_index - 1:
            # The logs agree just before the entries in flight, so those will be accepted: continue after
            # them.
            progress.next_index = max(progress.next_index, progress.awaited_index + 1)
            progress.is_probing, progress.awaited_index = False, 0
        # Replies may overtake each other, so these values only grow.
        if message.received_index > progress.received_index:
            progress.received_index = message.received_index
        if message.applied_index > progress.applied_index:
            progress.applied_index = message.applied_index
        if message.flushed_index > progress.flushed_index:
            progress.flushed_index = message.flushed_index
        if progress.next_index <= progress.received_index:
            progress.next_index = progress.received_index + 1
        if self.standbys.is_watching:
            self.standbys.on_answer(source)
        self._advance()
        if self.replica.role is self:
            self.replicate_to(source, progress)
            self.on_progress()

    def on_round_answered(self, progress: Progress, message: AppendEntriesReply) -> None:
        """React to a follower having heard one of this leader's rounds."""

    def on_progress(self) -> None:
        """Continue what waited for a follower to copy more of the log."""
        self._maybe_hand_over()

    def on_follower_erased(self, follower: NodeId) -> None:
        """Look for the end of a follower's log again."""
        if follower in self.progress:
            self.progress[follower] = Progress(self.replica.log.last_index + 1)

    def has_caught_up(self, peer: NodeId) -> bool:
        """Return whether a new node has the whole log, or keeps up with one that grows: it took less than an
        election timeout for what there was when it was last measured (Raft thesis §4.2.1)."""
        progress, log = self.progress[peer], self.replica.log
        if progress.flushed_index >= self.sendable(log.flushed_index):
            return True
        if peer not in self.replica.members.learners or progress.flushed_index < progress.goal_index:
            return False
        took_us = self.machine.elapsed_us(progress.goal_set_us)
        was_measured = progress.goal_index > 0
        progress.goal_index, progress.goal_set_us = self.sendable(log.flushed_index), self.machine.now_us
        return was_measured and took_us < self.machine.settings.election_timeout_min_us

    def _on_rejection(self, source: NodeId, progress: Progress, message: AppendEntriesReply) -> None:
        rejected_index, hint = message.rejected_index, message.received_index
        if progress.is_probing and rejected_index != progress.next_index - 1:
            return  # The answer to an earlier probe.
        if rejected_index <= progress.received_index:
            # The follower confirmed this entry before, but has lost it in a crash since.
            progress.received_index = hint
            progress.flushed_index = min(progress.flushed_index, hint)
            progress.applied_index = min(progress.applied_index, hint)
        progress.is_probing, progress.awaited_index = True, 0
        progress.next_index = max(progress.received_index + 1, min(rejected_index, hint + 1))
        self.replicate_to(source, progress)

    # --- timers -----------------------------------------------------------------------------------

    def _on_heartbeat_timer(self) -> None:
        self._heartbeat = self.machine.set_timer(self.machine.settings.heartbeat_us, self._on_heartbeat_timer)
        if reason := self.reason_to_step_down():
            self.replica.follow(None, reason)
            return
        if self.standbys.review():
            self._advance()
        self.send_round()

    def reason_to_step_down(self) -> str:
        """Return why this leader has to step down by itself, or an empty text."""
        return ""

    def send_round(self) -> None:
        """Send every follower a heartbeat, with new entries if there are any."""
        self.replica.round += 1
        for peer, progress in self.progress.items():
            progress.awaited_index = 0  # An answer this late is lost: ask again.
            if not self.replicate_to(peer, progress):
                self._send_append(peer, progress.next_index, ())

    def _end_hand_over(self) -> None:
        """Resume normal work, because the successor never took over."""
        assert self.successor is not None
        assert self._hand_over is not None
        self._hand_over.cancel()
        self._hand_over = None
        self.replica.record(HandOverEnded, self.successor)
        self.successor, self.has_told_successor = None, False

    def on_settings_changed(self) -> None:
        """Check again which entries are safe and readable: both depend on the settings."""
        self.standbys.on_settings_changed()
        self._advance()

    # --- storage ----------------------------------------------------------------------------------

    def on_flushed(self) -> None:
        """Send the entries that are on this disk now. Apart from `sent_early_index`, no follower is ever
        ahead of its leader's disk (PostgreSQL 15, walsender)."""
        for peer, progress in self.progress.items():
            self.replicate_to(peer, progress)
        self._advance()

    def on_released(self, entries: tuple[LogEntry, ...]) -> None:
        """Send each follower what it may have now."""
        for peer, progress in self.progress.items():
            self.replicate_to(peer, progress)

    def on_applied(self) -> None:
        """Answer the clients that waited for this entry."""
        self._answer_waiting()

    def vouched_us(self) -> int | None:
        """Return the last time it was certainly the leader, once it shows everything it inherited. Anything
        it acknowledged itself, it has already applied."""
        return self.proof()[0] if self.replica.applied_index >= self._first_readable_index() else None

    def proof(self) -> tuple[int | None, int]:
        """Return the last time it was certainly the leader, and an index: everything acknowledged by then, by
        any leader, is at or before it. This leader takes its own word for it."""
        return self.machine.now_us, self.safe_index()

    def safe_index(self) -> int:
        """Return the last index that this leader or an earlier one may have acknowledged."""
        return max(self.inherited_index, self.acknowledged_index, self.told_index)

    def readable_index(self) -> int:
        """Return the highest index the policy lets clients read; inherited entries are always readable."""
        readable = ACKNOWLEDGE_POLICIES[self.machine.settings.replication].readable
        if readable == "flushed":
            return self.replica.log.flushed_index
        if readable == "committed":
            return self.replica.commit_index
        return max(self.acknowledged_index, self.inherited_index)

    def stop(self) -> None:
        """Cancel the timers. Waiting clients get no answer: this replica can't know whether their writes
        survive."""
        super().stop()
        if self._heartbeat is not None:
            self._heartbeat.cancel()
        if self._hand_over is not None:
            self._hand_over.cancel()
        self.standbys.stop()

    # --- replication ------------------------------------------------------------------------------

    def _append(self, entry: LogEntry) -> None:
        self.replica.log.append(entry)
        self.machine.record(EntryAppended(self.machine.name, self.replica.shard, entry))

    def append_moved(self, kind: str, values: tuple[tuple[str, str | None], ...]) -> None:
        """Append an `import` or `evict` entry for each key that moves between shards."""
        replica = self.replica
        for key, value in values:
            self._append(LogEntry(replica.log.last_index + 1, replica.term, kind, key, value, None, None))
        replica.flush()

    def replicate_to(self, peer: NodeId, progress: Progress) -> bool:
        """Send a follower the entries it lacks, as far as the window allows. Return whether anything was
        sent."""
        end_index = self.replica.log.flushed_index
        if end_index < self.sent_early_index:
            end_index = self.sent_early_index
        if progress.next_index > end_index:
            return False
        end_index = self.sendable(end_index)
        if progress.next_index > end_index:
            return False
        if progress.next_index <= self.replica.log.snapshot_index and not progress.awaited_index:
            progress.is_probing, progress.awaited_index = True, self.replica.log.snapshot_index
            self.replica.send(peer, self.replica.snapshot())
            return True
        batch = self.machine.settings.batch
        window_end = progress.received_index + self.machine.settings.window
        has_sent = False
        limit = end_index if progress.is_probing or end_index < window_end else window_end
        while progress.next_index <= limit and not progress.awaited_index:
            batch_end = progress.next_index + batch - 1
            last_index = limit if limit < batch_end else batch_end
            entries = self.replica.log.slice(progress.next_index, last_index)
            self._send_append(peer, progress.next_index, entries)
            has_sent = True
            if progress.is_probing:
                progress.awaited_index = last_index
            else:
                progress.next_index = last_index + 1
        return has_sent

    def _send_append(self, peer: NodeId, next_index: int, entries: tuple[LogEntry, ...]) -> None:
        replica = self.replica
        proved_us, proved_index = self.proof()
        replica.send(
            peer,
            AppendEntries(
                replica.term, next_index - 1, replica.log.term_at(next_index - 1),
                entries, replica.commit_index, replica.round, replica.log.last_index,
                proved_us, proved_index,
            ),
        )  # fmt: skip

    def _advance(self) -> None:
        """Advance the commit index and the acknowledged index as far as the followers' logs allow."""
        replica = self.replica
        is_received_enough = self.machine.settings.level == "received"
        held = [replica.log.flushed_index] if replica.is_voter else []
        for peer in replica.voting_peers:
            progress = self.progress[peer]
            held.append(progress.received_index if is_received_enough else progress.flushed_index)
        held.sort()
        index = held[-replica.majority]
        # Entries of earlier terms commit only through one of this term (Raft §5.4.2, figure 8).
        if index > replica.commit_index and (
            replica.log.term_at(index) == replica.term or not self.machine.settings.commit_only_own_term
        ):
            replica.advance_commit(index)
        self.acknowledged_index = self._policy_index()
        replica.apply()
        self._answer_waiting()

    def _policy_index(self) -> int:
        """Return the last index up to which every entry has met the cluster's acknowledge policy or its
        own."""
        index = self.reached_index(self.machine.settings.replication)
        if not self.own_policies:
            return index
        for own_index, own in sorted(self.own_policies.items()):
            if index + 1 == own_index <= self.reached_index(own.replication):
                index = own_index
        return index

    def reached_index(self, replication: str) -> int:
        """Return the highest index for which this acknowledge policy's condition is met."""
        settings, log = self.machine.settings, self.replica.log
        condition = self.standbys.condition_of(replication)
        index = log.flushed_index
        if needed := condition.needed:
            copies = []
            for node in condition.nodes:
                copies.append(self.copied_index(node))
            copies.sort()
            copied = copies[-needed] if needed <= len(copies) else 0
            index = copied if copied < index else index
            if (
                index > self.replica.commit_index
                and settings.commit_only_own_term
                and log.term_at(index) != self.replica.term
            ):
                # A retry may ask for an entry of an earlier term. However many nodes hold it, a later leader
                # may replace it until an entry of this term commits it (Raft §5.4.2, figure 8).
                index = self.replica.commit_index
        if index > self.replica.commit_index and ACKNOWLEDGE_POLICIES[replication].readable == "committed":
            return self.replica.commit_index
        return index

    def copied_index(self, follower: NodeId) -> int:
        """Return how far a follower counts as having this log, at the `level` setting."""
        progress, level = self.progress[follower], self.machine.settings.level
        if level == "received":
            return progress.received_index
        return progress.flushed_index if level == "flushed" else progress.applied_index

    # --- answering clients ------------------------------------------------------------------------

    def _answer_waiting(self) -> None:
        """Answer every client whose entry is both safe under the policy and applied here."""
        while (
            self.answered_index < self.acknowledged_index and self.answered_index < self.replica.applied_index
        ):
            self.answered_index += 1
            for source, request in self.waiting.pop(self.answered_index, ()):
                self._answer(self.answered_index, source, request)
        if self.own_policies:
            self._answer_own_policies()
        if self.waiting_reads:
            self._answer_reads()

    def _answer_own_policies(self) -> None:
        """Answer the writes whose own condition is met. They're applied first, like all others, unless a
        stricter policy still hides them. A `cas` has to be applied in any case, to know its result."""
        applied_index, readable_index = self.replica.applied_index, self.readable_index()
        for index, own in list(self.own_policies.items()):
            if own.waiting and index <= self.reached_index(own.replication):
                is_hidden = index > readable_index and own.waiting[0][1].operation_kind != "cas"
                if index <= applied_index or is_hidden:
                    waiting, own.waiting = own.waiting, []
                    for source, request in waiting:
                        self._answer(index, source, request)
            if not own.waiting and index <= self.reached_index(self.machine.settings.replication):
                del self.own_policies[index]

    def _answer_reads(self, proved_round: int = 0) -> None:
        """Answer the reads whose entries are applied and whose round a majority has answered."""
        if not self.waiting_reads:
            return
        applied_index = self.replica.applied_index
        waiting, self.waiting_reads = self.waiting_reads, []
        for read in waiting:
            if read.round <= proved_round:
                read.round = 0
            if read.round == 0 and read.index <= applied_index:
                self.replica.answer_read(read.source, read.request)
            else:
                self.waiting_reads.append(read)

    def _answer(self, index: int, source: Address, request: ClientRequest, outcome: str = "ok") -> None:
        replica = self.replica
        if index in replica.refused_cas:
            found = replica.refused_cas[index]
            reply = ClientReply(request.operation, request.attempt, "failed", found, index, None)
        else:
            held_by, term = self._holders(index), replica.log.term_at(index)
            if index > self.told_index:
                self.told_index = index
            self.machine.record(
                WriteAcknowledged(self.machine.name, replica.shard, request.operation, index, term, held_by)
            )
            reply = ClientReply(request.operation, request.attempt, outcome, None, index, None, term)
        replica.send(source, reply)

    def _holders(self, index: int) -> tuple[NodeId, ...]:
        """Return this node, and the followers that count as having an entry."""
        holders = [self.machine.name]
        for peer in self.progress:
            if self.copied_index(peer) >= index:
                holders.append(peer)
        return tuple(holders)

    def _first_readable_index(self) -> int:
        """Return the index that must be applied before this leader answers reads: everything it inherited. If
        only committed entries are readable, that includes its own first entry (Raft §8)."""
        policy = ACKNOWLEDGE_POLICIES[self.machine.settings.replication]
        if policy.readable == "committed":
            log = self.replica.log
            is_first_here = log.term_at(self.inherited_index + 1) == self.replica.term
            return self.inherited_index + (1 if is_first_here else 0)
        return self.inherited_index

    # --- planned switchover -----------------------------------------------------------------------

    def hand_over(self, successor: NodeId, successor_term: int) -> None:
        """Begin a planned switchover: refuse new writes, let the successor catch up, then let it lead."""
        self.successor, self.successor_term = successor, successor_term
        self.replica.record(HandOverStarted, successor)
        within_us = self.machine.settings.election_timeout_max_us
        self._hand_over = self.machine.set_timer(within_us, self._end_hand_over)
        self.send_queue.release_all()
        self._maybe_hand_over()

    def _maybe_hand_over(self) -> None:
        if self.successor is None or self.has_told_successor:
            return
        if self.progress[self.successor].flushed_index < self.replica.log.last_index:
            return
        self.has_told_successor = True
        self.tell_successor(self.successor, TimeoutNow(self.replica.term, self.successor_term))

    def tell_successor(self, successor: NodeId, order: TimeoutNow) -> None:
        """Tell a successor that has the whole log to take over."""
        self.replica.send(successor, order)
        if order.successor_term:
            # Nobody votes, so this leader avoids a second one by stepping down first.
            self.replica.make_way(successor, order)
