"""The rooms in memory and the tabs that watch them. Unused rooms stand still, and are later unloaded."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress

from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.broadcast import Delivery, Tab
from server.teaching.rooms.budget import EVICTED, MemoryBudget
from server.teaching.rooms.leases import Interrupted, Lease
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.loader import RoomLoader
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.rate_limit import Bucket
from server.teaching.rooms.room import Room

SWEEP_SECONDS = 60.0
"""How often to look for unused rooms."""
REVIEW_SECONDS = 1.0
"""How often to check the rooms' memory."""
UNTOUCHED = "Paused, because nobody has used this page for a while. Press Play to continue."
INTERRUPTED = "room.interrupted"
"""The event that tells a page why its connection is closed, and that it should come back."""
SUPERSEDED = "Another run has started in the meantime. Try again."


def room_to_evict(rooms: Iterable[Room], wall: float) -> Room | None:
    """Return the room to unload when the server is full, or None if all are in use.

    The order is: rooms without a tab, rooms without a command, the least recently used."""

    def is_idle(room: Room) -> bool:
        limits = room.limits
        seconds = limits.place_seconds if room.has_commands else limits.fresh_place_seconds
        return not room.tabs or wall - room.touched_at >= seconds

    return min(
        filter(is_idle, rooms),
        key=lambda room: (bool(room.tabs), room.has_commands, room.touched_at),
        default=None,
    )


