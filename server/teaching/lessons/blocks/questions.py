"""The `predict`, `observe` and `quiz` blocks."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, NamedTuple, Self

from server.observers.language import Match, compile_match
from server.observers.language.vocabulary import NUMBER, TEXT, TIME, Kind
from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import ScreenPart, Wall
from server.teaching.lessons.blocks.scene import Setup, opening
from server.teaching.lessons.fields import (
    IDENTIFIER,
    Fields,
    Place,
    as_saved,
    check_condition,
    check_expression,
)

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step

CHOICES = ("one", "many", "number", "order")
MEASURE_FORMS = ("probe", "change", "most", "least", "lasted", "first", "values", "answers")
PROOF = re.compile(
    r"(node|lane):[A-Z]|client:[1-9]\d?|log:[A-Z]:[1-9]\d{0,5}(-[1-9]\d{0,5})?|shard:(\d|1[01])|lost|chart"
    r"|index"
)
"""A place on the diagram: a node, the lane it speaks on, a client, entries of a log, a shard, the lost
writes, the search index, or the chart below it."""
UNITS = {"ms": 1_000, "s": 1_000_000}
"""Microseconds in each unit that a learner can answer in."""


@dataclass(frozen=True, slots=True)
class Measure:
    """How the answer to a question is measured in the learner's own run."""

    stage: str
    """The experiment or task during which it's measured: `run:<id>` or `do:<step>`."""
    form: str
    text: str
    kind: Kind
    at: str | None = None
    """For `probe` only: take the value when this first holds."""
    versus: str | None = None
    """The stage whose value is `y`."""
    means: str | None = None
    """A sentence about the measured value, with the placeholders `{x}` and `{y}`, if the options need one."""

    @property
    def sentence(self) -> str:
        """`means`, sure to show the value. In the first release, it was a label that came after the value."""
        if self.means is None or "{x}" in self.means or self.form == "order":
            return self.means or ""
        return f"Measured: {'{x} against {y}' if self.versus else '{x}'}. {self.means}"


@dataclass(frozen=True, slots=True)
class Show:
    """The run that refutes a wrong answer."""

    setup: Setup
    is_from_step: bool
    """True if it begins like the question's step instead of with its own setup."""
    is_scene: bool = False
    """True if it plays a scene's own script from the beginning."""


class Excerpt(NamedTuple):
    """The part of the measured run that refutes a wrong answer, from one condition to another."""

    start: str
    end: str


@dataclass(frozen=True, slots=True)
class Option:
    """One option of a question."""

    id: str
    text: str
    match: Match | None
    when: str | None
    misconception: str | None
    why: str | None
    show: Show | None
    replay: Excerpt | None
    line: int


@dataclass(frozen=True, slots=True)
class Slip:
    """A typical wrong number and the misconception behind it."""

    id: str
    match: Match
    misconception: str
    why: str
    line: int


@dataclass(frozen=True, slots=True)
class Tolerance:
    """How far an answer may be from the measured number."""

    amount: float
    is_percent: bool

    def covers(self, answer: float, truth: float) -> bool:
        """Return whether an answer is close enough."""
        reach = abs(truth) * self.amount / 100 if self.is_percent else self.amount
        return abs(answer - truth) <= reach


