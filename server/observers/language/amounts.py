"""Times, rates and percentages in a command, with or without a space before the unit."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from fractions import Fraction

from server.observers.language.cursor import Cursor, Word, wrong
from server.observers.language.words import (
    TIME_UNITS_US,
    LanguageError,
    check_number,
    print_time,
    read_time,
    shown,
)
from server.simulator.cluster.settings import LIMITS, SECOND

_UNIT = "|".join(TIME_UNITS_US)
_PER = rf" ?(?:/ ?|(?<= )(?:per|an?) )({_UNIT})"
_NUMBER = r"[0-9][0-9.,]*"
_AMOUNT = re.compile(rf"{_NUMBER}(?: ?(?:{_UNIT}|%|percent)|{_PER})", re.IGNORECASE)
_RATE = re.compile(rf"([0-9]{{1,9}}(?:[.,][0-9]{{1,18}})?){_PER}", re.IGNORECASE)
_PERCENT = re.compile(r"([0-9]{1,3}) ?(?:%|percent)?", re.IGNORECASE)
_TIME_NOUN = "a time, such as 300ms or 2s"
_TIMES = ("300ms", "2s")


def take_amount(cursor: Cursor, noun: str, fits: Iterable[str]) -> Word:
    """Return the next word together with its unit: `500 ms`, `10 per second`.

    Raises `LanguageError` if its number can be read two ways."""
    word = cursor.take(noun, fits)
    for count in (2, 1):
        unit = [each.text for each in cursor.words[cursor.next : cursor.next + count]]
        if len(unit) == count and _AMOUNT.fullmatch(text := " ".join((word.text, *unit))):
            cursor.next += count
            word = Word(text, word.at)
            break
    check_number(*word)
    return word


def time_reader(maximum_us: int) -> Callable[[Cursor], int]:
    """Return a reader for a time of at most this many microseconds."""

    def read(cursor: Cursor) -> int:
        word = take_amount(cursor, _TIME_NOUN, _TIMES)
        time_us = read_time(word.text)
        if time_us is None:
            raise wrong_time(word)
        if time_us > maximum_us:
            longest = "24 hours" if maximum_us == LIMITS.time_us_max else print_time(maximum_us)
            raise LanguageError(f"{shown(word.text)} is too long. The limit is {longest}.", *word, _TIMES)
        return time_us

    return read


def wrong_time(word: Word) -> LanguageError:
    """Return the error for a word that isn't a time."""
    if re.fullmatch(r"\d+([.,]\d+)?", word.text, re.ASCII):
        fits = tuple(word.text[:12] + unit for unit in ("ms", "s"))
        return LanguageError(f"{shown(word.text)} needs a unit: {' or '.join(fits)}.", *word, fits)
    return wrong(word, _TIME_NOUN, _TIMES)


def per_second(text: str) -> Fraction | None:
    """Return the rate of `20/s`, `10/sec` or `30 per minute`, or None if the text isn't a rate."""
    match = _RATE.fullmatch(text)
    if match is None or match[2].lower() not in TIME_UNITS_US:
        return None
    return Fraction(match[1].replace(",", ".")) * SECOND / TIME_UNITS_US[match[2].lower()]


def read_rate(cursor: Cursor) -> int:
    """Read a rate, and return the microseconds between two operations."""
    noun, fits = "a rate, such as 20/s", ("5/s", "20/s")
    word = take_amount(cursor, noun, fits)
    rate = per_second(word.text)
    if rate is None:
        raise wrong(word, noun, fits)
    if not rate or rate > LIMITS.load_per_second_max or SECOND / rate > LIMITS.time_us_max:
        most = f"{LIMITS.load_per_second_max:,}/s"
        says = f"{shown(word.text)} is out of range. Use a rate up to {most} and at least one a day."
        raise LanguageError(says, *word, fits)
    return round(SECOND / rate)


def read_percent(cursor: Cursor) -> int:
    """Read a whole percentage."""
    noun, fits = "a whole percentage from 0% to 100%, such as 20%", ("20%", "100%")
    word = take_amount(cursor, noun, fits)
    match = _PERCENT.fullmatch(word.text)
    if match is None or int(match[1]) > 100:
        raise wrong(word, noun, fits)
    return int(match[1])


def print_rate(interval_us: int) -> str:
    """Return the shortest rate that parses to exactly this interval."""
    rate = Fraction(SECOND, interval_us)
    for unit in (100, 10):  # 3000/s and 3003/s have the same interval.
        near = round(rate / unit) * unit
        if near and round(Fraction(SECOND, near)) == interval_us:
            return f"{near}/s"
    for digits in range(19):
        near = round(rate * 10**digits)
        if near and round(SECOND * Fraction(10**digits, near)) == interval_us:
            whole, rest = divmod(near, 10**digits)
            return f"{whole}.{rest:0{digits}d}/s" if digits else f"{whole}/s"
    raise ValueError(f"no rate for {interval_us} microseconds")
