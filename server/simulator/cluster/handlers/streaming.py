"""Commands about a streaming standby's source: the node that it connects to, and its slot there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.handlers.targets import describe_address, find_node
from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


def _find_server(simulation: Simulation, selector: str, feature: str) -> StreamingReplica:
    replica = find_node(simulation, selector).replicas.get(0)
    if not isinstance(replica, StreamingReplica):
        refuse(f"{feature} needs streaming replication. Start a new run with PostgreSQL to try it.")
    return replica


def set_upstream(simulation: Simulation, command: commands.SetUpstream) -> None:
    """Let a standby stream from another node, which may be a standby, too."""
    replica = _find_server(simulation, command.node, "primary_conninfo")
    node, upstream = replica.machine, find_node(simulation, command.upstream)
    if node is upstream:
        refuse(f"{node.name} can't stream from itself. Name another node.")
    if node.state != "up":
        refuse(f"{node.name} is {node.state}: restart or resume it first.")
    if replica.role.name == "leader":
        refuse(f"{node.name} is a leader, so it streams from nobody. Name a follower after on.")
    if replica.upstream == upstream.name:
        refuse(f"{node.name} already follows {upstream.name}.")
    if not replica.placement.nodes[node.name]:
        refuse(f"{node.name} hasn't caught up yet: wait until it has.")
    simulation.accept(command)
    replica.follow(upstream.name, "operator")


def create_slot(simulation: Simulation, command: commands.CreateSlot) -> None:
    """Create a slot on a standby's upstream, and let the standby use it. It keeps the log from now on."""
    standby = _find_server(simulation, command.node, "A slot")
    name = standby.machine.name
    if standby.upstream not in simulation.nodes:
        refuse(f"{name} doesn't stream from any node. Name the follower that the slot is for.")
    assert standby.upstream is not None
    holder = _find_server(simulation, standby.upstream, "A slot")
    if holder.machine.state != "up":
        refuse(
            f"{name} streams from {standby.upstream}, which is {holder.machine.state}: bring it back first."
        )
    if name in holder.retention.slots:
        refuse(f"{standby.upstream} already has a slot for {name}.")
    simulation.accept(command)
    holder.retention.slots[name] = holder.log.flushed_index
    holder.recycle()
    standby.machine.when_running(standby.reconnect)


def drop_slot(simulation: Simulation, command: commands.DropSlot) -> None:
    """Drop a standby's slots, even on a server that's down, and even if the standby has been removed."""
    servers = {name: _find_server(simulation, name, "A slot") for name in simulation.nodes}
    is_known = any(command.node in each.retention.slots for each in servers.values())
    is_known |= command.node in simulation.actors
    name = command.node if is_known else find_node(simulation, command.node).name
    holders = [each for each in servers.values() if name in each.retention.slots]
    if not holders:
        refuse(f"There's no slot for {describe_address(name)}.")
    for holder in holders:
        if holder.machine.state == "paused":
            refuse(f"The slot is on {holder.machine.name}, which is paused: resume it first.")
    simulation.accept(command)
    for holder in holders:
        del holder.retention.slots[name]
        holder.recycle()
        if name in servers and servers[name].upstream == holder.machine.name:
            servers[name].machine.when_running(servers[name].reconnect)
