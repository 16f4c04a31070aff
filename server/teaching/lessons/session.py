"""One learner's progress in one lesson: answers, measurements, hints and goals.

A session observes a live run and is told what the learner does; `document` returns what the page shows.
Its `memory` outlives the run, because restoring a scene begins a new one.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from copy import copy
from dataclasses import replace
from itertools import pairwise
from typing import Any, NamedTuple

from server.observers.language import Expression, compile_expression
from server.observers.language.facts import Facts
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import results
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.drag import Drag
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.sentences import Sentence
from server.teaching.lessons.clauses import TaskWatch, WatchedCondition
from server.teaching.lessons.limits import locked, refusal
from server.teaching.lessons.measures import Gauge, ReplayWatch, measured
from server.teaching.lessons.plan import StepPlan
from server.teaching.lessons.records import Lesson, Step

ANSWER_MAX = 1e12
"""The largest number accepted as an answer."""


class Learned(NamedTuple):
    """Something that a run adds to a learner's record."""

    part: str
    """The attribute of `LearnerRecord`."""
    name: str
    value: Any = None
    stage: str = ""
    replaces: bool = True
    """False for a measured value that only counts if the learner has none."""


class LearnerRecord:
    """Everything a learner has done in a lesson, in a form that can be stored."""

    def __init__(self, stored: Mapping[str, Any] | None = None) -> None:
        stored = stored or {}
        self.answers: dict[str, Any] = dict(stored.get("answers", {}))
        self.measured: dict[str, dict[str, Any]] = {
            name: dict(values) for name, values in stored.get("measured", {}).items()
        }
        """Measured values by question, then by stage."""
        self.hints: dict[str, int] = dict(stored.get("hints", {}))
        self.reached: list[str] = list(stored.get("reached", []))
        """Steps whose goal the learner has reached."""
        self.shown: list[str] = list(stored.get("shown", []))
        """Steps whose solution the learner has watched."""
        self.runs: list[str] = list(stored.get("runs", []))
        self.items: dict[str, bool] = dict(stored.get("items", {}))
        """Sentences of an interview answer that were played, and whether each one held."""
        self.values: dict[str, list[str]] = dict(stored.get("values", {}))
        """Measured values by sentence, formatted for a person."""
        self.finished: list[str] = list(stored.get("finished", []))
        """Steps finished before this run, or by a drag. They stay finished, however they're edited."""

    @classmethod
    def that_allows_all(cls, lesson: Lesson) -> LearnerRecord:
        """Return a record with which no experiment has to wait for an answer or an earlier experiment."""
        runs = [run.id for step in lesson.steps for run in step.experiments]
        return cls({"answers": dict.fromkeys(each.id for each in lesson.questions()), "runs": runs})

    def add(self, learned: Learned) -> None:
        """Add what a run has shown."""
        part = getattr(self, learned.part)
        if learned.part == "measured":
            found = part.setdefault(learned.name, {})
            if learned.replaces or learned.stage not in found:
                found[learned.stage] = learned.value
        elif isinstance(part, dict):
            part[learned.name] = learned.value
        elif learned.name not in part:
            part.append(learned.name)

    def as_json(self) -> dict[str, Any]:
        """Return everything as JSON, to be stored with the room."""
        return {
            "answers": self.answers, "measured": self.measured, "hints": self.hints,
            "reached": self.reached, "shown": self.shown, "runs": self.runs, "items": self.items,
            "values": self.values, "finished": self.finished,
        }  # fmt: skip


