"""Keeps each story's films, so that they're made once and not for every visitor."""

from __future__ import annotations

from collections.abc import Callable, Generator
from dataclasses import replace

from server.cluster.commands import CommandRefused
from server.lessons.lookup import BrokenFile
from server.lessons.stories.film import Film
from server.lessons.stories.filming import filming
from server.lessons.stories.story import SystemsStory

VOCABULARY = "vocabulary"
"""The story that tours the vocabulary map, one system at a time. Its moments are the map's rows."""


class FilmCache:
    """Films by story. `run` does the long work of making one, and returns its result."""

    def __init__(self, run: Callable[[Generator[None, None, Film]], Film]) -> None:
        self._run = run
        self._made: dict[str, tuple[SystemsStory, list[Film]]] = {}

    def films(self, name: str, story: SystemsStory) -> list[Film]:
        """Return a story's films. They're made again only when its file changes. Raises `BrokenFile`."""
        if name not in self._made or self._made[name][0] is not story:
            is_tour = name == VOCABULARY
            parts = [replace(story, panels=(each,)) for each in story.panels] if is_tour else [story]
            self._made[name] = story, [self._run(_checked(filming(each, is_tour=is_tour))) for each in parts]
        return self._made[name][1]


def _checked(work: Generator[None, None, Film]) -> Generator[None, None, Film]:
    try:
        return (yield from work)
    except CommandRefused as problem:
        raise BrokenFile("This story doesn't match its run.", str(problem)) from None