@dataclass(frozen=True, slots=True)
class Question(Block):
    """A question that a run answers or, in a quiz, the author."""

    id: str
    choice: str
    """one, many, number or order."""
    ask: str
    options: tuple[Option, ...]
    measure: Measure | None
    answer: str | None
    """A quiz's right option."""
    explain_after: bool
    unit: str | None
    tolerance: Tolerance
    match: Match | None
    slips: tuple[Slip, ...]
    proof: str | None
    """The place on the diagram that shows what happened, such as `log:B:6` for an entry."""
    premise: str | None = None
    """The facts that stay with it on the wall and on phones; `None` for the text above it."""
    is_new: bool = False
    """True if its author says that the model answer above it doesn't answer it."""

    paper = "question"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read a question."""
        name = fields.identifier("id", step if number == 1 else f"{step}-{number}")
        ask = fields.text("ask")
        choice = fields.choice("kind", CHOICES, "one")
        measure = read_measure(fields) if fields.called != "quiz" or "measure" in fields else None
        if measure is None and choice != "one":
            raise fields.error("kind", "a quiz without `measure` has one right option: leave `kind` out.")
        kinds = match_kinds(measure)
        options = fields.records("options", lambda each: read_option(each, choice, kinds))
        check_options(fields, choice, options)
        answer = fields.identifier("answer") if measure is None else None
        if answer is not None and answer not in [option.id for option in options]:
            raise fields.error("answer", f"there is no option {answer!r}.")
        explain_after = fields.flag("explain_after", True)
        unit = read_unit(fields, measure)
        match = read_match(fields, kinds) if choice == "number" else None
        if choice == "number" and match is None:
            raise fields.error("match", "a number needs a `match` that tests the measured x, such as x > 0.")
        slips = fields.records("slips", lambda each: read_slip(each, kinds))
        return cls(
            name, choice, ask, options, measure, answer, explain_after, unit, read_tolerance(fields), match,
            slips, read_proof(fields), fields.optional_text("premise"), fields.flag("new", False),
        )  # fmt: skip

    def slides(self, wall: Wall) -> None:
        """Ask the hall."""
        wall.ask(self)

    def screen(self) -> list[ScreenPart]:
        """Wait for an answer: in a quiz, for the right one."""
        if self.block == "quiz":
            return [ScreenPart("quiz", "Quiz", [self.id], {"kind": "right", "ids": [self.id]})]
        return [ScreenPart("activity", "Predict", [self.id], {"kind": "answer", "ids": [self.id]})]

    @property
    def is_about_cluster(self) -> bool:  # type: ignore[override]
        """False for a quiz."""
        return self.block != "quiz"

    @property
    def is_prediction(self) -> bool:
        """True if it must be answered before its run."""
        return self.block == "predict"

    @property
    def is_observation(self) -> bool:
        """True if it can only be answered after its run."""
        return self.block == "observe"

    @property
    def stages(self) -> list[str]:
        """The stages in which it's measured."""
        return [each for each in (self.measure.stage, self.measure.versus) if each] if self.measure else []

    def linked(self, lesson: Lesson, step: Step) -> Block:
        """Fill in the stage in which it's measured."""
        if self.measure is None:
            return self
        stages = [f"run:{run.id}" for each in lesson.steps for run in each.experiments]
        stages += [f"do:{each.id}" for each in lesson.steps if each.task]
        stage = self.measure.stage or self._nearest_stage(lesson, step)
        missing = sorted({stage, self.measure.versus or stage} - {*stages})
        if missing:
            says = f"there is no {missing[0].replace(':', ' block ') or 'run block'} to measure in."
            raise Place(lesson.file, self.line).error(says, f"{self.block}.measure")
        return replace(self, measure=replace(self.measure, stage=stage))

    def _nearest_stage(self, lesson: Lesson, step: Step) -> str:
        """Return the nearest experiment: in the same step if possible, and after it for a prediction."""
        place = lesson.steps.index(step)
        after = [run for run in step.experiments if run.line > self.line]
        before = [run for run in reversed(step.experiments) if run.line < self.line]
        later = [run for each in lesson.steps[place + 1 :] for run in each.experiments]
        earlier = [run for each in reversed(lesson.steps[:place]) for run in reversed(each.experiments)]
        runs = after + before + later + earlier if self.is_prediction else before + after + earlier + later
        return f"run:{runs[0].id}" if runs else ""

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the question's texts, and those of its options and slips."""
        own = f"question.{self.id}"

        def option(each: Option) -> Option:
            text = translate(f"{own}.{each.id}.text", each.text)
            why = None if each.why is None else translate(f"{own}.{each.id}.why", each.why)
            return replace(each, text=text, why=why)

        def slip(each: Slip) -> Slip:
            return replace(each, why=translate(f"{own}.slip.{each.id}.why", each.why))

        measure = self.measure
        if measure is not None and measure.means is not None:
            measure = replace(measure, means=translate(f"{own}.means", measure.means))
        return replace(
            self,
            ask=translate(f"{own}.ask", self.ask),
            premise=self.premise and translate(f"{own}.premise", self.premise),
            measure=measure,
            options=tuple(map(option, self.options)),
            slips=tuple(map(slip, self.slips)),
        )

    def page(self) -> dict[str, Any]:
        """Return the question without its answer."""
        stage = self.measure.stage if self.measure is not None else ""
        return {
            "kind": self.block,
            "id": self.id,
            "ask": self.ask,
            "choice": self.choice,
            "options": [{"id": option.id, "text": option.text} for option in self.options],
            "unit": self.unit,
            "run": stage.removeprefix("run:") if stage.startswith("run:") else None,
        }

    @property
    def setups(self) -> list[Setup]:
        """The runs that refute its wrong options."""
        return [option.show.setup for option in self.options if option.show is not None]

    @property
    def misconceptions(self) -> list[tuple[str, int]]:
        """The misconceptions behind its wrong answers."""
        answers: list[Option | Slip] = [*self.options, *self.slips]
        return [(each.misconception, each.line) for each in answers if each.misconception]

    def option(self, name: str) -> Option | None:
        """Return the option with this id, or `None`."""
        return next((each for each in self.options if each.id == name), None)


