"""Evaluation of expressions: the closures they're made of, and the memory of `ever`, `always` and `held`.

The parser (`expressions.py`) resolves names and kinds; the code here runs after every event.
A value that doesn't exist yet is `None`. It equals only `none`, it's neither less nor greater than anything,
and arithmetic with it gives `None`. So waiting for something that hasn't started is no error.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Any, NamedTuple

from server.observers.language.facts import Facts
from server.observers.language.typography import text_of
from server.observers.language.vocabulary import (
    FIELDS,
    LINK,
    LOG,
    NODE,
    NODES,
    NONE,
    NUMBER,
    OPERATION,
    OPERATIONS,
    STORE,
    TEXT,
    TIME,
    Kind,
)
from server.observers.language.words import (
    DIGITS_MAX,
    LanguageError,
    Token,
    print_time,
    read_time,
    shown,
    suggestion,
)
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.quoting import quoted
from server.simulator.cluster.settings import LIMITS

VALUES_SHOWN = 8
"""The most values that explain a failed condition."""
_UNPRINTABLE = (LINK, LOG, NODES, OPERATION, OPERATIONS, STORE)

Run = Callable[[Facts], Any]
"""A compiled piece of an expression."""


class Part(NamedTuple):
    """A parsed piece of an expression."""

    kind: Kind
    run: Run
    at: int
    """Its offset in the text."""
    source: str
    """Its text, for error messages."""
    literal: bool = False
    """True for a literal. A number's `source` is then its text form."""


class Watch:
    """An `ever`, `always` or `held` part, which remembers what was true earlier."""

    def __init__(self, name: str, condition: Run, duration_us: int = 0) -> None:
        self.name = name
        self.condition = condition
        self.duration_us = duration_us
        self.reset()

    def reset(self) -> None:
        """Forget everything, as if the run started now."""
        self.latched = self.name == "always"
        self.since_us: int | None = None

    def observe(self, facts: Facts) -> None:
        """Take note of the current state. Call it after every event."""
        try:
            self.value(facts)
        except CommandRefused:
            # It names something that doesn't exist yet, so this moment doesn't count.
            self.since_us = None

    def value(self, facts: Facts) -> bool:
        """Return whether it's true now, given what was true earlier."""
        if self.name == "ever":
            self.latched = self.latched or bool(self.condition(facts))
        elif self.name == "always":
            self.latched = self.latched and bool(self.condition(facts))
        else:
            return self._has_held(facts)
        return self.latched

    def _has_held(self, facts: Facts) -> bool:
        if not self.condition(facts):
            self.since_us = None
            return False
        if self.since_us is None:
            self.since_us = facts.now_us
        return facts.now_us - self.since_us >= self.duration_us


@dataclass(frozen=True, slots=True)
class Expression:
    """A compiled expression, to be evaluated as often as you like."""

    text: str
    """The text with white space normalised. Expressions with the same text are equal."""
    kind: Kind = field(compare=False, repr=False)
    watched: tuple[Watch, ...] = field(compare=False, repr=False)
    """The parts that must see every event, innermost first."""
    run: Run = field(compare=False, repr=False)
    weight: int = field(default=1, compare=False, repr=False)
    """A rough upper limit for one evaluation, in microseconds."""
    operands: tuple[Part, ...] = field(default=(), compare=False, repr=False)
    """The facts that it reads, except inside `ever`, `always`, `held` and conditions on a list's items."""

    def evaluate(self, facts: Facts) -> Any:
        """Return the value now: `bool`, `int`, `float`, text, a node's letter, a list of letters or `None`.

        Raises `CommandRefused` if it names something this run doesn't have.
        """
        value = self.run(facts)
        if isinstance(value, Fraction):
            return value.numerator if value.denominator == 1 else float(value)
        return value

    def holds(self, facts: Facts) -> bool:
        """Return whether it's true now; False if it names something that doesn't exist yet."""
        try:
            return self.run(facts) is True
        except CommandRefused:
            return False

    def actual_values(self, facts: Facts) -> str:
        """Return what the operands are now, to explain a failure: `lost is 0.` It may be empty."""
        parts = {part.source: part for part in self.operands if part.kind not in _UNPRINTABLE}
        said = []
        for source, part in list(parts.items())[:VALUES_SHOWN]:
            try:
                said.append(f"{source} is {_printed(part.kind, part.run(facts))}.")
            except CommandRefused as problem:
                said.append(str(problem))
        return " ".join(dict.fromkeys(said))

    def observe(self, facts: Facts) -> None:
        """Let `ever`, `always` and `held` see the current state. Call it after every event."""
        for watch in self.watched:
            watch.observe(facts)

    def reset(self) -> None:
        """Make `ever`, `always` and `held` forget the past."""
        for watch in self.watched:
            watch.reset()


