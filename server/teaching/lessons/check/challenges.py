"""Checks challenges: par must be right, and an impossible goal must really be out of reach.

Playing can't prove that a goal is impossible. Instead, the check tries the file's misfires and random faults
at critical moments, with the learner's commands only. The file's experiments, each with a safety rule off,
must reach the goal: that shows the rule is what prevents it.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from server.observers.language import Wait, WaitUntil, print_command
from server.runs.explore import disturb
from server.runs.run.recorded_source import UNCHANGEABLE, RecordedSource
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.events import Event
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.check.verdicts import WHERE
from server.teaching.lessons.clauses import TaskWatch
from server.teaching.lessons.fields import Commands
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Step

if TYPE_CHECKING:
    from server.teaching.lessons.check.player import Player

SCHEDULES = 16
"""The number of runs with random faults on each seed."""
LATE_US = 60_000_000
"""How long to continue a run with random faults once everything is repaired."""


def check_par(player: Player, step: Step, task: Task, seed: int) -> None:
    """Check that entering the solution by hand takes par, and that it needs every command."""
    play = by_hand(player, step, task.solution, seed)
    if play is None:
        return
    score = play.session.score
    says = f"{step.id}: {WHERE}, the solution by hand takes {score} commands, but par is {task.par}."
    player.hold(task.line, 2, score == task.par, says, seed)
    for place, line in enumerate(task.solution):
        if not isinstance(line.action, Command):
            continue
        rest = (*task.solution[:place], *task.solution[place + 1 :])
        play = by_hand(player, step, rest, seed)
        is_needed = play is None or play.session.score is None
        says = f"{step.id}: {WHERE}, the solution reaches the goal without {line.text!r}: par is too high."
        player.hold(task.line, 2, is_needed, says, seed)


def by_hand(player: Player, step: Step, lines: Commands, seed: int) -> LessonPlay | None:
    """Enter commands as a learner would, skipping any that are refused; return the run."""
    play = player.open(step, seed)
    if play is None:
        return None
    for line in lines:
        match line.action:
            case Command():
                try:
                    play.command(print_command(line.action))
                except CommandRefused:
                    continue
            case Wait(time_us):
                play.advance(play.now_us + time_us)
            case WaitUntil(expression, within_us):
                _wait(play, expression.text, within_us)
    player.settle(play)
    return play


def _wait(play: LessonPlay, condition: str, within_us: int) -> None:
    wanted, end_us = play.condition(condition), play.now_us + within_us
    while not play.holds(wanted):
        next_us = play.next_at_us()
        if next_us is None or next_us > end_us:
            play.advance(end_us)
            return
        play.advance(next_us)


def check_impossible(player: Player, step: Step, task: Task, seed: int) -> None:
    """Check that random faults don't reach the goal, and that each experiment does with a safety rule off."""
    for number in range(SCHEDULES):
        play = player.open(step, seed)
        if play is None:
            return
        disturb(_AllowedTarget(play), f"{player.lesson.id}/{seed}/{number}")
        _repair(play)
        watch = play.session.task
        assert watch is not None
        says = f"{step.id}: {WHERE}, random faults reach the goal, though it's marked impossible."
        player.hold(task.line, 2, watch.reached_us is None, says, seed)
    player.hold(
        task.line,
        2,
        bool(step.experiments),
        f"{step.id}: it needs an experiment that reaches the goal with a safety rule off.",
    )
    for experiment in step.experiments:
        _check_variant(player, step, task, experiment, seed)


def _check_variant(player: Player, step: Step, task: Task, experiment: Experiment, seed: int) -> None:
    play = player.open(step, seed, f"run:{experiment.id}")
    if play is None:
        return
    name = experiment.id
    is_other = bool(play.state["run"]["modified"])
    says = f"{name}: {WHERE}, its run has every safety rule on; turn one off."
    player.hold(experiment.line, 2, is_other, says, seed)
    watch = _Goal(task, play)
    if not player.perform(play, experiment.acts[0], experiment.line, seed):
        return
    play.advance(play.now_us)
    says = f"{name}: {WHERE}, the goal isn't reached even with the rule off."
    player.hold(experiment.line, 2, watch.is_reached, says, seed)


class _Goal:
    """Watches a task's goal in an experiment's run."""

    def __init__(self, task: Task, play: LessonPlay) -> None:
        self.watch = TaskWatch(task, play.now_us)
        play.attach(self)

    def observe(self, facts: Any) -> None:
        """Take in the current facts."""
        self.watch.observe(facts)

    @property
    def is_reached(self) -> bool:
        """True if the goal has been reached."""
        return self.watch.reached_us is not None


def _repair(play: LessonPlay) -> None:
    """Repair everything, then let the run continue."""
    lines = ["heal"]
    for name, node in play.state["nodes"].items():
        lines += {"dead": [f"restart {name}"], "paused": [f"resume {name}"]}.get(node["state"], [])
    for text in lines:
        try:
            play.command(text)
        except CommandRefused:
            continue
    play.advance(play.now_us + LATE_US)


class _AllowedTarget:
    """The cluster for random faults to act on, limited to the commands that the learner has."""

    def __init__(self, play: LessonPlay) -> None:
        self.play = play
        if isinstance(play.simulation, RecordedSource):
            raise CommandRefused(UNCHANGEABLE)
        self.simulation = play.simulation

    @property
    def now_us(self) -> int:
        """The current virtual time."""
        return self.play.now_us

    def advance(self, until_us: int) -> None:
        """Play all events up to `until_us`."""
        self.play.advance(until_us)

    def advance_to(self, kinds: tuple[type[Event], ...], until_us: int) -> Event | None:
        """Continue to the next event of one of these kinds, or to `until_us`."""
        trace: Sequence[Event] = self.simulation.trace
        seen = len(trace)
        while (next_us := self.play.next_at_us()) is not None and next_us <= until_us:
            self.play.step()
            for event in trace[seen:]:
                if isinstance(event, kinds):
                    self.play.advance(self.play.now_us)
                    return event
            seen = len(trace)
        self.play.advance(until_us)
        return None

    def execute(self, command: Command) -> bool:
        """Carry out a command; return false if the cluster or the challenge refuses it."""
        try:
            self.play.command(print_command(command))
        except CommandRefused:
            return False
        return True
