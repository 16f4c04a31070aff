"""Shards, and the keys that move between them."""

from __future__ import annotations

from typing import NotRequired, TypedDict


class ShardState(TypedDict):
    """The traffic and keys of one shard. Rates are operations a second, averaged over 2.5 s."""

    rate: float
    top_key: str | None
    """The key that's asked for most."""
    top_rate: float
    is_hot: bool
    """True if it gets clearly more than its share."""
    hot_key: NotRequired[str]
    """In a hot shard, the `top_key` if it's clearly ahead of the shard's other keys."""
    keys: int
    """How many keys have a value here."""
    arrived: int
    """How many keys came from other shards in the latest resharding."""
    first_key: str | None
    """The start of its range, if keys are sharded by range."""
    example_key: NotRequired[str]
    """A key that belongs here, for *Write*. A single shard has none."""


class KeyRouting(TypedDict):
    """The rule that was in force when an operation began."""

    sharding: str
    shards: int
    position: float
    """Its key's place on the ring, from 0 to 1."""


class KeyMoves(TypedDict):
    """The keys that have gone from one shard to another."""

    source: int
    target: int
    count: int


class ReshardingState(TypedDict):
    """The latest change of the routing."""

    shards_before: int
    moved: int
    """How many keys have arrived in another shard."""
    keys: int
    """How many keys there were when it ended; 0 until then."""
    is_done: bool
    moves: NotRequired[list[KeyMoves]]
