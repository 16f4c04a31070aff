"""Commands that name regions and put things in them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.handlers.targets import find_ends, find_region
from server.simulator.cluster.phrases import mention
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


def add_region(simulation: Simulation, command: commands.AddRegion) -> None:
    """Name a region in which nothing stands yet."""
    regions = simulation.network.regions
    if (known := regions.find(command.region)) is not None:
        refuse(f"There's already a region {mention(known)}.")
    _check_new(simulation, command.region)
    simulation.accept(command)
    regions.add(command.region)


def remove_region(simulation: Simulation, command: commands.RemoveRegion) -> None:
    """Forget a region and its latencies. Its nodes and clients stay in the cluster."""
    region = find_region(simulation, command.region)
    simulation.accept(command)
    simulation.network.regions.remove(region)


def place(simulation: Simulation, command: commands.PlaceInRegion) -> None:
    """Move nodes, clients or other actors to a region, and name it if it's new."""
    regions = simulation.network.regions
    addresses = tuple(dict.fromkeys(each for end in command.ends for each in find_ends(simulation, end)))
    known = regions.find(command.region)
    if known is None:
        _check_new(simulation, command.region)
    simulation.accept(command)
    if known is None:
        regions.add(command.region)
    regions.place(addresses, known or command.region)


def _check_new(simulation: Simulation, name: str) -> None:
    names = simulation.network.regions.names
    if not name.strip() or len(name) > LIMITS.region_characters_max:
        refuse(f"A region's name has 1 to {LIMITS.region_characters_max} characters, and not only spaces.")
    if len(names) >= LIMITS.regions_max:
        refuse(f"A cluster has at most {LIMITS.regions_max} regions: {', '.join(map(mention, names))}.")
