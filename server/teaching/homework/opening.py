"""Turns the most missed questions into a running order for the first ten minutes of the next lecture."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from server.teaching.homework.items import lesson_of
from server.teaching.homework.schema import HomeworkQuestion
from server.teaching.lectures.order import TITLE_CHARACTERS_MAX, Entry, RunningOrder
from server.teaching.lectures.slides import Item
from server.teaching.lessons.library import Library

JOIN_MINUTES = 1
STEP_MINUTES = 3
"""A vote, its run and the reason."""
STEPS = 3


def this_weeks(
    questions: Sequence[HomeworkQuestion], due: Mapping[str, float], wall: float
) -> list[HomeworkQuestion]:
    """Return the missed questions with the due time that's nearest to now, and those without one."""
    missed = [each for each in questions if each["missed"]]
    times = (due[each["item"]] for each in missed if each["item"] in due)
    nearest = min(times, key=lambda at: abs(at - wall), default=None)
    return [each for each in missed if due.get(each["item"]) in (nearest, None)]


def opening_order(library: Library, title: str, questions: Sequence[HomeworkQuestion]) -> RunningOrder | None:
    """Return the steps of the questions that the most students missed, in the order of the homework.

    Returns `None` if nobody has missed a question that's still there."""
    entries: dict[Item, tuple[int, Entry]] = {}
    for place, question in sorted(enumerate(questions), key=lambda each: -each[1]["missed"]):
        lesson = lesson_of(library, question["item"])
        step = lesson and lesson.step(question["step"])
        if lesson and step and question["missed"] and not question["is_earlier"] and len(entries) < STEPS:
            item = Item("question" if lesson.kind == "interview" else "lesson", lesson.id, (step.id,))
            # A practice question's own title is only its number.
            name = f"{step.title}: {lesson.title}" if lesson.kind == "practice" else step.title
            entry = Entry(item, name[:TITLE_CHARACTERS_MAX], STEP_MINUTES, _notes(question))
            entries.setdefault(item, (place, entry))
    if not entries:
        return None
    steps = [entry for _, entry in sorted(entries.values(), key=lambda each: each[0])]
    join = Entry(Item("join"), minutes=JOIN_MINUTES)
    return RunningOrder(f"{title}: the most missed questions", 10, (join, *steps))


def _notes(question: HomeworkQuestion) -> str:
    lines = [f"In the homework, {question['missed']} of {question['answered']} missed: {question['ask']}"]
    lines += [f"{each['count']} answered as if “{each['belief']}”" for each in question["beliefs"]]
    return "\n".join(lines)
