"""The things that can be set, and the versions of them that a homework keeps.

A version has an item's steps and questions, with the answers that its runs measured. So results open without
a run, and an answer keeps its meaning when its lesson is edited or removed. Another kind of item needs only a
place in `offered` and `current`, and a page that reports its steps.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from hashlib import sha256
from typing import Any, NamedTuple, TypedDict

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lab.stages import STAGES, LabStage
from server.teaching.lectures.slides.lesson_runs import LessonRuns
from server.teaching.lessons import results
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.documents import FOLDERS
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice.kinds import CLASS_NUMBERS, PRACTICE_KINDS, read_set, set_of
from server.teaching.lessons.premises import shown_premise
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.session import checked_answer
from server.work import Work

HEADINGS = {
    "lesson": "Lessons",
    "interview": "Interview questions",
    "outage": "Outages",
    "challenge": "Challenges",
}
TITLE_PREFIXES = {"challenge": "Challenge: ", "practice": "Practice: "}
"""These may have a lesson's title."""
KINDS = {folder: kind for kind, folder in FOLDERS.items()}
LAB_STAGES = {f"lab/{stage.id}": stage for stage in STAGES}
"""Each stage is an item with one step, which the student's browser reports when their code passes."""
RIGHT, WRONG = "#right", "#wrong"
"""The options that stand for the answers to a question that takes a number, an order or several options."""


class KeptOption(TypedDict):
    """An option, with the misconception behind it or an empty text."""

    text: str
    belief: str


class KeptQuestion(TypedDict):
    """A question, or a `try` block."""

    step: str
    ask: str
    premise: str
    options: dict[str, KeptOption]
    right: list[str]
    """Empty if the run fits no option."""


class ItemVersion(TypedDict):
    """An item at one revision of its file."""

    item: str
    title: str
    minutes: int
    steps: list[str]
    questions: dict[str, KeptQuestion]
    measured: dict[str, dict[str, Any]]


class CurrentItem(NamedTuple):
    """An item as it's on disk now."""

    revision: str
    make_version: Callable[[], Work[ItemVersion]]


def offered(library: Library) -> dict[str, list[dict[str, Any]]]:
    """Return everything that can be set, by heading. An author's own files come first."""
    own, ours = dict[str, list[dict[str, Any]]](), dict[str, list[dict[str, Any]]]()
    for kind, heading in HEADINGS.items():
        for each in library.of_kind(kind).values():
            name, title = f"{FOLDERS[kind]}/{each.id}", each.question or each.title
            course = each.course or (f"Your own {heading.lower()}" if library.is_own(each) else None)
            group = own.setdefault(course, []) if course else ours.setdefault(heading, [])
            group.append({"id": name, "title": title, "minutes": each.minutes})
    ours["Practice questions"] = [
        {"id": f"practice/{each.id}", "title": each.kind.title, "minutes": len(each.seeds)}
        for each in (read_set(kind, CLASS_NUMBERS) for kind in PRACTICE_KINDS)
    ]
    ours["The lab"] = [
        {"id": name, "title": _lab_title(stage), "minutes": stage.minutes}
        for name, stage in LAB_STAGES.items()
    ]
    return {heading: own.get(heading, []) + ours.get(heading, []) for heading in own | ours}


def lesson_of(library: Library, item: str) -> Lesson | None:
    """Return the lesson, question, outage or challenge of an item, unless it's missing or broken."""
    folder, _, name = item.partition("/")
    found = library.named(KINDS[folder], name) if folder in KINDS else None
    # Another spelling of an id, such as `ok-wait-5-5`, would make two items of one revision.
    return found if found and found.id == name else None


def current(library: Library, item: str) -> CurrentItem | None:
    """Return an item, unless it's missing or broken."""
    if stage := LAB_STAGES.get(item):
        revision = sha256(f"{item} {stage.title} {stage.minutes}".encode()).hexdigest()
        return CurrentItem(revision, partial(_lab_version, item, stage))
    lesson = lesson_of(library, item)
    if lesson is None:
        return None
    return CurrentItem(lesson.revision, partial(version_of, library, item, lesson))


