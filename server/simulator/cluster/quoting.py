"""The one spelling of a key or value in commands, links and sentences."""

from __future__ import annotations

import re
import unicodedata

QUOTED = r'"(?:[^"\\]|\\.)*"'
"""The pattern of a text in quotes, as `quoted` writes it."""

KEYWORDS = frozenset(("by", "to", "from", "none", "null", "nil"))
"""Words that would look like part of a command, or like no value, without quotes."""

_BARE = re.compile(r"[\w.:-]*[\w.-]")
_ESCAPED = re.compile(r'\\(["\\])')
_INVISIBLE = re.compile("[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]")
"""Control characters, line breaks, overrides of the text direction, and what XML or UTF-8 can't hold."""


def quoted(text: str) -> str:
    """Return a key or value as it is if it's one plain word, and otherwise in double quotes."""
    if _is_word(text) and text.lower() not in KEYWORDS:
        return text
    return in_quotes(text)


def in_quotes(text: str) -> str:
    """Return a text in double quotes, with a backslash before each quote and backslash in it."""
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def unescaped(text: str) -> str:
    """Return the text between double quotes as it was before `in_quotes`. Other backslashes stay."""
    return _ESCAPED.sub(r"\1", text)


def invisible_character(text: str) -> str | None:
    """Return the code of the first character that no key or value may hold, such as `U+0009`, or None."""
    match = _INVISIBLE.search(text)
    return f"U+{ord(match[0]):04X}" if match else None


def alphabetical(key: str) -> str:
    """Return the form by which keys are sorted into ranges: lower case, and with é as e."""
    return re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFD", key.lower()))


def _is_word(text: str) -> bool:
    if not text.isascii():  # Devanagari and Thai write vowels as marks, which \w doesn't match.
        text = text[0] + "".join(each for each in text[1:] if unicodedata.category(each)[0] != "M")
    return _BARE.fullmatch(text) is not None
