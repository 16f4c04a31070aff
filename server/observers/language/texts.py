"""Keys, values and the names of regions in a command: one word, or any text in quotes."""

from __future__ import annotations

from server.observers.language.cursor import Cursor, Word
from server.observers.language.typography import DOUBLE_QUOTES, QUOTES, is_quoted, text_of
from server.observers.language.words import LanguageError, check_visible, shown
from server.simulator.cluster.quoting import quoted
from server.simulator.cluster.settings import LIMITS

RESERVED = ("by", "to", "from")
"""Keywords that start an optional part. As keys or values, they need quotes."""
_SIGNS = ("->", "<->", "|", "=")


def read_key(cursor: Cursor) -> str:
    """Read a key."""
    word = cursor.peek()
    if word is not None and "," in word.text[:-1] and not set(word.text) & set(QUOTES):
        says = f"A command takes one key. If the comma is part of it, write {quoted(word.text)}."
        raise LanguageError(says, *word, (quoted(word.text),))
    return _read_text(cursor, "a key, such as x", ("x", "y"), LIMITS.key_characters_max)


def read_assigned_key(cursor: Cursor) -> str:
    """Read the key of `x 1`, `x=1` or `x = 1`, and the equals sign if there is one."""
    word, first, count = cursor.peek(), cursor.next, len(cursor.words)
    cursor.split("=")
    parts = [each.text for each in cursor.words[first : first + len(cursor.words) - count + 1]]
    if word is not None and parts.count("=") > 1:
        raise _unclear_assignment(word, parts)
    key = read_key(cursor)
    value = cursor.peek()
    if value is not None and value.text == "=":
        cursor.next += 1
    elif value is not None and value.text.startswith("="):
        fits = (value.text[1:], quoted(value.text))
        says = f"Is the equals sign part of the value? Write {fits[0]} if it isn't, or {fits[1]} if it is."
        raise LanguageError(says, *value, fits)
    return key


def _unclear_assignment(word: Word, parts: list[str]) -> LanguageError:
    signs = [at for at, part in enumerate(parts) if part == "="]
    sides = [("".join(parts[:at]), "".join(parts[at + 1 :])) for at in (signs[0], signs[-1])]
    fits = [f"{quoted(text_of(key))} {quoted(text_of(value))}" for key, value in sides if key and value]
    choice = f"Write {' or '.join(fits)}." if fits else "Put a key or value that has one in quotes."
    return LanguageError(f"{shown(word.text)} has more than one equals sign. {choice}", *word, fits)


def read_value(cursor: Cursor) -> str:
    """Read a value to write."""
    word = cursor.peek()
    if word is not None and word.text.lower() == "none":
        says = (
            f"You can't write {shown(word.text)}: it stands for no value. Use delete to remove the key, "
            f"or {quoted(word.text)} in quotes for the word."
        )
        raise LanguageError(says, *word, ("1", "2"))
    return _read_text(cursor, "a value, such as 1", ("1", "2"), LIMITS.value_characters_max)


def read_expected(cursor: Cursor) -> str | None:
    """Read the value that a compare-and-set expects; `none` is no value."""
    if cursor.accept("none"):
        return None
    return _read_text(cursor, "the expected value, or none", ("1", "none"), LIMITS.value_characters_max)


def read_region(cursor: Cursor) -> str:
    """Read a region's name."""
    noun = "a region's name, such as West"
    word = cursor.peek()
    if word is not None and "," in word.text and not set(word.text) & set(QUOTES):
        says = f"Name one region at a time. If the comma is part of its name, write {quoted(word.text)}."
        raise LanguageError(says, *word, (quoted(word.text),))
    fits = tuple(map(quoted, cursor.regions)) or ("West", "East")
    return _read_text(cursor, noun, fits, LIMITS.region_characters_max)


def _read_text(cursor: Cursor, noun: str, fits: tuple[str, ...], characters_max: int) -> str:
    word = cursor.take(noun, fits)
    text = text_of(word.text)
    check_visible(text, *word)
    if word.text.lower() in (*RESERVED, *_SIGNS):
        says = f"Add {noun}, before {shown(text)}. To use {text} itself, put it in quotes."
    elif not is_quoted(word.text) and (text[0] in QUOTES or set(text) & set(DOUBLE_QUOTES)):
        says = f'The quotes in {shown(word.text)} must enclose the whole text. For a quote inside, write \\".'
        if sum(letter in QUOTES for letter in text) == 1:
            says = f"The quote in {shown(word.text)} isn't closed. Put the whole text in a pair of quotes."
    elif not text:
        says = f"There's nothing between these quotes. Add {noun}."
    elif not is_quoted(word.text) and text[-1] in ",:" and text[:-1]:
        fits = (quoted(text[:-1]), quoted(text))
        says = f"{shown(text)} can be read two ways. Write {fits[0]}, or {fits[1]} to keep its last sign."
    elif len(text) > characters_max:
        says = f"{shown(text)} is {len(text)} characters long. The limit is {characters_max}."
    else:
        return text
    raise LanguageError(says, *word, fits)
