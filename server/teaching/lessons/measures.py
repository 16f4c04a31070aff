"""Measures the right answers to questions in a live run, with one `Gauge` for each question."""

from __future__ import annotations

from copy import copy
from typing import Any

from server.observers.language import Expression, compile_condition, compile_expression
from server.observers.language.facts import Facts
from server.observers.language.vocabulary import NODE, TIME, TRUTH, Kind
from server.observers.schema.operations import Operation
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import duration, number
from server.teaching.lessons.blocks.questions import Excerpt, Option, Question
from server.teaching.lessons.clauses import WatchedCondition

Value = str | int | float | bool | list[str] | None
"""A measured value as JSON: a time in microseconds, an order as the ids of its options."""


class Gauge:
    """Measures the answer to one question, from when the gauge is created until `value` is called."""

    def __init__(self, question: Question, facts: Facts) -> None:
        assert question.measure is not None
        self.question = question
        self.measure = question.measure
        self.start_us = facts.now_us
        self._first_operation = len(facts.operations()) and int(facts.operations()[-1]["id"])
        self._expression = None if self.measure.form in ("lasted", "first", "answers", "order") else (
            compile_expression(self.measure.text)
        )  # fmt: skip
        is_condition = self.measure.form in ("lasted", "first")
        self._condition = WatchedCondition(self.measure.text) if is_condition else None
        self._at = WatchedCondition(self.measure.at) if self.measure.at else None
        self._orders = [(option, WatchedCondition(option.when)) for option in question.options if option.when]
        self._reached: list[tuple[int, Option]] = []
        self._taken = False
        self._value: Any = None
        self._values: list[Any] = []
        self._begin: Any = None
        self._last_us = facts.now_us
        self._was = False
        if self._expression is not None:
            self._expression.observe(facts)
            self._begin = self._answer(facts)
        self.observe(facts)

    def observe(self, facts: Facts) -> None:
        """Take in the current facts. Call it after every event."""
        if self._expression is not None:
            self._expression.observe(facts)
        match self.measure.form:
            case "probe" if self._at is not None:
                if self._at.observe(facts) and not self._taken:
                    self._taken, self._value = True, self._answer(facts)
            case "most" | "least":
                self._extreme(self._answer(facts))
            case "values":
                value = self._answer(facts)
                if value is not None and (not self._values or self._values[-1] != value):
                    self._values.append(value)
            case "lasted" | "first":
                self._watch_condition(facts)
            case "order":
                self._watch_order(facts)

    def value(self, facts: Facts) -> Value:
        """Return the value measured so far."""
        self.observe(facts)
        match self.measure.form:
            case "probe":
                return _plain(self._value if self._at is not None else self._answer(facts))
            case "change":
                end = self._answer(facts)
                return None if end is None or self._begin is None else _plain(end - self._begin)
            case "values":
                kind = self.measure.kind if self._expression is None else self._expression.kind
                return ", ".join(format_value(value, kind) for value in self._values)
            case "answers":
                return ", ".join(self._answers(facts))
            case "order":
                return [option.id for _, option in self._reached]
            case _:
                return _plain(self._value if self.measure.form != "lasted" else (self._value or 0))

    def result(self, facts: Facts) -> Value:
        """Return the value at the end of a run: `None` for an order that isn't clear."""
        value = self.value(facts)
        return None if self.measure.form == "order" and not self.is_clear() else value

    def _answer(self, facts: Facts) -> Any:
        assert self._expression is not None
        try:
            return self._expression.evaluate(facts)
        except CommandRefused:
            return None

    def _extreme(self, value: Any) -> None:
        if value is None:
            return
        choose = max if self.measure.form == "most" else min
        self._value = value if self._value is None else choose(self._value, value)

    def _watch_condition(self, facts: Facts) -> None:
        assert self._condition is not None
        if self.measure.form == "lasted" and self._was:
            self._value = (self._value or 0) + facts.now_us - self._last_us
        self._was, self._last_us = self._condition.observe(facts), facts.now_us
        if self.measure.form == "first" and self._was and self._value is None:
            self._value = facts.now_us - self.start_us

    def _watch_order(self, facts: Facts) -> None:
        known = [option for _, option in self._reached]
        for option, condition in self._orders:
            if condition.observe(facts) and option not in known:
                self._reached.append((facts.now_us, option))

    def is_clear(self) -> bool:
        """Return whether an order is clear: every option's condition came true, no two at the same time."""
        times = [at_us for at_us, _ in self._reached]
        return len(times) == len(self._orders) and len(set(times)) == len(times)

    def _answers(self, facts: Facts) -> list[str]:
        found = []
        for read in facts.reads():
            if int(read["id"]) > self._first_operation and read["returned_us"] is not None:
                found.append(read)
        found.sort(key=lambda read: (read["returned_us"], read["id"]))
        return [_returned(read) for read in found if self._is_asked(read, facts)]

    def _is_asked(self, read: Operation, facts: Facts) -> bool:
        text = f"count(reads.where(id == {read['id']} and ({self.measure.text}))) == 1"
        return compile_condition(text).holds(facts)


class ReplayWatch:
    """Finds the part of a run that an option wants replayed."""

    def __init__(self, replay: Excerpt) -> None:
        self._ends = [WatchedCondition(replay.start), WatchedCondition(replay.end)]
        self.found_us: list[int] = []
        """When the part begins and ends, as far as it has happened."""

    def snapshot(self) -> ReplayWatch:
        """Return a copy that keeps what has been found so far, and can't observe."""
        other = copy(self)
        other._ends, other.found_us = [], list(self.found_us)
        return other

    def observe(self, facts: Facts) -> None:
        """Take in the current facts."""
        while len(self.found_us) < 2 and self._ends[len(self.found_us)].observe(facts):
            self.found_us.append(facts.now_us)


def _returned(read: Operation) -> str:
    if read["outcome"] != "ok":
        return str(read["outcome"])
    return "none" if read["result"] is None else str(read["result"])


def _plain(value: Any) -> Value:
    """Convert a value to something that JSON can hold."""
    return value if value is None or isinstance(value, bool | int | float | str) else str(value)


def measured(expression: Expression, facts: Facts) -> str:
    """Return an expression's current value as text, or `none` if the run has no such thing."""
    try:
        value = expression.evaluate(facts)
    except CommandRefused:
        value = None
    return format_value(_plain(value), expression.kind)


def format_value(value: Value, kind: Kind) -> str:
    """Format a measured value for a person."""
    if value is None:
        return "none"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if kind is TIME and isinstance(value, int | float):
        return duration(value)
    if kind is NODE or kind is TRUTH or isinstance(value, str):
        return str(value)
    return number(value) if isinstance(value, int | float) else str(value)
