"""Limits how often somebody can do something (`Bucket`) and how many can do it at once (`Queue`)."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from threading import Event, Lock


@dataclass(frozen=True, slots=True)
class Pace:
    """A rate limit: `burst` requests at once, refilled at `per_second`."""

    burst: float
    per_second: float


@dataclass(slots=True)
class Bucket:
    """A token bucket: the requests that are left right now."""

    tokens: float
    refilled_at: float

    def spend(self, wall: float, pace: Pace) -> bool:
        """Take one token. Return whether there was one."""
        self.tokens = min(pace.burst, self.tokens + max(0.0, wall - self.refilled_at) * pace.per_second)
        self.refilled_at = wall
        if self.tokens < 1:
            return False
        self.tokens -= 1
        return True


class Queue:
    """A limited number of places, with a first-come, first-served queue for them."""

    def __init__(self, places: int) -> None:
        self.waiting: deque[Event] = deque()
        self._places = self._free = places
        # Needed when requests run in separate threads.
        self._lock = Lock()

    @property
    def is_idle(self) -> bool:
        """True if nobody has a place or is waiting for one."""
        return self._free == self._places

    @contextmanager
    def place(self, patience: float | None = None) -> Iterator[bool]:
        """Wait up to `patience` seconds for a place and hold it. Yields whether there was one."""
        has_place = self._take(patience)
        try:
            yield has_place
        finally:
            if has_place:
                self._leave()

    def _take(self, patience: float | None) -> bool:
        with self._lock:
            if self._free > 0:
                self._free -= 1
                return True
            mine = Event()
            self.waiting.append(mine)
        if mine.wait(patience):
            return True
        with self._lock:
            if mine.is_set():  # The place was handed over just after the timeout.
                return True
            self.waiting.remove(mine)
            return False

    def _leave(self) -> None:
        with self._lock:
            if self.waiting:
                self.waiting.popleft().set()
            else:
                self._free += 1
