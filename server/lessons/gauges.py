"""Measurements that only lessons draw: the leaders' leases, the parts of an outage, and the hash ring."""

from __future__ import annotations

from server.cluster import Simulation, events
from server.cluster.protocols.votes.leader import RaftLeader
from server.cluster.shards.routing import Routing, ring_position
from server.view.schema import GaugesState, LeaseState, RingKeyState, RingPointState

RING_POINTS_MAX = 100
RING_KEYS_MAX = 200
"""More points or keys would hide each other."""
_OUTAGE = (events.NodeKilled, events.ElectionStarted, events.LeaderStarted, events.OperationEnded)
"""The events that begin and end the parts of an outage, in order."""


def read_gauges(before: GaugesState | None, event: events.Event, simulation: Simulation) -> GaugesState:
    """Return the gauges after an event that has just happened. Leases and outage are the first shard's."""
    before = before or {"leases": {}, "outage_us": [], "ring_points": [], "ring_keys": {}}
    points = _ring_points(simulation.router.routing)
    return {
        "leases": _leases(before["leases"], simulation),
        "outage_us": _outage(before["outage_us"], event, simulation),
        "ring_points": points,
        "ring_keys": _ring_keys(before["ring_keys"], event) if points else {},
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


def _ring_points(routing: Routing) -> list[RingPointState]:
    if routing.sharding != "consistent" or len(routing.ring()) > RING_POINTS_MAX:
        return []
    return [{"position": position, "shard": shard} for position, shard in routing.ring()]


def _ring_keys(before: dict[str, RingKeyState], event: events.Event) -> dict[str, RingKeyState]:
    if not isinstance(event, events.EntryAppended) or (key := event.entry.key) is None:
        return before
    has_moved = event.entry.kind == "import" and key in before
    is_new = event.entry.kind == "write" and key not in before and len(before) < RING_KEYS_MAX
    if not (has_moved or is_new):
        return before
    return {**before, key: {"position": ring_position(key), "shard": event.shard, "has_moved": has_moved}}
