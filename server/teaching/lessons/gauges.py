"""Measurements that only lessons draw: leases, the parts of an outage, load and the hash ring."""

from __future__ import annotations

from functools import lru_cache
from typing import Literal

from server.observers.guarantees.traffic import Traffic
from server.observers.schema.cluster import ClusterState
from server.observers.schema.gauges import (
    AnsweredState,
    GaugesState,
    LeaseState,
    LoadPointState,
    RingKeyState,
    RingPointState,
)
from server.observers.schema.traffic import TrafficSample
from server.observers.view.document import Patch
from server.observers.view.traffic import SAMPLE_US
from server.runs.run.run import Run
from server.simulator.cluster import Simulation, events
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.shards.routing import Routing, ring_position
from server.teaching.lessons.records import Lesson

RING_POINTS_MAX = 100
RING_KEYS_MAX = 200
"""More points or keys would hide each other."""
LOAD_POINTS_MAX = 120
"""A minute of samples."""


class GaugeReader:
    """Keeps `gauges` up to date in a run, if its lesson or its sentence's `picture` draws any."""

    def __init__(self, lesson: Lesson, picture: str | None, *, is_sentence: bool) -> None:
        self._drawn = {picture, *(each.focus.gauge for each in lesson.steps if each.focus)} - {
            None,
            "none",
            "costs",
        }
        self._is_sentence = is_sentence

    def patches(self, run: Run, event: events.Event) -> list[Patch]:
        """Amend the run's state after an event, and return what changed."""
        if not self._drawn or not isinstance(run.simulation, Simulation):
            return []
        before = run.state.get("gauges")
        gauges = read_gauges(before, event, run.simulation, run.state, times_any_fault=self._is_sentence)
        if before is not None and "answered" in before:
            gauges["answered"] = before["answered"]
        patches = [run.projection.amend(["gauges"], gauges)] if gauges != before else []
        # It changes with each answer, so it's sent apart from the charts.
        if "load" in self._drawn and (counts := answered(run.judges.traffic)) != gauges.get("answered"):
            patches.append(run.projection.amend(["gauges", "answered"], counts))
        return patches


def read_gauges(
    before: GaugesState | None,
    event: events.Event,
    simulation: Simulation,
    state: ClusterState,
    *,
    times_any_fault: bool = False,
) -> GaugesState:
    """Return the gauges after an event that has just happened. Leases and outage are the first shard's.

    The outage begins with a crash or, with `times_any_fault`, also with a pause or a partition."""
    before = before or {"leases": {}, "outage_us": [], "ring_points": [], "ring_keys": {}, "load": []}
    points = _ring_points(simulation.router.routing)
    outage_us = before["outage_us"]
    if outage_us or times_any_fault or isinstance(event, events.NodeKilled):
        outage_us = _outage(outage_us, event, simulation)
    return {
        "leases": _leases(before["leases"], simulation),
        "outage_us": outage_us,
        "ring_points": points,
        "ring_keys": _ring_keys(before["ring_keys"], event) if points else {},
        "load": _load(before["load"], event.at_us, state),
    }


def answered(traffic: Traffic) -> AnsweredState:
    """Return the counts behind `throughput`, so that a chart can state the same rate as a text."""
    waits = traffic.waits
    return {"since_us": traffic.since_us, "reads": waits["reads"].count, "writes": waits["writes"].count}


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
    """Return when the leader failed, that was noticed, the next one started, and it first said OK."""
    match len(before), event:
        case 0, events.NodeKilled() | events.NodePaused() | events.NetworkPartitioned():
            reached = int(_is_leaderless(event, simulation))
        case 1, (
            events.ElectionStarted(shard=0)
            | events.LeaderKeyChanged(reason="expired" | "released")
            | events.AssignmentChanged(shard=0, reason="silent" | "crashed")
        ):
            reached = 2
        case 1 | 2, events.LeaderStarted(shard=0):  # When an operator promotes, nobody votes.
            reached = 3
        case 3, events.OperationEnded(outcome="ok"):
            reached = 4 if event.node == simulation.leadership.leader() else 3
        case _:
            return before
    return [*before, *[event.at_us] * (reached - len(before))]


def _is_leaderless(event: events.Event, simulation: Simulation) -> bool:
    """Return whether a fault has left no leader, or one that's cut off from most nodes."""
    leader = simulation.leader()
    if leader is None or leader.state != "up":
        return True
    groups = event.groups if isinstance(event, events.NetworkPartitioned) else ()
    side = next((group for group in groups if leader.name in group), simulation.nodes)
    return 2 * sum(name in side for name in simulation.nodes) <= len(simulation.nodes)


def _load(before: list[LoadPointState], at_us: int, state: ClusterState) -> list[LoadPointState]:
    """Add a point if the meter has taken a new sample of the traffic."""
    traffic = state["traffic"]
    if traffic is None or (before and at_us < before[-1]["at_us"] + SAMPLE_US):
        return before
    newest_us = before[-1]["at_us"] if before else -1
    samples = [each for each in traffic["samples"].values() if each["at_us"] > newest_us]
    added: list[LoadPointState] = [
        {
            "at_us": each["at_us"],
            "offered": _total(each, "started"),
            "served": _total(each, "answered"),
            "queued": max(node["requests_waiting"] for node in state["nodes"].values()),
        }
        for each in sorted(samples, key=lambda each: each["at_us"])
    ]
    return [*before, *added][-LOAD_POINTS_MAX:] if added else before


def _total(sample: TrafficSample, outcome: Literal["started", "answered"]) -> float:
    return float(round(sample["write"][outcome] + sample["read"][outcome], 1))


@lru_cache(maxsize=64)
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
