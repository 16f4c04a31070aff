"""The types of a learner's progress, which `results.py` builds, and of the plan that a page gets.

`static/js/core/wire.d.ts` is generated from these types.
"""

from __future__ import annotations

from typing import Annotated, Any, Literal, NotRequired, TypedDict

LessonAnswer = Annotated[str | list[str] | int | float, "LessonAnswer"]
"""The id of an option, several of them, or a number."""
PlannedRequest = Annotated[dict[str, Any], "LessonRequest"]
"""A `lesson` message that a page sends as it is."""
ScreenKind = Literal[
    "start", "ask", "compare", "sentence", "sketch", "follow-up", "senior", "quiz", "cluster"
]


class Callout(TypedDict):
    """A few words on a picture, numbered like the point of an outline that they stand for."""

    at: str
    """The place that it points at, such as `node:A` or `reads`."""
    text: str


class ChecklistPoint(TypedDict):
    """Something that a candidate ticks if they've said it."""

    text: str
    says: list[str]
    """The model answer's sentences under this heading."""
    id: str
    """The name under which a score lists it as missed."""
    covers: list[str]
    """The ids of the rubric's points that it makes. Scores up to 0.11.0 list those."""


class Checklist(TypedDict):
    """All that a candidate can tick for one answer."""

    points: list[ChecklistPoint]
    is_outline: bool
    """True if the points are the outline's, and so have the numbers of the closing picture."""


class Line(TypedDict):
    """One command of what is being played."""

    text: str
    done: bool


class LessonPlaying(TypedDict):
    """Commands that are being played for the learner."""

    kind: Literal["run", "show", "refute", "sentence"]
    id: str
    lines: list[Line]


class LessonClause(TypedDict):
    """One condition of a task's goal."""

    id: str
    text: str
    held: bool
    broken: bool
    keeps: bool
    """True if it's true from the start and only has to stay true."""


class LessonGoal(TypedDict):
    """The state of a task's goal."""

    clauses: list[LessonClause]
    held: int
    of: int
    reached: bool
    reached_us: int | None
    late: bool
    shown: bool
    """True if the solution was played in this run."""


class LessonNudge(TypedDict):
    """A hint for a typical wrong turn."""

    id: str
    says: str
    misconception: str | None


class LessonOption(TypedDict):
    """One option of a question, once the truth is known."""

    matched: bool
    why: str | None
    misconception: str | None
    show: bool
    """True if a run can show why it's wrong."""


class LessonResult(TypedDict):
    """The verdict on an answer."""

    measured: bool
    """True if a run decided it; false for a quiz."""
    happened: str | None
    """The outcome, in the words of the options; `None` for a quiz, and if the run fits no option."""
    detail: str | None
    """A sentence with the measured values, if they say more than the option does."""
    right: bool | None
    correct: list[str]
    says: str | None
    """Why the learner was wrong, or right."""
    options: dict[str, LessonOption]
    misconception: NotRequired[str | None]
    """The misconception behind a wrong number."""


class LessonReplay(TypedDict):
    """A part of the current run."""

    start_us: int
    end_us: int


class LessonQuestion(TypedDict):
    """A question with the learner's answer."""

    answer: LessonAnswer | None
    open: bool
    result: LessonResult | None
    proof: str | None
    """The place on the diagram that shows what happened; `None` if the diagram shows another run."""
    replays: dict[str, LessonReplay]
    """The parts of the current run that show why an option is wrong, by option."""


class LessonItem(TypedDict):
    """The result of playing a sentence."""

    held: bool
    says: str
    """A text with the measured values in `backticks`. It continues `number`, if there is one."""
    number: str | None
    """The one value to show large, with its unit: `64 writes`."""
    why: str | None
    """The conclusion; `None` for the sentences of an interview answer."""
    solves: bool
    """True for a setting that does what its step asks."""


class ChallengeState(TypedDict):
    """The state of a challenge."""

    commands: int
    """Commands used so far in this run."""
    score: int | None
    """How many it took to reach the goal; `None` before that, and when the solution was played."""
    par: int | None
    """How many the author needed; `None` for a goal that can't be reached."""
    shown: bool


class LessonOffers(TypedDict):
    """First words of commands: those that aren't offered, and the only ones that are."""

    lock: list[str]
    only: list[str] | None


class LessonState(TypedDict):
    """A learner's progress in a lesson, an interview question, a challenge or an outage."""

    id: str
    kind: Literal["lesson", "interview", "challenge", "outage", "practice"]
    revision: str
    step: str
    goal: LessonGoal | None
    nudge: LessonNudge | None
    hints: list[str]
    hints_left: int
    playing: LessonPlaying | None
    played_us: int | None
    """When the last thing that this step has played began."""
    stopped: str | None
    place: str | None
    """The kind of run, if it isn't the step's own: `show:bet.none`, `run:crash`, `item:order`, `explore`."""
    has_played: bool
    """True once the run has moved on from the step's opening scene."""
    challenge: ChallengeState | None
    offers: LessonOffers | None
    """The controls that the step shows; `None`: all of them."""
    rules: LessonOffers | None
    """Commands that the task refuses even though their controls are shown; `None` if it allows all."""
    runs: dict[str, Literal["locked", "later", "ready", "playing", "done"]]
    questions: dict[str, LessonQuestion]
    explains: list[bool]
    items: dict[str, LessonItem | None]
    """Sentences of an interview answer; `None` for one that wasn't played."""
    done: list[str]
    language: str | None
    """The language it's translated into."""
    english: list[str]
    """The texts of a translated lesson that are still English."""


class ScreenNeed(TypedDict):
    """Something to do on a screen: give any answer or the right one, play something, or finish a step."""

    kind: Literal["answer", "right", "run", "sentence", "step"]
    ids: list[str]
    """Any one of them is enough."""


class QuestionScreen(TypedDict):
    """A screen of an interview question. A `quiz` has no cluster until a run refutes an answer."""

    kind: ScreenKind
    step: str
    id: str
    """Unique within its step."""
    stage: str
    """Watch, Say it or Go deeper."""
    topic: str
    """Its part of that stage, such as Follow-ups."""
    parts: list[int]
    """The parts of its step that it shows, by position."""
    needs: list[ScreenNeed]
    request: PlannedRequest | None
    """Plays the run that it's about."""


class PlannedStep(TypedDict):
    """A step, as far as a page must know it before it's opened."""

    id: str
    open: PlannedRequest
    has_task: bool
    afterwards: list[str]
    """The experiments below its task."""
    screen: int
    """The position of the screen that its address leads to."""
    topics: list[str]
    """The topics that have been introduced when it opens."""


class PagePlan(TypedDict):
    """The plan of a lesson, for its page."""

    open: PlannedRequest
    """The first request if the address names no step."""
    steps: list[PlannedStep]
    screens: list[QuestionScreen]
    """Empty unless it's an interview question."""
    hard_numbers: list[int]
    """The practice questions with their kind's hard case: those on the page, then the next few."""
