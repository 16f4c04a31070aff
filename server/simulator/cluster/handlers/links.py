"""Commands that cut, heal and slow down links."""

from __future__ import annotations

from itertools import permutations
from typing import TYPE_CHECKING

from server.simulator.cluster import commands
from server.simulator.cluster.commands import refuse, region_named
from server.simulator.cluster.events import NetworkPartitioned
from server.simulator.cluster.handlers.settings import use_settings
from server.simulator.cluster.handlers.targets import (
    describe_address,
    find_ends,
    find_link_group,
    find_links,
    find_region,
    has_link,
)
from server.simulator.cluster.messages import Address
from server.simulator.cluster.phrases import capital
from server.simulator.cluster.settings import check_value

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


def cut(simulation: Simulation, command: commands.Cut) -> None:
    """Cut a link, in one direction or both."""
    pairs = find_links(simulation, command.source, command.target, command.one_way)
    simulation.accept(command)
    for source, target in pairs:
        simulation.network.cut(source, target)


def partition(simulation: Simulation, command: commands.Partition) -> None:
    """Cut every link between the groups and heal all the others."""
    groups = _groups(simulation, command.groups)
    simulation.accept(command)
    simulation.record(NetworkPartitioned(groups))
    group_of = {address: number for number, group in enumerate(groups) for address in group}
    addresses = (*simulation.nodes, *simulation.clients, *simulation.actors)
    for source, target in permutations(addresses, 2):
        if not has_link(simulation, source, target):
            continue
        if source in group_of and target in group_of and group_of[source] != group_of[target]:
            simulation.network.cut(source, target)
        else:
            simulation.network.heal(source, target)


def _groups(
    simulation: Simulation, named: tuple[tuple[Address, ...], ...]
) -> tuple[tuple[Address, ...], ...]:
    groups: list[tuple[Address, ...]] = []
    seen: dict[Address, None] = {}
    for group in named:
        addresses = tuple(address for end in group for address in find_ends(simulation, end))
        for address in addresses:
            if address in seen:
                refuse(f"{capital(describe_address(address))} is named twice: put it in one group.")
            seen[address] = None
        groups.append(addresses)
    rest = tuple(name for name in simulation.nodes if name not in seen)
    if any(region_named(end) for group in named for end in group):
        placed = [actor for actor in simulation.actors if simulation.network.regions.of(actor)]
        beyond = tuple(each for each in (*simulation.clients, *placed) if each not in seen)
        if rest or len(groups) < 2:
            rest += beyond
            seen |= dict.fromkeys(beyond)
    if rest:
        groups.append(rest)
    if len(groups) < 2:
        refuse("A partition needs nodes on both sides: partition A | B C.")
    # Another actor stands for a quorum, which keeps working on the larger side.
    largest = max(reversed(groups), key=lambda group: sum(end in simulation.nodes for end in group))
    groups[groups.index(largest)] += tuple(end for end in simulation.actors if end not in seen)
    return tuple(groups)


def heal(simulation: Simulation, command: commands.Heal) -> None:
    """Heal one link, or all of them."""
    network = simulation.network
    if command.source is None:
        simulation.accept(command)
        network.heal_all()
        return
    assert command.target is not None
    pairs = find_links(simulation, command.source, command.target, command.one_way)
    simulation.accept(command)
    for source, target in pairs:
        network.heal(source, target)
        network.change(source, target, None, 0)


def set_latency(simulation: Simulation, command: commands.SetLatency) -> None:
    """Change the latency of links, or between two regions; `all` and `clients` change the run's setting."""
    name = {"all": "latency", "clients": "client-latency"}.get(command.source)
    check_value(name or "latency", command.latency_us)
    network = simulation.network
    if (one := region_named(command.source)) and (other := region_named(command.target)):
        one, other = find_region(simulation, one), find_region(simulation, other)
        if one == other:
            refuse("Name two different regions. Inside one, the settings latency and client-latency apply.")
        simulation.accept(command)
        network.regions.set_latency(one, other, command.latency_us, command.one_way)
        return
    pairs = find_link_group(simulation, command.source, command.target, command.one_way)
    simulation.accept(command)
    if name is not None:
        use_settings(simulation, simulation.settings.changed(name, command.latency_us), [name])
    for source, target in pairs:
        own_us = None if name is not None else command.latency_us
        network.change(source, target, own_us, network.link(source, target).loss_percent)


def set_loss(simulation: Simulation, command: commands.SetLoss) -> None:
    """Make links lose some of their messages."""
    if not 0 <= command.percent <= 100:
        refuse(f"Loss must be from 0% to 100%, not {command.percent}%.")
    pairs = find_link_group(simulation, command.source, command.target, command.one_way)
    simulation.accept(command)
    network = simulation.network
    for source, target in pairs:
        network.change(source, target, network.link(source, target).latency_us, command.percent)
