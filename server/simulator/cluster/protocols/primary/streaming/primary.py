"""A primary whose commits don't wait for each other (PostgreSQL: `RecordTransactionCommit`).

A write locks its row, goes into the log, and waits for what its level asks. Only then does it become visible
and unlock the row. A later write to another row may overtake it.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from server.simulator.cluster.acknowledge import COMMIT_LEVELS, LOCAL_LEVELS, Condition
from server.simulator.cluster.events import DiskFilled, RequestDeduplicated, SenderFailed, WriteBlocked
from server.simulator.cluster.messages import Address, AppendEntriesReply, ClientRequest, NodeId
from server.simulator.cluster.protocols.leader import Progress
from server.simulator.cluster.protocols.primary.primary import Primary
from server.simulator.cluster.protocols.primary.streaming.senders import Senders
from server.simulator.cluster.protocols.primary.streaming.signals import CloseConnection, LogRecycled
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica


@dataclass(slots=True)
class Commit:
    """A write that's in the log, but isn't visible yet."""

    client: Address
    request: ClientRequest
    level: str
    """Fixed when the wait begins. The list of standbys isn't: changing it can end the wait."""
    replication: str | None


class StreamingPrimary(Primary):
    """A primary that sends its log to the standbys that have connected."""

    replica: StreamingReplica
    standbys: Senders

    def __init__(self, replica: StreamingReplica) -> None:
        super().__init__(replica)
        self.standbys = Senders(self)
        self._commits: dict[int, Commit] = {}
        """By log index, in order."""
        self._locks: dict[str, int] = {}
        """The index of the commit that has locked each row."""
        self._blocked: list[tuple[Address, ClientRequest]] = []
        """Writes that wait for a lock, or for the end of recovery."""
        self._last_round = 0
        """The round that stands for the checkpoint at the end of a clean shutdown."""
        self._is_unblocking = False
        self._timing = self._timing_now()

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Open for writes. A run begins with all standbys connected."""
        for standby in self.progress if how == "initial" else ():
            self.standbys.open(standby, "streaming")
        super().start(how, votes)

    # --- connections ------------------------------------------------------------------------------

    def on_connect(self, standby: NodeId, last_index: int, needs_base_backup: bool) -> None:
        """Send a standby what follows the end of its log. It answers only if both logs agree."""
        if standby not in self.progress:
            return
        self.standbys.close(standby)
        self.standbys.open(standby, "startup", needs_base_backup)
        progress = self.progress[standby] = Progress(min(last_index, self.replica.log.flushed_index) + 1)
        if not self._send_log(standby, progress):
            self._send_append(standby, progress.next_index, ())

    def on_append_entries_reply(self, source: NodeId, message: AppendEntriesReply) -> None:
        """Note a standby's positions. It's `streaming` once it has been sent everything."""
        sender = self.standbys.connections.get(source)
        if sender is None:
            self.replica.send(source, CloseConnection())
            return
        self.standbys.hear(source, message)
        if message.success and source in self.replica.retention.slots:
            self.replica.retention.confirm(source, message.flushed_index)
        super().on_append_entries_reply(source, message)
        if sender.state == "catchup" and self.is_sending:
            end_index = self.sendable(self.replica.log.flushed_index)
            if message.success and self.progress[source].next_index > end_index:
                sender.state = "streaming"
            self.standbys.review()
            self._advance()

    @property
    def is_sending(self) -> bool:
        """False once a hand-over has ended this role."""
        return self.replica.role is self

    def _is_connected(self, standby: NodeId) -> bool:
        return self.standbys.state_of(standby) in ("catchup", "streaming")

    def replicate_to(self, peer: NodeId, progress: Progress) -> bool:
        """Send a connected standby what it lacks. Return True if it needs no heartbeat besides."""
        return not self._is_connected(peer) or self._send_log(peer, progress)

    def _send_log(self, standby: NodeId, progress: Progress) -> bool:
        """Send entries, or an error if they've been recycled. Return whether anything was sent."""
        is_gone = progress.next_index <= self.replica.log.snapshot_index and not progress.awaited_index
        if (
            not is_gone
            or self.replica.renews_base_backup
            or self.standbys.connections[standby].needs_base_backup
        ):
            return super().replicate_to(standby, progress)
        self.replica.retention.review(is_missed=True)
        if self._is_connected(standby):
            self.replica.record(SenderFailed, standby)
        self.replica.send(standby, LogRecycled())
        self.standbys.close(standby)
        return True

    def _timing_now(self) -> tuple[int, ...]:
        settings = self.machine.settings
        return settings.heartbeat_us, settings.sender_timeout_us // 2, settings.receiver_timeout_us // 2

    def _on_heartbeat_timer(self) -> None:
        """Ask for a sign of life, at the latest when half of a timeout is over."""
        self._heartbeat = self.machine.set_timer(min(filter(None, self._timing)), self._on_heartbeat_timer)
        self.standbys.review()
        self.send_round()

    def on_settings_changed(self) -> None:
        """Reload the configuration: it applies to the commits that wait already."""
        if self._timing != self._timing_now() and self._heartbeat is not None:
            # A healthy standby was only asked once a heartbeat. The silence of any other counts.
            overdue_us, self._timing = 2 * min(filter(None, self._timing)), self._timing_now()
            for standby in list(self.standbys.connections):
                self.standbys.restart_timeout(standby, overdue_us)
            self._heartbeat.cancel()
            self._on_heartbeat_timer()
        self.standbys.review()
        self._advance()

    def hand_over(self, successor: NodeId, successor_term: int) -> None:
        """Flush everything first, as a clean shutdown does."""
        self.replica.flush_now()
        super().hand_over(successor, successor_term)

    def _maybe_hand_over(self) -> None:
        """Wait while the successor streams from another node: it would ignore the order."""
        successor = self.machine.simulation.nodes.get(self.successor or "")
        if successor is not None and successor.replicas[self.replica.shard].follows(self.machine.name):
            super()._maybe_hand_over()

    def stop(self) -> None:
        """End the connections of all waiting clients, too."""
        super().stop()
        self._hang_up_all()

    def end_sessions(self) -> None:
        """End every client's connection, and ask the standbys for a last report. The commits that were
        waiting stay in the log."""
        self._hang_up_all()
        self._commits, self._locks, self._blocked = {}, {}, []
        self.send_round()
        self._last_round = self.replica.round

    def has_drained(self, waited_us: int) -> bool:
        """Return whether every connected standby has confirmed the whole log (`WalSndDone`). A silent one
        holds the shutdown up until `sender-timeout`. An agent releases the key as soon as one has."""
        last_index, confirmed = self.replica.log.last_index, []
        for name, sender in self.standbys.connections.items():
            if sender.state != "startup" and name in self.progress:
                reply = sender.last_reply
                is_new = reply is not None and reply.round >= self._last_round
                confirmed.append(is_new and reply is not None and reply.flushed_index >= last_index)
        if self.machine.settings.agents and not self.machine.settings.agent_pause:
            return not confirmed or any(confirmed) or waited_us >= self.machine.settings.key_lifetime_us
        return all(confirmed)

    def _hang_up_all(self) -> None:
        for commit in self._commits.values():
            self.hang_up(commit.client, commit.request)
        for client, request in self._blocked:
            self.hang_up(client, request)

    # --- writes -----------------------------------------------------------------------------------

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a read, which never waits for a lock. Make a write wait if its row is locked."""
        if request.operation_kind == "read":
            super().on_client_request(source, request)
        elif len(self._commits) + len(self._blocked) >= LIMITS.writes_waiting_max:
            self.replica.reject(source, request, "no connection")
        elif self._is_replaying or request.key in self._locks:
            self._blocked.append((source, request))
            self.replica.record(WriteBlocked, request.operation, self._locks.get(request.key))
        elif self.machine.settings.disk_size and self.replica.retention.is_full:
            self.hang_up(source, request)
            self.machine.set_timer(0, self._panic)  # The callers aren't done with this role yet.
        else:
            super().on_client_request(source, request)
            self._advance()

    def _panic(self) -> None:
        """Stop the server, which can't go on without its log (`XLogWrite`)."""
        self.machine.blame(self.replica.record(DiskFilled, self.machine.settings.disk_size))
        self.machine.kill()

    @property
    def _is_replaying(self) -> bool:
        return self.replica.applied_index < self.inherited_index

    def _wait_for_ok(self, index: int, source: Address, request: ClientRequest) -> None:
        own, level = request.replication, self.machine.settings.commit_level
        if own in COMMIT_LEVELS:
            level = own
            own = None
        self._commits[index] = Commit(source, request, level, own)
        self._locks[request.key] = index
        self.replica.may_flush_later = level == "memory"

    def _on_retry(self, source: Address, request: ClientRequest, index: int) -> None:
        """Answer at once: the row is unlocked, so the first attempt is over."""
        self.replica.record(RequestDeduplicated, request.operation, index)
        self._answer(index, source, request)

    def on_cancel(self, operation: int) -> None:
        """Fail a write that isn't in the log yet. For one that is, only the wait ends."""
        for client, request in [each for each in self._blocked if each[1].operation == operation]:
            self._blocked.remove((client, request))
            self.replica.reject(client, request, "cancelled")
        super().on_cancel(operation)

    def stop_waiting(self, index: int) -> bool:
        """Let a commit wait for this disk only. Return False if it wasn't waiting for standbys."""
        commit = self._commits.get(index)
        if commit is None or not self._condition(commit).needed:
            return False
        commit.level = "local"
        return True

    # --- ending commits ---------------------------------------------------------------------------

    def _condition(self, commit: Commit) -> Condition:
        replication = commit.replication or self.machine.settings.replication
        return self.standbys.condition_of("async" if commit.level in LOCAL_LEVELS else replication)

    def _is_done(self, index: int, commit: Commit) -> bool:
        if index > self.replica.log.flushed_index:
            return commit.level == "memory"
        needed, standbys = self._condition(commit)
        progress = self.standbys.progress
        streaming = (progress[name] for name in standbys if self.standbys.state_of(name) == "streaming")
        position = f"{commit.level}_index"
        return not needed or sum(getattr(each, position) >= index for each in streaming) >= needed

    def _advance(self) -> None:
        """End every commit that has what it waits for, and start the writes that waited for its row."""
        self.replica.apply()
        if self._is_replaying:
            return
        for index, commit in [each for each in self._commits.items() if self._is_done(*each)]:
            del self._commits[index], self._locks[commit.request.key]
            self._show_in_order()
            if index > self.replica.applied_index:
                self.replica.reveal(index)
            self._answer(index, commit.client, commit.request)
        self._show_in_order()
        self._answer_reads()
        if self._blocked and not self._is_unblocking:
            self._unblock()

    def _show_in_order(self) -> None:
        """Commit and show what's on disk, up to the first commit that still waits."""
        flushed_index = self.replica.log.flushed_index
        self.acknowledged_index = min(flushed_index, next(iter(self._commits), flushed_index + 1) - 1)
        self.replica.show_up_to(self.acknowledged_index)

    def _unblock(self) -> None:
        self._is_unblocking = True
        while free := next((each for each in self._blocked if each[1].key not in self._locks), None):
            self._blocked.remove(free)
            self.on_client_request(*free)
        self._is_unblocking = False

    def on_applied(self) -> None:
        """Take requests once recovery has replayed everything."""
        if not self._is_replaying:
            self._advance()

    def readable_index(self) -> int:
        """Return the end of what recovery replays. A primary doesn't replay its own writes."""
        return self.inherited_index

    _first_readable_index = readable_index

    def copied_index(self, follower: NodeId) -> int:
        """Return how much of this log a standby is known to have."""
        return self.progress[follower].received_index
