"""Plays a room's run again on the side, from its start or from a checkpoint. The room doesn't change."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from server.runs.run.branches import TimedCommand
from server.runs.run.comparison import AnyRun
from server.runs.run.replay import fast_forward, play_again
from server.runs.run.start import Start
from server.runs.run.track import Begin, Begun
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.play import LessonPlay
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.checkpoints import Checkpoint, still_to_give
from server.teaching.rooms.room import Room
from server.teaching.rooms.slices import Slices
from server.work import Result, Work

LET_GO_EVENTS = 2_000


class Replayer:
    """Makes new runs. Its generators pause at the end of each slice."""

    def __init__(self, catalogue: Catalogue, slices: Slices) -> None:
        self._catalogue = catalogue
        self._slices = slices

    def resumed(self, room: Room, checkpoint: Checkpoint | None, *, may_sample: bool = True) -> Work[AnyRun]:
        """Return a new run as it was at a checkpoint, or at its start if that's None.

        It only samples heavy traffic if the room's run does."""
        may_sample = may_sample and room.run.is_sampled
        return self._slices.cut(self._resumed(room.start, checkpoint, may_sample=may_sample))

    def _resumed(self, start: Start, checkpoint: Checkpoint | None, *, may_sample: bool) -> Work[AnyRun]:
        run, opening = yield from self._begun(start, checkpoint, may_sample=may_sample)
        yield from opening
        return run

    def _begun(self, start: Start, checkpoint: Checkpoint | None, *, may_sample: bool) -> Work[Begun]:
        if checkpoint is None or checkpoint.copy is None:
            run, opening = self._catalogue.open_run(start)
        else:
            run, opening = (yield from self._slices.paused(checkpoint.copy.restore)), iter(())
        if isinstance(run, LessonPlay) and not may_sample:
            run.stop_sampling()
        return run, opening

    def played(
        self,
        room: Room,
        checkpoint: Checkpoint | None,
        commands: Sequence[TimedCommand],
        until_us: int,
        events: int | None = None,
    ) -> Work[AnyRun]:
        """Return a new run that replays a room's commands up to a moment, from a checkpoint if there's
        one."""
        run = yield from self.resumed(room, checkpoint)
        course = play_again(run, still_to_give(commands, checkpoint), until_us, events)
        yield from self.sliced(room, _letting_go(run, unseen(run, course), until_us, room))
        return run

    def beginning(self, room: Room, checkpoint: Checkpoint | None) -> Begin:
        """Return a function that begins a run again at a checkpoint, or at its start if that's None."""
        return partial(self._begun, room.start, checkpoint, may_sample=False)

    def sliced(self, room: Room, work: Work[Result]) -> Work[Result]:
        """Do work in slices. Raises `CommandRefused` once the room isn't open in any tab."""
        return self._slices.cut(while_watched(room, work))


def unseen(run: AnyRun, course: Iterator[None]) -> Iterator[None]:
    """Fast-forward through a replay. The run is as usual whenever this pauses."""
    while True:
        with fast_forward(run):
            if next(course, False) is not None:
                return
        yield


def _letting_go(run: AnyRun, course: Iterator[None], until_us: int, room: Room) -> Work[None]:
    """Replay a long run without piling up old events and steps, which its room would drop all at once."""
    count, last_us = run.event_count, run.now_us
    for _ in course:
        if run.event_count >= max(count + LET_GO_EVENTS, 2 * room.limits.history_steps):
            if until_us - run.now_us > run.now_us - last_us:  # The last steps have the newest captions.
                run.take_steps()
            run.keep_newest(room.events_kept)
            count, last_us = run.event_count, run.now_us
        yield


def while_watched(room: Room, work: Work[Result]) -> Work[Result]:
    """Continue as long as the room is open in a tab. Raises `CommandRefused` once it isn't."""
    while True:
        try:
            next(work)
        except StopIteration as end:
            result: Result = end.value
            return result
        if not room.tabs:
            raise CommandRefused("The connection dropped before this finished.")
        yield
