"""All rooms of a server, and the parts that work on them.

The web layer passes in connections and their requests, and sends each returned `Delivery` to its connection.
The wall clock is passed in too, so that tests can play days in milliseconds.

Each part uses only those before it:

    leases        commits changes, and knows whether another worker has taken over
    space         refuses what the store has no space for
    persistence   writes rooms to the store
    shared_runs   records what several rooms play
    loader        creates and restores rooms
    budget        keeps them within the process's memory
    table         holds the rooms in memory, and their connections
    ticker        advances them with the clock
    actions, drags, timelines, presses and past carry out requests, which `dispatcher.py` routes to them
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

from server.observers.captions.explained import Explained
from server.runs.run.start import Start
from server.teaching.rooms.actions import Actions
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.drags import Drags
from server.teaching.rooms.first_runs import new_playground
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.loader import RoomLoader
from server.teaching.rooms.past import Past
from server.teaching.rooms.persistence import RoomSaver
from server.teaching.rooms.presses import Presses
from server.teaching.rooms.replayer import Replayer
from server.teaching.rooms.shares import Shares
from server.teaching.rooms.slices import Slices
from server.teaching.rooms.storage import Storage
from server.teaching.rooms.table import RoomTable
from server.teaching.rooms.ticker import Ticker
from server.teaching.rooms.timelines import Timelines


class Rooms:
    """All rooms, by the key that a visitor's cookie stands for."""

    def __init__(
        self,
        catalogue: Catalogue,
        store: Storage,
        clock: Callable[[], float],
        limits: RoomLimits | None = None,
        first_start: Start | None = None,
        timer: Callable[[], float] | None = None,
        work_timer: Callable[[], float] | None = None,
    ) -> None:
        limits = limits or RoomLimits()
        self.catalogue = catalogue
        self.store = store
        self.slices = Slices(timer or clock, limits.slice_seconds)
        self.shares = Shares(timer or clock, work_timer)
        self.saver = RoomSaver(store, clock)
        self.leases = self.saver.leases
        self.loader = RoomLoader(
            catalogue, self.saver, limits, new_playground(first_start or Start()), clock(), self.slices
        )
        self.table = RoomTable(self.loader, self.saver, clock)
        self.ticker = Ticker(self.table, self.saver, self.slices, self.shares)
        self.shared = self.loader.shared
        self._clock = clock

        table, ticker, saver, slices = self.table, self.ticker, self.saver, self.slices
        replayer = Replayer(catalogue, slices)
        self.actions = Actions(table, ticker, saver, catalogue, slices, self.shared)
        self.drags = Drags(table, replayer, slices)
        self.timelines = Timelines(table, ticker, saver, replayer, self.actions, self.drags)
        self.presses = Presses(table, ticker, saver, slices, replayer, self.actions, self.timelines)
        self.past = Past(table, replayer, slices, self.actions.own)

    @property
    def limits(self) -> RoomLimits:
        """The limits of the server, and of the rooms that it opens from now on."""
        return self.loader.limits

    @limits.setter
    def limits(self, limits: RoomLimits) -> None:
        self.loader.limits = limits

    def open(self, key: str, connection: str, first_start: Start | None = None) -> list[Delivery]:
        """Connect a tab to its visitor's room, creating or restoring the room if needed.

        Raises `CommandRefused` if the server or the room is full, or the store fails."""
        with self.table.lock:
            room = self.table.connect(key, connection, first_start)
            if first_start is None:  # Pages with a run of their own tell a story, so they're always slow.
                room.playback.explained = room.playback.explained or Explained()
            if room.is_loading:
                self.ticker.work_safely(room)  # This is enough to restore a short run.
            return self.table.take_closed() + self.ticker.flush(room, is_urgent=False)

    def tick(self) -> Iterator[list[Delivery]]:
        """Close the rooms that are lost, and advance the others. Yields after each slice of work."""
        with self.table.lock:
            self.leases.watch()
            closed = self.table.take_closed()
        if closed:
            yield closed
        self.shares.end()  # No visitor pays for what all of them share.
        for _ in range(math.ceil(self.limits.shared_seconds_per_tick / self.limits.slice_seconds)):
            with self.table.lock:
                if not self.shared.work():
                    break
            yield []
        yield from self.ticker.tick()

    @contextmanager
    def locked(self) -> Iterator[float]:
        """Hold exclusive access to the rooms, except while waiting for the store. Yields the wall time."""
        with self.table.lock:
            yield self._clock()

    def wall(self) -> float:
        """Return the wall time in seconds."""
        return self._clock()

    def save(self) -> bool:
        """Save where every room is, and return whether that worked. Call this before the server stops."""
        with self.table.lock:
            leases = [room.lease for room in self.table.by_key.values()]
            for room in self.table.by_key.values():
                self.saver.save_position(room)
                room.lease.send()
            for lease in leases:
                with suppress(Interrupted):  # Its commands are stored already, or it has moved.
                    lease.wait()
            return self.leases.fault is None

    def count(self) -> int:
        """Return the number of rooms in memory."""
        return len(self.table.by_key)

    def health(self) -> dict[str, Any]:
        """Return the server's health for its administrator. `ok` is false while rooms can't be saved."""
        fault = self.leases.fault
        if fault is None:
            return {"ok": True, "rooms": self.count()}
        says = f"Rooms can't be saved: {fault.rstrip('.')}."
        return {"ok": False, "rooms": self.count(), "error": {"says": says}}
