"""The plan of a lesson: how each step starts, what it can play, and whether time passes in it.

The player, the check, the slides and the site's preludes all read it, as `Lesson.plan`. `documents.page_plan`
gives it to the page.

An act is a script that a step can play, such as an experiment or a task's solution. Each block declares its
own acts, so the plan's readers needn't know the kinds of block. Each value of a slider is an act too: the
server plays them all a step ahead, and moving the slider only chooses a picture.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from itertools import takewhile
from typing import TYPE_CHECKING

from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.scene import Setup

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step


class StepPlan:
    """The plan of one step."""

    def __init__(self, lesson: Lesson, step: Step, previous: StepPlan | None) -> None:
        self.lesson, self.step = lesson, step
        acts = (act for block in step.blocks for act in block.acts)
        self.acts = sorted(acts, key=lambda act: act.kind != "show")
        """Everything that it can play: the solution first, because the experiments build on it."""
        self.premise: Act | None = next((act for act in self.acts if act.premise_lines), None)
        """The act whose first lines have been played when the step opens."""
        scene = step.setup or Setup()
        scene = scene if self.premise is None else replace(scene, is_still=True)
        self.scene: Setup = scene
        """Its scene block, or one that changes nothing. The run is paused on a premise."""
        self.earlier: tuple[StepPlan, ...] = (
            () if previous is None or scene.is_fresh else (*previous.earlier, previous)
        )
        """The steps whose run it continues."""
        self.start: Setup = self.earlier[0].scene if self.earlier else scene
        """The scene block that its run begins with."""
        is_after_try = previous is not None and previous.premise in previous.sentences
        self.needs_new_run: bool = scene.is_fresh or scene.is_still or is_after_try
        """True if it can't begin at whatever moment the learner leaves the step before it."""
        self.follows_still: bool = (
            previous is not None and previous.scene.is_still and previous.step.task is None
            and not (scene.is_fresh or is_after_try or self.premise)
        )  # fmt: skip
        """True if it can still go on in a run that rests where the step before it ends."""
        is_waiting = any(block.pauses for block in step.blocks)
        self.is_paused = scene.is_still or (step.task is None if lesson.kind == "interview" else is_waiting)
        """True if a page opens it with time paused. Only a still scene also fixes the moment."""
        self.sentences: list[Act] = [act for act in self.acts if act.kind == "sentence"]
        self.apart = [act for act in self.acts if act.kind == "run" and act.place is not None]
        """The experiments that have a run of their own."""
        own = (act for act in self.acts if act.place is None and act.lines)
        self.path = [replace(act, kind="setup") if act.kind == "show" else act for act in own]
        """The acts of a learner who does everything in its own run. The solution counts as their own."""

    @property
    def lingers(self) -> bool:
        """True if its run goes on while a learner waits to start one of its experiments."""
        return not self.scene.is_still and any(act.kind == "run" for act in self.path)

    @property
    def speed(self) -> float:
        """The speed that it sets, or else the latest one before it in the same run."""
        return [1.0, *filter(None, (each.scene.speed for each in (*self.earlier, self)))][-1]

    def ending(self, played: Collection[str]) -> Act | None:
        """Return the act whose end a finished step shows, given the sentences that the learner has played."""
        solving = [
            item for item in self.step.sentences if item.id in played and (item.solves or item.is_best)
        ]
        stages = [item.act.stage for item in solving]
        acts = (act for act in reversed(self.acts) if act.kind != "sentence" or act.stage in stages)
        return next((act for act in acts if act.lines), None)

    def act(self, stage: str) -> Act | None:
        """Return the act of a stage, or `None` if that's not in this step."""
        return next((act for act in self.acts if act.stage == stage), None)

    def leading_to(self, act: Act) -> list[Act]:
        """Return the acts of this step that a learner plays before one, in the same run."""
        # In a still step, each experiment starts from the same moment, unless it follows on from another.
        if act.place is not None or (self.scene.is_still and self.cluster_left_by(act.name) is None):
            return []
        return [each for each in takewhile(lambda each: each is not act, self.acts) if each.place is None]

    def runs_before(self, run: str) -> list[Experiment]:
        """Return the experiments above one that must run first: it continues them, or they answer other
        predictions."""
        own = self.lesson.predictions(run)
        above = takewhile(lambda each: each.id != run, self.step.experiments)
        if any(each.id == run and each.continues for each in self.step.experiments):
            return list(above)
        return [each for each in above if any(bet not in own for bet in self.lesson.predictions(each.id))]

    def cluster_left_by(self, run: str) -> Experiment | None:
        """Return the experiment whose cluster this one continues, or `None` if it starts its own."""
        act = self.act(f"run:{run}")
        if act is None or act.place is not None:
            return None
        return next((each for each in reversed(self.runs_before(run)) if each.setup is None), None)


def plan_of(lesson: Lesson) -> dict[str, StepPlan]:
    """Return the plan of each step, in order, by the step's id."""
    plans, previous = {}, None
    for step in lesson.steps:
        plans[step.id] = previous = StepPlan(lesson, step, previous)
    return plans
