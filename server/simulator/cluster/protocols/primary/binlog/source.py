"""The source: logs each change to a row and, under semi-sync, waits a limited time for replicas."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from server.simulator.cluster.acknowledge import Condition, SemiSync
from server.simulator.cluster.messages import Address, AppendEntriesReply, ClientRequest, LogEntry, NodeId
from server.simulator.cluster.protocols.leader import Progress
from server.simulator.cluster.protocols.primary.binlog.messages import RowChange
from server.simulator.cluster.protocols.primary.primary import Primary
from server.simulator.cluster.protocols.standbys import Standbys

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.binlog.replica import BinlogReplica


class WaitSettings(NamedTuple):
    """The settings that a commit reads once, when it begins to wait (`ReplSemiSyncMaster::commitTrx`)."""

    timeout_us: int
    is_hidden: bool
    """True if readers can't see it yet."""


class SemiSyncReplicas(Standbys):
    """The replicas that a source waits for: only those that have semi-sync turned on, too."""

    _leader: BinlogSource

    def __init__(self, leader: BinlogSource) -> None:
        super().__init__(leader)
        self._wait = self._configured_wait()
        self._earlier_waits: dict[int, WaitSettings] = {}
        """The commits that began to wait under other settings, by log index."""

    def _configured_wait(self) -> WaitSettings:
        settings = self._machine.settings
        return WaitSettings(settings.semi_sync_timeout_us, settings.wait_point == "before-visible")

    def _begun(self) -> Iterator[tuple[int, int, WaitSettings]]:
        """Yield the index, start and settings of each commit whose wait has begun.

        A hidden commit holds a lock that later ones queue for. In MySQL, a visible one does too."""
        always_queues = self._machine.settings.transaction_ids == "sets"
        for index, since_us in self._waiting:
            wait = self._earlier_waits.get(index, self._wait)
            yield index, since_us, wait
            if wait.is_hidden or always_queues:
                return

    def on_settings_changed(self) -> None:
        """Follow the new settings, but leave the commits that already wait their timeout and wait point."""
        if self._wait != (wait := self._configured_wait()):
            self._forget_confirmed()
            self._earlier_waits = {index: own for index, _, own in self._begun() if own.timeout_us}
            self._wait = wait
        super().on_settings_changed()

    def on_append(self, index: int) -> None:
        """Note that a write begins to wait. Its timeout may end before that of an earlier one."""
        super().on_append(index)
        if self._earlier_waits:
            self._reset_timeout()

    def _forget_confirmed(self) -> None:
        super()._forget_confirmed()
        if self._earlier_waits and (not self._waiting or self._waiting[0][0] not in self._earlier_waits):
            self._earlier_waits = {}

    def _first_deadline(self) -> tuple[int, int]:
        if not self._earlier_waits:
            return super()._first_deadline()
        elapsed_us = self._machine.elapsed_us
        return min(
            (own.timeout_us - elapsed_us(since_us), own.timeout_us) for _, since_us, own in self._begun()
        )

    def visible_index(self) -> int:
        """Return how far readers can see, now that commits wait after they've become visible."""
        for index, wait in self._earlier_waits.items():
            if wait.is_hidden and index > self._leader.acknowledged_index:
                return index - 1
        return self._leader.replica.log.flushed_index

    def _takes_part(self, name: NodeId) -> bool:
        """Return whether a replica can end a wait. What it received with semi-sync off, it only acknowledges
        along with a later transaction."""
        source = self._leader
        peer = source.replica.peer(name)
        if peer is None:
            return True
        is_unasked = peer.unasked_index > source.acknowledged_index
        return peer.machine.settings.follower_confirms and not (
            is_unasked and peer.log.last_index <= peer.unasked_index
        )

    def _rule(self) -> SemiSync:
        rule = super()._rule()
        counted = rule.counted(self._leader.replica.voting_peers)
        willing = [name for name in counted if self._takes_part(name)]
        return rule if len(willing) == len(counted) else SemiSync(rule.followers, ",".join(willing))

    def _condition(self) -> Condition | None:
        if self._machine.settings.replication != "semi-sync":
            self._has_given_up = False  # Turning semi-sync off and on again starts it afresh.
            return None
        condition, rule = super()._condition(), self._rule()
        if condition is None and rule != super()._rule():
            return Condition(rule.followers, rule.counted(self._leader.replica.voting_peers))
        return condition


