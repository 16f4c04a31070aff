"""Advances all rooms with the wall clock, and shares each tick's time between them."""

from __future__ import annotations

import logging
import math
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from heapq import nsmallest
from itertools import takewhile

from server.runs.playground.play import PlaygroundRun
from server.teaching.rooms import advancing
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.copies import RunCopy
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.room import Room
from server.teaching.rooms.shares import Shares, visitor_of
from server.teaching.rooms.slices import Slice, Slices
from server.teaching.rooms.table import RoomTable
from server.work import Work

log = logging.getLogger(__name__)

TICK_SECONDS = 0.05
"""The time from the start of one tick to the start of the next, unless the server is too busy."""
REST_SECONDS = 0.005
"""The shortest pause between two ticks, in which requests are answered."""
FRAME_DEBT_SECONDS = 0.02
"""The debt beyond which a visitor's frames wait. It's more than one slice can cause."""
CATCH_UP_SHARE_MIN = 0.05
"""The share of the core below which no request catches its run up. A whole class would spend its savings on
that at once."""
UNDO_SHARE_MIN = 0.25
"""The share of the core below which a press takes no checkpoint. One costs up to 0.1 s, and the press would
wait until its visitor has earned that."""


def rest_seconds(began_at: float, wall: float, tick_seconds: float = TICK_SECONDS) -> float:
    """Return how long to rest after a tick that began at `began_at`. Allows for a clock that was set back."""
    return min(tick_seconds, max(REST_SECONDS, tick_seconds - (wall - began_at)))


@dataclass(slots=True)
class Turn:
    """A room's part of one tick."""

    room: Room
    seconds: float
    """The wall time that the run has to cover."""
    from_us: int


