"""Compares the answers that a lesson marks as right with what its runs measured.

A wrong `match` shows up in every run and every option, but it's reported only once.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.records import Lesson

WHERE = "{where}"
"""A placeholder in messages for the seeds on which a fault was found."""
LINGER_US = 120_000_000
"""How long a learner may read before starting an experiment."""
VALUES_MAX = 5
"""The most differing values to list in a message."""


class Where(NamedTuple):
    """One run through a lesson."""

    seed: int
    is_late: bool = False
    """True if the learner waits before starting each experiment."""


def said_where(wheres: Iterable[Where], lesson: Lesson) -> str:
    """Describe these runs: `on every seed`, `on seeds 1 and 3`."""
    known = set(wheres)
    prompt = sorted(each.seed for each in known if not each.is_late)
    late = sorted(each.seed for each in known if each.is_late and Where(each.seed) not in known)
    parts = [_seeds(prompt, lesson)] if prompt else []
    if late:
        parts.append(f"{_seeds(late, lesson)}, when the learner first waits {LINGER_US // 1_000_000} s")
    return " and ".join(parts)


def _seeds(seeds: list[int], lesson: Lesson) -> str:
    if len(seeds) == len(lesson.seeds) > 1:
        return "on every seed"
    if len(seeds) == 1:
        return f"on seed {seeds[0]}"
    return f"on seeds {', '.join(map(str, seeds[:-1]))} and {seeds[-1]}"


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of a question in one run through the lesson."""

    where: Where
    said: str
    """The measured value, formatted for a person."""
    x: Any
    found: tuple[str, ...]
    """The ids of the right options; for an order, all of them as they happened."""


def verdicts(question: Question, outcomes: list[Outcome], lesson: Lesson) -> Iterator[tuple[int, str]]:
    """Yield each fault with its line, leaving out those that follow from another one."""
    match question.choice:
        case "number":
            found = _number(question, outcomes, lesson)
        case "order":
            found = _order(question, outcomes, lesson)
        case _:
            found = _options(question, outcomes, lesson)
    for line, says in found:
        yield line, f"{question.id}: {says}"


def _number(question: Question, outcomes: list[Outcome], lesson: Lesson) -> Iterator[tuple[int, str]]:
    denied = [each for each in outcomes if question.match is None or not question.match.holds(x=each.x)]
    if denied:
        yield question.line, f"{_measured(denied, lesson)}, which its `match` rejects."


def _order(question: Question, outcomes: list[Outcome], lesson: Lesson) -> Iterator[tuple[int, str]]:
    unclear = [each.where for each in outcomes if not each.found]
    if unclear:
        where = said_where(unclear, lesson)
        yield question.line, f"{where}, some `when` never came true, or two came true at once."
    listed = tuple(option.id for option in question.options)
    if any(each.found == listed for each in outcomes):
        yield question.line, "the options are listed in the right order: shuffle them."
    yield from _unsteady(question, [each for each in outcomes if each.found], lesson)


def _options(question: Question, outcomes: list[Outcome], lesson: Lesson) -> Iterator[tuple[int, str]]:
    if question.choice == "one":
        by_options: dict[tuple[str, ...], list[Outcome]] = {}
        for each in outcomes:
            by_options.setdefault(each.found, []).append(each)
        unfit = [(found, group) for found, group in by_options.items() if len(found) != 1]
        for found, group in unfit:
            fits = f"{_named(found)} fit" if found else "no option fits"
            yield question.line, f"{_measured(group, lesson)}: {fits}; exactly one option must."
        if unfit:  # We can't tell which option was meant to be right.
            return
    unsteady = list(_unsteady(question, outcomes, lesson))
    yield from unsteady
    if unsteady:
        return
    right = {name for each in outcomes for name in each.found}
    wrongly = [option for option in question.options if option.id in right and option.misconception]
    for option in wrongly:
        yield option.line, f"{_measured(outcomes, lesson)}: that is {option.id!r}, which has a `mis`."
    for option in question.options:
        if outcomes and not wrongly and option.id not in right and not option.misconception:
            needs = "`mis`" if option.why else "`mis` and `why`"
            says = f"{_measured(outcomes, lesson)}: the option {option.id!r} is wrong and needs {needs}."
            yield option.line, says


def _unsteady(question: Question, outcomes: list[Outcome], lesson: Lesson) -> Iterator[tuple[int, str]]:
    by_options: dict[tuple[str, ...], list[Where]] = {}
    for each in outcomes:
        by_options.setdefault(each.found, []).append(each.where)
    if len(by_options) > 1:
        parts = [
            f"{_named(found) or 'none of them'} {said_where(wheres, lesson)}"
            for found, wheres in by_options.items()
        ]
        yield question.line, f"the right answer varies: {'; '.join(parts[:VALUES_MAX])}."


def _measured(outcomes: list[Outcome], lesson: Lesson) -> str:
    """Describe what was measured: `on every seed, the run measures 0`, or each value with its seeds."""
    by_value: dict[str, list[Where]] = {}
    for each in outcomes:
        by_value.setdefault(each.said, []).append(each.where)
    if len(by_value) == 1:
        ((said, wheres),) = by_value.items()
        return f"{said_where(wheres, lesson)}, the run measures {said}"
    parts = [f"{said} {said_where(wheres, lesson)}" for said, wheres in by_value.items()]
    more = f"; {len(parts) - VALUES_MAX} more" if len(parts) > VALUES_MAX else ""
    return f"the run measures {'; '.join(parts[:VALUES_MAX])}{more}"


def _named(ids: Iterable[str]) -> str:
    return ", ".join(repr(each) for each in ids)
