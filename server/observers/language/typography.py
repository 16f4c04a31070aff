"""Quotes, dashes and arrows as keyboards, word processors and slides write them.

Outside quotes, each stands for its plain form. Inside quotes, every character stays as it is.
"""

from __future__ import annotations

import re
import unicodedata

from server.simulator.cluster.quoting import QUOTED, unescaped

IN_QUOTES = (
    f"{QUOTED}"
    '|[\u201c\u201d\u201e][^\u201c\u201d"]*[\u201c\u201d"]|\u00ab[^\u00bb]*\u00bb'
    r"|(?<![^\s=(,.<>!])(?:'[^']*'|[\u2018\u2019\u201a].*?[\u2018\u2019'](?!\w))"
)
"""The pattern of a text in any kind of quotes. The apostrophe in O'Brien doesn't open one."""
DOUBLE_QUOTES = '"\u201c\u201d\u201e\u00ab'
QUOTES = f"{DOUBLE_QUOTES}'\u2018\u2019\u201a"
"""The marks that can open a text."""
SPACE = r"\s\u200b\ufeff"
"""White space, for a character class. Web pages and editors leave the invisible kinds in copied text."""
DASHES = "\u2010\u2011\u2012\u2013\u2014\u2212"
ARROW = f"<->|[-{DASHES}]{{1,2}}>|[\u2192\u27f6\u21d2\u2794\u279c\u2194]"
SIGNS = {"\u2264": "<=", "\u2265": ">=", "\u2260": "!=", "\u00d7": "*"}
"""Mathematical signs, with the way an expression writes them."""

_PLAIN = str.maketrans({**dict.fromkeys(DASHES, "-"), "\u2018": "'", "\u2019": "'"})
_IN_QUOTES = re.compile(IN_QUOTES)


def plain(word: str) -> str:
    """Return a word that isn't in quotes with plain dashes, arrows and apostrophes."""
    if re.fullmatch(ARROW, word):
        return "<->" if word in ("<->", "\u2194") else "->"
    return word.translate(_PLAIN)


def is_quoted(word: str) -> bool:
    """Return whether a word is one text in quotes."""
    match = _IN_QUOTES.match(word)
    return match is not None and match.end() == len(word)


def text_of(word: str) -> str:
    """Return the text that a word stands for, without quotes.

    An accented letter can be one character or two. The result has the composed form (NFC), so that keys that
    look the same are the same."""
    if is_quoted(word):
        word = unescaped(word[1:-1]) if word[0] == '"' else word[1:-1]
    return unicodedata.normalize("NFC", word)
