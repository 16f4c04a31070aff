"""Records the runs of a lesson, each as a learner who does everything in order would see it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import chain, takewhile

from server.teaching.lectures.slides.clips import Clip, ClipRecipe, fingerprint
from server.teaching.lectures.slides.key_moments import key_moments
from server.teaching.lectures.slides.lag import CHARTS, LagSampler
from server.teaching.lectures.slides.recorder import EXACT_STEPS_MAX, Recorder, skip, steps_until
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.questions import Option, Question
from server.teaching.lessons.library import Library, scenes_of
from server.teaching.lessons.opening import refutation
from server.teaching.lessons.play import SETTLE_US, LessonPlay
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.rehearsals import Rehearsals
from server.teaching.lessons.requests import start_of
from server.teaching.lessons.results import sentence_result
from server.work import Work


class LessonRuns:
    """The recipes of a lesson's runs."""

    def __init__(self, library: Library, lesson: Lesson) -> None:
        self._library = library
        self._lesson = lesson
        scenes = map(library.scene, sorted(scenes_of(lesson)))
        self._name = (lesson.id, lesson.language, lesson.revision, fingerprint(*scenes))

    def recipe(self, name: str, make: Callable[[], Work[Clip]]) -> ClipRecipe:
        """Return a recipe whose name is unique within the lesson."""
        return ClipRecipe((*self._name, name), make)

    def opening(self, step: Step) -> ClipRecipe:
        """Return the cluster as a step finds it."""
        return self.recipe(f"step:{step.id}", partial(self._recorded, step, None))

    def stage(self, stage: str) -> ClipRecipe:
        """Return the run of one of the lesson's acts."""
        plan, act = self._lesson.act(stage)
        return self.recipe(stage, partial(self._recorded, plan.step, act))

    def refutation(self, step: Step, question: Question, option: Option) -> ClipRecipe | None:
        """Return the run, or the part of the question's own, that shows why an option is wrong."""
        name = f"{question.id}.{option.id}"
        if option.replay is not None and question.stages:
            return self.recipe(f"replay:{name}", partial(self._replayed, question.stages[0], name))
        if option.show is None:
            return None

        def shown() -> Work[Clip]:
            act = refutation(self._library.scenes, self._lesson, question.id, option.id)
            return (yield from self._recorded(step, act))

        return self.recipe(f"show:{name}", shown)

    def played(self, step: Step, act: Act) -> Work[LessonPlay]:
        """Return the run of an act at its end. Raises `CommandRefused`."""
        play, opening = self._opened(step, act)
        with play.fast_forward():
            yield from skip(play, chain(opening, _playing(play, act)))
        return play

    def _opened(self, step: Step, act: Act | None) -> tuple[LessonPlay, Iterator[None]]:
        """Return the run for an act, and the work that leads up to it."""
        start = start_of(self._lesson, step, {}, act.place if act else None)
        play = LessonPlay(start, self._lesson, step, self._library, is_ready=False)
        earlier = self._lesson.plan[step.id].leading_to(act) if act else []
        return play, chain(Rehearsals().opening(play, play.before), self._leading_up(play, earlier, act))

    def _leading_up(self, play: LessonPlay, earlier: Sequence[Act], act: Act | None) -> Iterator[None]:
        """Play the acts before one. Those that it continues are its premise, which a "what if" can change."""
        continued = sum(1 for _ in takewhile(self._continues, reversed([*earlier, act])))
        for place, each in enumerate(earlier):
            if place == len(earlier) - continued:
                play.premise_start = play.premise_start or (len(play.commands), play.now_us)
            yield from _playing(play, each)

    def _continues(self, act: Act | None) -> bool:
        experiment = self._lesson.experiment(act.name) if act and act.kind == "run" else None
        return experiment is not None and experiment.continues

    def _recorded(self, step: Step, act: Act | None) -> Work[Clip]:
        play, opening = self._opened(step, act)
        lag = _sampler(play, step)
        yield from skip(play, opening)
        # A sentence of an answer has its own timing.
        speed = play.session.plan.speed if play.sentence is None else 1.0
        recorder = Recorder(play, speed, lag)
        experiment = self._lesson.experiment(act.name) if act and act.kind == "run" else None
        says = experiment.says if experiment else None
        is_one_press = experiment is not None and bool(says or experiment.continues)
        span = yield from recorder.record(_playing(play, act), is_brisk=is_one_press)
        has_traffic = any(each["background"] for each in play.state["operations"].values())
        captions = [line.caption for line in act.lines if line.caption] if act else []
        summary = play.state.get("summary")
        closing = summary["text"] if summary else ""
        if is_one_press:
            closing = says or closing
        elif act and play.sentence is None and not has_traffic and len(recorder.steps) <= EXACT_STEPS_MAX:
            moments = key_moments(recorder.steps, play.now_us, captions)
            span = yield from recorder.add_moments(span, moments)
            if moments and not (moments[-1].is_passing and closing):
                closing = moments[-1].sentence
        elif captions:
            closing = captions[-1]
        memory = play.session.memory
        item = self._lesson.sentence(act.name) if act and act.kind == "sentence" else None
        facts = {"measured": memory.measured, "sentence": item and sentence_result(item, memory)}
        return Clip((span,), {**facts, "closing": closing}, play.session.stopped, play.premise_start)

    def _replayed(self, stage: str, name: str) -> Work[Clip]:
        """Record the part of a run that an option names, which may begin in an earlier step.

        If that part never comes, record the whole experiment."""
        plan, act = self._lesson.act(stage)
        play, opening = self._opened(plan.step, act)
        lag = _sampler(play, plan.step)
        work = chain(opening, _playing(play, act))

        def found_us() -> list[int]:
            return play.session.replays[name].found_us if play.is_ready else []

        yield from skip(play, takewhile(lambda _: not found_us(), work))
        if not found_us():
            return (yield from self._recorded(plan.step, act))
        part = takewhile(lambda _: len(found_us()) < 2 or play.next_at_us() == found_us()[1], work)
        return Clip(((yield from Recorder(play, plan.speed, lag).record(part)),))


def _sampler(play: LessonPlay, step: Step) -> LagSampler | None:
    """Start sampling a run's lag, if the step or the sentence shows it."""
    is_in_step = step.focus is not None and not CHARTS.isdisjoint(step.focus.targets)
    if not is_in_step and (play.sentence is None or play.sentence.picture != "behind"):
        return None
    play.attach(sampler := LagSampler())
    return sampler


def _playing(play: LessonPlay, act: Act | None) -> Work[None]:
    """Play something to its end, and a solution until its goal is reached."""
    session = play.session
    if act is None:
        yield from steps_until(play, lambda: False, play.now_us)
        return
    play.begin(act)
    yield
    yield from steps_until(play, lambda: session.act is None)
    if act.kind == "show":
        yield from steps_until(play, lambda: not session.is_solving, play.now_us + SETTLE_US)