def _lab_title(stage: LabStage) -> str:
    return f"Lab, stage {stage.number}: {stage.title}"


def _lab_version(item: str, stage: LabStage) -> Work[ItemVersion]:
    yield
    return ItemVersion(
        item=item, title=_lab_title(stage), minutes=stage.minutes, steps=["passed"], questions={}, measured={}
    )


def version_of(library: Library, item: str, lesson: Lesson) -> Work[ItemVersion]:
    """Return a lesson's version. This plays every run that answers a question."""
    runs, measured = LessonRuns(library, lesson), dict[str, dict[str, Any]]()
    for stage in dict.fromkeys(stage for question in lesson.questions() for stage in question.stages):
        plan, act = lesson.act(stage)
        with suppress(CommandRefused):  # Its questions then have no right answer.
            play = yield from runs.played(plan.step, act)
            for name, values in play.session.memory.measured.items():
                if stage in values:
                    measured.setdefault(name, {})[stage] = values[stage]
    # A term may have several sets of one kind.
    numbers = f" ({found.numbers})" if lesson.kind == "practice" and (found := set_of(lesson.id)) else ""
    return {
        "item": item,
        "title": TITLE_PREFIXES.get(lesson.kind, "") + (lesson.question or lesson.title) + numbers,
        "minutes": lesson.minutes,
        "steps": [step.id for step in lesson.required_steps()],
        "questions": dict(_questions(library, lesson, measured)),
        "measured": measured,
    }


def kept_option(library: Library, text: str, misconception: str | None = None) -> KeptOption:
    """Return an option with its misconception in words."""
    found = library.misconceptions.get(misconception or "")
    return {"text": text, "belief": found.belief if found else ""}


def _questions(
    library: Library, lesson: Lesson, measured: results.Measured
) -> Iterator[tuple[str, KeptQuestion]]:
    option = partial(kept_option, library)
    for step in lesson.required_steps():
        tries = [each for each in step.blocks if type(each) is Tries]  # A decision has no wrong answer.
        for block in step.blocks:
            if isinstance(block, Question):
                name, ask = block.id, block.ask
                options, right = _options(option, block, measured)
            elif type(block) is Tries:
                name, ask = f"{step.id}.try.{tries.index(block) + 1}", block.ask
                options = {each.id: option(each.say, each.misconception) for each in block.items}
                right = [each.id for each in block.items if each.solves]
            else:
                continue
            premise = shown_premise(step, block)
            yield name, KeptQuestion(step=step.id, ask=ask, premise=premise, options=options, right=right)


def _options(
    option: Callable[..., KeptOption], question: Question, measured: results.Measured
) -> tuple[dict[str, KeptOption], list[str]]:
    """Return a question's options, and the ids of the right ones."""
    is_known = results.is_measured(question, measured)
    if question.choice == "one":
        options = {each.id: option(each.text, each.misconception) for each in question.options}
        if question.answer is not None:
            return options, [question.answer]
        return options, results.matched(question, measured) if is_known else []
    happened = results.happened(question, measured) if is_known else None
    slips = {f"#{each.misconception}": option(each.why, each.misconception) for each in question.slips}
    options = {RIGHT: option(happened or "The right answer"), **slips, WRONG: option("Another answer")}
    return options, [RIGHT] if is_known else []


def outcome_of(question: Question, answer: object, version: ItemVersion) -> str | None:
    """Return the option that an answer counts as, or None if it isn't valid or can't be judged."""
    try:
        checked_answer(question, answer)
    except CommandRefused:
        return None
    if question.choice == "one":
        return str(answer)
    result = results.result(question, {question.id: answer}, version["measured"])
    if result is None or result["right"] is None:
        return None
    slip = result.get("misconception")
    return RIGHT if result["right"] else f"#{slip}" if slip else WRONG
