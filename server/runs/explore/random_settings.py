"""The random settings that every family begins with. Its profile then adds its own."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from random import Random
from typing import TypeVar

from server.simulator.cluster import Settings
from server.simulator.cluster.settings import MILLISECOND, SECOND

Item = TypeVar("Item")
Values = dict[str, str | int | bool]
"""Stored values of settings, by public name."""
Choices = Mapping[str, tuple[str | int | bool, ...]]
"""The values that each setting can get. One that's listed more often is more likely."""

MANUAL_SHARE = 8
"""One run in this many uses manual failover."""
NODES_MAX = 7
"""The largest size that a cluster can grow to."""


def pick(random: Random, items: Sequence[Item]) -> Item:
    """Return a random item; all are equally likely."""
    return items[int(random.random() * len(items))]


def pick_each(random: Random, choices: Choices) -> Values:
    """Return a random value for each setting."""
    return {name: pick(random, values) for name, values in choices.items()}


def draw_settings(policy: str, random: Random, switched_off: Sequence[str] = ()) -> Values:
    """Return random settings for a small cluster under one acknowledge policy, by public name."""
    nodes = pick(random, (3, 3, 3, 4, 5, 5))
    latency_us = pick(random, (20, 100, 300)) * MILLISECOND
    heartbeat_us = pick(random, (500, 1_000)) * MILLISECOND
    shortest_us = heartbeat_us * pick(random, (2, 2, 4)) + latency_us * pick(random, (1, 2, 4))
    spread_us = 2 * latency_us + pick(random, (200, 1_000, 2_000)) * MILLISECOND
    values: Values = {
        "nodes": nodes,
        "replication": policy,
        "failover": "automatic" if int(random.random() * MANUAL_SHARE) else "manual",
        "level": pick(random, ("flushed", "flushed", "flushed", "applied")),
        "semi-sync-followers": nodes // 2,
        "heartbeat": heartbeat_us,
        "election-timeout-min": shortest_us,
        "election-timeout-max": shortest_us + spread_us,
        "latency": latency_us,
        "client-latency": pick(random, (20, 100, 300)) * MILLISECOND,
        "jitter": pick(random, (0, 10, 10, 60)),
        "flush": pick(random, (0, 10, 50, 400)) * MILLISECOND,
        "apply": pick(random, (0, 20, 20, 200)) * MILLISECOND,
        "batch": pick(random, (1, 1, 2, 16)),
        "retries": pick(random, (0, 0, 1, 3)),
        "operation-timeout": pick(random, (1, 3, 5)) * SECOND,
        **{name: False for name in switched_off},
    }
    if policy in ("async", "semi-sync") and not int(random.random() * 8):
        values["level"] = "received"
    if policy == "semi-sync":
        values["semi-sync-followers"] = 1 + int(random.random() * (nodes - 1))
        values["semi-sync-order"] = pick(random, ("any", "first", "in-sync"))
        values["semi-sync-timeout"] = pick(random, (0, 0, 0, 2)) * SECOND
    return _without_defaults(values | pick_each(random, _READS_AND_VOTES))


def draw_capacity(random: Random) -> Values:
    """Return random limits for one run in three, by public name. The lowest ones overload its nodes."""
    if int(random.random() * 3):
        return {}
    values: Values = {
        "capacity": pick(random, (2, 5, 20, 100)),
        "service": pick(random, ("constant", "exponential")),
        "queue": pick(random, (0, 0, 3)),
    }
    return _without_defaults(values)


def draw_shards(shards: int, policy: str, random: Random, general: Values) -> Values:
    """Return a random way to place that many shards on the nodes, and to spread the keys over them."""
    factor = pick(random, (0, 2, 3, 3, 3) if policy == "semi-sync" else (0, 1, 2, 3, 3, 3))
    values = _without_defaults({"replication-factor": factor, **pick_each(random, _SHARDING)})
    if factor and "semi-sync-followers" in general:
        values["semi-sync-followers"] = min(factor - 1, int(general["semi-sync-followers"])) or 1
    return {"shards": shards, "keys": 6, **values}


def _without_defaults(values: Values) -> Values:
    plain = Settings()
    return {name: value for name, value in values.items() if plain.value(name) != value}


_SHARDING: Choices = {"placement": ("staggered", "even"), "sharding": ("hash", "consistent", "range")}
_READS_AND_VOTES: Choices = {
    "reads": ("leader", "leader", "leader", "any"),
    "leader-reads": ("plain", "read-index", "lease", "lease"),
    "session": ("none", "both", "read-your-writes", "monotonic-reads", "bounded-staleness"),
    "staleness-bound": (1 * SECOND, 4 * SECOND, 10 * SECOND),
    "pre-vote": (False, False, True),
    "quorum-check": (False, True),
    "keep-log": (2, 20, 10_000, 10_000),
    "discovery": ("redirects", "redirects", "redirects", "redirects", "names", "proxy"),
    "name-cache": (1 * SECOND, 5 * SECOND),
}
