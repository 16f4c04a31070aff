"""Lists the quiz questions for reviews, in today's wording and with their answers.

A browser only keeps which questions are due, so a review follows any change that an author makes.
"""

from __future__ import annotations

from typing import Any

from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.documents import FOLDERS
from server.teaching.lessons.folders import scene_id
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.translation import plain_texts


def describe_quizzes(library: Library, language: str | None = None) -> dict[str, Any]:
    """Return the quiz questions as `lesson#question`, what replaced former ones, and unreadable lessons."""
    lessons = [library.translated(lesson, language) for lesson in library.everything()]
    return {
        "quizzes": {
            f"{lesson.id}#{question.id}": _quiz(lesson, question)
            for lesson in lessons
            for question in lesson.questions()
            if question.measure is None
        },
        "successors": {
            former: _step(lesson, step)
            for lesson in lessons
            for former, step in library.former_steps(lesson).items()
            if "#" in former
        },
        "unreadable": [scene_id(fault.path) for fault in library.known_broken if fault.path.suffix == ".md"],
    }


def _quiz(lesson: Lesson, question: Question) -> dict[str, Any]:
    options = [{"id": each.id, "text": each.text, "why": each.why} for each in question.options]
    quiz = {"ask": question.ask, "options": options, "correct": question.answer}
    return {
        **quiz,
        "language": lesson.language or "",
        "english": plain_texts(quiz) if lesson.language else [],
    }


def _step(lesson: Lesson, name: str) -> dict[str, str]:
    title = next(step.title for step in lesson.steps if step.id == name)
    query = f"step={name}&language={lesson.language}" if lesson.language else f"step={name}"
    return {
        "title": f"{lesson.question or lesson.title} · {title}",
        "path": f"{FOLDERS[lesson.kind]}/{lesson.id}?{query}",
    }
