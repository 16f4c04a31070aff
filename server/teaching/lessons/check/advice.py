"""Checks the rules that came after the first release: warnings for authors, errors in our own lessons.

Add every new or stricter rule here. It must never go into the loader, which refuses only what can't be
played, because other people's files were written before it.
"""

from __future__ import annotations

from collections.abc import Iterator

from server.teaching.lessons.blocks.texts import Prose
from server.teaching.lessons.check.answers import written_faults
from server.teaching.lessons.check.fairness import unfair_questions
from server.teaching.lessons.check.marks import unintroduced_marks
from server.teaching.lessons.check.rules import ADVICE, BrokenRule
from server.teaching.lessons.check.settings import hidden_settings
from server.teaching.lessons.check.shown import unshown_parts
from server.teaching.lessons.legacy import LEGACY_SETTINGS, LEGACY_WRITTEN
from server.teaching.lessons.library import Library
from server.teaching.lessons.markdown import mistyped_steps
from server.teaching.lessons.records import Lesson

_OUTAGE_BLOCKS = {
    "run": "watch it happen",
    "decide": "take over",
    "try": "try the cure",
    "report": "link its report and say what was simplified",
}


def check_advice(lesson: Lesson) -> Iterator[BrokenRule]:
    """Check a lesson's text against the newer rules."""
    newer = (_headings, _reflection, unfair_questions, unintroduced_marks)
    for check in (_legacy, _means, _measured, _outage, written_faults, *newer):
        for line, says in check(lesson):
            yield BrokenRule(lesson.file, line, ADVICE, says)


def check_settings(library: Library, lesson: Lesson) -> Iterator[BrokenRule]:
    """Check that a lesson's predictions name the settings that decide them."""
    for line, says in hidden_settings(library, lesson):
        yield BrokenRule(lesson.file, line, ADVICE, says)


def check_shown(library: Library, lesson: Lesson) -> Iterator[BrokenRule]:
    """Check that a page can show all that a lesson's texts have."""
    for line, says in unshown_parts(library, lesson):
        yield BrokenRule(lesson.file, line, ADVICE, says)


def _legacy(lesson: Lesson) -> Iterator[tuple[int, str]]:
    if lesson.is_legacy and not LEGACY_SETTINGS.keys() <= lesson.settings.keys():
        found = f"this looks like a file for the first release, so it's played with {LEGACY_WRITTEN}."
        yield 1, f"{found} Add them to `settings` before you edit it, to keep it that way."


def _headings(lesson: Lesson) -> Iterator[tuple[int, str]]:
    for block in lesson.blocks():
        if isinstance(block, Prose):
            yield from mistyped_steps(block.text, block.line)


def _means(lesson: Lesson) -> Iterator[tuple[int, str]]:
    for question in lesson.questions():
        measure = question.measure
        if measure is None or measure.means is None:
            continue
        if "{x}" not in measure.means:
            says = "write `means` as a sentence, with {x} where the measured value goes."
            yield question.line, f"{question.id}: {says}"
        if "{y}" in measure.means and measure.versus is None:
            says = "{y} in `means` is the value of another run: name that run with `versus`."
            yield question.line, f"{question.id}: {says}"


def _outage(lesson: Lesson) -> Iterator[tuple[int, str]]:
    has = {block.block for block in lesson.blocks()}
    for name, purpose in _OUTAGE_BLOCKS.items():
        if lesson.kind == "outage" and name not in has:
            yield 1, f"an outage needs a {name} block, to {purpose}."


def _reflection(lesson: Lesson) -> Iterator[tuple[int, str]]:
    blocks = [(step, step.reflection) for step in lesson.steps if step.reflection is not None]
    if lesson.kind == "lesson" and not blocks:
        yield 1, "add a reflect block after the key run, so that learners explain it in their own words."
    for step, block in blocks:
        if not any(each.acts for each in step.blocks if each.line < block.line):
            yield block.line, "a reflect block asks about a run: put it below a run, try or do block."


def _measured(lesson: Lesson) -> Iterator[tuple[int, str]]:
    says = 'say what the run `measured`, with a value in braces: "It took {last_write.latency}."'
    for step in lesson.steps:
        for item in step.sentences:
            # An answer's picture is its evidence, so words without a value are enough there.
            if not (item.table or (item.measured if item in lesson.said else item.values)):
                yield item.line, f"{item.id}: {says}"
