"""Saves rooms, and catches up after the disk was full.

If a command can't be saved, the whole room is written again once there's space. Without that command,
replaying the later ones would produce a different run.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable
from functools import partial

from server.rooms import resuming
from server.rooms.room import Room
from server.rooms.storage import Storage, StoredRoom, StoreUnusable
from server.run.branches import TimedCommand

log = logging.getLogger(__name__)

RETRY_SECONDS = 1.0
"""How long to wait after a failed write before trying again."""
UNREADABLE = "Your last run couldn't be loaded from the server's disk, so we started a new one."


class RoomSaver:
    """Saves rooms. A failure never makes a command fail."""

    def __init__(self, store: Storage, clock: Callable[[], float]) -> None:
        self.store = store
        self.fault: str | None = None
        """The reason rooms can't be saved at the moment, for the server's administrator."""
        self._clock = clock
        self._failed_at = float("-inf")

    def keep(self, room: Room, action: Callable[[], None]) -> None:
        """Save part of a room. If that fails, the room keeps running and its visitor is told."""
        if room.is_stored:
            room.is_stored = self._try(action)

    def save_whole(self, room: Room) -> None:
        """Save a room with all of its commands, in place of what was stored under its key."""
        self.keep(room, partial(self._write, room))

    def save_command(self, room: Room, accepted: TimedCommand) -> None:
        """Save a room's newest command. With its first one, a stand-in replaces the stored room."""
        if room.is_stand_in:
            room.is_stand_in = False
            self.save_whole(room)
            return
        number = room.branches.shown
        position = len(room.branches.own[number])
        self.keep(room, lambda: self.store.add(room.key, number, position, accepted))

    def save_position(self, room: Room) -> None:
        """Save how far a room has played, and its learner's progress if that has changed."""
        room.noted_at = self._clock()
        if room.replay is None and not room.is_stand_in:  # Otherwise, the store already has the right place.
            save = self.store.note
            if resuming.update_bookmark(room):
                save = self.store.begin
                room.undo.points.clear()  # Undo never takes back progress in a lesson.
            self.keep(room, lambda: save(room.stored()))

    def load(self, key: str) -> tuple[StoredRoom | None, str | None]:
        """Return the saved room, if there is one, and a message for its visitor if it can't be read."""
        try:
            return self.store.load(key), None
        except StoreUnusable as problem:
            log.error("%s", problem)
            self.fault, self._failed_at = problem.reason, self._clock()
            return None, UNREADABLE

    def forget_unseen_since(self, wall: float) -> None:
        """Delete old rooms, and check for a full disk, even if no room is in use."""
        self._try(lambda: self.store.forget_unseen_since(wall))
        self._try(self.store.check)

    def catch_up(self, rooms: Iterable[Room], *, is_last_chance: bool = False) -> None:
        """Save the next room that couldn't be saved earlier. After a failure, wait before trying again.

        On the last chance, before the server stops, save them all."""
        if self.fault is None or (not is_last_chance and self._is_too_early()):
            return
        left = [room for room in rooms if not room.is_stored and room.can_be_stored]
        for room in left if is_last_chance else left[:1]:
            room.is_stored = self._try(partial(self._write, room))
        if all(room.is_stored for room in left) and self._try(self.store.check):
            log.warning("Rooms can be saved again.")
            self.fault = None

    def _write(self, room: Room) -> None:
        self.store.begin(room.stored())

    def _is_too_early(self) -> bool:
        return abs(self._clock() - self._failed_at) < RETRY_SECONDS

    def _try(self, action: Callable[[], object]) -> bool:
        """Run an action on the store. Return whether it succeeded."""
        try:
            action()
        except StoreUnusable as problem:
            if self.fault is None:  # Log it once, not for every click.
                log.error("Rooms keep running but can't be saved: %s", problem)
            self.fault, self._failed_at = problem.reason, self._clock()
            return False
        return True
