"""Commands that stop and start machines."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.cluster import commands
from server.cluster.commands import refuse
from server.cluster.handlers.targets import (
    find_nodes,
    listed_with_verb,
)

if TYPE_CHECKING:
    from server.cluster.simulation import Simulation


def kill(simulation: Simulation, command: commands.Kill) -> None:
    """Cut the power of the named nodes."""
    nodes = [node for node in find_nodes(simulation, command.node) if node.state != "dead"]
    if not nodes:
        refuse(f"{listed_with_verb(find_nodes(simulation, command.node))} already dead.")
    simulation.accept(command)
    for node in nodes:
        node.kill()


def restart(simulation: Simulation, command: commands.Restart) -> None:
    """Power on the named nodes that are dead, and reboot those that are fenced."""
    named = find_nodes(simulation, command.node)
    fenced = simulation.network.fenced
    nodes = [node for node in named if node.state == "dead" or node.name in fenced]
    if not nodes:
        refuse(f"{listed_with_verb(named)} not dead: only a dead node can be restarted.")
    simulation.accept(command)
    for node in nodes:
        if node.state != "dead":
            node.kill()
        fenced.discard(node.name)
        node.restart()


def pause(simulation: Simulation, command: commands.Pause) -> None:
    """Freeze nodes, as a long garbage collection would."""
    nodes = [node for node in find_nodes(simulation, command.node) if node.state == "up"]
    if not nodes:
        node = find_nodes(simulation, command.node)[0]
        refuse(f"{node.name} is {node.state}: only a running node can be paused.")
    simulation.accept(command)
    for node in nodes:
        node.pause()


def resume(simulation: Simulation, command: commands.Resume) -> None:
    """Resume paused nodes."""
    named = find_nodes(simulation, command.node)
    nodes = [node for node in named if node.state == "paused"]
    if not nodes:
        refuse(f"{listed_with_verb(named)} not paused: only a paused node can be resumed.")
    simulation.accept(command)
    for node in nodes:
        node.resume()
