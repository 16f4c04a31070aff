"""Measures what a case needs besides the usual facts: how clients fared during one step."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from server.observers.guarantees import Judges
from server.observers.guarantees.traffic import Waits
from server.observers.language.facts import Facts
from server.observers.language.vocabulary import NUMBER, TIME, Kind
from server.observers.schema.cluster import ClusterState
from server.simulator.cluster import Simulation
from server.simulator.cluster.events import Event, OperationEnded, OperationStarted, WriteAcknowledged
from server.simulator.cluster.phrases import to_two_digits
from server.simulator.cluster.settings import SECOND

KINDS = ("writes", "reads")


def _kind_of(started: OperationStarted) -> str:
    return "reads" if started.operation_kind == "read" else "writes"


class Extrapolated(int):
    """A count that was scaled up from a lighter load, so it's only approximate."""


class StepTally:
    """Counts operations as their clients see them."""

    def __init__(self, simulation: Simulation, judges: Judges, write_rate: float | None = None) -> None:
        self.holders: tuple[str, ...] = ()
        """The nodes that had the first leader's newest write when it was acknowledged; that leader first."""
        self._simulation = simulation
        self._judges = judges
        self._open: dict[int, OperationStarted] = {}
        self._write_rate = write_rate
        self._weights: dict[int, int] = {}
        """How many writes at the case's own rate each write of a lighter load stands for."""
        self._written: dict[str, int] = {}
        """The newest confirmed operation of each key, if it gave the key a value."""
        self._answered_us: dict[str, int] = {}
        self.begin(None)

    def begin(self, client: str | None) -> None:
        """Start counting anew, for one client or for all. An outage that's under way goes on."""
        self.client = client
        self.waits = {kind: Waits() for kind in KINDS}
        self.stale = 0
        self._longest_us = dict.fromkeys(KINDS, 0)

    def observe(self, event: Event) -> None:
        """Take in an event that the judges have seen."""
        if isinstance(event, OperationStarted):
            self._open[event.operation] = event
            self._weigh(event)
            if self.client in (None, event.client):  # An outage can begin before the first answer.
                self._answered_us.setdefault(_kind_of(event), event.at_us)
        elif isinstance(event, WriteAcknowledged):
            if not self.holders or self.holders[0] == event.node:
                self.holders = event.held_by
        elif isinstance(event, OperationEnded):
            started = self._open.pop(event.operation)
            if event.outcome == "ok":
                self._count(started, event.at_us)

    def _weigh(self, started: OperationStarted) -> None:
        if self._write_rate is None or started.operation_kind != "write":
            return
        loads = {name: each.load.current.get("write") for name, each in self._simulation.clients.items()}
        if loads.get(started.client) is not None:
            played_rate = sum(SECOND / load.interval_us for load in loads.values() if load)
            if (weight := round(self._write_rate / played_rate)) > 1:
                self._weights[started.operation] = weight

    def _at_own_rate(self, operations: Iterable[int]) -> int:
        weights = [self._weights.get(each, 1) for each in operations]
        return len(weights) if sum(weights) == len(weights) else Extrapolated(to_two_digits(sum(weights)))

    def _count(self, started: OperationStarted, at_us: int) -> None:
        kind = _kind_of(started)
        if kind == "writes" and started.value is None:
            self._written.pop(started.key, None)
        elif kind == "writes":
            self._written[started.key] = started.operation
        if self.client not in (None, started.client):
            return
        self.waits[kind].add(at_us - started.at_us)
        self._longest_us[kind] = max(self._longest_us[kind], at_us - self._answered_us.get(kind, at_us))
        self._answered_us[kind] = at_us
        if kind == "reads" and (judgement := self._judges.read(started.operation)) is not None:
            self.stale += bool(judgement.stale)

    def pending(self) -> int:
        """Return how many operations wait for an answer."""
        clients = self._simulation.clients
        return sum(len(each.pending) for name, each in clients.items() if self.client in (None, name))

    def outage_us(self, kind: str) -> int | None:
        """Return the longest time without an answer that has ended in this step or is still going on."""
        if kind not in self._answered_us:
            return None
        return max(self._longest_us[kind], self._simulation.now_us - self._answered_us[kind])

    def lost(self) -> int:
        """Return how many confirmed writes are lost, at the case's own rate."""
        if not self._weights:
            return self._judges.lost_count
        return self._at_own_rate(self._judges.ledger.lost_operations())

    def missing(self) -> int | None:
        """Return how many confirmed keys have no value on their leader; None if one has no leader."""
        operations = []
        for key, operation in self._written.items():
            shard = self._simulation.router.shard_of(key)
            leader = self._simulation.leader(shard)
            if leader is None:
                return None
            if key not in leader.replicas[shard].store:
                operations.append(operation)
        return self._at_own_rate(operations)


TALLIED: dict[str, tuple[Kind, Callable[[StepTally], int | None]]] = {
    "confirmed": (NUMBER, lambda tally: tally.waits["writes"].count),
    "answered": (NUMBER, lambda tally: tally.waits["reads"].count),
    "stale": (NUMBER, lambda tally: tally.stale),
    "pending": (NUMBER, StepTally.pending),
    "outage": (TIME, lambda tally: tally.outage_us("writes")),
    "read_outage": (TIME, lambda tally: tally.outage_us("reads")),
    "lost": (NUMBER, StepTally.lost),
    "missing": (NUMBER, StepTally.missing),
}
"""The facts that a case counts itself, by name."""


class ChoiceFacts(Facts):
    """The facts before anything has run: only a design's choices."""

    def __init__(self, design: Mapping[str, str]) -> None:
        self.named = design


class CaseFacts(Facts):
    """The facts of a run, with its design and what has been measured so far."""

    def __init__(
        self,
        state: ClusterState,
        judges: Judges,
        now_us: int,
        tally: StepTally,
        named: Mapping[str, Any],
    ) -> None:
        super().__init__(state, judges, now_us)
        self.tally = tally
        self.named = named

    def latency(self, kind: str, percent: float | None) -> int | None:
        """Return how long clients waited in the current step: a percentile, or the mean for None."""
        waits = self.tally.waits[kind]
        return waits.mean_us() if percent is None else waits.percentile_us(percent)
