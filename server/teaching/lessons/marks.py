"""The marks of the diagram that need an introduction, and the step from which a lesson draws each."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from server.teaching.lessons.blocks.block import Block
    from server.teaching.lessons.records import Lesson


class DiagramMark(NamedTuple):
    """A mark that means nothing to somebody who hasn't been told."""

    called: str
    """Its name in a message to an author."""
    word: str
    """A word that introduces it."""
    pattern: str
    """All the words that do."""


MARKS = {
    "term": DiagramMark("terms", "term", r"(?<!-)(?<!long )(?<!short )terms?(?! of)|epochs?"),
    "heartbeat": DiagramMark("heartbeats", "heartbeat", "heartbeats?"),
    "timer": DiagramMark("election timers", "timer", "(?<!watchdog )timers?"),
    "replay": DiagramMark("the stripes on unapplied entries", "striped", "stripe[ds]|underlined?s?"),
    "address": DiagramMark("the address that a client remembers", "address", "address|dns"),
    "watermark": DiagramMark("the high watermark", "watermark", "watermarks?"),
    "positions": DiagramMark("log positions", "LSN", r"(\w+_)?lsns?|gtid\w*|(relay|binary) logs?|offsets?"),
    "agents": DiagramMark(
        "a real system's agents",
        "agent",
        "agents?|controllers?|sentinels?|watchers?|patroni|watchdogs?|leader key|the store|in-sync|isr",
    ),
}
"""By topic, as `css/diagram/looks.css` has them. Counts, lags and the like are words, and need none."""

NAMED_BY_SENTENCE = ("address", "watermark", "positions", "agents")
"""The marks that a sentence of an interview answer also gets by speaking of them."""

_UP_FRONT = ("prose", "poster", "explain")
_ASKING = (".ask", ".premise", ".text")


def named_in(texts: Iterable[str]) -> list[str]:
    """Return the marks that some texts introduce."""
    text = "\n".join(texts)
    return [topic for topic, mark in MARKS.items() if re.search(rf"\b(?:{mark.pattern})\b", text, re.I)]


def told_by_step(lesson: Lesson) -> dict[str, list[str]]:
    """Return, by step, all that a learner is sure to read before or beside its picture.

    That's the earlier steps, and its own prose, questions and explanations."""
    told, by_step = [lesson.question or lesson.title], {}
    for step in lesson.steps:
        later: list[str] = []
        for block in (each for each in step.blocks if not each.is_for_presenter):
            for key, text in _texts(block).items():
                is_up_front = block.block in _UP_FRONT or key.endswith(_ASKING)
                (told if is_up_front else later).append(text)
        by_step[step.id] = told.copy()
        told += later
    return by_step


def topics_by_step(lesson: Lesson) -> dict[str, list[str]]:
    """Return the topics of each step's picture.

    A mark is drawn from the step that names it. It's there from the start if `needs` lists it, or if
    `concepts` does and no step names it. A translation has other words, so it can't wait for them."""
    named = {step: named_in(told) for step, told in told_by_step(lesson).items()}
    coming = [] if lesson.language else named[lesson.steps[-1].id]
    known = [*lesson.needs, *(each for each in lesson.concepts if each not in coming)]
    return {step: list(dict.fromkeys([*known, *own])) for step, own in named.items()}


def _texts(block: Block) -> dict[str, str]:
    """Return a block's texts, by their ids in a translation."""
    found: dict[str, str] = {}
    block.translated(found.setdefault, block.block)
    return found
