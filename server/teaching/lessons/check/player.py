"""Plays a lesson as learners would, on every seed it lists, and checks its claims.

Each test of a run counts as one assertion. A lesson without any assertions fails.
"""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from server.observers.language import Directive
from server.observers.language.facts import Facts
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import results
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.questions import Option, Question
from server.teaching.lessons.blocks.sentences import Sentence, Sentences
from server.teaching.lessons.blocks.task import Nudge, Task
from server.teaching.lessons.blocks.whiteboard import Whiteboard
from server.teaching.lessons.check.answers import count_claim, played_claims
from server.teaching.lessons.check.challenges import check_impossible, check_par
from server.teaching.lessons.check.charts import chart_of, has_curve, remedy
from server.teaching.lessons.check.effort import BoundedPlay, Effort, TooLong
from server.teaching.lessons.check.marks import strangers
from server.teaching.lessons.check.pictures import (
    conditions,
    first_run,
    is_untouched,
    unpictured,
    unplayed_premise,
)
from server.teaching.lessons.check.rules import ADVICE, BrokenRule
from server.teaching.lessons.check.verdicts import LINGER_US, WHERE, Outcome, Where, said_where, verdicts
from server.teaching.lessons.fields import Commands
from server.teaching.lessons.library import Library
from server.teaching.lessons.limits import locked, refusal
from server.teaching.lessons.opening import END
from server.teaching.lessons.play import SETTLE_US, LessonPlay
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.whiteboard import has_place

IDLE_US = 60_000_000
"""How long to wait before concluding that doing nothing doesn't reach a goal."""

PLAYED = {
    "setup": "the solution",
    "show": "the solution",
    "run": "the experiment",
    "sentence": "the sentence",
}
"""Names for messages, by the kind of act."""

Truths = dict[str, dict[str, Any]]
"""Measured values by question, then by stage."""


@dataclass(slots=True)
class FailedCheck:
    """A failed assertion, with the runs in which it failed."""

    wheres: list[Where]
    because: tuple[str, ...]
    """Stages that would explain the failure if one of them couldn't be played."""


