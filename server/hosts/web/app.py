"""The web application: pages, static files, JSON data, and the sockets that connect browsers to their rooms.

It makes no decisions about a run; `rooms/` does.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any, cast

import flask
from flask.json.provider import DefaultJSONProvider
from flask_compress import Compress
from werkzeug.exceptions import HTTPException
from werkzeug.local import LocalProxy

from server import paths
from server.hosts.api.routes import HANDLERS, MESSAGE_BYTES_MAX
from server.hosts.web import (
    cases,
    experiments,
    halls,
    homework,
    images,
    lab,
    lessons,
    manual,
    monitoring,
    pages,
    practice,
    progress,
    real,
    reviews,
    routing,
    search,
    sharing,
    shortcuts,
    static_files,
    sweeping,
    systems,
    teach,
)
from server.hosts.web.handlers import FlaskHost
from server.hosts.web.middleware import RequestFilter
from server.hosts.web.process import watchdog
from server.hosts.web.process.logs import QuietFlask
from server.hosts.web.process.pausing import paused
from server.hosts.web.process.scheduler import Busy, Scheduler
from server.hosts.web.sockets import Sockets, make_socketio
from server.hosts.web.stores.store import Store
from server.hosts.web.visitors import Visitors
from server.observers.view.demand import MANY_KEYS
from server.runs.playground import mode_table, recipes
from server.runs.run.start import Start
from server.simulator.cluster import phrases
from server.simulator.systems.loader import worded_by_system
from server.teaching.lab.peers.programs import program_text
from server.teaching.lectures.storage import LectureStorage
from server.teaching.lessons.lookup import BrokenFile, NoSuchPage
from server.teaching.rooms.catalogue import Catalogue, describe_language
from server.teaching.rooms.first_runs import FIRST_SCENARIO
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.registry import Rooms

BYTES_MAX = {
    **{each.rule: each.bytes_max for each in HANDLERS.values() if each.bytes_max > MESSAGE_BYTES_MAX},
    **progress.BYTES_MAX,
}
"""Higher size limits for some paths: one byte more than the largest file, so that a larger one can be refused
with a reason."""
PAGES = {"/": "home", "/play": "play", "/compare": "compare", "/compare/own": "own_comparison"}
"""The pages that need nothing but their template."""
COMPRESSED = [
    "application/json",
    "image/svg+xml",
    "text/css",
    "text/html",
    "text/javascript",
    "text/markdown",
]


def open_rooms(
    storage: LectureStorage,
    catalogue: Catalogue,
    clock: Callable[[], float] = time.time,
    memory_mb: int | None = None,
) -> Rooms:
    """Return a server's rooms, driven by the real clock unless another is given."""
    first_start = Start(scenario=FIRST_SCENARIO)
    rooms = Rooms(
        catalogue,
        storage,
        clock,
        first_start=first_start,
        timer=time.perf_counter,
        work_timer=time.process_time,
    )
    rooms.slices.paused = paused
    if memory_mb is not None:
        rooms.limits = rooms.limits.within_memory(memory_mb * 1_000_000)
    return rooms