def read_measure(fields: Fields) -> Measure:
    """Read how an answer is measured. `Question.linked` fills in the stage if it's missing."""
    own = fields.mapping("measure")
    if own is None:
        raise fields.error("measure", "say what the run measures, such as { probe: lost }.")
    forms = [form for form in MEASURE_FORMS if form in own]
    is_order = fields.take("kind") == "order"
    if is_order and forms:
        raise own.error(forms[0], "an order is measured by its options' `when`: leave this out.")
    if not is_order and len(forms) != 1:
        raise own.error(None, f"use exactly one of {', '.join(MEASURE_FORMS)}.")
    form = "order" if is_order else forms[0]
    kind, text = (TEXT, "") if is_order else _measured(own, form)
    if "run" in own and "do" in own:
        raise own.error("do", "measure the answer in a `run` or in a `do`, not in both.")
    stage = f"run:{own.identifier('run')}" if "run" in own else ""
    stage = f"do:{own.identifier('do')}" if "do" in own else stage
    at = own.condition("at") if "at" in own else None
    if at is not None and form != "probe":
        raise own.error("at", "`at` works only with `probe`.")
    versus = f"run:{own.identifier('versus')}" if "versus" in own else None
    means = own.optional_text("means")
    own.end()
    return Measure(stage, form, text, kind, at, versus, means)


def _measured(own: Fields, form: str) -> tuple[Kind, str]:
    """Return the kind of x and the text of its expression."""
    if form in ("lasted", "first"):
        return TIME, own.condition(form)
    text = own.text(form)
    if form == "answers":
        before, after = "count(reads.where(", ")) == 1"
        condition = as_saved(before + text + after, check_condition)
        own.compiled(form, condition, check_condition)
        return TEXT, condition[len(before) : -len(after)]
    text = as_saved(text, check_expression)
    kind = own.compiled(form, text, check_expression).kind
    if form in ("change", "most", "least") and kind not in (NUMBER, TIME):
        raise own.error(form, f"{text!r} is {kind.says}; use a number or a time.")
    return TEXT if form == "values" else kind, text


def match_kinds(measure: Measure | None) -> dict[str, Kind]:
    """Return the kinds of x and y."""
    if measure is None:
        return {}
    return {"x": measure.kind, "y": measure.kind} if measure.versus else {"x": measure.kind}


