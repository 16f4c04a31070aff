"""Keeps the rooms of one process within its budget of memory.

As memory fills up, unused rooms are unloaded first. If the active ones alone fill it, new traffic waits, and
rooms without traffic let go of an old event for each new one. The last tenth is left for new visitors.
"""

from __future__ import annotations

from collections.abc import Callable

from server.rooms import memory
from server.rooms.loader import RoomLoader
from server.rooms.room import Room

GROWTH_SHARE = 0.9
"""The part of the budget that rooms can grow into."""


class MemoryBudget:
    """Decides which rooms can grow, and which are unloaded. Callers hold the table's lock."""

    def __init__(self, rooms: dict[str, Room], loader: RoomLoader, evict: Callable[[Room], None]) -> None:
        self.used_bytes = memory.PROGRAM_BYTES
        """As last estimated, with what rooms have reserved."""
        self._rooms, self._loader, self._evict = rooms, loader, evict

    def measure(self) -> None:
        """Add up the estimates again."""
        caches = self._loader.shared.size_bytes + self._loader.cached_bytes
        for room in self._rooms.values():
            room.size_bytes = memory.size_bytes(room)
        self.used_bytes = memory.PROGRAM_BYTES + caches + sum(map(_counted_bytes, self._rooms.values()))

    def review(self, wall: float) -> None:
        """Take back what rooms no longer need, unload unused ones if necessary, and let waiting ones play."""
        for room in self._rooms.values():
            # A room that has outgrown its reservation asks for a larger one in its next turn.
            if room.reserved_bytes and (
                room.size_bytes > room.reserved_bytes
                or _is_unused(room, wall)
                or not memory.has_traffic(room)
            ):
                room.reserved_bytes = 0
        self.measure()
        is_full = not self._make_space(0, wall)
        for room in list(self._rooms.values()):
            if room.is_waiting and room.tabs:
                self._reserve(room, wall)
            is_capped = is_full and not room.reserved_bytes
            kept = min(room.events_kept, memory.kept_events(room))
            room.events_kept = kept if is_capped else room.limits.events_kept

    def admit(self, room: Room, wall: float) -> None:
        """Reserve memory for a room that's about to play traffic, or else make it wait."""
        if room.reserved_bytes or not room.playing or not memory.has_traffic(room):
            room.is_waiting = False
        elif not room.is_waiting:  # Otherwise `review` tries again.
            self._reserve(room, wall)

    def _reserve(self, room: Room, wall: float) -> None:
        wanted_bytes = memory.traffic_bytes(room)
        room.is_waiting = _is_unused(room, wall) or not self._make_space(wanted_bytes - room.size_bytes, wall)
        if not room.is_waiting:
            self.used_bytes += wanted_bytes - room.size_bytes
            room.reserved_bytes, room.events_kept = wanted_bytes, room.limits.events_kept

    def _make_space(self, wanted_bytes: int, wall: float) -> bool:
        """Unload unused rooms until there's this much space. Return False if there can't be."""
        allowed_bytes = GROWTH_SHARE * self._loader.limits.memory_bytes_max - wanted_bytes
        if self.used_bytes <= allowed_bytes:
            return True
        unused = [room for room in self._rooms.values() if _is_unused(room, wall)]
        spare_bytes = self._loader.cached_bytes + sum(map(_counted_bytes, unused))
        if wanted_bytes and self.used_bytes - spare_bytes > allowed_bytes:
            return False  # Nobody is unloaded in vain.
        for room in sorted(unused, key=lambda room: (bool(room.tabs), room.seen_at, room.touched_at)):
            if self.used_bytes > allowed_bytes:
                self.unload(room)
        while self.used_bytes > allowed_bytes and self._loader.cached_bytes:
            self.used_bytes -= self._loader.drop_cached_run()
        return self.used_bytes <= allowed_bytes

    def unload(self, room: Room) -> None:
        """Unload a room, and count what that frees. Its checkpoints may stay in the loader's cache."""
        self.used_bytes -= _counted_bytes(room) + self._loader.cached_bytes
        self._evict(room)
        self.used_bytes += self._loader.cached_bytes


def _counted_bytes(room: Room) -> int:
    return max(room.size_bytes, room.reserved_bytes)


def _is_unused(room: Room, wall: float) -> bool:
    """Return whether a room's visitor has left, or hasn't touched its page for so long that it's paused."""
    is_untouched = wall - room.touched_at >= room.limits.untouched_pause_seconds
    return room.is_left(wall) or (is_untouched and not room.playing)
