"""Slices of work, limited by time instead of by number of events, because events differ in cost."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from server.work import Result, Work

Pause = Callable[[], None]
"""A function that long work calls wherever others may have a turn."""


def at_once(work: Callable[[Pause], Result]) -> Work[Result]:
    """Do work without pausing."""
    yield from ()
    return work(lambda: None)


@dataclass(frozen=True, slots=True)
class Slice:
    """A piece of work with a time limit, after which others get their turn."""

    timer: Callable[[], float]
    began_at: float
    seconds: float

    def spent(self) -> float:
        """Return the seconds used so far."""
        return self.timer() - self.began_at

    def is_over(self) -> bool:
        """Return whether the time is used up."""
        return self.spent() >= self.seconds


class Slices:
    """Creates slices. The timer is passed in, so that tests can control how long work takes."""

    def __init__(self, timer: Callable[[], float], seconds: float) -> None:
        self.timer = timer
        self.seconds = seconds
        self.paused = at_once
        """Makes a generator of work that takes a `Pause`. Plain Python can't, so the web layer sets this."""

    def begin(self, seconds: float | None = None) -> Slice:
        """Return a slice that starts now."""
        return Slice(self.timer, self.timer(), self.seconds if seconds is None else seconds)

    def cut(self, work: Work[Result]) -> Work[Result]:
        """Run a generator, pausing only at the end of each slice instead of at every `yield`."""
        time_slice = self.begin()
        while True:
            try:
                next(work)
            except StopIteration as end:
                result: Result = end.value
                return result
            if time_slice.is_over():
                yield
                time_slice = self.begin()
