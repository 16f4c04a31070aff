"""The picture that an interview answer ends on, for a candidate to redraw."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import Self

from server.lessons.blocks.block import Translate
from server.lessons.fields import Fields
from server.lessons.schema import Callout

_PLACE = re.compile(r"node:[A-Z]|client:\d|link:[A-Z]-[A-Z]|log:[A-Z](:\d+)?")


@dataclass(frozen=True, slots=True)
class Sketch:
    """The last moment of one sentence's run, with a callout for each point of the outline, or with none."""

    sentence: str
    callouts: tuple[Callout, ...] = ()

    @classmethod
    def read(cls, fields: Fields, sentences: list[str], point_count: int) -> Self:
        """Read `sketch` and `callouts` from a short answer. Raises `LessonError`."""
        sentence = fields.choice("sketch", tuple(sentences), sentences[0])
        callouts = fields.records("callouts", _read_callout)
        if callouts and len(callouts) != point_count:
            says = f"give one for each `heading`. That makes {point_count}, not {len(callouts)}."
            raise fields.error("callouts", says)
        return cls(sentence, callouts)

    def translated(self, translate: Translate, key: str) -> Self:
        """Replace the callouts' words."""
        callouts = (
            Callout(at=each["at"], text=translate(f"{key}.callout.{number}", each["text"]))
            for number, each in enumerate(self.callouts, 1)
        )
        return replace(self, callouts=tuple(callouts))


def _read_callout(fields: Fields) -> Callout:
    place = fields.text("at")
    if not _PLACE.fullmatch(place):
        raise fields.error("at", "name a place such as node:A, client:1, link:A-B, log:B or log:B:2.")
    return Callout(at=place, text=fields.text("text"))
