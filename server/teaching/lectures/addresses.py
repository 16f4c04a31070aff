"""Finds what a page's address presents: a lecture, or a running order of one item."""

from __future__ import annotations

from typing import NamedTuple

from server.runs.playground.mode_table import RECIPE
from server.runs.playground.recipes import VARIANTS
from server.teaching.lectures.order import Describe, Entry, RunningOrder, completed
from server.teaching.lectures.order_files import EDITOR, find_order
from server.teaching.lectures.slides import Item
from server.teaching.lessons.documents import FOLDERS
from server.teaching.lessons.library import Library
from server.teaching.lessons.lookup import find_practice
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS

OF_THE_PAGE = ("present", "notes", "name", "step", "language", "theme", "picture", "")
"""The fields of an address that aren't part of a run's link."""
KINDS = {folder: kind for kind, folder in FOLDERS.items()}


class Presented(NamedTuple):
    """A running order, and the step of its first item to go to."""

    order: RunningOrder
    step: str | None = None


def presented(
    address: str, library: Library, describe: Describe, *, is_one_step: bool = False
) -> Presented | None:
    """Return what an address presents, or None if it isn't such a page, or its step has moved to another.

    With `is_one_step`, a lesson is cut down to the address's step. Raises `CommandRefused`, `NoSuchPage`
    and `BrokenFile`."""
    path, _, query = address.partition("?")
    parts = query.split("&")
    fields = {name: value for name, _, value in (part.partition("=") for part in parts)}
    link = "&".join(part for part in parts if part.partition("=")[0] not in OF_THE_PAGE)
    step = None
    library.refresh()
    parts = path.removeprefix("/").split("/")
    if parts[0] == "practice" and parts[-1] in PRACTICE_KINDS:
        parts[-1] = find_practice(parts[-1], fields.get("n")).id
    match parts:
        case ["teach", name] if name != EDITOR:
            return Presented(find_order(library, name, describe))
        case [folder, name] if folder in KINDS and library.named(KINDS[folder], name):
            asked, language = fields.get("step", ""), fields.get("language")
            if library.successor(f"{name}/{asked}") is not None:
                return None
            if asked and (is_one_step or library.has(f"{name}/{asked}")):
                step = asked
            item = Item(
                "question" if folder == FOLDERS["interview"] else "lesson",
                name,
                (step,) if is_one_step and step else (),
                language=language if language in library.languages() else None,
            )
        case ["play"] if variant := VARIANTS.get(fields.get("scenario", "")):
            item = Item("try", variant.recipe, text=variant.system)
            slides = {str(number + 1): f"run/{number or 'start'}" for number in range(len(variant.steps))}
            step = slides.get(fields.get("step", ""))
        case ["play"] if "scenario" in fields:
            item = Item("scenario", fields["scenario"])
        case ["play"]:
            is_link = any(name in fields for name in ("v", "system", "seed", "set", "do", "end"))
            is_played = "do" in fields and fields.get("present") != "live"
            step = "playground" if fields.get("step") == "playground" and not is_played else None
            item = Item("link" if is_played else "playground", text=link * is_link)
        case ["join"] if is_one_step:
            item = Item("join")
        case ["compare"] if "table" in fields:
            item = Item("try", RECIPE, text=fields["table"])
        case ["compare"] | ["compare", "own"]:
            item = Item("compare", text=link)
        case ["systems"]:
            item = Item("story")
        case ["systems", name] if name in library.stories:
            item = Item("story", name)
        case _:
            return None
    entry = completed(Entry(item), describe)
    return Presented(RunningOrder(entry.title, entry.minutes, (entry,)), step)
