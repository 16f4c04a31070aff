"""Keeps the runs that have been recorded, for all halls. Each is a pure function of its recipe."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass, field, fields, is_dataclass
from typing import Any

from server.runs.run.scenario import ScriptLine
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.recorder import ClipSpan
from server.work import BoundedCache, SharedWork, Work

KEPT_BYTES_MAX = 48 * 1024 * 1024
"""The most that the compressed recordings take together."""
CLIPS_MAX = 2_000
KEYS_MAX = 20_000
"""Recordings that can be made again from their key alone."""
UNFINISHED_MAX = 4
"""Half-made clips that are kept for whoever asks next. Each holds a whole run."""


@dataclass(frozen=True, slots=True)
class Clip:
    """A run that has been played: its recordings, and what it measured."""

    spans: tuple[ClipSpan, ...] = ()
    facts: Mapping[str, Any] = field(default_factory=dict)
    problem: str | None = None
    """Why the run stopped early, or has no spans."""
    premise_start: tuple[int, int] | None = None
    """The count of commands and the time at which its story begins, if that's before its first span."""

    @property
    def files(self) -> dict[str, bytes]:
        """Its recordings, by key."""
        return dict(part for each in self.spans for part in each.parts.values())


@dataclass(frozen=True, slots=True)
class ClipRecipe:
    """How to make a clip. Recipes with the same name give the same clip."""

    name: Hashable
    make: Callable[[], Work[Clip]] = field(compare=False)


def fingerprint(*inputs: object) -> str:
    """Return a digest of texts, scenarios and stories, for the name of a recipe."""

    def plain(value: Any) -> object:
        if isinstance(value, ScriptLine):
            return value.text, value.at_us, value.after
        return [getattr(value, each.name) for each in fields(value)] if is_dataclass(value) else id(value)

    return hashlib.sha256(json.dumps(inputs, default=plain).encode()).hexdigest()


class Clips:
    """A cache of clips, least recently used first."""

    def __init__(self, bytes_max: int = KEPT_BYTES_MAX) -> None:
        self._kept = BoundedCache[ClipRecipe, Clip](CLIPS_MAX, bytes_max, _size)
        self._recipes = BoundedCache[str, ClipRecipe](KEYS_MAX)
        self._unfinished = BoundedCache[ClipRecipe, SharedWork[Clip]](UNFINISHED_MAX)

    @property
    def size_bytes(self) -> int:
        """The size of all recordings that are kept."""
        return self._kept.size

    def ready(self, recipe: ClipRecipe) -> Clip | None:
        """Return a clip if it has been made."""
        return self._kept.get(recipe)

    def clip(self, recipe: ClipRecipe) -> Work[Clip]:
        """Return a clip, making it if necessary. All who ask for it meanwhile share the work."""
        if (clip := self._kept.get(recipe)) is None:
            shared = self._unfinished.get(recipe) or SharedWork(self._making(recipe))
            return (yield from self._unfinished.put(recipe, shared).result())
        return self._keep(recipe, clip)

    def offer(self, key: str, recipe: ClipRecipe) -> None:
        """Let pages fetch a recording that hasn't been made yet."""
        self._recipes.put(key, recipe)

    def ready_file(self, key: str) -> bytes | None:
        """Return a recording as gzipped JSON, if that takes no work."""
        clip = self.ready(self._recipes[key]) if key in self._recipes else None
        return None if clip is None else clip.files.get(key)

    def file(self, key: str) -> Work[bytes | None]:
        """Return a recording as gzipped JSON, or `None` if no slide has named this key."""
        recipe = self._recipes.get(key)
        return None if recipe is None else (yield from self.clip(recipe)).files.get(key)

    def _making(self, recipe: ClipRecipe) -> Work[Clip]:
        try:
            clip = yield from recipe.make()
        except CommandRefused as problem:
            clip = Clip(problem=str(problem))
        except Exception:
            self._unfinished.discard(recipe)
            raise
        self._unfinished.discard(recipe)
        return self._keep(recipe, clip)

    def _keep(self, recipe: ClipRecipe, clip: Clip) -> Clip:
        for key in clip.files:
            self._recipes.put(key, recipe)
        return self._kept.put(recipe, clip)


def _size(clip: Clip) -> int:
    return sum(map(len, clip.files.values()))
