"""Reads `moved.yaml`, the table that leads from former steps and quizzes to the steps that replaced them."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

from server.teaching.lessons.fields import load
from server.teaching.lessons.loader import read_text

MOVED = "moved.yaml"
FORMER = re.compile(r"[a-z0-9-]+[/#][a-z0-9-]+")
"""The address of a former step (`lesson/step`) or quiz (`lesson#quiz`)."""
SUCCESSOR = re.compile(r"([a-z0-9-]+)/([a-z0-9-]+)")


class Successor(NamedTuple):
    """The step that teaches what a former step or quiz did."""

    lesson: str
    step: str

    def __str__(self) -> str:
        return f"{self.lesson}/{self.step}"


def load_moved(path: Path) -> dict[str, Successor]:
    """Load the successors by former address. Raises `LessonError`."""
    found = {}
    table = load(read_text(path), path.name, 1, "")
    for former in table.values:
        if not FORMER.fullmatch(former):
            raise table.error(former, "write a former step as lesson/step, and a former quiz as lesson#quiz.")
        successor = SUCCESSOR.fullmatch(table.text(former))
        if successor is None:
            raise table.error(former, "write the step that replaces it as lesson/step.")
        found[former] = Successor(*successor.groups())
    return found
