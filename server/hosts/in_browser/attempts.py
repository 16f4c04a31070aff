"""A learner's attempt at one lesson on a course platform, which keeps it as one short text.

The text is `1.` and then JSON, compressed and in Base64, because some platforms damage quotes and accents.
`static/js/site/course-record.js` puts it into the platform's record, which several lessons may share.
"""

from __future__ import annotations

import base64
import json
import zlib
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from server.runs.run.encoded import compact
from server.teaching.lessons.blocks.decision import Decision
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.library import Library
from server.teaching.lessons.position import LessonPosition
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.session import LearnerRecord

VERSION = "1."
SAVED_CHARACTERS_MAX = 4_096
"""SCORM 1.2 allows no more in `cmi.suspend_data`."""
LEFT_OUT = ((), ("items", "values"), ("items", "values", "measured", "runs", "digests"))
"""The parts of a record to leave out until it fits. Playing an experiment again brings them back."""
ENDING = "ending"
"""The one point of a lesson that asks nothing: it's for getting to the end."""


class Attempt:
    """Starts from the text that a platform has kept. One that can't be read counts as none."""

    def __init__(self, library: Library, lesson: str, saved: str, characters_max: int | None = None) -> None:
        self.lesson = lesson
        self._characters_max = SAVED_CHARACTERS_MAX if characters_max is None else characters_max
        self.record: dict[str, Any] = {}
        self._points: dict[str, bool] = {}
        """True for each quiz and task that was solved at the first try. Starting over doesn't change that."""
        self._document: object = None
        self._report: dict[str, Any] | None = None
        found = library.find(lesson)
        with suppress(AttributeError, LookupError, TypeError, ValueError, zlib.error):
            if saved.startswith(VERSION):
                record, points = json.loads(zlib.decompress(base64.b64decode(saved.removeprefix(VERSION))))
                self._points = {name: is_won is True for name, is_won in points.items()}
                carried_over(library, found, dict(record))  # It raises here, or else when the lesson opens.
                self.record = dict(record)

    def news(self, run: object) -> dict[str, Any] | None:
        """Return what to tell the platform, or None if that hasn't changed."""
        if not isinstance(run, LessonPosition) or not run.is_ready or run.session.lesson.id != self.lesson:
            return None
        session = run.session
        if (document := session.document()) is self._document:
            return None
        self._document = document
        is_complete = len(document["done"]) == len(session.lesson.steps)
        score = self._score(session.lesson, session.memory, is_complete)
        report = {
            "step": session.step.id,
            "is_complete": is_complete,
            "score": score,
            "saved": saved_text(run.memory, self._points, self._characters_max),
        }
        is_same, self._report = report == self._report, report
        return None if is_same else report

    def _score(self, lesson: Lesson, record: LearnerRecord, is_complete: bool) -> int | None:
        """Note new first tries, and return the score from 0 to 100, or None if nothing has been tried."""
        results = dict(_first_tries(lesson, record))
        self._points = {name: is_won for name, is_won in results.items() if is_won is not None} | self._points
        points = [self._points.get(name) for name in results]
        points += [is_done or None for _, is_done in _efforts(lesson, record)]
        points = points or [is_complete or None]
        return None if set(points) == {None} else round(100 * points.count(True) / len(points))


def points_of(lesson: Lesson) -> Counter[str]:
    """Return how many points a lesson has for each kind of work, such as `quiz`. It has at least one."""
    first_tries = (name.partition(":")[0] for name, _ in _first_tries(lesson, LearnerRecord()))
    return Counter([*(kind for kind, _ in _efforts(lesson, LearnerRecord())), *first_tries] or [ENDING])


def _first_tries(lesson: Lesson, record: LearnerRecord) -> Iterator[tuple[str, bool | None]]:
    """Yield each quiz and task, and whether it earns its point. That's None until it has been tried."""
    for step in lesson.steps:
        if step.task is not None and not step.task.is_impossible:
            is_shown = step.id in record.shown
            yield f"task:{step.id}", not is_shown if is_shown or step.id in record.reached else None
        for quiz in (each for each in step.questions if each.measure is None):
            answer = record.answers.get(quiz.id)
            yield f"quiz:{quiz.id}", None if answer is None else answer == quiz.answer


def _efforts(lesson: Lesson, record: LearnerRecord) -> Iterator[tuple[str, bool]]:
    """Yield the kind of each block that earns its point for being done, and whether it is.

    Wrong guesses cost nothing there, because a lesson often wants them. A finished lesson has all these
    points, so they needn't take up room in the saved text."""
    for block in lesson.blocks():
        if isinstance(block, Question) and block.measure is not None:
            yield "prediction" if block.is_prediction else "observation", block.id in record.answers
        elif isinstance(block, Tries):
            yield "decision" if isinstance(block, Decision) else "choice", block.is_done(record.items)


def saved_text(
    record: dict[str, Any], points: dict[str, bool], characters_max: int = SAVED_CHARACTERS_MAX
) -> str:
    """Return a text that fits, with as much as possible. The points are the last to go."""
    records = [{name: part for name, part in record.items() if name not in each} for each in LEFT_OUT]
    for parts in [*((each, points) for each in records), ({}, points)]:
        text = VERSION + base64.b64encode(zlib.compress(compact(parts).encode(), 9)).decode()
        if len(text) <= characters_max:
            return text
    return ""
