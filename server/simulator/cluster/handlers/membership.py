"""Commands that add and remove nodes, and the rule that changes happen one at a time."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.handlers.targets import (
    find_node,
    in_shard,
)
from server.simulator.cluster.messages import without
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.shards.placement import Placement
    from server.simulator.cluster.simulation import Simulation


def add_node(simulation: Simulation, command: commands.AddNode) -> None:
    """Add a new, empty node."""
    nodes = simulation.nodes
    if command.node in nodes:
        refuse(f"{command.node} is already in the cluster.")
    if command.node not in NODE_LETTERS:
        refuse(f"A node's name is a letter from {NODE_LETTERS[0]} to {NODE_LETTERS[-1]}.")
    if command.node in simulation.names_used:
        refuse(f"{command.node} has been in this cluster before: choose a letter that hasn't been used.")
    if len(nodes) >= LIMITS.nodes_max:
        refuse(f"A cluster has at most {LIMITS.nodes_max} nodes.")
    _refuse_second_change(simulation, nodes.values())
    if not simulation.settings.replication_factor:
        for placement in simulation.placements:
            _refuse_if_unhealthy(simulation, placement)
            _refuse_if_no_majority(simulation, placement, (*nodes, command.node))
    simulation.accept(command)
    simulation.add_node(command.node)


def remove_node(simulation: Simulation, command: commands.RemoveNode) -> None:
    """Remove a node for good. A leader can remove itself if another one will be elected."""
    node = find_node(simulation, command.node)
    others = [each for each in simulation.nodes.values() if each is not node]
    if sum(not each.is_leaving for each in others) < LIMITS.nodes_min:
        refuse(f"A cluster has at least {LIMITS.nodes_min} nodes.")
    is_leader = any(node is simulation.leader(shard) for shard in node.replicas)
    if is_leader and simulation.settings.failover == "manual":
        refuse(f"{node.name} is the leader, and nobody would replace it: switch over first.")
    if node.is_leaving:
        refuse(f"{node.name} is already leaving: a majority of the others must agree first.")
    _refuse_second_change(simulation, others)
    for shard, replica in node.replicas.items():
        staying = [name for name in replica.placement.nodes if name != node.name]
        if not staying:
            refuse(f"{node.name} has the last copy of shard {shard}: removing it would lose those keys.")
        if simulation.settings.replication_factor and simulation.spare_node(shard) is None:
            refuse(f"No running node can take over {node.name}'s replica of shard {shard}: add one first.")
        _refuse_if_no_majority(simulation, replica.placement, staying)
    simulation.accept(command)
    simulation.remove_node(node.name)


def refuse_replacement(simulation: Simulation, placement: Placement, node: Node) -> None:
    """Refuse to replace a node unless it could be removed now, and a new one added."""
    others = [each for each in simulation.nodes.values() if each is not node]
    _refuse_second_change(simulation, others)
    _refuse_if_unhealthy(simulation, placement, node.name)
    _refuse_if_no_majority(simulation, placement, [name for name in placement.nodes if name != node.name])


def _refuse_second_change(simulation: Simulation, nodes: Collection[Node]) -> None:
    """Let each leader take one change at a time. A new leader may never have heard of its predecessor's, so
    it takes another, and puts them into its log one by one."""
    staying = [node.name for node in nodes if not node.is_leaving]
    is_new = not simulation.settings.replication_factor and all(
        placement.has_new_leader() and set(staying) & set(placement.running_voters())
        for placement in simulation.placements
    )
    refuse_if_changing(simulation, () if is_new else nodes)


def refuse_if_changing(simulation: Simulation, nodes: Iterable[Node]) -> None:
    """Refuse a second change while one isn't complete (Raft thesis §4.1)."""
    refuse_if_rebalancing(simulation)
    for node in nodes:
        if node.is_leaving or not all(each.placement.nodes[node.name] for each in node.replicas.values()):
            doing = "leaving" if node.is_leaving else "catching up"
            refuse(f"{node.name} is still {doing}: add and remove nodes one at a time.")


def refuse_if_rebalancing(simulation: Simulation) -> None:
    """Refuse a command while replicas are moving."""
    if simulation.rebalancer.moves:
        refuse("Replicas are still moving between nodes. Wait until they've all arrived.")


def refuse_if_resharding(simulation: Simulation) -> None:
    """Refuse a command while keys are moving."""
    if simulation.router.moves:
        refuse("Keys are still moving between shards. Wait until they've all arrived.")


def _refuse_if_unhealthy(simulation: Simulation, placement: Placement, replaced: str = "") -> None:
    """With `health-check`, refuse a new node while a voter is out of reach (etcd: `mayAddMember`)."""
    leader = placement.leader()
    if leader is None or not simulation.settings.health_check:
        return
    name, running = leader.machine.name, placement.running_voters()
    for peer in without(leader.voting_peers, replaced):
        if peer not in running or any(link.is_cut for link in simulation.network.both_ways(name, peer)):
            refuse(f"{name} adds no node while it can't reach {peer}. Bring {peer} back, or remove it first.")


def _refuse_if_no_majority(simulation: Simulation, placement: Placement, wanted: Iterable[str]) -> None:
    """Refuse a change that the running nodes can't commit, whether they're counted before or after it.
    If they're only cut off, the change waits for them."""
    replica = placement.leader()
    if replica is None:
        where = in_shard(simulation, placement.shard)
        refuse(f"Only a running leader can add or remove nodes, and there's none{where} right now.")
    nodes = simulation.nodes
    if replica.needs_majority:
        change = replica.members.towards(tuple(wanted), ())
        for members in (replica.members, change[1] if change is not None else replica.members):
            running = [name for name in members.voters if name in nodes and nodes[name].state == "up"]
            if len(running) < members.majority:
                refuse(
                    f"Adding or removing a node takes the OK of {members.majority} of "
                    f"{len(members.voters)} nodes, and only {len(running)} can answer: restart one first."
                )
