"""The picture on the list of lessons: the whiteboard of the lesson that gives the overview."""

from __future__ import annotations

from typing import Any

from server.observers.schema.gauges import WhiteboardState
from server.teaching.lessons.blocks.whiteboard import Whiteboard
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.requests import start_of
from server.work import BoundedCache

_PICTURES = BoundedCache[str, WhiteboardState](4)
"""By the lesson's revision."""


def overview_picture(library: Library, lesson: Lesson) -> dict[str, Any] | None:
    """Return a lesson's whiteboard with its callouts, or `None` if it has none."""
    block = next((each for each in lesson.blocks() if isinstance(each, Whiteboard)), None)
    if block is None:
        return None
    if (picture := _PICTURES.get(lesson.revision)) is None:
        # The picture is complete as soon as its stretch is over, so the later steps needn't be played.
        steps = [each.id for each in lesson.steps]
        step = lesson.steps[min(steps.index(block.until) + 1, len(steps) - 1)]
        play = LessonPlay(start_of(lesson, step, {}), lesson, step, library, is_ready=False)
        with play.fast_forward():
            for _ in play.before:
                pass
        picture = _PICTURES.put(lesson.revision, play.state["whiteboard"])
    return {"picture": picture, "callouts": block.callouts}
