"""Measures how far a learner gets by always picking the same position, or the longest or shortest option."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from statistics import fmean
from typing import NamedTuple

from server.teaching.lessons.check.fairness import MultipleChoice, choices_of
from server.teaching.lessons.records import Lesson

LEAD_MAX = 0.1
"""How far a habit's share of right answers may be above chance."""
QUESTIONS_MIN = 20
"""With fewer questions, a habit can be that far ahead by luck."""


def _position(place: int) -> Callable[[MultipleChoice], list[int]]:
    return lambda choice: [place] if place < len(choice.texts) else []


def _by_length(extreme: Callable[[list[int]], int]) -> Callable[[MultipleChoice], list[int]]:
    return lambda choice: [
        place for place, own in enumerate(choice.lengths) if own == extreme(choice.lengths)
    ]


HABITS: dict[str, Callable[[MultipleChoice], list[int]]] = {
    **{name: _position(place) for place, name in enumerate(("first", "second", "third", "fourth", "fifth"))},
    "last": lambda choice: [len(choice.texts) - 1],
    "longest": _by_length(max),
    "shortest": _by_length(min),
}
"""The options that each habit picks: several if they tie, and none if the question has no such option."""


class Share(NamedTuple):
    """The result of one habit, on the questions that have such an option."""

    habit: str
    questions: int
    right: float
    chance: float

    @property
    def pays(self) -> bool:
        """True if it does clearly better than chance."""
        return self.questions >= QUESTIONS_MIN and self.right > self.chance + LEAD_MAX

    def __str__(self) -> str:
        result = f"{self.right:4.0%} of {self.questions} (chance: {self.chance:.0%})"
        return f"the {self.habit} option is right in".ljust(32) + result


def shares_of(lessons: Iterable[Lesson]) -> list[Share]:
    """Return the result of each habit that these lessons allow."""
    return shares_in([choice for lesson in lessons for choice in choices_of(lesson)])


def shares_in(choices: Sequence[MultipleChoice]) -> list[Share]:
    """Return the result of each habit that these questions allow."""
    return [share for habit in HABITS if (share := _share(habit, choices)) is not None]


def _share(habit: str, choices: Sequence[MultipleChoice]) -> Share | None:
    picked = [(choice, picks) for choice in choices if (picks := HABITS[habit](choice))]
    if not picked:
        return None
    right = fmean(fmean(place in choice.right for place in picks) for choice, picks in picked)
    return Share(habit, len(picked), right, fmean(len(each.right) / len(each.texts) for each, _ in picked))