def _printed(kind: Kind, value: Any) -> str:
    """Return a value as an expression would write it."""
    if value is None or isinstance(value, bool):
        return str(value).lower()
    if kind is TIME:
        return print_time(round(value))
    if kind is NUMBER:
        return f"{float(value):.12g}"
    return quoted(str(value)) if kind is TEXT else str(value)


# --- closures ------------------------------------------------------------------------------------


def constant(value: Any) -> Run:
    """Return a closure that always gives this value."""
    return lambda facts: value


def every(runs: tuple[Run, ...]) -> Run:
    """Return `and`: evaluates from the left and stops at the first false part."""

    def run(facts: Facts) -> bool:
        for part in runs:  # noqa: SIM110 - asked after every event; a loop costs half of all(…)
            if not part(facts):
                return False
        return True

    return run


def some(runs: tuple[Run, ...]) -> Run:
    """Return `or`: evaluates from the left and stops at the first true part."""

    def run(facts: Facts) -> bool:
        for part in runs:  # noqa: SIM110 - as above
            if part(facts):
                return True
        return False

    return run


def negation(condition: Run) -> Run:
    """Return `not`. A value that doesn't exist yet counts as false."""
    return lambda facts: not condition(facts)


def application(read: Callable[..., Any], arguments: tuple[Run, ...]) -> Run:
    """Return a call of a fact with arguments; the result is `None` if any argument is."""

    def run(facts: Facts) -> Any:
        values = [argument(facts) for argument in arguments]
        return None if None in values else read(facts, *values)

    return run


def dotted_run(owner: Run, read: Callable[[Facts, Any], Any]) -> Run:
    """Return the access to a field; the result is `None` if the owner is."""

    def run(facts: Facts) -> Any:
        record = owner(facts)
        return None if record is None else read(facts, record)

    return run


def loop(frame: list[Any], slot: int, group: Run, body: Run, is_all: bool) -> Run:
    """Return `all` or `any`: evaluates `body` with each item in the variable's slot."""

    def run(facts: Facts) -> bool:
        for item in group(facts):
            frame[slot] = item
            if bool(body(facts)) is not is_all:
                return not is_all
        return is_all

    return run


def selection(frame: list[Any], slot: int, group: Run, body: Run) -> Run:
    """Return `where`: the items for which `body` is true."""

    def run(facts: Facts) -> list[Any]:
        found = []
        for item in group(facts):
            frame[slot] = item
            if body(facts):
                found.append(item)
        return found

    return run


# --- arithmetic ----------------------------------------------------------------------------------


def _divided(one: Any, other: Any) -> Any:
    return Fraction(one) / other if other else None


_ARITHMETIC: dict[str, Callable[[Any, Any], Any]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "/": _divided,
}  # fmt: skip
_ARITHMETIC_KINDS: dict[tuple[Kind, str, Kind], Kind] = {
    (NUMBER, "+", NUMBER): NUMBER, (NUMBER, "-", NUMBER): NUMBER, (NUMBER, "*", NUMBER): NUMBER,
    (NUMBER, "/", NUMBER): NUMBER, (TIME, "+", TIME): TIME, (TIME, "-", TIME): TIME,
    (TIME, "*", NUMBER): TIME, (NUMBER, "*", TIME): TIME, (TIME, "/", NUMBER): TIME,
    (TIME, "/", TIME): NUMBER,
}  # fmt: skip


