"""Records what clients got along time: each write's wait, losses, failures, stale reads and stops.

It keeps `costs` of the visible state, whose size is bounded whatever the traffic and the run's length.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from itertools import islice
from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.fallbacks import Fallback
from server.observers.guarantees import Finding, Judges
from server.observers.guarantees.traffic import Waits
from server.observers.schema.cluster import ClusterState
from server.observers.schema.costs import CostFigures, CostsState, FaultKind, MergedBins
from server.observers.view.document import Patch
from server.observers.view.state import StateProjection
from server.simulator.cluster import events
from server.simulator.cluster.settings import SECOND
from server.simulator.systems import System
from server.simulator.systems.modes import mode_name, modes_of

BIN_US = SECOND // 10
BINS_KEPT = 1_200
MERGED_KEPT = 300
"""The most bins for the run before those."""
SPANS_KEPT = 60
"""The most faults, and the most stops."""
PERIODS_KEPT = 8
STOPPED_FROM_US = 2 * SECOND
"""Writes count as stopped if one was sent, and then none got an OK for longer than this."""
LONGER_STOP_US = 2 * SECOND
"""A smaller difference between two runs' stops can be the luck of an election."""
REFRESH_US = SECOND // 2
"""How often the figures are brought up to date under traffic."""
NEVER_US = 2**62

_FAULTS = frozenset({
    events.NodeKilled, events.NodeRestarted, events.NodePaused, events.NodeResumed, events.NodeRemoved,
    events.LinkCut, events.LinkHealed, events.LinkChanged, events.SettingChanged,
})  # fmt: skip
RECORDED = _FAULTS | {events.OperationStarted, events.OperationEnded, events.LeaderStarted}
_SLOW_PARTS = {"flush": "slow disk", "apply": "slow replay", "apply-delay": "delayed"}
"""The times that count as a fault if one node's is longer than the cluster's."""
_MERGES: dict[str, Any] = {"at_us": min, "wait_us": max}
"""A bin's other fields are counts, which add up."""


@dataclass(slots=True)
class Spell:
    """The writes that were sent while the faults stayed the same. One that failed waited `NEVER_US`."""

    waits: Waits = field(default_factory=Waits)
    answered: Waits = field(default_factory=Waits)
    """Only those that got an OK."""
    pending: dict[int, int] = field(default_factory=dict)
    """When each write that still waits was sent."""

    def median_us(self, now_us: int) -> int:
        """Return the median wait, or -1 if it's too early to tell.

        A write that's still waiting ranks behind all others, once it has outlasted their median."""
        usual_us = self.waits.percentile_us(50) or 0
        late_us = [now_us - each for each in self.pending.values() if now_us - each > usual_us]
        if len(late_us) >= self.waits.count:
            return NEVER_US if max(late_us, default=0) > STOPPED_FROM_US else -1
        return self.waits.percentile_us(50 + 50 * len(late_us) / self.waits.count) or 0


@dataclass(slots=True)
class Period:
    """The counts for a stretch of the run in one mode."""

    from_us: int
    mode: str
    waits: Waits = field(default_factory=Waits)
    counts: Counter[str] = field(default_factory=Counter)
    healthy: Spell = field(default_factory=Spell)
    faults: dict[int, Spell] = field(default_factory=dict)
    """By their start. A median over all of them would let a long, harmless fault hide a short, bad one."""

    def spell(self, fault_us: int | None) -> Spell:
        """Return the spell that began at a moment, or the healthy one. Of those over, keep only the worst."""
        if fault_us is None:
            return self.healthy
        if fault_us not in self.faults:
            over = sorted(
                (each.median_us(0), at_us) for at_us, each in self.faults.items() if not each.pending
            )
            for _, at_us in over[:-1]:
                del self.faults[at_us]
            self.faults[fault_us] = Spell()
        return self.faults[fault_us]

    def figures(self, now_us: int = 0) -> CostFigures:
        """Return the counts as the visible state has them."""
        counts = self.counts
        figures: CostFigures = {
            "from_us": self.from_us, "mode": self.mode, "ok": self.waits.count,
            "wait_us": self.waits.percentile_us(50), "failed": counts["failed"], "lost": counts["lost"],
            "reads": counts["reads"], "stale": counts["stale"], "stopped_us": counts["stopped_us"],
            "unasked": counts["unasked"], "failovers": counts["failovers"],
        }  # fmt: skip
        if (wait_us := self.healthy.median_us(now_us)) >= 0:
            figures["healthy_wait_us"] = wait_us if wait_us < NEVER_US else None
        if (wait_us := max((each.median_us(now_us) for each in self.faults.values()), default=-1)) >= 0:
            figures["fault_wait_us"] = wait_us if wait_us < NEVER_US else None
            if wait_us >= NEVER_US:
                stuck = (each for each in self.faults.values() if each.median_us(now_us) >= NEVER_US)
                figures["fault_ok"] = max(each.answered.count for each in stuck)
        usual = self.healthy.answered if "healthy_wait_us" in figures else self.waits
        if (mean_us := usual.mean_us()) is not None:
            figures["mean_wait_us"], figures["p95_wait_us"] = mean_us, usual.percentile_us(95) or 0
        if counts["fallback_ok"]:
            figures["fallback_ok"], figures["uncopied"] = counts["fallback_ok"], counts["uncopied"]
        return figures


