"""The `short_answer` and `hides` blocks of an interview question: sentences that a run proves."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Self, TypedDict

from server.language import compile_expression
from server.lessons.blocks.block import Block, Say
from server.lessons.blocks.scene import Setup, opening
from server.lessons.fields import Commands, Fields, as_saved

VALUE = re.compile(r"\{([^{}]+)\}")
"""A placeholder for a measured value."""


class Measured(TypedDict):
    """The last two fields that any `Sentence` needs."""

    measured: str
    values: tuple[str, ...]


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
    """The expressions in `measured`, in order."""
    line: int
    why: str | None = None
    """The conclusion. Only a `try` block has this and the next two fields."""
    solves: bool = False
    """True if this setting does what the block asks."""
    misconception: str | None = None


@dataclass(frozen=True, slots=True)
class Sentences(Block):
    """The short answer, or what it hides."""

    items: tuple[Sentence, ...]

    once_per = "step"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the sentences, each with the commands that prove it."""
        name = "points" if fields.called == "hides" else "sentences"
        return cls(fields.records(name, read_sentence, at_least=1))

    def spoken(self, say: Say, key: str) -> Self:
        """Replace each sentence, and what its run measured."""

        def spoken(item: Sentence) -> Sentence:
            own = f"sentence.{item.id}"
            why = None if item.why is None else say(f"{own}.why", item.why)
            measured = item.measured and say(f"{own}.measured", item.measured)
            return replace(item, say=say(own, item.say), measured=measured, why=why)

        return replace(self, items=tuple(map(spoken, self.items)))

    def page(self) -> dict[str, Any]:
        """Return the sentences with their commands as text."""
        items = [
            {
                "id": item.id,
                "say": item.say,
                "lines": [line.text for line in item.script],
                "expect": item.expect,
            }
            for item in self.items
        ]
        return {"kind": self.block, "items": items}

    def is_done(self, played: Mapping[str, bool]) -> bool:
        """Return whether the learner has played every sentence; `played` says whether each one held."""
        return all(item.id in played for item in self.items)

    @property
    def setups(self) -> list[Setup]:
        """The run of each sentence."""
        return [item.setup for item in self.items]


def read_sentence(fields: Fields) -> Sentence:
    """Read one sentence."""
    setup = Setup(*opening(fields))
    script = fields.commands("play")
    if not script:
        raise fields.error("play", "list the commands that play this sentence.")
    expect = fields.condition("expect")
    name, say = fields.identifier(), fields.text("say")
    return Sentence(name, say, setup, script, expect, line=fields.place.line, **read_measured(fields))


def read_measured(fields: Fields) -> Measured:
    """Read what the run measured, with the expressions in the text."""
    written = fields.optional_text("measured") or ""
    measured = VALUE.sub(lambda found: f"{{{as_saved(found[1], compile_expression)}}}", written)
    values = tuple(VALUE.findall(measured))
    for value in values:
        fields.compiled("measured", value, compile_expression)
    return {"measured": measured, "values": values}
