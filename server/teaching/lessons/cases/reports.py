"""Puts what a design's run has measured into the case's words."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from server.observers.language import read_time
from server.observers.language.vocabulary import TIME, Kind
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import capital, counted, number, to_two_digits
from server.teaching.lessons.cases import schema
from server.teaching.lessons.cases.expressions import CaseExpression
from server.teaching.lessons.cases.records import (
    CaseStep,
    DesignCase,
    Estimate,
    Figure,
    NamedFault,
    Probe,
    Text,
)
from server.teaching.lessons.cases.search import DesignSearch
from server.teaching.lessons.cases.tally import CaseFacts, Extrapolated
from server.teaching.lessons.fields import Place
from server.teaching.lessons.measured import filled
from server.teaching.lessons.measures import format_value

PROBES_PER_SKILL = 2
"""How many probes of one skill are asked before any skill gets more."""
PRECISION = 0.02
"""The share of a measured latency that can be an error of rounding."""

Fault = tuple[Place, str]
"""A mistake in the file that only a run can show."""


def scale(speed: float, rates: Mapping[str, float]) -> str:
    """Describe the load, by kind of operation and second, and how much slower or faster it's shown."""
    load = " and ".join(counted(int(to_two_digits(rate)), kind) for kind, rate in rates.items() if rate >= 1)
    times = f"{number(max(speed, 1 / speed))} times {'faster' if speed > 1 else 'slower'}"
    pace = "in real time" if speed == 1 else f"shown {times}"
    return capital(f"{load} a second, {pace}" if load else pace)


def _shown(value: Any, kind: Kind) -> str:
    return "about " * isinstance(value, Extrapolated) + format_value(value, kind)


