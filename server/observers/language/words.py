"""The language's vocabulary at its lowest level: tokens, times, suggestions and `LanguageError`."""

from __future__ import annotations

import re
from collections.abc import Iterable
from difflib import get_close_matches
from fractions import Fraction
from typing import NamedTuple

from server.observers.language.typography import (
    ARROW,
    DASHES,
    IN_QUOTES,
    QUOTES,
    SIGNS,
    SPACE,
    plain,
    text_of,
)
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.quoting import in_quotes, invisible_character
from server.simulator.cluster.settings import MILLISECOND, SECOND, SETTINGS

TEXT_CHARACTERS_MAX = 500
"""The longest line or expression accepted."""
NESTING_MAX = 24
"""How deeply parentheses, calls and `all`/`any` can be nested."""
DIGITS_MAX = 12
"""The most digits in a number."""


class LanguageError(CommandRefused):
    """A syntax error. `str(error)` is a sentence for the user."""

    def __init__(self, says: str, word: str | None = None, at: int | None = None,
                 fits: Iterable[str] = ()) -> None:  # fmt: skip
        super().__init__(says)
        self.says = says
        self.word = word
        """The wrong word; `None` if something is missing at the end."""
        self.at = at
        """Its offset in the text, in characters."""
        self.fits = tuple(fits)
        """Words that would be valid there."""


class TwoReadings(LanguageError):
    """A word that can be read two ways. `fits` has an unmistakable spelling of each."""

    def __init__(self, says: str, word: str, at: int, fits: Iterable[str], saved: str | None) -> None:
        super().__init__(says, word, at, fits)
        self.saved = saved
        """The word's meaning in a line that an earlier release saved; None if it was refused then, too."""


def check_length(text: str) -> None:
    """Raise `LanguageError` if the text is too long."""
    if len(text) > TEXT_CHARACTERS_MAX:
        says = f"That's {len(text):,} characters long. The limit is {TEXT_CHARACTERS_MAX}."
        raise LanguageError(says, None, TEXT_CHARACTERS_MAX)


def check_visible(text: str, word: str, at: int) -> None:
    """Raise `LanguageError` if a key or value holds a character that would garble the lines that show it."""
    if (code := invisible_character(text)) is not None:
        says = f"{shown(text)} has an invisible control character ({code}). Type it again without that."
        raise LanguageError(says, word, at)


def shown(word: str) -> str:
    """Return a word in quotes, shortened if it's very long."""
    word = "".join("\ufffd" if invisible_character(letter) else letter for letter in word[:31])
    return f"'{word if len(word) <= 30 else word[:29] + '…'}'"


def suggestion(word: str, known: Iterable[str]) -> str:
    """Return ` Did you mean …?`, or an empty string if no known word is close."""
    match = close_word(word, known)
    return f" Did you mean {match}?" if match else ""


def close_word(word: str, known: Iterable[str]) -> str | None:
    """Return the known word the user probably meant, or None if none is close."""
    if any(letter.isdigit() for letter in word):
        return None  # A wrong number is not a typo.
    close = get_close_matches(word.lower(), {item.lower(): None for item in known}, n=1, cutoff=0.6)
    return next((item for item in known if close and item.lower() == close[0]), None)


def print_time(time_us: int) -> str:
    """Return a time as the language writes it, exact to the microsecond: `300ms`, `2s`, `1.5s`."""
    in_seconds = time_us >= SECOND and time_us % MILLISECOND == 0
    unit_us, unit = (SECOND, "s") if in_seconds else (MILLISECOND, "ms")
    whole, rest = divmod(time_us, unit_us)
    decimals = f"{rest:0{len(str(unit_us)) - 1}d}".rstrip("0")
    return f"{whole}{'.' + decimals if decimals else ''}{unit}"


def read_time(word: str) -> int | None:
    """Return the microseconds of `300ms`, `1.5 s`, `1,5s` or `90min`, or None if the word isn't a time."""
    match = _TIME.fullmatch(word)
    if match is None or match[2].lower() not in TIME_UNITS_US or ("," in word and _THOUSANDS.match(word)):
        return None
    time_us = Fraction(match[1].replace(",", ".")) * TIME_UNITS_US[match[2].lower()]
    return int(time_us) if time_us.denominator == 1 else None


