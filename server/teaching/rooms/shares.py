"""Shares the server's time between visitors.

Everybody earns time at the same rate, and pays for all that's done for them: in each of their rooms, and for
each request. Unused time raises the rate for the others (max-min fairness), so a visitor who's
alone can have the whole server. Nobody earns during work that nobody pays for, such as sending: under a full
load that's a third of the time, and the shares would add up to more than there is.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass

BURST_SECONDS = 0.25
"""The most time that a visitor can save up."""
WINDOW_SECONDS = 0.5
"""How often the rate is worked out again."""
SLOW_FRACTION = 0.75
"""A run counts as slowed if it plays at less than this fraction of its speed."""
LOST_SECONDS = 1.0
"""How much time it must lose beyond that before its visitor is told."""
SLOWED = "The server can't keep up with this run, so it's playing more slowly. Its results won't change."


def visitor_of(key: str) -> str:
    """Return whose room has this key. The keys of a visitor's rooms differ only after a hyphen."""
    return key.partition("-")[0]


def fair_rate(demands: Iterable[float]) -> float:
    """Return the fraction of the server that each visitor can have, given the fraction that each wants."""
    left, ranked = 1.0, sorted(demands)
    for served, demand in enumerate(ranked[:-1]):
        if demand >= (equal := left / (len(ranked) - served)):
            return equal
        left -= demand
    return left


class Shares:
    """The visitors' accounts. Call `begin` before a piece of work, and `end` after it."""

    def __init__(self, timer: Callable[[], float], work_timer: Callable[[], float] | None = None) -> None:
        """`work_timer` is paused while the process doesn't run, so that nobody pays for such a pause."""
        self.rate = 1.0
        """The seconds of work that every visitor earns in a second."""
        self._timer, self._work_timer = timer, work_timer
        self._worked = work_timer() if work_timer else 0.0
        self.read_at = timer()
        """The time of the last `begin` or `end`."""
        self._window_seconds = 0.0
        """The time that there was to share since the rate was worked out."""
        self._payer: Hashable | None = None
        self._earned = 0.0
        """All that a visitor could have earned since the server started."""
        self._spent: dict[Hashable, float] = {}
        """How much of that is gone, for those who haven't saved up the most they can."""
        self._demands: dict[Hashable, float] = {}
        """The seconds that each visitor has worked, or wanted to, in this window."""

    def begin(self, visitor: Hashable) -> None:
        """Let a visitor pay from now on. Work that's waiting, as for the store, stops paying."""
        self.end()
        self._payer = visitor

    def end(self, visitor: Hashable | None = None) -> None:
        """Charge the time since the last `begin` or `end`. Work that may have waited names its visitor."""
        visitor, self._payer = self._payer if visitor is None else visitor, None
        if visitor is None:
            self._pass_time(is_paid=False)
            return
        spent = self._earned - self.left_seconds(visitor)
        seconds = self._pass_time(is_paid=True)
        self._spent[visitor] = spent + seconds
        self.note_demand(visitor, seconds)
        if (window := self._window_seconds) >= WINDOW_SECONDS:
            demands, self._demands, self._window_seconds = self._demands, {}, 0.0
            self.rate = fair_rate(each / window for each in list(demands.values()))
            full = self._earned - BURST_SECONDS
            self._spent = {who: each for who, each in list(self._spent.items()) if each > full}

    def note_demand(self, visitor: Hashable, seconds: float) -> None:
        """Note that a visitor had work to do for some seconds. `end` does this for the work that was done."""
        self._demands[visitor] = self._demands.get(visitor, 0.0) + seconds

    def left_seconds(self, visitor: Hashable) -> float:
        """Return how long a visitor could work at the last `begin` or `end`. It's negative for a debt."""
        return min(BURST_SECONDS, self._earned - self._spent.get(visitor, float("-inf")))

    def wait_seconds(self, visitor: Hashable, allowed_debt_seconds: float = 0.0) -> float:
        """Return how long it takes until a visitor's debt is paid, or is no more than allowed."""
        return max(0.0, -self.left_seconds(visitor) - allowed_debt_seconds) / self.rate

    def _pass_time(self, *, is_paid: bool) -> float:
        """Let everybody earn up to now. Return the seconds of work since the last call."""
        before, self.read_at = self.read_at, self._timer()
        seconds = work_seconds = max(0.0, self.read_at - before)
        if self._work_timer is not None:
            before, self._worked = self._worked, self._work_timer()
            work_seconds = self._worked - before
            seconds = seconds if is_paid else max(0.0, seconds - work_seconds)
        self._earned += seconds * self.rate
        self._window_seconds += seconds
        return work_seconds


@dataclass(slots=True)
class Lag:
    """Decides when to tell a visitor that their run is slowed. A short burst isn't worth a message."""

    lost_seconds: float = 0.0
    is_told: bool = False
    fraction: float = 1.0
    """The fraction of its speed that the run has reached, over about the last half second."""
    worked_at: float = 0.0
    """When the run last got a slice. The room that has waited longest goes first."""

    def note(self, seconds: float, fraction: float) -> None:
        """Note that for some seconds, the run has played at this fraction of its speed."""
        self.fraction += (fraction - self.fraction) * min(1.0, max(0.0, 2 * seconds))
        change = -seconds / 2 if fraction >= 1 else seconds * (SLOW_FRACTION - fraction)
        self.lost_seconds = min(LOST_SECONDS, max(0.0, self.lost_seconds + change))
        self.is_told = self.lost_seconds > 0 if self.is_told else self.lost_seconds >= LOST_SECONDS
