"""A replica's two threads: the receiver fills the relay log, and the applier repeats what's in it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import RelayLogAwaited, ReplicationStopped
from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    InstallSnapshot,
    NodeId,
)
from server.simulator.cluster.protocols.primary.binlog.forwarder import Forwarder
from server.simulator.cluster.protocols.primary.standby import Standby

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.binlog.replica import BinlogReplica


class RelayFollower(Standby):
    """A follower whose threads stop at the first error, and stay stopped until a person starts them."""

    replica: BinlogReplica

    def __init__(self, replica: BinlogReplica) -> None:
        super().__init__(replica)
        self.is_receiving = True
        self.is_applying = True
        self._promotion: tuple[int, str] | None = None
        """The term that this node will lead once its relay log is applied, and how it got that term."""
        self.forwarder = Forwarder(replica)

    def serves(self, request: ClientRequest) -> bool:
        """Return whether a request is handled here. Unless it's read-only, a replica takes a write that's
        addressed to it."""
        is_open = self.machine.settings.standby_writes == "accept"
        return super().serves(request) or (is_open and not request.leader_only)

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Commit a write here, without telling the source. A client that wants the source moves on."""
        if request.leader_only:
            self.replica.reject(source, request, "follower")
        elif request.operation_kind != "read" and self.serves(request):
            self.replica.write_errant(source, request)
        else:
            super().on_client_request(source, request)

    def on_append_entries_reply(self, source: NodeId, message: AppendEntriesReply) -> None:
        """Hear from a server that copies this one."""
        self.forwarder.on_reply(source, message)

    def stop(self) -> None:
        """Stop serving other servers."""
        super().stop()
        self.forwarder.stop()

    # --- the receiver -------------------------------------------------------------------------------

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Copy entries. With sets of IDs, the source sends what's missing and ignores what's extra (MySQL
        manual, GTID Auto-Positioning). A single position must be in the source's log."""
        if not self.is_receiving:
            return
        if self.machine.settings.transaction_ids == "sets":
            index = self._first_difference(message)
            if index is not None and index > self.replica.log.snapshot_index:
                self.replica.set_aside_from(index)
        super().on_append_entries(source, message)
        self.is_receiving = not self.has_diverged

    def on_install_snapshot(self, source: NodeId, message: InstallSnapshot) -> None:
        """Stop, because the source has purged what this replica needs. Only an empty one gets a copy."""
        if not self.is_receiving:
            return
        replica = self.replica
        is_new = (
            replica.is_rebuilding or not replica.placement.nodes[self.machine.name]
        ) and not replica.errant
        if is_new or replica.log.last_index >= message.last_index:
            super().on_install_snapshot(source, message)
            self.is_receiving = not self.has_diverged
        else:
            self.is_receiving = False
            replica.record(ReplicationStopped, "purged", None)

    # --- the applier --------------------------------------------------------------------------------

    def readable_index(self) -> int:
        """Return how far the applier may go. Under semi-sync, it may begin to wait before the next commit."""
        applied_index, wait = self.replica.applied_index, self.replica.applier_wait
        if not self.is_applying or wait.is_waiting:
            return applied_index
        index = super().readable_index()
        if index <= applied_index or not wait.is_due(self.forwarder.replica_count):
            return index
        if self.machine.settings.wait_point == "after-visible":
            return applied_index + 1
        wait.begin()
        return applied_index

    def may_apply_next(self) -> bool:
        """Return whether the next entry can be applied. If it can't, stop the applier."""
        replica = self.replica
        change = replica.change(replica.applied_index + 1)
        if self.is_applying and change.operation not in replica.errant:
            reason = change.conflict(change.key in replica.store)
            if self.machine.settings.strict_order and replica.errant_to_send():
                reason = "out of order"
            if reason is not None:
                self.is_applying = False
                replica.record(ReplicationStopped, reason, change)
        return self.is_applying

    def lead_when_drained(self, term: int, how: str) -> None:
        """Stop receiving, and lead once the relay log is applied, as far as it can be."""
        self._promotion, self.is_receiving = (term, how), False
        count = self.replica.log.last_index - self.replica.applied_index
        if count and self.is_applying:
            self.replica.record(RelayLogAwaited, count)
        self.forwarder.send_news()
        self._lead_if_drained()

    def on_applied(self) -> None:
        """Pass the entry on, and finish a promotion that has waited for the applier."""
        replica = self.replica
        self.forwarder.send_news()
        waits_now = self.is_applying and self.machine.settings.wait_point == "after-visible"
        if waits_now and replica.applier_wait.is_due(self.forwarder.replica_count):
            replica.applier_wait.begin()
        if self._promotion is None:
            super().on_applied()
        else:
            self._lead_if_drained()

    def _lead_if_drained(self) -> None:
        replica = self.replica
        assert self._promotion is not None
        if replica.applied_index == replica.log.last_index or not self.is_applying:
            replica.open_for_writes(*self._promotion)
