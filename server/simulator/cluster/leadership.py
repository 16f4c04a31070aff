"""The one rule for who leads, worked out from events.

The crown in the diagram, the word `leader` in a command and in a condition, and the narrator's sentences
all mean this node.
"""

from __future__ import annotations

from server.simulator.cluster.events import Event, LeaderStarted, LeaderStepped, NodeKilled, NodeRemoved
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.settings import LIMITS

DECISIVE = frozenset({LeaderStarted, LeaderStepped, NodeKilled, NodeRemoved})
"""The kinds of event that can change who leads."""


class Leadership:
    """The leader of each shard: whoever leads the newest term that has had a leader.

    It leads until it steps down, dies or leaves the cluster. A paused leader still leads. When it is gone,
    an older leader that hasn't noticed yet doesn't take its place: nobody leads until a new term begins.
    """

    def __init__(self) -> None:
        self._terms = [0] * LIMITS.shards_max
        self._leading: list[list[NodeId]] = [[] for _ in range(LIMITS.shards_max)]
        """By shard, oldest first. A term has two leaders only when a safety switch is off."""
        self.newest: dict[int, tuple[NodeId, int]] = {}
        """By shard: the last node that became its leader, even if it's gone by now, and when it did."""

    def leader(self, shard: int = 0) -> NodeId | None:
        """Return the node that leads a shard, or None."""
        leading = self._leading[shard]
        return leading[0] if leading else None

    def observe(self, event: Event) -> None:
        """Take in an event; all but the decisive kinds change nothing."""
        match event:
            case LeaderStarted():
                if event.term > self._terms[event.shard]:
                    self._terms[event.shard] = event.term
                    self._leading[event.shard] = []
                leading = self._leading[event.shard]
                if event.term == self._terms[event.shard] and event.node not in leading:
                    leading.append(event.node)
                    self.newest[event.shard] = leading[0], event.at_us
            case LeaderStepped():
                self._end(event.node, event.shard)
            case NodeKilled() | NodeRemoved():
                for shard in range(len(self._leading)):
                    self._end(event.node, shard)

    def _end(self, node: NodeId, shard: int) -> None:
        if node in self._leading[shard]:
            self._leading[shard].remove(node)
