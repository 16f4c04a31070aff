"""Looks for a run in which a design breaks a limit, under the faults that its case names.

One run can show a loss, but never that there's none. So each fault is tried at several moments, alone and
after each of the smaller troubles under `before`. The result says what was tried.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from itertools import product
from typing import TYPE_CHECKING, Any, NamedTuple

from server.runs.run.run import END_US
from server.teaching.lessons.cases.records import CaseStep, Design, DesignCase, Figure
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.cases.schema import CaseBreach, CaseResult
from server.teaching.lessons.cases.tally import ChoiceFacts
from server.teaching.lessons.fields import Place

if TYPE_CHECKING:
    from server.teaching.lessons.cases.play import CaseRun

EVENTS_MAX = 30_000
"""The most events in one trial. A longer one is given up, and counts for nothing."""


class CaseTrial(NamedTuple):
    """One run of the search."""

    seed: int
    idle_us: int
    faults: tuple[CaseStep, ...]
    fault_name: str
    """The name of the last of them."""


def trials_of(case: DesignCase, design: Design) -> list[CaseTrial]:
    """Return the trials of a design, those with a single fault first."""
    if case.search is None:
        return []
    before, faults = (
        [each for each in named if each.step.when is None or each.step.when.holds(ChoiceFacts(design))]
        for named in (case.search.before, case.search.faults)
    )
    return [
        CaseTrial(case.seed + number, idle_us, (*first, fault.step), fault.name)
        for first, fault, (number, idle_us) in product(
            [(), *((each.step,) for each in before)], faults, enumerate(case.search.moments_us)
        )
    ]


def worst_name(figure: Figure) -> str:
    """Return the name under which texts can use the worst value that the search found for a result."""
    return f"worst_{figure.value.text}"


@dataclass(slots=True)
class LimitFinding:
    """The results of the trials so far for one limit."""

    figure: Figure
    trials_count: int = 0
    fault_names: list[str] = field(default_factory=list)
    """The faults under which it was measured."""
    worst: int | float | None = None
    breach: CaseBreach | None = None


class DesignSearch:
    """The search of one design. Everybody who needs it calls `step` until it's over."""

    def __init__(self, case: DesignCase, design: Design, open_run: Callable[[CaseRequest], CaseRun]) -> None:
        self.findings = [LimitFinding(each) for each in case.limited]
        self.played_count = 0
        """How many trials have reached their end."""
        self.problems: list[tuple[Place, str]] = []
        """The mistakes in the file that trials have shown."""
        self.played_lines: set[int] = set()
        """The lines of the steps that some trial has played."""
        self._request = CaseRequest(case.id, "trial", design, step=0)
        self._trials = trials_of(case, design)
        self._open_run = open_run
        self._number = 0
        self._run: CaseRun | None = None
        self._measured: dict[int, CaseResult] = {}
        """The current trial's worst result so far, by the position of its finding."""

    @property
    def is_over(self) -> bool:
        """True once every trial has been played."""
        return self._number == len(self._trials)

    @property
    def worst(self) -> dict[str, Any]:
        """The worst value of each result with a limit, by its `worst_name`."""
        return {worst_name(each.figure): each.worst for each in self.findings}

    def step(self) -> bool:
        """Work for a few milliseconds; return False if nothing was left to do."""
        if self.is_over:
            return False
        run = self._run
        if run is None:
            self._run, self._measured = self._open_run(replace(self._request, trial=self._number)), {}
        elif run.event_count > EVENTS_MAX:
            says = f"a trial has more than {EVENTS_MAX:,} events. Lower the load before a long wait."
            run.faults.append((run.current_step.place, says))
            self._end_trial(run)
        elif run.play_batch(END_US) or run.step():
            run.take_steps()
        else:
            self._end_step(run)
        return True

    def _end_step(self, run: CaseRun) -> None:
        reporter, report = run.reporter(), run.report
        self.played_lines.add(run.current_step.place.line)
        for position, finding in enumerate(self.findings):
            figure = finding.figure
            if reporter.holds(figure.when) and reporter.value(figure.value) is not None:
                result = reporter.result(figure)
                # A fact counts at the end: a write that seems lost may still be on its way to a follower.
                is_fact = figure.value.text not in reporter.facts.named
                if is_fact or result["value"] >= self._measured.get(position, result)["value"]:
                    self._measured[position] = result
        if report["problem"] is None and report["step"] + 1 < report["steps_count"]:
            run.go_to(replace(run.request, step=report["step"] + 1))
        else:
            self._end_trial(run)

    def _end_trial(self, run: CaseRun) -> None:
        """Count a trial's results, unless the file's own commands went wrong in it."""
        self.problems += run.faults
        if not run.faults:
            self.played_count += 1
            trial, captions = self._trials[self._number], run.report["steps"]
            fault = " ".join(each["say"] for each in captions[: len(trial.faults)])
            for position, result in self._measured.items():
                finding = self.findings[position]
                finding.trials_count += 1
                if trial.fault_name not in finding.fault_names:
                    finding.fault_names.append(trial.fault_name)
                finding.worst = max(finding.worst or 0, result["value"])
                if result["ok"] is False and finding.breach is None:
                    finding.breach = {
                        "trial": self._number, "steps_count": len(captions), "fault": fault,
                        "text": result["text"],
                    }  # fmt: skip
        self._number, self._run = self._number + 1, None
