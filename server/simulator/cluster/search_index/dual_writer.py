"""A client that keeps the search index up to date by itself."""

from __future__ import annotations

from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.client import Client, Pending
from server.simulator.cluster.messages import LogEntry, NodeId
from server.simulator.cluster.search_index.signals import DualWrite


class DualWriter(Client):
    """It sends each change to the index once the leader has said OK, and doesn't wait for an answer."""

    __slots__ = ()

    def _end(
        self, pending: Pending, outcome: str, value: str | None, version: int, node: NodeId | None
    ) -> None:
        super()._end(pending, outcome, value, version, node)
        if outcome == "ok" and pending.kind != "read":
            kind = "delete" if pending.kind == "delete" else "write"
            entry = LogEntry(0, 0, kind, pending.key, pending.value, None, pending.operation)
            self.simulation.network.send(self.name, INDEX, 0, DualWrite(entry))
