"""The one spelling of a key or value in commands, links and sentences."""

from __future__ import annotations

import re

QUOTED = r'"(?:[^"\\]|\\.)*"'
"""The pattern of a text in quotes, as `quoted` writes it."""

_BARE = re.compile(r"[\w.:-]+")


def quoted(text: str) -> str:
    """Return a key or value as it is if it's one plain word, and otherwise in double quotes."""
    if _BARE.fullmatch(text):
        return text
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'
