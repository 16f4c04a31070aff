"""Keeps a process's operations in order when a coarse clock makes them look concurrent.

If one operation ends at the very time at which another starts, either may have come first, unless both belong
to one process. Intervals can't express that: when two processes each end one operation and start the next in
the same millisecond, each keeps its own order, but nothing orders one against the other. So both ways of
checking a history are told which operation has to wait for which.
"""

from __future__ import annotations

from heapq import heappop, heappush
from math import inf

from server.observers.guarantees.search import UNSEEN, Configuration, RegisterAccess, Search


def has_value_order(
    zones: dict[str | None, tuple[float, float]], constraints: list[tuple[str | None, str | None]]
) -> bool:
    """Return whether values that are each written once can follow one another: a topological sort.

    `zones` has the last call and the first return among each value's operations. A value must come before
    another if its first return is before the other's last call, or if a constraint says so."""
    values = sorted(zones, key=lambda value: zones[value][1], reverse=True)
    numbers = {value: number for number, value in enumerate(values)}
    last_calls = [zones[value][0] for value in values]
    successors: list[list[int]] = [[] for _ in values]
    waits = [0] * len(values)
    for earlier, later in constraints:
        successors[numbers[earlier]].append(numbers[later])
        waits[numbers[later]] += 1
    free = sorted((last_calls[number], number) for number in numbers.values() if not waits[number])
    left = {number: zones[value][1] for value, number in numbers.items()}  # The earliest return is last.
    while left:
        earliest, first_end = left.popitem()
        while waits[earliest] or last_calls[earliest] > next(reversed(left.values()), inf):
            if not free or free[0][0] > first_end:
                return False
            other = heappop(free)[1]
            if left.pop(other, None) is not None:
                _release(successors[other], waits, last_calls, free)
        _release(successors[earliest], waits, last_calls, free)
    return True


def _release(
    successors: list[int], waits: list[int], last_calls: list[float], free: list[tuple[float, int]]
) -> None:
    for number in successors:
        waits[number] -= 1
        if not waits[number]:
            heappush(free, (last_calls[number], number))


class OrderedSearch(Search):
    """A search in which a step can't take effect before its predecessor has. A predecessor must be called
    before its successor, and must return before it."""

    def __init__(
        self,
        steps: list[RegisterAccess],
        initial: int,
        values: int,
        explored_max: int,
        width: int | None,
        predecessors: dict[RegisterAccess, RegisterAccess],
    ) -> None:
        super().__init__(steps, initial, values, explored_max, width)
        self.predecessors = predecessors
        self.waiting: dict[int, int] = {}
        """The bit of each step whose predecessor is still open, and that predecessor's bit."""

    def _call(self, step: RegisterAccess) -> None:
        super()._call(step)
        self.waiting.pop(step.bit, None)  # A step that was dropped as useless may have had this bit.
        earlier = self.predecessors.get(step)
        if earlier is None or not earlier.bit or not step.bit:
            return
        self.waiting[step.bit] = earlier.bit
        if step.kind == "read":
            self.configurations = {
                (state, mask if mask & earlier.bit else mask & ~step.bit): None
                for state, mask in self.configurations
            }

    def _twins(self, step: RegisterAccess) -> int:
        return super()._twins(step) & ~sum(self.waiting)

    def _effect(self, state: int, mask: int, step: RegisterAccess) -> Configuration | None:
        if not self.waiting:
            return super()._effect(state, mask, step)
        if self.waiting.get(step.bit, 0) & ~mask:
            return None
        following = super()._effect(state, mask, step)
        if following is None:
            return None
        # Hidden writes and reads take effect along with the step, but only when it's their turn.
        value, added = following[0], following[1] & ~mask & ~step.bit
        reads = 0 if value == UNSEEN else added & self.open_reads[value]
        mask = self._with_ready(mask, added & ~reads) | step.bit
        return (value, self._with_ready(mask, reads))

    def _with_ready(self, mask: int, bits: int) -> int:
        """Add to `mask` each of these steps whose predecessor has taken effect."""
        if bits:
            self.explored += len(self.waiting)
            mask |= bits & ~sum(self.waiting)
            for bit, earlier in self.waiting.items():  # Predecessors come first: this is the order of calls.
                if bit & bits and mask & earlier:
                    mask |= bit
        return mask

    def _close(self, step: RegisterAccess) -> None:
        super()._close(step)
        self.waiting = {bit: earlier for bit, earlier in self.waiting.items() if earlier != step.bit}
        step.bit = 0
