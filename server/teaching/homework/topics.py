"""Finds the topics that a homework's items teach, and writes the check's questions about each.

A topic is a kind of practice question or, where there's no kind, a step of the two written forms.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple

from server.teaching.homework.items import ItemVersion, KeptQuestion, kept_option, lesson_of
from server.teaching.lessons.assessments import FORMS, PHASES, answer_key, describe_form, form_for
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice.answers import measured_question
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS, SEED_MAX, kinds_taught_by, set_of
from server.teaching.lessons.practice.situation import Draws
from server.work import Work

TAUGHT_BY = {
    "ok-wait": ("interview/sync-or-async",),
    "read-result": ("interview/give-read-your-writes",),
    "failover-loss": ("lessons/lost-after-ok", "interview/handle-failover", "challenges/by-hand"),
    "surviving-entries": ("interview/extra-entries",),
    "stale": ("lessons/lag", "interview/keep-consistent"),
    "behind": ("lessons/lag", "interview/diagnose-lag"),
    "leaders": ("lessons/split-brain", "challenges/two-leaders"),
    "fencing": ("lessons/split-brain", "interview/prevent-split-brain"),
    "retry": ("lessons/safe-retries", "interview/retry-a-write"),
    "mistake": ("lessons/new-replica", "interview/replica-or-backup", "interview/pros-and-cons"),
}
"""Our items that teach each topic, besides a kind's own lesson and questions. Model-labelled."""
GENERATED = {"wait": "ok-wait", "loss": "failover-loss", "election": "who-can-win", "groups": "split-writes"}
"""The kind that takes the place of a written question."""
SHARED_MISCONCEPTIONS = 2
"""An author's own item teaches a written question if it lists this many of that question's misconceptions."""
QUESTIONS_PER_KIND = 2
SEEDS = range(201, SEED_MAX + 1)
"""Learners practise from 1 upwards, so few will have seen these."""
_LOG = re.compile(r" ([A-E]) has ([\d, ]+)\.")
"""A log in a premise. The check has no picture, so each gets a line of its own."""


class Topic(NamedTuple):
    """An idea that the check can ask about."""

    id: str
    items: list[str]
    """The items that teach it."""


def topics_of(library: Library, items: Sequence[str]) -> list[Topic]:
    """Return the topics that some items teach, in their order."""
    found: dict[str, list[str]] = {}
    for item in items:
        for topic in dict.fromkeys(_taught_by(library, item)):
            found.setdefault(topic, []).append(item)
    return [Topic(*each) for each in found.items()]


def _taught_by(library: Library, item: str) -> list[str]:
    folder, _, name = item.partition("/")
    if folder == "practice":
        return [questions.kind.id] if (questions := set_of(name)) else []
    topics = [kind.id for kind in kinds_taught_by(name)] if folder == "lessons" else []
    topics += [topic for topic, items in TAUGHT_BY.items() if item in items]
    lesson, form = lesson_of(library, item), library.assessments.get(FORMS[0])
    if lesson and form:
        for step, entry in answer_key(form).items():
            shared = set(entry.misconceptions.values()).intersection(lesson.misconceptions)
            is_ours = step in TAUGHT_BY or step in GENERATED
            if len(shared) >= SHARED_MISCONCEPTIONS and (not is_ours or library.is_own(lesson)):
                topics.append(GENERATED.get(step, step))
    return topics


def part_name(form: str, topic: str) -> str:
    """Return the name under which a homework keeps a form's questions about a topic."""
    return f"{form}/{topic}"


def write_parts(library: Library, topic: Topic, seed: int) -> Work[list[ItemVersion]]:
    """Return each form's questions about a topic, or nothing if an author's own forms don't have it."""
    if topic.id in PRACTICE_KINDS:
        title, parts = PRACTICE_KINDS[topic.id].title, (yield from _generated(library, topic, seed))
    else:
        forms = [form_for(library, phase, 0) for phase in PHASES]
        if not all(form.step(topic.id) for form in forms):
            return []
        title, parts = answer_key(forms[0])[topic.id].topic, []
        for form in forms:
            (each,) = (each for each in describe_form(form)["questions"] if each["id"] == topic.id)
            options = {option["id"]: kept_option(library, option["text"]) for option in each["options"]}
            right = [answer_key(form)[topic.id].right]
            kept = KeptQuestion(
                step="", ask=each["ask"], premise=each["premise"], options=options, right=right
            )
            parts.append({topic.id: kept})
    return [
        ItemVersion(
            item=part_name(name, topic.id),
            title=title,
            minutes=len(part),
            steps=[],
            questions=part,
            measured={},
        )
        for name, part in zip(FORMS, parts, strict=True)
    ]


def _generated(library: Library, topic: Topic, seed: int) -> Work[list[dict[str, KeptQuestion]]]:
    """Return different questions for each form, and none that's also set as practice."""
    sets = (set_of(item.removeprefix("practice/")) for item in topic.items)
    practised = {number for each in sets if each for number in each.seeds}
    numbers = sorted(Draws(f"{topic.id} {seed}").sample(SEEDS, len(SEEDS)), key=practised.__contains__)
    found: dict[tuple[str, str], KeptQuestion] = {}
    while len(found) < len(FORMS) * QUESTIONS_PER_KIND:
        _, premise, question, right = yield from measured_question(library, topic.id, numbers.pop(0))
        premise = _LOG.sub(r"\n\1's log: `\2`", premise)
        options = {each.id: kept_option(library, each.text) for each in question.options}
        found[premise, question.ask] = KeptQuestion(
            step="", ask=question.ask, premise=premise, options=options, right=[right]
        )
    questions = iter(found.values())
    return [{f"{topic.id}-{n + 1}": next(questions) for n in range(QUESTIONS_PER_KIND)} for _ in FORMS]
