"""Goes through a large collection a part at a time, so that no single call takes long."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import islice, takewhile
from typing import TypeVar

Item = TypeVar("Item")


@dataclass(slots=True)
class Scan:
    """A position in a collection. An item that it skips because others were removed comes next round."""

    position: int = 0

    def take(
        self, items: Iterable[Item], count: int | None, is_old: Callable[[Item], bool] | None = None
    ) -> list[Item]:
        """Return the next `count` items, or all for None. The first item that isn't old ends a round."""
        part = items if count is None else islice(items, self.position, self.position + count)
        taken = list(part if is_old is None else takewhile(is_old, part))
        self.position = self.position + len(taken) if len(taken) == count else 0
        return taken
