"""Reads `corrections.yaml`: things that people often say, what's true instead, and the runs that show it."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from server.teaching.lessons.fields import Fields, load
from server.teaching.lessons.loader import read_text


@dataclass(frozen=True, slots=True)
class Correction:
    """A common claim that's wrong."""

    claim: str
    truth: str
    plays: tuple[str, ...]
    """The ids of the scenarios whose expectations measure the truth."""
    source: str
    caveat: str | None
    """The part of the truth that they can't show."""


def load_corrections(path: Path) -> dict[str, tuple[Correction, ...]]:
    """Return the corrections under their headings. Raises `LessonError`."""
    table = load(read_text(path), path.name, 1, "")
    return {heading: table.records(heading, _correction) for heading in table.values}


def _correction(row: Fields) -> Correction:
    return Correction(
        row.text("claim"),
        row.text("truth"),
        row.words("plays"),
        row.text("source"),
        row.optional_text("caveat"),
    )
