"""A lesson's answer key as data, for programs. Printed handouts are in `server.lectures.handout`.

The lesson is played once on its first seed, a slice at a time and within a limit. The results are cached
until the lesson or one of its scenes changes.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from typing import Any

from server.cluster.commands import CommandRefused
from server.language import Expect
from server.lessons import results
from server.lessons.blocks.questions import Question
from server.lessons.blocks.run import Experiment
from server.lessons.blocks.tries import Tries
from server.lessons.check.player import Player, Truths, merge
from server.lessons.library import Library, scenes_of
from server.lessons.play import LessonPlay
from server.lessons.records import Lesson
from server.lessons.requests import start_of
from server.lessons.session import LearnerRecord
from server.work import SharedWork, Work

SLICE_EVENTS = 500
"""Events to play before yielding, so that other requests get their turn."""
SLICES_MAX = 400
"""The most slices to play for a handout; answers that aren't measured by then stay blank."""


class Handouts:
    """Measured answers by lesson; each lesson is played once."""

    def __init__(self, library: Library) -> None:
        self.library = library
        self._kept: dict[str, tuple[object, SharedWork[Truths]]] = {}

    def truths(self, lesson: Lesson) -> Work[Truths]:
        """Play a lesson if necessary, and return the measured value for every question."""
        name = f"{lesson.kind} {lesson.id}"
        state = (lesson.revision, [self.library.scenarios.get(scene) for scene in scenes_of(lesson)])
        kept = self._kept.get(name)
        if kept is None or kept[0] != state or kept[1].problem:
            kept = self._kept[name] = (state, SharedWork(self._measuring(lesson)))
        return (yield from kept[1].result())

    def _measuring(self, lesson: Lesson) -> Work[Truths]:
        found = Truths()
        yield from islice(_playing(self.library, lesson, found), SLICES_MAX)
        return found


def _playing(library: Library, lesson: Lesson, truths: Truths) -> Iterator[None]:
    """Play a lesson, a slice at a time. If something stops early, its questions aren't measured."""
    player, seed = Player(library, lesson), lesson.seeds[0]
    play: LessonPlay | None = None
    for plan in lesson.plan.values():
        try:
            if play is not None and play.can_go_on(plan.step):
                play.enter(plan.step)
            else:
                play = player.open(plan.step, seed)
            if play is not None:
                for act in plan.path:
                    yield from play.performing(act, SLICE_EVENTS)
                    if act.kind == "setup":
                        player.settle(play)
                merge(truths, play.session.memory.measured)
        except CommandRefused:
            play = None
        for act in plan.apart:
            if (own := player.open(plan.step, seed, act.place)) is not None:
                with suppress(CommandRefused):
                    yield from own.performing(act, SLICE_EVENTS)
                merge(truths, own.session.memory.measured)
        for act in plan.sentences if lesson.kind == "interview" else ():
            with suppress(CommandRefused):
                start = start_of(lesson, plan.step, {}, act.place)
                own = LessonPlay(start, lesson, plan.step, library, is_ready=False)
                yield from islice(own.before, SLICE_EVENTS, None, SLICE_EVENTS)
                yield from own.performing(act, SLICE_EVENTS)
                truths[act.stage] = own.session.memory.as_json()


# --- the answers -----------------------------------------------------------------------------------


def answers(lesson: Lesson, truths: Truths) -> dict[str, Any]:
    """Return the right answers, the results of experiments and the solutions of tasks, each by id.

    Unmeasured questions are left out. The settings that a step offers to try are listed under its id."""
    right = {each.id: _right(each, truths) for each in lesson.questions()}
    runs = [run for step in lesson.steps for run in step.experiments]
    tasks = [step.task for step in lesson.steps if step.task is not None]
    return {
        "questions": {name: found for name, found in right.items() if found is not None},
        "runs": {run.id: _shown(lesson, run, truths) for run in runs},
        "tasks": {task.id: [line.text for line in task.solution] for task in tasks if task.solution},
        "sentences": {
            item.id: results.sentence_result(item, LearnerRecord(truths.get(f"item:{item.id}")))
            for step in lesson.steps
            for item in step.sentences
        },
        "tries": {
            step.id: {item.id: item for each in step.blocks if isinstance(each, Tries) for item in each.items}
            for step in lesson.steps
        },
    }


def _right(question: Question, truths: Truths) -> dict[str, Any] | None:
    """Return the right answer to a question, or `None` if it wasn't measured."""
    measure = question.measure
    if measure is None:
        return {
            "options": [question.answer],
            "happened": None,
            "why": _why(question, [question.answer]),
        }
    if not results.is_measured(question, truths):
        return None
    correct = [] if question.choice == "number" else results.matched(question, truths)
    if question.choice in ("one", "order") and not correct:
        return None
    # The handout marks the right options, so only a number needs to be spelled out.
    told = results.detail(question, truths)
    if told is None and question.choice == "number":
        told = results.happened(question, truths)
    return {"options": correct, "happened": told, "why": _why(question, correct)}


def _why(question: Question, correct: Sequence[str | None]) -> str | None:
    option = question.option(correct[0] or "") if question.choice == "one" and correct else None
    return option.why if option is not None else None


def _shown(lesson: Lesson, run: Experiment, truths: Truths) -> dict[str, Any]:
    """Return an experiment's result for each question that it answers, and the `expect` lines it proves."""
    found = []
    for question in lesson.questions():
        measure = question.measure
        if measure is None or measure.stage != f"run:{run.id}" or not results.is_measured(question, truths):
            continue
        told = [results.happened(question, truths), results.detail(question, truths)]
        found.append({"asked": question.ask, "told": [text for text in told if text is not None]})
    claims = [line.text.removeprefix("expect ") for line in run.script if isinstance(line.action, Expect)]
    return {"answers": found, "claims": claims}
