"""The ten written questions that a homework's check draws on, as a pretest and a posttest.

Each form is a lesson file with one prediction in each step, so `lessons check` measures its answers. A step
has the same id in both forms, and tests the same idea. No room can open a form: its runs would teach.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache
from typing import NamedTuple, TypedDict

from server import paths
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.folders import is_assessment, scene_id
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import read_lesson
from server.teaching.lessons.premises import text_above
from server.teaching.lessons.records import Lesson, Step

FORMS = ("form-a", "form-b")
PHASES = ("before", "after")


class AssessmentOption(TypedDict):
    """One option of a question."""

    id: str
    text: str


class AssessmentQuestion(TypedDict):
    """A question without its answer. Backticks in its texts mark code."""

    id: str
    premise: str
    ask: str
    options: list[AssessmentOption]


class AssessmentForm(TypedDict):
    """A form as a student gets it."""

    id: str
    introduction: str
    """Explains the words that the questions use."""
    questions: list[AssessmentQuestion]


class KeyEntry(NamedTuple):
    """The answer to one question, for the teacher."""

    topic: str
    """The idea that it tests. A student doesn't see this, because it can give the answer away."""
    right: str
    misconceptions: dict[str, str]
    """The misconception behind each wrong option, by their ids."""


def form_name(phase: str, student: int) -> str:
    """Return the id of the form that a student takes in a phase.

    Every other student begins with the second form. Otherwise an easier form would look like learning."""
    return FORMS[(PHASES.index(phase) + student) % len(FORMS)]


def form_for(
    library: Library, phase: str, student: int, revisions: Mapping[str, Sequence[str]] | None = None
) -> Lesson:
    """Return the form that a student takes in a phase. Raises `CommandRefused` if its file is broken.

    Pass a homework's `revisions`, so that it keeps a form that an upgrade has replaced."""
    name = form_name(phase, student)
    if revisions and (earlier := _earlier_forms().get(revisions[name][-1])):
        return earlier
    if name not in library.assessments:
        faults = (each for each in library.known_broken if is_assessment(each.path))
        says = next((each.says for each in faults if scene_id(each.path) == name), f"{name}.md is missing.")
        raise CommandRefused(f"The ten-question check can't be opened. {says}")
    return library.assessments[name]


@cache
def _earlier_forms() -> dict[str, Lesson]:
    """Return our replaced forms by revision. That's a digest of the text, so never edit their files."""
    files = sorted((paths.folder("lessons") / "assessments/earlier").glob("*.md"))
    forms = (read_lesson(each.read_text("utf-8"), each.name, "assessment") for each in files)
    return {form.revision: form for form in forms}


def describe_form(form: Lesson) -> AssessmentForm:
    """Return a form without its answers."""
    questions: list[AssessmentQuestion] = [
        {
            "id": step.id,
            "premise": text_above(step, question),
            "ask": question.ask,
            "options": [{"id": each.id, "text": each.text} for each in question.options],
        }
        for step, question in _questions(form)
    ]
    return {"id": form.id, "introduction": form.goal, "questions": questions}


def answer_key(form: Lesson) -> dict[str, KeyEntry]:
    """Return the answers by question, in order."""
    return {
        step.id: KeyEntry(
            step.title,
            next(each.id for each in question.options if not each.misconception),
            {each.id: each.misconception for each in question.options if each.misconception},
        )
        for step, question in _questions(form)
    }


def _questions(form: Lesson) -> list[tuple[Step, Question]]:
    return [(step, step.questions[0]) for step in form.steps]
