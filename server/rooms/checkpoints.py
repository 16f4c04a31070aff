"""Checkpoints of a long run: copies from which it can be replayed without starting at its beginning.

A short run has none, because replaying it from its start is quick.
"""

from __future__ import annotations

import copyreg
import gc
import io
import pickle
import zlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Any

from server.cluster.commands import CommandRefused
from server.language.vocabulary import Kind
from server.lessons.blocks.questions import Measure, Option, Question
from server.lessons.cases.expressions import CaseExpression
from server.lessons.cases.records import CaseStep, DesignCase
from server.lessons.library import Library
from server.lessons.records import Lesson, Step
from server.run.branches import Branches, TimedCommand
from server.run.comparison import AnyRun
from server.run.recording import Recording
from server.run.start import Start

SHARED = (
    Library,
    Lesson,
    Step,
    Question,
    Option,
    Measure,
    Recording,
    Kind,
    DesignCase,
    CaseStep,
    CaseExpression,
)
"""Types whose objects no run changes, so that all copies of a run can share them."""
NEWEST_KEPT = 4
"""The newest checkpoints of a branch are all kept. Of the older ones, only one in this many is."""
OLDER_KEPT = 60
"""The most older checkpoints of a branch."""
STRETCH_BYTES = 1_000_000
STRETCH_MAX = 10
"""A large run is copied less often, or copying would take longer than playing: one spacing more for each
`STRETCH_BYTES`, up to this many."""


class RunCopy:
    """A run as bytes, without its past events."""

    def __init__(self, run: AnyRun) -> None:
        self._shared: list[object] = []
        file = io.BytesIO()
        pickler = pickle.Pickler(file, pickle.HIGHEST_PROTOCOL)
        pickler.dispatch_table = {**copyreg.dispatch_table, **dict.fromkeys(SHARED, self._share)}
        with _no_garbage_collection():
            pickler.dump(run)
        self.size_bytes = file.tell()
        self._bytes = zlib.compress(file.getvalue(), 1)

    def _share(self, each: object) -> tuple[Callable[[int], object], tuple[int]]:
        self._shared.append(each)
        return _shared, (len(self._shared) - 1,)

    def restore(self) -> AnyRun:
        """Return a new run that goes on like the copied one."""
        reader = _Reader(io.BytesIO(zlib.decompress(self._bytes)), self._shared)
        with _no_garbage_collection():
            run: AnyRun = reader.load()
        return run


@contextmanager
def _no_garbage_collection() -> Iterator[None]:
    """Keep Python from looking for garbage: among so many new objects, that takes longer than the copy."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


def _shared(number: int) -> object:
    """Stand for an object that's shared by all copies. `_Reader` puts the object itself in its place."""
    raise AssertionError(number)


class _Reader(pickle.Unpickler):
    def __init__(self, file: io.BytesIO, shared: Sequence[object]) -> None:
        super().__init__(file)
        self._shared = shared

    def find_class(self, module: str, name: str) -> Any:
        """Return what a name in the bytes stands for."""
        is_shared = (module, name) == (__name__, _shared.__name__)
        return self._shared.__getitem__ if is_shared else super().find_class(module, name)


@dataclass(slots=True)
class Checkpoint:
    """A moment of a run."""

    events: int
    now_us: int
    commands: int
    """How many of the branch's commands had been given."""
    copy: RunCopy | None
    """The run at that moment; `None` once the room has let go of it."""


@dataclass(slots=True)
class Checkpoints:
    """The checkpoints of all branches of one room."""

    spacing: int
    """Events from one checkpoint to the next."""
    first_at: int
    """Events before the first one. Up to there, a run is replayed from its start."""
    taken: dict[int, list[Checkpoint]] = field(default_factory=dict)
    """Those of each branch, in order."""
    _stretch: int = 1

    def keep_up(self, run: AnyRun, branches: Branches) -> None:
        """Take a checkpoint if one is due."""
        if run.event_count < self.first_at:
            return
        before = list(self._until(branches, branches.shown, run.now_us))
        if before and run.event_count - before[-1].events < self.spacing * self._stretch:
            return
        commands = branches.commands(branches.shown)
        if any(each.at_us == run.now_us for each in commands):
            return  # It isn't certain which of them have been given. The next moment will do.
        given = sum(each.at_us < run.now_us for each in commands)
        own = self.taken.setdefault(branches.shown, [])
        copy = RunCopy(run)
        self._stretch = min(STRETCH_MAX, 1 + copy.size_bytes // STRETCH_BYTES)
        own.append(Checkpoint(run.event_count, run.now_us, given, copy))
        for number, each in enumerate(own[:-NEWEST_KEPT]):
            if number % NEWEST_KEPT or number < len(own) - NEWEST_KEPT * OLDER_KEPT:
                each.copy = None

    def find(
        self, branches: Branches, number: int, at_us: int, events: int | None = None
    ) -> Checkpoint | None:
        """Return the checkpoint from which to replay a branch up to a moment, or None for the run's start.

        Raises `CommandRefused` if the room has let go of that part of the run."""
        before = [
            each
            for each in self._until(branches, number, at_us)
            if events is None or each.events <= events
        ]  # fmt: skip
        for distance, each in enumerate(reversed(before)):
            if distance >= NEWEST_KEPT:
                break
            if each.copy is not None:
                return replace(each)  # The room may let go of the original while this one is in use.
        if len(before) >= NEWEST_KEPT:
            raise CommandRefused(
                "That moment is too long ago: a long run keeps only the newest part of its past."
            )
        return None

    def before(self, branches: Branches) -> Checkpoints:
        """Return the checkpoints that still apply after the branches have gone back to an earlier state."""
        taken = {
            number: [each for each in self.taken.get(number, ()) if each.now_us < branch.now_us]
            for number, branch in branches.records.items()
        }
        return replace(self, taken=taken)

    def _until(self, branches: Branches, number: int, at_us: int) -> Iterator[Checkpoint]:
        """Yield the checkpoints up to a moment of a branch, including its parents'."""
        branch = branches.records[number]
        if branch.parent is not None:
            yield from self._until(branches, branch.parent, min(at_us, branch.at_us))
        for each in self.taken.get(number, ()):
            if each.now_us <= at_us:
                yield each


@dataclass(frozen=True, slots=True)
class CachedRun:
    """The run of an unloaded room that would be slow to replay."""

    start: Start
    run: RunCopy
    checkpoints: Checkpoints
    seen_at: float
    """Wall time at which a tab was last connected."""


def still_to_give(commands: Sequence[TimedCommand], checkpoint: Checkpoint | None) -> Sequence[TimedCommand]:
    """Return the commands that a replay from a checkpoint has to give."""
    return commands if checkpoint is None else commands[checkpoint.commands :]
