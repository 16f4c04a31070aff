"""Finds what a command names: nodes by letter or role, replicas, clients, regions and links."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import permutations
from typing import TYPE_CHECKING

from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.commands import refuse, region_named
from server.simulator.cluster.messages import Address
from server.simulator.cluster.phrases import capital, conjugated, mention, no_such_region

if TYPE_CHECKING:
    from server.simulator.cluster.client import Client
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Simulation


ROLE_WORDS = ("leader", "followers", "freshest", "stalest")
"""Selectors that name nodes by their current role or state."""


def find_nodes(simulation: Simulation, selector: str, shard: int = 0) -> list[Node]:
    """Return the nodes that `selector` names; at least one. A role is one in this shard."""
    nodes = simulation.nodes
    if selector in nodes:
        return [nodes[selector]]
    if selector in ACTORS:
        profile = find_side_actor(simulation, selector).profile
        subject = capital(profile.name)
        if profile.is_mortal:
            refuse(f"{subject} holds no data. You can only kill it, restart it, or change its links.")
        refuse(f"{subject} isn't a node, and never fails here. You can cut it off: partition {selector}.")
    if (name := region_named(selector)) is not None:
        region = find_region(simulation, name)
        placed = [nodes[each] for each in simulation.network.regions.members(region) if each in nodes]
        return placed or refuse(f"There's no node in {mention(region)}.")
    if "," in selector:
        named = (node.name for each in selector.split(",") for node in find_nodes(simulation, each, shard))
        return [nodes[name] for name in dict.fromkeys(named)]
    leader, placement = simulation.leader(shard), simulation.placements[shard]
    if selector == "leader":
        if leader is None:
            refuse("There's no leader right now. Name a node instead.")
        return [leader]
    others = [nodes[name] for name in placement.nodes if nodes[name] is not leader]
    if selector == "followers":
        return others or refuse("With a replication factor of 1, there are no followers.")
    if selector in ("freshest", "stalest"):
        running = [node for node in others if node.name in placement.running_voters()]
        if not running:
            refuse(f"No follower is running, so none is the {selector}.")
        choose = max if selector == "freshest" else min
        return [choose(running, key=lambda node: node.replicas[shard].log.last_id)]
    refuse(f"There is no node {selector} here. Nodes: {', '.join(nodes)}; or {', '.join(ROLE_WORDS)}.")


def find_side_actor(simulation: Simulation, address: Address) -> Actor:
    """Return the actor with this address."""
    says = f"This cluster has no {address}. {ACTORS[address].how_to_add}"
    return simulation.actors.get(address) or refuse(says.strip())


def find_mortals(simulation: Simulation, selector: str) -> tuple[list[Node], list[Actor]]:
    """Return the nodes and the other processes that `selector` names; at least one of either."""
    region = region_named(selector)
    names = (
        simulation.network.regions.members(find_region(simulation, region)) if region else selector.split(",")
    )
    actors = [actor for name in names if (actor := simulation.actors.get(name)) and actor.profile.is_mortal]
    if not actors:
        return find_nodes(simulation, selector), []
    rest = [name for name in names if name not in simulation.actors and name not in simulation.clients]
    return find_nodes(simulation, ",".join(rest)) if rest else [], actors


def has_link(simulation: Simulation, one: Address, other: Address) -> bool:
    """Return whether two ends talk to each other: everybody does with a node."""
    if one in simulation.nodes or other in simulation.nodes:
        return True
    ways = (one, other), (other, one)
    return any(end in simulation.actors and simulation.actors[end].talks_to(peer) for end, peer in ways)


def find_node(simulation: Simulation, selector: str, shard: int = 0) -> Node:
    """Return the one node that `selector` names."""
    nodes = find_nodes(simulation, selector, shard)
    if len(nodes) > 1:
        refuse(f"{selector} means several nodes ({listed(nodes)}): name one.")
    return nodes[0]


def find_replica(simulation: Simulation, selector: str, shard: int) -> Replica:
    """Return the named node's replica of a shard."""
    node = find_node(simulation, selector, shard)
    if shard not in node.replicas:
        holders = listed(each.machine for each in simulation.replicas(shard))
        refuse(f"{node.name} has no replica of shard {shard}, which is on {holders}.")
    return node.replicas[shard]