class BinlogSource(Primary):
    """A primary with a binary log (MySQL manual, Semisynchronous Replication)."""

    replica: BinlogReplica
    standbys: SemiSyncReplicas

    def __init__(self, replica: BinlogReplica) -> None:
        super().__init__(replica)
        self.standbys = SemiSyncReplicas(self)
        self.acknowledged_index = self.inherited_index  # Crash recovery commits what's in the binary log.
        self.has_restarted = False
        unapplied = map(replica.change, range(replica.applied_index + 1, replica.log.last_index + 1))
        self._newest = {each.key: each.after for each in unapplied if each.operation not in replica.errant}
        """The value of each row that this source has changed, whether readers can see it yet or not."""

    def open_term(self, how: str) -> None:
        """Pass errant transactions on: they've been in this node's binary log all along."""
        self.has_restarted = how == "resumed"
        for change in self.replica.errant_to_send():
            entry = change._replace(index=self.replica.log.last_index + 1, term=self.replica.term)
            super()._append(
                RowChange.of(entry, change.before, "statements" if change.is_statement else "rows")
            )

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Refuse a write if this source is read-only; handle everything else as any leader does."""
        if request.operation_kind != "read" and self._is_read_only():
            self.replica.reject(source, request, "read only")
            return
        self.standbys.review()  # A replica may have turned semi-sync on or off.
        super().on_client_request(source, request)

    def _is_read_only(self) -> bool:
        """Return whether writes are refused. Making a node the source opens it, but only until it restarts
        and reads the configuration that all nodes share."""
        is_meant = self.has_restarted or "standby_writes" in self.machine.overrides
        return is_meant and self.machine.settings.standby_writes == "error"

    def on_append_entries_reply(self, source: NodeId, message: AppendEntriesReply) -> None:
        """Count a replica as soon as it acknowledges its first transaction since it turned semi-sync on."""
        if self.standbys.condition is not None and not self.standbys.is_watching:
            self.standbys.review()
        super().on_append_entries_reply(source, message)

    def on_connect(self, peer: NodeId, last_index: int) -> None:
        """Send a replica what it lacks, whatever it has confirmed before."""
        if peer in self.progress:
            progress = self.progress[peer] = Progress(min(last_index, self.replica.log.flushed_index) + 1)
            if not self.replicate_to(peer, progress):
                self._send_append(peer, progress.next_index, ())

    def _append(self, entry: LogEntry) -> None:
        before = self._newest.get(entry.key, self.replica.value_of(entry.key))
        change = RowChange.of(entry, before, self.machine.settings.log_format)
        self._newest[entry.key] = change.after
        super()._append(change)

    def _advance(self) -> None:
        """Commit what readers may see. No majority has a say in that."""
        self.acknowledged_index = self._policy_index()
        self.replica.advance_commit(self.readable_index())
        self.replica.apply()
        self._answer_waiting()

    def reached_index(self, replication: str) -> int:
        """Return how far a policy is met. A commit that has ended never waits again."""
        return max(super().reached_index(replication), self.acknowledged_index)

    def readable_index(self) -> int:
        """Show a write after the wait (`AFTER_SYNC`), or before it (`AFTER_COMMIT`)."""
        if self.machine.settings.wait_point == "after-visible":
            return self.standbys.visible_index()
        return super().readable_index()

    def _maybe_hand_over(self) -> None:
        """Wait for running commits, as turning read-only does. The operator also asks the successor itself:
        since it confirmed the log, it may have discarded its relay log, stopped applying it or been reset."""
        last_index = self.replica.log.last_index
        if self.successor is None or self.answered_index != last_index:
            return
        successor = self.replica.peer(self.successor)
        if successor is None or successor.upstream != self.machine.name:
            return
        if successor.log.last_index >= last_index and not successor.has_stopped:
            super()._maybe_hand_over()

    def stop(self) -> None:
        """End the connections of the clients that still wait."""
        super().stop()
        for waiting in (*self.waiting.values(), *(own.waiting for own in self.own_policies.values())):
            for client, request in waiting:
                self.hang_up(client, request)
