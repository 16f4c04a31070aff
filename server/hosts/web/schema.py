"""The type of each address's JSON answer, as far as pages read it.

`static/js/core/wire.d.ts` is generated from `ANSWERS`, and a test holds the real answers to it.
"""

from __future__ import annotations

from typing import Annotated, Any, Literal, NotRequired, TypedDict

from server.hosts.web.search_index import SearchEntry
from server.observers.language.typed_logs import LogsPreview, TypedLogs
from server.observers.schema.replicas import Setting
from server.runs.configurations.schema import FaultRow, Setup, SetupAdvice
from server.runs.explore.sweeps.results import Spread
from server.runs.playground.cures import CureFrame
from server.runs.playground.elections import Winners
from server.runs.playground.every_mode import ModeFrame
from server.runs.run.frames import RunHistory
from server.runs.run.moves import MovedRun
from server.runs.run.track import TrackFrame
from server.runs.why.explanation import WhyFrame
from server.teaching.lectures.demos.outline import DemoOutline
from server.teaching.lectures.schema import DownloadedPart, HallOutline
from server.teaching.lectures.slides.schema import (
    AnswerPicture,
    DragTrack,
    ModesPage,
    Slide,
    SlideRecording,
    TablePage,
)
from server.teaching.lessons.schema import Checklist, PagePlan
from server.teaching.lessons.stories.film import Film
from server.teaching.rooms.answers import Answer, Refusal


class Refused(TypedDict):
    """The answer to any request that can't be carried out."""

    ok: Literal[False]
    error: Refusal


class Titled(TypedDict):
    """Something that a menu lists."""

    id: str
    title: str


class Scenario(Titled):
    """A scenario in the playground's menu."""

    about: str
    topic: str | None
    """Its heading in the menu."""
    is_listed: bool
    """False if the menu leaves it out."""
    expects: int
    """How many checks its script contains."""
    off: list[str]
    """The safety switches that are off in it."""


class PresetParameter(TypedDict):
    """A real system's setting."""

    name: str
    kind: str
    default: str
    initial: str
    """The value that a run starts with. It's almost always the default."""
    unit: str
    says: str
    source: str
    examples: list[str]
    meanings: dict[str, str]
    """The plain words for each value. `*` is any other value."""
    plain_control: str
    """The control at the top of *More settings* that it fills, or empty."""
    offers: dict[str, str]
    needs: str
    """The parameter that switches on the tool that this one belongs to, or empty if it's the system's own."""
    per_node: bool
    is_fixed: bool
    is_main: bool


class ComparedTool(TypedDict):
    """A real program, and how many cases were played on it."""

    version: str
    cases: int


class ComparedServer(ComparedTool):
    """The last comparison of a preset with its real server."""

    date: str
    not_driven: NotRequired[int]
    defaults: NotRequired[int]
    second_tries: NotRequired[list[str]]
    tools: NotRequired[dict[str, ComparedTool]]


class Preset(TypedDict):
    """A system."""

    name: str
    title: str
    about: str
    takes_logs: bool
    """True if a run can start from given logs."""
    defaults: dict[str, Setting]
    """A new playground's settings, except for those that the system fixes or has a parameter for."""
    parameters: list[PresetParameter]
    hidden_controls: list[str]
    not_modelled: list[str]
    sources: list[str]
    compared: ComparedServer | None
    recordings: list[Titled]
    """Runs of real servers that play without them."""
    cases: list[Titled]


class CommandRow(TypedDict):
    """A command in the help."""

    form: str
    says: str
    examples: list[str]


class SettingRow(TypedDict):
    """A setting of the simulator."""

    name: str
    kind: str
    says: str
    defends: str
    protocols: list[str]
    choices: list[str]
    zero: str
    """The word for 0, if that means no limit."""
    is_fixed: bool
    default: Setting


class RecipeRow(TypedDict):
    """An item of *Try this* in one system, and the settings that it changes."""

    title: str
    settings: dict[str, Setting]


class LanguageTables(TypedDict):
    """All commands and settings."""

    commands: list[CommandRow]
    settings: list[SettingRow]
    recipes: dict[str, RecipeRow]
    """By the name of its scenario."""


class SearchEntries(TypedDict):
    """Everything that the search box can find."""

    entries: list[SearchEntry]


class QuizOption(TypedDict):
    """An answer to choose."""

    id: str
    text: str
    why: str | None


class Quiz(TypedDict):
    """A question for a review."""

    ask: str
    options: list[QuizOption]
    correct: str
    language: str
    english: list[str]


class QuizSuccessor(TypedDict):
    """The step that replaced a former question."""

    title: str
    path: str


class Quizzes(TypedDict):
    """All quizzes, by `lesson#question`."""

    quizzes: dict[str, Quiz]
    successors: dict[str, QuizSuccessor]
    unreadable: list[str]
    """The lessons whose files have errors right now."""


class ModelSentence(TypedDict):
    """A sentence of a model answer, with the points that it covers."""

    id: str
    say: str
    heading: str
    """The point of the outline that begins here; may be empty."""
    covers: list[str]


class RubricPoint(TypedDict):
    """A point of an answer's checklist."""

    id: str
    text: str
    core: bool
    accepts: list[str]


