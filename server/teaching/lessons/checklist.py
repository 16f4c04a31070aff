"""The points that a candidate says and then ticks, and the time that this takes."""

from __future__ import annotations

from math import ceil

from server.teaching.lessons.records import Lesson
from server.teaching.lessons.schema import Checklist, ChecklistPoint

SENTENCE_SECONDS = 20
"""A sentence plays for about ten seconds, and its result takes as long to read."""
TURN_SECONDS = 150
"""The time to look at the closing picture, say the answer and check it."""
FOLLOW_UP_SECONDS = 60
"""The time to answer a follow-up and read a strong answer."""


def checklist_of(question: Lesson) -> Checklist:
    """Return the outline's headings, if they cover the whole rubric, and otherwise the rubric."""
    rubric = question.rubric.points if question.rubric else ()
    ids = [point["id"] for point in rubric]
    points = []
    for sentences in question.outline:
        covered = {name for item in sentences for name in item.covers}
        covers = [name for name in ids if name in covered] if rubric else [sentences[0].id]
        says = [item.say for item in sentences]
        name = f"heading/{sentences[0].id}"
        points.append(ChecklistPoint(id=name, text=sentences[0].heading, says=says, covers=covers))
    scored = {name for point in points for name in point["covers"]}
    if points and scored.issuperset(ids) and all(point["covers"] for point in points):
        return {"points": points, "is_outline": True}
    points = [
        ChecklistPoint(id=each["id"], text=each["text"], says=[], covers=[each["id"]]) for each in rubric
    ]
    whole = ChecklistPoint(id="answer", text="I gave a complete answer.", says=[], covers=["answer"])
    return {"points": points or [whole], "is_outline": False}


def answer_minutes(sentence_count: int, follow_up_count: int) -> int:
    """Return the time to watch, say and check an answer, and take one follow-up."""
    seconds = sentence_count * SENTENCE_SECONDS + TURN_SECONDS + min(1, follow_up_count) * FOLLOW_UP_SECONDS
    return ceil(seconds / 60)
