"""The server of `pausable.py`, on a clock that only a page's event `pass-time` moves.

Work takes no time on this clock, so a slow machine plays the same runs and sends the same frames."""

from __future__ import annotations

import runpy
import warnings
from dataclasses import dataclass

TICK_SECONDS = 0.25
EVENTS_MAX = 600
"""Time stops passing after this many events, so that heavy traffic doesn't make a test slow."""


@dataclass
class Clock:
    """A wall clock. It starts in the past, because a connection's pings are timed by the real one."""

    seconds: float = 1e9

    def __call__(self) -> float:
        return self.seconds


if __name__ == "__main__":
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    import eventlet

    eventlet.monkey_patch()
    import flask

    from server.hosts.web import app as web
    from server.teaching.rooms.registry import Rooms
    from server.teaching.rooms.room import Room

    clock = Clock()

    def watched(rooms: Rooms) -> list[Room]:
        return [room for room in rooms.table.by_key.values() if room.tabs]

    def pass_time(seconds: float) -> dict[str, bool]:
        """Finish loading rooms, and play them for a while. The answer follows all that this sends."""
        sockets = flask.current_app.extensions["sockets"]
        rooms, deliveries = sockets.rooms, []

        def tick() -> None:
            deliveries.extend(each for batch in rooms.tick() for each in batch)

        def count_events() -> int:
            return sum(room.run.event_count for room in watched(rooms))

        while any(room.is_loading for room in watched(rooms)):
            tick()
        end_seconds, events_max = clock.seconds + seconds, count_events() + EVENTS_MAX
        while clock.seconds < end_seconds and count_events() < events_max:
            clock.seconds += TICK_SECONDS
            tick()
        sockets.deliver(deliveries)  # Only now, or the page's requests would arrive between any two ticks.
        flask.current_app.extensions["hall_sockets"].tick()
        return {"ok": True}

    def listen(app: flask.Flask) -> None:
        sockets = app.extensions["sockets"]
        sockets.rooms.ticker.backlog = lambda connection: 0
        for namespace in ("/", "/hall"):
            sockets.socketio.on_event("pass-time", pass_time, namespace)

    web.Rooms = lambda catalogue, store, _, first_start, **timers: Rooms(
        catalogue, store, clock, first_start=first_start
    )
    web.start_playing = listen
    runpy.run_module("tests.support.browser.pausable", run_name="__main__")