class ModelAnswer(TypedDict):
    """A question's model answer and checklist."""

    id: str
    checklist: Checklist
    sentences: list[ModelSentence]
    rubric: list[RubricPoint]
    terms: list[list[str]]
    """The terms that an interviewer listens for, each followed by its other names."""
    synonyms: list[list[str]]
    language: str | None
    english: list[str]


class DragRuns(TypedDict):
    """How the run of each of a slider's values ends."""

    track: DragTrack
    why: str
    stills: list[SlideRecording]


class SweepPoint(TypedDict):
    """One value of an experiment, by metric."""

    measured: dict[str, Spread | None]
    theory: dict[str, float]


class SweepReport(TypedDict):
    """The first runs of an experiment."""

    ok: Literal[True]
    runs: int
    points: list[SweepPoint]
    links: list[str | None]


class SweepGiven(TypedDict):
    """The point that a learner is given, or `None` until all its seeds have been played."""

    ok: Literal[True]
    given: dict[str, Spread | None] | None


class StartedHall(TypedDict):
    """A hall that was started or resumed."""

    ok: Literal[True]
    code: str
    title: str
    change: NotRequired[str]
    """With `asks_first`: the change that was held back, in words."""
    stopped_at: NotRequired[str]
    """Its position in words, if it has begun and the request asked about that."""


class FramedVote(TypedDict):
    """The slides of a vote in a frame."""

    address: str
    skipped: list[str]
    slides: list[str]


class FramedSlides(TypedDict):
    """A frame's title and vote."""

    title: str
    vote: FramedVote


class DescribedItem(TypedDict):
    """The title, length and problems of an item in a running order."""

    title: str
    minutes: float
    problem: str | None
    warnings: NotRequired[list[str]]


class OpenedOrder(TypedDict):
    """A running order for the editor."""

    ok: Literal[True]
    fields: Annotated[dict[str, Any], "Record<string, any>"]
    file: str
    items: list[DescribedItem]


class DownloadedSlides(TypedDict):
    """All slides of a lecture, a lesson or a figure."""

    ok: Literal[True]
    title: str
    parts: list[DownloadedPart]


class PreviewedSlides(TypedDict):
    """The wall's slides for one item."""

    ok: Literal[True]
    slides: list[Slide]
    """Empty if the request's time ran out."""
    cover: str
    """The id of the slide that says most about it."""
    minutes: float
    """How long its runs, words and votes take."""


class PrintedOrder(TypedDict):
    """A draft's handout or a practice sheet, on a site of plain files."""

    ok: Literal[True]
    html: str


class PracticeSteps(TypedDict):
    """Practice questions for a lesson's panel, on a site of plain files."""

    ok: Literal[True]
    html: str
    lesson: str
    revision: str
    plan: PagePlan


class TransferCode(TypedDict):
    """The code under which progress is kept, and for how long."""

    ok: Literal[True]
    code: str
    days: int


class TransferredProgress(TypedDict):
    """The progress behind a code."""

    ok: Literal[True]
    progress: dict[str, Any]


class RealAnswer(Answer):
    """The answer to a request about real servers, with the scenario that shows them."""

    scenario: NotRequired[str]


ANSWERS: dict[str, object] = {
    "scenarios.json": list[Scenario],
    "systems.json": list[Preset],
    "language.json": LanguageTables,
    "search.json": SearchEntries,
    "quizzes.json*": Quizzes,
    "interview/sheet/pictures.json*": dict[str, AnswerPicture],
    "drags/*": DragRuns | Refused,
    "compare/traffic.json": ModesPage | Refused,
    "compare/tables/*": TablePage | Refused,
    "recordings/*": Annotated[SlideRecording | Film, "SlideRecording & Film"],
    "history.json*": RunHistory | Refused,
    "track.json*": TrackFrame | Refused,
    "cure.json*": CureFrame | Refused,
    "why.json*": WhyFrame | Refused,
    "winners.json*": Winners | Refused,
    "mode.json*": ModeFrame | Refused,
    "moved.json*": MovedRun | Refused,
    "logs/read.json": TypedLogs | LogsPreview | Refused,
    "scenario?*": Answer,
    "experiments/*/results.json*": SweepReport | Refused,
    "experiments/*/given.json": SweepGiven | Refused,
    "configuration/read.json*": Setup | Refused,
    "configuration/row.json*": FaultRow | Refused,
    "configuration/change.json*": SetupAdvice | Refused,
    "halls": StartedHall | Refused,
    "hall/*/outline.json": HallOutline,
    "embed/slides.json*": FramedSlides | Refused,
    "teach/order.json": OpenedOrder | Refused,
    "teach/demo.json": DemoOutline | Refused,
    "teach/preview.json*": PreviewedSlides | Refused,
    "teach/slides.json": DownloadedSlides | Refused,
    "teach/new/print*": PrintedOrder | Refused,
    "practice/*/print*": PrintedOrder | Refused,
    "practice/*/steps.json*": PracticeSteps | Refused,
    "progress": TransferCode | Refused,
    "progress/fetch": TransferredProgress | Refused,
    "real/*": RealAnswer,
}
"""By path, where `*` stands for any text. Homework's are in `homework/schema.py`."""
