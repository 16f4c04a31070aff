"""Commands that stop and start machines, and that erase their disks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse, region_named
from server.simulator.cluster.events import RegionSwitched
from server.simulator.cluster.handlers.membership import refuse_replacement
from server.simulator.cluster.handlers.targets import (
    find_mortals,
    find_node,
    find_nodes,
    find_region,
    in_shard,
    listed_with_verb,
)
from server.simulator.cluster.maintenance import RollingRestart, Shutdown

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.simulation import Simulation


def _accept(
    simulation: Simulation, command: commands.Command, selector: str, change: str, nodes: list[Node]
) -> str | None:
    """Accept a command. If it names a region, record what happens there and return the region."""
    simulation.accept(command)
    if (name := region_named(selector)) is None:
        return None
    region = find_region(simulation, name)
    simulation.record(RegionSwitched(region, change, tuple(node.name for node in nodes)))
    return region


def kill(simulation: Simulation, command: commands.Kill) -> None:
    """Cut the power of the named nodes. A region's network fails with it, so nothing more gets out."""
    named, others = find_mortals(simulation, command.node)
    nodes, actors = [node for node in named if node.state != "dead"], [each for each in others if each.is_up]
    if not nodes and not actors:
        refuse(f"{listed_with_verb([*named, *others])} already dead.")
    region = _accept(simulation, command, command.node, "killed", nodes)
    for node in nodes:
        node.kill()
    for actor in actors:
        actor.kill()
    if region is not None:
        simulation.network.lose_outgoing(region)


def restart(simulation: Simulation, command: commands.Restart) -> None:
    """Power on the named nodes that are dead, and reboot those that are fenced."""
    named, others = find_mortals(simulation, command.node)
    fenced, actors = simulation.network.fenced, [each for each in others if not each.is_up]
    nodes = [node for node in named if node.state == "dead" or node.name in fenced]
    if not nodes and not actors:
        refuse(f"{listed_with_verb([*named, *others])} not dead: only a dead node can be restarted.")
    for node in nodes:
        node.check_start()
    _accept(simulation, command, command.node, "restarted", nodes)
    for node in nodes:
        if node.state != "dead":
            node.kill()
        node.restart()
    for actor in actors:
        actor.restart()


def shut_down(simulation: Simulation, command: commands.ShutDown) -> None:
    """Begin a clean shutdown of the named nodes that are running."""
    named = find_nodes(simulation, command.node)
    nodes = [node for node in named if node.state == "up" and node.shutdown is None]
    if not nodes:
        refuse(f"{named[0].name} is {_condition(named[0])}: only a running node can be shut down.")
    simulation.accept(command)
    for node in nodes:
        Shutdown(node).begin()


def _condition(node: Node) -> str:
    return "shutting down" if node.state == "up" else node.state


def restart_all(simulation: Simulation, command: commands.RestartAll) -> None:
    """Begin a rolling restart, if the cluster can spare a node."""
    if simulation.rolling_restart is not None:
        refuse("A rolling restart is already under way.")
    for node in simulation.nodes.values():
        if node.state != "up" or node.shutdown is not None:
            refuse(f"{node.name} is {_condition(node)}. Bring it back before you take another node down.")
    simulation.accept(command)
    RollingRestart(simulation).begin()


def wipe(simulation: Simulation, command: commands.Wipe) -> None:
    """Take the named nodes down, and erase their disks."""
    named = find_nodes(simulation, command.node)
    nodes = [node for node in named if not node.is_wiped]
    if not nodes:
        refuse(f"{listed_with_verb(named)} already wiped.")
    simulation.accept(command)
    for node in nodes:
        node.erase("wipe")


def rebuild(simulation: Simulation, command: commands.Rebuild) -> None:
    """Erase a node's disk, and start it as a follower that copies the leader of each of its shards."""
    node, leaders = find_node(simulation, command.node), []
    for shard, replica in node.replicas.items():
        leader, where = replica.placement.leader(), in_shard(simulation, shard)
        if leader is None:
            refuse(f"There's no running leader to copy from{where}.")
        if leader is replica:
            refuse(f"{node.name} is the leader{where}: the others are rebuilt from it.")
        if node.settings.replace_member:
            refuse_replacement(simulation, replica.placement, node)
        leaders.append(leader)
    simulation.accept(command)
    cause = simulation.cause
    simulation.network.disconnect(node.name)  # They're about data that it no longer has.
    simulation.cause = cause
    node.erase("rebuild")
    for leader in leaders:
        node.replicas[leader.shard].copy_from(leader)
    node.restart("rebuild")
    for leader in leaders if node.settings.replace_member else ():
        leader.placement.replace(node.name)


def pause(simulation: Simulation, command: commands.Pause) -> None:
    """Freeze nodes, as a long garbage collection would."""
    nodes = [node for node in find_nodes(simulation, command.node) if node.state == "up"]
    if not nodes:
        node = find_nodes(simulation, command.node)[0]
        refuse(f"{node.name} is {node.state}: only a running node can be paused.")
    _accept(simulation, command, command.node, "paused", nodes)
    for node in nodes:
        node.pause()


def resume(simulation: Simulation, command: commands.Resume) -> None:
    """Resume paused nodes."""
    named = find_nodes(simulation, command.node)
    nodes = [node for node in named if node.state == "paused"]
    if not nodes:
        refuse(f"{listed_with_verb(named)} not paused: only a paused node can be resumed.")
    _accept(simulation, command, command.node, "resumed", nodes)
    for node in nodes:
        node.resume()
