"""A primary's connections, with that of the search index among them.

`*` in `synchronous_standby_names` matches any walsender, a logical one too (`SyncRepGetStandbyPriority`).
"""

from __future__ import annotations

from server.simulator.cluster.acknowledge import Condition
from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.protocols.leader import Leader, Progress
from server.simulator.cluster.protocols.primary.streaming.senders import Senders


class IndexSenders(Senders):
    """The index is connected from its first report until `sender-timeout`, or until its slot is gone.

    Its connection makes no event unless `*` matches it: that would shift the positions in older links."""

    def __init__(self, leader: Leader) -> None:
        super().__init__(leader)
        self.index = Progress(1)

    @property
    def progress(self) -> dict[NodeId, Progress]:
        """The positions of the standbys and of the index."""
        return {**self._leader.progress, INDEX: self.index}

    @property
    def matches_index(self) -> bool:
        """True if the index is connected, and may count as a synchronous standby."""
        settings = self._machine.settings
        is_star = settings.replication == "semi-sync" and settings.semi_sync_nodes == "all"
        return is_star and INDEX in self.connections

    def hear_index(self, position: int) -> None:
        """Note a report. The index applies a change as it arrives, so one position stands for all three."""
        index = self.index
        index.received_index = index.flushed_index = index.applied_index = max(index.flushed_index, position)
        if INDEX in self.connections:
            self.connections[INDEX].heard_us = self._machine.now_us
        else:
            self.open(INDEX, "streaming")
            self.review()

    def _hang_up(self, standby: NodeId) -> None:
        if standby != INDEX:  # It notices by itself.
            super()._hang_up(standby)

    def _is_listed(self, standby: NodeId) -> bool:
        return self.matches_index if standby == INDEX else super()._is_listed(standby)

    def _named(self) -> tuple[NodeId, ...]:
        """Put the index last. Among equals, PostgreSQL prefers the one that connected first."""
        return super()._named() + (INDEX,) * self.matches_index

    def _condition(self) -> Condition | None:
        if not self.matches_index:
            return super()._condition()
        needed, named = self._rule().followers, self._named()
        if self._machine.settings.semi_sync_order == "any":
            return Condition(needed, named)
        return Condition(needed, tuple(sorted(named, key=self._is_silent)[:needed]))
