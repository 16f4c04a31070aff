"""The `short_answer` and `hides` blocks of an interview question: sentences that a run proves."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, ClassVar, Self

from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import Act, Paper, ScreenPart, Wall
from server.teaching.lessons.blocks.focus import SPACE_TIME, SUBJECTS
from server.teaching.lessons.blocks.scene import Setup, opening
from server.teaching.lessons.blocks.sketch import Sketch
from server.teaching.lessons.blocks.table import Table, read_table, translated_table
from server.teaching.lessons.fields import Commands, Fields, as_saved, check_expression, script_line
from server.teaching.lessons.marks import NAMED_BY_SENTENCE, named_in
from server.teaching.lessons.measured import VALUE

MARKS = ("logs", "terms", "lag", "votes", "promises", "leaders", *SUBJECTS, *NAMED_BY_SENTENCE)
"""The marks that the diagram can show for a sentence."""
PICTURES = (
    "outage",
    "load",
    "lease",
    "ring",
    "status",
    "wait",
    "leaderless",
    "behind",
    "costs",
    "traffic",
    SPACE_TIME,
)
"""The gauges and charts that can go with the diagram, and two other pictures: `traffic` fills the nodes'
columns with their work, and `space-time` replaces the diagram once the sentence has played."""


@dataclass(frozen=True, slots=True)
class Sentence:
    """A sentence of an interview answer, with the run that proves it."""

    id: str
    say: str
    setup: Setup
    script: Commands
    expect: str
    measured: str
    """A text about what the run measured, with an expression in braces for each value; may be empty."""
    values: tuple[str, ...]
    """The expressions in `number` and `measured`, in order."""
    line: int
    why: str | None = None
    """The conclusion. Only a `try` block has this and the next two fields."""
    solves: bool = False
    """True if this setting does what the block asks."""
    misconception: str | None = None
    before: Commands = ()
    """Commands that are played unseen, so that `script` starts just before the point."""
    inherited: int = 0
    """How many of those belong to the sentences that it continues."""
    number: str = ""
    """A measured value that's the sentence's point, with its unit. `measured` continues it."""
    covers: tuple[str, ...] = ()
    """The ids of the rubric's points that it makes."""
    marks: tuple[str, ...] = ("logs",)
    picture: str | None = None
    operation: int | None = None
    """The operation that its space-time figure is about, if the figure can't tell."""
    is_from_step: bool = False
    """True if it continues the run that its step begins with, whatever `setup` says."""
    is_best: bool = False
    """True for the best choice of a decision."""
    heading: str = ""
    """The point of the answer's outline that begins with this sentence, if one does."""
    is_fresh_start: bool = False
    """True if it leaves the cluster of the sentence before it, in a short answer. Pages and slides say so."""
    table: Table = ()
    """Stands in the picture's place if no run can show the sentence. Its run then does nothing."""

    @property
    def act(self) -> Act:
        """Its commands, in a run of their own."""
        return Act("sentence", self.id, self.script, self.line, f"item:{self.id}")


@dataclass(frozen=True, slots=True)
class Sentences(Block):
    """The short answer, or what it hides."""

    items: tuple[Sentence, ...]
    sketch: Sketch | None = field(default=None, kw_only=True)
    """The picture that a short answer ends on."""

    paper: ClassVar[Paper] = "text"
    once_per = "step"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the sentences, each with the commands that prove it."""
        items: list[Sentence] = []
        is_answer = fields.called != "hides"
        name = "sentences" if is_answer else "points"
        fields.records(name, lambda each: items.append(_read_next(each, items, is_answer)), at_least=1)
        if not is_answer:
            return cls(tuple(items))
        # Without a `sketch`, the answer ends on its first space-time figure, or else on its first picture.
        candidates = sorted(items, key=lambda item: (item.picture != SPACE_TIME, bool(item.table)))
        point_count = sum(bool(item.heading) for item in items)
        return cls(tuple(items), sketch=Sketch.read(fields, [item.id for item in candidates], point_count))

    def slides(self, wall: Wall) -> None:
        """Play each sentence."""
        self._play(wall, wall.step.title, has_marks=True)

    def _play(self, wall: Wall, title: str, *, has_marks: bool, heading: str = "") -> None:
        for number, item in enumerate(self.items, 1):
            count = f"{number} of {len(self.items)}"
            press, kicker = f"Play sentence {count}", f"{title} · {count}"
            kicker += " · new cluster" if item.is_fresh_start else ""
            wall.sentence(item, press, kicker, has_marks=has_marks, heading=heading if number == 1 else "")

    def screen(self) -> list[ScreenPart]:
        """Give each sentence a screen."""
        stage = "What it hides" if self.block == "hides" else "Watch"
        return [ScreenPart("sentence", stage, [item.id for item in self.items])]

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace each sentence, and what its run measured."""

        def translated(item: Sentence) -> Sentence:
            own = f"sentence.{item.id}"
            why = None if item.why is None else translate(f"{own}.why", item.why)
            measured = item.measured and translate(f"{own}.measured", item.measured)
            number = item.number and translate(f"{own}.number", item.number)
            heading = item.heading and translate(f"{own}.heading", item.heading)
            say, table = translate(own, item.say), translated_table(item.table, translate, own)
            return replace(
                item, say=say, number=number, measured=measured, why=why, heading=heading, table=table
            )

        items = tuple(map(translated, self.items))
        return replace(self, items=items, sketch=self.sketch and self.sketch.translated(translate, key))

    def page(self) -> dict[str, Any]:
        """Return the sentences with their commands as text."""
        items = [
            {
                "id": item.id,
                "say": item.say,
                "heading": item.heading,
                "fresh_start": item.is_fresh_start,
                "lines": [line.text for line in item.script],
                "expect": item.expect,
                "covers": list(item.covers),
                "marks": list(item.marks),
                "picture": item.picture,
                "operation": item.operation,
                "table": [list(row) for row in item.table],
            }
            for item in self.items
        ]
        sketch = self.sketch
        ending = sketch and {
            "sketch": sketch.sentence,
            "callouts": list(sketch.callouts),
            "is_figure": sketch.is_figure,
        }
        return {"kind": self.block, "items": items, **(ending or {})}

    def is_done(self, played: Mapping[str, bool]) -> bool:
        """Return whether the learner has played every sentence; `played` says whether each one held."""
        return all(item.id in played for item in self.items)

    @property
    def acts(self) -> list[Act]:
        """The sentences."""
        return [item.act for item in self.items]

    @property
    def setups(self) -> list[Setup]:
        """The run of each sentence."""
        return [item.setup for item in self.items]


