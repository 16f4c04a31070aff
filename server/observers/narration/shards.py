"""Captions for a cluster with several shards: what happens to a machine concerns every shard on it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from server.observers.narration.memory import Memory
from server.observers.narration.words import Telling, bad, good, info, listed
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import counted, mention, plural


def _shards(numbers: Sequence[int]) -> str:
    return f"{plural(len(numbers), 'shard')} {listed([str(number) for number in numbers])}"


def _silent(memory: Memory, event: events.NodeKilled | events.NodePaused) -> Telling | None:
    if event.node in memory.leaving:
        return None
    what = f"{event.node} is {'dead' if isinstance(event, events.NodeKilled) else 'frozen'}."
    led = [shard for shard in range(memory.cluster.shard_count) if memory.leader(shard) == event.node]
    if not led:
        return bad(f"{what} It wasn't the leader of any shard.")
    return bad(f"{what} It led {_shards(led)}, which can't take writes for now.")


def _added(memory: Memory, event: events.NodeAdded) -> Telling | None:
    if event.cause is None:
        return None
    if isinstance(memory.command, commands.AddShard):
        return info(f"{event.node} joins to hold the new shard.")
    if event.shards:
        return info(
            f"{event.node} joins and copies every shard. It gets a vote in each once it has caught up."
        )
    how = "rebalance" if memory.settings.get("placement") == "even" else "remove a node"
    return info(f"{event.node} joins as a spare. It gets replicas when you add a shard or {how}.")


def _replica_added(memory: Memory, event: events.ReplicaAdded) -> Telling | None:
    other = "the node that leaves" if isinstance(memory.command, commands.RemoveNode) else "another node"
    return None if event.is_voter else info(f"{event.node} gets a replica in place of {other}.")


def _started(memory: Memory, event: events.ReshardingStarted) -> Telling:
    change = f"{event.shards_before} to {counted(event.shards, 'shard')}"
    start = "The routing changes" if event.shards == event.shards_before else f"Going from {change}"
    return info(f"{start}. A key that has to move takes no writes until it has arrived.")


def _moved(memory: Memory, event: events.KeysMoved) -> Telling:
    count = len(event.keys)
    keys = f"The key {mention(event.keys[0])} has" if count == 1 else f"{counted(count, 'key')} have"
    return info(f"{keys} moved from shard {event.source_shard} to shard {event.target_shard}.")


def _ended(memory: Memory, event: events.ReshardingEnded) -> Telling:
    moved = counted(event.moved_count, "key") if event.moved_count else "no key"
    return good(f"Resharding is complete: {moved} had to move.")


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = {
    events.NodeKilled: _silent,
    events.NodePaused: _silent,
    events.NodeRestarted: lambda memory, event: info(f"{event.node} is back up with what was on its disk."),
    events.NodeResumed: lambda memory, event: info(f"{event.node} is running again."),
    events.NodeRemoved: lambda memory, event: info(f"{event.node} has left the cluster."),
    events.NodeAdded: _added,
    events.ReplicaAdded: _replica_added,
    events.ReplicaRemoved: lambda memory, event: info(f"{event.node} gives up its replica."),
    events.ReshardingStarted: _started,
    events.KeysMoved: _moved,
    events.ReshardingEnded: _ended,
}
