"""The `whiteboard` block: a picture of the design, for a learner to redraw."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Self

from server.teaching.lessons.blocks.block import Reading, Translate
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields, Place
from server.teaching.lessons.schema import Callout

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step

_PLACE = re.compile(
    r"(writes|reads)(:[A-Z])?|copies|votes|silence|lost|clients|shard:\d|node:[A-Z]|link:[A-Z]-[A-Z]"
    r"|proxy|manager|controller"
    r"|client:\d|log:[A-Z](:\d+)?"  # Older files have these, which now mean the clients and the node.
)
_FIGURE_PLACE = re.compile(
    r"(request|retry|answer|copy|ack):\d+(:[A-Z])?|wait:\d+|cut|heal|failover|leaders"
    r"|(crash|restart|pause|resume|handover|leader|deposed|truncate|repeat|deduplicate):[A-Z]"
)
"""`static/js/diagram/spacetime/figure.js` gives its items these names."""


@dataclass(frozen=True, slots=True)
class Whiteboard(Reading):
    """The paths that were taken in the step's run, with numbered points."""

    callouts: tuple[Callout, ...]
    until: str
    """The last step whose paths are drawn."""

    once_per = "file"
    pauses = True
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the points, and where the stretch of the run ends."""
        return cls(fields.records("callouts", read_callout, at_least=1), fields.text("until", step))

    def linked(self, lesson: Lesson, step: Step) -> Self:
        """Check that `until` is a step of the same run."""
        same_run: list[str] = []
        for each in lesson.steps[: lesson.steps.index(step) + 1]:
            same_run = [each.id] if each.setup and each.setup.is_fresh else [*same_run, each.id]
        if self.until not in same_run:
            says = f"name this step, or one whose run it continues: {', '.join(same_run)}."
            raise Place(lesson.file, self.line).error(says, "until")
        return self

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace the points' words."""
        return replace(self, callouts=translated_callouts(self.callouts, translate, key))

    def slides(self, wall: Wall) -> None:
        """Add one point with each press."""
        wall.whiteboard(len(self.callouts))

    @property
    def look(self) -> dict[str, Any]:
        """Its points, which put it in the cluster's place."""
        return {"callouts": list(self.callouts)}


def read_callout(fields: Fields) -> Callout:
    """Read a point of the picture. Raises `LessonError`."""
    place = fields.text("at")
    if not _PLACE.fullmatch(place):
        raise fields.error("at", "name a place such as node:A, link:A-B, writes, copies, reads or votes.")
    return Callout(at=place, text=fields.text("text"))


def read_figure_callout(fields: Fields) -> Callout:
    """Read a point of a space-time figure. Raises `LessonError`."""
    place = fields.text("at")
    if not _FIGURE_PLACE.fullmatch(place):
        raise fields.error("at", "name a place such as request:2, answer:2, copy:2, wait:2 or crash:A.")
    return Callout(at=place, text=fields.text("text"))


def translated_callouts(callouts: tuple[Callout, ...], translate: Translate, key: str) -> tuple[Callout, ...]:
    """Return the points with their words replaced."""
    return tuple(
        Callout(at=each["at"], text=translate(f"{key}.callout.{number}", each["text"]))
        for number, each in enumerate(callouts, 1)
    )