@dataclass(frozen=True, slots=True)
class Answers(Sentences):
    """Sentences that answer one question."""

    ask: str

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace the question, too."""
        return replace(Sentences.translated(self, translate, key), ask=translate(f"{key}.ask", self.ask))

    def page(self) -> dict[str, Any]:
        """Return the question and the sentences, without what they lead to."""
        return {**Sentences.page(self), "ask": self.ask}


def _read_next(fields: Fields, earlier: list[Sentence], is_answer: bool) -> Sentence:
    """Read a sentence that may begin a point, or continue the previous sentence's run."""
    item = _read_stated(fields) if "table" in fields else read_sentence(fields)
    item = replace(item, heading=fields.optional_text("heading") or "")
    if item.table:
        return item
    earlier = [each for each in earlier if not each.table]
    if not fields.flag("continues", False):
        return replace(item, is_fresh_start=is_answer and bool(earlier))
    if not earlier:
        raise fields.error("continues", "the first sentence has no run to continue.")
    if item.setup.use or item.setup.settings:
        raise fields.error(
            "continues", "leave out `use` and `set`. To change a setting, use a `set` command."
        )
    # Replaying the earlier commands reaches the same moment, and lets a link open any sentence.
    previous = earlier[-1]
    played = (*previous.before, *previous.script)
    return replace(item, setup=previous.setup, before=(*played, *item.before), inherited=len(played))


def _read_stated(fields: Fields) -> Sentence:
    """Read a sentence that has a table instead of a run."""
    name, say, table = fields.identifier(), fields.text("say"), read_table(fields)
    return Sentence(
        name, say, Setup(), (script_line("wait 1ms"),), "true", "", (), fields.place.line,
        covers=fields.words("covers"), table=table,
    )  # fmt: skip


def read_sentence(fields: Fields) -> Sentence:
    """Read one sentence."""
    setup = Setup(*opening(fields))
    script = fields.commands("play")
    if not script:
        raise fields.error("play", "list the commands that play this sentence.")
    expect = fields.condition("expect")
    name, say = fields.identifier(), fields.text("say")
    number, counted = _read_values(fields, "number")
    measured, values = _read_values(fields, "measured")
    marks, picture = _read_marks(fields)
    return Sentence(
        name, say, setup, script, expect, measured, (*counted, *values), fields.place.line,
        before=fields.commands("before"), number=number, covers=fields.words("covers"), marks=marks,
        picture=picture, operation=fields.whole("operation", 1, 1000) if "operation" in fields else None,
    )  # fmt: skip


def read_measured(fields: Fields) -> dict[str, Any]:
    """Return a `Sentence`'s fields for what the run measured."""
    measured, values = _read_values(fields, "measured")
    return {"measured": measured, "values": values}


def _read_values(fields: Fields, name: str) -> tuple[str, tuple[str, ...]]:
    """Return a text with measured values in it, and their expressions."""
    if isinstance(fields.take(name), Fields):
        raise fields.error(name, 'put quotes around a text that starts with a brace: "{lost} writes".')
    written = fields.optional_text(name) or ""
    text = VALUE.sub(lambda found: f"{{{as_saved(found[1], check_expression)}}}", written)
    values = tuple(VALUE.findall(text))
    for value in values:
        fields.compiled(name, value, check_expression)
    return text, values


def _read_marks(fields: Fields) -> tuple[tuple[str, ...], str | None]:
    """Return the marks on the diagram, and the picture under it."""
    named = fields.words("marks")
    for name in named:
        if name not in (*MARKS, *PICTURES):
            raise fields.error("marks", f"{name!r} isn't one of {', '.join((*MARKS, *PICTURES))}.")
    pictures = [name for name in PICTURES if name in named]
    if len(pictures) > 1:
        raise fields.error("marks", f"there's room for one picture: choose {' or '.join(pictures)}.")
    marks = tuple(name for name in MARKS if name in named) if "marks" in fields else ("logs",)
    spoken = named_in([fields.text("say"), fields.optional_text("measured") or ""])
    marks += tuple(each for each in spoken if each in NAMED_BY_SENTENCE and each not in marks)
    return marks, next(iter(pictures), None)
