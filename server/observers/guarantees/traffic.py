"""Measures how fast operations are answered since background traffic last changed.

These numbers aren't guarantees, but like those, they're measured from the outside, as clients see them.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from server.observers.guarantees.ledger import Life

_PRECISION_BITS = 8
"""Waiting times are kept to this many binary digits, which is within 1 %."""


@dataclass(slots=True)
class Waits:
    """How long the answered operations of one kind took."""

    count: int = 0
    total_us: int = 0
    _counts: dict[int, int] = field(default_factory=dict)
    """How many took about as long, by the shortest such time in microseconds."""

    def add(self, wait_us: int) -> None:
        """Add one operation."""
        self.count += 1
        self.total_us += wait_us
        rounded_bits = max(0, wait_us.bit_length() - _PRECISION_BITS)
        shortest_us = wait_us >> rounded_bits << rounded_bits
        self._counts[shortest_us] = self._counts.get(shortest_us, 0) + 1

    def mean_us(self) -> int | None:
        """Return the mean, or None if nothing was answered."""
        return self.total_us // self.count if self.count else None

    def histogram(self) -> list[tuple[int, int]]:
        """Return each time in microseconds with how many took about that long, shortest first."""
        return sorted(self._counts.items())

    def percentile_us(self, percent: float) -> int | None:
        """Return the time within which this share was answered, or None if nothing was."""
        left = percent * self.count / 100
        for shortest_us in sorted(self._counts):
            left -= self._counts[shortest_us]
            if left <= 0:
                return shortest_us
        return None


class Traffic:
    """The throughput and latency of reads and of writes. Called by `Judges`."""

    def __init__(self) -> None:
        self.begin(0)

    def begin(self, at_us: int) -> None:
        """Start measuring anew, because the load has changed."""
        self.since_us = at_us
        self.waits = {"reads": Waits(), "writes": Waits()}

    def ended(self, life: Life) -> None:
        """Count an operation if it was answered and belongs to the present load."""
        if life.outcome == "ok" and life.returned_us is not None and life.called_us >= self.since_us:
            self.waits["writes" if life.is_mutation else "reads"].add(life.returned_us - life.called_us)