def arithmetic_kind(one: Kind, sign: str, other: Kind) -> Kind | None:
    """Return the kind of a calculation's result, or None if the two can't be combined."""
    return _ARITHMETIC_KINDS.get((one, sign, other))


def calculation(first: Run, steps: tuple[tuple[str, Run], ...]) -> Run:
    """Return a chain of `+ -` or `* /`, evaluated from the left. Division by zero gives `None`."""
    pairs = tuple((_ARITHMETIC[sign], run) for sign, run in steps)

    def run(facts: Facts) -> Any:
        total = first(facts)
        for apply, part in pairs:
            value = part(facts)
            if total is None or value is None:
                return None
            total = apply(total, value)
        return total

    return run


# --- comparison ----------------------------------------------------------------------------------

EQUALITIES: dict[str, bool] = {"==": True, "!=": False}
ORDERS: dict[str, Callable[[Any, Any], bool]] = {
    "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge,
}  # fmt: skip
COMPARISONS = (*EQUALITIES, *ORDERS)
_NUMBER = re.compile(r"-?\d+(\.\d+)?", re.ASCII)


def comparison(left: Part, sign: str, right: Part) -> Run | None:
    """Return a closure that compares two parts, or None if their kinds can't be compared."""
    if sign in EQUALITIES:
        return _equality(left, right, EQUALITIES[sign])
    kinds = {left.kind, right.kind}
    if kinds in ({NUMBER}, {TIME}):
        return _order(left.run, right.run, ORDERS[sign])
    if kinds <= {TEXT, NUMBER}:
        return _order(_as_number(left.run), _as_number(right.run), ORDERS[sign])
    return None


def _equality(left: Part, right: Part, wanted: bool) -> Run | None:
    one, other = left.run, right.run
    if left.kind is LOG and right.kind is LOG:
        return lambda facts: facts.same_log(one(facts), other(facts)) is wanted
    if left.kind is STORE and right.kind is STORE:
        return lambda facts: facts.same_store(one(facts), other(facts)) is wanted
    if {left.kind, right.kind} == {TEXT, NUMBER}:
        one, other = _text_form(left), _text_form(right)
    elif not _may_be_equal(left, right):
        return None
    if wanted:
        return lambda facts: bool(one(facts) == other(facts))
    return lambda facts: bool(one(facts) != other(facts))


def _may_be_equal(left: Part, right: Part) -> bool:
    if left.kind is right.kind or NONE in (left.kind, right.kind):
        return True
    for word, other in ((left, right), (right, left)):
        if word.kind.choices and other.kind in (TEXT, NODE):
            # A quoted word that isn't one of the choices is a mistake worth reporting.
            return not other.literal or other.source in word.kind.choices
    return False


def _order(one: Run, other: Run, test: Callable[[Any, Any], bool]) -> Run:
    def run(facts: Facts) -> bool:
        left, right = one(facts), other(facts)
        return left is not None and right is not None and test(left, right)

    return run


def _text_form(part: Part) -> Run:
    """Return a number as text, the way a store holds it: `2` becomes "2"."""
    if part.kind is TEXT:
        return part.run
    if part.literal:
        return constant(part.source)
    run = part.run

    def text(facts: Facts) -> str | None:
        value = run(facts)
        if isinstance(value, Fraction) and value.denominator != 1:
            return str(float(value))
        return None if value is None else str(value)

    return text


