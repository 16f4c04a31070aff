"""Turns a page's `lesson` message into a plan for its room: a line for the current run, or a new run."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Annotated, Any, Literal

from annotated_types import Len, MaxLen, Predicate

from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.carry_over import carried_over
from server.teaching.lessons.library import Library
from server.teaching.lessons.opening import END
from server.teaching.lessons.position import LESSON_LINE, LessonPosition
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.session import LearnerRecord, checked_answer


def is_identifier(text: str) -> bool:
    """Return whether a text could be an id: only lowercase letters, digits and hyphens."""
    return re.fullmatch("[a-z0-9-]*", text) is not None


Identifier = Annotated[str, MaxLen(60), Predicate(is_identifier)]
Kept = Mapping[str, dict[str, Any]]


@dataclass(frozen=True, slots=True)
class LessonRequest:
    """Something a learner wants to do in a lesson."""

    action: Literal[
        "open",
        "next",
        "answer",
        "run",
        "hint",
        "drag",
        "show",
        "refute",
        "sentence",
        "result",
        "restore",
        "explore",
        "again",
        "leave",
    ]
    lesson: Identifier | None = None
    step: Identifier | None = None
    question: Identifier | None = None
    answer: Identifier | Annotated[list[Identifier], MaxLen(20)] | int | float | None = None
    run: Identifier | None = None
    option: Identifier | None = None
    item: Identifier | None = None
    language: Annotated[str, Len(1, 40)] | None = None
    """The language to open the lesson in; `None` for English."""
    still: bool = False
    """True if time stops in the step until the learner's next command."""

    @property
    def is_play(self) -> bool:
        """True if this starts the clock again if it was stopped."""
        return self.action not in ("answer", "hint", "drag", "explore", "leave")


LINE_CHARACTERS_MAX = 2_000
"""The longest line that a message may turn into."""


@dataclass(frozen=True, slots=True)
class Plan:
    """Instructions for a room: begin a new run if there's a `start`, then carry out `line`, if any."""

    start: Start | None = None
    line: str | None = None
    speed: float | None = None
    """The run's speed, if the step sets one."""
    leaves: bool = False
    """True if the room leaves the lesson and shows what a new visitor sees."""
    holds: bool = False
    """True if the new run opens at a result, where time stands still."""
    left: dict[str, Any] | None = None
    """The run to play again from `start`, if the learner left one in the step: see `rooms/resuming.py`."""


def left_name(lesson: str, step: str) -> str:
    """Return the name in `Start.kept` of the learner's own run in a step."""
    return f"{lesson}/{step}"


def plan(library: Library, request: LessonRequest, run: object, kept: Kept) -> Plan:
    """Check a message and return the plan for it; `kept` holds the learner's progress by lesson.

    Raises `CommandRefused`."""
    if request.action == "open":
        return _open(library, request, run if isinstance(run, LessonPosition) else None, kept)
    if not isinstance(run, LessonPosition):
        raise CommandRefused("No lesson is open here. Open one first.")
    match request.action:
        case "next":
            return _next(run, kept)
        case "answer":
            return Plan(line=_answer(run, _needed(request.question, "question"), request.answer))
        case "hint":
            return Plan(line=f"{LESSON_LINE}hint")
        case "drag":
            return Plan(line=f"{LESSON_LINE}drag {_needed(request.step, 'step')}")
        case "explore":
            return Plan(line=f"{LESSON_LINE}explore")
        case "restore":
            return _fresh(run)
        case "again":
            lesson, first = run.session.lesson, run.session.lesson.steps[0]
            return Plan(start_of(lesson, first, {}), speed=_first_speed(lesson, first, run))
        case "show":
            return _fresh(run, run.act_of("show", ""))
        case "run":
            return _run(run, _needed(request.run, "run"))
        case "refute":
            return _refute(run, _needed(request.question, "question"), _needed(request.option, "option"))
        case "sentence":
            return _sentence(run, _needed(request.item, "item"))
        case "result":
            place = END + run.act_of("sentence", _needed(request.item, "item")).stage
            return Plan(start_of(run.session.lesson, run.session.step, run.memory, place), holds=True)
        case _:
            return Plan(leaves=True)


def start_of(lesson: Lesson, step: Step, memory: dict[str, Any], place: str | None = None) -> Start:
    """Return the start of a run in a lesson."""
    return Start(lesson=lesson.id, step=step.id, place=place, memory=memory, language=lesson.language)


def _needed(value: str | None, name: str) -> str:
    if value is None:
        raise CommandRefused(f"The lesson message needs the field {name}.")
    return value


def _fresh(run: LessonPosition, act: Act | None = None) -> Plan:
    """Return the plan for the step's run anew, or for the new run in which an act is played."""
    session = run.session
    start = start_of(session.lesson, session.step, run.memory, act.place if act else None)
    return Plan(start, LESSON_LINE + act.command if act else None, session.plan.scene.speed)


