"""Keeps the rooms of one process within its budget of memory.

Traffic reserves a little at a time while it plays. As memory fills up, unused rooms are unloaded, and runs
let go of an old event for each new one. Traffic that still needs more has to wait. Light rooms wait last, and
a heavy one is unloaded before they have to. Requests that need a second run take turns.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from server.teaching.rooms import memory
from server.teaching.rooms.loader import RoomLoader
from server.teaching.rooms.rate_limit import Queue
from server.teaching.rooms.room import Room
from server.teaching.rooms.shares import visitor_of

TIGHT_SHARE = 0.85
"""The part of the budget beyond which runs keep no more events, so that steady traffic never has to wait."""
GROWTH_SHARE = 0.9
"""The part that traffic can grow into."""
LIGHT_SHARE = 0.95
"""The same for a light room, and for a replay, whose visitor can't even stop the traffic until it's done."""
SECOND_RUN_SHARE = 0.05
"""The part that's always left for a second run. If the largest room needs more, traffic waits sooner."""
GARBAGE_SHARE = 0.05
"""The part that's worth the pause of a full collection while memory is tight."""
GROWTH_BYTES = 2_000_000
"""How much traffic reserves at a time."""
LIGHT_BYTES_MAX = 10_000_000
HEAVY_PER_SECOND = 500
"""A light room takes at most `LIGHT_BYTES_MAX`, and its clients send fewer requests than this."""
SETTLE_SECONDS, SETTLE_TRIES = 0.1, 50
"""How a turn waits for the memory of the previous one to be freed."""
EVICTED = (
    "This page was disconnected because the server is full and you hadn't used the page for a while. Your "
    "run is saved. Reload the page to continue."
)
TOO_HEAVY = (
    "This page was disconnected because the server is full and your traffic took the most memory. Your run "
    "is saved. Reload the page to continue."
)


