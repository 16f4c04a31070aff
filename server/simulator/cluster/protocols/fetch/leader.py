"""The leader: it appends writes, answers fetches, and moves the high watermark (`Partition`)."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.events import (
    EntryAppended,
    InSyncLearned,
    LeaderStarted,
    RequestDeduplicated,
    RequestRefused,
    WriteAcknowledged,
)
from server.simulator.cluster.messages import Address, ClientReply, ClientRequest, LogEntry, NodeId
from server.simulator.cluster.protocols.fetch.follower import BACKOFF_US
from server.simulator.cluster.protocols.fetch.messages import (
    CONTROLLER,
    AlterInSync,
    Fetch,
    Records,
    Registration,
)
from server.simulator.cluster.role import LeaderRole
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.fetch.replica import FetchReplica
    from server.simulator.cluster.simulation import Timer


@dataclass(slots=True)
class FetchProgress:
    """The leader's knowledge of one follower, all of it from fetches (`ReplicaState`)."""

    caught_up_us: int | None
    """The last time at which the leader had nothing that this follower doesn't have by now."""
    request: Fetch | None = None
    """Its newest fetch that agreed with the leader's log."""
    fetched_us: int = 0
    leader_index: int = 0
    """The end of the leader's log when that fetch arrived."""
    wait: Timer | None = None
    """While that fetch waits for new entries: the timer that ends the wait."""

    @property
    def last_index(self) -> int:
        """The end of its log; -1 while that's unknown."""
        return -1 if self.request is None else self.request.last_index

    def note(self, request: Fetch, leader_index: int, now_us: int) -> None:
        """Take in a fetch. Under steady writes a follower never has everything, so it also counts if it has
        what there was at its previous fetch."""
        if request.last_index >= leader_index:
            self.caught_up_us = now_us
        elif self.request is not None and request.last_index >= self.leader_index:
            self.caught_up_us = self.fetched_us
        self.request, self.fetched_us, self.leader_index = request, now_us, leader_index


