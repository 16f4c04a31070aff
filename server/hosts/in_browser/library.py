"""A library that reads each file when it's first used, because reading all of them takes seconds.

`build` has read them all, so it knows which file has which id, and which are left out. It writes that down.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cache, partial
from pathlib import Path
from typing import Any

from server.runs.run.run_files import load_scene
from server.teaching.lessons.cases.loader import load_case
from server.teaching.lessons.images import Images, check_path, missing
from server.teaching.lessons.library import KIND_TABLES, Library
from server.teaching.lessons.loader import load_glossary, load_lesson, load_misconceptions
from server.teaching.lessons.moved import Successor
from server.teaching.lessons.stories.story import load_story
from server.teaching.lessons.translation import load_overlay

Index = dict[str, Any]
"""The file of each id in each of a library's tables, as JSON."""

_ONE_IN_EACH: dict[str, Callable[[Path], object]] = {
    **dict.fromkeys(("scenarios", "cases", "playable"), load_scene),
    **{table: partial(load_lesson, kind=kind) for kind, table in KIND_TABLES.items()},
    "design_cases": load_case,
    "stories": load_story,
}
"""How to read the file of a record, by the library's table."""
_MANY_IN_EACH: dict[str, Callable[[Path], Mapping[str, object]]] = {
    "glossary": load_glossary,
    "misconceptions": load_misconceptions,
}


class LazyTable(Mapping[str, Any]):
    """Records by id, in order. Each is read when it's asked for."""

    def __init__(self, files: Mapping[str, str], read: Callable[[str, str], object]) -> None:
        self._files, self._read = files, read

    def __getitem__(self, name: str) -> Any:
        return self._read(name, self._files[name])

    def __contains__(self, name: object) -> bool:
        return name in self._files

    def __iter__(self) -> Iterator[str]:
        return iter(self._files)

    def __len__(self) -> int:
        return len(self._files)


class ListedImages(Images):
    """The images that `build` has written beside the pages. The engine has only their names."""

    def __init__(self, names: list[str]) -> None:
        super().__init__([], list)
        self._names = names

    def find(self, name: str, *, is_named: bool = False) -> Path:
        """Return an image's name as a path. Raises `CommandRefused`."""
        check_path(name)
        if name not in self._names:
            raise missing(name)
        return Path(name)


def write_index(library: Library, name_of: Callable[[Path], str]) -> Index:
    """Return a library's index. `name_of` gives a file's path as `indexed_library` is to locate it."""
    from server.teaching.lessons.experiments import Experiments  # The engine's start doesn't need it.

    library.read_all()
    files = {id(record): path for path, record in library.records.items()}
    for path, record in library.records.items():
        if isinstance(record, dict):
            files |= {id(row): path for row in record.values()}

    def listed(table: Mapping[str, object]) -> dict[str, str]:
        return {name: name_of(files[id(record)]) for name, record in table.items()}

    return {
        **{table: listed(getattr(library, table)) for table in (*_ONE_IN_EACH, *_MANY_IN_EACH)},
        "overlays": {lesson: listed(found) for lesson, found in library.overlays.items()},
        "lecture_files": {name: name_of(path) for name, path in library.lecture_files.items()},
        "experiments": [name_of(path) for path in Experiments(library.folders).files().values()],
        "folders": [name_of(folder) for folder in library.folders],
        "images": library.images.names(),
        "shipped": [each.id for each in library.everything() if library.is_shipped(each)],
        "moved": library.moved,
        "successors": {former: library.successor(former) for former in library.moved},
    }


def indexed_library(index: Index, locate: Callable[[str], Path]) -> Library:
    """Return the library of an index, without reading any file. Only pages need its corrections."""
    library = Library([])
    library.folders, library.is_fixed = [locate(name) for name in index["folders"]], True
    for name in index["experiments"]:
        locate(name)  # They're found by listing their folder.

    @cache
    def read(load: Callable[[Path], Any], file: str) -> Any:
        return load(locate(file))

    @cache
    def read_overlay(language: str, file: str) -> object:
        return load_overlay(locate(file), language)

    for table, load in _ONE_IN_EACH.items():
        setattr(library, table, LazyTable(index[table], lambda name, file, load=load: read(load, file)))  # type: ignore[misc]
    for table, load in _MANY_IN_EACH.items():
        setattr(library, table, LazyTable(index[table], lambda name, file, load=load: read(load, file)[name]))  # type: ignore[misc]
    overlays: Any = {lesson: LazyTable(files, read_overlay) for lesson, files in index["overlays"].items()}
    library.overlays = overlays
    library.lecture_files = {name: locate(file) for name, file in index["lecture_files"].items()}
    library.images = ListedImages(index["images"])
    library.known_shipped = index["shipped"]
    library.moved = {former: Successor(*now) for former, now in index["moved"].items()}
    library.known_successors = {
        former: now and Successor(*now) for former, now in index["successors"].items()
    }
    return library
