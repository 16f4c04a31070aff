"""Tries something on a copy of a run: gives commands, and plays until a condition holds, within a budget.

Cures, repairs, modes, what-ifs, drags, previews and *Why?* all play through a `Trial`. The copy is either a
`Rerun`, which starts from the beginning, or a `RunSnapshot`, which goes on from the present:

    trial = RunSnapshot(run).trial(Budget(10_000))
    trial.give("restart A")
    has_leader = yield from trial.until(lambda: trial.run.account.leader() is not None, 60 * SECOND)
"""

from __future__ import annotations

import math
import pickle
from collections.abc import Callable, Collection, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Generic, TypeVar

from server.runs.run.branches import TimedCommand
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.work import Work

RunKind = TypeVar("RunKind", bound=Run)


class OverBudget(CommandRefused):
    """A trial has used up its budget. Unless a caller has a better answer, the visitor reads the refusal."""


@dataclass(slots=True)
class Budget:
    """A limit on the events that trials may play. Several trials can share one budget."""

    events_max: float = math.inf
    refusal: str = "This run is too long to play again."
    _: KW_ONLY
    is_soft: bool = False
    """True if a trial finishes its stretch of time, and only runs out in `Trial.check_budget`."""
    counts_commands: bool = True
    """False if the events that commands cause at once are free, so that only playing time counts."""
    spent_events: int = 0

    @property
    def is_exceeded(self) -> bool:
        """True once the trials have played more than `events_max` events."""
        return self.spent_events > self.events_max


class Trial(Generic[RunKind]):
    """Plays a copy of a run. Playing pauses after each stride, and can raise `OverBudget`."""

    def __init__(self, run: RunKind, budget: Budget | None = None, *, keeps_steps: bool = False) -> None:
        """Charge the run's events from now on to the budget. Without `keeps_steps`, discard its steps."""
        self.run, self.budget = run, budget or Budget()
        self._keeps_steps = keeps_steps
        self._charged_events = run.event_count

    @classmethod
    def from_start(cls, run: RunKind, budget: Budget) -> Trial[RunKind]:
        """Return a trial whose budget also pays for the events that the run has had so far."""
        budget.spent_events += run.event_count
        return cls(run, budget)

    def check_budget(self) -> None:
        """Charge the run's new events to the budget. Raises `OverBudget`."""
        count = self.run.event_count
        self.budget.spent_events += count - self._charged_events
        self._charged_events = count
        if self.budget.is_exceeded:
            raise OverBudget(self.budget.refusal)

    # --- commands -----------------------------------------------------------------------------------

    def give(self, *lines: str) -> None:
        """Give commands now. Raises `CommandRefused`."""
        for line in lines:
            self.run.command(line)

    def replay(self, command: TimedCommand, *, is_exact: bool = False) -> Work[bool]:
        """Give another run's command at its time, and return False if this run refuses the command.

        `is_exact` says that the two runs haven't differed so far, so their events have the same numbers."""
        yield from self.play_to(command.at_us, command.after if is_exact else None)
        try:
            self.run.command(command.text)
        except CommandRefused:
            return False
        return True

    def replay_all(self, commands: Sequence[TimedCommand], without: Collection[int] = ()) -> Work[None]:
        """Replay the commands of a run with the same scenario, except those at the positions `without`."""
        exact_count = min(without, default=len(commands))
        for position, command in enumerate(commands):
            if position not in without:
                yield from self.replay(command, is_exact=position < exact_count)

    # --- time ---------------------------------------------------------------------------------------

    def play_to(self, at_us: int, after: int | None = None) -> Work[None]:
        """Play up to a moment or, within that moment, up to the event with the sequence number `after`."""
        run = self.run
        while (next_us := run.next_at_us()) is not None and next_us <= at_us:
            if after is not None and run.now_us == at_us and run.event_count > after:
                return
            self._stride(at_us - 1)  # The last instant goes step by step, so that `after` isn't passed.
            yield
        run.pass_time(at_us)

    def until(self, condition: Callable[[], bool], within_us: int, every_us: int | None = None) -> Work[bool]:
        """Play until a condition holds or `within_us` has passed, and return whether the condition holds.

        With `every_us`, play whole intervals of that length, and check the condition and a soft budget
        between them. Otherwise check the condition after every stride, and leave the clock at the last step.
        """
        run, end_us = self.run, self.run.now_us + within_us
        while not condition():
            if every_us is None and (next_us := run.next_at_us()) is not None and next_us <= end_us:
                self._stride(end_us)
                yield
            elif every_us is not None and run.now_us < end_us:
                if self.budget.is_soft:
                    self.check_budget()
                yield from self.play_to(run.now_us + every_us)
            else:
                return False
        return True

    def _stride(self, until_us: int) -> None:
        if not self.budget.counts_commands:
            self._charged_events = self.run.event_count
        self.run.stride(until_us)
        if not self._keeps_steps:
            self.run.take_steps()
        if not self.budget.is_soft:
            self.check_budget()


class RunSnapshot(Generic[RunKind]):
    """A run at one moment, without its past events. Taking a snapshot can't pause, so keep to small runs."""

    def __init__(self, run: RunKind) -> None:
        self._pickled = pickle.dumps(run, pickle.HIGHEST_PROTOCOL)

    def trial(self, budget: Budget) -> Trial[RunKind]:
        """Return a trial on a new copy of the run."""
        return Trial(pickle.loads(self._pickled), budget)
