"""A learner's position in a lesson, whether their room plays its own run or shares one."""

from __future__ import annotations

import json
from copy import deepcopy
from typing import TYPE_CHECKING, Any

from server.runs.run.frames import ScriptFrame
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.carry_over import cached_digests, finished_steps
from server.teaching.lessons.library import Library
from server.teaching.lessons.opening import refutation
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.session import Session

LESSON_LINE = "lesson "
"""The prefix of lines that are meant for the lesson, not the cluster."""
OWN_LINES = ("answer", "hint", "drag")
"""The lines that only change the learner's record, and leave the run alone."""


class LessonPosition:
    """The learner's progress, and what they may do next. It needs no cluster."""

    session: Session

    def __init__(self, start: Start, lesson: Lesson, library: Library) -> None:
        self.lesson_start = start
        self.library = library
        self.is_ready = False
        """True once the scene has been played, and `session` exists."""
        self.is_touched = False
        """True if the learner has given a command since the step began."""
        self.entered_us = 0
        """When the step began."""
        self._digests = cached_digests(library, lesson)

    if TYPE_CHECKING:

        @property
        def now_us(self) -> int:
            """Virtual time, which the run provides."""

        def take_steps(self) -> Any:
            """Return the steps since the last call, which the run provides."""

    @property
    def lesson(self) -> dict[str, Any] | None:
        """The learner's progress: the same object until something changes. None until the run is ready."""
        if not self.is_ready:
            return None
        lesson = self.session.lesson
        on_disk = self.library.named(lesson.kind, lesson.id)
        if on_disk is not None:  # It's missing while its author has a mistake in the file.
            self.session.tell_revision(self.library.translated(on_disk, lesson.language).revision)
        return self.session.document()

    @property
    def results(self) -> int:
        """How many playbacks have ended here with nothing left for the learner to do."""
        return self.session.results if self.is_ready else 0

    @property
    def memory(self) -> dict[str, Any]:
        """The learner's record, with what `carried_over` needs to know; empty if there isn't any."""
        memory = deepcopy(self.session.memory.as_json())
        if not any(memory.values()):
            return {}
        memory["finished"] = finished_steps(self.session.lesson, self.session.memory)
        return {**memory, "revision": self.session.lesson.revision, "digests": self._digests}

    def bookmark(self) -> dict[str, Any]:
        """Return the learner's record and step. They still make sense if the lesson is edited."""
        lesson, step = self.session.lesson, self.session.step
        position = [each.id for each in lesson.steps].index(step.id)
        return {**self.memory, "revision": lesson.revision, "step": step.id, "position": position}

    @property
    def script_frame(self) -> ScriptFrame | None:
        """Always `None`: the lesson panel shows the script instead."""
        return None

    @property
    def script_done(self) -> int:
        """Always 0; see `script_frame`."""
        return 0

    def _note_own_line(self, text: str) -> bool:
        """Carry out a line if it's one of `OWN_LINES`, and return whether it is. Raises `CommandRefused`."""
        action, _, rest = text.removeprefix(LESSON_LINE).partition(" ")
        if not text.startswith(LESSON_LINE) or action not in OWN_LINES:
            return False
        if action == "hint":
            self.session.hint()
        elif action == "drag":
            self.session.note_drag(rest)
        else:
            question, _, answer = rest.partition(" ")
            self.session.answer(question, _read_json(answer))
        return True

    def act_of(self, kind: str, name: str) -> Act:
        """Return what a learner asks to have played. Raises `CommandRefused` if they can't have it."""
        session, lesson = self.session, self.session.lesson
        if kind == "run":
            session.check_may_run(name)
            return lesson.act(f"run:{name}")[1]
        if kind == "refute":
            question, _, option = name.partition(".")
            return refutation(self.library.scenes, lesson, question, option)
        if kind == "sentence":
            if lesson.sentence(name) is None:
                raise CommandRefused(f"This answer has no sentence called {name}.")
            return lesson.act(f"item:{name}")[1]
        solution = session.plan.act(f"do:{session.step.id}")
        if solution is None or not solution.lines:
            raise CommandRefused("This step has no solution to show.")
        return solution

    def _check_idle(self) -> None:
        if self.session.act is not None:
            raise CommandRefused(
                "An experiment is still running. Wait until it's finished, or restore the scene."
            )

    def can_go_on(self, step: Step, *, may_pass: bool = False) -> bool:
        """Return whether a step can begin in this run: it's the next one, and the moment suits it."""
        steps = self.session.lesson.steps
        ahead = list(steps[steps.index(self.session.step) + 1 :])
        if may_pass and step in ahead:
            acting = [each for each in ahead if each.setup or each.task or each.experiments]
            plan = self.session.lesson.plan
            is_needed = any(each is step or plan[step.id] in plan[each.id].earlier for each in acting)
            ahead = [each for each in ahead if each is step or (is_needed and each in acting)]
        is_next = bool(ahead) and ahead[0] is step
        own = self.session.lesson.plan[step.id]
        is_at_end = own.follows_still and not self.is_touched and self.now_us == self.session.rested_us
        return is_next and (is_at_end or not own.needs_new_run) and self.session.is_home

    def has_happened(self) -> bool:
        """Return whether the goal and all experiments that the next step builds on have happened in this run.

        It doesn't if the learner skipped them, one stopped early, or the scene was restored."""
        session = self.session
        is_reached = session.step.task is None or (
            session.task is not None and session.task.reached_us is not None
        )
        due = [act.name for act in session.plan.path if act.kind == "run"]
        return is_reached and session.stopped is None and all(name in session.played for name in due)

    def may_measure(self, experiment: str) -> bool:
        """Return whether an experiment can run in this cluster as it is.

        It can't run twice, nor after the learner has changed something in a step without a task, nor later
        than a still step began, unless it follows on from another experiment."""
        plan = self.session.plan
        needs_start = plan.scene.is_still and plan.cluster_left_by(experiment) is None
        has_moved = needs_start and self.now_us > self.entered_us
        has_changed = self.is_touched and self.session.step.task is None
        return experiment not in self.session.played and not has_moved and not has_changed


def _read_json(text: str) -> Any:
    try:
        return json.loads(text)
    except (ValueError, RecursionError):
        raise CommandRefused("This answer isn't valid JSON.") from None
