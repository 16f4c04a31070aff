"""Gives a run's commands to a run with other settings, at the times at which they mean the same.

Somebody who kills the leader just after an OK means that moment, not its time on the clock. So a command that
followed a client's answer follows it here too, by as much as it did. One that came just after a takeover
waits for that too.
"""

from __future__ import annotations

from collections.abc import Sequence

from server.observers.language import parse
from server.runs.run.branches import TimedCommand
from server.runs.run.rerun import Rerun
from server.runs.run.scenario import Scenario
from server.runs.run.trial import Budget, Trial
from server.simulator.cluster import events
from server.simulator.cluster.commands import OPERATIONS
from server.work import Work

ANSWER_US_MAX = 60_000_000
"""How long a command waits for an answer that doesn't come."""
TAKEOVER_US_MAX = 2_000_000
"""A command within this time of a takeover follows it, and waits this long for one that doesn't come."""
EVENTS_MAX = 80_000
TOO_LONG = "This run is too long to play again under another setting."
UNNOTICED_US = 200_000
"""Jitter alone moves an answer by less than this."""


class Retiming:
    """Plays the two runs side by side. `new.commands` has the commands at their new times."""

    def __init__(self, old: Scenario, new: Rerun, new_events_max: int = EVENTS_MAX) -> None:
        self.old_trial = Trial.from_start(Rerun(old), Budget(EVENTS_MAX, TOO_LONG))
        self.new_trial = Trial.from_start(new, Budget(new_events_max, TOO_LONG))
        self.old, self.new = self.old_trial.run, new
        self.numbers: dict[int, int] = {}
        """For each operation that a command started in the old run, its number in the new one."""
        self.moved: list[TimedCommand] = []
        """The commands that have waited for an answer or a takeover that came sooner or later than it did."""
        self.has_awaited_takeover = False
        self._later_us = 0
        """How far the new run is behind the old one; negative if it's ahead."""
        self._unanswered: set[int] = set()
        """The operations that the old run still waits for."""

    def reach(self, at_us: int, after: int | None = None) -> Work[int]:
        """Play up to a moment of the old run, and return its time in the new one. Raises `OverBudget`."""
        old, new = self.old, self.new
        yield from self.old_trial.play_to(at_us, after)
        lives = old.judges.ledger.lives
        returns_us = {each: lives[each].returned_us for each in self._unanswered if each in lives}
        answered = sorted((us, each) for each, us in returns_us.items() if us is not None)
        for returned_us, operation in answered:
            self._unanswered.remove(operation)
            life = new.judges.ledger.lives.get(self.numbers[operation])
            while life and life.returned_us is None and new.now_us < life.called_us + ANSWER_US_MAX:
                yield from self.new_trial.play_to(
                    max(new.now_us, new.next_at_us() or new.now_us + ANSWER_US_MAX)
                )
            if life and life.returned_us is not None:
                self._later_us = life.returned_us - returned_us
        self._later_us = max(self._later_us, new.now_us - at_us)
        yield from self.new_trial.play_to(at_us + self._later_us)
        return new.now_us

    def give(self, commands: Sequence[TimedCommand], left_out: Sequence[TimedCommand]) -> Work[None]:
        """Give commands to both runs. The new one skips those that it refuses, or that are left out."""
        for command in commands:
            later_us = self._later_us
            yield from self.reach(command.at_us, command.after)
            yield from self._await_takeover()
            was_given = yield from self.old_trial.replay(command, is_exact=True)
            if command in left_out or not (
                yield from self.new_trial.replay(TimedCommand(self.new.now_us, command.text))
            ):
                continue
            if abs(self._later_us - later_us) > UNNOTICED_US:
                self.moved.append(command)
            if was_given and isinstance(parse(command.text, self.old.system), OPERATIONS):
                self._unanswered.add(self.old.simulation.operation_count)
                self.numbers[self.old.simulation.operation_count] = self.new.simulation.operation_count

    def _await_takeover(self) -> Work[None]:
        """Let the new run elect the leader that the old one has just elected."""
        old, new = self.old, self.new
        starts = _leader_starts(old)
        if not starts or starts[-1].how == "initial" or old.now_us - starts[-1].at_us > TAKEOVER_US_MAX:
            return
        if old.commands and old.commands[-1].at_us >= starts[-1].at_us:
            return  # An earlier command has waited for it, or has brought it about.
        until_us = new.now_us + TAKEOVER_US_MAX
        while len(_leader_starts(new)) < len(starts) and new.now_us < until_us:
            yield from self.new_trial.play_to(min(until_us, max(new.now_us, new.next_at_us() or until_us)))
            self._later_us, self.has_awaited_takeover = new.now_us - old.now_us, True


def _leader_starts(run: Rerun) -> Sequence[events.LeaderStarted]:
    return run.account.timeline.all(events.LeaderStarted)
