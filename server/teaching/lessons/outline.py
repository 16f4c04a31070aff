"""Reads a lesson without compiling its commands, for pages that only list it."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from server.teaching.lessons.blocks import BLOCKS
from server.teaching.lessons.checklist import answer_minutes
from server.teaching.lessons.fields import Fields
from server.teaching.lessons.loader import read_text
from server.teaching.lessons.markdown import front_matter, split
from server.teaching.lessons.topics import OTHER_TOPIC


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


def question_entry(outline: Outline) -> dict[str, Any]:
    """Return the part of a question's index entry that the *Interview* page uses. Raises `LessonError`."""
    front, steps = split(read_text(outline.path), outline.path.name, BLOCKS["interview"])
    blocks = [(step.id, part) for step in steps for part in step.parts if isinstance(part, Fields)]

    def items(block: str, name: str) -> list[Any]:
        return [item for _, part in blocks if part.called == block for item in part.items(name)]

    follow_ups = items("follow_ups", "questions")
    return {
        "id": outline.id, "title": outline.title, "question": outline.question, "level": outline.level,
        "topic": outline.topic or OTHER_TOPIC, "first": outline.is_first, "rev": front.take("rev"),
        "system": front.settings("settings").get("system"), "steps": [{"id": step.id} for step in steps],
        "watched": [step for step, part in blocks if part.called == "short_answer"], "follow_ups": follow_ups,
        "answer_minutes": answer_minutes(len(items("short_answer", "sentences")), len(follow_ups)),
    }  # fmt: skip
