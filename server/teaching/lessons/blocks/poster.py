"""The `poster` block: one sentence in large type."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Self

from server.teaching.lessons.blocks.block import Reading, in_language_of
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields
from server.teaching.lessons.markdown import render

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step


@dataclass(frozen=True, slots=True)
class Poster(Reading):
    """A sentence above the diagram or in its place, until something is played."""

    text: str | None
    """`None` for the sentence to remember from the lesson."""
    title: str | None
    """A line above it, such as who says it."""
    detail: str | None = None
    """Markdown below it, such as a small table."""
    is_above: bool = False
    """True if it stands above the diagram instead, because its step is about the cluster."""

    once_per = "step"
    pauses = True
    is_about_cluster = False

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the sentence."""
        text, title, detail = map(fields.optional_text, ("text", "title", "detail"))
        return cls(text, title, detail)

    def linked(self, lesson: Lesson, step: Step) -> Self:
        """Make room for the cluster if the step has a `focus`, or plays or asks something about it."""
        asking = (each for each in step.blocks if each.paper == "question" or each.acts)
        has_subject = step.focus is not None
        return replace(self, is_above=has_subject or any(each.is_about_cluster for each in asking))

    @property
    def markdown(self) -> str:
        """Its `detail`."""
        return self.detail or ""

    @property
    def html(self) -> str:
        """The rendered `detail`."""
        return in_language_of(self.detail, render(self.detail)[0]) if self.detail else ""

    def slides(self, wall: Wall) -> None:
        """Show the sentence, unless it's the takeaway that's about to close the lesson."""
        text = self.text or (wall.lesson.keep if wall.step is not wall.lesson.steps[-1] else None)
        if text:
            wall.poster(
                "poster", "Show the opening line", kicker=self.title or "", title=text, html=self.html
            )

    def page(self) -> dict[str, Any]:
        """Return the texts, with `detail` rendered."""
        return {
            "kind": self.block,
            "text": self.text,
            "title": self.title,
            "html": self.html or None,
            "above": self.is_above,
        }
