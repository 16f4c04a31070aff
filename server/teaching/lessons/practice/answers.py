"""Measures the answer to a practice question without a room."""

from __future__ import annotations

from typing import Any, NamedTuple

from server.teaching.lessons import results
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.practice.generation import practice_lesson
from server.teaching.lessons.practice.kinds import read_set
from server.teaching.lessons.premises import whole_premise
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.requests import start_of
from server.work import Work


class MeasuredQuestion(NamedTuple):
    """A practice question with its answer."""

    lesson: Lesson
    """Has the question as its only step."""
    premise: str
    """All that decides the answer, for a page without the picture."""
    question: Question
    right: str
    """The id of the option that its runs proved right."""


def measured_question(library: Library, kind: str, seed: int) -> Work[MeasuredQuestion]:
    """Generate a question and play its runs. Raises `CommandRefused` if there's no such kind or seed."""
    lesson = practice_lesson(read_set(kind, str(seed)))
    [step], [question] = lesson.steps, lesson.questions()
    values: dict[str, Any] = {}
    for act in lesson.plan[step.id].acts:
        play = LessonPlay(start_of(lesson, step, {}), lesson, step, library, is_ready=False)
        with play.fast_forward():
            yield from play.before
            yield from play.performing(act, 1)
        values |= play.session.memory.measured[question.id]
    [right] = results.matched(question, {question.id: values})
    return MeasuredQuestion(lesson, whole_premise(step, question), question, right)
