"""Measures heavy traffic for the page: rates, waiting times and staleness, twice a second.

The visible state lists only the newest operations, which may cover a fraction of a second. The meter counts
them all, and what it adds to the state is about as large at 5,000 operations a second as at 5.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from itertools import chain
from math import ceil
from typing import Any, TypeVar

from server.observers.guarantees import Finding, Judges
from server.observers.schema.cluster import by_name
from server.observers.schema.traffic import (
    FlowState,
    OutcomeRates,
    RefusalState,
    TrafficSample,
    TrafficState,
    UnconfirmedState,
)
from server.observers.view.demand import NOTED, Demand
from server.observers.view.document import Patch
from server.observers.view.lookups import awaited_state, demand_of, is_heavy_traffic
from server.observers.view.meters import OVERDUE_US
from server.observers.view.shortfalls import KINDS, OperationKind
from server.observers.view.state import StateProjection
from server.simulator.cluster import events
from server.simulator.cluster.inbox import AVERAGE_US
from server.simulator.cluster.messages import ClientReply, ClientRequest, entries_of
from server.simulator.cluster.settings import SECOND
from server.simulator.systems import TEXTBOOK

SAMPLE_US = SECOND // 2
SAMPLES_SHOWN = 60
BANDS_US = tuple(step * 10**power for power in range(8) for step in (100, 158, 251, 398, 631))
"""The lower edges of the bands of waiting times: five for each power of ten."""

Key = TypeVar("Key")
Route = tuple[str, str, int, OperationKind]
"""A source, a target, a shard and a kind."""


def _tally() -> dict[Any, int]:
    return defaultdict(int)  # It counts twice as fast as a `Counter`.


@dataclass(slots=True)
class Counts:
    """Everything that was counted between two samples."""

    sent: dict[Route, int] = field(default_factory=_tally)
    """Requests and entries."""
    refusals: dict[tuple[str, str], int] = field(default_factory=_tally)
    """Operations that were refused for good, by node and reason."""
    operations: dict[tuple[str, str], int] = field(default_factory=_tally)
    """By kind and outcome, `started` or `stored`."""
    keys: dict[str, int] = field(default_factory=_tally)
    """Writes that were started, by key."""
    waits_us: dict[str, list[int]] = field(default_factory=lambda: {"write": [], "read": []})
    staleness_us: list[int] = field(default_factory=list)
    """One for each stale read."""
    work: dict[tuple[str, OperationKind], int] = field(default_factory=_tally)
    """By node and kind."""


class Meter:
    """Keeps `traffic` of the visible state up to date. It sees each event after the judges."""

    def __init__(self, projection: StateProjection, judges: Judges, demand: Demand | None = None) -> None:
        self._demand = demand or Demand(projection.state, None, TEXTBOOK)
        self._projection = projection
        self._judges = judges
        self.kinds = NOTED | _SIGNS
        """The kinds of event that it has to see even if no sample is due."""
        self.due_us: int | None = None
        """The time of the next sample; None until there's heavy traffic."""
        self._recent = deque([Counts()], maxlen=AVERAGE_US // SAMPLE_US)
        """The counts that rates are averaged over. The last one is still growing."""
        self._waiting: dict[OperationKind, dict[int, int]] = {"write": {}, "read": {}}
        """When each operation without an outcome was started, oldest first."""
        self._last_refusals: dict[int, tuple[str, str]] = {}
        """The node and the reason, for those that are waiting. Another node may still take them."""
        self._routes: dict[int, tuple[Counts, Route]] = {}
        """Where each of them is counted as sent."""
        self._logged: dict[int, str] = {}
        """The leader that has logged each waiting write."""
        self._lost: dict[int, str] = {}
        """The node that said OK to each lost write."""

    def observe(self, event: events.Event) -> list[Patch]:
        """Count one event, and return what changed in the visible state."""
        kind, due_us = type(event), self.due_us
        is_change = kind in NOTED and self._demand.observe(event)
        if due_us is None:
            return self._begin(event.at_us) if is_heavy_traffic(event) else []
        patches = self._take_samples(due_us, event.at_us) if event.at_us >= due_us else []
        if kind in _COUNTERS:
            _COUNTERS[kind](self, event, self._recent[-1])
        if is_change:
            if is_heavy_traffic(event) and demand_of(self._projection.state) is None:
                patches.append(self._projection.amend(["traffic", "since_us"], event.at_us))
            patches += self._show_demand(None)
        return patches + self._show_restore() if kind in NOTED else patches

    def count_losses(self, finding: Finding) -> list[Patch]:
        """Count writes that are lost or have turned up again, and return what changed."""
        if (traffic := self._projection.state["traffic"]) is None:
            return []
        lost = Counter(traffic["lost"])
        for number in finding.operations:
            if number in self._lost:
                lost[self._lost.pop(number)] -= 1
            life = self._judges.life(number) if traffic["demand"] and number in self._judges.lost else None
            if life is not None and life.confirmed_by:
                self._lost[number] = life.confirmed_by
                lost[life.confirmed_by] += 1
        return [self._projection.amend(["traffic", "lost"], dict(+lost))]

    def _begin(self, at_us: int) -> list[Patch]:
        for each in self._projection.state["operations"].values():
            if each["outcome"] == "pending":
                self._waiting[_kind(each["kind"])][each["id"]] = each["called_us"]
        self.due_us, self.kinds = at_us + SAMPLE_US, NOTED.union(_COUNTERS)
        demand, restore = self._demand.describe(None, Counter()), self._demand.restoring_commands()
        traffic: TrafficState = {
            "since_us": at_us, "samples": {}, "flows": [], "refusals": {}, "work": {}, "unconfirmed": {},
            "lost": {}, "demand": demand, "restore": restore,
        }  # fmt: skip
        return [self._projection.amend(["traffic"], traffic)]

    def _show_restore(self) -> list[Patch]:
        restore = self._demand.restoring_commands()
        if restore == by_name(self._projection.state["traffic"] or {}, "restore"):
            return []
        return [self._projection.amend(["traffic", "restore"], restore)]

    def _show_demand(self, sample: TrafficSample | None) -> list[Patch]:
        keys = _total(each.keys for each in self._recent)
        shown, demand = demand_of(self._projection.state), self._demand.describe(sample, keys)
        if shown is None or demand is None or shown.keys() != demand.keys():
            return [] if shown is demand else [self._projection.amend(["traffic", "demand"], demand)]
        changed = ((name, value) for name, value in demand.items() if value != by_name(shown, name))
        return [self._projection.amend(["traffic", "demand", name], value) for name, value in changed]

    # --- counting -----------------------------------------------------------------------------------

    def _on_sent(self, event: events.MessageSent, counts: Counts) -> None:
        message = event.message
        if type(message) is ClientRequest:
            kind = _kind(message.operation_kind)
            if message.attempt > 1:
                # After a timeout, a client tries a follower first, which only redirects it.
                if message.operation not in self._routes:
                    return
                counts, earlier = self._routes[message.operation]
                counts.sent[earlier] -= 1
            route = event.source, event.target, event.shard, kind
            counts.sent[route] += 1
            if message.operation in self._waiting[kind]:
                self._routes[message.operation] = counts, route
        elif type(message) is not ClientReply and (entries := entries_of(message)):
            counts.sent[event.source, event.target, event.shard, "write"] += len(entries)

    def _on_refused(self, event: events.RequestRefused, counts: Counts) -> None:
        knows_nobody = event.reason == "not leader" and event.leader is None
        refusal, number = (event.node, "no leader" if knows_nobody else event.reason), event.operation
        if number in self._waiting["write"] or number in self._waiting["read"]:
            self._last_refusals[number] = refusal
        elif self._asks_for_no_ok(number):
            counts.operations["write", "failed"] += 1
            counts.refusals[refusal] += 1

    def _asks_for_no_ok(self, operation: int) -> bool:
        life = self._judges.life(operation)
        return life is not None and life.replication == "nobody"

    def _on_appended(self, event: events.EntryAppended, counts: Counts) -> None:
        if (number := event.entry.operation) is not None:
            counts.work[event.node, "write"] += 1
            if number in self._waiting["write"]:
                self._logged[number] = event.node
            elif self._asks_for_no_ok(number):
                counts.operations["write", "stored"] += 1

    def _on_applied(self, event: events.EntryApplied, counts: Counts) -> None:
        if event.is_work:
            counts.work[event.node, "write"] += 1

    def _on_read(self, event: events.ReadAnswered, counts: Counts) -> None:
        counts.work[event.node, "read"] += 1

    def _on_started(self, event: events.OperationStarted, counts: Counts) -> None:
        kind = _kind(event.operation_kind)
        counts.operations[kind, "started"] += 1
        if kind == "write":
            counts.keys[event.key] += 1
        if event.replication != "nobody":
            self._waiting[kind][event.operation] = event.at_us

    def _on_ended(self, event: events.OperationEnded, counts: Counts) -> None:
        kind: OperationKind = "write" if event.operation in self._waiting["write"] else "read"
        if (called_us := self._waiting[kind].pop(event.operation, None)) is None:
            return
        counts.operations[kind, event.outcome] += 1
        self._routes.pop(event.operation, None)
        self._logged.pop(event.operation, None)
        refusal = self._last_refusals.pop(event.operation, None)
        if refusal is not None and event.outcome == "failed":
            counts.refusals[refusal] += 1
        if event.outcome == "ok":
            counts.waits_us[kind].append(event.at_us - called_us)
            judgement = self._judges.read(event.operation)
            if judgement is not None and judgement.stale:
                counts.staleness_us.append(judgement.staleness_us)

    # --- sampling -----------------------------------------------------------------------------------

    def _take_samples(self, due_us: int, now_us: int) -> list[Patch]:
        """Take the samples that are due. After a long silence, that's only as many as are shown."""
        amend, patches = self._projection.amend, []
        times_us = range(due_us, now_us + 1, SAMPLE_US)
        for at_us in times_us[-SAMPLES_SHOWN - AVERAGE_US // SAMPLE_US :]:
            place = str(at_us // SAMPLE_US % SAMPLES_SHOWN)
            sample = self._sample(at_us)
            patches.append(amend(["traffic", "samples", place], sample))
            parts = {
                "flows": self._flows(), "refusals": self._refusals(), "work": self._work(),
                "unconfirmed": self._unconfirmed(at_us),
            }  # fmt: skip
            for name, value in parts.items():
                if value != by_name(self._projection.state["traffic"] or {}, name):
                    patches.append(amend(["traffic", name], value))
            if at_us == times_us[-1]:
                patches += self._show_demand(sample)
            self._recent.append(Counts())
        self.due_us = times_us[-1] + SAMPLE_US
        return patches

    def _per_second(self, count: int) -> float:
        return round(count * SECOND / (len(self._recent) * SAMPLE_US), 1)

    def _sample(self, at_us: int) -> TrafficSample:
        staleness_us = list(chain.from_iterable(each.staleness_us for each in self._recent))
        reads = sum(each.operations["read", "ok"] for each in self._recent)
        return {
            "at_us": at_us,
            "nodes": sum(node["state"] == "up" for node in self._projection.state["nodes"].values()),
            "write": self._outcomes("write", at_us),
            "read": self._outcomes("read", at_us),
            "stale": self._per_second(len(staleness_us)),
            "stale_percent": ceil(100 * len(staleness_us) / reads) if reads else 0,
            "staleness_us": max(staleness_us, default=0),
        }

    def _outcomes(self, kind: OperationKind, at_us: int) -> OutcomeRates:
        def rate(outcome: str) -> float:
            return self._per_second(sum(each.operations[kind, outcome] for each in self._recent))

        waits_us = sorted(chain.from_iterable(each.waits_us[kind] for each in self._recent))
        bands = Counter(max(1, bisect_right(BANDS_US, each)) for each in self._recent[-1].waits_us[kind])
        return {
            "started": rate("started"),
            "answered": rate("ok"),
            "refused": rate("failed"),
            "unanswered": rate("unknown"),
            "stored": rate("stored"),
            "waiting": len(self._waiting[kind]),
            "waiting_us": at_us - next(iter(self._waiting[kind].values()), at_us),
            "p50_us": _percentile(waits_us, 50),
            "p99_us": _percentile(waits_us, 99),
            "bands": {str(BANDS_US[band - 1]): count for band, count in sorted(bands.items())},
        }

    def _flows(self) -> list[FlowState]:
        sent = _total(each.sent for each in self._recent)
        return [
            {
                "source": source,
                "target": target,
                "shard": shard,
                "kind": kind,
                "rate": self._per_second(count),
            }
            for (source, target, shard, kind), count in sorted(sent.items())
            if count
        ]

    def _refusals(self) -> dict[str, RefusalState]:
        refusals = _total(each.refusals for each in self._recent)
        by_node = _total({node: count} for (node, _), count in refusals.items())
        return {  # A node's most frequent reason comes last, and stays.
            node: {"reason": reason, "rate": self._per_second(by_node[node])}
            for (node, reason), _ in reversed(refusals.most_common())
        }

    def _work(self) -> dict[str, dict[str, float]]:
        work = _total(each.work for each in self._recent)
        nodes = self._projection.state["nodes"]
        return {node: {kind: self._per_second(work[node, kind]) for kind in KINDS} for node in nodes}

    def _unconfirmed(self, at_us: int) -> dict[str, UnconfirmedState]:
        account, called_us = self._demand.account, self._waiting["write"]
        # The newest overdue write speaks for its leader. An older one may have been sent elsewhere since.
        overdue = {node: each for each, node in self._logged.items() if at_us - called_us[each] >= OVERDUE_US}
        found: dict[str, UnconfirmedState] = {}
        for node, number in overdue.items():
            if account and (write := account.operations.get(number)) and (wait := account.awaited(write)):
                if wait.shortfall:
                    # A follower that's only late with this write isn't what holds up the whole pile.
                    silent = {each: wait.missing[each] for each in wait.silent}
                    wait = wait._replace(more=wait.shortfall, missing=silent)
                count = sum(each == node for each in self._logged.values())
                found[node] = {"count": count, "waits_for": awaited_state(wait)}
        return found


def _total(counters: Iterable[Mapping[Key, int]]) -> Counter[Key]:
    total: Counter[Key] = Counter()
    for each in counters:
        total.update(each)
    return total


def _kind(exact: str) -> OperationKind:
    return "read" if exact == "read" else "write"


def _percentile(ordered: list[int], percent: int) -> int | None:
    return ordered[(len(ordered) * percent - 1) // 100] if ordered else None


_SIGNS = frozenset({events.LoadChanged, events.NodeMeasured})
"""Events that may be the first sign of heavy traffic."""

_COUNTERS: dict[type[events.Event], Callable[[Meter, Any, Counts], None]] = {
    events.MessageSent: Meter._on_sent,
    events.RequestRefused: Meter._on_refused,
    events.EntryAppended: Meter._on_appended,
    events.EntryApplied: Meter._on_applied,
    events.ReadAnswered: Meter._on_read,
    events.OperationStarted: Meter._on_started,
    events.OperationEnded: Meter._on_ended,
}
