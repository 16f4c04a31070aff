"""Moves for a cluster with several shards: keys, replicas and leaderships move while faults go on."""

from __future__ import annotations

from server.runs.explore.moves import KEYS, Moves
from server.simulator.cluster import commands, events
from server.simulator.cluster.load import key_at
from server.simulator.cluster.settings import LIMITS

STEPS = (
    events.EntryAppended, events.CommitAdvanced, events.KeysMoved, events.NodeAdmitted, events.NodeDismissed,
    events.HandOverStarted,
)  # fmt: skip
"""Moments at which keys or a replica are between two places."""


class ShardMoves(Moves):
    """The moves that only make sense with shards."""

    def _choose_shard(self) -> None:
        """Aim the next move at one shard and its keys."""
        router = self.cluster.simulation.router
        self.shard = self._pick(range(router.shard_count))
        keys = map(key_at, range(self.settings.keys))
        self.keys = tuple(key for key in keys if router.shard_of(key) == self.shard) or KEYS

    def _reshard(self) -> None:
        """Change the number of shards, or the way in which a key finds its shard."""
        self._leader_after_repair()
        self._operate()
        if self._chance(70):
            count = self._pick(range(1, min(self.settings.shards + 2, LIMITS.shards_max) + 1))
            self._interrupt(commands.SetSetting("shards", count))
        else:
            self._interrupt(commands.SetSetting("sharding", self._pick(("hash", "consistent", "range"))))

    def _add_shard(self) -> None:
        self._interrupt(commands.AddShard())

    def _rebalance(self) -> None:
        """Even out the cluster, often with a new node to fill."""
        if self._chance(50):
            self._leader_after_repair()
            self._join()
        self._interrupt(commands.Rebalance())

    def _replace_node(self) -> None:
        """Remove a node whose replicas have to go to other nodes."""
        if self.settings.replication_factor:
            self._leader_after_repair()
            self._join()
            self._interrupt(commands.RemoveNode(self._leader_or_any()))

    def _kill_busiest(self) -> None:
        """Kill the node that leads the most shards, so that they all fail over at once."""
        simulation = self.cluster.simulation
        leaders = [simulation.leadership.leader(each.shard) for each in simulation.placements]
        self._do(commands.Kill(max(simulation.nodes, key=leaders.count)))

    def _interrupt(self, command: commands.Command) -> None:
        """Begin to move data while clients use it, and usually hit a leader before that's done."""
        if not self._do(command):
            return
        for _ in range(self._pick((1, 2, 4))):
            self._choose_shard()
            self._operate()
            self._await(*STEPS)
        if self._chance(70):
            self._hit(self._leader_or_any())