class RoomTable:
    """Finds a room by its key or by a connection. Callers hold `lock`, except where a method takes it."""

    def __init__(self, loader: RoomLoader, saver: RoomSaver, clock: Callable[[], float]) -> None:
        self.loader = loader
        self.clock = clock
        self.take_number = loader.take_number
        self.lock = saver.leases.lock
        """Needed when requests and ticks run in separate threads. Nobody holds it while they wait."""
        self.by_key: dict[str, Room] = {}
        self.by_connection: dict[str, Room] = {}
        self.budget = MemoryBudget(self.by_key, loader, self._unload)
        self._saver = saver
        self._closed: list[Delivery] = []
        self._swept_at = self._reviewed_at = float("-inf")

    @property
    def limits(self) -> RoomLimits:
        """The limits that new rooms get."""
        return self.loader.limits

    # --- connections ---

    def connect(self, key: str, connection: str, first_start: Start | None) -> Room:
        """Add a tab to a room, which is loaded if needed. Releases the lock. Raises `CommandRefused`."""
        if key in self.by_key:
            self.by_key[key].lease.confirm()  # Another worker may have had it in the meantime.
        while (room := self.by_key.get(key)) is None or room.lease.problem is not None:
            self._saver.leases.open_once(key, lambda: self._load(key, first_start))
        wall = self.clock()
        if len(room.tabs) >= self.limits.connections_max:
            raise CommandRefused(
                f"You already have {self.limits.connections_max} tabs open, which is the limit. Close "
                "one and reload this page."
            )
        if room.is_left(wall):
            room.wall, room.playback.awaits_memory = wall, False  # It goes on from where its clock stopped.
        room.tabs[connection] = Tab(connection, Bucket(self.limits.requests_burst, wall))
        room.seen_at = room.touched_at = wall
        self.by_connection[connection] = room
        return room

    def disconnect(self, connection: str) -> None:
        """Disconnect a tab. Its room keeps running for a few seconds."""
        with self.lock:
            room = self.by_connection.pop(connection, None)
            if room is not None:
                del room.tabs[connection]
                room.seen_at = self.clock()
                self._saver.note_position(room)

    def take_closed(self) -> list[Delivery]:
        """Return the messages for tabs whose rooms were unloaded, once. Drops the rooms that are lost."""
        for room in [room for room in self.by_key.values() if room.lease.problem is not None]:
            if not room.lease.waiters:  # Their answers go first.
                self._drop(room)
        closed, self._closed = self._closed, []
        return closed

    # --- finding a room ---

    def room_for(self, connection: str, *, is_touch: bool = True) -> Room:
        """Return the connection's room. The call counts towards its rate limit.

        `is_touch` marks the room as in use. Raises `CommandRefused` if it's gone or the limit is reached."""
        with self.lock:
            room = self.by_connection.get(connection)
            if room is None:
                raise CommandRefused("This page is no longer connected to its run. Reload the page.")
            room.lease.check()
            wall = self.clock()
            room.tabs[connection].spend(wall, self.limits)
            if is_touch:
                room.touched_at = wall
            return room

    def is_open_here(self, key: str) -> bool:
        """Return whether a room has a tab on this worker and hasn't moved. Asks the store."""
        with self.lock:
            room = self.by_key.get(key)
            if room is None or not room.tabs:
                return False
            with suppress(Interrupted):
                return room.lease.confirm()
            return True  # Its visitor can still download it while the store is down.

    def look(self, key: str) -> Room:
        """Return a room. Raises `CommandRefused` if it isn't open in any tab or is still loading."""
        with self.lock:
            room = self.by_key.get(key)
            if room is None or not room.tabs:
                raise CommandRefused("This run isn't open in any tab. Open the playground first.")
            room.lease.check()
            room.check_loaded()
            return room

    def find(self, key: str) -> Room | None:
        """Return a room, or None if it isn't in memory. Raises `StillLoading`."""
        room = self.by_key.get(key)
        if room is None or room.lease.problem is not None:
            return None
        room.check_loaded()
        return room

    def check_unchanged(self, room: Room, number: int) -> None:
        """Raise `CommandRefused` unless the room still shows the run with this number."""
        if self.by_key.get(room.key) is room:
            room.lease.check()
        if self.by_key.get(room.key) is not room or room.number != number:
            raise CommandRefused(SUPERSEDED)

    # --- loading and unloading ---

    def replace(self, old: Room, room: Room) -> None:
        """Put a room in the place of another one, with the same tabs and speed."""
        room.number = room.asked = self.take_number()
        room.playback.carry_over(old.playback)
        room.size_bytes, room.reserved_bytes = old.size_bytes, old.reserved_bytes
        room.tabs, room.refusals, room.lease, old.lease = old.tabs, old.refusals, old.lease, Lease()
        for tab in room.tabs.values():
            tab.start_anew()
            self.by_connection[tab.connection] = room
        self.by_key[room.key] = room
        self._saver.save_whole(room)
        old.close()

    def _load(self, key: str, first_start: Start | None) -> None:
        lease, stored = self._saver.claim(key, self.limits)
        if key in self.by_key:
            self._drop(self.by_key[key])
        wall = self.clock()
        self._make_space(wall)
        self.by_key[key] = self.loader.load(lease, stored, wall, first_start)
        lease.wait()

    def _make_space(self, wall: float) -> None:
        """Unload the least used rooms until another one fits. Raises `CommandRefused` if all are in use."""
        while len(self.by_key) >= self.limits.rooms_max or not self.budget.make_light_space(0, wall, 1.0):
            if (room := room_to_evict(self.by_key.values(), wall)) is None:
                raise CommandRefused(
                    f"This server is full: all {len(self.by_key):,} rooms are in use. Try again later."
                )
            self.budget.unload(room)

    def sweep(self, wall: float) -> None:
        """Pause rooms that nobody is using, unload those without a tab, and delete the oldest."""
        if abs(wall - self._reviewed_at) >= REVIEW_SECONDS:
            self._reviewed_at = wall
            self.budget.review(wall)
        if abs(wall - self._swept_at) < SWEEP_SECONDS:
            return
        self._swept_at = wall
        for room in list(self.by_key.values()):
            if room.tabs:
                room.seen_at = wall
                if room.playback.playing and wall - room.touched_at >= self.limits.untouched_pause_seconds:
                    room.playback.pause(room.run)
                    room.notice = UNTOUCHED
                if wall - room.noted_at >= SWEEP_SECONDS or room.notice == UNTOUCHED:
                    self._saver.note_position(room)  # It's in use, so it mustn't expire.
            elif wall - room.seen_at >= self.limits.idle_unload_seconds:
                self._unload(room)
        self.loader.forget_unseen_since(wall - self.limits.forgotten_seconds)

    def _unload(self, room: Room, says: str = EVICTED) -> None:
        """Remove a room from memory. It's restored from the store when its visitor returns."""
        for connection in room.tabs:
            del self.by_connection[connection]
            self._closed.append(Delivery(connection, "room.closed", {"says": says}))
        room.tabs.clear()  # This ends the replays that it has asked for.
        self._saver.note_position(room)
        del self.by_key[room.key]
        self.loader.cache_run(room)
        room.lease = Lease()
        room.close()

    def _drop(self, room: Room) -> None:
        """Forget a room whose lease is lost, and send its pages to get the stored one."""
        assert room.lease.problem is not None
        for connection in room.tabs:
            del self.by_connection[connection]
            self._closed.append(Delivery(connection, INTERRUPTED, room.lease.problem.status))
        room.tabs.clear()
        room.close()
        del self.by_key[room.key]
