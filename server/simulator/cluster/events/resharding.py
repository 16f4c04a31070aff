"""Events of a change in the number of shards."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.events.base import Event


@dataclass(slots=True)
class ReshardingStarted(Event):
    """The routing has changed. Keys that now belong to another shard take no writes until they're there."""

    name = "resharding.started"
    shards_before: int
    shards: int


@dataclass(slots=True)
class KeysMoved(Event):
    """A shard has committed the keys it got from another one, and serves them from now on."""

    name = "keys.moved"
    source_shard: int
    target_shard: int
    keys: tuple[str, ...]


@dataclass(slots=True)
class ReshardingEnded(Event):
    """Every key is in its new shard, and only there."""

    name = "resharding.ended"
    shards: int
    moved_count: int
