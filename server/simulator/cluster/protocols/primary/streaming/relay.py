"""A standby's connections to standbys of its own (PostgreSQL: cascading replication)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.messages import AppendEntriesReply, NodeId
from server.simulator.cluster.protocols.leader import Progress
from server.simulator.cluster.protocols.primary.streaming.primary import StreamingPrimary
from server.simulator.cluster.protocols.primary.streaming.senders import CascadedSenders

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.streaming.standby import StreamingStandby


class Relay(StreamingPrimary):
    """The sending half of a primary, run by a standby. It's never a replica's role, so it gets no writes."""

    def __init__(self, standby: StreamingStandby) -> None:
        super().__init__(standby.replica)
        self._standby = standby
        self.progress = {}
        self.standbys = CascadedSenders(self)
        self._on_heartbeat_timer()

    def on_connect(self, standby: NodeId, last_index: int, needs_base_backup: bool) -> None:
        """Accept a standby. One that's ahead has to wait, unless this log's timeline has branched off."""
        log = self.replica.log
        if last_index <= log.flushed_index or log.last_term == self.replica.term:
            self.progress[standby] = Progress(1)
            super().on_connect(standby, last_index, needs_base_backup)

    def on_append_entries_reply(self, source: NodeId, message: AppendEntriesReply) -> None:
        """Note a standby's positions, and send it more. The primary never hears of them."""
        super().on_append_entries_reply(source, message)
        if source in self.progress:
            self.replicate_to(source, self.progress[source])

    def send_round(self) -> None:
        """Send a heartbeat to each standby that's still part of the cluster."""
        for name in [each for each in self.progress if each not in self.replica.placement.nodes]:
            self.standbys.close(name)
            del self.progress[name]
        super().send_round()

    def proof(self) -> tuple[int | None, int]:
        """Pass on the primary's latest proof for which this standby has all entries."""
        proofs, matched_index = self._standby.proofs, self._standby.matched_index
        return next((each for each in reversed(proofs) if each[1] <= matched_index), (None, 0))

    @property
    def is_sending(self) -> bool:
        """True: only its standby can stop it."""
        return True

    def _advance(self) -> None:
        """Do nothing: no commit waits for a cascaded standby."""
