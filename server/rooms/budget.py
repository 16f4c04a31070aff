"""Keeps the rooms of one process within its budget of memory.

Traffic reserves a little at a time while it plays. As memory fills up, unused rooms are unloaded, and runs
let go of an old event for each new one. Traffic that still needs more has to wait. The last tenth is left for
visitors who arrive or return, and for copying runs.
"""

from __future__ import annotations

from collections.abc import Callable

from server.rooms import memory
from server.rooms.loader import RoomLoader
from server.rooms.room import Room

TIGHT_SHARE = 0.85
"""The part of the budget beyond which runs keep no more events, so that steady traffic never has to wait."""
GROWTH_SHARE = 0.9
"""The part that traffic can grow into."""
REPLAY_SHARE = 0.95
"""The same for a replay, whose visitor can't even stop the traffic until it's done."""
GARBAGE_SHARE = 0.05
"""The part that's worth the pause of a full collection while memory is tight."""
GROWTH_BYTES = 2_000_000
"""How much traffic reserves at a time."""


class MemoryBudget:
    """Decides which rooms can grow, and which are unloaded. Callers hold the table's lock."""

    def __init__(self, rooms: dict[str, Room], loader: RoomLoader, evict: Callable[[Room], None]) -> None:
        self.used_bytes = memory.PROGRAM_BYTES
        """As last estimated, with what rooms have reserved."""
        self.heap_bytes: Callable[[], int] = lambda: 0
        """Measures the process. `serve` sets this, because its rooms have the process to themselves."""
        self._rooms, self._loader, self._evict = rooms, loader, evict
        self._is_tight = False
        self._uncounted_bytes = 0
        """Memory that the estimates miss, such as the clusters of finished runs."""
        self._lasting_bytes = 0
        """The part of that which the last full collection didn't free."""

    def review(self, wall: float) -> None:
        """Take back what rooms no longer need, unload unused ones if necessary, and let waiting ones play."""
        self._measure(wall)
        self._make_space(0, wall, GROWTH_SHARE)
        self._is_tight = self.used_bytes - self._spare_bytes(wall) > TIGHT_SHARE * self._bytes_max
        for room in list(self._rooms.values()):
            if room.is_waiting and room.tabs:
                self._reserve(room, wall)
            if self._is_tight:
                room.events_kept = min(room.events_kept, max(memory.EVENTS_MIN, memory.kept_events(room)))
            else:
                room.events_kept = room.limits.events_kept

    def admit(self, room: Room, wall: float) -> None:
        """Reserve memory for a room that's about to play traffic, or else make it wait."""
        if room.reserved_bytes or not _plays_traffic(room):
            room.is_waiting = False
        elif not room.is_waiting:  # Otherwise `review` tries again.
            self._reserve(room, wall)

    def admit_copy(self, room: Room) -> bool:
        """Count the memory that taking a checkpoint of a room needs. Return False if there isn't enough."""
        wanted_bytes = memory.state_bytes(room)
        if self.used_bytes + wanted_bytes > self._bytes_max:
            return False
        self.used_bytes += wanted_bytes
        return True

    def claim_collection(self) -> bool:
        """Return True, once, if rooms are short of memory that a full collection would probably free."""
        if (
            not self._is_tight
            or self._uncounted_bytes - self._lasting_bytes < GARBAGE_SHARE * self._bytes_max
        ):
            return False
        self._lasting_bytes = self._uncounted_bytes
        return True

    def unload(self, room: Room) -> None:
        """Unload a room, and count what that frees. Its checkpoints may stay in the loader's cache."""
        self.used_bytes -= _counted_bytes(room) + self._loader.cached_bytes
        self._evict(room)
        self.used_bytes += self._loader.cached_bytes

    @property
    def _bytes_max(self) -> int:
        return self._loader.limits.memory_bytes_max

    def _measure(self, wall: float) -> None:
        """Add up the estimates again, hold them against the heap, and end the reservations that are over."""
        rooms = self._rooms.values()
        caches = self._loader.shared.size_bytes + self._loader.cached_bytes
        measured = self.heap_bytes() + caches + sum(map(memory.buffer_bytes, rooms))
        estimated, reserved = memory.PROGRAM_BYTES + caches, 0
        for room in rooms:
            room.size_bytes = memory.size_bytes(room)
            room.reserved_bytes = min(room.reserved_bytes, room.size_bytes + GROWTH_BYTES)
            is_outgrown = room.size_bytes > room.reserved_bytes or measured > self._bytes_max
            if is_outgrown or _is_unused(room, wall) or not _plays_traffic(room):
                room.reserved_bytes = 0  # If it needs another, it asks in its next turn.
            estimated += room.size_bytes + (memory.state_bytes(room) if room.checkpoints.taking else 0)
            reserved += _counted_bytes(room) - room.size_bytes
        self._uncounted_bytes = max(0, measured - estimated)
        self._lasting_bytes = min(self._lasting_bytes, self._uncounted_bytes)
        self.used_bytes = estimated + self._uncounted_bytes + reserved

    def _reserve(self, room: Room, wall: float) -> None:
        share = GROWTH_SHARE if room.replay is None else REPLAY_SHARE
        size_bytes = memory.size_bytes(room)
        wanted_bytes = max(0, size_bytes - room.size_bytes) + GROWTH_BYTES
        room.is_waiting = _is_unused(room, wall) or not self._make_space(wanted_bytes, wall, share)
        if not room.is_waiting:
            self.used_bytes += wanted_bytes
            room.reserved_bytes = size_bytes + GROWTH_BYTES

    def _make_space(self, wanted_bytes: int, wall: float, share: float) -> bool:
        """Unload unused rooms until this much fits into a share of the budget. Return False if it can't."""
        allowed_bytes = share * self._bytes_max - wanted_bytes
        if self.used_bytes <= allowed_bytes:
            return True
        if wanted_bytes and self.used_bytes - self._spare_bytes(wall) > allowed_bytes:
            return False  # Nobody is unloaded in vain.
        unused = [room for room in self._rooms.values() if _is_unused(room, wall)]
        for room in sorted(unused, key=lambda room: (bool(room.tabs), room.seen_at, room.touched_at)):
            if self.used_bytes > allowed_bytes:
                self.unload(room)
        while self.used_bytes > allowed_bytes and self._loader.cached_bytes:
            self.used_bytes -= self._loader.drop_cached_run()
        return self.used_bytes <= allowed_bytes

    def _spare_bytes(self, wall: float) -> int:
        """Return how much could be freed without anybody noticing."""
        unused = (room for room in self._rooms.values() if _is_unused(room, wall))
        return self._loader.cached_bytes + sum(map(_counted_bytes, unused))


def _counted_bytes(room: Room) -> int:
    return max(room.size_bytes, room.reserved_bytes)


def _plays_traffic(room: Room) -> bool:
    """Return whether a room is playing traffic, or replaying more of it than every room can keep."""
    is_long_replay = room.replay is not None and room.run.event_count > memory.EVENTS_MIN
    return (room.playing or is_long_replay) and memory.has_traffic(room)


def _is_unused(room: Room, wall: float) -> bool:
    """Return whether a room's visitor has left, or hasn't touched its page for so long that it's paused."""
    is_untouched = wall - room.touched_at >= room.limits.untouched_pause_seconds
    return room.is_left(wall) or (is_untouched and not room.playing)
