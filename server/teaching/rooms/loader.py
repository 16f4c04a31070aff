"""Opens rooms: a new one for a new visitor, and the stored one for a visitor who returns."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import chain

from server.runs.run.branches import Branches
from server.runs.run.replay import play_again
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.play import CaseRun
from server.teaching.rooms import advancing, resuming
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.checkpoints import CachedRun, Checkpoint, still_to_give
from server.teaching.rooms.leases import Lease
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.playback import Playback, Replay
from server.teaching.rooms.restoring import replay_branch
from server.teaching.rooms.room import Room
from server.teaching.rooms.shared_runs import SharedRuns
from server.teaching.rooms.slices import Slices
from server.teaching.rooms.space import start_bytes
from server.teaching.rooms.storage import StoredRoom

CACHED_RUNS_MAX = 100
"""How many runs that are slow to replay stay in memory without their rooms."""


class RoomLoader:
    """Creates rooms and restores stored ones."""

    def __init__(
        self,
        catalogue: Catalogue,
        saver: RoomSaver,
        limits: RoomLimits,
        first_start: Start,
        wall: float,
        slices: Slices,
    ) -> None:
        self._slices = slices
        self.limits = limits
        self.first_start = first_start
        """The run that new visitors see."""
        self.shared = SharedRuns(catalogue, self._slices, lambda: self.limits)
        self._catalogue = catalogue
        self._saver = saver
        self._cached: dict[str, tuple[CachedRun, int]] = {}
        """The runs of unloaded rooms that are slow to replay, and their epochs, by the room's key."""
        self._number = int(wall * 1000)
        """The newest run's number. It starts from the clock, so that numbers keep growing after a restart."""

    def take_number(self) -> int:
        """Return a number for a run or a request that's higher than all earlier ones."""
        self._number += 1
        return self._number

    def load(self, lease: Lease, stored: StoredRoom | None, wall: float, first_start: Start | None) -> Room:
        """Return the room that was stored, or a new one if there's none."""
        if stored is None:
            return self._new_room(lease, wall, first_start, None)
        return self._restore(lease, stored, wall)

    def _new_room(self, lease: Lease, wall: float, first_start: Start | None, problem: str | None) -> Room:
        """Return a new room. `problem` says why it stands in for a stored one, if it does."""
        start = first_start or self.first_start
        room = Room(lease.name, start, self._catalogue.start_run(start), self.limits, wall=wall, seen_at=wall)
        room.number, room.notice, room.is_stand_in = self.take_number(), problem, problem is not None
        advancing.skip_opening(room)
        room.lease = lease
        if problem is None:
            self._saver.space.used_bytes += start_bytes(start)
            self._saver.save_whole(room)
        return room

    def _restore(self, lease: Lease, stored: StoredRoom, wall: float) -> Room:
        """Return a stored room. Its run is replayed from the start, one slice per tick."""
        try:
            run, opening = self._catalogue.open_run(stored.start)
        except CommandRefused as problem:  # Its scenario no longer exists, for example.
            return self._replacement(lease, stored, wall, str(problem))
        room = Room(stored.key, stored.start, run, self.limits, wall, wall, Playback(stored.speed))
        room.number, room.lease = self.take_number(), lease
        if isinstance(run, CaseRun):  # Its file may have changed, so the stored position means nothing.
            room.playback.begin_replay(Replay(run.catch_up(finish=True), playing=False, told_at=wall))
            return room
        branches = Branches(stored.branches, stored.branch)
        for number, commands in stored.commands.items():
            branches.own[number] = list(commands)
        if stored.start.lesson is None:
            room.undo.rebuild(branches)
        room.branches = branches
        replay = replay_branch(room, room.commands(), playing=stored.playing)
        cached, epoch = self._cached.pop(stored.key, (None, 0))
        if cached is not None and lease.epoch == epoch + 1:  # Nobody else has had the room since.
            room.start, room.checkpoints = cached.start, cached.checkpoints
            replay.steps = self._from_checkpoint(room)
        elif stored.start.lesson is not None:
            steps = resuming.replay_shared(self.shared, room, chain(opening, replay.steps))
            replay.steps = resuming.resume(self._catalogue, room, stored, steps)
        return room

    def _from_checkpoint(self, room: Room) -> Iterator[None]:
        """Replay a room from its newest checkpoint."""
        present, checkpoint = room.branches.present, _newest_checkpoint(room)
        assert checkpoint is not None
        assert checkpoint.copy is not None
        room.run = yield from self._slices.paused(checkpoint.copy.restore)
        room.resync_tabs()
        yield from play_again(
            room.run, still_to_give(room.commands(), checkpoint), present.now_us, present.events
        )

    def _replacement(self, lease: Lease, stored: StoredRoom, wall: float, problem: str) -> Room:
        """Return a room in place of one that can't be started: the step's successor, or else a stand-in."""
        if stored.start.lesson is not None:
            with suppress(CommandRefused):
                start, notice = resuming.start_again(self._catalogue, stored)
                room = self._new_room(lease, wall, start, None)
                room.notice = notice
                room.playback.pause_until_command()
                return room
        start = replace(self.first_start, kept=resuming.kept_in(stored))
        return self._new_room(lease, wall, start, problem)

    def cache_run(self, room: Room) -> None:
        """Keep the checkpoints of an unloaded room if its run would be slow to replay."""
        is_long = room.run.event_count > self.limits.replayed_events_max
        if is_long and not room.is_loading and not room.is_stand_in and room.lease.is_saved:
            newest = _newest_checkpoint(room)
            if newest is None or newest.copy is None:
                return
            cached = CachedRun(room.start, newest.copy, replace(room.checkpoints, taking=None), room.seen_at)
            self._cached[room.key] = cached, room.lease.epoch
            if len(self._cached) > CACHED_RUNS_MAX:
                self.drop_cached_run()

    @property
    def cached_bytes(self) -> int:
        """The size of the cached runs in memory."""
        return sum(cached.checkpoints.packed_bytes for cached, _ in self._cached.values())

    def drop_cached_run(self) -> int:
        """Drop the oldest cached run, and return its size. Its room will be replayed from the start."""
        return self._cached.pop(next(iter(self._cached)))[0].checkpoints.packed_bytes

    def forget_unseen_since(self, wall: float) -> None:
        """Delete the cached runs and stored rooms whose last tab closed before `wall`."""
        self._cached = {key: each for key, each in self._cached.items() if each[0].seen_at >= wall}
        self._saver.forget_unseen_since(wall, self.limits)


def _newest_checkpoint(room: Room) -> Checkpoint | None:
    present = room.branches.present
    with suppress(CommandRefused):
        return room.checkpoints.find(room.branches, room.branches.shown, present.now_us, present.events)
    return None