class Session:
    """One lesson in one run."""

    def __init__(self, lesson: Lesson, step: Step, memory: LearnerRecord, is_home: bool) -> None:
        self.lesson = lesson
        self.step = step
        self.memory = memory
        self.is_home = is_home
        self.place: str | None = None
        """The kind of run, if it isn't the step's own: `show:bet.none`, `run:crash`, `explore` …"""
        self.revision = lesson.revision
        """The file's current revision, so that a page can tell that it's out of date."""
        self.counts = True
        """False while earlier steps are replayed to get here: that isn't the learner's own work."""
        self.task: TaskWatch | None = None
        self.commands = 0
        """Commands the learner has used towards the goal; waiting is free."""
        self.score: int | None = None
        """Commands it took to reach the goal; `None` if the solution was played."""
        self.is_shown = False
        """True if the solution was played in this run."""
        self.act: Act | None = None
        self.results = 0
        """How many playbacks have ended with nothing left for the learner to do."""
        self.stopped: str | None = None
        """Why the last experiment stopped early, if it did."""
        self.played: list[str] = []
        """Experiments begun in this run."""
        self.played_us: int | None = None
        """When this step's last experiment, solution or sentence began in this run."""
        self.rested_us = 0
        """When the step began, or its last act ended."""
        self._gauges: list[Gauge] = []
        self._task_gauges: list[Gauge] = []
        self.replays = {
            f"{question.id}.{option.id}": ReplayWatch(option.replay)
            for question in lesson.questions()
            for option in question.options
            if option.replay is not None
        }
        """Parts of this run that refute an option, by question and option."""
        self._learned: tuple[Learned, ...] = ()
        """This run's additions to `memory`. Nothing else that the run does depends on `memory`."""
        self._changes = 0
        self._expectation: WatchedCondition | None = None
        self._values: list[Expression] = []
        self._seen: tuple[object, ...] = ()
        self._document: dict[str, Any] | None = None

    @property
    def plan(self) -> StepPlan:
        """The plan of the current step."""
        return self.lesson.plan[self.step.id]

    @property
    def is_solving(self) -> bool:
        """True while the learner still has to reach this step's goal."""
        return self.task is not None and self.task.reached_us is None

    # --- sharing ---

    @property
    def version(self) -> tuple[int, ...]:
        """Changes whenever a copy would be different."""
        return self._changes, sum(len(each.found_us) for each in self.replays.values())

    def snapshot(self) -> Session:
        """Return a copy that shows this moment and doesn't watch the run. The goal isn't copied."""
        other = copy(self)
        other.played, other._document = list(self.played), None
        other.replays = {name: each.snapshot() for name, each in self.replays.items()}
        other._gauges, other._task_gauges, other._expectation, other._values = [], [], None, []
        return other

    def for_learner(self, memory: LearnerRecord, since: int = 0) -> Session:
        """Return a snapshot's copy with a learner's record, to which it adds what the run has shown."""
        other = copy(self)
        other.memory = memory
        for learned in self._learned[since:]:
            memory.add(learned)
        return other

    def in_place_of(self, earlier: Session) -> Session:
        """Return a snapshot's copy for a learner who had a copy of an earlier one."""
        other = self.for_learner(earlier.memory, len(earlier._learned))
        other.keep_learner_of(earlier)
        return other

    def keep_learner_of(self, other: Session) -> None:
        """Take over the record of a session of the same run, and its document unless that's outdated."""
        self.memory, self.revision = other.memory, other.revision
        self._document = other._document if self._changes == other._changes else None

    def _learn(self, learned: Learned) -> None:
        self._learned += (learned,)
        self.memory.add(learned)

    # --- the run ---

    def enter(self, step: Step, facts: Facts) -> None:
        """Begin a step: its goal counts from now on."""
        self.step, self.act, self.stopped = step, None, None
        self.commands, self.score, self.is_shown = 0, None, False
        self.rested_us, self.played_us = facts.now_us, None
        task = step.task if self.is_home else None
        self.task = None if task is None else TaskWatch(task, facts.now_us)
        self._task_gauges = self._gauges_of(f"do:{step.id}", facts) if task is not None else []
        self.observe(facts)
        self._changed()

    def recall(self, earlier: LearnerRecord) -> None:
        """Add whatever an earlier record has and this one lacks."""
        own, merged = self.memory.as_json(), {}
        for name, part in earlier.as_json().items():
            is_table = isinstance(part, dict)
            merged[name] = {**part, **own[name]} if is_table else list(dict.fromkeys(own[name] + part))
        self.memory = LearnerRecord(merged)
        self._document = None

    def explore(self) -> None:
        """Let the learner explore freely in this run: every command is allowed and nothing is judged."""
        self.is_home, self.place, self.task = False, "explore", None
        self._changed()

    def observe(self, facts: Facts) -> None:
        """Update everything that watches the run. Call it after every event."""
        for gauge in self._gauges:
            gauge.observe(facts)
        if self._expectation is not None:
            self._expectation.expression.observe(facts)  # It only has to hold at the sentence's end.
        for value in self._values:
            value.observe(facts)
        for replay in self.replays.values():
            replay.observe(facts)
        self.observe_task(facts)

    def observe_task(self, facts: Facts) -> None:
        """Update the goal alone. Call it also when only time has passed."""
        if self.task is None:
            return
        for gauge in self._task_gauges:
            gauge.observe(facts)
        if self.task.observe(facts):
            self._record(f"do:{self.step.id}", self._task_gauges, facts)
            self.score = None if self.is_shown else self.commands
            if self.counts:
                self._learn(Learned("reached", self.step.id))
            self.results += self.is_shown and self.act is None
        status = self.task.status()
        if status != self._seen:
            self._seen = status
            self._changed()

    def begin(self, act: Act, facts: Facts) -> None:
        """Start playing something; if it's an experiment, start measuring."""
        self.act, self.stopped, self.played_us = act, None, facts.now_us
        if act.kind == "run":
            self.played.append(act.name)
        elif act.kind == "show":
            self.is_shown = True
            self._learn(Learned("shown", self.step.id))
        self.measure(act, facts)
        self._changed()

    def measure(self, act: Act, facts: Facts) -> None:
        """Start to measure an experiment or a sentence, unless that began with its premise."""
        if act.kind == "run" and not self._gauges:
            self._gauges = self._gauges_of(act.stage, facts)
        elif act.kind == "sentence":
            item = self.lesson.sentence(act.name)
            assert item is not None
            self.watch(item, facts)

    def watch(self, item: Sentence, facts: Facts) -> None:
        """Start to measure a sentence, unless that began with its `before`."""
        if self._expectation is None:
            self._expectation = WatchedCondition(item.expect)
            self._values = [compile_expression(value) for value in item.values]
        self._expectation.observe(facts)
        for value in self._values:
            value.observe(facts)

    def progress(self, done: int) -> None:
        """Note how many lines of the current act are done."""
        if self.act is not None and self.act.done != done:
            self.act = replace(self.act, done=done)
            self._changed()

    def end(self, facts: Facts, stopped: str | None) -> None:
        """Finish the current act; `stopped` says why, if it stopped early."""
        act, self.act, self.stopped = self.act, None, stopped
        assert act is not None
        self.rested_us = facts.now_us
        self.results += not self.is_solving
        if stopped is None and act.kind == "run":
            self._record(f"run:{act.name}", self._gauges, facts)
            if self.counts:
                self._learn(Learned("runs", act.name))
        elif act.kind == "sentence" and self._expectation is not None:
            self._learn(Learned("items", act.name, stopped is None and self._expectation.observe(facts)))
            self._learn(Learned("values", act.name, [measured(value, facts) for value in self._values]))
            self._expectation, self._values = None, []
        self._gauges = []
        self._changed()

    def _gauges_of(self, stage: str, facts: Facts) -> list[Gauge]:
        """Return a gauge for each question that this stage measures."""
        return [Gauge(question, facts) for question in self.lesson.questions() if stage in question.stages]

    def _record(self, stage: str, gauges: list[Gauge], facts: Facts) -> None:
        for gauge in gauges:
            self._learn(Learned("measured", gauge.question.id, gauge.result(facts), stage, self.counts))

    # --- what the learner does ---

    def answer(self, name: str, answer: Any) -> None:
        """Store an answer. Raises `CommandRefused` if it isn't valid or the question is closed."""
        question = self._question(name)
        if question.is_observation and not results.is_measured(question, self.memory.measured):
            raise CommandRefused("Try it first: this question asks what you saw.")
        if not self.is_open(question):
            raise CommandRefused("This question is closed: you've already seen the right answer.")
        checked_answer(question, answer)
        self.memory.answers[name] = answer
        # A later step may have played this one's experiments to set its scene. The learner hasn't seen them.
        for run in self.step.experiments:
            if run.id not in self.memory.runs and not question.is_observation:
                self.memory.measured.get(name, {}).pop(f"run:{run.id}", None)
        self._document = None

    def hint(self) -> None:
        """Give one more hint. Raises `CommandRefused` if there are none left."""
        task = self.step.task
        given = self.memory.hints.get(self.step.id, 0)
        if task is None or given >= len(task.hints):
            raise CommandRefused("There are no more hints in this step.")
        self.memory.hints[self.step.id] = given + 1
        self._document = None

    def note_drag(self, step: str) -> None:
        """Finish a step whose slider was moved. Raises `CommandRefused` if it has none."""
        plan = self.lesson.plan.get(step)
        if plan is None or not any(isinstance(block, Drag) for block in plan.step.blocks):
            raise CommandRefused(f"This lesson has no step {step} with a slider.")
        if step not in self.memory.finished:
            self.memory.finished.append(step)
        self._document = None

    def check_may_run(self, name: str) -> None:
        """Refuse an experiment from another step, or one that the learner should predict first."""
        if name not in [run.id for run in self.step.experiments]:
            raise CommandRefused(f"This step has no experiment called {name}.")
        waiting = self.waiting_for(name)
        if waiting:
            raise CommandRefused(f"Answer this question first: {waiting[0].ask}")
        earlier = self.run_before(name)
        if earlier is not None:
            which = f"“{earlier.text}”" if earlier.text else "the experiment above"
            raise CommandRefused(f"Run {which} first: this one follows on from it.")

    def waiting_for(self, run: str) -> list[Question]:
        """Return the predictions that the learner must make before this experiment gives them away."""
        unanswered = (each for each in self.lesson.predictions(run) if each.id not in self.memory.answers)
        return [each for each in unanswered if self._is_here_or_before(each)]

    def run_before(self, name: str) -> Experiment | None:
        """Return the experiment that the learner must run before `name`, or `None`."""
        for run in self.plan.runs_before(name):
            if run.id not in self.memory.runs:
                return run
        left_by = self.plan.cluster_left_by(name)
        return left_by if left_by and (left_by.id not in self.played or name in self.played) else None

    def check_allowed(self, text: str) -> None:
        """Refuse a command that the step doesn't allow."""
        if self.act is not None:
            raise CommandRefused(
                "An experiment is still running. Wait until it's finished, or restore the scene."
            )
        if not self.is_home:
            return
        word = locked(self.step.setup, text)
        if word is not None:
            raise CommandRefused(
                f"You can't use {word} in this step yet. To use it now, choose “Explore freely” under Tools."
            )
        task = self.step.task
        if task is None:
            return
        word = refusal(task, text)
        if word is not None:
            place = "challenge" if self.lesson.challenge else "step"
            fits = "" if task.allow is None else f" You can use {', '.join(task.allow)}."
            raise CommandRefused(f"You can't use {word} in this {place}.{fits}")

    def count(self, by: int) -> None:
        """Add to the number of commands used; a negative number takes back refused ones.

        Nothing counts once the goal is reached."""
        if self.is_solving:
            self.commands += by
            self._changed()

    def _question(self, name: str) -> Question:
        question = self.lesson.question_named(name)
        if question is None:
            known = ", ".join(each.id for each in self.lesson.questions()) or "none"
            raise CommandRefused(f"There's no question called {name}. Questions here: {known}.")
        return question

    def _is_here_or_before(self, question: Question) -> bool:
        last = self.lesson.steps.index(self.step)
        return any(question in step.questions for step in self.lesson.steps[: last + 1])

    def is_open(self, question: Question) -> bool:
        """Return whether the learner can answer a question now."""
        if question.measure is None:
            return self.memory.answers.get(question.id) != question.answer
        if question.is_observation and not results.is_measured(question, self.memory.measured):
            return False  # It asks what the learner saw, and nothing has happened yet.
        if self.lesson.kind == "practice" and question.id in self.memory.answers:  # It's marked.
            return self.act is None and question.id not in self.memory.measured
        is_answered = question.id in self.memory.answers
        # The first of several runs that continue each other already shows a part of the answer.
        begun = (run for run in self.memory.runs if self._last_of(run) != run)
        has_begun = any(question in self.lesson.predictions(run) for run in begun)
        return not (is_answered and (has_begun or results.is_measured(question, self.memory.measured)))

    def _last_of(self, run: str) -> str:
        """Return the last of this step's experiments that continue one, or else that one itself."""
        for early, late in pairwise(self.step.experiments):
            if early.id == run and late.continues:
                run = late.id
        return run

    def is_done(self, run: str) -> bool:
        """Return whether an experiment has been run. One that another continues has to be played again if
        the learner left before the last of them. A replay of the first leads through them all again."""
        last = self._last_of(run)
        if any(self._last_of(each) == last for each in self.played):
            return run in self.memory.runs and run in self.played
        return run in self.memory.runs and last in self.memory.runs

    # --- the page ---

    def tell_revision(self, revision: str) -> None:
        """Note the revision of the lesson's file, which may have changed."""
        if revision != self.revision:
            self.revision, self._document = revision, None

    def _changed(self) -> None:
        """Note a change that the run has caused."""
        self._changes += 1
        self._document = None

    def document(self) -> dict[str, Any]:
        """Return what the page shows: the same object until something changes."""
        if self._document is None:
            self._document = results.document(self)
        return self._document


def checked_answer(question: Question, answer: Any) -> None:
    """Refuse an invalid answer. `None` skips a measured question: the experiment runs, unscored."""
    if answer is None and question.measure is not None:
        return
    if question.choice == "number":
        is_number = isinstance(answer, int | float) and not isinstance(answer, bool)
        if not is_number or not math.isfinite(answer) or abs(answer) > ANSWER_MAX:
            raise CommandRefused("The answer must be a number.")
        return
    known = [option.id for option in question.options]
    chosen = [answer] if question.choice == "one" else answer
    if not isinstance(chosen, list) or any(each not in known for each in chosen):
        form = "one of" if question.choice == "one" else "a list of options from"
        raise CommandRefused(f"The answer must be {form} {', '.join(known)}.")
    if len(set(chosen)) != len(chosen):
        raise CommandRefused("You can choose each option only once.")
    if question.choice == "order" and len(chosen) != len(known):
        raise CommandRefused(f"Put all the options in order: {', '.join(known)}.")