class Reporter:
    """Fills a case's texts from the facts of one moment. What it can't fill goes into `faults`."""

    def __init__(self, facts: CaseFacts, faults: list[Fault]) -> None:
        self.facts = facts
        self.faults = faults
        self.filled_count = 0

    def holds(self, condition: CaseExpression | None) -> bool:
        """Return whether a condition is true or absent."""
        return condition is None or condition.holds(self.facts)

    def value(self, expression: CaseExpression, place: Place | None = None) -> Any:
        """Return an expression's value. With a `place`, it's a fault there if it has none."""
        try:
            value = expression.evaluate(self.facts)
        except CommandRefused:
            value = None
        if value is None and place is not None:
            says = f"{expression.text} has no value here. Measure it earlier, or add a `when`."
            self.faults.append((place, says))
        return value

    def text(self, text: Text) -> str:
        """Return the variant that fits, with its values filled in."""
        variant = next((each for each in text if self.holds(each.when)), None)
        if variant is None:
            return ""
        self.filled_count += 1
        values = {
            written: _shown(self.value(each, variant.place), each.kind)
            for written, each in variant.values.items()
        }
        return filled(variant.template, values, mark="")

    def results(self, results: Iterable[Figure]) -> list[schema.CaseResult]:
        """Return the results that apply to this design."""
        return [self.result(each) for each in results if self.holds(each.when)]

    def result(self, result: Figure, *, is_measured: bool = True) -> schema.CaseResult:
        """Return a measured number, held against its limit."""
        kind, value = result.value.kind, self.value(result.value, result.place) if is_measured else None
        most = None if result.limit is None else self.value(result.limit, result.place)
        limit: schema.CaseLimit | None = None
        if most is not None:
            limit = {"fact": result.fact, "value": most, "text": format_value(most, kind)}
        return {
            "label": result.label,
            "requirement": result.requirement,
            "text": _shown(value, kind) if is_measured else "",
            "value": value or 0,
            "unit": "us" if kind is TIME else "count",
            "ok": None if most is None or value is None else value <= most,
            "limit": limit,
            "draw": result.draw,
            "note": self.text(result.note) if is_measured else "",
        }

    def estimate(self, estimate: Estimate, result: schema.CaseResult) -> schema.CaseEstimate:
        """Return the answer to the estimate."""
        parts = self.results(estimate.parts)
        rest_us = result["value"] - sum(part["value"] for part in parts)
        if rest_us < -PRECISION * result["value"]:
            self.faults.append(
                (estimate.parts[0].place, "these parts add up to more than the measured time.")
            )
        if parts and rest_us > PRECISION * result["value"]:
            # The figures that are shown must add up, although each is rounded.
            shown_us = [read_time(each["text"].replace(" ", "")) or 0 for each in (result, *parts)]
            rest = format_value(max(0, shown_us[0] - sum(shown_us[1:])), TIME)
            parts.append(
                {**result, "label": estimate.rest, "text": rest, "value": rest_us, "ok": None, "limit": None}
            )
        return {
            "value_us": result["value"],
            "text": result["text"],
            "caption": self.text(estimate.step.say),
            "histogram": [list(pair) for pair in self.facts.tally.waits[estimate.of].histogram()],
            "limit": result["limit"],
            "sum": parts,
            "says": self.text(estimate.remark),
        }

    def caption(self, step: CaseStep, since_us: int) -> schema.CaseCaption:
        """Return what happened in a step of the break."""
        return {
            "say": self.text(step.say),
            "tone": "bad" if step.bad is not None and self.holds(step.bad) else "info",
            "since_us": since_us,
            "since": f"+{format_value(since_us, TIME)}" if since_us else "",
        }

    def outcome(
        self, case: DesignCase, estimated: schema.CaseResult, search: DesignSearch | None = None
    ) -> schema.CaseOutcome:
        """Return the verdict, the probes and the debrief. The search has to be finished."""
        estimated = _with_finding(estimated, case.estimate.result, search)
        results = [
            _with_finding(self.result(each), each, search) for each in case.results if self.holds(each.when)
        ]
        samples: list[schema.CaseSamples] = [
            {
                "id": each.id, "junior": self.text(each.junior), "senior": self.text(each.senior),
                "staff": self.text(each.staff),
            }
            for each in case.skills
        ]  # fmt: skip
        debrief: schema.CaseDebrief = {
            "opening": self.text(case.debrief), "results": [estimated, *results], "skills": samples,
        }  # fmt: skip
        if search is not None and case.search is not None:
            debrief["results"] += [
                _with_finding(self.result(each, is_measured=False), each, search)
                for each in case.search.results
                if self.holds(each.when)
            ]
            debrief["tried"] = {
                "trials_count": search.played_count,
                "faults": self._names(case.search.faults),
                "before": self._names(case.search.before),
                "note": self.text(case.search.note),
            }
        is_broken = search is not None and any(each.breach for each in search.findings)
        return {
            "verdict": self.text(case.verdict),
            "holds": not is_broken and all(each["ok"] is not False for each in (estimated, *results)),
            "results": results,
            "probes": [self._probe(each) for each in self._asked(case)],
            "debrief": debrief,
        }

    def _names(self, faults: Iterable[NamedFault]) -> list[str]:
        return list(dict.fromkeys(each.name for each in faults if self.holds(each.step.when)))

    def _asked(self, case: DesignCase) -> list[Probe]:
        """Return the first probes that fit, spread over the skills."""
        first, rest, counts = list[Probe](), list[Probe](), Counter[str]()
        for probe in case.probes:
            if self.holds(probe.when):
                counts[probe.skill] += 1
                (first if counts[probe.skill] <= PROBES_PER_SKILL else rest).append(probe)
        return (first + rest)[: case.probes_count]

    def _probe(self, probe: Probe) -> schema.CaseProbe:
        has_run = probe.experiment is not None
        return {
            "id": probe.id,
            "skill": probe.skill,
            "ask": self.text(probe.ask),
            "hint": self.text(probe.hint),
            "answer": "" if has_run else self.text(probe.answer),
            "has_run": has_run,
        }

    def experiment(self, probe: Probe) -> schema.CaseExperiment:
        """Return what a probe's own run showed."""
        assert probe.experiment is not None
        return {
            "probe": probe.id,
            "say": self.text(probe.experiment.step.say),
            "answer": self.text(probe.answer),
            "note": self.text(probe.experiment.note),
            "results": self.results(probe.experiment.results),
        }


def _with_finding(
    result: schema.CaseResult, figure: Figure, search: DesignSearch | None
) -> schema.CaseResult:
    for each in search.findings if search else []:
        if each.figure is figure and each.trials_count:
            finding: schema.CaseFinding = {
                "trials_count": each.trials_count, "faults": each.fault_names, "breach": each.breach,
            }  # fmt: skip
            return {**result, "finding": finding}
    return result
