"""Plays a script in short stretches, so that the command line, rooms and lessons can all use it."""

from __future__ import annotations

import sys
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from server.observers.language import (
    Directive,
    Expect,
    ExpectRefusal,
    Expression,
    Wait,
    WaitUntil,
    parse,
    parse_saved,
)
from server.runs.run.part import PartOfRun
from server.runs.run.scenario import ScriptLine
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.runs.run.run import Run


@dataclass(slots=True)
class Expectation:
    """The result of an `expect` or a `wait until`."""

    text: str
    held: bool
    line: int = 0
    """Its line in the script, counted from 0."""
    remark: str = ""
    """The actual values in a failed condition. For an `expect refusal`: the refusal, or that none came."""


def _of_its_own(line: ScriptLine) -> ScriptLine:
    """Return the line with a fresh condition, which remembers nothing yet."""
    condition = line.condition
    return (
        replace(line, action=parse_saved(line.text)) if condition is not None and condition.watched else line
    )


class ScriptPlayer(PartOfRun):
    """The player of a script on a run. Nothing is played until you call `advance`."""

    def __init__(self, run: Run, script: tuple[ScriptLine, ...]) -> None:
        super().__init__(run)
        # `ever`, `always` and `held` have a memory, so each run needs conditions of its own.
        self.script = tuple(_of_its_own(line) for line in script)
        self.next_line = 0
        """How many lines are done."""
        self.end_line = len(self.script)
        """How many lines are to be played. Lower it to rest there, and raise it again to go on."""
        self.is_refused = False
        """True if the cluster refused a command, which ends the script."""
        self.expectations: list[Expectation] = []
        self._wake_us: int | None = None
        """The latest end of the current `wait` or `wait until`."""
        self._asked_at = -1
        """How many events there were when the current `wait until` was last checked."""
        self._is_late = False
        """True if the event that a line follows has already happened, but the line's time hasn't come."""
        for line in self.script:
            if (condition := line.condition) is not None:
                run.watch(condition)

    @property
    def is_done(self) -> bool:
        """True once every line up to `end_line` has been played, or one was refused."""
        return self.is_refused or self.next_line >= self.end_line

    def advance(self, until_us: int, steps_max: int | None = None) -> None:
        """Play what's due up to `until_us`, or at most `steps_max` lines and events.

        The run must come out the same, however it's split into calls. Raises `CommandRefused`, naming the
        line, if the cluster refuses a command.
        """
        try:
            left = sys.maxsize if steps_max is None else steps_max
            while left > 0 and not self.is_done:
                steps = self.run.play_batch(until_us, left) if left > 1 else 0
                if not steps and not self._step(until_us):
                    return
                left -= steps or 1
        except CommandRefused:
            self.is_refused = True
            raise

    @property
    def idle_until_us(self) -> int:
        """Up to then, the script only lets the cluster run. It's -1 if the script looks at every event."""
        if self.is_done:
            return LIMITS.time_us_max
        line = self.script[self.next_line]
        if self._wake_us is None:
            return (line.at_us or 0) - 1
        return self._wake_us if isinstance(line.action, Wait) else -1

    @property
    def is_command_next(self) -> bool:
        """True if the next thing to happen is one of the script's commands."""
        if self.is_done:
            return False
        line, next_us = self.script[self.next_line], self.run.simulation.next_at_us()
        is_placed = line.after is not None and self.run.event_count > line.after
        is_due = line.at_us is None or next_us is None or next_us > line.at_us or is_placed
        return isinstance(line.action, Command) and is_due

    def has_reached(self, line: int) -> bool:
        """Return whether so many lines are done and, if a timed entry follows them, whether it's due."""
        if self.is_done or self.next_line != line:
            return self.is_done or self.next_line > line
        return self.script[line].at_us is None or self.is_command_next

    def rest(self) -> None:
        """Move the clock up to a timed command that comes next, so that a still shows that moment."""
        if self.is_command_next and (line := self.script[self.next_line]).after is None:
            self.run.pass_time(max(self.run.now_us, line.at_us or 0))

    def next_at_us(self) -> int | None:
        """Return when the script is next due, or None if it's done."""
        if self.is_done:
            return None
        line = self.script[self.next_line]
        if self._wake_us is None:
            return max(self.run.now_us, line.at_us or 0)
        has_to_ask = isinstance(line.action, WaitUntil) and self._asked_at != self.run.event_count
        return self.run.now_us if has_to_ask else self._wake_us

    def _step(self, until_us: int) -> bool:
        """Play one line, or one event of the cluster while a line waits.

        Return False if neither is due by `until_us`.
        """
        if self.is_done:
            return False
        line, action = self.script[self.next_line], self.script[self.next_line].action
        if line.at_us is not None and self._wake_us is None and not self._is_placed(line, line.at_us):
            has_stepped = self._go_on(line.at_us, until_us)
            if has_stepped is not None:
                return has_stepped
        if isinstance(action, Wait | WaitUntil):
            if self._wake_us is None:
                time_us = action.time_us if isinstance(action, Wait) else action.within_us
                self._wake_us = self.run.now_us + time_us
            # A condition is checked at the start, after every event and at the end of the wait.
            if isinstance(action, Wait) or not self._holds(action.expression):
                has_stepped = self._go_on(self._wake_us, until_us)
                if has_stepped is not None:
                    return has_stepped
                if isinstance(action, WaitUntil) and not self.run.holds(action.expression):
                    self.expectations.append(self._check(line.text, action.expression))
        else:
            self._play(line, action)
        self._wake_us, self._asked_at, self._is_late = None, -1, False
        self.next_line += 1
        return True

    def _go_on(self, moment_us: int, until_us: int) -> bool | None:
        """Let one thing happen in the cluster before `moment_us`, and return True.

        Return None if that moment has come, or False if it comes after `until_us`.
        """
        end_us = min(moment_us, until_us)
        next_us = self.run.simulation.next_at_us()
        if next_us is not None and next_us <= end_us:
            self.run.step_cluster()
            return True
        self.run.pass_time(end_us)
        return None if moment_us <= until_us else False

    def _is_placed(self, line: ScriptLine, at_us: int) -> bool:
        """Return whether a timed line is due now, right after its event and before others at that time."""
        now_us = self.run.now_us
        if at_us < now_us:
            at_s, now_s = at_us / 1e6, now_us / 1e6
            raise CommandRefused(
                f"script, entry {line.entry} ({line.text!r}): this is due at {at_s:g} s, but it's already "
                f"{now_s:g} s. Put it earlier in the script."
            )
        if line.after is None or self.run.event_count <= line.after:
            return False
        self._is_late = self._is_late or now_us < at_us
        return not self._is_late

    def _play(self, line: ScriptLine, action: Command | Directive) -> None:
        if isinstance(action, Expect):
            self.expectations.append(self._check(line.text.removeprefix("expect "), action.expression))
            return
        if isinstance(action, ExpectRefusal):
            self.expectations.append(self._try(line.text.removeprefix("expect "), action))
            return
        try:
            self.run.execute(action)
        except CommandRefused as problem:
            raise CommandRefused(f"script, entry {line.entry} ({line.text!r}): {problem}") from None

    def _check(self, text: str, condition: Expression) -> Expectation:
        held = self.run.holds(condition)
        remark = "" if held else condition.actual_values(self.run.facts())
        return Expectation(text, held, self.next_line, remark)

    def _try(self, text: str, action: ExpectRefusal) -> Expectation:
        """Give a command that should be refused. If it isn't, it takes effect like any other."""
        try:
            self.run.execute(parse(action.line, self.run.system))
        except CommandRefused as problem:
            return Expectation(
                text, action.says.lower() in str(problem).lower(), self.next_line, str(problem)
            )
        return Expectation(text, False, self.next_line, "The command was carried out.")

    def _holds(self, expression: Expression) -> bool:
        """Return whether a condition holds; checked at most once per event."""
        if self._asked_at == self.run.event_count:
            return False
        self._asked_at = self.run.event_count
        return self.run.holds(expression)