class MemoryBudget:
    """Decides which rooms can grow, and which are unloaded. Callers hold the table's lock."""

    def __init__(
        self, rooms: dict[str, Room], loader: RoomLoader, evict: Callable[[Room, str], None]
    ) -> None:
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
        self._second_runs_bytes = 0
        """The memory that requests in progress may take. It soon comes back, so `used_bytes` omits it."""
        self._turns = Queue(1)
        self._unsettled_reviews = 0
        """How many more reviews may still see what the last turn has let go of, which is freed in slices."""

    def review(self, wall: float) -> None:
        """Take back what rooms no longer need, unload unused ones if necessary, and let waiting ones play."""
        self._measure(wall)
        self._unsettled_reviews = max(0, self._unsettled_reviews - 1)
        self._make_space(0, wall, GROWTH_SHARE)
        self._is_tight = self.used_bytes - self._spare_bytes(wall) > TIGHT_SHARE * self._bytes_max
        for room in list(self._rooms.values()):
            if room.playback.awaits_memory and room.tabs:
                self._reserve(room, wall)
            if self._is_tight:
                room.events_kept = min(room.events_kept, max(memory.EVENTS_MIN, memory.kept_events(room)))
            else:
                room.events_kept = room.limits.events_kept

    def admit(self, room: Room, wall: float) -> None:
        """Reserve memory for a room that's about to play traffic, or else make it wait."""
        if room.reserved_bytes or not _plays_traffic(room):
            room.playback.awaits_memory = False
        elif not room.playback.awaits_memory:  # Otherwise `review` tries again.
            self._reserve(room, wall)

    def admit_copy(self, room: Room) -> bool:
        """Count the memory that taking a checkpoint of a room needs. Return False if there isn't enough."""
        wanted_bytes = memory.state_bytes(room)
        if self.used_bytes + wanted_bytes > self._bytes_max:
            return False
        self.used_bytes += wanted_bytes
        return True

    @contextmanager
    def second_run(
        self, visitor: object, patience: float, sleep: Callable[[float], object]
    ) -> Iterator[bool]:
        """Hold the memory for a second copy of a visitor's largest run. Callers don't hold the lock.

        If it's large and doesn't fit, wait up to `patience` seconds for a turn. Yields whether one came."""
        own = [room for room in list(self._rooms.values()) if visitor_of(room.key) == visitor]
        run_bytes = max(map(memory.second_run_bytes, own), default=0)
        wanted_bytes = 2 * run_bytes  # An answer, such as the run's history, can take as much again.
        free_bytes = GROWTH_SHARE * self._bytes_max - self.used_bytes - self._second_runs_bytes
        needs_turn = run_bytes > LIGHT_BYTES_MAX and wanted_bytes > free_bytes
        with (self._turns if needs_turn else Queue(1)).place(patience) as is_next:
            for _ in range(SETTLE_TRIES if needs_turn and is_next else 0):
                if self._unsettled_reviews or self._is_collection_due:
                    sleep(SETTLE_SECONDS)
            self._second_runs_bytes += wanted_bytes
            try:
                yield is_next
            finally:
                self._second_runs_bytes -= wanted_bytes
                if needs_turn:
                    self._unsettled_reviews = 2

    def claim_collection(self) -> bool:
        """Return True, once, if rooms are short of memory that a full collection would probably free."""
        if self._unsettled_reviews or not self._is_collection_due:
            return False
        self._lasting_bytes = self._uncounted_bytes
        return True

    def make_light_space(self, wanted_bytes: int, wall: float, share: float) -> bool:
        """Make this much fit into a share of the budget, if need be by unloading the largest heavy rooms.

        Return False if it can't. Garbage doesn't count, because it will be collected before it matters."""
        while not self._make_space(wanted_bytes - self._garbage_bytes, wall, share):
            heavy = [room for room in self._rooms.values() if _gives_way(room)]
            if not heavy:
                return False
            self.unload(max(heavy, key=lambda room: room.size_bytes), TOO_HEAVY)
            while self._loader.cached_bytes:  # From a checkpoint, it would take its memory back at once.
                self.used_bytes -= self._loader.drop_cached_run()
        return True

    def unload(self, room: Room, says: str = EVICTED) -> None:
        """Unload a room, and count what that frees. Its checkpoints may stay in the loader's cache."""
        self.used_bytes -= _counted_bytes(room) + self._loader.cached_bytes
        self._evict(room, says)
        self.used_bytes += self._loader.cached_bytes

    @property
    def _bytes_max(self) -> int:
        return self._loader.limits.memory_bytes_max

    @property
    def _garbage_bytes(self) -> int:
        return self._uncounted_bytes - self._lasting_bytes

    @property
    def _is_collection_due(self) -> bool:
        return self._is_tight and self._garbage_bytes >= GARBAGE_SHARE * self._bytes_max

    def _measure(self, wall: float) -> None:
        """Add up the estimates again, hold them against the heap, and end the reservations that are over."""
        rooms = self._rooms.values()
        caches = self._loader.shared.size_bytes + self._loader.cached_bytes
        measured = self.heap_bytes() + caches + sum(map(memory.buffer_bytes, rooms)) - self._second_runs_bytes
        estimated, reserved = memory.PROGRAM_BYTES + caches, 0
        for room in rooms:
            room.size_bytes = memory.size_bytes(room)
            room.reserved_bytes = min(room.reserved_bytes, room.size_bytes + GROWTH_BYTES)
            is_outgrown = room.size_bytes > room.reserved_bytes or measured > self._bytes_max
            if is_outgrown or _is_unused(room, wall) or not _plays_traffic(room):
                room.reserved_bytes = 0  # If it needs another, it asks in its next turn.
            estimated += room.size_bytes + (memory.state_bytes(room) if room.checkpoints.taking else 0)
            reserved += _counted_bytes(room) - room.size_bytes
        largest = max(map(memory.second_run_bytes, rooms), default=0)
        reserved += max(0, largest - int(SECOND_RUN_SHARE * self._bytes_max))
        self._uncounted_bytes = max(0, measured - estimated)
        self._lasting_bytes = min(self._lasting_bytes, self._uncounted_bytes)
        self.used_bytes = estimated + self._uncounted_bytes + reserved

    def _reserve(self, room: Room, wall: float) -> None:
        size_bytes = memory.size_bytes(room)
        wanted_bytes = max(0, size_bytes - room.size_bytes) + GROWTH_BYTES
        if _is_unused(room, wall):
            has_space = False
        elif size_bytes <= LIGHT_BYTES_MAX and memory.requests_per_second(room) < HEAVY_PER_SECOND:
            has_space = self.make_light_space(wanted_bytes, wall, LIGHT_SHARE)
        else:
            share = LIGHT_SHARE if room.is_loading else GROWTH_SHARE
            has_space = self._make_space(wanted_bytes + self._second_runs_bytes, wall, share)
        room.playback.awaits_memory = not has_space
        if has_space:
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


def _gives_way(room: Room) -> bool:
    """Return whether a room is unloaded for a light one. Light traffic that has only played long isn't."""
    is_heavy = room.playback.awaits_memory or memory.requests_per_second(room) >= HEAVY_PER_SECOND
    return is_heavy and room.size_bytes > LIGHT_BYTES_MAX


def _plays_traffic(room: Room) -> bool:
    """Return whether a room is playing traffic, or replaying more of it than every room can keep."""
    is_long_replay = room.is_loading and room.run.event_count > memory.EVENTS_MIN
    return (room.playback.playing or is_long_replay) and memory.has_traffic(room)


def _is_unused(room: Room, wall: float) -> bool:
    """Return whether a room's visitor has left, or hasn't touched its page for so long that it's paused."""
    is_untouched = wall - room.touched_at >= room.limits.untouched_pause_seconds
    return room.is_left(wall) or (is_untouched and not room.playback.playing)
