"""The expressions of a case: the usual ones, plus the names of its choices and of what it has measured."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from server.observers.language import Expression
from server.observers.language.evaluation import Part, Run
from server.observers.language.expressions import ExpressionReader, Name
from server.observers.language.vocabulary import CALLS, FACTS, Kind
from server.observers.language.words import LanguageError, Token
from server.teaching.lessons.cases.tally import TALLIED

RESERVED = frozenset(
    {*FACTS, *CALLS, *TALLIED, "none", "true", "false", "on", "off", "and", "or", "not", "in"}
)
"""Words that can't name a choice or a measurement."""


class CaseExpression(Expression):
    """An expression that needs `CaseFacts`. It has no memory, so all runs can share it."""

    __slots__ = ()


def compile_for_case(
    text: str, names: Mapping[str, Kind], *, is_condition: bool = False, has_run: bool = True
) -> CaseExpression:
    """Compile an expression. Without `has_run`, it may only use `names`. Raises `LanguageError`."""
    read = _NamesReader(text, names, has_run).read(is_condition)
    return CaseExpression(read.text, read.kind, (), read.run, read.weight)


class _NamesReader(ExpressionReader):
    def __init__(self, text: str, names: Mapping[str, Kind], has_run: bool) -> None:
        super().__init__(text)
        self._names = names
        self._has_run = has_run

    def _as_written(self, name: Name, beside: Kind | None) -> Part | None:
        word, at = name
        part = super()._as_written(name, beside)
        if part is None and word in self._names:
            return Part(self._names[word], _named(word), at, word)
        is_usual_fact = part is not None and word in FACTS and part.run is FACTS[word].read
        if word in TALLIED and (part is None or is_usual_fact):
            part = Part(TALLIED[word][0], _tallied(word), at, word)
        return part

    def _settled(self, part: Part | Name, beside: Kind | None = None) -> Part:
        settled = super()._settled(part, beside)
        if isinstance(part, Name) and not settled.literal and settled.source not in self._names:
            self._check_has_run(*part)
        return settled

    def _call(self, token: Token) -> Part:
        self._check_has_run(token.text, token.at)
        return super()._call(token)

    def _watch(self, token: Token) -> Part:
        says = f"{token.text}(…) doesn't work with a case's own names. Measure the value in a step instead."
        raise LanguageError(says, token.text, token.at)

    def _starters(self) -> tuple[str, ...]:
        return (*self._names, *TALLIED, *super()._starters())

    def _check_has_run(self, word: str, at: int) -> None:
        if not self._has_run:
            says = f"Nothing has run yet, so {word} isn't known. Use the choices: {', '.join(self._names)}."
            raise LanguageError(says, word, at)


def _named(name: str) -> Run:
    def read(facts: Any) -> Any:
        return facts.named.get(name)

    return read


def _tallied(name: str) -> Run:
    def read(facts: Any) -> Any:
        return TALLIED[name][1](facts.tally)

    return read
