"""Commands that add a shard, or move shards between nodes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.handlers.failover import hand_over
from server.simulator.cluster.handlers.membership import (
    refuse_if_changing,
    refuse_if_rebalancing,
    refuse_if_resharding,
)
from server.simulator.cluster.handlers.settings import refuse_if_keys_cannot_move, use_settings
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


def move_shard(simulation: Simulation, command: commands.MoveShard) -> None:
    """Hand the leadership of one shard over to a chosen node."""
    hand_over(simulation, command, {command.shard: command.node})


def rebalance(simulation: Simulation, command: commands.Rebalance) -> None:
    """Spread the leaderships evenly over the running nodes, and the replicas too if placement is even."""
    rebalancer = simulation.rebalancer
    refuse_if_rebalancing(simulation)
    if not (moves := rebalancer.plan()):
        successors = rebalancer.successors()
        hand_over(simulation, command, successors)
        for shard, node in successors.items():
            rebalancer.redirect_standbys(shard, node)
        return
    refuse_if_changing(simulation, simulation.nodes.values())
    refuse_if_resharding(simulation)
    simulation.accept(command)
    rebalancer.begin(moves)


def add_shard(simulation: Simulation, command: commands.AddShard) -> None:
    """Add a shard, and as many machines as it needs to have its own."""
    changes, names = plan_shard(simulation, command.is_equal)
    simulation.accept(command)
    after = simulation.settings.with_values(changes)
    # The replication factor comes first: without it, a new machine would copy every shard.
    first = {name: value for name, value in changes.items() if name != "shards"}
    use_settings(simulation, simulation.settings.with_values(first), list(first))
    for name in names:
        simulation.add_node(name)
    use_settings(simulation, after, ["shards"])


def plan_shard(simulation: Simulation, is_equal: bool = False) -> tuple[dict[str, str | int | bool], str]:
    """Return the settings that `add shard` would change, and the letters of the machines it would add.

    Raises `CommandRefused`."""
    settings = simulation.settings
    if settings.shards == LIMITS.shards_max:
        refuse(f"A cluster has at most {LIMITS.shards_max} shards.")
    nodes = max(len(simulation.nodes), settings.nodes) if is_equal else settings.nodes
    factor = settings.replication_factor or min(len(simulation.nodes), nodes)
    wanted: dict[str, str | int | bool] = {
        "nodes": nodes, "replication-factor": factor, "placement": "even", "shards": settings.shards + 1,
    }  # fmt: skip
    after, names = settings.with_values(wanted), ""
    if after.shards > len(simulation.placements):  # Otherwise, a shard that was given up opens again.
        idle = sum(node.state == "up" and not node.replicas for node in simulation.nodes.values())
        unused = "".join(name for name in NODE_LETTERS if name not in simulation.names_used)
        names = unused[: max(0, factor - idle)]
        if not names and not idle:
            refuse(f"There's no room for the new shard's nodes: a run can use at most {LIMITS.nodes_max}.")
    refuse_if_keys_cannot_move(simulation, after, len(names))
    return {name: value for name, value in wanted.items() if value != settings.value(name)}, names
