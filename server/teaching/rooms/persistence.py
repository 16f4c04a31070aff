"""Saves and loads rooms. `leases.py` says how a change gets to the store, and what happens if it doesn't."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from server.runs.run.branches import TimedCommand
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import resuming
from server.teaching.rooms.leases import Lease, Leases
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.room import Room
from server.teaching.rooms.space import NO_NEW, StoreSpace, command_bytes
from server.teaching.rooms.storage import Storage, StoredRoom


class RoomSaver:
    """Queues the changes of rooms. `Ticker.flush` waits for them before a request is answered."""

    def __init__(self, store: Storage, clock: Callable[[], float]) -> None:
        self.store = store
        self.leases = Leases(store, clock)
        self.space = StoreSpace(store)
        self._clock = clock

    def save_whole(self, room: Room) -> None:
        """Save a room with all of its commands, in place of what was stored under its key."""
        room.is_stand_in = False
        room.lease.add(self.store.whole_change(room.stored()))

    def save_commands(self, room: Room, accepted: Sequence[TimedCommand]) -> None:
        """Save a room's newest commands together. With its first one, a stand-in replaces the stored room."""
        self.space.used_bytes += sum(command_bytes(each.text) for each in accepted)
        if room.is_stand_in and accepted:
            self.save_whole(room)
            return
        number = room.branches.shown
        for position, each in enumerate(accepted, len(room.branches.own[number]) - len(accepted) + 1):
            room.lease.add(self.store.command_change(room.key, number, position, each))

    def save_position(self, room: Room, *, is_needed: bool = True) -> None:
        """Save how far a room has played, and its learner's progress if that has changed."""
        room.noted_at = self._clock()
        if room.is_stand_in:
            return
        # During a replay, the room's branch still has the place that it's going to.
        if not room.is_loading and resuming.update_bookmark(room):
            self.save_whole(room)
            room.undo.points.clear()  # Undo never takes back progress in a lesson.
        else:
            room.lease.add(self.store.position_change(room.stored()), is_needed=is_needed)

    def note_position(self, room: Room) -> None:
        """Save a room's position when no request has changed it. Nothing waits for that."""
        self.save_position(room, is_needed=False)
        room.lease.send()

    def claim(self, key: str, limits: RoomLimits) -> tuple[Lease, StoredRoom | None]:
        """Take a room over, and return it if it's stored. Releases the lock. Raises `CommandRefused`."""
        is_full = not self.space.takes_new_rooms(limits)
        if is_full and self.leases.call(lambda: self.store.load(key)) is None:  # A claim takes space, too.
            raise CommandRefused(NO_NEW)
        return self.leases.claim(key), self.leases.call(lambda: self.store.load(key))

    def forget_unseen_since(self, wall: float, limits: RoomLimits) -> None:
        """Delete old rooms and measure what's left, in the background."""

        def tidy() -> None:
            self.store.forget_unseen_since(wall, self._clock() - limits.played_forgotten_seconds)
            self.space.measure()
            self.space.make_space(limits)

        self.leases.call_in_background(tidy)
