"""The standby: copies the log of the primary it was told to follow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import StandbyDiverged
from server.simulator.cluster.messages import (
    Address,
    AppendEntries,
    ClientRequest,
    InstallSnapshot,
    NodeId,
    TimedEntry,
)
from server.simulator.cluster.protocols.follower import Follower

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.replica import PrimaryReplica
    from server.simulator.cluster.simulation import Timer


class Standby(Follower):
    """A follower that never discards entries by itself."""

    replica: PrimaryReplica

    def __init__(self, replica: PrimaryReplica) -> None:
        super().__init__(replica)
        self.has_diverged = False
        """True if this log has entries that the primary's doesn't have. It then copies nothing more until
        somebody discards them with `rewind`."""
        self._delay: Timer | None = None

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a read. The setting `standby-writes` says what happens to a request for the primary."""
        is_read = request.operation_kind == "read"
        if (request.leader_only or not is_read) and self.machine.settings.standby_writes == "error":
            self.replica.reject(source, request, "follower" if is_read else "read only")
        else:
            super().on_client_request(source, request)

    def readable_index(self) -> int:
        """Hold the next write back until it's `apply-delay` old (PostgreSQL: `recovery_min_apply_delay`)."""
        index, replica = super().readable_index(), self.replica
        delay_us = self.machine.settings.apply_delay_us
        if not delay_us or index <= replica.applied_index or replica.applied_index == replica.log.last_index:
            return index
        entry = replica.log.entry(replica.applied_index + 1)
        due_us = 0
        if isinstance(entry, TimedEntry) and entry.key:
            due_us = self.machine.clock.due_us(entry.written_us, delay_us)
        if due_us <= self.machine.now_us:
            return entry.index
        if self._delay is not None:
            self._delay.cancel()
        self._delay = self.machine.set_alarm(due_us, replica.apply)
        return replica.applied_index

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Copy entries, unless the two logs differ before them."""
        if self._may_copy(source, message.term, self._first_difference(message)):
            super().on_append_entries(source, message)

    def on_install_snapshot(self, source: NodeId, message: InstallSnapshot) -> None:
        """Begin again with a copy of the primary's store (PostgreSQL: a new base backup), unless that would
        discard entries."""
        index = min(self.replica.log.last_index, message.last_index)
        term = max((term for first_index, term in message.terms if first_index <= index), default=0)
        if self._may_copy(source, message.term, None if self.replica.log.term_at(index) == term else index):
            super().on_install_snapshot(source, message)

    def _may_copy(self, primary: NodeId, term: int, different_index: int | None) -> bool:
        """Return whether the logs agree. If so, enter the primary's timeline; if not, say so once."""
        if different_index is None:
            if term > self.replica.term:
                self.replica.advance_term(term)
        elif not self.has_diverged:
            self.replica.recognise(primary)
            self.replica.record(StandbyDiverged, primary, different_index)
        self.has_diverged = different_index is not None
        return not self.has_diverged
