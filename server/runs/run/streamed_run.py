"""A run that's played once from start to end, in memory that hardly grows with its length."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator

from server.observers.language import Wait
from server.runs.run.frames import StepFrame
from server.runs.run.run import END_US, Run
from server.runs.run.scenario import Scenario

OPERATIONS_KEPT = 100_000
"""How many of the newest operations `run` lists, and conditions can ask about. Beyond that, memory grows
by only about 30 bytes for each write."""
STRETCH_STEPS = 2_000
"""How many steps are played before they're handed over: a few hundredths of a second."""
FORGOTTEN_SHARE = 10
"""The judges forget old operations once these are this fraction of those that are kept: a tenth."""


class StreamedRun(Run):
    """A run that hands over its events as it goes. The judges remember each operation that its state has."""

    def __init__(self, scenario: Scenario, *, has_fingerprint: bool, operations_kept: int) -> None:
        super().__init__(scenario=scenario, operations_shown=operations_kept, is_drawn=False)
        self._operations_kept = operations_kept
        self._forgotten_count = 0
        """How many of the first operations the judges may have forgotten."""
        self._digest = hashlib.sha256() if has_fingerprint else None

    @property
    def trace_sha256(self) -> str | None:
        """The fingerprint of all events that were handed over, if it was asked for."""
        return None if self._digest is None else self._digest.hexdigest()

    @property
    def planned_us(self) -> int:
        """The time at which the script ends at the earliest: a `wait until` may take longer."""
        end_us = 0 if self.feed is None else self.feed.tape.now_us
        for line in self.scenario.script:
            end_us = max(end_us, line.at_us or 0) + (
                line.action.time_us if isinstance(line.action, Wait) else 0
            )
        return min(end_us, END_US)

    def stretches(self) -> Iterator[list[StepFrame]]:
        """Play to the end, and yield the steps a stretch at a time. Raises `CommandRefused`."""
        while not self.script.is_done:
            before = self.event_count, self.script_done
            self.script.advance(END_US, STRETCH_STEPS)
            if self.now_us >= END_US and (self.event_count, self.script_done) == before:
                break
            yield self._hand_over()
        if self.feed is not None:
            for event in self.feed.tape.trace[STRETCH_STEPS::STRETCH_STEPS]:
                self.advance(event.at_us)
                yield self._hand_over()
            self.advance(self.feed.tape.now_us)
        yield self._hand_over()

    def _hand_over(self) -> list[StepFrame]:
        trace = self.simulation.trace
        if self._digest is not None:
            self._digest.update("".join(f"{event.line()}\n" for event in trace).encode())
        self._forget_events(len(trace))
        count = self.simulation.operation_count - self._operations_kept
        if (count - self._forgotten_count) * FORGOTTEN_SHARE >= self._operations_kept:
            self._forgotten_count, oldest = count, self.judges.life(count + 1)
            assert oldest is not None
            self.narrator.forget(self.judges.forget_before(oldest.called_sequence))
        return self.take_steps()
