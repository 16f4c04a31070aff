"""Looks things up in the visible state, whose types are in `schema/`."""

from __future__ import annotations

from server.observers.analysis.answers import AwaitedFollowers
from server.observers.schema.cluster import ClusterState
from server.observers.schema.operations import AwaitedState
from server.observers.schema.replicas import ReplicaState
from server.observers.schema.traffic import DemandState
from server.simulator.cluster import events
from server.simulator.cluster.settings import SECOND

HEAVY_INTERVAL_US = SECOND // 5
"""Traffic is measured, and drawn as a flow, once a client sends at least this often."""


def is_heavy_traffic(event: events.Event) -> bool:
    """Return whether an event shows that a client sends often, or that a limited node is at work."""
    if type(event) is events.LoadChanged:
        return event.interval_us is not None and event.interval_us <= HEAVY_INTERVAL_US
    return type(event) is events.NodeMeasured


def awaited_state(wait: AwaitedFollowers) -> AwaitedState:
    """Return the confirmations that a write needs, as the page gets them."""
    troubles: dict[str, str] = {node: trouble for node, trouble in wait.missing.items() if trouble}
    return {"more": wait.more, "nodes": list(wait.missing), "troubles": troubles}


def replica_of(state: ClusterState, node: str, shard: int = 0) -> ReplicaState:
    """Return the replica of a shard that a node is known to hold."""
    replica = state["nodes"][node]["replicas"][shard]
    assert replica is not None
    return replica


def is_cut(state: ClusterState, source: str, target: str) -> bool:
    """Return whether one direction of a link is cut."""
    link = state["links"].get(f"{source}>{target}")
    return link is not None and link["cut"]


def is_asked(state: ClusterState, number: int | None) -> bool:
    """Return whether an operation is in view, and isn't background traffic."""
    operation = state["operations"].get(str(number))
    return operation is not None and not operation["background"]


def demand_of(state: ClusterState) -> DemandState | None:
    """Return the background traffic that's asked for, if it's being measured."""
    return state["traffic"]["demand"] if state["traffic"] else None
