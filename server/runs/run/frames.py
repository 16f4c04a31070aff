"""The frames sent to the page: plain dictionaries, because thousands are built and none is validated."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, NotRequired, TypedDict

from server.observers.schema.traffic import OfferState

SPEED_MIN = 0.05
SPEED_MAX = 20.0
"""The limits of the playing speed: virtual seconds per real second."""


Patches = Annotated[list[Any], "Patch[]"]
"""Changes of the visible state. (The text is what the page's types call it.)"""
State = Annotated[Mapping[str, Any], "ClusterState"]
"""The visible state, as `observers/schema/` describes it."""
Lesson = Annotated[dict[str, Any], "LessonState"]
"""A learner's progress, as `lessons/schema.py` describes it."""
CaseReport = Annotated[Mapping[str, Any], "CaseReport"]
"""The results of a design's run, as `lessons/cases/schema.py` describes it."""
Tone = Annotated[str, "Tone"]


class StepFrame(TypedDict):
    """One event and its changes to the visible state. In a sampled run, those since the step before."""

    sequence: int
    at_us: int
    name: str
    cause: int | None
    patches: Patches
    text: str | None
    tone: Tone | None
    shard: NotRequired[int]
    """The shard it happened in, if the run has several."""
    lane: NotRequired[str]
    """The run it happened in, for a comparison."""


class BranchFrame(TypedDict):
    """One branch of the run."""

    id: int
    name: str
    parent: int | None
    at_us: int
    now_us: int


class Narrated(TypedDict):
    """One event with a caption, without its changes."""

    sequence: int
    at_us: int
    name: str
    text: str
    tone: Tone | None


class StartFrame(TypedDict):
    """The seed, settings and scenario the run began with."""

    seed: int
    settings: dict[str, str | int | bool]
    scenario: str | None
    lanes: NotRequired[list[dict[str, str | int | bool]]]
    """The settings of each run, for a comparison."""


class MoveFrame(TypedDict):
    """A move of a "what if"."""

    command: str
    """The line that makes it."""
    faults: list[str]
    """Its commands, except for what the clients do."""
    skip: NotRequired[str]
    """The line that leaves it out, except for what the clients do in it."""


class LineFrame(TypedDict):
    """One line of the scenario being played."""

    text: str
    done: bool
    move: NotRequired[MoveFrame]
    """Set if the line waits for a button, whose words are `text`."""


class ScriptFrame(TypedDict):
    """The scenario being played."""

    title: str
    about: str
    lines: list[LineFrame]
    broken: list[int]
    """The lines whose expectation failed, counted from 0."""
    key: NotRequired[str]
    """In a "what if": the key that the slide is about."""


class UndoFrame(TypedDict):
    """The state of the *Undo* button."""

    what: str
    """The action it takes back, such as `“kill A”`; empty if there's nothing."""
    why_not: str
    """Why it can't be used; empty if it can."""
    is_touched: bool
    """True if the visitor has done something since this run began."""


class Preview(TypedDict):
    """What a run that the visitor didn't make is about to show. It holds until they give a command."""

    title: str
    says: str
    label: NotRequired[str]
    """How the run differs from the visitor's own, in a few words."""
    from_us: int
    """The moment to start watching."""
    until_us: int
    """The moment by which it has all happened."""
    idle: list[list[int]]
    """The start and end of each stretch that playback skips."""


class HoldFrame(TypedDict):
    """A few real seconds in which virtual time stands still, so that a person can act right after an OK."""

    says: str
    lanes: list[str]
    """For a comparison: the runs whose OK it is."""
    left_ms: int
    """Real time until the run goes on. It doesn't pass during a pause."""
    length_ms: int


class Frame(TypedDict):
    """The changes since the previous frame."""

    number: int
    now_us: int
    playing: bool
    speed: float
    rate: float
    """Virtual seconds per real second right now: `speed`, unless a key moment slows time down."""
    follows: bool
    """True if time slows down at key moments."""
    hurried_until_us: NotRequired[int]
    """Only while a caption gets no time to be read, as on a repeat: when the pace may change next."""
    hold: NotRequired[HoldFrame]
    repair: NotRequired[OfferState]
    """Only while time stands still for it: the repair that gets a person's hanging write its OK."""
    steps: list[StepFrame]
    notice: NotRequired[str]
    """A message to the visitor about the room, such as why it's paused."""
    slowed: NotRequired[float]
    """Only while `notice` says that the run is slowed: the fraction of `rate` that it reaches."""
    script_done: NotRequired[int]
    """How many lines of the scenario's script are done, once some are."""
    lesson: NotRequired[Lesson | None]
    """The learner's progress in a lesson, when it changed."""
    script_broken: NotRequired[list[int]]
    """The lines whose expectation failed, if any, counted from 0."""
    undo: NotRequired[UndoFrame]
    """Sent when it changed."""
    case: NotRequired[CaseReport]
    """The report of a design case, when it changed."""
    preview: NotRequired[Preview | None]
    """Sent when it changed."""


class Keyframe(TypedDict):
    """The whole visible state, for a page that has just opened."""

    number: int
    now_us: int
    playing: bool
    speed: float
    rate: float
    """Virtual seconds per real second right now: `speed`, unless a key moment slows time down."""
    follows: bool
    """True if time slows down at key moments."""
    hurried_until_us: NotRequired[int]
    """Only while a caption gets no time to be read, as on a repeat: when the pace may change next."""
    hold: NotRequired[HoldFrame]
    repair: NotRequired[OfferState]
    """Only while time stands still for it: the repair that gets a person's hanging write its OK."""
    sequence: int
    state: State
    recent: list[Narrated]
    start: StartFrame
    script: ScriptFrame | None
    run: int
    """The number of this run. It changes after a restart and on another branch."""
    branches: list[BranchFrame]
    branch: int
    lesson: Lesson | None
    """The learner's progress, when the room is in a lesson."""
    undo: NotRequired[UndoFrame]
    """Missing in a recording."""
    case: NotRequired[CaseReport]
    """The report, when the room is in a design case."""
    preview: NotRequired[Preview]
    notice: NotRequired[str]
    slowed: NotRequired[float]
    """Only while `notice` says that the run is slowed: the fraction of `rate` that it reaches."""


class Reason(TypedDict):
    """One link in the causal chain behind an event."""

    sequence: int
    at_us: int
    name: str
    plain: str
    precise: str
    asked: bool
    """True for the event that was asked about."""
    answer: NotRequired[str]
    """On that event: the cause of an operation's outcome, in one sentence, if it has a single one."""


class FindingFrame(TypedDict):
    """A broken promise, and the operations that show it."""

    says: str
    operations: list[int]


class RunHistory(TypedDict):
    """The steps from before a page connected, and the state that they start from."""

    run: int
    state: State
    steps: list[StepFrame]
    span_us: NotRequired[list[int]]
    """If it's an excerpt around an older moment: the first and the last time that it covers."""
