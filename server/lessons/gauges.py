"""Measurements that only lessons draw: the leaders' leases, and the parts of an outage."""

from __future__ import annotations

from server.cluster import Simulation, events
from server.cluster.protocols.votes.leader import RaftLeader
from server.run.document import GaugesState, LeaseState

_OUTAGE = (events.NodeKilled, events.ElectionStarted, events.LeaderStarted, events.OperationEnded)
"""The events that begin and end the parts of an outage, in order."""


def read_gauges(before: GaugesState | None, event: events.Event, simulation: Simulation) -> GaugesState:
    """Return the first shard's gauges after an event that has just happened."""
    before = before or {"leases": {}, "outage_us": []}
    return {
        "leases": _leases(before["leases"], simulation),
        "outage_us": _outage(before["outage_us"], event, simulation),
    }


def _leases(before: dict[str, LeaseState], simulation: Simulation) -> dict[str, LeaseState]:
    leases: dict[str, LeaseState] = {}
    for name, node in simulation.nodes.items():
        role = node.replicas[0].role if node.state != "dead" and 0 in node.replicas else None
        if isinstance(role, RaftLeader) and role.may_lease and role.lease_end_us:
            renewed: LeaseState = {"from_us": simulation.now_us, "until_us": role.lease_end_us}
            known = before.get(name, renewed)
            leases[name] = known if known["until_us"] == role.lease_end_us else renewed
    return leases


def _outage(before: list[int], event: events.Event, simulation: Simulation) -> list[int]:
    if len(before) == len(_OUTAGE) or not isinstance(event, _OUTAGE[len(before)]):
        return before
    if isinstance(event, events.NodeKilled) and simulation.leader() is not None:
        return before
    if isinstance(event, events.OperationEnded) and event.outcome != "ok":
        return before
    return [*before, event.at_us]
