"""Gives a real system's jargon its plain words, the first time that it's used after a command."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from server.observers.captions.cues import Cue, reading_ms
from server.simulator.cluster.phrases import outside_data, sentences_of

_PARTICULARS = re.compile(r"\b[A-Z]\b|\S*\d\S*|\band\b|\W")
"""Nodes, numbers and what joins them: all that may differ when a sentence is said again."""
_OBJECT = r"(?: \d+| [A-Z]\b)?"
"""A number or a node that belongs to the word before it, as in `offset 3`."""


class Glossary:
    """Explains words in one series of sentences, such as a run's captions.

    The sentence that first used a word keeps its explanation when it's said again, or names more nodes.
    """

    def __init__(self, plain_words: Mapping[str, str]) -> None:
        self._plain_words = plain_words
        self._first_uses: dict[str, str] = {}
        """By word: the sentence that first used it, without its particulars."""
        self._cue_us = -1
        """When the newest caption began."""
        self._earlier_uses: dict[str, str] = {}
        """The first uses before that moment."""

    def forget(self) -> None:
        """Explain every word once more. A person may have skipped what came before, or just have arrived."""
        self._first_uses.clear()
        self._earlier_uses.clear()

    def explained(self, told: dict[str, Any]) -> dict[str, Any]:
        """Return a caption or a summary with plain words, in brackets, after the jargon that's new."""
        text = told["text"]
        for word, plain in self._plain_words.items():
            if word not in text:
                continue
            shape = _PARTICULARS.sub("", next(each for each in sentences_of(text) if word in each))
            if self._first_uses.get(word, shape) != shape:
                continue
            texts = {
                field: _with_plain(told[field], word, plain) for field in ("text", "named") if field in told
            }
            if texts["text"] != told["text"]:
                self._first_uses[word], told = shape, told | texts
        return told

    def explained_cue(self, cue: Cue | None) -> Cue | None:
        """Return a cue and those that follow it, explained, and with time to read what was added."""
        if cue is None or not self._plain_words:
            return cue
        if cue["from_us"] == self._cue_us:
            # Nobody sees a caption that's replaced at the moment it begins, so it has explained nothing.
            self._first_uses = dict(self._earlier_uses)
        else:
            self._cue_us, self._earlier_uses = cue["from_us"], dict(self._first_uses)
        return self._explained_chain(cue)

    def _explained_chain(self, cue: Cue | None) -> Cue | None:
        if cue is None:
            return None
        told = self.explained(cue)
        rate = cue["rate"] * reading_ms(cue["text"]) / reading_ms(told["text"])
        return told | {"rate": rate, "then": self._explained_chain(cue["then"])}


def _with_plain(text: str, word: str, plain: str) -> str:
    """Put the plain words after the first use of a word or its plural, outside keys, values and brackets."""
    pattern = re.compile(rf"(?<![\w.-]){re.escape(word)}s?(?![\w'=-]){_OBJECT}(?![^(]*\))")
    return outside_data(text, lambda own: pattern.sub(lambda match: f"{match[0]} ({plain})", own, count=1))
