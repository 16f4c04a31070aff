"""The `rubric` block of an interview question."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import NotRequired, Self, TypedDict

from server.teaching.lessons.blocks.block import Block, Reading, Translate
from server.teaching.lessons.blocks.declarations import Wall
from server.teaching.lessons.fields import Fields


class Point(TypedDict):
    """One thing that an answer should say. Scores name it by its `id`."""

    id: str
    text: str
    core: bool
    """Whether it's part of the answer itself, not something that makes the answer stronger."""
    accepts: NotRequired[list[str]]
    """Terms that mark a typed sentence as being about it. Those joined by `+` must all be there."""


def _point(fields: Fields) -> Point:
    return {
        "id": fields.identifier(),
        "text": fields.text("text"),
        "core": fields.flag("core", False),
        "accepts": list(fields.words("accepts")),
    }


@dataclass(frozen=True, slots=True)
class Rubric(Reading):
    """Points for candidates to score themselves against."""

    points: tuple[Point, ...]

    once_per = "file"

    @classmethod
    def read(cls, fields: Fields, step: str, number: int) -> Self:
        """Read the points."""
        points = fields.records("points", _point, at_least=1)
        fields.unique("points", [point["id"] for point in points])
        return cls(points)

    def slides(self, wall: Wall) -> None:
        """List the points."""
        points = (point["text"] for point in self.points)
        wall.words("rubric", "Show the checklist", points=points, title="Score yourself")

    def translated(self, translate: Translate, key: str) -> Block:
        """Replace the text of each point."""
        points: list[Point] = [
            {**each, "text": translate(f"{key}.{each['id']}", each["text"])} for each in self.points
        ]
        return replace(self, points=tuple(points))