def find_holder(simulation: Simulation, selector: str, key: str) -> str:
    """Return the letter of the named node, if it holds a key's shard."""
    return find_replica(simulation, selector, simulation.router.shard_of(key)).machine.name


def find_client(simulation: Simulation, name: str) -> Client:
    """Return the client with this number."""
    clients = simulation.clients
    if name not in clients:
        refuse(f"There is no client {name} here. Clients: {', '.join(clients)}.")
    return clients[name]


def find_region(simulation: Simulation, name: str) -> str:
    """Return a region's name as it was first written."""
    regions = simulation.network.regions
    return regions.find(name) or refuse(no_such_region(name, regions.names))


def find_ends(simulation: Simulation, end: Address) -> list[Address]:
    """Return the addresses that one end of a link stands for."""
    if (name := region_named(end)) is not None:
        region = find_region(simulation, name)
        return simulation.network.regions.members(region) or refuse(f"{mention(region)} is empty.")
    if end in ACTORS:
        return [find_side_actor(simulation, end).address]
    if end.isdigit():
        find_client(simulation, end)
        return [end]
    return [node.name for node in find_nodes(simulation, end)]


def find_links(
    simulation: Simulation, source: Address, target: Address, one_way: bool
) -> list[tuple[Address, Address]]:
    """Return the links between two ends, each direction as a pair of addresses."""
    pairs: list[tuple[Address, Address]] = []
    has_region = bool(region_named(source) or region_named(target))
    sources = find_ends(simulation, source)
    for one in sources:
        others = [name for name in simulation.nodes if name not in (sources if has_region else (one,))]
        for other in others if target == "others" else find_ends(simulation, target):
            if has_region and (not has_link(simulation, one, other) or (one == other and one in ACTORS)):
                continue
            if one == other:
                refuse(f"There is no link from {describe_address(one)} to itself: name two different ends.")
            if one.isdigit() and other.isdigit():
                refuse("Clients don't talk to each other: one end must be a node.")
            if not has_link(simulation, one, other):
                refuse("There's no such link: one end must be a node.")
            pairs.append((one, other))
            if not one_way:
                pairs.append((other, one))
    if has_region and not pairs:
        refuse("There's no such link: one end must be a node.")
    return pairs


def find_link_group(
    simulation: Simulation, source: Address, target: Address | None, one_way: bool
) -> list[tuple[Address, Address]]:
    """Return the same as `find_links`, but `source` may also be `all` or `clients`."""
    nodes, clients = simulation.nodes, simulation.clients
    if source == "all":
        return list(permutations((*nodes, *simulation.actors), 2))
    if source == "clients":
        ends = [end for end in (*nodes, *simulation.actors) if has_link(simulation, "1", end)]
        return [pair for client in clients for end in ends for pair in ((client, end), (end, client))]
    assert target is not None
    return find_links(simulation, source, target, one_way)


def in_shard(simulation: Simulation, shard: int) -> str:
    """Return the words that name a shard, or none if there's only one."""
    return f" in shard {shard}" if len(simulation.placements) > 1 else ""


def listed(nodes: Iterable[Node | Actor]) -> str:
    """Return the nodes' letters for a sentence: `A, B and C`."""
    names = [node.address if isinstance(node, Actor) else node.name for node in nodes]
    return " and ".join(filter(None, [", ".join(names[:-1]), names[-1]]))


def listed_with_verb(nodes: Sequence[Node | Actor]) -> str:
    """Return the start of a sentence about nodes: `A is` or `A and B are`."""
    return f"{listed(nodes)} {conjugated(len(nodes), 'are')}"


def describe_address(address: Address) -> str:
    """Return an address as a sentence names it."""
    return (
        f"client {address}" if address.isdigit() else ACTORS[address].name if address in ACTORS else address
    )
