"""Checks that the two forms of the ten-question check match, as far as their text can show it."""

from __future__ import annotations

from collections.abc import Iterator

from server.teaching.lessons.assessments import FORMS, answer_key
from server.teaching.lessons.check.rules import ADVICE, UNPLAYABLE, BrokenRule
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson


def check_matching(library: Library, form: Lesson) -> Iterator[BrokenRule]:
    """Check a form against the other one. Any other kind of file passes."""
    other = next((library.assessments.get(name) for name in FORMS if name != form.id), None)
    if form.kind != "assessment" or other is None:
        return
    own, theirs = answer_key(form), answer_key(other)
    if list(own) != list(theirs):
        says = f"results are compared step by step, so use those of {other.file}: {', '.join(theirs)}."
        yield BrokenRule(form.file, 1, UNPLAYABLE, says)
        return
    for step in form.steps:
        entry, twin = own[step.id], theirs[step.id]
        if entry.topic != twin.topic:
            says = f"{step.id}: {other.file} calls this step {twin.topic!r}. Use the same title."
            yield BrokenRule(form.file, step.line, ADVICE, says)
        if sorted(entry.misconceptions.values()) != (wanted := sorted(twin.misconceptions.values())):
            says = f"{step.id}: in {other.file}, the wrong options are {', '.join(wanted)}. Use the same."
            yield BrokenRule(form.file, step.line, ADVICE, says)
