"""The `scene` block, and the beginning of a run in general."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Self

from server.runs.run.frames import SPEED_MAX, SPEED_MIN
from server.runs.run.scenario_reader import GIVEN
from server.teaching.lessons.blocks.block import Reading
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Commands, Fields, Place

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step


@dataclass(frozen=True, slots=True)
class Setup(Reading):
    """How a new run begins or, without a scene, what changes in the current one."""

    use: str | None = None
    """A scene's id, or `None` to keep the current scene."""
    settings: dict[str, str | int | bool] = field(default_factory=dict)
    script: Commands = ()
    at_us: int | None = None
    speed: float | None = None
    lock: tuple[str, ...] = ()
    """First words of commands that the step doesn't offer yet: the page hides their controls."""
    only: tuple[str, ...] | None = None
    """First words of the only commands that the step offers; `None` for all."""
    is_still: bool = False
    """True if time stands still until something is played, always from the same moment."""
    alone_after: str | None = None
    """The earlier step that it goes on from, if it's the only step of an item in a running order."""

    once_per = "step"
    is_about_cluster = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read a scene with its settings and opening commands."""
        setup = cls(
            *opening(fields),
            script=fields.commands("do"),
            at_us=fields.duration("at"),
            speed=fields.number("speed", SPEED_MIN, SPEED_MAX),
            lock=fields.words("lock"),
            only=fields.words("only") if "only" in fields else None,
            is_still=fields.flag("still", False),
            alone_after=fields.optional_text("alone_after"),
        )
        if setup.at_us is not None and not setup.is_fresh:
            raise fields.error("at", "`at` works only in a new run: name its scene with `use`.")
        if "logs" in setup.settings and not setup.is_fresh:
            raise fields.error("logs", "`logs` works only in a new run: add `use: given-logs`.")
        return setup

    def linked(self, lesson: Lesson, step: Step) -> Self:
        """Check that `alone_after` is a step whose run this one continues."""
        earlier = [each.step.id for each in lesson.plan[step.id].earlier]
        if self.alone_after not in (None, *earlier):
            says = f"name a step whose run this one continues: {', '.join(earlier) or 'there is none'}."
            raise Place(lesson.file, self.line).error(says, "scene.alone_after")
        return self

    @property
    def is_fresh(self) -> bool:
        """True if it needs a new run."""
        return self.use is not None

    def slides(self, wall: Wall) -> None:
        """Add none: it's the picture on the step's other slides."""

    def page(self) -> dict[str, Any]:
        """Return what the page needs to know before the step begins."""
        return {
            "kind": self.block,
            "fresh": self.is_fresh,
            "speed": self.speed,
            "lock": list(self.lock),
            "still": self.is_still,
        }

    @property
    def setups(self) -> list[Setup]:
        """The step's own run."""
        return [self]


def opening(fields: Fields) -> tuple[str | None, dict[str, str | int | bool]]:
    """Read `use`, and `set` with any given logs: the first two fields of a `Setup`."""
    return fields.identifier("use") if "use" in fields else None, fields.settings(beside=GIVEN)