class FetchLeader(LeaderRole):
    """The leader of one term. Only the controller's word makes it step down."""

    name = "leader"
    replica: FetchReplica

    def __init__(self, replica: FetchReplica) -> None:
        super().__init__(replica)
        self.inherited_index = replica.log.last_index
        self.progress = {
            node: FetchProgress(self.machine.now_us if node in replica.assignment.in_sync else None)
            for node in replica.voting_peers
        }
        self.proposal: AlterInSync | None = None
        """The change to the in-sync set that the controller hasn't answered yet."""
        self.waiting: dict[int, list[tuple[Address, ClientRequest, int]]] = {}
        """Writes that wait for the high watermark, by log index, each with the time at which it expires."""
        self._recorded: tuple[object, ...] = ()
        self._stopped_with: tuple[NodeId, ...] | None = None
        """The in-sync set that was too small, until the high watermark has been worked out again."""
        self._lag_check: Timer | None = None
        self._lag_timeout_us = 0

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Begin to lead. Unlike in Raft, a term needs no entry of its own."""
        self.replica.record(LeaderStarted, self.replica.term, how, votes)
        self.on_settings_changed()

    # --- clients ----------------------------------------------------------------------------------

    def serves(self, request: ClientRequest) -> bool:
        """Return True: a leader handles every request."""
        return True

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a read from below the high watermark, or append a write."""
        replica = self.replica
        if request.operation_kind == "read":
            replica.answer_read(source, request)
        elif request.replication == "sync" and self._has_too_few:
            replica.record(RequestRefused, request.operation, "too few in sync", None)
            self._send_error(source, request, "too few")
        elif len(replica.log.entries) >= LIMITS.log_entries_max:
            replica.refuse(source, request, "log full", None)
        else:
            index = self._append(request)
            if request.replication == "sync" and index > replica.commit_index:
                expires_us = self.machine.now_us + self.machine.settings.operation_timeout_us
                self.waiting.setdefault(index, []).append((source, request, expires_us))
            elif request.replication != "nobody":
                self._acknowledge(index, source, request)
            self._advance(has_log_changed=True)
            if self._end_index == replica.log.last_index:
                self._answer_waiting_fetches()

    def _append(self, request: ClientRequest) -> int:
        """Append a write and return its index. Only a producer with acks=all can be idempotent."""
        replica, log = self.replica, self.replica.log
        index = log.index_of_operation.get(request.operation)
        if index is not None and self.machine.settings.idempotent_retries and request.replication == "sync":
            replica.record(RequestDeduplicated, request.operation, index)
            return index
        kind, index = request.operation_kind, log.last_index + 1
        entry = LogEntry(index, replica.term, kind, request.key, request.value, None, request.operation)
        log.append(entry)
        replica.record(EntryAppended, entry)
        self.send_queue.add(entry)
        replica.flush()
        return index

    def _acknowledge(self, index: int, source: Address, request: ClientRequest) -> None:
        replica, term = self.replica, self.replica.log.term_at(index)
        followers = [node for node, progress in self.progress.items() if progress.last_index >= index]
        replica.record(WriteAcknowledged, request.operation, index, term, (self.machine.name, *followers))
        replica.send(source, ClientReply(request.operation, request.attempt, "ok", None, index, None, term))

    def _send_error(self, source: Address, request: ClientRequest, outcome: str) -> None:
        self.replica.send(source, ClientReply(request.operation, request.attempt, outcome, None, 0, None))

    def _take_waiting(self, index: int) -> list[tuple[Address, ClientRequest]]:
        """Remove the writes that wait for an entry, and return those that haven't timed out."""
        waiting, now_us = self.waiting.pop(index, ()), self.machine.now_us
        return [(source, request) for source, request, expires_us in waiting if now_us < expires_us]

    def dismiss_clients(self) -> None:
        """Tell waiting clients that this node no longer leads. Their writes may still survive."""
        for index in list(self.waiting):
            for source, request in self._take_waiting(index):
                self._send_error(source, request, "deposed")

    # --- fetches ----------------------------------------------------------------------------------

    @property
    def _end_index(self) -> int:
        """The end of the log, as far as a fetch can see it."""
        return self.sendable(self.replica.log.last_index)

    def on_released(self, entries: tuple[LogEntry, ...]) -> None:
        """Answer the fetches that have waited for something new."""
        self._answer_waiting_fetches()

    def _answer_waiting_fetches(self) -> None:
        for node, progress in self.progress.items():
            if progress.wait is not None:
                self._answer_fetch(node)

    def on_fetch(self, node: NodeId, request: Fetch) -> None:
        """Note how far a follower has come, and answer as soon as there's something new for it."""
        replica, log, progress = self.replica, self.replica.log, self.progress[node]
        if progress.request is not None and request.number < progress.request.number:
            return
        end = replica.end_of_term(request.last_term)
        if not self.machine.settings.leader_epochs:
            if request.last_index > log.last_index:  # OFFSET_OUT_OF_RANGE. Nothing else is compared.
                replica.send(
                    node, Records(request.number, replica.term, diverging=(replica.term, log.last_index))
                )
                return
        elif end < request.last_index or log.term_at(end) < request.last_term:
            replica.send(node, Records(request.number, replica.term, diverging=(log.term_at(end), end)))
            return
        if request != progress.request:
            has_moved = request.last_index != progress.last_index
            progress.note(request, self._end_index, self.machine.now_us)
            self._maybe_admit(node)
            self._advance(has_log_changed=has_moved)
        if request.last_index < self._end_index:
            self._answer_fetch(node)
        elif progress.wait is None:
            # A higher watermark alone doesn't end the wait, so followers learn of it late (KAFKA-9952).
            answer = partial(self._answer_fetch, node)
            progress.wait = self.machine.set_timer(self.machine.settings.fetch_wait_us, answer)

    def _answer_fetch(self, node: NodeId) -> None:
        replica, progress = self.replica, self.progress[node]
        assert progress.request is not None
        if progress.wait is not None:
            progress.wait.cancel()
            progress.wait = None
        answer = partial(Records, progress.request.number, replica.term, replica.commit_index)
        index = progress.last_index
        if index < replica.log.snapshot_index:
            replica.send(node, answer(snapshot=replica.snapshot()))
        else:
            last_index = max(index, self.sendable(index + self.machine.settings.batch))
            replica.send(node, answer(replica.log.slice(index + 1, last_index)))

    # --- the high watermark -----------------------------------------------------------------------

    @property
    def _has_too_few(self) -> bool:
        return self.replica.assignment.has_too_few

    def _awaited(self) -> tuple[NodeId, ...]:
        """Return the followers that hold the high watermark back: all that the controller may count as in
        sync by now (the maximal ISR, KIP-497), and those that are about to join."""
        maximal = self.replica.assignment.in_sync + (self.proposal.in_sync if self.proposal else ())
        return tuple(
            node
            for node in self.progress
            if node in maximal or (self._keeps_up(node) and self._may_join(node))
        )

    def _advance(self, *, has_log_changed: bool = False) -> None:
        """Move the high watermark to the end of the shortest awaited log, and answer the writes below it.

        A lower minimum alone doesn't start it again: `Partition` only calls `maybeIncrementLeaderHW` when a
        log or the in-sync set has changed."""
        replica, awaited, in_sync = self.replica, self._awaited(), self.replica.assignment.in_sync
        is_frozen = self._has_too_few and self.machine.settings.strict_minimum  # KAFKA-15583
        if (view := (in_sync, awaited, is_frozen)) != self._recorded:
            self._recorded = view
            replica.record(InSyncLearned, *view)
        if is_frozen or (in_sync == self._stopped_with and not has_log_changed):
            self._stopped_with = in_sync
            return
        self._stopped_with = None
        before = replica.commit_index
        ends = [self.progress[node].last_index for node in awaited]
        replica.advance_commit(min(ends, default=replica.log.last_index))
        for index in range(before + 1, replica.commit_index + 1):
            for source, request in self._take_waiting(index):
                if self._has_too_few:
                    self._send_error(source, request, "too few after append")
                else:
                    self._acknowledge(index, source, request)

    def readable_index(self) -> int:
        """Return the high watermark, whatever a write waited for."""
        return self.replica.commit_index

    # --- the in-sync set --------------------------------------------------------------------------

    def _keeps_up(self, node: NodeId) -> bool:
        """Return whether a follower has the whole log, or had caught up within the lag timeout."""
        progress = self.progress[node]
        if progress.last_index == self._end_index:
            return True
        since_us = progress.caught_up_us
        return since_us is not None and self.machine.elapsed_us(since_us) <= self._lag_timeout_us

    def _may_join(self, node: NodeId) -> bool:
        """Return whether the process that last fetched is registered and not fenced."""
        request, known = self.progress[node].request, self.replica.registrations[node]
        return request is not None and known.is_active and known.incarnation == request.incarnation

    def _maybe_admit(self, node: NodeId) -> None:
        """Propose a follower that has everything this leader or an earlier one may have committed."""
        replica, in_sync = self.replica, self.replica.assignment.in_sync
        has_enough = self.progress[node].last_index >= max(replica.commit_index, self.inherited_index)
        if node not in in_sync and has_enough and self._may_join(node):
            self._propose(tuple(sorted((*in_sync, node))), replica.registrations[node])

    def _check_lag(self) -> None:
        """Propose to drop the followers that lag. This runs twice per timeout, so it takes up to 1.5 of
        them."""
        self._lag_check = self.machine.set_timer(self._lag_timeout_us // 2, self._check_lag)
        in_sync = self.replica.assignment.in_sync
        staying = tuple(node for node in in_sync if node == self.machine.name or self._keeps_up(node))
        if staying != in_sync:
            self._propose(staying, None)

    def _propose(self, in_sync: tuple[NodeId, ...], joining: Registration | None) -> None:
        if self.proposal is None:
            number = self.replica.next_request_number()
            self.proposal = AlterInSync(number, self.replica.assignment.version, in_sync, joining)
            self._send_proposal(self.proposal)

    def _send_proposal(self, proposal: AlterInSync) -> None:
        if proposal == self.proposal:
            self.replica.send(CONTROLLER, proposal)
            self.machine.set_timer(BACKOFF_US, partial(self._send_proposal, proposal))

    def on_metadata(self) -> None:
        """Use the in-sync set that the controller has decided on."""
        if self.proposal is not None and self.proposal.version < self.replica.assignment.version:
            self.proposal = None
        self._advance()

    def on_proposal_refused(self, number: int) -> None:
        """Go back to the in-sync set as it was."""
        if self.proposal is not None and self.proposal.number == number:
            self.proposal = None
            self._advance()

    def on_settings_changed(self) -> None:
        """Follow a new lag timeout."""
        if self._lag_timeout_us != self.machine.settings.lag_timeout_us:
            self._lag_timeout_us = self.machine.settings.lag_timeout_us
            if self._lag_check is not None:
                self._lag_check.cancel()
            self._check_lag()
        self._advance()

    def stop(self) -> None:
        """Cancel the timers."""
        super().stop()
        self.proposal = None
        for timer in (self._lag_check, *(progress.wait for progress in self.progress.values())):
            if timer is not None:
                timer.cancel()
