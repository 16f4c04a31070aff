"""Checks a learner's code against a stage: its named scenarios, then a seeded search. A failure is shrunk."""

from __future__ import annotations

from collections.abc import Generator, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import count
from statistics import median_low

from server.runs.explore.case import Case
from server.runs.explore.cluster_under_test import Move
from server.runs.explore.shrink import Shrinker
from server.simulator.cluster import Simulation, commands
from server.simulator.cluster.commands import Command
from server.simulator.cluster.limits import MILLISECOND
from server.teaching.lab import blame, limits
from server.teaching.lab.blame import LabFailure
from server.teaching.lab.faults import write_line
from server.teaching.lab.harness import Harness, MessageFault, settings_for
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.schema import LabProgress, WriteCost
from server.teaching.lab.search import RandomScript, in_order
from server.teaching.lab.stages import LabStage
from server.teaching.lab.trial import LabTrial

SHRINK_TRIES_MAX = 200
SHRINK_EVENTS_MAX = 30_000
"""The work that shrinking may take. It's no time, so that every machine finds the same story."""
COST_WRITES = 10
COST_GAP_MS = 130
"""The time between the writes that are measured. They meet the ticks at every phase."""


@dataclass(frozen=True, slots=True)
class StageResult:
    """The outcome of one stage."""

    stage: LabStage
    runs: int
    failure: LabFailure | None = None
    scenario: str | None = None
    """The title of the named scenario that failed."""
    script: Case | None = None
    """The moves that play the failure again."""
    story: tuple[str, ...] = ()
    """Every request, fault and repair until the failure shows."""


def play(
    program: LearnerProgram, stage: LabStage, script: Iterable[str] | Case, is_traced: bool = False
) -> LabTrial:
    """Play and judge one run."""
    trial = LabTrial(stage, Simulation(settings_for(Harness(program, is_traced))))
    trial.play(script)
    return trial


def play_random(program: LearnerProgram, stage: LabStage, run: int, seed: int = 0) -> LabTrial:
    """Play and judge one run of a stage's search."""
    trial = LabTrial(stage, Simulation(settings_for(Harness(program))))
    trial.play(RandomScript(stage, seed, run, lambda: trial.controller.leader))
    return trial


def check_stage(
    program: LearnerProgram, stage: LabStage, seed: int = 0
) -> Generator[LabProgress, None, StageResult]:
    """Play a stage until a run fails, and yield after each run. The seed chooses the random runs."""
    total = len(stage.scenarios) + stage.runs
    for done, (title, trial) in enumerate(_trials(program, stage, seed), 1):
        yield LabProgress(
            phase="scenarios" if title else "search", stage=stage.number, done=done, total=total
        )
        if (done == 1 or trial.failure is not None) and (differing := _differing(program, trial)):
            return _result(differing, done, title)
        if trial.failure is not None:
            traced = play(program, stage, (yield from _shortest(program, trial)), is_traced=True)
            traced.failure = traced.failure or blame.unrepeatable(traced.harness.calls[-1], None)
            return _result(traced, done, title)
    return StageResult(stage, total)


def _trials(program: LearnerProgram, stage: LabStage, seed: int) -> Iterator[tuple[str | None, LabTrial]]:
    for title, script in stage.scenarios.items():
        yield title, play(program, stage, script)
    for run in in_order(stage):
        yield None, play_random(program, stage, run, seed)


def _result(trial: LabTrial, runs: int, scenario: str | None) -> StageResult:
    assert trial.failure is not None
    story = tuple(write_line(each.command) for each in trial.moves if each.at_us <= trial.failure.at_us)
    return StageResult(trial.stage, runs, trial.failure, scenario, trial.script, story)


def _differing(program: LearnerProgram, first: LabTrial) -> LabTrial | None:
    """Play a run again. If it differs, return it, with a failure at the first difference."""
    again = play(program, first.stage, first.script, is_traced=True)
    pairs = zip(again.simulation.trace, first.simulation.trace, strict=False)
    event = next((one for one, other in pairs if one != other and one.line() != other.line()), None)
    if event is None:
        return None
    calls = again.harness.calls
    call = next((each for each in calls if each.sequence >= event.sequence), calls[-1])
    again.failure = blame.unrepeatable(call, call.message_lines.get(getattr(event, "message_id", 0)))
    return again