class Ticker:
    """Plays rooms in slices, and collects what to send to their tabs."""

    def __init__(self, table: RoomTable, saver: RoomSaver, slices: Slices, shares: Shares) -> None:
        self.backlog: Callable[[str], int] = lambda connection: 0
        """Returns how many packets are waiting for a connection. The web layer sets this."""
        self._table = table
        self._saver = saver
        self._slices = slices
        self._shares = shares

    def tick(self) -> Iterator[list[Delivery]]:
        """Advance every room to now. Yields after each slice of work, so that others get their turn.

        Rooms that a visitor is waiting for go first, then the others that have a tab. Rooms without one get
        only spare time. The caller ends a visitor's work (`Shares.end`) once it has sent the deliveries."""
        limits = self._table.limits
        with self._table.lock:
            wall = self._table.clock()
            self._table.sweep(wall)
            rooms = list(self._table.by_key.values())
            due = sorted((room for room in rooms if _is_due(room, wall)), key=lambda room: room.lag.worked_at)
            restored, queued = self._choose_replays([room for room in due if room.is_loading])
            live = [room for room in due if room.tabs and not room.is_loading]
            unwatched = [room for room in due if not room.tabs]
        whole = self._slices.begin(limits.work_seconds_per_tick)
        yield from self._take_turns(restored + live, whole)
        for room in queued:
            with self._table.lock:
                replay = room.playback.replay
                is_due = replay is not None and replay.is_news_due(wall, limits)
                deliveries = self.flush(room, is_urgent=False) if is_due and self._is_current(room) else []
            if deliveries:
                yield deliveries
        spare = replace(whole, seconds=limits.spare_seconds_per_tick)
        yield from self._take_turns(takewhile(lambda _: not spare.is_over(), unwatched), spare)

    def _choose_replays(self, rooms: list[Room]) -> tuple[list[Room], list[Room]]:
        """Return the loading rooms that work in this tick, and those that wait.

        If all took turns, all would be back last. The one that has waited longest works too."""
        able = [room for room in rooms if self._left_seconds(room) > 0 and not room.playback.awaits_memory]
        chosen = nsmallest(self._table.limits.restored_at_once, able[1:], key=_events_to_replay) + able[:1]
        keys = {room.key for room in chosen}
        return chosen, [room for room in rooms if room.key not in keys]

    def _take_turns(self, rooms: Iterable[Room], whole: Slice) -> Iterator[list[Delivery]]:
        """Give rooms slices in turn, until they're done or the time is up.

        Each gets its first slice in any case, which is enough for most. A room with a tab only works while
        its visitor has time left."""
        fresh, line = iter(rooms), deque[Turn]()
        while first := next(fresh, None) or (line.popleft() if line else None):
            with self._table.lock:
                room = first.room if isinstance(first, Turn) else first
                if room.tabs:
                    self._shares.begin(visitor_of(room.key))
                else:
                    self._shares.end()  # Nobody pays for spare time.
                turn = first if isinstance(first, Turn) else self._begin_turn(first)
                has_time = turn is not first or not whole.is_over()
                wants_more = has_time and self._work(room)
                deliveries = [] if wants_more else self._end_turn(turn)
            if wants_more:
                line.append(turn)
            if wants_more or deliveries or not room.tabs:
                yield deliveries
        self._shares.end()

    def _begin_turn(self, room: Room) -> Turn:
        """Set how far a room should get in this tick, and go on with the check of its link."""
        wall, before, room.rest_seconds = self._table.clock(), room.wall, 0.0
        if room.checkpoints.taking is None:  # Otherwise, the run makes up for the time afterwards.
            advancing.set_target(room, wall)
        if room.check is not None and room.tabs and self._shares.left_seconds(visitor_of(room.key)) > 0:
            self.check_safely(room, self._slices.begin())
        return Turn(room, room.wall - before, room.run.now_us)

    def _work(self, room: Room) -> bool:
        """Give a room a slice if its visitor has time left. Return whether it got one and needs another."""
        if self._left_seconds(room) <= 0 or not self._is_current(room):
            return False
        room.lag.worked_at = self._shares.read_at
        if room.checkpoints.taking is None:
            self.work_safely(room)
        else:
            self._keep_checkpoint(room)
        return room.checkpoints.taking is not None or advancing.is_behind(room)

    def _end_turn(self, turn: Turn) -> list[Delivery]:
        """Give up the time that a room's run couldn't cover, and return what to send to its tabs."""
        room, limits = turn.room, self._table.limits
        if not self._is_current(room):
            return []
        is_behind = advancing.is_behind(room)
        if room.tabs and (is_behind or room.checkpoints.taking is not None):
            self._shares.note_demand(visitor_of(room.key), TICK_SECONDS)
        if room.checkpoints.taking is None:
            wanted_us, played_us = room.playback.target_us - turn.from_us, room.run.now_us - turn.from_us
            is_short = bool(room.tabs) and room.playback.playing and wanted_us > 0 and is_behind
            room.lag.note(turn.seconds, played_us / wanted_us if is_short else 1.0)
            if is_behind:
                room.reset_target()
            self._keep_checkpoint(room)
        if room.playback.playing and abs(self._table.clock() - room.noted_at) >= limits.note_seconds:
            self._saver.note_position(room)
        if self._left_seconds(room) < -FRAME_DEBT_SECONDS:
            return []  # A large run's keyframes cost time, too.
        return self.flush(room, is_urgent=False)

    def _left_seconds(self, room: Room) -> float:
        """Return how long a room may work. A shared run is never held back: slowing it would save nothing."""
        if room.shared is not None or not room.tabs:
            return math.inf
        return self._shares.left_seconds(visitor_of(room.key))

    def _is_current(self, room: Room) -> bool:
        """Return False if the room was restarted or unloaded between two slices."""
        return self._table.by_key.get(room.key) is room

    def slowed_count(self) -> int:
        """Return how many visitors are being told that a run of theirs is slowed."""
        return len({visitor_of(room.key) for room in list(self._table.by_key.values()) if room.is_slowed})

    def caught_up(self, connection: str, *, is_touch: bool = True) -> Room:
        """Return the connection's room, advanced towards now, so that a click takes effect when it was made.

        Once its visitor's share is spent, the run stays behind, so that the answer doesn't."""
        room = self._table.room_for(connection, is_touch=is_touch)
        advancing.set_target(room, self._table.clock())
        room.rest_seconds = 0.0  # Also if the request is refused.
        if room.shared is None and (self._left_seconds(room) <= 0 or self._shares.rate < CATCH_UP_SHARE_MIN):
            advancing.pass_idle_time(room)
        else:
            self.work_safely(room)
        return room

    def flush(self, room: Room, *, is_urgent: bool = True) -> list[Delivery]:
        """Return what to send to a room's tabs, which is nothing until its changes are stored.

        If urgent, wait for that with the lock released. Raises `Interrupted` then."""
        if room.run.lesson is not room.broadcaster.shown_lesson:
            self._saver.save_position(room, is_needed=False)  # A learner's progress is needed anyway.
        room.lease.send()
        room.rest_seconds = 0.0
        if is_urgent:
            room.lease.wait()
        if not room.lease.is_saved:
            return []
        room.rest_seconds = advancing.idle_seconds(room)
        return room.broadcaster.flush(room, self._table.clock(), self.backlog, is_urgent=is_urgent)

    def work_safely(self, room: Room, time_slice: Slice | None = None) -> None:
        """Let a room work, unless its run is being copied. An error in its run stops only that run."""
        if room.checkpoints.taking is not None:
            return
        replay = room.playback.replay
        self._table.budget.admit(room, room.wall)
        try:
            advancing.work(room, time_slice or self._slices.begin())
            if replay is not None and not room.is_loading:
                self._saver.save_position(room, is_needed=False)
                if replay.is_shown:  # Pages fetch the past of each new run, and now there is one.
                    room.number = self._table.take_number()
        except Exception:
            log.exception("A run failed and was stopped.")
            room.end("Something went wrong on the server, so this run was stopped. Start a new run.")

    def check_safely(self, room: Room, time_slice: Slice) -> None:
        """Let a room check its link. If that fails, the run goes on unchecked."""
        try:
            room.work_on_check(time_slice)
        except Exception:
            log.exception("A link couldn't be checked.")
            room.check = None

    def _keep_checkpoint(self, room: Room, *, is_for_undo: bool = False) -> None:
        """Work on a checkpoint for a slice, if one is due. If that fails, the run goes on without it."""

        def place() -> object:
            return id(room.run), room.number, room.commands_count, room.start

        def copying() -> Work[RunCopy | None]:
            if not self._table.budget.admit_copy(room):
                return None
            copy = partial(RunCopy, room.simulated, place=place)
            return (yield from self._slices.cut(self._slices.paused(copy)))

        checkpoints = room.checkpoints
        if checkpoints.taking is None and room.is_loading and room.start.lesson is not None:
            return  # It may still be playing the earlier steps, which a copy would skip.
        try:
            if checkpoints.taking is not None:
                next(checkpoints.taking, None)
            elif is_for_undo:
                checkpoints.prepare_undo(room.run, room.branches, copying)
            else:
                replay = room.playback.replay
                events_ahead = 0 if replay is None else replay.events - room.run.event_count
                checkpoints.keep_up(room.run, room.branches, copying, events_ahead)
        except Exception:
            log.exception("A run couldn't be copied.")

    def prepare_undo(self, room: Room) -> Work[None]:
        """Take a checkpoint before a press in a busy playground, or *Undo* would replay for seconds."""
        if self._shares.rate < UNDO_SHARE_MIN:
            return
        while True:
            with self._table.lock:
                is_own = isinstance(room.run, PlaygroundRun) and room.run.feed is None
                if not is_own or room.is_loading or room.is_over or not self._is_current(room):
                    return
                self._keep_checkpoint(room, is_for_undo=True)
                if room.checkpoints.taking is None:
                    return
            yield


def _is_due(room: Room, wall: float) -> bool:
    """Return whether a room needs a turn. An idle one only changes by a request, which sends the change."""
    if room.is_loading:
        return bool(room.tabs)  # It continues when a tab is open again.
    if room.is_left(wall):
        return room.checkpoints.taking is not None
    return (
        not 0 <= wall - room.wall < room.rest_seconds
        or room.check is not None
        or room.checkpoints.taking is not None
        or any(tab.needs_keyframe for tab in room.tabs.values())
    )


def _events_to_replay(room: Room) -> int:
    """Return how many events a replay has left. If that's unknown, guess as many as it has had."""
    assert room.playback.replay is not None
    return abs(room.playback.replay.events - room.run.event_count)
