"""A run that's played again on the side, with other settings or without some of its commands."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from server.observers.guarantees import Life
from server.observers.language import Wait, parse, print_command
from server.runs.run.branches import TimedCommand
from server.runs.run.frames import StepFrame
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.scenario_writer import write_scenario
from server.runs.run.start import OWN, Start
from server.runs.run.trial import Budget, Trial
from server.work import Work

DRAWN = {
    "messages", "operations", "nodes", "links", "groups", "leaders", "clients", "others", "actors",
    "assignments",
}  # fmt: skip
"""The parts of the state that a space-time figure reads."""
TOO_LONG_WITHOUT = "This run is too long to play again without a command."


class Rerun(Run):
    """A scenario's cluster without its script, for a `Trial` to play. No page draws the run."""

    def __init__(self, scenario: Scenario, operations_shown: int = 200) -> None:
        super().__init__(
            scenario=replace(scenario, script=()), operations_shown=operations_shown, is_drawn=False
        )

    def stride(self, until_us: int) -> None:
        """Take a whole batch of steps whenever possible, because nobody watches a rerun."""
        if not self.play_batch(until_us):
            self.step()

    def play_without(
        self, commands: Sequence[TimedCommand], omitted: Collection[int], events_max: int
    ) -> Work[None]:
        """Give all commands but those at some positions. Raises `OverBudget`."""
        return Trial.from_start(self, Budget(events_max, TOO_LONG_WITHOUT)).replay_all(commands, omitted)

    def counterpart(self, operation: Life) -> Life | None:
        """Return this run's version of another run's operation. Its number may differ, but not its call."""
        lives = self.judges.ledger.lives
        candidates = (lives.get(operation.operation), *lives.values())
        return next((each for each in candidates if each and _call(each) == _call(operation)), None)


def as_start(run: Run, title: str, about: str, end_us: int, checks: Sequence[str] = ()) -> Start:
    """Return the start of a run that plays another one's commands, up to a moment."""
    last_us = run.commands[-1].at_us if run.commands else 0
    lines: list[tuple[str, int | None, int | None]] = [(c.text, c.at_us, c.after) for c in run.commands]
    lines += [(text, None, None) for text in (print_command(Wait(max(0, end_us - last_us))), *checks)]
    script = tuple(
        ScriptLine(text, parse(text, run.system), number, at_us, after)
        for number, (text, at_us, after) in enumerate(lines, 1)
    )
    scenario = replace(run.scenario, title=title, about=about, script=script, stops=(), source="")
    return Start(scenario=OWN, file=write_scenario(scenario))


def figure_steps(run: Run) -> list[StepFrame]:
    """Take a run's new steps, with only the parts that a space-time figure reads."""
    return [
        {**step, "patches": [patch for patch in step["patches"] if patch[1][0] in DRAWN], "text": None}
        for step in run.take_steps()
        if step["name"] != "timer.set"
    ]


def _call(operation: Life) -> tuple[object, ...]:
    return operation.called_us, operation.client, operation.kind, operation.key, operation.value
