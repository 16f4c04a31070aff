"""Records the runs of a lesson, each as a learner who does everything in order would see it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import chain, takewhile
from typing import NamedTuple

from server.lectures.slides.clips import Clip, ClipRecipe, fingerprint
from server.lectures.slides.lag import CHARTS, LagSampler
from server.lectures.slides.recorder import Recorder, skip, steps_until
from server.lessons.blocks.focus import Focus
from server.lessons.blocks.questions import Option, Question
from server.lessons.blocks.sentences import Sentence
from server.lessons.library import Library
from server.lessons.opening import show_lines
from server.lessons.play import LessonPlay
from server.lessons.records import Lesson, Step
from server.lessons.rehearsals import Rehearsals
from server.lessons.requests import start_of
from server.lessons.results import sentence_result
from server.lessons.session import Act, LearnerRecord, Session
from server.work import Work

SETTLE_US = 30_000_000
"""How long a goal may take to be reached after the last line of its solution."""


class _Plan(NamedTuple):
    """A run in a lesson."""

    step: Step
    place: str | None = None
    """As `open_place` names it; `None` for the step's own run."""
    act: Act | None = None
    """The commands that the hall watches."""
    earlier: tuple[Act, ...] = ()
    """The step's commands that a learner has played before those."""


class LessonRuns:
    """The recipes of a lesson's runs."""

    def __init__(self, library: Library, lesson: Lesson) -> None:
        self._library = library
        self._lesson = lesson
        setups = (setup for block in lesson.blocks() for setup in block.setups)
        names = sorted({lesson.scene, *(setup.use for setup in setups if setup.use)})
        self._name = (
            lesson.id,
            lesson.language,
            lesson.revision,
            fingerprint(*map(library.scenarios.get, names)),
        )

    def opening(self, step: Step) -> ClipRecipe:
        """Return the cluster as a step finds it."""
        return self._recipe(f"step:{step.id}", _Plan(step))

    def stage(self, stage: str) -> ClipRecipe:
        """Return an experiment or a task's solution: `run:<id>` or `do:<step>`."""
        return self._recipe(stage, self._plan_of(stage))

    def sentence(self, step: Step, item: Sentence) -> ClipRecipe:
        """Return a sentence of an answer, or a setting to try."""
        place = f"item:{item.id}"
        return self._recipe(place, _Plan(step, place, Act("sentence", item.id, item.script)))

    def refutation(self, step: Step, question: Question, option: Option) -> ClipRecipe | None:
        """Return the run, or the part of the question's own, that shows why an option is wrong."""
        name = f"{question.id}.{option.id}"
        if option.replay is not None and question.measure is not None:
            return ClipRecipe(
                (*self._name, f"replay:{name}"), partial(self._replayed, question.measure.stage, name)
            )
        if option.show is None:
            return None

        def shown() -> Work[Clip]:
            lines = show_lines(self._library.scenes, self._lesson, question.id, option.id)
            return (yield from self._recorded(_Plan(step, f"show:{name}", Act("refute", name, lines))))

        return ClipRecipe((*self._name, f"show:{name}"), shown)

    def _recipe(self, name: str, plan: _Plan) -> ClipRecipe:
        return ClipRecipe((*self._name, name), partial(self._recorded, plan))

    def _plan_of(self, stage: str) -> _Plan:
        lesson, name = self._lesson, stage.partition(":")[2]
        step = next(each for each in lesson.steps if stage in _acts(each))
        acts, experiment = _acts(step), lesson.experiment(name) if stage.startswith("run:") else None
        if experiment is None:
            return _Plan(step, None, acts[stage])
        if experiment.setup is not None:
            return _Plan(step, stage, acts[stage])
        # In a still step, each experiment starts from the same moment, unless it follows on from another.
        is_still = step.setup is not None and step.setup.is_still
        if is_still and Session(lesson, step, LearnerRecord(), True).cluster_left_by(name) is None:
            return _Plan(step, None, acts[stage])
        apart = [f"run:{each.id}" for each in step.experiments if each.setup is not None]
        earlier = takewhile(lambda each: each != stage, acts)
        return _Plan(step, None, acts[stage], tuple(acts[each] for each in earlier if each not in apart))

    def _opened(self, plan: _Plan) -> tuple[LessonPlay, Iterator[None]]:
        """Return a plan's run, and the work that leads up to its act."""
        start = start_of(self._lesson, plan.step, {}, plan.place)
        play = LessonPlay(start, self._lesson, plan.step, self._library, is_ready=False)
        return play, chain(
            Rehearsals().opening(play, play.before), *(_playing(play, act) for act in plan.earlier)
        )

    def _recorded(self, plan: _Plan) -> Work[Clip]:
        play, opening = self._opened(plan)
        lag = _sampler(play, plan.step)
        yield from skip(play, opening)
        segment = yield from Recorder(play, self._speed(plan), lag).record(_playing(play, plan.act))
        memory = play.session.memory
        item = self._lesson.sentence((plan.place or "").removeprefix("item:"))
        facts = {"measured": memory.measured, "sentence": item and sentence_result(item, memory)}
        return Clip((segment,), facts, play.session.stopped)

    def _replayed(self, stage: str, name: str) -> Work[Clip]:
        """Record the part of a run that an option names, which may begin in an earlier step.

        If that part never comes, record the whole experiment."""
        plan = self._plan_of(stage)
        play, opening = self._opened(plan)
        lag = _sampler(play, plan.step)
        work = chain(opening, _playing(play, plan.act))

        def found_us() -> list[int]:
            return play.session.replays[name].found_us if play.is_ready else []

        yield from skip(play, takewhile(lambda _: not found_us(), work))
        if not found_us():
            return (yield from self._recorded(plan))
        part = takewhile(lambda _: len(found_us()) < 2 or play.next_at_us() == found_us()[1], work)
        return Clip(((yield from Recorder(play, self._speed(plan), lag).record(part)),))

    def _speed(self, plan: _Plan) -> float:
        """Return the speed that the step has asked for, or the latest one before it in the same run."""
        lesson = self._lesson
        if plan.place in [f"item:{each.id}" for each in lesson.said]:
            return 1.0  # Such a sentence has its own timing.
        steps = lesson.steps[lesson.steps.index(lesson.base(plan.step)) : lesson.steps.index(plan.step) + 1]
        return [1.0, *(each.setup.speed for each in steps if each.setup and each.setup.speed)][-1]


def _sampler(play: LessonPlay, step: Step) -> LagSampler | None:
    """Start sampling a run's lag, if the step shows it."""
    if not any(isinstance(block, Focus) and not CHARTS.isdisjoint(block.targets) for block in step.blocks):
        return None
    play.attach(sampler := LagSampler())
    return sampler


def _acts(step: Step) -> dict[str, Act]:
    """Return what can be played in a step, by stage, in the order that its run takes it."""
    solution = {f"do:{step.id}": Act("show", step.id, step.task.solution)} if step.task else {}
    return solution | {f"run:{each.id}": Act("run", each.id, each.script) for each in step.experiments}


def _playing(play: LessonPlay, act: Act | None) -> Work[None]:
    """Play something to its end, and a solution until its goal is reached."""
    session = play.session
    if act is None:
        yield from steps_until(play, lambda: False, play.now_us)
        return
    play.begin(replace(act))
    yield
    yield from steps_until(play, lambda: session.act is None)
    if act.kind == "show":
        yield from steps_until(play, lambda: not session.is_solving, play.now_us + SETTLE_US)