def check_number(word: str, at: int) -> None:
    """Raise `TwoReadings` if a number's point or comma could also group thousands, as in `2.000/s`.

    We print times and rates such as `2.654s`, but never with a zero at the end, so a point is only in doubt
    before one. Clocks show seconds with three decimals, so `1.500s` isn't in doubt either."""
    match = _THOUSANDS.match(word)
    if match is None:
        return
    whole, mark, rest = match.groups()
    unit = word[match.end() :]
    in_seconds = TIME_UNITS_US.get(unit.strip().lower()) == SECOND
    if mark == "." and not rest.endswith("000" if in_seconds else "0"):
        return
    small = f"{whole}.{rest}".rstrip("0").rstrip(".")
    fits = (small + unit[:20], whole + rest + unit[:20])
    says = f"{shown(word)} can be read two ways. Write {fits[0]} or {fits[1]}, whichever you mean."
    raise TwoReadings(says, match[0], at, fits, small if mark == "." else None)


TIME_UNITS_US = {
    name: unit_us
    for unit_us, names in (
        (1, "us \u00b5s \u03bcs microsecond microseconds"),
        (MILLISECOND, "ms msec millisecond milliseconds"),
        (SECOND, "s sec secs second seconds"),
        (60 * SECOND, "m min mins minute minutes"),
        (3600 * SECOND, "h hr hrs hour hours"),
    )
    for name in names.split()
}
_UNIT = f"[{SPACE}]?((?i:{'|'.join(TIME_UNITS_US)}))"
_TIME = re.compile(f"([0-9]{{1,{DIGITS_MAX}}}(?:[.,][0-9]{{1,6}})?){_UNIT}")
_THOUSANDS = re.compile(r"([1-9][0-9]{0,2})([.,])([0-9]{3})(?![0-9.,])")


# --- words ---------------------------------------------------------------------------------------


class Token(NamedTuple):
    """One word or sign of an expression, and where it starts."""

    sort: str
    """`time`, `number`, `word`, `text`, `sign`, or `end`."""
    text: str
    at: int
    is_spaced: bool = False
    """True if white space comes before it."""


_HYPHENATED = sorted(
    {word for row in SETTINGS.values() for word in (row.name, *row.choices) if "-" in word},
    key=len,
    reverse=True,
)
_LETTER = rf"(?:(?![{SPACE}{QUOTES}{DASHES}{''.join(SIGNS)}]|{ARROW})[^\x00-\x7f]|[A-Za-z_])"
"""Beyond ASCII, whatever isn't a space or a sign counts as a letter, including marks and emoji."""
_TOKEN = re.compile(
    "|".join(
        (
            rf"(?P<time>[0-9]{{1,{DIGITS_MAX}}}(?:\.[0-9]{{1,6}})?{_UNIT}\b)",
            r"(?P<number>[0-9]+(?:\.[0-9]+)?%?)",
            f"(?P<text>{IN_QUOTES}|'[^']*')",
            rf"(?P<word>(?i:{'|'.join(_HYPHENATED).replace('-', f'[-{DASHES}]')})\b"
            rf"|{_LETTER}(?:{_LETTER}|[0-9])*)",
            f"(?P<sign>==|!=|<=|>=|[-+*/<>().,:{DASHES}{''.join(SIGNS)}])",
        )
    )
)
_SPACE = re.compile(f"[{SPACE}]")
_SIGN_HINTS = {
    "=": "Use == to compare.", "!": "Use not, or != to compare.", "&": "Use and.", "|": "Use or.",
    "%": "Write a percentage as a plain number.", "[": "Use ( and ).",
    **dict.fromkeys(QUOTES, "The closing quote is missing."),
}  # fmt: skip


