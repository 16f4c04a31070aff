"""Shortens the visible state for sending: with 100,000 keys, the nodes' stores would take 18 MB."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import islice
from typing import Any

STORED_VALUES_MAX = 2_000
"""The values of all stores together that a page is sent at once."""


def abridged(state: Mapping[str, Any], values_max: int = STORED_VALUES_MAX) -> dict[str, Any]:
    """Return a shallow copy of a state or comparison, with the first keys of each store if they're many."""
    if lanes := state.get("lanes"):
        return {
            **state,
            "lanes": {name: abridged(each, values_max // len(lanes)) for name, each in lanes.items()},
        }
    nodes = state.get("nodes", {})
    sizes = [len(each["store"]) for node in nodes.values() for each in node["replicas"] if each]
    if sum(sizes) <= values_max:
        return dict(state)
    count = values_max // len(sizes)

    def shortened(replica: dict[str, Any] | None) -> dict[str, Any] | None:
        if replica is None or len(replica["store"]) <= count:
            return replica
        return {**replica, "store": dict(islice(replica["store"].items(), count)), "has_more_keys": True}

    return {
        **state,
        "nodes": {
            name: {**node, "replicas": list(map(shortened, node["replicas"]))} for name, node in nodes.items()
        },
    }
