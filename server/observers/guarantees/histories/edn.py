"""Parses EDN as Clojure prints it, which includes records, `#object[…]`, ratios and regular expressions.

A checker only compares values. So `nil`, booleans, numbers, strings, vectors and lists become what JSON would
give, and everything else becomes an `EdnValue` that's equal to another if their texts are.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

_TOKEN = re.compile(
    r"""(?>[\s,]++|;.*+)*+(
        [^\s,;"\\\#()\[\]{}][^\s,;"()\[\]{}]*+  # A keyword, number or symbol.
      | \#?"(?>[^"\\]++|\\[\s\S])*+"            # A string or regular expression.
      | \#[{_]
      | (?:\#|\\.)[^\s,;"()\[\]{}]*+            # A tag or character.
      | [\s\S] | \Z
    )""",
    re.VERBOSE,
)
_CLOSERS = {"[": "]", "(": ")", "{": "}", "#{": "}"}
_CONSTANTS = {"nil": None, "true": True, "false": False}
_INTEGER = re.compile(r"[-+]?[0-9]+N?")
_DECIMAL = re.compile(r"[-+]?[0-9]+(\.[0-9]*)?([eE][-+]?[0-9]+)?M?")
_STRINGS = json.JSONDecoder(strict=False)  # EDN has JSON's escapes, and allows line breaks.
_JSON = json.JSONEncoder(sort_keys=True, ensure_ascii=False)


@dataclass(frozen=True, slots=True)
class EdnValue:
    """A keyword, symbol, character, set, map or tagged value, as canonical text."""

    text: str


class EdnError(Exception):
    """The text isn't EDN. `position` is the index of the character at fault."""

    def __init__(self, reason: str, position: int) -> None:
        super().__init__(reason)
        self.position = position


def canonical(value: Any) -> str:
    """Return a value from JSON or EDN as text that's the same for equal values."""
    if type(value) is int:
        return str(value)
    if isinstance(value, EdnValue):
        return value.text
    if isinstance(value, list):
        return f"[{', '.join(map(canonical, value))}]"
    return _JSON.encode(value)


class EdnReader:
    """Reads values from a text, one after another. Its methods raise `EdnError`."""

    def __init__(self, text: str) -> None:
        self._tokens = _TOKEN.finditer(text)

    def value(self) -> Any:
        """Return the next value and leave the rest of the text unread."""
        return self._required(next(self._tokens))

    def is_at_end(self) -> bool:
        """Return whether nothing is left to read."""
        return next(self._until(None), None) is None

    def records(self, opener: re.Match[str] | None = None) -> Iterator[tuple[int, Any]]:
        """Yield the position and content of each value, looking inside vectors, lists and tags.

        A map becomes a dictionary by field name. A keyword among its values stays an `EdnValue`."""
        for match in self._until(opener):
            if match[1] in ("[", "("):
                yield from self.records(match)
            elif match[1] == "{":
                pairs = self._pairs(match)
                yield match.start(1), {name.strip(':"'): value for name, value in pairs.items()}
            elif not _is_tag(match[1]):
                yield match.start(1), self._value(match)

    def _until(self, opener: re.Match[str] | None) -> Iterator[re.Match[str]]:
        """Yield the first token of each value up to the closing bracket, or to the end of the text."""
        closer = _CLOSERS[opener[1]] if opener else ""
        for match in self._tokens:
            token = match[1]
            if token == closer:
                return
            if opener and token in ("", "]", ")", "}"):
                raise EdnError(f"the {opener[1]} has no matching {closer}", opener.start(1))
            if token == "#_":
                self.value()
            else:
                yield match

    def _required(self, match: re.Match[str]) -> Any:
        while match[1] == "#_":
            self.value()
            match = next(self._tokens)
        return self._value(match)

    def _value(self, match: re.Match[str]) -> Any:
        token = match[1]
        if token == "{":
            pairs = sorted(f"{key} {canonical(value)}" for key, value in self._pairs(match).items())
            return EdnValue(f"{{{', '.join(pairs)}}}")
        if token in _CLOSERS:
            items = [self._value(each) for each in self._until(match)]
            return EdnValue(f"#{{{', '.join(sorted(map(canonical, items)))}}}") if token == "#{" else items
        if token[:1] == "#" and _is_tag(token):
            return EdnValue(f"{token} {canonical(self.value())}")
        try:
            return _atom(token)
        except ValueError as problem:
            raise EdnError(str(problem), match.start(1)) from None

    def _pairs(self, opener: re.Match[str]) -> dict[str, Any]:
        items = [self._value(each) for each in self._until(opener)]
        if len(items) % 2:
            raise EdnError("the map has a key without a value", opener.start(1))
        keys = [canonical(key) for key in items[::2]]
        pairs = dict(zip(keys, items[1::2], strict=True))
        if len(pairs) < len(keys):
            repeated = next(key for place, key in enumerate(keys) if keys.index(key) < place)
            raise EdnError(f"the map has {repeated} twice", opener.start(1))
        return pairs


def _is_tag(token: str) -> bool:
    return token[:1] == "#" and (token[1:2].isalpha() or token[1:2] == ":")


@lru_cache(maxsize=1024)
def _atom(token: str) -> Any:
    """Return the value of a single token. Raises `ValueError` with the reason."""
    if token in ("", "]", ")", "}", "#", "\\"):
        raise ValueError(f"unexpected {token}" if token else "a value is missing")
    if token == '"':
        raise ValueError("the string has no closing quote")
    if token[0] == '"':
        try:
            return _STRINGS.decode(token)
        except ValueError:
            raise ValueError("the string has an unknown escape") from None
    if _INTEGER.fullmatch(token):
        try:
            return int(token.removesuffix("N"))
        except ValueError:
            raise ValueError("the number is too long") from None
    if _DECIMAL.fullmatch(token):
        return float(token.removesuffix("M"))
    return _CONSTANTS.get(token, EdnValue(token))
