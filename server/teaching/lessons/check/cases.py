"""Checks a design case by playing every design that it allows."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import TextIO

from server.simulator.cluster import phrases
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.play import CaseRun, search_of
from server.teaching.lessons.cases.records import Design, DesignCase
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.cases.schema import CaseOutcome, CasePart
from server.teaching.lessons.check.effort import events_foreseen
from server.teaching.lessons.check.translating import counted, mark_of
from server.teaching.lessons.fields import Place
from server.teaching.lessons.library import Library

EVENTS_MAX = 200_000
"""The most events in one run. More would keep a candidate waiting after a reload."""


@dataclass(slots=True)
class CaseCheck:
    """The findings about one case."""

    case: DesignCase
    checks_count: int = 0
    runs_count: int = 0
    outcomes: list[tuple[Design, CaseOutcome]] = field(default_factory=list)
    faults: dict[tuple[int, str], list[Design]] = field(default_factory=dict)
    """The designs that show each problem, by its line and its sentence."""
    claimed: set[int] = field(default_factory=set)
    """The positions of the claims that have applied to a design."""
    searched: set[int] = field(default_factory=set)
    """The lines of the search's faults and steps that a trial has played."""
    is_too_long: bool = False
    """True once a run was given up. That ends the check, because each design would take as long."""
    uncounted: dict[int, list[Design]] = field(default_factory=dict)
    """The designs that hold although they break a limit in a probe's run, by that probe's line."""

    def play(self, designs: Iterable[Design]) -> None:
        """Play each design: while it's chosen, through its break and its search, and in its probes' runs."""
        for design in designs:
            try:
                self._play_design(design)
            except CommandRefused as problem:
                self._note(self.case.setup.place, f"this can't be played. {problem}", design)
            if self.is_too_long:
                return

    def _play_design(self, design: Design) -> None:
        case = self.case
        if case.today is not None and self.runs_count == 0:
            self._played(design, "today")
        self._played(design, "design")
        run = self._played(design, "break")
        outcome, reporter = run.report["outcome"], run.reporter()
        if outcome is None or self.is_too_long:
            return
        self.outcomes.append((design, outcome))
        if case.search is not None:
            search = search_of(case, design)
            self.runs_count += search.played_count
            self.checks_count += sum(each.trials_count for each in search.findings)
            self.searched |= search.played_lines
            for place, says in search.problems:
                self._note(place, says, design)
        self.checks_count += 1
        if len(outcome["probes"]) < case.probes_count:
            says = f"fewer than {case.probes_count} probes fit. Add one without a `when`."
            self._note(case.probes[0].place, says, design)
        for position, claim in enumerate(case.claims):
            if reporter.holds(claim.when):
                self.claimed.add(position)
                self.checks_count += 1
                if not reporter.holds(claim.that):
                    self._note(claim.place, f"{claim.that.text!r} doesn't hold.", design)
        self._play_probes(design, outcome)

    def _play_probes(self, design: Design, outcome: CaseOutcome) -> None:
        asked = {each["id"] for each in outcome["probes"]}
        for probe in self.case.probes:
            if probe.experiment is not None and probe.id in asked:
                shown = self._played(design, "probe", probe.id).report["experiment"]
                if outcome["holds"] and shown and any(each["ok"] is False for each in shown["results"]):
                    self.uncounted.setdefault(probe.place.line, []).append(design)

    def _played(self, design: Design, part: CasePart, probe: str | None = None) -> CaseRun:
        run = CaseRun(self.case, CaseRequest(self.case.id, part, design, probe=probe, finish=True))
        for _ in run.catch_up(finish=True):
            run.take_steps()
            if events_foreseen(run) > EVENTS_MAX:
                says = f"the run has more than {EVENTS_MAX:,} events. Lower the load before a long wait."
                self._note(run.current_step.place, says, design)
                self.is_too_long = True
                break
        self.runs_count += 1
        self.checks_count += run.checks_count
        for place, says in run.faults:
            self._note(place, says, design)
        return run

    def _note(self, place: Place, says: str, design: Design) -> None:
        designs = self.faults.setdefault((place.line, says), [])
        if design not in designs:
            designs.append(design)

    def unused(self, library: Library) -> list[tuple[int, str]]:
        """Return the line and a sentence for everything that no design has reached or that leads nowhere."""
        case, known = self.case, {each.id for each in library.everything()}
        asked = {probe["id"] for _, outcome in self.outcomes for probe in outcome["probes"]}
        found = [
            (probe.place.line, f"no design is asked the probe {probe.id}. Move it up, or remove it.")
            for probe in case.probes
            if probe.id not in asked
        ]
        found += [
            (claim.place.line, "no design fits this `when`, so it checks nothing.")
            for position, claim in enumerate(case.claims)
            if position not in self.claimed
        ]
        found += self._unsearched() + self._undeserved_praise()
        says = "a design holds although it breaks this probe's limit. Add the fault to the `search`."
        found += [(line, f"{says} {_which(designs)}") for line, designs in self.uncounted.items()]
        found += [
            (case.setup.place.line, "the default design breaks a limit. A skipped choice is taken from it.")
            for design, outcome in self.outcomes
            if design == case.completed({}) and not outcome["holds"]
        ]
        return found + [
            (place.line, f"there's no lesson or question called {name}.")
            for skill in case.skills
            for name, place in skill.practise
            if name not in known
        ]

    def _undeserved_praise(self) -> list[tuple[int, str]]:
        """Find designs that break a limit, but whose debrief opens like that of a design that holds."""
        praise = {outcome["debrief"]["opening"] for _, outcome in self.outcomes if outcome["holds"]}
        praised = [
            design
            for design, outcome in self.outcomes
            if not outcome["holds"] and outcome["debrief"]["opening"] in praise
        ]
        if not praised or len(self.case.debrief) == 1:  # One opening for all designs judges none of them.
            return []
        says = "a design that breaks a limit gets the same `opening` as one that holds. Use a `worst_` value."
        return [(self.case.debrief[0].place.line, f"{says} {_which(praised)}")]

    def _unsearched(self) -> list[tuple[int, str]]:
        case, search = self.case, self.case.search
        if search is None:
            says = "one run can't show that a design keeps this limit. Add a `search` that names some faults."
            return [(each.place.line, says) for each in case.limited[:1]]
        steps = [*(each.step for each in (*search.before, *search.faults)), *search.steps]
        findings = [each for design, _ in self.outcomes for each in search_of(case, design).findings]
        return [
            (step.place.line, "no trial plays this, because its `when` never holds.")
            for step in steps
            if step.place.line not in self.searched
        ] + [
            (figure.place.line, f"no trial measures {figure.value.text}. Measure it in a step of the search.")
            for figure in case.limited
            if not any(each.figure is figure and each.trials_count for each in findings)
        ]


