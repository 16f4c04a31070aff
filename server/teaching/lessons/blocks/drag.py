"""The `drag` block: one quantity on a slider, with a run for each of its values."""

from __future__ import annotations

import re
from copy import copy
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, NamedTuple, Self

from server.observers.language import compile_expression
from server.observers.language.vocabulary import NUMBER, TIME
from server.simulator.files.yaml_reader import as_written
from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import Act, ScreenPart, Wall
from server.teaching.lessons.blocks.focus import Focus
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.sentences import Answers, Sentence, read_measured
from server.teaching.lessons.fields import Fields, Place

if TYPE_CHECKING:
    from collections.abc import Mapping

    from server.teaching.lessons.records import Lesson, Step

X = "{x}"
VALUES_MAX = 16
"""As many as a phone has room for."""
TICK_CHARACTERS_MAX = 6
FEW_VALUES, FEW_TICK_CHARACTERS_MAX = 5, 12
"""A slider with at most this many values has room for longer names."""
COMMAND_OF = {"crash": "kill", "read": "read"}


class DragValue(NamedTuple):
    """One position of the slider."""

    x: str
    """Replaces `{x}` in commands, settings and conditions."""
    tick: str
    """Stands under the track, and replaces `{x}` in the label."""
    outcome: int
    """The place of its outcome in the block."""


class DragRange(NamedTuple):
    """An outcome that neighbouring values have in common."""

    text: str
    measured: str
    is_good: bool


@dataclass(frozen=True, slots=True)
class Drag(Answers):
    """A slider. It has one item for each value, so each is played and checked like a setting of a `try`."""

    values: tuple[DragValue, ...]
    outcomes: tuple[DragRange, ...]
    label: str
    why: str
    """The conclusion, shown once the learner has found the answer."""
    bars: str | None
    """The expression whose values are drawn as bars over the track."""
    bars_text: str
    handle: str | None = None
    """The event that's dragged in a space-time figure, `crash` or `read`; `None` to show the cluster."""
    titles: tuple[str, ...] = ()
    """One for each figure. With `versus`, there are two, and `items` has each value a second time."""
    answer: int = 0
    """The place of the value that answers the question."""

    paper = "question"
    pauses = True
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the question, and the commands and claims at each value."""
        ask, label, why = map(fields.text, ("ask", "label", "why"))
        if X not in label:
            raise fields.error("label", 'put {x} where the value goes, such as "A timeout of {x} s".')
        settings = fields.mapping("set")
        if X not in repr([fields.words("do"), settings and settings.values]):
            raise fields.error("do", "put {x} where the dragged value goes, here or in `set`.")
        if not fields.words("do"):
            raise fields.error("do", "list the commands that are played at each value.")
        bars, bars_text = _read_bars(fields)
        values, outcomes, items = list[DragValue](), list[DragRange](), list[Sentence]()
        claims = list[str]()
        count = sum(len(each.items("at")) for each in fields.mappings("outcomes"))
        tick_max = FEW_TICK_CHARACTERS_MAX if count <= FEW_VALUES else TICK_CHARACTERS_MAX
        for place, outcome in enumerate(fields.mappings("outcomes")):
            for x, tick in _read_values(outcome, tick_max):
                name = "-".join([step[:40], "at", *re.findall(r"[a-z0-9]+", tick.lower())])
                if len(values) == VALUES_MAX:
                    raise outcome.error("at", f"a slider has room for {VALUES_MAX} values.")
                if any(item.id == name for item in items):
                    raise outcome.error("at", f"the value {tick} is listed twice.")
                values.append(DragValue(x, tick, place))
                item = _read_item(name, label.replace(X, tick), _with(x, fields), _with(x, outcome))
                items.append(replace(item, values=(*item.values, bars)) if bars else item)
            text, measured = outcome.text("text"), outcome.text("measured")
            outcomes.append(DragRange(text, measured, outcome.flag("good", False)))
            claim = outcome.condition("versus") if "versus" in outcome and "versus" in fields else ""
            claims += [claim] * (len(values) - len(claims))
            outcome.end()
        if len(outcomes) < 2:
            raise fields.error("outcomes", "list at least two, each with the values `at` which it happens.")
        handle = fields.choice("handle", ("crash", "read"), "crash") if "handle" in fields else None
        titles = [fields.optional_text("title") or ""] if handle else []
        if handle and not any(line.text.startswith(COMMAND_OF[handle]) for line in items[0].script):
            raise fields.error("handle", f"there's no {handle} to drag: add `{COMMAND_OF[handle]}` to `do`.")
        if (versus := fields.mapping("versus")) is not None:
            if handle is None:
                raise fields.error("versus", "only space-time figures can be compared: add a `handle`.")
            titles.append(versus.text("title"))
            items += _read_versus(versus, items, claims)
        texts = label, why, bars, bars_text
        ticks = tuple(value.tick for value in values)
        answer = ticks.index(fields.choice("answer", ticks, ticks[_usual_answer(values, outcomes, handle)]))
        return cls(tuple(items), ask, tuple(values), tuple(outcomes), *texts, handle, tuple(titles), answer)

    def linked(self, lesson: Lesson, step: Step) -> Block:
        """Start each value's run from the step's scene. Refuse blocks that also need the picture."""
        for block in step.blocks:
            place = Place(lesson.file, block.line)
            if block is not self and (block.acts or isinstance(block, Question)):
                says = "a drag block takes over the picture, so move this block to another step."
                raise place.error(says, block.block)
            if isinstance(block, Focus) and any(each.startswith("chart:") for each in block.targets):
                raise place.error("a chart can't follow a slider. Give the drag block `bars`.", "focus")
        scene = lesson.plan[step.id].start
        setups = (replace(scene, settings=scene.settings | item.setup.settings) for item in self.items)
        items = (replace(item, setup=setup) for item, setup in zip(self.items, setups, strict=True))
        return replace(self, items=tuple(items))

    def slides(self, wall: Wall) -> None:
        """Ask, then move the slider with the clicker."""
        wall.drag(self)

    def screen(self) -> list[ScreenPart]:
        """Take a screen that needs nothing done."""
        return [ScreenPart("activity", "Try it", ["drag"])]

    def is_done(self, played: Mapping[str, bool]) -> bool:
        """Return False, whatever was played: the step is finished when the page reports a drag."""
        return False

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace each text once, however many values it's used for."""
        ask, label = translate(f"{key}.ask", self.ask), translate(f"{key}.label", self.label)
        bars_text = self.bars_text and translate(f"{key}.bars", self.bars_text)
        outcomes = tuple(
            each._replace(
                text=translate(f"{key}.outcome.{number}.text", each.text),
                measured=translate(f"{key}.outcome.{number}.measured", each.measured),
            )
            for number, each in enumerate(self.outcomes, 1)
        )
        items = tuple(
            replace(item, say=label.replace(X, tick), measured=outcomes[outcome].measured.replace(X, x))
            for item, (x, tick, outcome) in zip(self.items, self.values, strict=False)
        )
        items += self.items[len(items) :]
        titles = tuple(
            each and translate(f"{key}.title.{at}", each) for at, each in enumerate(self.titles, 1)
        )
        texts = {"ask": ask, "label": label, "bars_text": bars_text, "why": translate(f"{key}.why", self.why)}
        return replace(self, items=items, outcomes=outcomes, titles=titles, **texts)  # type: ignore[arg-type]

    def page(self) -> dict[str, Any]:
        """Return the question and the values, without what they lead to."""
        items = [{"id": item.id, "label": item.say} for item in self.items[: len(self.values)]]
        return {"kind": self.block, "ask": self.ask, "items": items, "handle": self.handle}

    @property
    def acts(self) -> list[Act]:
        """The run of each value."""
        return [replace(item.act, is_brief=True) for item in self.items]