class CostRecorder:
    """Sees the `RECORDED` events after the judges, and any event from `due_us` on."""

    def __init__(
        self, projection: StateProjection, judges: Judges, system: System, account: Account | None = None
    ) -> None:
        self._projection, self._judges, self._system, self._account = projection, judges, system, account
        self._counted: list[tuple[Fallback, int, int]] = []
        """The present fallbacks, each with the two counts that it had when it was last seen."""
        self.due_us = NEVER_US
        self._total = Period(0, "")
        self._periods: list[Period] = []
        self._pending: dict[int, list[Spell]] = {}
        """The writes that wait for an OK, each with the spells that it counts for."""
        self._fault_us: int | None = None
        """When the present faults last changed; `None` if there are none."""
        self._is_leaderless = False
        """True if a shard had no leader at that time."""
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
        elif kind is events.LeaderStarted and event.how not in ("initial", "resumed"):
            self._count("failovers", at_us)
            self._end_failover(at_us)
            self.due_us = at_us
        elif kind in _FAULTS:
            self._note_mode(at_us)
            if kind is not events.SettingChanged or event.setting in (*_SLOW_PARTS, "latency"):
                self._note_faults(at_us)
        if self._account and (self._account.fallbacks or self._counted):
            self._note_fallbacks(at_us, self._account)
        for finding in findings:
            if finding.promise == "durable":
                self._count_losses(finding)
                self.due_us = at_us
        if at_us >= self.due_us:
            self.refresh(at_us)
        elif self._projection.state["traffic"] is None:
            self._show_unanswered()  # Light traffic may have no further event for seconds.
        patches, self._patches = self._patches, []
        return patches

    def refresh(self, now_us: int) -> None:
        """Bring the figures up to date."""
        if not self._periods:
            return
        self._count_stop(now_us, is_over=not self._pending and not self._has_load("write"))
        self._show_unanswered()
        periods = {str(each.from_us): each.figures(now_us) for each in self._periods}
        if periods.keys() != self._costs["periods"].keys():
            self._show(periods, "periods")
        for name, figures in periods.items():
            if figures != self._costs["periods"][name]:
                self._show(figures, "periods", name)
        if (total := self._total.figures(now_us)) != self._costs["total"]:
            self._show(total, "total")
        is_busy = self._pending or self._has_load("write", "read")
        # Runs that are compared all refresh at the same times, so that they've counted the same requests.
        self.due_us = (now_us // REFRESH_US + 1) * REFRESH_US if is_busy else NEVER_US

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
            spells = [each.spell(self._fault_us) for each in (self._total, self._periods[-1])]
            self._pending[event.operation] = spells
            for spell in spells:
                spell.pending[event.operation] = event.at_us
            if self._unanswered_us is None:
                self._unanswered_us = event.at_us
        self.due_us = min(self.due_us, event.at_us + REFRESH_US)

    def _on_ended(self, event: events.OperationEnded) -> None:
        life, at_us = self._judges.life(event.operation), event.at_us
        for spell in self._pending.pop(event.operation, ()):
            wait_us = at_us - spell.pending.pop(event.operation)
            spell.waits.add(wait_us if event.outcome == "ok" else NEVER_US)
            if event.outcome == "ok":
                spell.answered.add(wait_us)
        if life is None or life.replication == "nobody":
            return
        if self.due_us == NEVER_US or self._projection.state["traffic"] is None:
            self.due_us = at_us
        if life.is_mutation and event.outcome == "ok":
            self._count_stop(at_us, is_over=True)
            if self._costs.get("unanswered"):
                self._show(None, "unanswered")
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
            self._merge_oldest()

    def _merge_oldest(self) -> None:
        """Move the oldest bins into wider ones. Moving several at a time takes fewer patches."""
        bins, shown = self._costs["bins"], self._costs.get("merged", MergedBins(width_us=BIN_US, bins={}))
        oldest, width_us = dict(islice(bins.items(), 1 + BINS_KEPT // 25)), shown["width_us"]
        self._patches += [self._projection.remove(["costs", "bins", key]) for key in oldest]
        while len(merged := _merged([*shown["bins"].values(), *oldest.values()], width_us)) > MERGED_KEPT:
            width_us *= 2
        if width_us > shown["width_us"] or not shown["bins"]:
            self._show({"width_us": width_us, "bins": merged}, "merged")
        for key, marks in merged.items():
            if marks != self._costs["merged"]["bins"].get(key):
                self._show(marks, "merged", "bins", key)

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
        if "longer_stop_us" not in self._costs:
            self._show(LONGER_STOP_US, "longer_stop_us")

    def _show_unanswered(self) -> None:
        """Say when the traffic's present wait becomes a stop, because no event has to come at that time."""
        from_us, wait = self._unanswered_us, None
        if from_us is not None and self._has_load("write"):
            wait = {"from_us": from_us, "until_us": from_us + STOPPED_FROM_US}
        if wait != self._costs.get("unanswered"):
            self._show(wait, "unanswered")

    def _note_mode(self, at_us: int) -> None:
        settings = self._projection.state["settings"]
        mode, periods = mode_name(self._system, settings), self._periods
        if (has_modes := len(modes_of(self._system, settings)) > 1) != self._costs.get("has_modes"):
            self._show(has_modes, "has_modes")
        if periods and periods[-1].mode == mode:
            return
        # A mode can take several commands. What lies between them isn't worth comparing.
        if periods and at_us - periods[-1].from_us < REFRESH_US and not periods[-1].waits.count:
            periods[-1].mode = mode
        else:
            self._periods = [*periods, Period(at_us, mode)][-PERIODS_KEPT:]
        self.due_us = at_us

    def _note_fallbacks(self, at_us: int, account: Account) -> None:
        present = list(account.fallbacks.values())
        new = [(each, 0, 0) for each in present if all(each is not old for old, _, _ in self._counted)]
        for fallback, ok_count, uncopied_count in (*self._counted, *new):
            self._count("fallback_ok", at_us, fallback.ok_count - ok_count)
            self._count("uncopied", at_us, fallback.uncopied_count - uncopied_count)
        self._counted = [(each, each.ok_count, each.uncopied_count) for each in present]
        spans, label = list(self._costs.get("fallbacks", [])), ""
        # With several shards, the chart shows the fallback that needs the fewest copies.
        if worst := min(present, key=lambda each: each.concession.needed, default=None):
            label = "fell back to fewer copies" if worst.concession.needed else "fell back: no copy needed"
            if worst.concession.reason == "timeout":
                label = "gave up waiting" if account.family.writes_choose_wait else "fell back to async"
        last = spans.pop() if spans and spans[-1]["until_us"] is None else None
        if label == (last["label"] if last else ""):
            return
        from_us = at_us if last or not worst else worst.since_us
        spans += [{**last, "until_us": at_us}] if last else []
        spans += [{"from_us": from_us, "until_us": None, "label": label}] if label else []
        self._show(spans[-SPANS_KEPT:], "fallbacks")

    def _end_failover(self, at_us: int) -> None:
        """Restart the fault's median. The time without a leader counts as a stop instead."""
        if self._fault_us is not None and self._is_leaderless:
            for period in (self._total, *self._periods):
                period.faults.pop(self._fault_us, None)
            self._fault_us, self._is_leaderless = at_us, None in self._projection.state["leaders"]

    def _note_faults(self, at_us: int) -> None:
        present, faults = faults_of(self._projection.state), []
        self._fault_us = at_us if present else None
        self._is_leaderless = None in self._projection.state["leaders"]
        for fault in self._costs["faults"]:
            if fault["until_us"] is not None or present.pop(fault["label"], None) is not None:
                faults.append(fault)
            elif fault["from_us"] < at_us:
                faults.append({**fault, "until_us": at_us})
        for label, kind in present.items():
            faults.append({"from_us": at_us, "until_us": None, "kind": kind, "label": label})
        if faults != self._costs["faults"]:
            self._show(faults[-SPANS_KEPT:], "faults")


def _merged(bins: list[Any], width_us: int) -> dict[str, Any]:
    """Add up the bins in each stretch of `width_us`. Those with a loss stay apart, to keep its moment."""
    merged: dict[str, Any] = {}
    for marks in bins:
        key = str(2 * (marks["at_us"] // width_us) + ("lost" in marks))
        if (total := merged.get(key)) is None:
            merged[key] = dict(marks)
            continue
        for name, value in marks.items():
            total[name] = _MERGES.get(name, sum)((value, total.get(name, 0)))
    return merged


def faults_of(state: ClusterState) -> dict[str, FaultKind]:
    """Return the kind of each present fault, by its label."""
    nodes = state["nodes"]
    faults: dict[str, FaultKind] = {
        f"{name} {node['state']}": "down" for name, node in nodes.items() if node["state"] != "up"
    }
    for name, node in nodes.items():
        for setting, words in _SLOW_PARTS.items() if node["state"] == "up" else ():
            if int(node["settings"].get(setting, 0)) > int(state["settings"].get(setting, 0)):
                faults[f"{name} {words}"] = "slow"
    for name, link in state["links"].items():
        ends = name.split(">")
        if link["cut"] or link["loss_percent"]:
            faults["split" if link["cut"] else "lossy"] = "network"
        elif (link["latency_us"] or 0) > state["settings"]["latency"] and nodes.keys() >= set(ends):
            followers = [each for each in ends if each not in state["leaders"]]
            if len(followers) == 1 and nodes[followers[0]]["state"] == "up":
                faults[f"{followers[0]} slow"] = "slow"
            elif not followers:  # Each leads a shard.
                faults[f"{'–'.join(sorted(ends))} slow"] = "slow"
    return faults
