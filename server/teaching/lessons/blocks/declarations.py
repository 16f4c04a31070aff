"""The types in which a block declares what it plays, its screens, its slides and its print."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, NamedTuple, Protocol

from server.teaching.lessons.fields import Commands
from server.teaching.lessons.schema import ScreenNeed

if TYPE_CHECKING:
    from server.teaching.lessons.blocks.drag import Drag
    from server.teaching.lessons.blocks.questions import Question
    from server.teaching.lessons.blocks.sentences import Sentence
    from server.teaching.lessons.blocks.texts import Explain
    from server.teaching.lessons.records import Lesson, Step

Paper = Literal["text", "question", "lines", "answer", "key", "nothing"]
"""How slides are printed. `text` is always there. So is a `question`, but its results count as answers. An
`answer` is left off the students' sheet once its step has asked something. `key` is only ever in the answer
key, where it continues the slide before it. `lines` prints its title, with lines to write on in place of its
words, which are only in the key."""


@dataclass(frozen=True, slots=True)
class Act:
    """Commands that are played for the learner."""

    kind: str
    """run, show, refute or sentence; setup for what comes before a step."""
    name: str
    lines: Commands
    line: int = 0
    """Its line in the lesson's file."""
    place: str | None = None
    """The run that it needs, as `open_place` names it; `None` for the step's own."""
    is_brief: bool = False
    """True if the captions leave out the steps that every operation takes."""
    done: int = 0
    """How many of its lines have been played."""
    premise_lines: int = 0
    """How many of its lines have happened when its question is asked. A step opens with those played."""

    @property
    def stage(self) -> str:
        """The name under which its results are measured: `run:<id>`, `item:<id>` or `do:<step>`."""
        return {"run": "run", "sentence": "item"}.get(self.kind, "do") + f":{self.name}"

    @property
    def command(self) -> str:
        """The lesson line that plays it."""
        return self.kind if self.kind == "show" else f"{self.kind} {self.name}"


class ScreenPart(NamedTuple):
    """A block, or a piece of one, on the page of an interview question."""

    kind: Literal["text", "activity", "quiz", "sentence", "follow-up", "senior"]
    """Text joins the screen before it, and so does an activity or a quiz after an activity."""
    stage: str = ""
    """Its name on the button that leads to it. All but the short answer belong to *Go deeper*."""
    ids: Sequence[str] = ()
    """One for each screen that it begins."""
    need: ScreenNeed | None = None


class Wall(Protocol):
    """Takes the slides of a step's blocks. `press` names the press that leads to a slide."""

    lesson: Lesson
    step: Step

    def words(
        self, name: str = "", press: str = "", *, markdown: str = "", plain: str = "",
        points: Iterable[str] = (), has_picture: bool = True, paper: Paper | None = None, **fields: str,
    ) -> None:  # fmt: skip
        """Add a text, on as many slides as it needs. Name, press and title default to the block's own."""

    def poster(self, name: str, press: str, **fields: str) -> None:
        """Add a slide with a `title` in large type, and optionally a `kicker` and `html`."""

    def goal(self, label: str, clauses: Sequence[str]) -> None:
        """Add a task's goal."""

    def whiteboard(self, point_count: int) -> None:
        """Add the picture to redraw, with a press for each point. Only the whole one is printed."""

    def play(self, stage: str, press: str, kicker: str) -> None:
        """Add an act's run and its result, then the answers that it gives."""

    def sentence(
        self, item: Sentence, press: str, kicker: str, *, has_marks: bool, heading: str = ""
    ) -> None:
        """Add a sentence's run, and what that measured."""

    def ask(self, question: Question) -> None:
        """Add a question. Its answer follows once its runs have been played."""

    def choices(self, ask: str, items: Sequence[Sentence], *, has_right_answer: bool) -> None:
        """Add a vote on runs, and the run of each. Without a right answer, also compare their costs."""

    def drag(self, drag: Drag) -> None:
        """Add a slider's question, and a press for each value at which an outcome begins or ends."""

    def explain(self, explain: Explain) -> None:
        """Add an explanation, as soon as it no longer gives anything away."""

    def discuss(self, ask: str, answer: str) -> None:
        """Ask the hall to explain what has just happened, and then add the answer."""

    def note(self, label: str, lines: list[str]) -> None:
        """Give the presenter a note on all slides of the step."""
