"""The `report` block of an outage: its public report, and what the replay simplifies."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import Any, Self

from server.teaching.lessons.blocks.block import Block, Translate
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.blocks.texts import Written
from server.teaching.lessons.fields import Fields
from server.teaching.lessons.markdown import render


@dataclass(frozen=True, slots=True)
class Report(Written):
    """A link to the report. The text says what was simplified."""

    title: str
    url: str

    once_per = "file"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the link and the text."""
        url, source = fields.text("url"), fields.text("simplified")
        if not re.fullmatch(r"https?://\S+", url):
            raise fields.error("url", "write the report's whole address, beginning with https://.")
        return cls(source, *render(source), fields.text("title"), url)

    def slides(self, wall: Wall) -> None:
        """Show the text, then the link."""
        text = f"{self.text}\n\n{self.title}: <{self.url}>"
        wall.words(
            "report", "Say what was simplified", markdown=text, has_picture=False, title="What we simplified"
        )

    def translated(self, translate: Translate, key: str) -> Block:
        """Return the block with its text and the link's title replaced by `translate`."""
        return Written.translated(replace(self, title=translate(f"{key}.title", self.title)), translate, key)

    def page(self) -> dict[str, Any]:
        """Return the link and the rendered text."""
        return {**Written.page(self), "title": self.title, "url": self.url}