def _usual_answer(values: list[DragValue], outcomes: list[DragRange], handle: str | None) -> int:
    """Return the place at which a bad outcome first turns good, or else at which the last outcome begins.

    A crash is dragged to find the harm that it does, so its answer is the first bad value."""
    good = [outcomes[value.outcome].is_good for value in values]
    if handle == "crash" and not all(good):
        return good.index(False)
    cured = (place for place in range(1, len(values)) if good[place] and not good[place - 1])
    return next(cured, [value.outcome for value in values].index(len(outcomes) - 1))


def _read_versus(versus: Fields, items: list[Sentence], claims: list[str]) -> list[Sentence]:
    """Return the same runs under other settings. Each has the common claim, and its outcome's own."""
    settings, expect = versus.settings(), versus.condition("expect")
    versus.end()
    return [
        Sentence(
            f"{item.id}-versus", item.say, Setup(settings=item.setup.settings | settings), item.script,
            f"({expect}) and ({claim})" if claim else expect, "{lost} lost.", ("lost",), versus.place.line,
        )
        for item, claim in zip(items, claims, strict=True)
    ]  # fmt: skip


def _read_bars(fields: Fields) -> tuple[str | None, str]:
    bars = fields.mapping("bars")
    if bars is None:
        return None, ""
    text, expression = bars.text("text"), bars.compiled("of", bars.text("of"), compile_expression)
    if expression.kind not in (NUMBER, TIME):
        raise bars.error("of", "a bar needs a number or a time, such as lost or op(1).latency.")
    bars.end()
    return expression.text, text


def _read_values(outcome: Fields, tick_max: int) -> list[tuple[str, str]]:
    """Return the values in `at`, each with its tick."""
    values, listed = [], outcome.items("at")
    outcome.take("expect")  # It's read for each value.
    for number, each in enumerate(listed):
        if isinstance(each, Fields):
            each.called = f"{outcome.called}.at[{number + 1}]"
            x, tick = each.text("x"), each.text("text")
            each.end()
        else:
            x = tick = as_written(listed, number)
        if not isinstance(tick, str) or not 0 < len(tick) <= tick_max:
            says = f"value {number + 1} needs a short name, of up to {tick_max} characters"
            raise outcome.error("at", f"{says}: write it as {{ x: …, text: … }}.")
        values.append((x, tick))
    if not values:
        raise outcome.error("at", "list the values that have this outcome, such as [1, 2, 3].")
    return values


def _read_item(name: str, say: str, block: Fields, outcome: Fields) -> Sentence:
    setup, script, expect = (
        Setup(settings=block.settings()),
        block.commands("do"),
        outcome.condition("expect"),
    )
    return Sentence(name, say, setup, script, expect, line=outcome.place.line, **read_measured(outcome))


def _with(x: str, value: Any) -> Any:
    """Return a copy of some YAML with `x` for each `{x}`. It keeps its lines, for errors."""
    if isinstance(value, str):
        return value.replace(X, x)
    value = copy(value)
    if isinstance(value, Fields):
        value.values = {name: _with(x, each) for name, each in value.values.items() if name != "outcomes"}
    elif isinstance(value, list):
        value[:] = [_with(x, each) for each in value]
    return value
