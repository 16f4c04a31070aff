"""The types of slides and their recordings. `static/js/core/wire.d.ts` is generated from them.

Texts are plain, with values in `backticks`. Only `html` is markup: Markdown that the server has rendered.
"""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from server.runs.playground.every_mode import ModeRow
from server.runs.playground.mode_table import TableState
from server.runs.run.frames import StartFrame, State, StepFrame
from server.teaching.lessons.schema import Callout

SlideKind = Literal["poster", "words", "ask", "run", "result", "playground", "join", "end", "pdf"]


class SlideBeat(TypedDict):
    """Ties a time of a run to a position of its playback. Between two beats, time passes evenly."""

    at_us: int
    position_ms: int


class SlideLag(TypedDict):
    """How far each running follower is behind its leader at one moment."""

    at_us: int
    behind: dict[str, int]
    """The writes that it hasn't applied."""
    missing: dict[str, int]
    """The entries that it hasn't received."""


class SlideRecording(TypedDict):
    """A stretch of a run. A still has no steps, and one beat."""

    state: State
    """The visible state at the first beat; for a comparison, that of all its runs."""
    steps: list[StepFrame]
    """Their sequence numbers rise, with gaps. In a busy run, one step stands for many events."""
    beats: list[SlideBeat]
    """The pace of playback, with its slow motion and the time to read captions."""
    is_brisk: NotRequired[bool]
    """True if that pace leaves no time to read captions, so none is shown."""
    start: StartFrame
    lag: NotRequired[list[SlideLag]]
    """From the run's start to the last beat, if the step shows a chart of it."""
    figure: NotRequired[DragFigure]
    """For a slider whose picture is a space-time figure."""
    rows: NotRequired[list[ModeRow]]
    """For a run in every mode, from `from_us` to its beat. It has no other fields."""
    from_us: NotRequired[int]


class SlideFocus(TypedDict):
    """How a lesson wants its diagram drawn: the fields of its `focus` block."""

    targets: list[str]
    dim: bool
    logs: str
    entries: int | None
    gauge: str
    shows: list[str]
    values: list[str]


class DragOutcome(TypedDict):
    """An outcome that neighbouring values of a slider have in common."""

    text: str
    is_good: bool


class DragResult(TypedDict):
    """The run at one value of a slider."""

    label: str
    """The value in words."""
    says: str
    outcome: int | None
    """Its place in `outcomes`; `None` if the run didn't go as the lesson claims."""
    bar: float


class DragSide(TypedDict):
    """One of the space-time figures of a slider."""

    title: str
    runs: list[SlideRecording]
    """The history of each value."""


class DragFigure(TypedDict):
    """The space-time figures in which an event is dragged."""

    handle: Literal["crash", "read"]
    sides: list[DragSide]


class DragTrack(TypedDict):
    """The track of a `drag` block."""

    label: str
    """Any value in words, with `…` for the value."""
    ticks: list[str]
    """A short name for each value."""
    outcomes: list[DragOutcome]
    bars: str
    """The quantity that the bars show; empty if there are none."""
    bar_max: float
    found: list[DragResult]
    """The first values' runs. On a slide, the last of them is the one in the picture."""
    answer: NotRequired[int]
    """The place of the value that answers the question. A slide that has it shows that run instead."""


class SlidePicture(TypedDict):
    """The picture on a slide. It plays on a `run` slide, and stands still on all others."""

    kind: Literal["cluster", "comparison", "story", "modes", "table"]
    table: NotRequired[TableState]
    """For the table of modes: its cells so far. The recording has its three clusters."""
    rows: NotRequired[int]
    """How many of the modes are shown."""
    recording: str
    """The key of a `SlideRecording` or, for a story, of a `Film`."""
    history: NotRequired[str]
    """The key of a `SlideRecording` of one cluster's run from its start, for the space-time figure."""
    played_us: NotRequired[int]
    """When its run began to play, for a figure that leaves out what came before."""
    operation: NotRequired[int]
    """The operation that its figure's headline is about."""
    is_space_time: NotRequired[bool]
    """True to show that figure instead of the cluster."""
    is_plain: NotRequired[bool]
    """True for the picture of a plain lesson."""
    topics: NotRequired[list[str]]
    """The topics that have been introduced. Without any list, a mark appears when it matters in the run."""
    focus: NotRequired[SlideFocus]
    is_asked: NotRequired[bool]
    """True before a prediction: the picture hides the marks that would give its answer away."""
    is_moment: NotRequired[bool]
    """True if it's one of a run's key moments, which share one layout. `history` then goes on past it."""
    has_earlier: NotRequired[bool]
    """True if an earlier result of its run stands beside the cluster."""
    has_only_nodes: NotRequired[bool]
    """True if nothing stands below the nodes, here or in the pictures just before and after."""
    offers: NotRequired[dict[str, dict[str, str | int | bool]]]
    """The settings that its "what if" offers. Each has its values as they're typed, and as they're stored."""
    marks: NotRequired[list[str]]
    """The marks on the diagram, for a sentence of an interview answer."""
    callouts: NotRequired[list[Callout]]
    """The numbered points of a picture to redraw. They're on a whiteboard, unless `is_space_time`."""
    callouts_shown: NotRequired[int]
    """How many of them have been drawn so far; without it, all."""
    below: NotRequired[str]
    """The picture that goes under the diagram, for such a sentence."""
    proof: NotRequired[str]
    """The place that shows what happened, such as `lost` or `log:B:6`."""
    track: NotRequired[DragTrack]
    """Stands under the diagram, for a slider."""
    from_ms: NotRequired[int]
    """The part of a story's film, or of a lesson's run, to show. A still has the same position twice."""
    until_ms: NotRequired[int]
    question: NotRequired[str]
    """The question that each frame of a story answers, such as `The client was told`."""
    columns: NotRequired[list[str]]
    """The titles of the cells in each frame's row."""


