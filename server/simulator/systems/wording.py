"""Puts a system's own words into a sentence: a leader becomes a primary, and an entry a record."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache

from server.simulator.cluster.phrases import capital, outside_data

_TERM = re.compile(r" (?:of|in) term \d+| \(term \d+\)")
_POSITION = re.compile(r"\b([Ee]ntry|[Ii]ndex) ([1-9]\d*)\b")


class Wording:
    """A system's words, by the textbook word that each replaces."""

    def __init__(self, words: Mapping[str, str], has_terms: bool = True, has_offsets: bool = False) -> None:
        self.has_terms = has_terms
        self.has_offsets = has_offsets
        self.words = words
        self.is_textbook = has_terms and not has_offsets and not words
        """True if it changes nothing."""
        # Matching a system's own phrase first keeps "binary log" from becoming "binary binary log".
        phrases = sorted({*words, *words.values()}, key=lambda phrase: (-len(phrase), phrase))
        either = "|".join(f"(?i:{re.escape(phrase[0])}){re.escape(phrase[1:])}" for phrase in phrases)
        # A word that's part of a name, such as leader-reads or unclean.leader.election, stays as it is.
        self._pattern = re.compile(rf"(?<![\w.-])(an? |An? )?({either})(?![\w-]|\.\w| =)")

    def say(self, text: str) -> str:
        """Return the text in the system's words. Keys and values stay as they are."""
        return text if self.is_textbook else _said(self, text)

    def reworded(self, text: str) -> str:
        """Return a text that has no keys or values in the system's words."""
        if not self.has_terms:
            text = _TERM.sub("", text)
        if self.has_offsets:
            text = _POSITION.sub(_offset, text)
        return self._pattern.sub(self._replacement, text) if self.words else text

    def _replacement(self, match: re.Match[str]) -> str:
        article, old = match.groups()
        new = self.words.get(old[0].lower() + old[1:])
        if new is None:
            return match[0]
        if old[0].isupper():
            new = capital(new)
        if article is None:
            return new
        return f"{article[0]}{'n' if new[0].lower() in 'aeiou' else ''} {new}"


@lru_cache(maxsize=1024)
def _said(wording: Wording, text: str) -> str:
    """Reword a text. Under load, the same verdicts come again and again."""
    return outside_data(text, wording.reworded)


def _offset(position: re.Match[str]) -> str:
    return f"{'Offset' if position[1].istitle() else 'offset'} {int(position[2]) - 1}"
