"""Reads only a lesson's front matter, for pages that only name it."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path

from server.teaching.lessons.loader import read_text
from server.teaching.lessons.markdown import front_matter


@dataclass(frozen=True, slots=True)
class Outline:
    """The fields of a `Lesson` that a short list needs. The steps in its file may still be broken."""

    kind: str
    id: str
    number: int
    path: Path
    title: str
    question: str | None
    minutes: int
    level: int
    course: str | None
    topic: str | None
    is_first: bool


def load_outline(path: Path, kind: str) -> Outline:
    """Load the outline of a file of any kind. Raises `LessonError`."""
    front, numbered = front_matter(read_text(path), path.name)[0], re.match(r"(\d+)-", path.name)
    return Outline(
        kind=kind,
        id=front.identifier(),
        number=int(numbered[1]) if numbered else 0,
        path=path,
        title=front.text("title"),
        question=front.text("question") if kind == "interview" else None,
        minutes=front.whole("minutes", 1, 180),
        level=front.whole("level", 1, 4),
        course=front.optional_text("course") if kind == "lesson" else None,
        topic=front.optional_text("topic") if kind == "interview" else None,
        is_first=kind == "interview" and front.flag("first", False),
    )
