"""The copies that wait at a leader, in the visible state."""

from __future__ import annotations

from collections import deque

from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.systems import system_named


class SendQueueFold(Fold):
    """Keeps each replica's `unsent` up to date in a run with a `send-delay`."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._queues: dict[tuple[str, int], deque[tuple[int, int, int]]] = {}
        """By node and shard: each waiting entry's index, and when it was queued and may leave."""

    @on(events.CopiesQueued)
    def _on_queued(self, event: events.CopiesQueued) -> None:
        queue = self._queues.setdefault((event.node, event.shard), deque())
        queue.append((event.index, event.at_us, event.leaves_at_us))
        self._show(event.node, event.shard)

    @on(events.CopiesReleased)
    def _on_released(self, event: events.CopiesReleased) -> None:
        queue = self._queues[event.node, event.shard]
        while queue and queue[0][0] <= event.index:
            queue.popleft()
        if queue:
            self._show(event.node, event.shard)
        else:
            self._remove(event.node, event.shard)

    @on(events.NodeKilled)
    def _on_killed(self, event: events.NodeKilled) -> None:
        for node, shard in self._queues:
            if node == event.node:
                self._show(node, shard, event.at_us)

    @on(events.NodeRestarted, events.NodeRemoved)
    def _on_node_changed(self, event: events.NodeRestarted | events.NodeRemoved) -> None:
        for node, shard in list(self._queues):
            if node == event.node:
                self._remove(node, shard)

    @on(events.LeaderStepped, events.ReplicaRemoved)
    def _on_stepped(self, event: events.LeaderStepped | events.ReplicaRemoved) -> None:
        if (event.node, event.shard) in self._queues:
            self._remove(event.node, event.shard)

    @on(events.LeaderStarted)
    def _on_leader(self, event: events.LeaderStarted) -> None:
        """Forget a dead leader's queue. A live rival still has its own, and so has a master that was kept."""
        for node, shard in list(self._queues):
            has_new_role = node == event.node and event.how != "kept"
            if shard == event.shard and (has_new_role or self.state["nodes"][node]["state"] == "dead"):
                self._remove(node, shard)

    def _show(self, node: str, shard: int, dropped_us: int | None = None) -> None:
        queue = self._queues[node, shard]
        first_index, since_us, leaves_us = queue[0]
        system = system_named(self.state["run"]["system"])
        unsent = {
            "first_index": first_index, "last_index": queue[-1][0],
            "since_us": since_us, "leaves_us": leaves_us, "dropped_us": dropped_us,
            "is_long": self.state["settings"]["send-delay"] > system.send_delay_us,
        }  # fmt: skip
        self.document.set(["nodes", node, "replicas", shard, "unsent"], unsent)

    def _remove(self, node: str, shard: int) -> None:
        del self._queues[node, shard]
        if self.document.replica(node, shard) is not None:
            self.document.delete(["nodes", node, "replicas", shard, "unsent"])
