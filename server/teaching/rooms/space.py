"""Keeps the stored rooms within their limits, by deleting spare ones, and then by refusing more.

A client without cookies is a new visitor each time, so a limit for each visitor isn't enough. As the store
fills up, it first refuses what few people need, and last what those who are already here need.
"""

from __future__ import annotations

from contextlib import suppress

from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.room import Room
from server.teaching.rooms.storage import ROW_BYTES, Storage, StoreUnusable

ROOM_FULL = "This run has too many commands to save another. Start a new run to continue."
NO_LARGE = (
    "The server is short of space, so it can't save a run this large. Nothing was changed. Start a smaller "
    "run, or try again later."
)
NO_NEW = "This server has no space to save another visitor's run. Try again later."
NO_MORE = "The server has no space to save more. Nothing was changed, and your run is kept. Try again later."


class StoreSpace:
    """The bytes that the store holds: as last measured, plus what this process has added since."""

    def __init__(self, store: Storage) -> None:
        self.used_bytes = 0
        self._spare_bytes = 0
        self._store = store

    def measure(self) -> None:
        """Ask the store, which other workers fill too. If it can't tell, keep the estimate."""
        with suppress(StoreUnusable):
            self.used_bytes, self._spare_bytes = self._store.used_bytes(), self._store.spare_bytes()

    def make_space(self, limits: RoomLimits) -> None:
        """Delete the oldest spare rooms if the store is beyond its first limit. Raises `StoreUnusable`."""
        if self._spare_bytes and self.used_bytes >= limits.large_rooms_until_bytes:
            self._store.forget_spare(self.used_bytes - limits.large_rooms_until_bytes)
            self.measure()

    @property
    def _needed_bytes(self) -> int:
        """The bytes that count towards a refusal. Spare rooms don't, because the next sweep deletes them."""
        return self.used_bytes - self._spare_bytes

    def takes_new_rooms(self, limits: RoomLimits) -> bool:
        """Return whether there's space for a visitor who has no room yet."""
        return self._needed_bytes < limits.new_rooms_until_bytes

    def check_start(self, room: Room, start: Start) -> int:
        """Return how many bytes a room would grow by with another run. Raises `CommandRefused`."""
        return self._check(room, _room_bytes(room), start_bytes(start))

    def check_command(self, room: Room, *texts: str) -> None:
        """Raise `CommandRefused` if there's no space for some commands."""
        before = _room_bytes(room)
        self._check(room, before, before + sum(map(command_bytes, texts)))

    def _check(self, room: Room, before: int, after: int) -> int:
        limits = room.limits
        if after > before:
            if after > limits.room_bytes_max:
                raise CommandRefused(ROOM_FULL)
            if self._needed_bytes >= limits.stored_bytes_max:
                raise CommandRefused(NO_MORE)
            if self._needed_bytes >= limits.large_rooms_until_bytes and after > limits.small_room_bytes:
                raise CommandRefused(NO_LARGE)
        return after - before


def start_bytes(start: Start) -> int:
    """Return roughly what a room without commands takes in the store."""
    return ROW_BYTES + len(ascii(start))  # About as long as its JSON, and quicker to make.


def command_bytes(text: str) -> int:
    """Return the same for a command."""
    return ROW_BYTES + len(text)


def _room_bytes(room: Room) -> int:
    commands = (each for own in room.branches.own.values() for each in own)
    return start_bytes(room.start) + sum(command_bytes(each.text) for each in commands)
