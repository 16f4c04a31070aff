"""The routes for the server's administrator: `/healthz` and `/metrics`. Each describes one process."""

from __future__ import annotations

from typing import Any, cast

import flask
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from server.hosts.web.sockets import Sockets
from server.hosts.web.stores.database import damaged
from server.hosts.web.stores.store import Store
from server.teaching.lectures.halls import Halls

LATE_SECONDS_MAX = 1.0
"""A server whose ticks keep beginning later than this is unhealthy."""


def add_routes(app: flask.Flask, sockets: Sockets, halls: Halls) -> None:
    """Add both routes, and count the responses of all others."""
    metrics = sockets.metrics
    _add_values(sockets, halls)

    @app.get("/healthz")
    def healthz() -> flask.Response:
        found = health(sockets)
        return _uncached(flask.jsonify(found), 200 if found["ok"] else 503)

    @app.get("/metrics", endpoint="metrics")
    def show_metrics() -> flask.Response:
        return _uncached(flask.Response(generate_latest(metrics.registry), content_type=CONTENT_TYPE_LATEST))

    @app.after_request
    def count(response: flask.Response) -> flask.Response:
        metrics.note_response(str(flask.request.url_rule or "unknown"), response.status_code)
        return response


def health(sockets: Sockets) -> dict[str, Any]:
    """Return whether the server can store what it's sent and keeps up with its clock, and if not, why."""
    found = sockets.rooms.health()
    late_seconds = sockets.metrics.lateness_seconds()
    found |= {"database": "ok" if found["ok"] else "unusable", "lateness_ms": round(late_seconds * 1000)}
    database = cast(Store, sockets.rooms.store).database
    if database.damage is not None:
        says = str(damaged("this server's database", database.damage))
        found |= {"ok": False, "database": "damaged", "error": {"says": says}}
    if found["ok"] and late_seconds > LATE_SECONDS_MAX:
        says = f"The server is overloaded: its rooms advance {late_seconds:.1f} s late. Add a worker."
        found |= {"ok": False, "error": {"says": says}}
    return found


def _add_values(sockets: Sockets, halls: Halls) -> None:
    rooms, gauge = sockets.rooms, sockets.metrics.gauge
    gauge("rooms", "Rooms in memory.", rooms.count)
    gauge("rooms_max", "Rooms that fit into memory.", lambda: rooms.limits.rooms_max)
    gauge("rooms_playing", "Rooms whose clock is running.", lambda: _playing(sockets))
    gauge("rooms_waiting", "Open rooms whose traffic waits for memory.", lambda: _waiting(sockets))
    gauge("memory_bytes", "Memory that's used or reserved, roughly.", lambda: rooms.table.budget.used_bytes)
    gauge("memory_bytes_max", "The budget of memory.", lambda: rooms.limits.memory_bytes_max)
    gauge(
        "visitors_slowed", "Visitors with a run that needs more than their share.", rooms.ticker.slowed_count
    )
    gauge("halls", "Lectures in memory.", lambda: len(halls.table.by_code))
    gauge(
        "sockets",
        "Connected tabs, projector views and phones.",
        lambda: len(sockets.socketio.server.eio.sockets),
    )
    gauge("database_usable", "1 if the database takes writes, else 0.", lambda: rooms.health()["ok"])
    gauge("stored_bytes", "The size of the store, roughly.", lambda: rooms.saver.space.used_bytes)
    gauge("stored_bytes_max", "The size at which no room can grow.", lambda: rooms.limits.stored_bytes_max)
    shared, counter = rooms.shared, sockets.metrics.counter
    counter("shared_hits", "Scenes and experiments that rooms found recorded.", lambda: shared.hits)
    counter("shared_misses", "Scenes and experiments that rooms had to wait for.", lambda: shared.misses)
    gauge("shared_bytes", "Memory that those recordings take, roughly.", lambda: shared.size_bytes)


def _playing(sockets: Sockets) -> int:
    rooms, wall = list(sockets.rooms.table.by_key.values()), sockets.rooms.wall()
    return sum(
        room.playback.playing and not room.playback.awaits_memory and not room.is_left(wall) for room in rooms
    )


def _waiting(sockets: Sockets) -> int:
    return sum(room.playback.awaits_memory for room in list(sockets.rooms.table.by_key.values()) if room.tabs)


def _uncached(response: flask.Response, status: int = 200) -> flask.Response:
    response.status_code = status
    response.cache_control.no_store = True
    return response
