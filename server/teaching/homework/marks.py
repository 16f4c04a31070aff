"""A student's marks: the percent done of all items, of each due time's items, and of those due so far."""

from __future__ import annotations

from collections.abc import Sequence

from server.teaching.homework.storage import StoredHomework


class Marking:
    """The items that each mark covers at one moment. `shares` are each item's steps done, from 0 to 1."""

    def __init__(self, homework: StoredHomework, wall: float) -> None:
        due = {place: homework.due[item] for place, item in enumerate(homework.items) if item in homework.due}
        self.due_times = sorted(set(due.values()))
        self._places_by_due = [[place for place in due if due[place] == at] for at in self.due_times]
        self._places_so_far = [place for place in due if due[place] <= wall]

    @property
    def has_come_due(self) -> bool:
        """True once the first due time has passed."""
        return bool(self._places_so_far)

    def by_due(self, shares: Sequence[float]) -> list[int]:
        """Return a mark for each of `due_times`."""
        return [percent([shares[place] for place in places]) for places in self._places_by_due]

    def so_far(self, shares: Sequence[float]) -> int | None:
        """Return the mark for the items whose due time has passed, if there are any."""
        return percent([shares[place] for place in self._places_so_far]) if self.has_come_due else None


def percent(shares: Sequence[float]) -> int:
    """Return the mean of some shares. It's rounded down, so that 100 means finished."""
    return int(round(100 * sum(shares) / len(shares), 6))
