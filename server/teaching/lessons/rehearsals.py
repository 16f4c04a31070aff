"""Rehearses the sentences of interview answers, each once for everybody who plays it."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from server.observers.language import Wait, WaitUntil
from server.teaching.lessons.opening import END
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.timing import Timing
from server.work import BoundedCache, Work

TIMINGS_KEPT = 1_000
COPIED_FROM_EVENTS = 500
"""A shorter opening is played again sooner than it's copied."""


class Rehearsals:
    """The timings of the sentences that have been played."""

    def __init__(self, copy_run: Callable[[LessonPlay], Work[LessonPlay]] | None = None) -> None:
        """Without `copy_run`, a rehearsal plays everything before its sentence a second time."""
        self._copy_run = copy_run
        self._kept = BoundedCache[tuple[object, ...], Timing](TIMINGS_KEPT)

    def opening(self, play: LessonPlay, before: Iterator[None]) -> Iterator[None]:
        """Play `before`, then give the run its timing if it's a sentence's. Yields after each event."""
        yield from before
        if play.sentence is None or (play.lesson_start.place or "").startswith(END):
            return
        key = (play.session.lesson.revision, play.scenario.seed, play.sentence.id, play.digest)
        timing = self._kept.get(key)
        if timing is None:
            double = yield from self._make_double(play)
            timing = yield from _rehearsed(double)
        play.follow(self._kept.put(key, timing))

    def _make_double(self, play: LessonPlay) -> Work[LessonPlay]:
        """Return a second run that's about to play the same sentence."""
        if self._copy_run is not None and play.event_count >= COPIED_FROM_EVENTS:
            double = yield from self._copy_run(play)
            double.stop_sampling()
            return double
        session = play.session
        double = LessonPlay(play.lesson_start, session.lesson, session.step, play.library, is_ready=False)
        with double.fast_forward():
            yield from double.before
        return double


def _rehearsed(double: LessonPlay) -> Work[Timing]:
    """Play a sentence in a second run, but only as far as its timing is still unknown."""
    item, start_us = double.sentence, double.now_us
    assert item is not None
    is_fixed = not any(isinstance(line.action, WaitUntil) or line.caption for line in item.script)
    length_us = sum(line.action.time_us for line in item.script if isinstance(line.action, Wait))
    with double.fast_forward():
        double.begin(item.act)
        while double.session.act is not None and double.step():
            double.take_steps()
            if is_fixed and double.is_busy:
                return double.rehearsed(start_us + length_us)
            yield
    return double.rehearsed(double.now_us)
