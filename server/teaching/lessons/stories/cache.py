"""Keeps each story's films, so that they're made once and not for every visitor."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.lookup import BrokenFile
from server.teaching.lessons.stories.film import Film
from server.teaching.lessons.stories.filming import filming
from server.teaching.lessons.stories.story import SystemsStory
from server.work import SharedWork, Work, finish

VOCABULARY = "vocabulary"
"""The story that tours the vocabulary map, one system at a time. Its moments are the map's rows."""


class FilmCache:
    """Films by story. `run` does the long work of making them, and returns its result."""

    def __init__(self, run: Callable[[Work[list[Film]]], list[Film]]) -> None:
        self._run = run
        self._made: dict[str, tuple[SystemsStory, SharedWork[list[Film]]]] = {}

    def films(self, name: str, story: SystemsStory) -> list[Film]:
        """Return a story's films. They're made again only when its file changes. Raises `BrokenFile`."""
        filmed, shared = self._made.get(name, (None, None))
        if shared is None or filmed is not story or shared.problem:
            shared = SharedWork(_filming(story, is_tour=name == VOCABULARY))
            self._made[name] = story, shared
        return (finish if shared.is_done else self._run)(shared.result())


def _filming(story: SystemsStory, *, is_tour: bool) -> Work[list[Film]]:
    films = []
    try:
        for part in [replace(story, panels=(each,)) for each in story.panels] if is_tour else [story]:
            films.append((yield from filming(part, is_tour=is_tour)))
    except CommandRefused as problem:
        raise BrokenFile("This story doesn't match its run.", str(problem)) from None
    return films
