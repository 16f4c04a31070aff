"""Conditions on named values, such as `x >= 5 and x <= 14`.

Lessons use them to classify a measured `x`. They have the grammar of expressions but can't refer to a run,
so the same value always gives the same answer.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NoReturn, cast

from server.observers.language.evaluation import Part, Run
from server.observers.language.expressions import ExpressionReader, Name
from server.observers.language.facts import Facts
from server.observers.language.vocabulary import Kind
from server.observers.language.words import LanguageError, Token, shown
from server.simulator.cluster.commands import CommandRefused


@dataclass(frozen=True, slots=True)
class Match:
    """A compiled condition on named values."""

    text: str
    run: Run = field(compare=False, repr=False)
    names: Mapping[str, int] = field(compare=False, repr=False)
    """The slot of each name."""
    frame: list[Any] = field(compare=False, repr=False)

    def holds(self, **values: Any) -> bool:
        """Return whether the condition is true for these values."""
        for name, slot in self.names.items():
            self.frame[slot] = values.get(name)
        try:
            return self.run(cast(Facts, None)) is True
        except CommandRefused:  # A text was compared as a number and isn't one.
            return False


def compile_match(text: str, names: Mapping[str, Kind]) -> Match:
    """Compile a condition on the named values. Raises `LanguageError` and nothing else."""
    return MatchReader(text, names).read_match()


class MatchReader(ExpressionReader):
    """The parser for one condition on named values."""

    def __init__(self, text: str, names: Mapping[str, Kind]) -> None:
        super().__init__(text)
        self.slots = {name: self._new_slot() for name in names}
        self._variables = {name: (self.slots[name], kind) for name, kind in names.items()}

    def read_match(self) -> Match:
        """Return the compiled condition."""
        expression = self.read(is_condition=True)
        return Match(text=expression.text, run=expression.run, names=self.slots, frame=self._frame)

    def _resolved(self, name: Name, beside: Kind | None) -> Part | None:
        part = super()._resolved(name, beside)
        is_ours = part is not None and (part.literal or part.source in self._variables)
        return part if is_ours else None

    def _refuse(self, name: Name, beside: Kind | None) -> Part:
        if beside is not None and beside.choices:
            return super()._refuse(name, beside)
        self._not_a_fact(name.word, name.at)

    def _call(self, token: Token) -> Part:
        self._not_a_fact(token.text, token.at)

    def _not_a_fact(self, word: str, at: int) -> NoReturn:
        names = " and ".join(self._variables)
        says = f"You can't use {shown(word)} here. Compare {names} with a value, such as x == 2."
        raise LanguageError(says, word, at, tuple(self._variables))
