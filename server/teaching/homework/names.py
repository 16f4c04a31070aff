"""The names and titles that people type."""

from __future__ import annotations

import re
import unicodedata

from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.spreadsheets import escaped
from server.teaching.homework.storage import StoredStudent

_JOINERS = r"\u180b-\u180f\u200c\u200d\ufe00-\ufe0f"
"""These have no shape, but Persian, Mongolian, Indic scripts and emoji need them after their own signs."""
_INVISIBLE = re.compile(
    r"[\u00ad\u034f\u061c\u115f\u1160\u200b\u200e\u200f\u202a-\u202e\u2060-\u206f\u2800\u3164\ufeff\uffa0"
    r"\U000e0000-\U000e007f]"
)


def visible(text: str) -> str:
    """Return a text on one line, without the characters that a paste brings along unseen."""
    text = "".join(" " if unicodedata.category(sign) == "Cc" else sign for sign in _INVISIBLE.sub("", text))
    return " ".join(re.sub(rf"(^|[ -~])[{_JOINERS}]+", r"\1", text).split())


def one_line(text: str, called: str, most: int) -> str:
    """Return the visible part of a name or title. Raises `CommandRefused` if it's too long."""
    line = visible(text)
    if len(line) > most:
        raise CommandRefused(f"{called} is too long. Shorten it to {most} characters.")
    return line


def folded(name: str) -> str:
    """Return the form in which names are compared. A gradebook gets them escaped."""
    return unicodedata.normalize("NFKC", escaped(re.sub(f"[{_JOINERS}]", "", visible(name)))).casefold()


def person_of(student: StoredStudent) -> str | int:
    """Return what the records of one student have in common: their name, or else the record's number."""
    return student.number if student.is_apart or not student.name else folded(student.name)
