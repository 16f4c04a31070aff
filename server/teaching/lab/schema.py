"""The lab's answers to its page and to `lab check`.

A learner's code could forge any of them, so the page only ever shows them as text.
"""

from __future__ import annotations

from typing import Annotated, Literal, TypedDict

from server.observers.guarantees.schema import LifeLine
from server.runs.run.frames import StartFrame, State, StepFrame

LabOutcome = Literal["passed", "failed", "unloadable", "undecided"]


class LabChange(TypedDict):
    """A variable that a handler has changed. A value is null if the variable doesn't exist."""

    name: str
    before: str | None
    after: str | None


class LabLocals(TypedDict):
    """The local variables of one of the learner's functions, when the code crashed."""

    function: str
    line: int
    values: dict[str, str]


class LabProblem(TypedDict):
    """Something wrong with the learner's code."""

    says: str
    line: int | None
    node: str | None
    locals: list[LabLocals]
    """After a crash, the innermost function first."""


class LabCall(TypedDict):
    """One call of a handler."""

    sequence: int
    """The last step that belongs to it."""
    at_us: int
    node: str
    handler: str
    arguments: str
    line: int | None
    routine: bool
    """True for a tick or a message that only repeats the one before."""
    changes: list[LabChange]
    state: dict[str, str]
    """All of the node's variables after it. A routine call leaves them out."""
    prints: list[str]
    returned: str | None
    """The answer of `on_ask` or `choose`."""
    problem: LabProblem | None


class LabMessage(TypedDict):
    """A message or an OK, and the line that sent it."""

    line: int | None
    kind: str
    fields: str


class LabExchanged(LabMessage):
    """A message of the last exchange with a node that's stuck."""

    at_us: int
    sender: str
    target: str
    arrived: bool


class LabEntry(TypedDict):
    """The line that put an entry into a log."""

    sequence: int
    node: str
    index: int
    line: int | None


class LabFrame(TypedDict):
    """All that has happened in a run, or since its last frame."""

    now_us: int
    steps: list[StepFrame]
    calls: list[LabCall]
    messages: dict[str, LabMessage]
    """By their ids in the state."""
    entries: list[LabEntry]


class LabStory(LabFrame):
    """A run from its start."""

    title: str
    start: StartFrame
    state: State
    """From before the first step."""
    ledger: list[LifeLine]
    beats: Annotated[list[dict[str, int]], "FilmBeat[]"] | None
    """A live run has none."""


class LabOpening(TypedDict):
    """The answer to *Play with it*."""

    story: LabStory | None
    """Null if the code can't be loaded."""
    problem: LabProblem | None
    unused_value: int
    """A value above all that the run has written."""


class LabNews(LabFrame):
    """The answer to a command or to more time in a live run."""

    problem: LabProblem | None
    refusal: str | None


class LabProgress(TypedDict):
    """How far a check is."""

    phase: Literal["scenarios", "search", "shrinking"]
    stage: int
    done: int
    total: int


class WriteCost(TypedDict):
    """The price of a write in a cluster without faults."""

    messages_per_write: float
    ok_ms: int


class WriteCosts(TypedDict):
    """The learner's price beside that of our solution."""

    yours: WriteCost
    ours: WriteCost


class LabVerdict(LabProblem):
    """The result of a check. docs/lab.md describes its fields."""

    outcome: LabOutcome
    stage: int | None
    """It may be an earlier stage than the one that was asked for."""
    seed: int
    runs: int
    cause: str
    promise: str | None
    scenario: str | None
    moves: list[str]
    exchange: list[LabExchanged]
    state: dict[str, str]
    cost: WriteCosts | None
    story: LabStory | None


def bare_verdict(outcome: LabOutcome, says: str, seed: int, line: int | None = None) -> LabVerdict:
    """Return a verdict that no run belongs to yet."""
    return {
        "outcome": outcome, "stage": None, "says": says, "cause": "", "promise": None, "line": line,
        "node": None, "runs": 0, "seed": seed, "scenario": None, "moves": [], "exchange": [], "locals": [],
        "state": {}, "cost": None, "story": None,
    }  # fmt: skip
