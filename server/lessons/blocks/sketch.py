"""The picture that an interview answer ends on, for a candidate to redraw."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Self

from server.lessons.blocks.block import Translate
from server.lessons.blocks.whiteboard import read_callout, translated_callouts
from server.lessons.fields import Fields
from server.lessons.schema import Callout


@dataclass(frozen=True, slots=True)
class Sketch:
    """The end of one sentence's run. With a callout for each point of the outline, it's a whiteboard."""

    sentence: str
    callouts: tuple[Callout, ...] = ()
    is_table: bool = False
    """True if the table of modes takes the picture's place."""

    @classmethod
    def read(cls, fields: Fields, sentences: list[str], point_count: int) -> Self:
        """Read `sketch`, `callouts` and `table_of_modes` from a short answer. Raises `LessonError`."""
        sentence = fields.choice("sketch", tuple(sentences), sentences[0])
        callouts = fields.records("callouts", read_callout)
        if callouts and len(callouts) != point_count:
            says = f"give one for each `heading`. That makes {point_count}, not {len(callouts)}."
            raise fields.error("callouts", says)
        is_table = fields.flag("table_of_modes", False)
        if is_table and callouts:
            raise fields.error(
                "callouts", "an answer ends on a whiteboard or on the table of modes: remove one."
            )
        return cls(sentence, callouts, is_table)

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace the callouts' words."""
        return replace(self, callouts=translated_callouts(self.callouts, translate, key))
