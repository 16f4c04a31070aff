"""The `note` block."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, Self

from server.teaching.lessons.blocks.block import Block, Reading, Translate, translated_fields
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields

LABELS = {
    "say": "Say", "ask": "Ask", "watch_for": "Watch for", "if_low": "If few are right",
    "if_high": "If most are right",
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class Note(Reading):
    """Notes for the presenter."""

    texts: dict[str, str]

    is_for_presenter = True

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the notes, all of which are optional."""
        names = ("say", "ask", "watch_for", "minutes", "if_low", "if_high")
        return cls({name: fields.text(name) for name in names if name in fields or fields.take(name)})

    def slides(self, wall: Wall) -> None:
        """Give the presenter each note, with a line for each beat."""
        for name, label in LABELS.items():
            if name in self.texts:
                wall.note(label, [beat.strip() for beat in self.texts[name].split("[beat]") if beat.strip()])

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the notes, but not the minutes."""
        return replace(self, texts=translated_fields(self.texts, translate, key))

    def page(self) -> dict[str, Any]:
        """Return each note under its own name."""
        return {"kind": self.block, **self.texts}