def _open(library: Library, request: LessonRequest, run: LessonPosition | None, kept: Kept) -> Plan:
    lesson = library.find(_needed(request.lesson, "lesson"), request.language)
    step = None
    if request.step is not None:
        found = library.locate(lesson, request.step, request.language)
        if found is None:
            known = ", ".join(step.id for step in lesson.steps)
            raise CommandRefused(f"The lesson {lesson.id} has no step {request.step}. Steps: {known}.")
        lesson, step = found
    if run is None or run.session.lesson.id != lesson.id:
        step = step or lesson.steps[0]
        # Don't carry a speed over from another lesson: half a second may matter here.
        speed = lesson.plan[step.id].start.speed or 1.0
        return _arrival(library, lesson, step, kept.get(lesson.id, {}), speed, kept)
    present = run.session
    if step is None:
        found = library.locate(lesson, present.step.id, request.language)
        step = found[1] if found is not None and found[0].id == lesson.id else lesson.steps[0]
    if present.lesson.revision != lesson.revision:
        return _arrival(library, lesson, step, run.memory, _first_speed(lesson, step, run), kept)
    return Plan() if present.step.id == step.id else _go_to(run, lesson, step, kept)


def _arrival(
    library: Library, lesson: Lesson, step: Step, memory: dict[str, Any], speed: float | None, kept: Kept
) -> Plan:
    """Return the plan for a step's new run.

    A step opens as the learner left it. Without a run of their own, a finished one opens at its end, which
    its words describe."""
    may_be_finished = memory and step.id in memory.get("finished", [step.id])
    left = kept.get(left_name(lesson.id, step.id))
    if left and (left["revision"], left["is_finished"]) == (lesson.revision, bool(may_be_finished)):
        start = replace(start_of(lesson, step, memory, left["place"]), step=left["step"])
        return Plan(start, speed=left["speed"], holds=not left["playing"], left=left)
    if may_be_finished and lesson.kind in ("lesson", "outage", "practice"):
        record = carried_over(library, lesson, memory)
        # After an edit, it may have a new prediction that its end would give away.
        is_answered = all(each.id in record.answers for each in step.questions if each.is_prediction)
        act = lesson.plan[step.id].ending(LearnerRecord(memory).items)
        if step.id in record.finished and is_answered and act is not None:
            return Plan(start_of(lesson, step, memory, END + act.stage), speed=speed, holds=True)
    return Plan(start_of(lesson, step, memory), speed=speed)


def _first_speed(lesson: Lesson, step: Step, run: LessonPosition) -> float | None:
    """Return the speed for a step's new run, resetting one that the previous step had set."""
    return lesson.plan[step.id].start.speed or (1.0 if run.session.plan.start.speed else None)


def _next(run: LessonPosition, kept: Kept) -> Plan:
    lesson = run.session.lesson
    if run.session.step.id == lesson.steps[-1].id:
        raise CommandRefused("This is the last step.")
    return _go_to(run, lesson, lesson.steps[lesson.steps.index(run.session.step) + 1], kept)


def _go_to(run: LessonPosition, lesson: Lesson, step: Step, kept: Kept) -> Plan:
    arrival = _arrival(run.library, lesson, step, run.memory, _first_speed(lesson, step, run), kept)
    is_new = not arrival.holds and arrival.left is None
    if is_new and run.can_go_on(step) and run.session.act is None and run.has_happened():
        return Plan(line=f"{LESSON_LINE}step {step.id}", speed=lesson.plan[step.id].scene.speed)
    return arrival


def _answer(run: LessonPosition, question: str, answer: Any) -> str:
    found = run.session.lesson.question_named(question)
    if found is not None:
        checked_answer(found, answer)
    line = f"{LESSON_LINE}answer {question} {json.dumps(answer)}"
    if len(line) > LINE_CHARACTERS_MAX:
        raise CommandRefused("This answer is too long.")
    return line


def _run(run: LessonPosition, name: str) -> Plan:
    session = run.session
    left_by = session.plan.cluster_left_by(name)
    # This cluster can't repeat an experiment that continues another, but a new one can.
    is_repeat = left_by is not None and name in session.played
    act = session.lesson.act(f"run:{name}")[1] if is_repeat else run.act_of("run", name)
    if act.place is None and session.is_home and session.act is None and run.may_measure(name):
        return Plan(line=LESSON_LINE + act.command)
    if left_by is not None:
        start = start_of(session.lesson, session.step, run.memory, f"{END}run:{left_by.id}")
        return Plan(start, LESSON_LINE + act.command, session.plan.scene.speed)
    return _fresh(run, act)


def _refute(run: LessonPosition, question: str, option: str) -> Plan:
    act = run.act_of("refute", f"{question}.{option}")
    if question not in run.session.memory.answers:
        raise CommandRefused("Answer the question first.")
    return _fresh(run, act)


def _sentence(run: LessonPosition, name: str) -> Plan:
    fresh = _fresh(run, run.act_of("sentence", name))
    is_timed = any(each.id == name for each in run.session.lesson.said)
    return replace(fresh, speed=1.0) if is_timed else fresh
