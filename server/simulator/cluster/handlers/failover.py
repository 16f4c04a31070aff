"""Commands that change who leads, and that deal with a former leader."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import combinations
from typing import TYPE_CHECKING, NoReturn

from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command, refuse
from server.simulator.cluster.handlers.targets import (
    find_node,
    find_replica,
    in_shard,
)
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.protocols.primary.binlog.replica import BinlogReplica
from server.simulator.cluster.protocols.primary.replica import PrimaryReplica
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from server.simulator.cluster.shards.routing import no_such_shard

if TYPE_CHECKING:
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.shards.placement import Placement
    from server.simulator.cluster.simulation import Simulation


def promote(simulation: Simulation, command: commands.Promote) -> None:
    """Make a node the leader without an election, in a new term. If the old leader's lease relies on it,
    it first waits for the end of that."""
    replica = find_successor(simulation, command.node, command.shard)
    _refuse_if_members_are_news(replica.placement)
    simulation.accept(command)
    replica.promote(replica.placement.issue_term())


def check_votes(simulation: Simulation) -> None:
    """Refuse anything about elections unless the nodes vote."""
    if not isinstance(simulation.replicas()[0], RaftReplica):
        refuse("The nodes of this cluster have no election timers. Try the textbook cluster or etcd.")


def time_out(simulation: Simulation, command: commands.TimeOut) -> None:
    """Fire a node's election timer."""
    check_votes(simulation)
    replica = find_successor(simulation, command.node, command.shard)
    assert isinstance(replica, RaftReplica)
    name = replica.machine.name
    if replica.role.name == "leader":
        refuse(f"{name} still thinks it leads, and a leader has no election timer.")
    if replica.is_rebuilding or not replica.is_voter:
        refuse(f"{name} hasn't caught up yet: wait until it has.")
    if replica.promised_until_us > simulation.now_us:
        refuse(f"{name} has promised not to stand for election while the leader's lease lasts.")
    simulation.accept(command)
    replica.placement.records_pre_votes = True
    replica.role.time_out()


def find_successor(simulation: Simulation, selector: str, shard: int) -> Replica:
    """Return the named replica of a shard, if it can become the leader."""
    count = simulation.router.shard_count
    if not 0 <= shard < count:
        refuse(no_such_shard(shard, count))
    replica = find_replica(simulation, selector, shard)
    node = replica.machine
    if node.state != "up":
        refuse(f"{node.name} is {node.state}: a leader must be running.")
    if node.name in simulation.network.fenced:
        refuse(f"{node.name} is fenced, so nobody would follow it: restart it first.")
    if not replica.placement.nodes[node.name]:
        refuse(f"{node.name} hasn't caught up yet: wait until it has.")
    if node is simulation.leader(shard):
        refuse(f"{node.name} is already the leader{in_shard(simulation, shard)}.")
    return replica


def _refuse_if_members_are_news(placement: Placement) -> None:
    """Refuse to promote while two nodes know such different members that each could find a majority
    without the other. A promotion can undo committed entries, even those that admitted a voter, and then
    one term could have two leaders."""
    for one, other in combinations([each for each in placement.replicas() if not each.is_rebuilding], 2):
        if one.needs_majority and not one.members.overlaps(other.members):
            behind = min(one, other, key=lambda replica: replica.log.last_id).machine
            advice = "let it catch up first" if placement.leader() else "let automatic failover choose"
            refuse(f"{behind.name} hasn't heard yet who joined or left: {advice}.")


def switchover(simulation: Simulation, command: commands.Switchover) -> None:
    """Hand leadership over to a chosen node without losing anything."""
    hand_over(simulation, command, {0: command.node})


def force_failover(simulation: Simulation, command: commands.ForceFailover) -> None:
    """Refuse the command: a Sentinel would have carried it out."""
    refuse(f"This cluster has no Sentinel {command.sentinel}. Promote a node instead.")


def hand_over(simulation: Simulation, command: Command, successors: Mapping[int, str]) -> None:
    """Start a planned switchover in each shard, to the node that's named for it."""
    pairs = [
        (find_successor(simulation, node, shard), _free_leader(simulation, shard))
        for shard, node in successors.items()
    ]
    simulation.accept(command)
    is_decreed = simulation.settings.failover == "manual"
    for successor, leader in pairs:
        leader.hand_over(successor.machine.name, successor.placement.issue_term() if is_decreed else 0)


