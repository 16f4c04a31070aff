"""The parts that every sentence and label is built from: numbers, times, plurals, keys and values.

A key or value gets into a sentence only through `mention`, `assignment` or `entry_label`. They spell it so
that `DATA` finds it again, or else it has none of the `RESERVED` words. Code that rewords a sentence goes
through `outside_data`, so it can't change what a person typed. `static/js/core/phrases.js` does the same in
the page.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Sequence, Sized
from functools import lru_cache

from server.simulator.cluster.functions import is_call
from server.simulator.cluster.quoting import QUOTED, in_quotes, quoted

# --- numbers and times: `tests/support/numbers.json` holds these and the page's to the same cases --

EXACT = 12
"""Enough digits to round nothing. Use it for a value that somebody has set."""
_DECIMALS_MAX = 6
_UNITS = (("ms", 1_000, 1_000), ("s", 1_000_000, 120), ("min", 60_000_000, 120))
"""Each unit below hours, with its microseconds and the amount at which the next one takes over."""


def _significant(value: float, digits: int) -> float:
    """Round a half up, as people do. `round` and `format` would make 12 of 12.5."""
    decimals = digits - 1 - math.floor(math.log10(abs(value))) if value else 0
    scale = 10.0 ** max(0, min(decimals, _DECIMALS_MAX))
    return math.floor(value * scale + 0.5) / scale


def number(value: float, digits: int = 2) -> str:
    """Return a number with this many significant digits, or whole if it has more: `0.25`, `2.5`, `1,480`."""
    return f"{_significant(value, digits):,.{_DECIMALS_MAX}f}".rstrip("0").rstrip(".")


def duration(time_us: float, digits: int = 2) -> str:
    """Return a length of time, rounded like a `number`: `2.5 ms`, `324 ms`, `3.4 s`, `10 min`, `3 h`."""
    for unit, unit_us, next_at in _UNITS:
        is_uneven = digits == EXACT and unit != "ms" and time_us % (60 * unit_us) != 0
        if is_uneven or abs(_significant(time_us / unit_us, digits)) < next_at:
            return f"{number(time_us / unit_us, digits)} {unit}"
    return f"{number(time_us / 3_600_000_000, digits)} h"


def timestamp(time_us: float, decimals: int = 2) -> str:
    """Return a reading of the run's clock: `4.21 s`. Its decimals are fixed, so that readings line up."""
    return f"{math.floor(time_us / 10 ** (6 - decimals) + 0.5) / 10**decimals:.{decimals}f} s"


def to_two_digits(value: float) -> float:
    """Round away what differs only by chance: 324 becomes 320."""
    return float(f"{value:.2g}")


# --- plurals and capitals ------------------------------------------------------------------------

_VERBS = {"are": "is", "have": "has", "do": "does", "were": "was"}


def plural(count: float, noun: str) -> str:
    """Return the form of a noun that fits a count: `entry`, `entries`, `keys`, `breaches`."""
    return noun if count == 1 else _plural_of(noun)


@lru_cache(maxsize=256)
def _plural_of(noun: str) -> str:
    if re.search(r"[^aeiou]y$", noun) and not noun.endswith("standby"):
        return f"{noun[:-1]}ies"
    return f"{noun}es" if noun.endswith(("s", "x", "ch", "sh")) else f"{noun}s"


def counted(count: int, noun: str) -> str:
    """Return a count with its noun: `1 entry`, `1,200 keys`."""
    return f"{count:,} {plural(count, noun)}"


def in_words(count: int) -> str:
    """Return `three` for 3. A count above nine keeps its digits."""
    words = ("no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine")
    return words[count] if count < len(words) else f"{count:,}"


def conjugated(count: int, verb: str) -> str:
    """Return the form of a verb that fits this many subjects: `is` or `are`, `fetches` or `fetch`."""
    return verb if count != 1 else _VERBS.get(verb) or plural(2, verb)


def them(things: Sized) -> str:
    """Return the pronoun for one or several things."""
    return "it" if len(things) == 1 else "them"


