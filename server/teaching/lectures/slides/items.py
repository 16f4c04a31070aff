"""The things that can be presented."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

ItemKind = Literal[
    "lesson", "question", "scenario", "link", "compare", "story", "playground", "join", "end",
    "slide", "poll", "pdf", "try",
]  # fmt: skip


@dataclass(frozen=True, slots=True)
class Item:
    """One entry of a running order. `Item(**asdict(item))` survives JSON."""

    kind: ItemKind
    name: str = ""
    """The id of a lesson, question, scenario, story or recipe; the name of a PDF, whose `text` `PdfPages`
    reads."""
    steps: tuple[str, ...] = ()
    """The steps of a lesson or question to show; all of them if empty."""
    text: str = ""
    """The closing sentence of `end`, the file of an author's own scenario, or the address or query of a
    link, a comparison or the playground's first run. A slide's Markdown, a poll's question, or a
    recipe's system."""
    language: str | None = None
    """The language of a lesson or question; `None` for the original."""
    options: tuple[str, ...] = ()
    answer: str = ""
    """The text of a poll's right option; empty if it has none."""
    why: str = ""
    """The explanation of that answer."""
    votes: tuple[str, ...] = ()
    """The rows of the table of modes that the hall votes on."""
    title: str = ""
    """The lecturer's title for a run of their own, which its slides show."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "steps", tuple(self.steps))  # JSON has only lists.
        object.__setattr__(self, "options", tuple(self.options))
        object.__setattr__(self, "votes", tuple(self.votes))
