"""A machine's own clock, which may run fast or slow, and change its speed during a run."""

from __future__ import annotations

from typing import NamedTuple


class SpeedChange(NamedTuple):
    """A moment of virtual time at which a clock changed its speed, in percent of true time."""

    at_us: int
    old_percent: int
    new_percent: int

    def moved_us(self, due_us: int) -> int:
        """Return when something is due now that was due at `due_us` at the old speed."""
        if due_us <= self.at_us:
            return due_us
        return self.at_us + (due_us - self.at_us) * self.old_percent // self.new_percent


class MachineClock:
    """Converts between virtual time and the time that one machine counts."""

    def __init__(self, percent: int) -> None:
        self.percent = percent
        self._changes: list[SpeedChange] = []

    def change(self, at_us: int, percent: int) -> SpeedChange:
        """Run at another speed from now on."""
        self._changes.append(SpeedChange(at_us, self.percent, percent))
        self.percent = percent
        return self._changes[-1]

    def counted_us(self, since_us: int, until_us: int) -> int:
        """Return how much time this clock counted from a moment of virtual time until the present one."""
        counted, percent = 0, self.percent
        for change in reversed(self._changes):
            if change.at_us <= since_us:
                break
            counted += (until_us - change.at_us) * percent
            until_us, percent = change.at_us, change.old_percent
        return (counted + (until_us - since_us) * percent) // 100

    def due_us(self, since_us: int, length_us: int) -> int:
        """Return the moment of virtual time at which this clock has counted `length_us` since another."""
        first = len(self._changes)
        while first and self._changes[first - 1].at_us > since_us:
            first -= 1
        later = self._changes[first:]
        due_us = since_us + length_us * 100 // (later[0].old_percent if later else self.percent)
        for change in later:
            due_us = change.moved_us(due_us)
        return due_us
