"""Reads `paths.yaml`, the table of short ways through the lessons."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from server.teaching.lessons.fields import IDENTIFIER, load
from server.teaching.lessons.loader import read_text

PATHS = "paths.yaml"


@dataclass(frozen=True, slots=True)
class LearningPath:
    """Some lessons, in the order to take them."""

    title: str
    about: str
    lessons: tuple[str, ...]
    file: Path
    then: str | None = None
    """The path that its end leads to, or `interview` for the questions to do first."""


def load_paths(file: Path) -> dict[str, LearningPath]:
    """Load the paths by id. Raises `LessonError`."""
    found = {}
    table = load(read_text(file), file.name, 1, "")
    for name in table.values:
        row = table.mapping(name)
        if row is None or not IDENTIFIER.fullmatch(name) or name == "all":
            raise table.error(name, "a path needs an id such as week-1, a title and a list of lessons.")
        lessons = row.words("lessons")
        if not lessons or len(set(lessons)) < len(lessons):
            raise row.error("lessons", "list at least one lesson, and each only once.")
        then = row.optional_text("then")
        if then not in (None, "interview", *table.values):
            raise row.error("then", "name another path of this file, or write `interview`.")
        found[name] = LearningPath(row.text("title"), row.text("about", ""), lessons, file, then)
        row.end()
    return found
