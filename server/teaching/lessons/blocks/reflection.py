"""The `reflect` block: the learner explains a run in their own words, and then reads ours."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Self

from server.teaching.lessons.blocks.block import Reading
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields

ASK = "Why did that happen?"


@dataclass(frozen=True, slots=True)
class Reflection(Reading):
    """An open question about what its step has played. The learner's answer never leaves their page."""

    ask: str
    answer: str

    paper = "lines"
    once_per = "step"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the author's answer, and the question if it isn't the usual one."""
        return cls(fields.optional_text("ask") or ASK, fields.text("answer"))

    def slides(self, wall: Wall) -> None:
        """Let the hall discuss it, then answer."""
        wall.discuss(self.ask, self.answer)
        wall.note("After the run", ["Give neighbours half a minute to explain it, and hear one answer."])