class PlayedRow(TypedDict):
    """A row of the table of modes, as its page plays it."""

    press: str
    ask: str
    says: str
    recording: SlideRecording


class TablePage(TypedDict):
    """One system's table of modes with all its cells, and the words around it."""

    table: TableState
    rows: dict[str, PlayedRow]
    opening: str
    scale: str
    advice: str
    """The question that `ending` answers."""
    ending: str


class ModesPage(TypedDict):
    """The rows of a scenario in every mode, outside its slides."""

    title: str
    says: str
    note: str
    rows: list[ModeRow]
    from_us: int
    until_us: int


class PdfFile(TypedDict):
    """A PDF that the lecturer's browser keeps."""

    name: str
    digest: str


class PdfPage(PdfFile):
    """A page of it, and the range of pages that its item shows."""

    page: int
    first: int
    last: int


class SlideQuestion(TypedDict):
    """A question to the hall. It's the same on its `ask`, `run` and `result` slides."""

    id: str
    """Unique within its item."""
    ask: str
    premise: str
    """The facts that decide its answer; may be empty."""
    options: list[str]
    """Numbered from 1. A question that asks for a number has none."""
    is_vote: bool
    """True if the hall can vote on it, by choosing one option."""


class SlideAnswer(TypedDict):
    """The answer to a question."""

    right: list[int]
    """The numbers of the right options; for an order, all of them as they happened."""
    why: list[str]
    """For each option, why it's right or wrong; may be empty."""


class SlideNote(TypedDict):
    """One of the presenter's notes."""

    label: str
    """Such as `Say`, `Ask` or `Watch for`."""
    lines: list[str]


class SlidePress(TypedDict):
    """A press of the clicker."""

    to: str
    """The id of the slide that it leads to."""
    says: str
    """Its effect in words, such as `Run it: Cut the power`."""


class SlideRun(TypedDict):
    """A run that a slide plays, or shows the result of."""

    id: str
    """Unique within its item. It's the same on all slides of the run."""
    title: str
    link: str | None
    """Opens the whole run in the playground; `None` if it has too many commands for a link."""


class SlideSpeaker(TypedDict):
    """The part of a slide that only the speaker may see."""

    notes: list[SlideNote]
    right: list[int]
    """The numbers of the right options, from the `ask` slide on."""
    next: SlidePress | None
    """`None` on an item's last slide."""
    detours: dict[str, SlidePress]
    """The press that replaces `next` if the hall chose a wrong option, by that option's number."""
    back: str | None
    """The id of the slide before it, leaving out runs and detours; `None` on an item's first slide."""
    runs: list[SlideRun]
    sides: list[str]
    """The titles of the runs that the picture has side by side; empty if it has only one."""
    endings: list[SlidePicture]
    """The end of each of the picture's runs, with which a "what if" is compared."""
    question_within: NotRequired[Literal["step", "item"]]
    """Present while its step, or a later one of its item, has a question that hasn't been answered."""


class Slide(TypedDict):
    """The wall after one press. A `run` slide moves on by itself when its picture has played."""

    id: str
    """Unique within its item, such as `bet/ask/bet`. It's made of the ids in the file."""
    kind: SlideKind
    crumb: str
    """The title of its item, such as `Lag`; may be empty."""
    kicker: str
    """A short line above the title; may be empty."""
    title: str
    """The largest words: a heading, a question, a sentence of an answer, or what happened."""
    number: str
    """A measured value to show large, such as `2 records`; may be empty. `html` continues it."""
    html: str
    """The words below the title; may be empty."""
    language: str | None
    question: SlideQuestion | None
    chosen: int | None
    """The number of the option that is being tried or refuted."""
    answer: SlideAnswer | None
    """`None` until the question's result."""
    picture: SlidePicture | None
    link: str | None
    """Opens this run in the playground, once it has played. Of several side by side, it's the first."""
    ahead: list[str]
    """The recordings that the next presses need."""
    pdf: NotRequired[PdfPage]
    """The page that fills a `pdf` slide."""
    speaker: NotRequired[SlideSpeaker]
    """Missing in what the wall and the phones get."""


class AnswerPicture(TypedDict):
    """A picture on the answer sheet, the run that leads to it, and the words for what that run measured."""

    picture: SlidePicture | None
    run: SlidePicture | None
    number: str
    html: str
