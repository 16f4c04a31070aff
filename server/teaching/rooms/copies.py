"""Copies a run into bytes and back, in small steps."""

from __future__ import annotations

import copyreg
import gc
import io
import pickle
import zlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cache
from itertools import repeat
from operator import attrgetter
from typing import IO, Any

from server.observers.language.vocabulary import Kind
from server.runs.run.comparison import AnyRun
from server.runs.run.recording import Recording
from server.teaching.lessons.blocks.questions import Measure, Option, Question
from server.teaching.lessons.cases.expressions import CaseExpression
from server.teaching.lessons.cases.records import CaseStep, DesignCase
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson, Step
from server.teaching.rooms.slices import Pause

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
FREED_PER_PAUSE = 2_000


class RunMoved(Exception):
    """A run has changed while it was being copied."""


class RunCopy:
    """A run as bytes, without its past events.

    Copying and restoring call `pause` every few milliseconds. Raises `RunMoved` if the run, or what `place`
    returns, has changed during a pause."""

    def __init__(
        self, run: AnyRun, pause: Pause = lambda: None, place: Callable[[], object] = lambda: None
    ) -> None:
        def pause_and_check() -> None:
            before = run.event_count, run.now_us, place()
            pause()
            if (run.event_count, run.now_us, place()) != before:
                raise RunMoved

        self._shared: list[object] = []
        file = _Packer(pause_and_check)
        reducers = _Reducers({**copyreg.dispatch_table, **dict.fromkeys(SHARED, self._share)})
        pickler = pickle.Pickler(file, pickle.HIGHEST_PROTOCOL)
        pickler.dispatch_table = reducers
        is_whole = False
        with _no_garbage_collection(), suppress(RunMoved):
            pickler.dump(run)
            is_whole = True
        del pickler
        while reducers.states:
            pause()
            del reducers.states[-FREED_PER_PAUSE:]
        if not is_whole:
            raise RunMoved
        self.size_bytes, self._pieces = file.size_bytes, file.pieces
        self.packed_bytes = sum(map(len, file.pieces))
        """Its compressed size in memory."""

    def _share(self, each: object) -> tuple[Callable[[int], object], tuple[int]]:
        self._shared.append(each)
        return _shared, (len(self._shared) - 1,)

    def restore(self, pause: Pause = lambda: None) -> AnyRun:
        """Return a new run that goes on like the copied one."""
        reader = _Reader(io.BufferedReader(_Unpacker(self._pieces, pause)), self._shared)
        with _no_garbage_collection():
            run: AnyRun = reader.load()
        return run


class _Reducers(dict[type, Callable[[Any], Any]]):
    """Tells `pickle` to write a record as one tuple of values.

    It remembers every object that it writes, and frees them all at once. Its own way takes three more."""

    def __init__(self, known: Mapping[type, Callable[[Any], Any]]) -> None:
        super().__init__(known)
        self.states: list[object] = []
        """The tuples, so that they outlive the pickler and can be freed a few at a time."""

    def __missing__(self, kind: type) -> Callable[[Any], Any]:
        if not (names := _slots(kind)):
            raise KeyError(kind)
        values_of, arguments, keep = attrgetter(*names), (kind,), self.states.append

        def reduce(record: object) -> Any:
            keep(values := values_of(record))
            return copyreg.__newobj__, arguments, values, None, None, _fill  # type: ignore[attr-defined]

        self[kind] = reduce
        return reduce


@cache
def _slots(kind: type) -> tuple[str, ...]:
    """Return the attributes of a class that has several, all in slots, and no way of its own to be copied."""
    hooks = [getattr(kind, name, None) for name in ("__getstate__", "__reduce__", "__reduce_ex__")]
    if any(getattr(hook, "__module__", "dataclasses") != "dataclasses" for hook in hooks):
        return ()
    layers = [vars(each).get("__slots__") for each in kind.__mro__[:-1]]
    if not all(isinstance(each, tuple) for each in layers):
        return ()
    names = tuple(name for each in layers for name in each or () if name != "__weakref__")
    return names if len(names) > 1 and "__dict__" not in names else ()


def _fill(record: object, values: tuple[object, ...]) -> None:
    kind: Any = type(record)
    any(map(object.__setattr__, repeat(record), _slots(kind), values))  # Also if it's frozen.


class _Packer:
    """A file that compresses each piece that `pickle` writes, which is about 64 KiB, and then pauses."""

    def __init__(self, pause: Pause) -> None:
        self.pieces: list[bytes] = []
        self.size_bytes = 0
        self._pause = pause

    def write(self, piece: bytes) -> None:
        self.pieces.append(zlib.compress(piece, 1))
        self.size_bytes += len(piece)
        self._pause()


class _Unpacker(io.RawIOBase):
    """A file of compressed pieces, which pauses before each."""

    def __init__(self, pieces: Sequence[bytes], pause: Pause) -> None:
        self._pieces, self._pause = iter(pieces), pause
        self._piece = io.BytesIO()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while not (count := self._piece.readinto(buffer)) and (piece := next(self._pieces, None)):
            self._pause()
            self._piece = io.BytesIO(zlib.decompress(piece))
        return count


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
    def __init__(self, file: IO[bytes], shared: Sequence[object]) -> None:
        super().__init__(file)
        self._shared = shared

    def find_class(self, module: str, name: str) -> Any:
        """Return what a name in the bytes stands for."""
        is_shared = (module, name) == (__name__, _shared.__name__)
        return self._shared.__getitem__ if is_shared else super().find_class(module, name)
