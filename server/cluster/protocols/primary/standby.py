"""The standby: copies the log of the primary it was told to follow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.cluster.events import StandbyDiverged
from server.cluster.messages import AppendEntries, InstallSnapshot, NodeId
from server.cluster.protocols.follower import Follower

if TYPE_CHECKING:
    from server.cluster.protocols.primary.replica import PrimaryReplica


class Standby(Follower):
    """A follower that never discards entries by itself."""

    replica: PrimaryReplica

    def __init__(self, replica: PrimaryReplica) -> None:
        super().__init__(replica)
        self.has_diverged = False
        """True if this log has entries that the primary's doesn't have. It then copies nothing more until
        somebody discards them with `rewind`."""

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
