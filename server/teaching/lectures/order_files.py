"""Finds the running orders in the `lectures` folders of a library, as they are on disk now."""

from __future__ import annotations

from pathlib import Path

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order import Describe, RunningOrder, read_order
from server.teaching.lessons.fields import IDENTIFIER
from server.teaching.lessons.folders import is_lecture, scene_id
from server.teaching.lessons.library import Broken, Library
from server.teaching.lessons.loader import read_text
from server.teaching.lessons.lookup import NoSuchPage, left_out

EDITOR = "new"
"""`/teach/new` is the editor, so no lecture can have this id."""


def load_order(path: Path, describe: Describe) -> RunningOrder:
    """Read a lecture's file. Raises `CommandRefused`."""
    name = scene_id(path)
    if is_lecture(path) and (not IDENTIFIER.fullmatch(name) or name == EDITOR):
        says = f"{name!r} can't be the id of a lecture. Give the file a name like 04-my-lecture.yaml."
        raise CommandRefused(f"{path.name}: {says}")
    return read_order(read_text(path), describe, path.name)


def find_order(library: Library, name: str, describe: Describe) -> RunningOrder:
    """Return the lecture with this id. Raises `NoSuchPage` or `BrokenFile`."""
    library.refresh()
    path = library.lecture_files.get(name)
    if path is None:
        raise NoSuchPage(f"There's no lecture called {name[:60]} here.")
    found = _loaded(describe, path)
    if isinstance(found, Broken):
        raise left_out("lecture", found)
    return found


def all_orders(library: Library, describe: Describe) -> tuple[dict[str, RunningOrder], list[Broken]]:
    """Return the lectures by id, and the files that can't be read."""
    library.refresh()
    found = {name: _loaded(describe, path) for name, path in library.lecture_files.items()}
    orders = {name: each for name, each in found.items() if isinstance(each, RunningOrder)}
    return orders, [each for each in found.values() if isinstance(each, Broken)]


def _loaded(describe: Describe, path: Path) -> RunningOrder | Broken:
    try:
        return load_order(path, describe)
    except CommandRefused as problem:
        return Broken(path.name, str(problem), path)