def read_match(fields: Fields, kinds: dict[str, Kind]) -> Match | None:
    """Read a condition about the measured x, or return `None` if it's missing."""
    text = fields.optional_text("match")
    return None if text is None else fields.compiled("match", text, lambda text: compile_match(text, kinds))


def read_option(fields: Fields, choice: str, kinds: dict[str, Kind]) -> Option:
    """Read one option of a question."""
    match = None
    if kinds and choice != "order":
        match = read_match(fields, kinds)
        if match is None:
            raise fields.error("match", "an option of a measured question needs a `match`, such as x == 0.")
    when = fields.condition("when") if choice == "order" else None
    return Option(
        fields.identifier(), fields.text("text"), match, when, fields.misconception(),
        fields.optional_text("why"), read_show(fields), read_replay(fields), fields.place.line,
    )  # fmt: skip


def check_options(fields: Fields, choice: str, options: tuple[Option, ...]) -> None:
    """Refuse options for a number, and fewer than two for anything else."""
    if choice == "number" and options:
        raise fields.error(
            "options", "a number has no options. List the wrong numbers you expect as `slips`."
        )
    if choice != "number" and len(options) < 2:
        raise fields.error("options", "a question needs at least two options.")
    fields.unique("options", [option.id for option in options])


def read_show(fields: Fields) -> Show | None:
    """Read the run that refutes a wrong option, or return `None`."""
    value = fields.take("show")
    if value is None:
        return None
    if isinstance(value, str) and IDENTIFIER.fullmatch(value):
        return Show(Setup(value), False, True)
    if isinstance(value, list):
        return Show(Setup(script=fields.commands("show")), True)
    own = fields.mapping("show") if isinstance(value, Fields) else None
    if own is None:
        raise fields.error(
            "show", "write a scene's id, a list of commands, or a mapping of `use`, `set` and `do`."
        )
    setup = Setup(*opening(own), script=own.commands("do"))
    own.end()
    return Show(setup, False)


def read_replay(fields: Fields) -> Excerpt | None:
    """Read which part of the measured run refutes a wrong option, or return `None`."""
    own = fields.mapping("replay")
    if own is None:
        return None
    replay = Excerpt(own.condition("from"), own.condition("until"))
    own.end()
    return replay


def read_proof(fields: Fields) -> str | None:
    """Read the place on the diagram that shows what happened, or return `None`."""
    text = fields.optional_text("proof")
    if text is not None and not PROOF.fullmatch(text):
        says = f"{text!r} isn't a place on the diagram, such as node:B, lane:A, client:1, log:B:6 or lost."
        raise fields.error("proof", says)
    return text


def read_unit(fields: Fields, measure: Measure | None) -> str | None:
    """Read the unit in which a number is answered."""
    unit = fields.optional_text("unit")
    if measure is not None and fields.take("kind") == "number":
        if measure.kind not in (NUMBER, TIME):
            raise fields.error("measure", f"the measured value is {measure.kind.says}, not a number.")
        if measure.kind is TIME and unit not in UNITS:
            raise fields.error("unit", "the answer is a time: use ms or s.")
    return unit


def read_tolerance(fields: Fields) -> Tolerance:
    """Read how close a number must be: `2` or `20%`."""
    text = fields.text("tolerance", "0")
    number = text.removesuffix("%")
    try:
        amount = float(number)
    except ValueError:
        raise fields.error("tolerance", f"{text!r} isn't a number such as 2 or 20%.") from None
    if not 0 <= amount < 1e9:
        raise fields.error("tolerance", f"{text!r} is out of range.")
    return Tolerance(amount, text.endswith("%"))


def read_slip(fields: Fields, kinds: dict[str, Kind]) -> Slip:
    """Read a typical wrong number with the misconception behind it."""
    match = read_match(fields, {"x": kinds.get("x", NUMBER)})
    misconception = fields.misconception()
    if match is None or misconception is None:
        raise fields.error(None, "a slip needs a `match` for the number x, and a `mis`.")
    return Slip(fields.identifier(), match, misconception, fields.text("why"), fields.place.line)
