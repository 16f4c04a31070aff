"""Writes all of our CSV files, so that a spreadsheet runs no cell as a formula."""

from __future__ import annotations

import csv
import io
import re
import unicodedata
from collections.abc import Iterable

BYTE_ORDER_MARK = "\ufeff"
"""Without it in front, Excel doesn't read a file as UTF-8."""
_FORMULA = re.compile(r"[\t\r]|\s*[=+\-@]")
_NUMBER = re.compile(r"[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?%?")


class CsvFile:
    """A file whose headings are distinct, and whose cells are all escaped."""

    def __init__(
        self, headings: Iterable[str], *, quotes_texts: bool = False, line_end: str = "\r\n"
    ) -> None:
        self._file = io.StringIO()
        self._writer = csv.writer(
            self._file,
            quoting=csv.QUOTE_NONNUMERIC if quotes_texts else csv.QUOTE_MINIMAL,
            lineterminator=line_end,
        )
        self.add(_distinct(map(escaped, headings)))

    def add(self, row: Iterable[object]) -> None:
        """Append a row."""
        self._writer.writerow([escaped(cell) if isinstance(cell, str) else cell for cell in row])

    @property
    def text(self) -> str:
        """Everything so far."""
        return self._file.getvalue()


def escaped(text: str) -> str:
    """Put an apostrophe before a text that begins like a formula, also in full-width characters.

    A number such as `-1.5` stays a number."""
    if _FORMULA.match(unicodedata.normalize("NFKC", text)) and not _NUMBER.fullmatch(text):
        return f"'{text}"
    return text


def plain(authored: str) -> str:
    """Return an author's text on one line, without the backticks that mark code."""
    return " ".join(re.sub("`([^`]*)`", r"\1", authored).split())


def _distinct(headings: Iterable[str]) -> list[str]:
    """Add `(2)`, `(3)` and so on to a heading that's taken."""
    taken: dict[str, None] = {}
    for heading in headings:
        free, number = heading, 1
        while free in taken:
            number += 1
            free = f"{heading} ({number})"
        taken[free] = None
    return list(taken)
