"""Chooses machines for replicas, and leaders for shards, so that each machine gets about the same share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from server.simulator.cluster.messages import NodeId


def first_replicas(shards: int, nodes: Sequence[NodeId], factor: int) -> list[tuple[NodeId, ...]]:
    """Return the machines of each shard at the start of a run, its leader first: A, B, C, then B, C, D …"""
    placed = [_beginning_at(nodes, shard)[:factor] for shard in range(min(shards, len(nodes)))]
    return placed + more_replicas(shards, nodes, factor, placed, [each[0] for each in placed])


def more_replicas(
    shards: int,
    nodes: Sequence[NodeId],
    factor: int,
    placed: Sequence[Iterable[NodeId]],
    leaders: Iterable[NodeId | None],
) -> list[tuple[NodeId, ...]]:
    """Return the machines of the shards after those that are `placed`, each with its leader first."""
    leads, holds = Counter(leaders), Counter(node for each in placed for node in each)
    new_leaders = []
    for shard in range(len(placed), shards):
        leader = min(_beginning_at(nodes, shard), key=lambda node: (leads[node], holds[node]))
        leads[leader] += 1
        holds[leader] += 1
        new_leaders.append(leader)
    added = []
    for leader in new_leaders:
        # Skip the next machine, which follows this one in its first shard: then a dead machine's shards go to
        # different ones.
        others = [node for node in _beginning_at(nodes, nodes.index(leader) + 2) if node != leader]
        followers = sorted(others, key=holds.__getitem__)[: factor - 1]
        holds.update(followers)
        added.append((leader, *followers))
    return added


def even_replicas(
    shards: int,
    nodes: Sequence[NodeId],
    factor: int,
    placed: Sequence[Iterable[NodeId]] = (),
    leaders: Iterable[NodeId | None] = (),
) -> list[tuple[NodeId, ...]]:
    """Like `more_replicas`, but give each shard the machines with the fewest replicas."""
    known = {shard: leader for shard, leader in enumerate(leaders) if leader is not None}
    leads, holds = Counter(known.values()), Counter(node for each in placed for node in each)
    added: dict[int, list[NodeId]] = {}
    chosen = dict(known)
    for shard in range(len(placed), shards):
        # Each round begins one machine further, so that a dead machine's shards go to different ones.
        order = _beginning_at(nodes, shard * factor // len(nodes))
        added[shard] = sorted(order, key=holds.__getitem__)[:factor]
        chosen[shard] = min(added[shard], key=leads.__getitem__)
        holds.update(added[shard])
        leads[chosen[shard]] += 1
    able = {shard: added[shard] if shard and shard in added else [each] for shard, each in chosen.items()}
    chosen = even_leaders(chosen, able)
    return [_beginning_at(each, each.index(chosen[shard])) for shard, each in added.items()]


def _beginning_at(nodes: Sequence[NodeId], place: int) -> tuple[NodeId, ...]:
    place %= len(nodes)
    return (*nodes[place:], *nodes[:place])


def replica_moves(
    placed: Mapping[int, Sequence[NodeId]], nodes: Sequence[NodeId], leaders: Mapping[int, NodeId]
) -> list[tuple[int, NodeId, NodeId]]:
    """Return the fewest moves, as shard, source and target, after which no machine has two more replicas than
    another."""
    holds = {node: [shard for shard, each in placed.items() if node in each] for node in nodes}
    moves: list[tuple[int, NodeId, NodeId]] = []
    moved: Counter[int] = Counter()
    while holds:
        source = max(nodes, key=lambda node: len(holds[node]))
        target = min(nodes, key=lambda node: len(holds[node]))
        if len(holds[source]) - len(holds[target]) < 2:
            break
        # Different shards move at the same time, and a follower needs no hand-over.
        able = (shard for shard in holds[source] if shard not in holds[target])
        shard = min(able, key=lambda each: (moved[each], leaders[each] == source))
        holds[source].remove(shard)
        holds[target].append(shard)
        moved[shard] += 1
        moves.append((shard, source, target))
    return moves


def even_leaders(leaders: Mapping[int, NodeId], able: Mapping[int, Sequence[NodeId]]) -> dict[int, NodeId]:
    """Return a leader for each shard, out of those `able` to lead it, as evenly as possible."""
    chosen = dict(leaders)
    while chain := _relief(chosen, able):
        chosen |= chain
    return chosen


def _relief(leaders: Mapping[int, NodeId], able: Mapping[int, Sequence[NodeId]]) -> dict[int, NodeId]:
    """Return the shortest chain of hand-overs from a machine to one that leads at least two shards fewer."""
    leads = Counter(leaders.values())
    for start, count in leads.most_common():
        chains: dict[NodeId, dict[int, NodeId]] = {start: {}}
        reached = [start]
        for node in reached:
            if leads[node] <= count - 2:
                return chains[node]
            for shard in (shard for shard, leader in leaders.items() if leader == node):
                for successor in (each for each in able[shard] if each not in chains):
                    chains[successor] = chains[node] | {shard: successor}
                    reached.append(successor)
    return {}
