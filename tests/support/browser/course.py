"""The words of the lessons that we ship, read from their files, so that rewording one breaks no test."""

from __future__ import annotations

import re

from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import ours


def shipped(name: str, kind: str = "lesson") -> Lesson:
    """Return a lesson, an interview question or a challenge by its id."""
    return ours().library.of_kind(kind)[name]


def as_shown(text: str | None) -> str:
    """Return a text of a lesson without its Markdown marks."""
    assert text
    return re.sub(r"[`*]", "", text)
