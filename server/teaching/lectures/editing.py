"""The JSON that the editor of running orders gets. The editor itself reads and writes no YAML."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

from server.runs.playground.mode_table import RECIPE, table_of
from server.runs.playground.recipes import RECIPES
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS, TEXTBOOK
from server.teaching.lectures.download import slides_of
from server.teaching.lectures.figures import standard_figures
from server.teaching.lectures.order import Describe, Entry, RunningOrder, fields_of, write_order
from server.teaching.lectures.slides import Decks, own, public
from server.teaching.lectures.slides.decks import MINUTES
from server.teaching.lectures.slides.minutes import minutes_of
from server.teaching.lessons.answers import answer_of
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.images import Images
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice.kinds import CLASS_NUMBERS, PRACTICE_KINDS
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.stories.cache import VOCABULARY
from server.work import Work

WARNINGS_MAX = 5


def offered(library: Library) -> dict[str, list[dict[str, Any]]]:
    """Return what can be added to a running order by its id, for each field of an item."""
    scenarios = (library.scenarios | library.cases).items()
    figures = {
        name: {"group": "Standard figures", "terms": f"{each.source} {each.also}"}
        for name, each in standard_figures(library).items()
    }
    rows = [{"id": row.id, "title": row.title} for row in table_of(TEXTBOOK.name).rows]
    offers: dict[str, list[dict[str, Any]]] = {
        "lesson": [_with_steps(each) for each in (*library.lessons.values(), *library.outages.values())],
        "question": [_with_steps(each) for each in library.interview.values()],
        "practice": [
            {"id": each.id, "title": each.title, "numbers": CLASS_NUMBERS} for each in PRACTICE_KINDS.values()
        ],
        "scenario": [
            {"id": name, "title": each.title, "group": SYSTEMS.get(each.system, TEXTBOOK).title}
            | figures.get(name, {})
            for name, each in scenarios
            if each.script
        ],
        "try": [
            {
                "id": each.id,
                "title": each.title,
                "systems": [{"id": name, "title": SYSTEMS[name].title} for name in each.variants],
                "rows": rows if each.id == RECIPE else [],
            }
            for each in RECIPES
        ],
        "story": [
            {"id": name, "title": each.title} for name, each in library.stories.items() if name != VOCABULARY
        ],
    }
    return {kind: [{"minutes": MINUTES.get(kind)} | each for each in offers[kind]] for kind in offers}


def _with_steps(lesson: Lesson) -> dict[str, Any]:
    steps = [
        {"id": step.id, "title": step.title, "has_vote": _has_vote(step), "terms": _terms(step)}
        | {"minutes": minutes_of([step])}
        for step in lesson.steps
    ]
    title, minutes = lesson.question or lesson.title, minutes_of(lesson.steps)
    return {"id": lesson.id, "title": title, "terms": lesson.title, "minutes": minutes, "steps": steps}


def _terms(step: Step) -> str:
    """Return the words of a step's explanation and checks, which have the textbook's names."""
    answer = answer_of(step)
    lines = (line.text for run in step.experiments for line in run.script)
    promises = (name for line in lines if line.startswith("expect") for name in re.findall(r"\w+_\w+", line))
    return " ".join([answer.text if answer else "", *promises])


def _has_vote(step: Step) -> bool:
    """Return whether the hall votes in a step. Laying out every step's slides would hold up the page."""
    has_choices = any(isinstance(block, Tries) for block in step.blocks)
    return has_choices or any(question.choice == "one" for question in step.questions)


def copy_of(order: RunningOrder, describe: Describe) -> str:
    """Return a lecture's file for the editor. A slide's own title is left out, so that it follows edits."""
    entries = (
        replace(each, title="") if each.title == describe(replace(each.item, title="")).title else each
        for each in order.entries
    )
    return write_order(replace(order, entries=tuple(entries), about=""))  # Edits would make that untrue.


def opened(order: RunningOrder, describe: Describe, images: Images | None = None) -> dict[str, Any]:
    """Return a running order's fields and file. An item that doesn't exist is kept, with its problem."""
    items = [_described(entry, describe, images) for entry in order.entries]
    return {"ok": True, "fields": fields_of(order), "file": write_order(order), "items": items}


def _described(entry: Entry, describe: Describe, images: Images | None) -> dict[str, Any]:
    try:
        found = describe(entry.item)
    except CommandRefused as problem:
        return {"title": entry.item.name or entry.item.kind, "minutes": 0, "problem": str(problem)}
    faults = [] if images is None else own.faults_of(entry.item, images)
    return {
        "title": found.title,
        "minutes": found.minutes,
        "problem": None,
        "warnings": faults[:WARNINGS_MAX],
    }


def previewed(order: RunningOrder, decks: Decks) -> Work[dict[str, Any]]:
    """Play a running order's only item, and return its slides and length. Raises `CommandRefused`."""
    if len(order.entries) != 1:
        raise CommandRefused("Only a single item has a preview.")
    item = order.entries[0].item
    deck = yield from decks.deck(item)
    slides = [public(each) for each in (yield from slides_of(item, decks))]
    return {
        "ok": True,
        "slides": slides,
        "cover": deck.cover,
        "minutes": (yield from decks.length(item)).minutes,
    }
