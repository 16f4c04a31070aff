"""The `focus` block: where to look."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Self

from server.teaching.lessons.blocks.block import Reading
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields, Place

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step

SUBJECTS = (
    "keys",
    "firewall",
    "writers",
    "inside",
    "machines",
    "unapplied",
    "quorums",
    "requests",
    "reads",
    "clients",
    "slowness",
    "usage",
    "writes",
    "fire",
    "losses",
    "leaders",
)
"""The things that a run's state can't ask for, because only the text makes them matter."""
VALUES_MAX = 2
SPACE_TIME = "space-time"
PICTURES = ("cluster", SPACE_TIME)


@dataclass(frozen=True, slots=True)
class Focus(Reading):
    """The parts of the diagram to look at."""

    targets: tuple[str, ...]
    dim: bool
    logs: str
    """`columns` stacks each log below its node; `rows` puts them into one table; `none` leaves them out."""
    entries: int | None
    """How many entries each log has room for; `None` for the usual number."""
    gauge: str
    """`lease` adds a ring for each leader's lease, and `outage` a bar with the parts of an outage. `wait`
    times the newest write, and `leaderless` the first failover. `ring` replaces the picture with the
    ring of consistent hashing. `costs` charts what clients got."""
    shows: tuple[str, ...] = ()
    """Names from `SUBJECTS`."""
    values: tuple[str, ...] = ()
    """The keys whose values stand below each node."""
    picture: str = "cluster"
    """One of `PICTURES`."""
    result: str = "cluster"
    """The picture once a run has played."""
    beside: str | None = None
    """An earlier experiment in the same run, whose last picture stands beside the cluster."""

    once_per = "step"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the targets, and how to draw the logs."""
        logs = fields.choice("logs", ("columns", "rows", "none"), "columns")
        entries = fields.whole("entries", 2, 8) if "entries" in fields else None
        gauge = fields.choice(
            "gauge", ("none", "lease", "outage", "wait", "leaderless", "ring", "costs"), "none"
        )
        shows, values = fields.words("shows"), fields.words("values")
        if unknown := [name for name in shows if name not in SUBJECTS]:
            raise fields.error("shows", f"{unknown[0]!r} isn't one of {', '.join(SUBJECTS)}.")
        if len(values) > VALUES_MAX:
            raise fields.error("values", f"there's room for {VALUES_MAX} keys at most.")
        picture = fields.choice("picture", PICTURES, "cluster")
        result = fields.choice("result", (SPACE_TIME,), SPACE_TIME) if "result" in fields else picture
        targets, dim = fields.words("targets"), fields.flag("dim", True)
        return cls(
            targets, dim, logs, entries, gauge, shows, values, picture, result, fields.optional_text("beside")
        )

    def linked(self, lesson: Lesson, step: Step) -> Self:
        """Check that `beside` is an experiment that has been played in this run."""
        known = [act.name for each in lesson.plan[step.id].earlier for act in each.path if act.kind == "run"]
        if self.beside not in (None, *known):
            says = f"name a `run` of a step that this one continues: {', '.join(known) or 'there is none'}."
            raise Place(lesson.file, self.line).error(says, "focus.beside")
        return self

    def slides(self, wall: Wall) -> None:
        """Add none: it only changes the step's `look`."""

    @property
    def look(self) -> dict[str, Any]:
        """Its fields, as a `SlideFocus`, and the picture that it asks for."""
        lists = {"targets": list(self.targets), "shows": list(self.shows), "values": list(self.values)}
        focus = {**self._own(), **lists}
        pictures = {"is_space_time": focus.pop("picture"), "ends_in_space_time": focus.pop("result")}
        beside = {"has_earlier": True} if focus.pop("beside") else {}
        return (
            {"focus": focus} | beside | {name: True for name, each in pictures.items() if each == SPACE_TIME}
        )
