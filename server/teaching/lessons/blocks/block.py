"""The base class of all blocks, and what they need to be translated."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, fields, replace
from typing import TYPE_CHECKING, Any, ClassVar, Self

from server.teaching.lessons.blocks.declarations import Act, Paper, ScreenPart, Wall
from server.teaching.lessons.fields import Fields

if TYPE_CHECKING:
    from server.teaching.lessons.blocks.scene import Setup
    from server.teaching.lessons.records import Lesson, Step

WRITTEN = (
    "answer", "ask", "detail", "goal", "happened", "heading", "hints", "html", "if_high", "if_low", "means",
    "number", "premise", "question", "say", "says", "text", "title", "watch_for", "why",
)  # fmt: skip
"""Fields, in records and in the JSON for pages, that hold text written by an author or translator."""

Translate = Callable[[str, str], str]
"""Given a text's id and its English, returns the text to use."""


class TranslatedText(str):
    """A translated text that knows its language."""

    language: str

    def __new__(cls, text: str, language: str = "") -> TranslatedText:
        """Create a text in this language."""
        made = super().__new__(cls, text)
        made.language = language
        return made


def in_language_of(written: str | None, text: str) -> str:
    """Return a text that was made from an author's, marked with the same language."""
    return TranslatedText(text, written.language) if isinstance(written, TranslatedText) else text


@dataclass(frozen=True, slots=True, kw_only=True)
class Block:
    """One block of a step. A subclass adds fields, and declares `read`, `slides`, `screen` and `paper`."""

    block: str = ""
    """Its name in the file, such as `predict`. The loader fills in this field and the next."""
    line: int = 0

    paper: ClassVar[Paper]
    """How its slides are printed."""
    once_per: ClassVar[str | None] = None
    """`step` or `file` if that can have only one of these blocks."""
    is_for_presenter: ClassVar[bool] = False
    """True if learners don't get it."""
    is_about_cluster: ClassVar[bool | None] = None
    """True if its step's slides show the cluster; False if a plain lesson's do without it."""
    pauses: ClassVar[bool] = False
    """True if a lesson's step that has it opens with time paused."""

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the block from its YAML. Raises `LessonError`.

        `step` is the id of its step, and `number` counts the blocks of this class in the step, from 1."""
        raise NotImplementedError

    def slides(self, wall: Wall) -> None:
        """Put the block on the wall."""
        raise NotImplementedError

    def screen(self) -> list[ScreenPart]:
        """Return its parts in an interview question. Its template puts `<!--part-->` between two."""
        raise NotImplementedError

    def linked(self, lesson: Lesson, step: Step) -> Block:
        """Return the block with its references to other blocks resolved. Raises `LessonError`."""
        return self

    def translated(self, translate: Translate, key: str) -> Block:
        """Return the block with every text translated: by default, all fields named in `WRITTEN`.

        `key` identifies a block without an id: its step, kind and number."""
        return replace(self, **translated_fields(self._own(), translate, key))

    def page(self) -> dict[str, Any]:
        """Return the block as JSON for pages: by default, all its fields. Leave out the right answers."""
        return {"kind": self.block, **self._own()}

    @property
    def acts(self) -> list[Act]:
        """Everything that it can play."""
        return []

    @property
    def markdown(self) -> str:
        """The one of its texts that's Markdown, if any."""
        return ""

    @property
    def look(self) -> dict[str, Any]:
        """The fields that it adds to each `SlidePicture` of its step."""
        return {}

    @property
    def setups(self) -> list[Setup]:
        """The beginnings of all runs that it can start."""
        return []

    @property
    def misconceptions(self) -> list[tuple[str, int]]:
        """The misconceptions that it confronts, each with its line."""
        return []

    def _own(self) -> dict[str, Any]:
        return {each.name: getattr(self, each.name) for each in fields(self) if each not in fields(Block)}


@dataclass(frozen=True, slots=True)
class Reading(Block):
    """A block that asks nothing of a candidate, and that a handout always has."""

    paper: ClassVar[Paper] = "text"

    def screen(self) -> list[ScreenPart]:
        """Join the screen before it."""
        return [ScreenPart("text")]


def translated_fields(record: Mapping[str, Any], translate: Translate, key: str) -> dict[str, Any]:
    """Return a record's fields with the written texts replaced by `translate`."""
    return {
        name: translate(f"{key}.{name}", value) if name in WRITTEN and isinstance(value, str) else value
        for name, value in record.items()
    }