def _as_number(run: Run) -> Run:
    """Return text as a number. The closure raises `CommandRefused` if it isn't one."""

    def number(facts: Facts) -> Any:
        value = run(facts)
        if not isinstance(value, str):
            return value
        if not _NUMBER.fullmatch(value):
            raise CommandRefused(f"The value {shown(value)} isn't a number. Compare it with == or !=.")
        return Fraction(value)

    return number


def cannot_compare(left: Part, sign: str, right: Part) -> LanguageError:
    """Return the error for two parts that can't be compared."""
    fits: tuple[str, ...] = ()
    says = f"{shown(left.source)} is {left.kind.says} and {shown(right.source)} is {right.kind.says}"
    if sign in ORDERS and left.kind is right.kind:
        says += ". Compare them only with == or !=."
    else:
        says += f". You can't compare them with {sign}."
    for one, other in ((left, right), (right, left)):
        if one.kind is TIME and other.kind is NUMBER:
            number = other.source if other.literal else "2"
            fits = (f"{number}s", f"{number}ms")
            says = f"{shown(one.source)} is a time, so {shown(other.source)} needs a unit, such as {fits[0]}."
        elif one.kind.choices and not other.kind.choices:
            fits = one.kind.choices
            says = f"{shown(other.source)} isn't {one.kind.says}. Use {', '.join(fits)}."
    return LanguageError(says, right.source, right.at, fits)


def joined(parts: Iterable[Part], word: str) -> str:
    """Return the text of several parts, joined by a word."""
    return f" {word} ".join(part.source for part in parts)


# --- parts ---------------------------------------------------------------------------------------


def check_answer(part: Part) -> None:
    """Raise `LanguageError` if the expression's value can't be printed."""
    if part.kind.item is not None and part.kind is not NODES:
        says = f"{part.source} is {part.kind.says}. Count it with count({part.source})."
    elif part.kind is STORE or (part.kind in FIELDS and part.kind is not NODE):
        fields = ", ".join(f".{name}" for name in [*FIELDS.get(part.kind, ("x",))][:6])
        says = f"{part.source} is {part.kind.says}. Ask for one of its fields, such as {fields}."
    else:
        return
    raise LanguageError(says, part.source, part.at)


def literal(token: Token) -> Part | None:
    """Return the literal that a token stands for, or None."""
    value: str | int | Fraction | None
    kind, source = TEXT, token.text
    if token.sort == "text":
        value = source = text_of(token.text)
    elif token.sort == "time":
        kind, value = TIME, read_time(token.text)
        if value is None or value > LIMITS.time_us_max:
            says = f"{shown(token.text)} is out of range. A time goes from 0.001ms to 24 hours."
            raise LanguageError(says, token.text, token.at)
    elif token.sort == "number":
        kind, source = NUMBER, token.text.rstrip("%")
        if len(source) > DIGITS_MAX:
            raise LanguageError(f"{shown(token.text)} has too many digits.", token.text, token.at)
        value = Fraction(source) if "." in source else int(source)
    else:
        return None
    return Part(kind, constant(value), token.at, source, True)


def dotted(owner: Part, token: Token) -> Part:
    """Return a field of the owner. Raises `LanguageError` if its kind has no such field."""
    row = FIELDS.get(owner.kind, {}).get(token.text)
    if row is None:
        fits = (*FIELDS.get(owner.kind, ()), *(("where",) if owner.kind.item else ()))
        has = f"It has {', '.join(fits)}." if fits else f"It's {owner.kind.says}, which has no fields."
        says = f"{shown(owner.source)} has no {shown(token.text)}.{suggestion(token.text, fits)} {has}"
        raise LanguageError(says, token.text, token.at, fits)
    return Part(row.kind, dotted_run(owner.run, row.read), owner.at, f"{owner.source}.{token.text}")


def stored(store: Part, key: str) -> Part:
    """Return the value of a key in a store."""
    owner = store.run
    source = f"{store.source}.{quoted(key)}"
    return Part(TEXT, lambda facts: facts.stored(owner(facts), key), store.at, source)
