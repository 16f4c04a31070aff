"""Blocks of Markdown: prose, and the `explain` and `senior` blocks."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Self

from server.teaching.lessons.blocks.block import Block, Reading, Translate, TranslatedText
from server.teaching.lessons.blocks.declarations import ScreenPart, Wall
from server.teaching.lessons.fields import Fields, Place
from server.teaching.lessons.markdown import render

if TYPE_CHECKING:
    from server.teaching.lessons.records import Lesson, Step


@dataclass(frozen=True, slots=True)
class Written(Reading):
    """A block with Markdown in it."""

    text: str
    """The Markdown source."""
    html: str
    words: int

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the text and render it."""
        source = fields.text("text")
        return cls(source, *render(source))

    @property
    def markdown(self) -> str:
        """Its text."""
        return self.text

    def slides(self, wall: Wall) -> None:
        """Show the text under the step's heading."""
        wall.words(markdown=self.text)

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the text, and render it again if it's translated."""
        text = translate(key, self.text)
        if not isinstance(text, TranslatedText):
            return replace(self, text=text)
        html, words = render(text)
        return replace(self, text=text, html=TranslatedText(html, text.language), words=words)

    def page(self) -> dict[str, Any]:
        """Return the rendered text."""
        return {"kind": self.block, "html": self.html}


@dataclass(frozen=True, slots=True)
class Prose(Written):
    """The text between the named blocks."""


@dataclass(frozen=True, slots=True)
class Senior(Written):
    """Points that a senior engineer would add to the answer."""

    once_per = "file"

    def screen(self) -> list[ScreenPart]:
        """Take a screen of its own."""
        return [ScreenPart("senior", "Wrap-up", ["senior"])]


@dataclass(frozen=True, slots=True)
class Explain(Written):
    """An explanation, hidden until the learner has seen the answer."""

    after: tuple[str, ...]
    reveal_if: tuple[tuple[str, str], ...]
    """Questions and options that reveal it; empty for any answer."""
    index: int
    """Its position among the step's explanations, from 0."""
    has_own_after: bool
    """True if its author wrote `after`. If not, it waits for everything above it."""

    paper = "answer"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read an explanation and what it waits for."""
        source = fields.text("text")
        reveal = []
        for text, place in fields.texts("reveal_if"):
            question, _, option = text.partition(".")
            if not option:
                raise place.error(f"{text!r} isn't a question and an option, such as bet.none.", "reveal_if")
            reveal.append((question, option))
        after = fields.words("after")
        return cls(source, *render(source), after, tuple(reveal), number - 1, bool(after))

    def slides(self, wall: Wall) -> None:
        """Show the text once its questions are answered."""
        wall.explain(self)

    def linked(self, lesson: Lesson, step: Step) -> Block:
        """Without `after`, wait for the measured questions of this step and the one before.

        Each step of a plain lesson stands alone."""
        known = {question.id: [option.id for option in question.options] for question in lesson.questions()}
        place = Place(lesson.file, self.line)
        for name in (*self.after, *(name for name, _ in self.reveal_if)):
            if name not in known:
                raise place.error(f"there is no question {name!r}. Questions: {', '.join(known)}.", "explain")
        for name, option in self.reveal_if:
            if option not in known[name]:
                says = f"the question {name} has no option {option!r}. Options: {', '.join(known[name])}."
                raise place.error(says, "explain.reveal_if")
        if self.after:
            return self
        here = lesson.steps.index(step)
        first = here if lesson.is_plain else max(0, here - 1)
        near = [question for each in lesson.steps[first : here + 1] for question in each.questions]
        waits = tuple(each.id for each in near if each.measure is not None and each.explain_after)
        return replace(self, after=waits)

    def page(self) -> dict[str, Any]:
        """Return the rendered text with what it waits for."""
        reveal = [f"{question}.{option}" for question, option in self.reveal_if]
        return {**Written.page(self), "after": list(self.after), "reveal_if": reveal, "index": self.index}