def create_app(rooms: Rooms, catalogue: Catalogue, *, async_mode: str = "threading") -> flask.Flask:
    """Return the application. Its rooms stand still until `start_playing` is called."""
    app = QuietFlask(__name__, static_folder=None, template_folder=paths.folder("templates"))
    tables = DefaultJSONProvider(app)
    tables.sort_keys = False  # Pages show tables in the order they were written.
    app.json = tables
    app.jinja_env.globals.update(counted=phrases.counted, them=phrases.them, program_text=program_text)
    app.config["COMPRESS_MIMETYPES"] = COMPRESSED
    app.config["COMPRESS_MIN_SIZE"] = 500
    app.config["COMPRESS_ZSTD_LEVEL"] = 6  # A twentieth smaller than the default, in the same time.
    app.config["MAX_CONTENT_LENGTH"] = MESSAGE_BYTES_MAX
    Compress(app)
    socketio = make_socketio(app, async_mode, MESSAGE_BYTES_MAX)
    scheduler, store = Scheduler(socketio.sleep, rooms.wall, rooms.shares), cast(Store, rooms.store)
    visitors = Visitors(store.secret(), scheduler, is_temporary=store.database.place == "memory")
    sockets = app.extensions["sockets"] = Sockets(socketio, rooms, catalogue.library, visitors)
    visitors.meter(app)
    routing.add_to(app, rooms, visitors)
    for address, name in PAGES.items():
        app.add_url_rule(address, name, lambda name=name: pages.page(visitors, f"{name}.html"))
    host = FlaskHost(sockets, catalogue)
    host.add_routes(app)
    service = host.service
    _add_data(app, catalogue)
    lessons.add_routes(app, catalogue.library, visitors)
    practice.add_routes(app, catalogue.library, visitors)
    images.add_routes(app, catalogue.library)
    cases.add_routes(app, catalogue.library, visitors)
    on_first_use: Any = LocalProxy(lambda: service.experiments)  # They need the whole explorer.
    experiments.add_routes(app, on_first_use, visitors)
    lab.add_routes(app, visitors)
    systems.add_routes(app, catalogue.library, visitors)
    app.extensions["decks"] = service.decks
    halls.add_routes(app, sockets, service)
    teach.add_routes(app, service, visitors)
    homework.add_routes(app, rooms, catalogue.library, visitors)
    progress.add_routes(app, rooms, visitors)
    reviews.add_routes(app, catalogue.library)
    sharing.add_routes(app, service, visitors)
    manual.add_routes(app, visitors)
    search.add_routes(app, service, visitors)
    real.add_page(app, visitors)
    shortcuts.add_routes(app)
    static_files.add_routes(app)
    monitoring.add_routes(app, sockets, app.extensions["hall_sockets"].halls)
    app.after_request(pages.add_headers)
    app.register_error_handler(HTTPException, pages.error_page)
    app.register_error_handler(NoSuchPage, pages.lookup_error_page)
    app.register_error_handler(BrokenFile, pages.lookup_error_page)
    app.register_error_handler(Busy, pages.busy_page)
    transports: Any = app.wsgi_app  # Socket.IO passes on every request that isn't one of its own.
    transports.wsgi_app = sockets.metrics.tracked(transports.wsgi_app)
    app.register_error_handler(Interrupted, pages.interrupted_page)
    app.wsgi_app = RequestFilter(app.wsgi_app, MESSAGE_BYTES_MAX, BYTES_MAX)  # type: ignore[method-assign]
    return app


def start_playing(app: flask.Flask) -> None:
    """Start the background tasks that advance all rooms and halls."""
    sockets: Sockets = app.extensions["sockets"]
    sockets.socketio.start_background_task(sockets.play)
    sockets.socketio.start_background_task(app.extensions["hall_sockets"].play)
    sockets.socketio.start_background_task(watchdog.keep_reporting, sockets.socketio.sleep)
    sockets.socketio.start_background_task(pages.prepare, app, sockets.socketio.sleep)
    sockets.socketio.start_background_task(sweeping.keep_sweeping, app, sockets.socketio.sleep)


def _add_data(app: flask.Flask, catalogue: Catalogue) -> None:
    app.jinja_env.globals.update(
        recipes=recipes.RECIPES,
        mode_tables=mode_table.tables,
        page_recipes=recipes.PAGE_RECIPES,
        many_keys=MANY_KEYS,
        by_system=worded_by_system,
        card_lessons=catalogue.card_titles,
    )
    app.add_url_rule("/scenarios.json", "scenarios", lambda: pages.data(catalogue.list_scenarios()))
    app.add_url_rule("/systems.json", "presets", lambda: pages.data(catalogue.list_systems()))
    app.add_url_rule("/language.json", "language", lambda: pages.data(describe_language()))
