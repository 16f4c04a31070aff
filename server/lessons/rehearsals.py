"""Rehearses the sentences of interview answers, each once for everybody who plays it."""

from __future__ import annotations

from collections.abc import Iterator

from server.language import Wait, WaitUntil
from server.lessons.opening import END
from server.lessons.play import LessonPlay
from server.lessons.timing import Timing
from server.work import BoundedCache, Work

TIMINGS_KEPT = 1_000


class Rehearsals:
    """The timings of the sentences that have been played."""

    def __init__(self) -> None:
        self._kept = BoundedCache[tuple[object, ...], Timing](TIMINGS_KEPT)

    def opening(self, play: LessonPlay, before: Iterator[None]) -> Iterator[None]:
        """Play `before`, then give the run its timing if it's a sentence's. Yields after each event."""
        yield from before
        if play.sentence is None or (play.lesson_start.place or "").startswith(END):
            return
        key = (play.session.lesson.revision, play.scenario.seed, play.sentence.id, play.digest)
        timing = self._kept.get(key) or (yield from _rehearsed(play))
        play.follow(self._kept.put(key, timing))


def _rehearsed(play: LessonPlay) -> Work[Timing]:
    """Play a sentence in a second run, but only as far as its timing is still unknown."""
    item, session = play.sentence, play.session
    assert item is not None
    is_fixed = not any(isinstance(line.action, WaitUntil) or line.caption for line in item.script)
    length_us = sum(line.action.time_us for line in item.script if isinstance(line.action, Wait))
    double = LessonPlay(play.lesson_start, session.lesson, session.step, play.library, is_ready=False)
    with double.fast_forward():
        yield from double.before
        double.begin(item.act)
        while double.session.act is not None and double.step():
            double.take_steps()
            if is_fixed and double.is_busy:
                return double.rehearsed(play.now_us + length_us)
            yield
    return double.rehearsed(double.now_us)
