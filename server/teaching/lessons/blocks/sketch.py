"""The picture that an interview answer ends on, for a candidate to redraw."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Self

from server.teaching.lessons.blocks.block import Translate
from server.teaching.lessons.blocks.focus import SPACE_TIME
from server.teaching.lessons.blocks.table import Table, read_table, translated_table
from server.teaching.lessons.blocks.whiteboard import read_callout, read_figure_callout, translated_callouts
from server.teaching.lessons.fields import Fields
from server.teaching.lessons.schema import Callout


@dataclass(frozen=True, slots=True)
class Sketch:
    """The end of one sentence's run. With a callout for each point of the outline, it's a whiteboard."""

    sentence: str
    callouts: tuple[Callout, ...] = ()
    is_table: bool = False
    """True if the table of modes takes the picture's place."""
    table: Table = ()
    """The author's own table in that place, with a row for each point of the outline."""
    is_figure: bool = False
    """True if the callouts are on the run's space-time figure instead."""

    @classmethod
    def read(cls, fields: Fields, sentences: list[str], point_count: int) -> Self:
        """Read the fields of a short answer that describe its end. Raises `LessonError`."""
        sentence = fields.choice("sketch", tuple(sentences), sentences[0])
        is_figure = fields.choice("figure", ("whiteboard", SPACE_TIME), "whiteboard") == SPACE_TIME
        callouts = fields.records("callouts", read_figure_callout if is_figure else read_callout)
        if is_figure and not callouts:
            raise fields.error("figure", "add `callouts`, one for each `heading`.")
        if callouts and len(callouts) != point_count:
            says = f"give one for each `heading`. That makes {point_count}, not {len(callouts)}."
            raise fields.error("callouts", says)
        is_table = fields.flag("table_of_modes", False)
        if is_table and callouts:
            raise fields.error(
                "callouts", "an answer ends on a whiteboard or on the table of modes: remove one."
            )
        table = read_table(fields)
        if table and (is_table or callouts):
            raise fields.error("table", "an answer ends on one picture or table: remove the others.")
        if table and len(table) != point_count + 1:
            says = f"give a header and a row per `heading`. That makes {point_count + 1}, not {len(table)}."
            raise fields.error("table", says)
        return cls(sentence, callouts, is_table, table, is_figure)

    @property
    def is_whiteboard(self) -> bool:
        """True if it has callouts, and they're on a whiteboard."""
        return bool(self.callouts) and not self.is_figure

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace the words of the callouts or the table."""
        callouts = translated_callouts(self.callouts, translate, key)
        return replace(self, callouts=callouts, table=translated_table(self.table, translate, key))
