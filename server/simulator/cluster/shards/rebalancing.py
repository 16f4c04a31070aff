"""Moves replicas from the fullest machines to the emptiest, and then evens out the leaders.

A shard never has fewer copies than before, as in CockroachDB's and TiKV's rebalancing:

1. The target joins the shard without a vote, and catches up.
2. If the source leads the shard, it hands over to the target.
3. The source leaves the shard.

If the target dies before the last step, it leaves instead.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.shards.resharding import CHECKS_PER_HEARTBEAT
from server.simulator.cluster.shards.spreading import even_leaders, replica_moves

if TYPE_CHECKING:
    from server.simulator.cluster.shards.placement import Placement
    from server.simulator.cluster.simulation import Simulation


class ReplicaMove(NamedTuple):
    """One replica on its way to another machine."""

    shard: int
    source: NodeId
    target: NodeId


class Rebalancer:
    """Carries out the moves, one at a time for each shard."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation
        self.moves: list[ReplicaMove] = []
        """The moves that aren't complete."""
        self._begun: set[int] = set()
        """The shards whose first move is under way."""

    def plan(self) -> list[ReplicaMove]:
        """Return the moves that would give every running machine about as many replicas."""
        simulation, settings = self.simulation, self.simulation.settings
        if settings.placement != "even" or not settings.replication_factor:
            return []
        running = [name for name, node in simulation.nodes.items() if node.state == "up"]
        led = [each for each in simulation.placements[: settings.shards] if each.leader()]
        placed = {each.shard: list(each.nodes) for each in led}
        return [ReplicaMove(*move) for move in replica_moves(placed, running, self._leaders())]

    def successors(self) -> dict[int, NodeId]:
        """Return the hand-overs that spread the leaderships evenly. Shards without a leader stay so."""
        leaders = self._leaders()
        able = {shard: self.simulation.placements[shard].running_voters() for shard in leaders}
        return {shard: node for shard, node in even_leaders(leaders, able).items() if node != leaders[shard]}

    def _leaders(self) -> dict[int, NodeId]:
        placements = self.simulation.placements[: self.simulation.settings.shards]
        return {each.shard: leader.machine.name for each in placements if (leader := each.leader())}

    def begin(self, moves: list[ReplicaMove]) -> None:
        """Begin to move replicas."""
        self.moves = moves
        self._check()

    def _check(self) -> None:
        simulation = self.simulation
        for move in {move.shard: move for move in reversed(self.moves)}.values():
            if self._advance(move, simulation.placements[move.shard]):
                self.moves.remove(move)
                self._begun.discard(move.shard)
        if self.moves:
            simulation.set_timer(simulation.settings.heartbeat_us // CHECKS_PER_HEARTBEAT, self._check, None)
            return
        for shard, node in self.successors().items():
            self._hand_over(simulation.placements[shard], node)

    def _advance(self, move: ReplicaMove, placement: Placement) -> bool:
        """Take the next step of a move, if it's time. Return whether the move is over."""
        target = self.simulation.nodes[move.target]
        if move.shard not in self._begun:
            if target.state != "up":
                return True
            self._begun.add(move.shard)
            self.simulation.add_replica(target, move.shard)
            placement.ask_leader()
        if move.source not in placement.nodes or move.target not in placement.nodes:
            return True
        leader = placement.leader()
        if leader is None:
            return False
        if placement.leaving is None and target.state == "dead":
            placement.dismiss(move.target)
        elif placement.leaving is None and move.target in placement.running_voters():
            if leader.machine.name == move.source:
                self._hand_over(placement, move.target)
            else:
                placement.dismiss(move.source)
        return False

    def _hand_over(self, placement: Placement, successor: NodeId) -> None:
        leader = placement.leader()
        role = leader.role if leader is not None else None
        if isinstance(role, Leader) and role.successor is None and successor in role.progress:
            is_decreed = self.simulation.settings.failover == "manual"
            role.hand_over(successor, placement.issue_term() if is_decreed else 0)
            self.redirect_standbys(placement.shard, successor)

    def redirect_standbys(self, shard: int, successor: NodeId) -> None:
        """Point a shard's standbys at its successor once that leads: without elections, nothing else does."""
        simulation = self.simulation
        settings, placement = simulation.settings, simulation.placements[shard]
        if settings.family.has_elections or settings.placement != "even":
            return
        leader, running = placement.leader(), placement.running_voters()
        if leader is not None and leader.machine.name == successor:
            for replica in placement.replicas():
                if replica is not leader and replica.machine.state == "up" and not replica.follows(successor):
                    replica.rejoin(successor, leader.term)
        elif successor in running and (
            leader is None or getattr(leader.role, "successor", None) == successor
        ):
            pause_us = settings.heartbeat_us // CHECKS_PER_HEARTBEAT
            simulation.set_timer(pause_us, partial(self.redirect_standbys, shard, successor), None)