# --- shrinking -----------------------------------------------------------------------------------------

_Outcomes = dict[tuple[tuple[Move, ...], int], Case | None]
"""By moves and their end: the script that was played if it failed in the same way, or None."""


class _Unplayed(Exception):
    """The shrinker needs the outcome of a script."""


class _LabShrinker(Shrinker):
    """The explorer's shrinker, on outcomes that are known. It can't pause, so it starts over for each run."""

    def __init__(self, case: Case, outcomes: _Outcomes, is_spent: bool) -> None:
        super().__init__(case, "", SHRINK_TRIES_MAX)
        self._outcomes, self._is_spent = outcomes, is_spent

    def _replay(self, case: Case) -> Case | None:
        if (case.entries, case.end_us) not in self._outcomes and not self._is_spent:
            raise _Unplayed(case)
        return self._outcomes.get((case.entries, case.end_us))

    def _close_gaps(self) -> None:
        """Shorten long waits. Short ones stay, so that one thing is told at a time."""
        for place in range(len(self.case.entries)):
            entries = self.case.entries[: place + 1]
            gap_us = entries[-1].at_us - (entries[-2].at_us if place else 0) if len(entries) > place else 0
            for kept_us in (limits.TICK_US, 8 * limits.TICK_US):
                # Whole ticks go, so that the later moves meet the ticks as before.
                less_us = (gap_us - kept_us) // limits.TICK_US * limits.TICK_US
                if less_us > 0 and self._keeps(self._earlier(place, less_us)):
                    break

    def _plainer(self, command: Command) -> list[Command]:
        return [replace(command, span_us=0)] if isinstance(command, MessageFault) and command.span_us else []

    def _round_times(self) -> None:
        """End the faults as early as possible. The times needn't be round: a story doesn't show them."""
        last_us = self.case.entries[-1].at_us if self.case.entries else 0
        for end_us in (last_us, (last_us + self.case.end_us) // 2):
            if (found := self._replay(replace(self.case, end_us=end_us))) is not None:
                self.case = found
                return


def _shortest(program: LearnerProgram, first: LabTrial) -> Generator[LabProgress, None, Case]:
    """Return the fewest moves that fail in the same way, with the values 1, 2, 3 if those do."""
    script, stage, events = first.script, first.stage, 0
    outcomes: _Outcomes = {(script.entries, script.end_us): script}

    def fails(case: Case) -> Case | None:
        nonlocal events
        trial = play(program, stage, case)
        events += trial.simulation.event_count
        is_same = trial.failure and first.failure and trial.failure.promise == first.failure.promise
        return trial.script if is_same else None

    while True:
        try:
            small = _LabShrinker(script, outcomes, events > SHRINK_EVENTS_MAX).shrink() or script
            break
        except _Unplayed as unplayed:
            [case] = unplayed.args
        outcomes[case.entries, case.end_us] = fails(case)
        done = min(events, SHRINK_EVENTS_MAX)
        yield LabProgress(phase="shrinking", stage=stage.number, done=done, total=SHRINK_EVENTS_MAX)
    values = count(1)
    moves = tuple(
        each._replace(command=replace(each.command, value=str(next(values))))
        if isinstance(each.command, commands.Write)
        else each
        for each in small.entries
    )
    return fails(replace(small, entries=moves)) or small


def cost(program: LearnerProgram, stage: LabStage) -> WriteCost | None:
    """Measure some writes: the messages between nodes meanwhile, and the median time to an OK."""
    pairs = ((f"write x {value} to A", f"wait {COST_GAP_MS}ms") for value in range(COST_WRITES))
    trial = play(program, stage, (line for pair in pairs for line in pair))
    lives = [life for life in list(trial.update_lives().values())[:COST_WRITES] if life.is_acknowledged]
    if not lives:
        return None
    end_us = COST_WRITES * COST_GAP_MS * MILLISECOND
    messages = sum(each.message is not None and each.message.sent_us < end_us for each in trial.harness.calls)
    times_ms = [((life.returned_us or 0) - life.called_us) // MILLISECOND for life in lives]
    return WriteCost(messages_per_write=round(messages / COST_WRITES, 1), ok_ms=median_low(times_ms))
