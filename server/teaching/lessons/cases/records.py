"""The parts of a design case, as `loader` reads them from a file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

from server.runs.run.scenario import ScriptLine
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.expressions import CaseExpression
from server.teaching.lessons.fields import Place

Design = dict[str, str]
"""The id of an option, by the id of its choice."""
Values = dict[str, str | int | bool]
"""Settings by name."""

STAGES = {
    "clarify": ("Clarify", 4),
    "choose": ("Choose", 6),
    "estimate": ("Predict", 5),
    "break": ("It breaks", 8),
    "probes": ("Probes", 8),
    "debrief": ("Debrief", 4),
}
"""The title of each stage, and its minutes in a case of 35."""


@dataclass(frozen=True, slots=True)
class TextVariant:
    """One wording of a text."""

    when: CaseExpression | None
    template: str
    values: Mapping[str, CaseExpression]
    """The expressions in its braces, by their spelling."""
    place: Place


Text = tuple[TextVariant, ...]
"""The first variant whose condition holds is used. An optional text that's left out has none."""


@dataclass(frozen=True, slots=True)
class Requirement:
    """Something that the candidate can ask."""

    id: str
    ask: str
    say: str
    big: str
    small: str
    missed: str


@dataclass(frozen=True, slots=True)
class DesignOption:
    """One answer to a choice, and what it adds to the cluster."""

    id: str
    text: str
    caption: Text
    settings: Values
    script: tuple[ScriptLine, ...]


@dataclass(frozen=True, slots=True)
class Choice:
    """One decision of a design."""

    id: str
    ask: str
    needs: str | None
    """A fact. If the candidate didn't ask for it, the interviewer says `unasked` instead of `ask`."""
    unasked: str
    default: str
    holders: str
    """If this choice decides who has a confirmed write: the legend of that mark."""
    options: Mapping[str, DesignOption]
    why: str = ""
    """The reason for the default option."""


@dataclass(frozen=True, slots=True)
class CaseStep:
    """Commands that are played in one go, and what's measured and said when they end."""

    script: tuple[ScriptLine, ...]
    """Each line's `entry` is its line in the file."""
    place: Place
    speed: float = 1.0
    when: CaseExpression | None = None
    client: str | None = None
    """The only client whose operations count in the measurements."""
    measures: tuple[tuple[str, CaseExpression], ...] = ()
    say: Text = ()
    bad: CaseExpression | None = None
    """The condition under which the caption is bad news."""


@dataclass(frozen=True, slots=True)
class Figure:
    """A measured number that's shown large."""

    label: str
    value: CaseExpression
    when: CaseExpression | None
    limit: CaseExpression | None
    """The most that's acceptable."""
    fact: str | None
    """The fact that tells the candidate the limit."""
    draw: str | None
    note: Text
    place: Place
    requirement: str = ""
    """The limit as a sentence."""


@dataclass(frozen=True, slots=True)
class Estimate:
    """The time that the candidate predicts, and the load under which it's measured."""

    ask: str
    step: CaseStep
    result: Figure
    of: str
    """`writes` or `reads`: the operations in the histogram."""
    parts: tuple[Figure, ...]
    """The parts that add up to the time."""
    rest: str
    """The label of the time that the parts leave over."""
    remark: Text


@dataclass(frozen=True, slots=True)
class ProbeRun:
    """A probe's own run of the candidate's design."""

    settings: Values
    clients: tuple[str, ...]
    step: CaseStep
    results: tuple[Figure, ...]
    note: Text


@dataclass(frozen=True, slots=True)
class Probe:
    """A follow-up question."""

    id: str
    skill: str
    when: CaseExpression | None
    ask: Text
    hint: Text
    answer: Text
    experiment: ProbeRun | None
    place: Place


class Today(NamedTuple):
    """The database before it's designed. Its run shares nothing with the designs, so it gives none away."""

    settings: Values
    clients: tuple[str, ...]
    step: CaseStep


class NamedFault(NamedTuple):
    """Something that the search lets go wrong."""

    name: str
    """Its kind, for the debrief's list. Several faults can share one."""
    step: CaseStep


@dataclass(frozen=True, slots=True)
class SearchPlan:
    """The faults under which a design has to keep its limits."""

    moments_us: tuple[int, ...]
    """How long the cluster is idle first. Each moment has its own seed."""
    before: tuple[NamedFault, ...]
    faults: tuple[NamedFault, ...]
    steps: tuple[CaseStep, ...]
    """The steps after every fault. Each step's `when` is looked at when its turn comes."""
    note: Text
    results: tuple[Figure, ...] = ()
    """The requirements that the break doesn't measure."""


@dataclass(frozen=True, slots=True)
class Skill:
    """One row of the debrief."""

    id: str
    name: str
    stage: str
    practise: tuple[tuple[str, Place], ...]
    """The ids of lessons and questions."""
    junior: Text
    senior: Text
    staff: Text


@dataclass(frozen=True, slots=True)
class Claim:
    """Something that the author expects of every design that fits `when`, once the break is over."""

    when: CaseExpression | None
    that: CaseExpression
    place: Place


@dataclass(frozen=True, slots=True)
class DesignCase:
    """One file."""

    id: str
    path: Path
    number: int
    version: int
    rev: int
    revision: str
    """A digest of the file."""
    title: str
    minutes: int
    about: str
    seed: int
    opening: str
    first_turn: str
    facts: tuple[Requirement, ...]
    clients: tuple[str, ...]
    settings: Values
    setup: CaseStep
    choices: tuple[Choice, ...]
    estimate: Estimate
    break_ask: str
    break_hint: str
    break_before: str
    steps: tuple[CaseStep, ...]
    results: tuple[Figure, ...]
    verdict: Text
    probes: tuple[Probe, ...]
    probes_count: int
    debrief: Text
    skills: tuple[Skill, ...]
    claims: tuple[Claim, ...]
    search: SearchPlan | None = None
    searches: dict[tuple[str, ...], Any] = field(default_factory=dict, compare=False, repr=False)
    """Each design's `DesignSearch`. Its result depends on nothing else, so all candidates share it."""
    write_rate: float | None = None
    """The writes a second in the story. Losses under a lighter load are scaled up to it."""
    today: Today | None = None

    @property
    def limited(self) -> list[Figure]:
        """The results that have a limit: the case's requirements."""
        searched = self.search.results if self.search else ()
        return [each for each in (self.estimate.result, *self.results, *searched) if each.limit is not None]

    def designs(self) -> Iterator[Design]:
        """Yield every design that the choices allow."""
        for options in product(*(choice.options for choice in self.choices)):
            yield {choice.id: option for choice, option in zip(self.choices, options, strict=True)}

    def completed(self, design: Mapping[str, str]) -> Design:
        """Return a design with the default for each open choice. Raises `CommandRefused` for unknown ids."""
        choices = {choice.id: choice for choice in self.choices}
        for name, option in design.items():
            if name not in choices:
                raise CommandRefused(f"This case has no choice called {name}. Choices: {', '.join(choices)}.")
            if option not in choices[name].options:
                known = ", ".join(choices[name].options)
                raise CommandRefused(f"The choice {name} has no option called {option}. Options: {known}.")
        return {name: design.get(name, choice.default) for name, choice in choices.items()}

    def options(self, design: Mapping[str, str]) -> list[DesignOption]:
        """Return the options that a design has chosen, in the order of the choices."""
        return [choice.options[design[choice.id]] for choice in self.choices if choice.id in design]
