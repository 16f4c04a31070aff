"""Bounds the work of a check, so that a file that would run for hours is refused at once."""

from __future__ import annotations

from server.runs.run.run import Run
from server.runs.run.start import Start
from server.simulator.cluster import Simulation
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson, Step

RUN_EVENTS_MAX = 500_000
"""The most events in one run of a lesson. A room can't go back to a later moment."""
SEED_EVENTS_MAX = 2_000_000
"""The most events in all of a lesson's runs on one seed."""
STEPS_BETWEEN_LOOKS = 100
LOWER_THE_LOAD = "Lower the load before a long wait, or shorten the wait."


class TooLong(Exception):
    """The end of a check that would take too long. It's no `CommandRefused`, because scripts catch those."""

    def __init__(self, step: Step, says: str) -> None:
        super().__init__(f"{step.id}: {says}")
        self.line = step.line


def events_foreseen(run: Run) -> int:
    """Return a run's events so far, plus one for each operation that its load starts in this `wait`."""
    if run.script.is_done or not isinstance(run.simulation, Simulation):
        return run.event_count
    left_us = max(0, run.script.idle_until_us - run.now_us)
    loads = (client.load for client in run.simulation.clients.values())
    steady = (each for load in loads for each in load.current.values() if each.burst_us is None)
    return run.event_count + sum(left_us // max(1, each.interval_us) for each in steady)


class Effort:
    """The events of a lesson's runs on one seed."""

    def __init__(self) -> None:
        self.event_count = 0


class BoundedPlay(LessonPlay):
    """A lesson's run that raises `TooLong`."""

    def __init__(self, start: Start, lesson: Lesson, step: Step, library: Library, effort: Effort) -> None:
        self._first_step, self._effort = step, effort
        self._steps_taken = self._counted = 0
        super().__init__(start, lesson, step, library)

    def step_cluster(self) -> None:
        """Let the next thing in the cluster happen, unless the check has to end."""
        super().step_cluster()
        self._steps_taken += 1
        if self._steps_taken % STEPS_BETWEEN_LOOKS == 0:
            self._check_length()

    def _check_length(self) -> None:
        # A client that waits for too many answers skips its load, which takes steps but causes no events.
        count = max(self.event_count, self._steps_taken)
        self._effort.event_count += count - self._counted
        self._counted = count
        step = self.session.step if self.is_ready else self._first_step
        if max(count, events_foreseen(self)) > RUN_EVENTS_MAX:
            raise TooLong(step, f"a run would have more than {RUN_EVENTS_MAX:,} events. {LOWER_THE_LOAD}")
        if self._effort.event_count > SEED_EVENTS_MAX:
            says = f"the runs up to here have more than {SEED_EVENTS_MAX:,} events on one seed."
            raise TooLong(step, f"{says} Lower the load, or split the lesson.")
