"""The types of a design case and of its run's report, as pages get them.

`static/js/core/wire.d.ts` is generated from these types.
"""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

CasePart = Literal["design", "estimate", "break", "probe", "trial", "today"]


class CaseStage(TypedDict):
    """One of the six stages."""

    id: str
    title: str
    minutes: int


class CaseFact(TypedDict):
    """Something that the candidate can ask."""

    id: str
    ask: str
    say: str
    big: str
    """For the whiteboard; empty if the answer is of no use."""
    small: str
    missed: str
    """For the debrief, if it wasn't asked; may be empty."""


class CaseOption(TypedDict):
    """One answer to a choice."""

    id: str
    text: str


class CaseChoice(TypedDict):
    """One decision of a design."""

    id: str
    ask: str
    needs: str | None
    """A fact. If the candidate didn't ask for it, the interviewer says `unasked` instead of `ask`."""
    unasked: str
    default: str
    why: str
    """The reason for the default option; may be empty."""
    is_placement: bool
    """True if it decides where the nodes stand. Until then, the page shows empty regions."""
    options: list[CaseOption]


class CasePractice(TypedDict):
    """A lesson or a question that trains a skill."""

    kind: str
    title: str
    minutes: int
    path: str
    """Its address below the site's root."""


class CaseSkill(TypedDict):
    """One row of the debrief."""

    id: str
    name: str
    stage: str
    """The stage in which the candidate speaks about it."""
    practise: list[CasePractice]


class CaseEstimateQuestion(TypedDict):
    """The question for the estimate, which is always a time."""

    ask: str
    label: str


class CaseBreakQuestion(TypedDict):
    """The words before the crash."""

    ask: str
    hint: str
    before: str


class CaseLimit(TypedDict):
    """The most that's acceptable, and the fact that says so."""

    fact: str | None
    value: int | float
    text: str


class CaseBreach(TypedDict):
    """The first trial of the search that broke a limit."""

    trial: int
    """Its number, which the part `trial` takes."""
    steps_count: int
    fault: str
    """The captions of its faults."""
    text: str
    """The value that it measured."""


class CaseFinding(TypedDict):
    """The result of the search for one limit."""

    trials_count: int
    """How many trials measured it."""
    faults: list[str]
    """The faults of those trials."""
    breach: CaseBreach | None


class CaseResult(TypedDict):
    """A measured number."""

    label: str
    requirement: NotRequired[str]
    """Its limit as a sentence."""
    text: str
    """Empty if only the search measures it."""
    value: int | float
    unit: Literal["us", "count"]
    ok: bool | None
    """True if it's within its limit; null if it has none."""
    limit: CaseLimit | None
    draw: str | None
    """`bar` for a time on a scale, `dots` for a count."""
    note: str
    finding: NotRequired[CaseFinding]
    """Only in an outcome, and only if the search measured it. Everything else is about one run."""


class CaseEstimate(TypedDict):
    """The measured answer to the estimate."""

    value_us: int | float
    text: str
    caption: str
    histogram: list[list[int]]
    """Pairs of a time in microseconds and how many operations took about that long."""
    limit: CaseLimit | None
    sum: list[CaseResult]
    """The parts that add up to the time."""
    says: str


class CaseCaption(TypedDict):
    """The caption of one step of the break."""

    say: str
    tone: Literal["info", "bad"]
    since_us: int
    """The time since the first step ended."""
    since: str


class CaseProbe(TypedDict):
    """A follow-up question for this design."""

    id: str
    skill: str
    ask: str
    hint: str
    answer: str
    """Empty if the probe has a run, because the answer depends on it."""
    has_run: bool


class CaseSamples(TypedDict):
    """Sample sentences about this design, at three levels."""

    id: str
    junior: str
    senior: str
    staff: str


class CaseTried(TypedDict):
    """The faults that the search tried."""

    trials_count: int
    faults: list[str]
    before: list[str]
    """Each fault was also tried after each of these."""
    note: str


class CaseDebrief(TypedDict):
    """The last stage."""

    opening: str
    results: list[CaseResult]
    skills: list[CaseSamples]
    tried: NotRequired[CaseTried]
    """Only if the case has a search."""


class CaseOutcome(TypedDict):
    """Everything that follows from the break."""

    verdict: str
    holds: bool
    """True if neither this run nor a trial of the search broke a limit."""
    results: list[CaseResult]
    probes: list[CaseProbe]
    debrief: CaseDebrief


class CaseExperiment(TypedDict):
    """The results of a probe's own run."""

    probe: str
    say: str
    answer: str
    note: str
    results: list[CaseResult]


class CaseReport(TypedDict):
    """Everything that the run of a design has shown so far."""

    case: str
    revision: str
    design: dict[str, str]
    part: CasePart
    step: int
    probe: str | None
    trial: int | None
    is_playing: bool
    scale: str
    """The load and the speed of what's playing, in words."""
    caption: str
    holders: list[str]
    """The nodes that had the first leader's newest write when it was confirmed."""
    holders_label: str
    steps_count: int
    estimate: CaseEstimate | None
    steps: list[CaseCaption]
    """The captions of the break or, in the part `trial`, of that trial."""
    outcome: CaseOutcome | None
    experiment: CaseExperiment | None
    problem: str | None
    """Why the file's commands stopped early, if they did."""


_Break = TypedDict("_Break", {"break": CaseBreakQuestion})  # A class can't have a field of this name.


class CaseDocument(_Break):
    """A case as its page gets it: everything that doesn't depend on a design."""

    id: str
    number: int
    rev: int
    title: str
    minutes: int
    about: str
    revision: str
    opening: str
    first_turn: str
    has_today: bool
    stages: list[CaseStage]
    questions_max: int
    facts: list[CaseFact]
    choices: list[CaseChoice]
    estimate: CaseEstimateQuestion
    skills: list[CaseSkill]
