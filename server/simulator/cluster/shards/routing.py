"""The three ways to find a key's shard: by hash, on a ring (consistent hashing), or by range."""

from __future__ import annotations

import hashlib
from bisect import bisect_right
from collections.abc import Mapping
from functools import lru_cache
from string import ascii_lowercase
from typing import Any, NamedTuple

from server.simulator.cluster.quoting import alphabetical

RING_POINTS = 200
"""The default number of points per shard. With only one, some shards get three times their share."""
_HASH_BYTES = 8
_SALT = 73
"""Any number would do. This one puts x, y and z into shards 0, 1 and 2 of 3, 4, 6 or 12."""


class Routing(NamedTuple):
    """The rule that gives each key its shard. The fields are the settings with these names."""

    shards: int = 1
    sharding: str = "hash"
    splits: str = "even"
    ring_points: int = RING_POINTS

    @classmethod
    def of(cls, settings: Mapping[str, Any]) -> Routing:
        """Return the routing that settings describe, given by their public names."""
        return cls(*(settings[name] for name in ROUTING_SETTINGS))

    def shard_of(self, key: str) -> int:
        """Return the number of a key's shard."""
        if self.shards == 1:
            return 0
        if self.sharding == "hash":
            return _hash(key) % self.shards
        if self.sharding == "range":
            return bisect_right(self.boundaries(), alphabetical(key), key=alphabetical)
        # A key belongs to the next point on the ring, so a new shard's points take keys only from their
        # neighbours (Karger et al. 1997).
        ring = self.ring()
        return ring[bisect_right(ring, (ring_position(key),)) % len(ring)][1]

    def ring(self) -> list[tuple[float, int]]:
        """Return the position and shard of every point on the ring, clockwise."""
        return _ring(self.shards, self.ring_points)

    def boundaries(self) -> list[str]:
        """Return the first key of each range except the first."""
        if self.splits != "even":
            return self.splits.split(",")
        letters = len(ascii_lowercase)
        return [ascii_lowercase[letters * shard // self.shards] for shard in range(1, self.shards)]


ROUTING_SETTINGS = tuple(name.replace("_", "-") for name in Routing._fields)


def ring_position(text: str) -> float:
    """Return where a key or a shard's point lies on the ring, from 0 to 1."""
    return _hash(text) / (1 << 8 * _HASH_BYTES)


def no_such_shard(shard: object, count: int) -> str:
    """Return the refusal of a shard's number."""
    present = "This run has only shard 0." if count == 1 else f"Shards go from 0 to {count - 1}."
    return f"There is no shard {shard}. {present}"


@lru_cache(maxsize=4096)
def _hash(text: str) -> int:
    return int.from_bytes(hashlib.sha256(f"{_SALT}/{text}".encode()).digest()[:_HASH_BYTES])


@lru_cache(maxsize=64)
def _ring(shards: int, points: int) -> list[tuple[float, int]]:
    return sorted(
        (ring_position(f"{shard}#{point}"), shard) for shard in range(shards) for point in range(points)
    )
