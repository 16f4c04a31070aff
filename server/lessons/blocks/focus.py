"""The `focus` block: where to look."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Self

from server.lessons.blocks.block import Reading
from server.lessons.blocks.declarations import Wall
from server.lessons.fields import Fields


@dataclass(frozen=True, slots=True)
class Focus(Reading):
    """The parts of the diagram to look at."""

    targets: tuple[str, ...]
    dim: bool
    logs: str
    """`rows` puts all logs below the picture, aligned by index; `columns` puts each below its node; `none`
    leaves them out."""
    entries: int | None
    """How many entries each row has room for; `None` for the usual number."""
    gauge: str
    """`lease` adds a ring for each leader's lease, and `outage` a bar with the parts of an outage. `wait`
    times the newest write, and `leaderless` the first failover. `ring` replaces the picture with the
    ring of consistent hashing."""

    once_per = "step"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the targets, and how to draw the logs."""
        logs = fields.choice("logs", ("columns", "rows", "none"), "columns")
        entries = fields.whole("entries", 2, 8) if "entries" in fields else None
        gauge = fields.choice("gauge", ("none", "lease", "outage", "wait", "leaderless", "ring"), "none")
        return cls(fields.words("targets"), fields.flag("dim", True), logs, entries, gauge)

    def slides(self, wall: Wall) -> None:
        """Add none: it only changes the step's `look`."""

    @property
    def look(self) -> dict[str, Any]:
        """Its fields, as a `SlideFocus`."""
        return {"focus": {**self._own(), "targets": list(self.targets)}}