def capital(text: str) -> str:
    """Return the text with a capital first letter. Not for a text that may start with a key or value."""
    return text[:1].upper() + text[1:]


# --- keys and values -----------------------------------------------------------------------------

RESERVED = frozenset({
    "leader", "leaders", "follower", "followers", "node", "nodes", "shard", "shards",
    "log", "logs", "entry", "entries", "index", "term", "terms", "rewind",
    "nothing", "empty",
})  # fmt: skip
"""Words that a preset replaces, or that stand for no value. A key or value with one of them gets quotes."""

DATA = re.compile(rf'(?<!\S)(?![=→] )(?:del |[^\s"=→]*+(?:{QUOTED}|[=→]))(?>{QUOTED}|[^\s"])*+')
"""A word that holds a person's text: `x=1`, `x:1→2`, `del x`, or anything in quotes."""

TYPED_FACTS = ("key", "keys", "value", "expected", "entries", "store")
"""The facts of events that hold a person's text."""

_WORD = re.compile(r"\w+")
_RIGHT_TO_LEFT = re.compile(
    "[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\U00010800-\U00010fff\U0001e800-\U0001efff]"
)
_PLACEHOLDER = "\0"


@lru_cache(maxsize=4096, typed=True)
def spelled(text: str, needs_quotes: bool = False) -> str:
    """Return a key or value for a label, in quotes unless it's one plain word.

    Right-to-left text is isolated (Unicode's FSI and PDI), or it would reorder the words around it.
    """
    if is_call(text):
        return str(text)
    shown = in_quotes(text) if needs_quotes else quoted(text)
    return f"\u2068{shown}\u2069" if _RIGHT_TO_LEFT.search(text) else shown


@lru_cache(maxsize=4096, typed=True)
def mention(text: str) -> str:
    """Return a key or value that stands by itself in a sentence: `x`, `cart`, `"leader"`, `"two words"`."""
    is_reserved = not RESERVED.isdisjoint(_WORD.findall(text.lower()))
    return spelled(text, is_reserved or text.endswith((".", ":")))


def abbreviated(text: str) -> str:
    """Return a long key or value without its middle, for a headline. Values differ most at their ends."""
    return text if len(text) <= 16 or is_call(text) else f"{text[:8]}…{text[-5:]}"


def no_such_region(name: str, known: Sequence[str]) -> str:
    """Return the refusal of a region that doesn't exist."""
    if not known:
        return f"There are no regions yet. To make one: place A in {quoted(name)}."
    return f"There is no region {mention(name)} here. Regions: {', '.join(map(mention, known))}."


@lru_cache(maxsize=4096, typed=True)
def assignment(key: str, value: str) -> str:
    """Return a key with its value: `x=1`, `name="Ann Lee"`."""
    return f"{spelled(key)}={spelled(value)}"


def entry_label(kind: str, key: str, value: str | None, expected: str | None) -> str:
    """Return a change in a few characters: `x=1` for a write, `x:1→2` for a cas, `del x` for a delete."""
    if value is None or kind in ("delete", "evict"):
        return f"del {spelled(key)}"
    if kind != "cas":
        return assignment(key, value)
    old = "∅" if expected is None else spelled(expected)
    return f"{spelled(key, ':' in key)}:{old}→{spelled(value)}"


def outside_data(text: str, change: Callable[[str], str]) -> str:
    """Change a sentence's own words. `change` sees a placeholder for each key or value, and must keep it."""
    data = iter(DATA.findall(text))
    first, *rest = change(DATA.sub(_PLACEHOLDER, text)).split(_PLACEHOLDER)
    return first + "".join(next(data, "") + piece for piece in rest)


def sentences_of(text: str) -> list[str]:
    """Return a text's sentences. A full stop inside a quoted value doesn't end one."""
    return re.split(r'(?<=\.) (?=(?:[^"]*"[^"]*")*[^"]*$)', text)


def listed(names: Sequence[str], word: str = "and") -> str:
    """Return a list in words: `A`, `A and B`, `A, B and C`."""
    return f" {word} ".join(filter(None, [", ".join(names[:-1]), names[-1]]))
