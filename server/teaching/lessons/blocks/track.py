"""The `track` block: one write, step by step."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Self

from server.simulator.cluster.commands import CompareAndSet, Delete, Write
from server.teaching.lessons.blocks.block import Reading
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields


@dataclass(frozen=True, slots=True)
class Track(Reading):
    """An offer, once the step is done, to go through a write at one's own pace."""

    text: str
    command: str
    """The write. It's made in the step's scene, started anew."""

    once_per = "step"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the offer and its write."""
        text, script = fields.text("text"), fields.commands("do")
        if len(script) != 1 or not isinstance(script[0].action, Write | CompareAndSet | Delete):
            raise fields.error("do", "name the one write to go through: `do: [ write x 1 ]`.")
        return cls(text, script[0].text)

    def slides(self, wall: Wall) -> None:
        """Only tell the presenter: a hall can't go at each student's own pace."""
        wall.note("For home, in the lesson", [self.text])