def tokenised(text: str, start: int, end: int) -> list[Token]:
    """Split `text[start:end]` into tokens in their plain spelling, with an `end` token last."""
    tokens: list[Token] = []
    at, is_spaced = start, False
    while at < end:
        if _SPACE.match(text, at):
            at, is_spaced = at + 1, True
            continue
        match = _TOKEN.match(text, at, end)
        if match is None:
            hint = _SIGN_HINTS.get(text[at], "If it's part of a key or value, put that in quotes.")
            raise LanguageError(f"{shown(text[at])} isn't allowed in an expression. {hint}", text[at], at)
        sort = match.lastgroup if match.lastgroup is not None else "time"
        spelling = match[0]
        if sort == "text":
            spelling = in_quotes(text_of(spelling))
        elif sort == "time" or not spelling.isascii():  # Any other is plain already.
            spelling = text_of(_SPACE.sub("", plain(spelling)))
        check_visible(spelling, match[0], at)
        tokens.append(Token(sort, SIGNS.get(spelling, spelling), at, is_spaced))
        at, is_spaced = match.end(), False
    tokens.append(Token("end", "", end))
    return tokens


def evened(text: str) -> str:
    """Return the text with runs of white space outside quotes collapsed to one space."""
    return re.sub(f"({IN_QUOTES})|[{SPACE}]+", lambda match: match[1] or " ", text).strip()


class TokenReader:
    """Base of the expression reader: goes through the tokens of `text[start:end]`."""

    def __init__(self, text: str, start: int, end: int) -> None:
        check_length(text)
        self.wanted: list[str] = []
        """Words that could come next where the text ends, for completion."""
        self._tokens = tokenised(text, start, end)
        self._next = 0
        self._depth = 0

    @property
    def text(self) -> str:
        """The expression in its canonical spelling, once it has been read."""
        return "".join(" " * token.is_spaced + token.text for token in self._tokens).strip()

    def _peek(self, *fits: str) -> Token:
        """Return the next token; at the end of the text, record `fits` for completion."""
        token = self._tokens[self._next]
        if token.sort == "end":
            self.wanted += fits
        return token

    def _take(self) -> Token:
        token = self._tokens[self._next]
        self._next += 1
        return token

    def _respell(self, at: int, text: str) -> None:
        """Give the token at this offset its canonical spelling."""
        self._tokens = [token._replace(text=text) if token.at == at else token for token in self._tokens]

    def _keyword(self, *fits: str) -> Token:
        """Return the next token in lower case, where it can't be a key, a value or a variable."""
        token = self._peek(*fits)
        if token.sort == "word" and not token.text.islower():
            self._respell(token.at, token.text.lower())
        return self._tokens[self._next]

    def _is_ahead(self, count: int, text: str) -> bool:
        """Return whether the token this far after the next one is a certain sign or word."""
        return any(token.text.lower() == text for token in self._tokens[self._next + count :][:1])

    def _accept(self, *texts: str) -> Token | None:
        """Take the next token if it's one of these signs or words, in any case; else return None."""
        if self._peek(*texts).text.lower() not in texts:
            return None
        self._keyword()
        return self._take()

    def _check_comma(self) -> None:
        """Raise `LanguageError` if the next token is a comma in a number, as in `2,000` or `1,5s`."""
        around = self._tokens[max(self._next - 1, 0) : self._next + 2]
        number = "".join(" " * token.is_spaced + token.text for token in around).strip()
        if re.fullmatch(r"[0-9]+,[0-9]\S*", number) and self._is_ahead(0, ","):
            check_number(number, around[0].at)
            says = f"In an expression, a comma separates values. Write {number[:30].replace(',', '.')}."
            raise LanguageError(says, number, around[0].at)

    def _expect(self, sign: str, after: str) -> None:
        if self._accept(sign) is None:
            raise self._unexpected(f"after {shown(after)}", (sign,))

    def _unexpected(self, where: str, fits: tuple[str, ...] = ()) -> LanguageError:
        self._check_comma()
        token = self._peek()
        needed = f" Expected {' or '.join(map(shown, fits))}." if fits else ""
        if token.sort == "end":
            return LanguageError(f"The expression ends too early, {where}.{needed}", None, token.at, fits)
        return LanguageError(
            f"{shown(token.text)} isn't allowed {where}.{needed}", token.text, token.at, fits
        )

    def _enter(self, at: int) -> None:
        self._depth += 1
        if self._depth > NESTING_MAX:
            raise LanguageError(f"That's nested too deeply. The limit is {NESTING_MAX} levels.", None, at)