class Player:
    """Plays one lesson and collects its faults, each only once and without those that follow from another."""

    def __init__(self, library: Library, lesson: Lesson) -> None:
        self.library = library
        self.lesson = lesson
        self.assertions = 0
        self.truths: list[tuple[Where, Truths]] = []
        """Measured values of all questions, for each run through the lesson."""
        self.effort = Effort()
        self.is_too_long = False
        """True if the check was given up."""
        self._faults: dict[tuple[int, int, str], FailedCheck] = {}
        self._broken: set[str] = set()
        """Stages that stopped early: `do:look`, `run:bet`."""
        self._has_curve: dict[str, bool] = {}
        """By step: whether any of its runs so far has given its chart something to plot."""
        self._is_late = False

    @property
    def findings(self) -> list[BrokenRule]:
        """The faults found so far."""
        return [
            BrokenRule(
                self.lesson.file, line, rule, says.replace(WHERE, said_where(fault.wheres, self.lesson))
            )
            for (line, rule, says), fault in self._faults.items()
            if self._broken.isdisjoint(fault.because)
        ]

    def play(self) -> None:
        """Check everything, on every seed. A run that's too long ends the check."""
        try:
            self._play()
        except TooLong as problem:
            self.is_too_long = True
            self.hold(problem.line, 0, False, str(problem))

    def _play(self) -> None:
        for seed in self.lesson.seeds:
            self.effort = Effort()
            for step in self.lesson.steps:
                if step.task is not None:
                    self._task(step, step.task, seed)
                for item in step.sentences:
                    self._sentence(step, item, seed)
                for question, option in (
                    (each, option) for each in step.questions for option in each.options
                ):
                    if option.show is not None and (seed == self.lesson.seeds[0] or not option.show.is_scene):
                        self._show(step, question, option, seed)
            self.truths.append((Where(seed), self._walk(seed, 0)))
            # If time stands still until the learner acts, one who waits gets the very same run.
            if any(plan.lingers for plan in self.lesson.plan.values()):
                self._is_late = True
                self.truths.append((Where(seed, True), self._walk(seed, LINGER_US)))
                self._is_late = False
        for question in self.lesson.questions():
            if question.measure is not None:
                self._question(question)
        self.effort = Effort()
        for step in self.lesson.steps:
            self._picture(step)
            self._whiteboard(step)
            if (chart := chart_of(step)) and self._has_curve.get(step.id) is False:
                stages = tuple(act.stage for act in self.lesson.plan[step.id].acts)
                says = f"{step.id}: {chart} stays empty. {remedy(chart)}"
                self.hold(step.line, ADVICE, False, says, because=(*self._before(step), *stages))

    # --- assertions ---

    def hold(
        self, line: int, rule: int, is_true: bool, says: str, seed: int | None = None,
        because: tuple[str, ...] = (),
    ) -> bool:  # fmt: skip
        """Count one assertion, and note a fault if it failed; return `is_true`."""
        self.assertions += 1
        if not is_true:
            fault = self._faults.setdefault((line, rule, says), FailedCheck([], because))
            if seed is not None and Where(seed, self._is_late) not in fault.wheres:
                fault.wheres.append(Where(seed, self._is_late))
        return is_true

    def open(self, step: Step, seed: int, place: str | None = None) -> LessonPlay | None:
        """Open the run of a step, or of another place in it; return `None` if that fails."""
        start = Start(seed=seed, lesson=self.lesson.id, step=step.id, place=place)
        try:
            play = BoundedPlay(start, self.lesson, step, self.library, self.effort)
        except CommandRefused as problem:
            says = f"{step.id}: {WHERE}, it can't be opened: {_bare(problem)}"
            self.hold(step.line, 0, False, says, seed, self._before(step))
            return None
        for says in strangers(self.lesson, step, play.state) if place is None else ():
            self.hold(step.line, ADVICE, False, says)
        return play

    def _before(self, step: Step) -> tuple[str, ...]:
        """Return the stages of the earlier steps whose run this step continues."""
        earlier = self.lesson.plan[step.id].earlier
        return tuple(act.stage for plan in earlier for act in plan.acts if act.kind != "sentence")

    def _leading_to(self, stage: str) -> tuple[str, ...]:
        """Return the stages that come before a stage in its run."""
        plan, act = self.lesson.act(stage)
        solution = (f"do:{plan.step.id}",) if act.kind == "run" else ()
        return () if act.place is not None else (*self._before(plan.step), *solution)

    def perform(self, play: LessonPlay, act: Act, line: int, seed: int) -> bool:
        """Play something, counting its `expect` lines as assertions; return whether it reached the end."""
        because = self._leading_to(act.stage)
        try:
            play.perform(act)
        except CommandRefused as problem:
            self._broken.add(act.stage)
            says = f"{act.name}: {WHERE}, {PLAYED[act.kind]} stopped early: {_bare(problem)}"
            self.hold(line, 0, False, says, seed, because)
            return False
        self._expectations(play, line, seed, because)
        self._note_curve(play)
        return True

    def _note_curve(self, play: LessonPlay) -> None:
        step = play.session.step
        if (chart := chart_of(step)) and not self._has_curve.get(step.id):
            self._has_curve[step.id] = has_curve(chart, play.facts())

    def _expectations(self, play: LessonPlay, line: int, seed: int, because: tuple[str, ...] = ()) -> int:
        for act, each in play.expectations:
            says = f"{act.name}: {WHERE}, this didn't hold: {each.text}"
            self.hold(line, 4, each.held, says, seed, because)
        count = len(play.expectations)
        play.expectations.clear()
        return count

    # --- goals ---

    def _task(self, step: Step, task: Task, seed: int) -> None:
        play = self.open(step, seed)
        if play is None:
            return
        watch = play.session.task
        assert watch is not None
        says = f"{step.id}: the goal is already reached at the start."
        if not self.hold(task.line, 2, watch.reached_us is None, says):
            return
        play.advance(play.now_us + IDLE_US)
        says = f"{step.id}: {WHERE}, the goal is reached by doing nothing for {IDLE_US // 1_000_000} s."
        if not self.hold(task.line, 2, watch.reached_us is None, says, seed):
            return
        if task.is_impossible:
            check_impossible(self, step, task, seed)
        else:
            self._solution(step, task, seed)
        for nudge in task.nudges:
            self._nudge(step, task, nudge, seed)

    def _solution(self, step: Step, task: Task, seed: int) -> None:
        for line in task.solution:
            word = None if isinstance(line.action, Directive) else refusal(task, line.text)
            says = f"{step.id}: the solution uses {word}, which the step refuses."
            self.hold(task.line, 2, word is None, says)
        self._offered(step, task.solution, "the solution", task.line)
        is_solved = self._solves(step, task, seed, 0)
        if is_solved and task.within_us is None:
            self._solves(step, task, seed, IDLE_US)
        if is_solved and self.lesson.challenge:
            check_par(self, step, task, seed)

    def _solves(self, step: Step, task: Task, seed: int, linger_us: int) -> bool:
        """Check that the solution reaches the goal if the learner waits for `linger_us` first."""
        play = self.open(step, seed)
        if play is None:
            return False
        play.advance(play.now_us + linger_us)
        if not self.perform(play, task.acts[0], task.line, seed):
            return False
        self.settle(play)
        watch = play.session.task
        assert watch is not None
        missing = "; ".join(each.clause.text for each in watch.clauses if not each.is_held)
        late = " (too late)" if watch.is_late else ""
        after = f" after {linger_us // 1_000_000} s of waiting" if linger_us else ""
        says = f"{step.id}: {WHERE}, the solution doesn't reach the goal{after}{late}: {missing}"
        if watch.reached_us is None:
            self._broken.add(f"do:{step.id}")
        return self.hold(task.line, 2, watch.reached_us is not None, says, seed)

    def _offered(self, step: Step, lines: Commands, called: str, place: int) -> None:
        """Check that the step shows the controls for the commands it expects."""
        for line in lines:
            word = None if isinstance(line.action, Directive) else locked(step.setup, line.text)
            says = f"{step.id}: {called} uses {word}, whose controls the step hides."
            self.hold(place, 2, word is None, says)

    def settle(self, play: LessonPlay) -> None:
        """Give the goal time to be reached."""
        watch, end_us = play.session.task, play.now_us + SETTLE_US
        while watch is not None and watch.reached_us is None and play.now_us < end_us:
            play.advance(min(end_us, play.now_us + 100_000))

    def _nudge(self, step: Step, task: Task, nudge: Nudge, seed: int) -> None:
        self._offered(step, nudge.misfire, f"the misfire of {nudge.id}", nudge.line)
        play = self.open(step, seed)
        if play is None:
            return
        shown = _Shown(play)
        play.attach(shown)
        if not self.perform(play, Act("show", step.id, nudge.misfire), nudge.line, seed):
            return
        play.advance(play.now_us + nudge.after_us + 100_000)
        shown.observe(play.facts())
        watch = play.session.task
        assert watch is not None
        name = f"{step.id}.{nudge.id}"
        says = f"{name}: {WHERE}, its misfire reaches the goal."
        if not self.hold(nudge.line, 3, watch.reached_us is None, says, seed):
            return
        others = ", ".join(repr(each) for each in shown.names if each != nudge.id)
        brings = f"brings up {others} instead" if others else "doesn't bring it up"
        says = f"{name}: {WHERE}, its misfire {brings}."
        if not self.hold(nudge.line, 3, nudge.id in shown.names, says, seed):
            return
        says = f"{name}: {WHERE}, its misfire ends on another nudge: {others}."
        self.hold(nudge.line, 3, shown.names[-1] == nudge.id, says, seed)

    # --- what is played for the learner ---

    def _sentence(self, step: Step, item: Sentence, seed: int) -> None:
        _, act = self.lesson.act(f"item:{item.id}")
        play = self.open(step, seed, act.place)
        if play is None or not self.perform(play, act, act.line, seed):
            return
        held = play.session.memory.items.get(item.id) is True
        self.hold(item.line, 4, held, f"{item.id}: {WHERE}, this doesn't hold: {item.expect}", seed)
        for name, value in zip(item.values, play.session.memory.values[item.id], strict=True):
            says = f"{item.id}: {WHERE}, {{{name}}} has no value at the end."
            self.hold(item.line, 4, value != "none", says, seed)
        is_kept, says = count_claim(item, play.session.memory.values[item.id])
        if not is_kept:
            self.hold(item.line, ADVICE, False, f"{item.id}: {WHERE}, {says}", seed)
        if play.sentence is not None and seed == self.lesson.seeds[0]:  # The only one that learners see.
            for is_kept, says in played_claims(play):
                self.hold(item.line, ADVICE, is_kept, f"{item.id}: {says}")

    def _show(self, step: Step, question: Question, option: Option, seed: int) -> None:
        name = f"{question.id}.{option.id}"
        assert option.show is not None
        own_seed = None if option.show.is_scene else seed  # A scene plays its own script on its own seed.
        start = Start(own_seed, lesson=self.lesson.id, step=step.id, place=f"show:{name}")
        try:
            play = BoundedPlay(start, self.lesson, step, self.library, self.effort)
            play.expectations.clear()
            play.command(f"lesson refute {name}")
            while play.session.act is not None and play.step():
                pass
        except CommandRefused as problem:
            says = f"{name}: its show can't be played: {_bare(problem)}"
            self.hold(option.line, 4, False, says, because=self._before(step))
            return
        stopped = play.session.stopped
        says = f"{name}: {WHERE}, its show stopped early: {_bare(stopped or '')}"
        if not self.hold(option.line, 4, stopped is None, says, seed):
            return
        count = self._expectations(play, option.line, seed)
        self.hold(option.line, 4, count > 0, f"{name}: its show has no `expect`, so it refutes nothing.")

    # --- predictions ---

    def _walk(self, seed: int, linger_us: int) -> Truths:
        """Play the whole lesson as a learner would; return what was measured."""
        truths: Truths = {}
        play: LessonPlay | None = None
        for plan in self.lesson.plan.values():
            step = plan.step
            if play is not None and play.can_go_on(step):
                try:
                    play.enter(step)
                except CommandRefused as problem:
                    says = f"{step.id}: {WHERE}, it can't be entered: {_bare(problem)}"
                    self.hold(step.line, 0, False, says, seed, self._before(step))
            else:
                play = self.open(step, seed)
            if play is None:
                continue
            for act in plan.path:
                if act.kind == "run":
                    if plan.lingers:
                        play.advance(play.now_us + linger_us)
                    self._experiment(play, act, seed)
                else:
                    self.perform(play, act, act.line, seed)
                    self.settle(play)
            self._note_curve(play)
            merge(truths, play.session.memory.measured)
            for act in plan.apart:
                if (own := self.open(step, seed, act.place)) is not None:
                    self._experiment(own, act, seed)
                    merge(truths, own.session.memory.measured)
        return truths

    def _experiment(self, play: LessonPlay, act: Act, seed: int) -> None:
        if not self.perform(play, act, act.line, seed):
            return
        for question in (each for each in self.lesson.questions() if each.stages[:1] == [act.stage]):
            for option in question.options:
                if option.replay is not None:
                    name, order = f"{question.id}.{option.id}", " · ".join(option.replay)
                    says = f"{name}: {WHERE}, its replay doesn't happen in this order: {order}"
                    self.hold(option.line, 4, len(play.session.replays[name].found_us) == 2, says, seed)

    def _picture(self, step: Step) -> None:
        """Check that a prediction's picture shows how its run begins, on the seed that learners get."""
        act, seed = first_run(self.lesson, step), self.lesson.seeds[0]
        if act is not None and self.lesson.kind != "practice":
            self._premise(step, act, seed)
        if act is None or not (act.place or conditions(act).lines):
            return
        picture, run = self.open(step, seed), self.open(step, seed, act.place)
        if picture is None or run is None:
            return
        with suppress(CommandRefused):  # Playing the whole run has reported it.
            run.perform(conditions(act))
        if found := unpictured(picture.state, run.state):
            says = f"the picture beside the question isn't this run's cluster, which has {found[0]}."
            self.hold(act.line, ADVICE, False, f"{act.name}: {says} Set that up in the step's `scene`.")

    def _whiteboard(self, step: Step) -> None:
        """Check that the picture to redraw has every place that its points name."""
        seed = self.lesson.seeds[0]
        for block in step.blocks:
            if isinstance(block, Whiteboard):
                callouts, play = block.callouts, self.open(step, seed)
            elif isinstance(block, Sentences) and block.sketch and block.sketch.is_whiteboard:
                callouts = block.sketch.callouts
                play = self.open(step, seed, f"{END}item:{block.sketch.sentence}")
            else:
                continue
            if play is None:
                continue
            for place in (each["at"] for each in callouts):
                says = f"callouts: the picture has no `{place}`. Name a place that its run has."
                self.hold(block.line, ADVICE, has_place(play.state, place), says)

    def _premise(self, step: Step, act: Act, seed: int) -> None:
        """Check that a prediction doesn't rest on an untouched cluster if its story has begun by then."""
        earlier = unplayed_premise(next(each for each in step.experiments if each.id == act.name))
        picture = None if earlier is None else self.open(step, seed)
        if picture is not None and is_untouched(picture.state):
            says = (
                f"{act.name}: the question rests on an untouched cluster, but `{earlier}` leads up to it. "
                "Move the commands that it takes as given to `before`, or write `before: []`."
            )
            self.hold(act.line, ADVICE, False, says)

    def _question(self, question: Question) -> None:
        """Check rule 4: in every run, the measured answer is the one that the file marks as right."""
        measure = question.measure
        assert measure is not None
        outcomes: list[Outcome] = []
        because = tuple(name for stage in question.stages for name in (*self._leading_to(stage), stage))
        for where, measured in self.truths:
            self._is_late = where.is_late
            says = f"{question.id}: {WHERE}, nothing is measured."
            is_measured = results.is_measured(question, measured)
            if self.hold(question.line, 4, is_measured, says, where.seed, because):
                found = () if question.choice == "number" else tuple(results.matched(question, measured))
                x = results.truth(question, measured)[0]
                outcomes.append(Outcome(where, results.said(measure, question, measured), x, found))
        self._is_late = False
        for line, says in verdicts(question, outcomes, self.lesson):
            self.hold(line, 4, False, says, because=because)
        # Every `match` is compared with every measurement. An order or a number is compared as a whole.
        matches = sum(option.match is not None for option in question.options)
        self.assertions += len(outcomes) * max(1, matches)


class _Shown:
    """Records which nudges are shown."""

    def __init__(self, play: LessonPlay) -> None:
        self.play = play
        self.names: list[str] = []

    def observe(self, facts: Facts) -> None:
        """Note the current nudge; the session has already been updated."""
        watch = self.play.session.task
        nudge = watch.nudge if watch is not None else None
        if nudge is not None and (not self.names or self.names[-1] != nudge.id):
            self.names.append(nudge.id)


def merge(truths: Truths, found: Truths) -> None:
    """Add the values measured in another run to `truths`."""
    for question, stages in found.items():
        truths.setdefault(question, {}).update(stages)


def _bare(problem: object) -> str:
    """Return a refusal's text without the introduction that names the step."""
    return re.sub(
        r"^(The (step|scene) [\w-]+ can't be opened\. )?(The scenario stopped: )?", "", str(problem)
    )


def play_lesson(library: Library, lesson: Lesson) -> tuple[int, list[BrokenRule]]:
    """Play a lesson; return the number of assertions and the faults."""
    player = Player(library, lesson)
    player.play()
    return player.assertions, player.findings