def _free_leader(simulation: Simulation, shard: int) -> Leader:
    """Return the leader of a shard, if it can hand over."""
    leader = simulation.leader(shard)
    if leader is None:
        refuse(f"There's no leader to hand over from{in_shard(simulation, shard)}. Promote a node instead.")
    if leader.state != "up":
        refuse(f"{leader.name} is {leader.state} and can't hand over: resume it, or promote a node.")
    role = leader.replicas[shard].role
    if not isinstance(role, Leader):
        refuse(f"{leader.name} has no way to hand over. Promote a node instead.")
    if role.successor is not None:
        refuse(f"{leader.name} is already handing over to {role.successor}{in_shard(simulation, shard)}.")
    return role


def rejoin(simulation: Simulation, command: commands.Rejoin) -> None:
    """Make a node that still believes it leads follow the leader of the highest term, in each shard."""
    node = find_node(simulation, command.node)
    leaders = [each.replicas[shard] for shard in node.replicas if (each := simulation.leader(shard))]
    if not leaders:
        refuse("There's no leader to follow.")
    if node.state != "up":
        refuse(f"{node.name} is {node.state}: restart or resume it first.")
    others = [leader for leader in leaders if leader.machine is not node]
    if not others:
        refuse(f"{node.name} is the leader: it has nobody to follow.")
    ignored = [each for each in others if not node.replicas[each.shard].follows(each.machine.name)]
    if not ignored:
        refuse(f"{node.name} already follows {others[0].machine.name}.")
    simulation.accept(command)
    for leader in ignored:
        node.replicas[leader.shard].rejoin(leader.machine.name, leader.term)


def reset_replica(simulation: Simulation, command: commands.ResetReplica) -> None:
    """Make a replica delete its relay log and forget its source, as a failover script does before it
    promotes that replica."""
    node = find_node(simulation, command.node)
    replica = node.replicas.get(0)
    if not isinstance(replica, BinlogReplica):
        refuse(
            "Only a replica with a relay log can be reset. Start a new run with MySQL or MariaDB to try it."
        )
    if node.state != "up":
        refuse(f"{node.name} is {node.state}: restart or resume it first.")
    if replica.upstream is None:
        refuse(f"{node.name} doesn't copy any node, so there's nothing to reset.")
    simulation.accept(command)
    replica.reset()


def fence(simulation: Simulation, command: commands.Fence) -> None:
    """Let nobody accept anything from a node until it's restarted."""
    node = find_node(simulation, command.node)
    if node.name in simulation.network.fenced:
        refuse(f"{node.name} is already fenced.")
    simulation.accept(command)
    simulation.network.fence(node.name)


def rewind(simulation: Simulation, command: commands.Rewind) -> None:
    """Make each log of a node a part of the newest leader's, so that it can follow."""
    node = find_node(simulation, command.node)
    leaders = [leader for each in node.replicas.values() if (leader := each.placement.leader())]
    if not leaders:
        refuse("There's no running leader whose log could be compared.")
    others = [leader for leader in leaders if leader.machine is not node]
    if not others:
        refuse(f"{node.name} is the leader: the others' logs are compared with its own.")
    if node.state == "paused" or (node.state == "dead" and not node.settings.family.rewinds_offline):
        refuse(f"{node.name} is {node.state}: restart or resume it first.")
    if node.is_wiped:
        refuse(f"{node.name} has no data to rewind. Use rebuild {node.name}.")
    if not isinstance(others[0], PrimaryReplica):
        refuse(f"{node.name} does that by itself as soon as it follows {others[0].machine.name}.")
    if not others[0].can_rewind:
        refuse(f"This system has no tool to rewind {node.name}. Rebuild it instead.")
    for source in (leader.machine for leader in others if node.settings.family.rewinds_offline):
        if any(link.is_cut for link in simulation.network.both_ways(node.name, source.name)):
            refuse_cut_rewind(node.name, source.name)
    simulation.accept(command)
    for leader in others:
        replica = node.replicas[leader.shard]
        assert isinstance(replica, PrimaryReplica)
        replica.rewind(leader.log)


def refuse_cut_rewind(node: str, leader: str) -> NoReturn:
    """Refuse to rewind a node that's cut off from the leader."""
    refuse(f"{node} can't reach {leader}, and a rewind has to read from it. Heal their link first.")
