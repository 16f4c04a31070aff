"""Splitting a line of the command language into words.

The cursor hands out the words one by one and records what could come next where the text ends, for
completion.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from server.observers.language.typography import ARROW, IN_QUOTES, SPACE, plain
from server.observers.language.words import LanguageError, shown, suggestion
from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.systems import TEXTBOOK, System

_WORD = re.compile(rf"{ARROW}|[|;]|(?:{IN_QUOTES}|(?!{ARROW})[^{SPACE}|;])+")
_IN_QUOTES = re.compile(IN_QUOTES)
_QUOTED_OR_COMMENT = re.compile(rf"{IN_QUOTES}|(?P<comment>(?<![^{SPACE};])#.*)", re.DOTALL)


Values = tuple[Any, ...]
"""The values of a slot's fields, in order."""


class Word(NamedTuple):
    """One word of a line, and where it starts."""

    text: str
    at: int


def without_comment(text: str) -> str:
    """Return the line without its `# comment`. A `#` inside a word or quotes doesn't start one."""
    return _QUOTED_OR_COMMENT.sub(lambda match: "" if match["comment"] else match[0], text).rstrip()


def _word(text: str, at: int) -> Word:
    return Word(text if text.isalnum() or _IN_QUOTES.search(text) else plain(text), at)


class Cursor:
    """A position in the words of one line."""

    def __init__(
        self,
        text: str,
        nodes: Sequence[str],
        clients: Sequence[str],
        system: System = TEXTBOOK,
        regions: Sequence[str] = (),
    ) -> None:
        self.text = text
        self.ends = nodes
        """Node letters and other actors, such as the controller, to offer as the ends of a link."""
        self.nodes = [each for each in nodes if each not in ACTORS]
        """Node letters to offer in completion."""
        self.clients = clients
        self.system = system
        self.regions = regions
        self.words = [_word(match[0], match.start()) for match in _WORD.finditer(text)]
        self.next = 0
        self.wanted: list[str] = []
        """Words that could come next where the text ends."""
        self.barred: dict[str, str] = {}
        """Optional words that aren't allowed after what was read so far, each with the reason."""

    def peek(self, fits: Iterable[str] = ()) -> Word | None:
        """Return the next word, or None at the end; there, record `fits` for completion."""
        if self.next < len(self.words):
            return self.words[self.next]
        self.wanted += fits
        return None

    def take(self, noun: str, fits: Iterable[str]) -> Word:
        """Return the next word and move on. Raises `LanguageError` at the end of the line."""
        fits = tuple(fits)
        word = self.peek(fits)
        if word is None:
            start = f"After {shown(self.words[-1].text)}, add" if self.words else "Start with"
            raise LanguageError(f"{start} {noun}.", None, len(self.text), dict.fromkeys(self.wanted))
        self.next += 1
        return word

    def accept(self, literal: str) -> bool:
        """Skip the next word if it's this one, and return whether it was."""
        word = self.peek((literal,))
        if word is None or word.text.lower() != literal:
            return False
        self.next += 1
        return True

    def skip(self, *small_words: str) -> bool:
        """Skip any of these words, which completion doesn't offer. Return whether there was one."""
        first = self.next
        while (word := self.peek()) is not None and word.text.lower() in small_words:
            self.next += 1
        return self.next > first

    def skip_one(self, small_word: str) -> bool:
        """Like `accept`, for a word that completion doesn't offer."""
        return self.peek() is not None and self.accept(small_word)

    def split(self, signs: str) -> None:
        """Split the next word at each of these signs that isn't in quotes: `x=1` becomes `x`, `=`, `1`."""
        word = self.peek()
        if word is not None and not word.text.isalnum():
            parts = re.finditer(f"[{signs}]|(?:{IN_QUOTES}|[^{signs}])+", word.text)
            self.words[self.next : self.next + 1] = [_word(part[0], word.at + part.start()) for part in parts]

    def literal(self, literal: str) -> None:
        """Skip this word. Raises `LanguageError` if the next word is a different one."""
        word = self.take(f"'{literal}'", (literal,))
        if word.text.lower() != literal:
            says = f"Expected '{literal}' here, not {shown(word.text)}."
            raise LanguageError(says, word.text, word.at, (literal,))


def wrong(word: Word, noun: str, fits: Iterable[str]) -> LanguageError:
    """Return the error for a word of the wrong kind. A noun may list its choices after a colon."""
    fits = tuple(fits)
    kind, _, choices = noun.partition(": ")
    more = f" Use {choices}." if choices else ""
    return LanguageError(f"{shown(word.text)} isn't {kind}.{more}{suggestion(word.text, fits)}",
                         word.text, word.at, fits)  # fmt: skip
