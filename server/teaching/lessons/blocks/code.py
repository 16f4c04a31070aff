"""The `code` block: the text of a program that the nodes run."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Self

from server.simulator.cluster.settings import SETTINGS
from server.teaching.lessons.blocks.block import Reading
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields


@dataclass(frozen=True, slots=True)
class ProgramCode(Reading):
    """An offer to read one of our programs. A lesson only names it, and can't bring any code of its own."""

    program: str
    text: str

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the program's name, and the offer."""
        return cls(fields.choice("program", SETTINGS["program"].choices[1:], ""), fields.text("text"))

    def slides(self, wall: Wall) -> None:
        """Only tell the presenter: a whole program is too small to read on a wall."""
        wall.note("For home, in the lesson", [self.text])