def check_case(library: Library, case: DesignCase, out: TextIO, *, is_strict: bool) -> tuple[int, int]:
    """Check a case and print the findings. Return how many checks there were, and how many failures."""
    check, designs = CaseCheck(case), list(case.designs())
    check.play(designs)
    failures = [(line, f"{says} {_which(shown)}") for (line, says), shown in check.faults.items()]
    warnings = [] if failures else check.unused(library)
    if is_strict:
        failures, warnings = failures + warnings, []
    held = sum(outcome["holds"] for _, outcome in check.outcomes)
    played = f"{phrases.counted(len(designs), 'design')} in {phrases.counted(check.runs_count, 'run')}"
    tally = counted(check.checks_count, len(failures), len(warnings))
    mark = mark_of(len(failures), len(warnings))
    print(f"{mark} {case.path.name}: {played}, {held} within the limits; {tally}", file=out)
    for line, says in sorted(failures):
        print(f"    line {line}: {says}", file=out)
    for line, says in sorted(warnings):
        print(f"    line {line}, warning: {says}", file=out)
    return check.checks_count, len(failures)


def _which(designs: list[Design]) -> str:
    first = ", ".join(f"{choice} {option}" for choice, option in designs[0].items())
    return f"Design: {first}" + (f"; and {len(designs) - 1} more." if len(designs) > 1 else ".")
