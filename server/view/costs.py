"""Records what clients got along time: each write's wait, losses, failures, stale reads and stops.

It keeps `costs` of the visible state, whose size is bounded whatever the traffic and the run's length.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from server.cluster import events
from server.cluster.settings import SECOND
from server.guarantees import Finding, Judges
from server.guarantees.traffic import Waits
from server.schema import ClusterState, CostFigures, CostsState, FaultKind
from server.systems import System
from server.systems.modes import mode_name
from server.view.document import Patch
from server.view.state import StateProjection

BIN_US = SECOND // 10
BINS_KEPT = 1_200
SPANS_KEPT = 60
"""The most faults, and the most stops."""
PERIODS_KEPT = 8
STOPPED_FROM_US = 2 * SECOND
"""Writes count as stopped if one was sent, and then none got an OK for longer than this."""
REFRESH_US = SECOND // 2
"""How often the figures are brought up to date under traffic."""
NEVER_US = 2**62

_FAULTS = frozenset({
    events.NodeKilled, events.NodeRestarted, events.NodePaused, events.NodeResumed, events.NodeRemoved,
    events.LinkCut, events.LinkHealed, events.LinkChanged,
})  # fmt: skip
RECORDED = _FAULTS | {
    events.OperationStarted,
    events.OperationEnded,
    events.SettingChanged,
    events.LeaderStarted,
}


@dataclass(slots=True)
class Period:
    """The counts for a stretch of the run in one mode."""

    from_us: int
    mode: str
    waits: Waits = field(default_factory=Waits)
    counts: Counter[str] = field(default_factory=Counter)

    def figures(self) -> CostFigures:
        """Return the counts as the visible state has them."""
        counts = self.counts
        return {
            "from_us": self.from_us, "mode": self.mode, "ok": self.waits.count,
            "wait_us": self.waits.percentile_us(50), "failed": counts["failed"], "lost": counts["lost"],
            "reads": counts["reads"], "stale": counts["stale"], "stopped_us": counts["stopped_us"],
            "unasked": counts["unasked"], "failovers": counts["failovers"],
        }  # fmt: skip


class CostRecorder:
    """Sees the `RECORDED` events after the judges, and any event from `due_us` on."""

    def __init__(self, projection: StateProjection, judges: Judges, system: System) -> None:
        self._projection, self._judges, self._system = projection, judges, system
        self.due_us = NEVER_US
        self._total = Period(0, "")
        self._periods: list[Period] = []
        self._pending: set[int] = set()
        """The writes that wait for an OK."""
        self._unanswered_us: int | None = None
        """Since when clients have been waiting for any OK."""
        self._counted_us = 0
        """The time up to which stops have been counted."""
        self._lost: dict[int, int] = {}
        """When each lost write got its OK."""
        self._patches: list[Patch] = []

    @property
    def _costs(self) -> CostsState:
        return self._projection.state["costs"]

    def _show(self, value: Any, *path: str) -> None:
        self._patches.append(self._projection.amend(["costs", *path], value))

    def observe(self, event: Any, findings: list[Finding]) -> list[Patch]:
        """Count one event, and return what changed in the visible state."""
        kind, at_us = type(event), event.at_us
        if not self._periods:
            if kind is not events.OperationStarted:
                return []
            self._begin(at_us)
        if kind is events.OperationStarted:
            self._on_started(event)
        elif kind is events.OperationEnded:
            self._on_ended(event)
        elif kind is events.SettingChanged:
            self._note_mode(at_us)
        elif kind is events.LeaderStarted and event.how not in ("initial", "resumed"):
            self._count("failovers", at_us)
            self.due_us = at_us
        elif kind in _FAULTS:
            self._note_faults(at_us)
        for finding in findings:
            if finding.promise == "durable":
                self._count_losses(finding)
                self.due_us = at_us
        if at_us >= self.due_us:
            self.refresh(at_us)
        patches, self._patches = self._patches, []
        return patches

    def refresh(self, now_us: int) -> None:
        """Bring the figures up to date."""
        if not self._periods:
            return
        self._count_stop(now_us, is_over=not self._pending and not self._has_load("write"))
        periods = {str(each.from_us): each.figures() for each in self._periods}
        if periods.keys() != self._costs["periods"].keys():
            self._show(periods, "periods")
        for name, figures in periods.items():
            if figures != self._costs["periods"][name]:
                self._show(figures, "periods", name)
        if (total := self._total.figures()) != self._costs["total"]:
            self._show(total, "total")
        is_busy = self._pending or self._has_load("write", "read")
        self.due_us = now_us + REFRESH_US if is_busy else NEVER_US

    def _has_load(self, *kinds: Any) -> bool:
        clients = self._projection.state["clients"].values()
        return any(each["load"].get(kind) for each in clients for kind in kinds)

    def _begin(self, at_us: int) -> None:
        self._show({"bins": {}, "stops": [], "faults": [], "periods": {}, "total": self._total.figures()})
        self._note_mode(at_us)
        self._note_faults(at_us)

    # --- operations ---

    def _on_started(self, event: events.OperationStarted) -> None:
        if event.replication == "nobody":
            self._count("unasked", event.at_us)
        elif event.operation_kind != "read":
            self._pending.add(event.operation)
            if self._unanswered_us is None:
                self._unanswered_us = event.at_us
        self.due_us = min(self.due_us, event.at_us + REFRESH_US)

    def _on_ended(self, event: events.OperationEnded) -> None:
        life, at_us = self._judges.life(event.operation), event.at_us
        self._pending.discard(event.operation)
        if life is None or life.replication == "nobody":
            return
        if self.due_us == NEVER_US or self._projection.state["traffic"] is None:
            self.due_us = at_us
        if life.is_mutation and event.outcome == "ok":
            self._count_stop(at_us, is_over=True)
            wait_us = at_us - life.called_us
            for period in self._periods_at(life.called_us):
                period.waits.add(wait_us)
            self._mark("ok", at_us, wait_us=wait_us)
        elif life.is_mutation:
            self._count("failed", life.called_us)
            self._mark("failed", life.called_us)  # By its timeout, the fault may be long over.
        elif event.outcome == "ok":
            self._count("reads", life.called_us)
            if (judgement := self._judges.read(event.operation)) is not None and judgement.stale:
                self._count("stale", life.called_us)
                self._mark("stale", at_us)

    def _count_losses(self, finding: Finding) -> None:
        """Count each loss for the mode that gave the OK. A lost write can also turn up again."""
        for number in finding.operations:
            if (is_lost := number in self._judges.lost) == (number in self._lost):
                continue
            if is_lost:
                life = self._judges.life(number)
                self._lost[number] = (life.returned_us or 0) if life else 0
            at_us, change = (self._lost[number], 1) if is_lost else (self._lost.pop(number), -1)
            self._count("lost", at_us, change)
            self._mark("lost", at_us, change)

    def _periods_at(self, at_us: int) -> list[Period]:
        for period in reversed(self._periods):
            if period.from_us <= at_us:
                return [self._total, period]
        return [self._total]

    def _count(self, name: str, at_us: int, amount: int = 1) -> None:
        for period in self._periods_at(at_us):
            period.counts[name] += amount

    def _mark(self, name: str, at_us: int, amount: int = 1, wait_us: int | None = None) -> None:
        bins, key = self._costs["bins"], str(at_us // BIN_US)
        marks: dict[str, Any] = {"at_us": at_us, **bins.get(key, {})}
        marks[name] = marks.get(name, 0) + amount
        if wait_us is not None:
            marks["wait_us"] = max(wait_us, marks.get("wait_us", 0))
        self._show(marks, "bins", key)
        if len(bins) > BINS_KEPT:
            self._patches.append(self._projection.remove(["costs", "bins", next(iter(bins))]))

    # --- stretches of time ---

    def _count_stop(self, now_us: int, *, is_over: bool) -> None:
        from_us = self._unanswered_us
        if is_over:
            self._unanswered_us = now_us if self._pending else None
        if from_us is None or now_us - from_us <= STOPPED_FROM_US:
            return
        new_from_us, self._counted_us = max(from_us, self._counted_us), now_us
        changes_us = [each.from_us for each in self._periods if each.from_us > new_from_us]
        for start_us, end_us in zip([new_from_us, *changes_us], [*changes_us, now_us], strict=True):
            self._count("stopped_us", start_us, end_us - start_us)
        earlier = [each for each in self._costs["stops"] if each["from_us"] != from_us]
        self._show([*earlier, {"from_us": from_us, "until_us": now_us}][-SPANS_KEPT:], "stops")

    def _note_mode(self, at_us: int) -> None:
        mode, periods = mode_name(self._system, self._projection.state["settings"]), self._periods
        if periods and periods[-1].mode == mode:
            return
        # A mode can take several commands. What lies between them isn't worth comparing.
        if periods and at_us - periods[-1].from_us < REFRESH_US and not periods[-1].waits.count:
            periods[-1].mode = mode
        else:
            self._periods = [*periods, Period(at_us, mode)][-PERIODS_KEPT:]
        self.due_us = at_us

    def _note_faults(self, at_us: int) -> None:
        present, faults = faults_of(self._projection.state), []
        for fault in self._costs["faults"]:
            if fault["until_us"] is not None or present.pop(fault["label"], None) is not None:
                faults.append(fault)
            elif fault["from_us"] < at_us:
                faults.append({**fault, "until_us": at_us})
        for label, kind in present.items():
            faults.append({"from_us": at_us, "until_us": None, "kind": kind, "label": label})
        if faults != self._costs["faults"]:
            self._show(faults[-SPANS_KEPT:], "faults")


def faults_of(state: ClusterState) -> dict[str, FaultKind]:
    """Return the kind of each present fault, by its label."""
    nodes = state["nodes"]
    faults: dict[str, FaultKind] = {
        f"{name} {node['state']}": "down" for name, node in nodes.items() if node["state"] != "up"
    }
    for name, link in state["links"].items():
        ends = name.split(">")
        if link["cut"] or link["loss_percent"]:
            faults["split" if link["cut"] else "lossy"] = "network"
        elif (link["latency_us"] or 0) > state["settings"]["latency"] and nodes.keys() >= set(ends):
            followers = [each for each in ends if each not in state["leaders"]]
            if len(followers) == 1 and nodes[followers[0]]["state"] == "up":
                faults[f"{followers[0]} slow"] = "slow"
    return faults
