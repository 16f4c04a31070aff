"""The subcommand `serve`: starts the web server and stops it cleanly.

It runs on eventlet, which has to replace the standard library's blocking calls before the application is
imported. That's why most imports are inside the functions. No other module imports eventlet.
"""

from __future__ import annotations

import gc
import logging
import os
import socket
import sys
import warnings
from pathlib import Path
from types import SimpleNamespace
from typing import Any, NoReturn

from server import paths
from server.hosts.web.process import selecting, watchdog
from server.hosts.web.process.signals import FINISH_SECONDS, SAVED, catch_signals, extend
from server.simulator.files import console

REQUEST_SECONDS = 75.0
"""How long a connection can be idle before it's closed. Must be longer than a proxy's own timeout."""
INSTALL = "python3 -m venv .venv && .venv/bin/pip install -q -e . && .venv/bin/follow-the-leader serve --open"
"""The command that installs and starts a clone. The README has the same line."""


def serve(
    host: str,
    port: int,
    data: str | None,
    lessons: Path | None = None,
    *,
    allows_real: bool = False,
    database: str | None = None,
    opens_browser: bool = False,
    memory_mb: int | None = None,
) -> int:
    """Run the web server until it's interrupted, then exit the process. Return 2 if it can't start."""
    if (missing := paths.missing()) is not None:
        why = "The installation downloads files that the pages need."
        print(f"{missing} is missing. {why} Install and start with: {INSTALL}", file=sys.stderr)
        return console.BAD_USE
    gc.disable()  # Nearly all that the imports make stays. `Collector` enables it.
    silence_eventlet()
    if database is None and paths.DATABASE not in os.environ:
        # Only a database's name is ever looked up while visitors wait, and eventlet's resolver loads slowly.
        os.environ.setdefault("EVENTLET_NO_GREENDNS", "yes")
    import eventlet

    eventlet.monkey_patch()
    import eventlet.wsgi

    from server.hosts.web.process import browser, listening, logs
    from server.hosts.web.stores import opening
    from server.teaching.rooms.storage import StoreUnusable

    logs.start_logging()
    if lessons is not None and not lessons.is_dir():
        print(f"There's no folder {lessons}. --lessons takes a folder of lessons.", file=sys.stderr)
        return console.BAD_USE
    # A hint repeats the flags, except for a database's URL, which may have a password in it.
    given = {
        "--host": host != "127.0.0.1" and host,
        "--data": data,
        "--lessons": lessons,
        "--database": database and "URL",
        "--memory": memory_mb,
    }
    flags = [str(word) for flag in given.items() if flag[1] for word in flag]
    flags += ["--real"] * allows_real + ["--open"] * opens_browser
    database = opening.database_url(data, database)
    try:
        with watchdog.starting():
            listener = listening.reserve(host, port, is_private=allows_real)
            storage = opening.open_store(data, database)
            from server.hosts.web.app import create_app, open_rooms
            from server.teaching.rooms.catalogue import ours

            catalogue = ours(*([lessons] if lessons is not None else []))
            if database is not None:  # Other workers can answer meanwhile, so nobody has to wait for it.
                catalogue.library.read_all()
            rooms = open_rooms(storage, catalogue, memory_mb=memory_mb)
            app = create_app(rooms, catalogue, async_mode="eventlet")
            listening.open_port(listener)  # Until now, a proxy has turned to another worker.
    except listening.PortTaken as problem:
        line = paths.shell_line(["serve", *flags, "--port", str(listening.free_port(host))])
        print(f"{problem} To use a free port, run: {paths.command()} {line}", file=sys.stderr)
        return console.BAD_USE
    except (OSError, StoreUnusable) as problem:
        print(problem, file=sys.stderr)
        return console.BAD_USE
    app.config["LISTENS_ON"] = listener.getsockname()[0]
    app.config["ROUTED"] = database is not None
    if opens_browser:  # The port is open, so the browser's request waits until the server answers.
        browser.open_browser(listening.address(listener))
    _run(listener, app, is_stored=database is not None or data != paths.MEMORY, allows_real=allows_real)


def _run(listener: socket.socket, app: Any, *, is_stored: bool, allows_real: bool) -> NoReturn:
    """Play and answer until a signal comes, then save the rooms and exit the process."""
    import eventlet.tpool

    from server.hosts.web import real
    from server.hosts.web.app import start_playing
    from server.hosts.web.process.collector import Collector
    from server.hosts.web.stores.sqlite import Sqlite
    from server.teaching.rooms.memory import heap_bytes

    rooms = app.extensions["sockets"].rooms
    if isinstance(rooms.store.database, Sqlite):
        rooms.store.database.wait_for_disk = eventlet.tpool.execute
    if allows_real:
        eventlet.spawn(real.allow(app).keep_sweeping)
    app.config["CACHE_FOLDER"] = paths.cache_folder() if is_stored else None
    start_playing(app)
    is_idle = app.extensions["sockets"].is_idle
    rooms.table.budget.heap_bytes = heap_bytes
    collector = Collector(rooms.slices, eventlet.sleep, is_idle, rooms.table.budget.claim_collection)
    collecting = eventlet.spawn(collector.collect), eventlet.spawn(collector.free_runs)
    signals, serving = _answer_until_stopped(listener, app, is_stored)
    if signals:
        extend()
        watchdog.notify("STOPPING=1")
        for each in collecting:
            each.kill()  # A full collection takes seconds, in which not even a real thread runs.
        serving.kill(SystemExit)  # It stops accepting, and closes the connections that are idle.
        listener.close()  # A proxy now turns to another worker.
        app.extensions["sockets"].finish(FINISH_SECONDS)
    is_saved = rooms.save() and is_stored
    rooms.saver.leases.is_closing = True
    rooms.store.close()
    if not signals:
        serving.wait()  # It stopped by itself, so raise its exception.
    print("\nServer stopped." + (SAVED if is_saved else ""), flush=True)
    logging.shutdown()
    # Everything is saved. A normal exit could take a minute to free millions of events one by one.
    os._exit(0)


def _answer_until_stopped(listener: socket.socket, app: Any, is_stored: bool) -> tuple[list[int], Any]:
    """Answer requests until a signal comes or the server fails. Return the signals and its green thread."""
    import eventlet.wsgi

    from server.hosts.web.process import listening

    connections = eventlet.GreenPool(listening.raise_file_limit())
    app.extensions["sockets"].connections_max = connections.size
    accepting = listening.Listener(listener, lambda: connections.free() > 0)
    bases = (listening.IdleConnectionMixin, eventlet.wsgi.HttpProtocol)
    eventlet.wsgi.RESPONSE_414 = listening.ADDRESS_TOO_LONG
    signals = catch_signals(is_stored)
    place = app.extensions["sockets"].rooms.store.database.place
    print(listening.greeting(listener, place), flush=True)
    serving = eventlet.spawn(
        eventlet.wsgi.server,
        accepting,
        app,
        log=listening.Ignored(),
        environ={"wsgi.errors": listening.Ignored()},
        protocol=type("Protocol", bases, {"silent": accepting.silent}),
        custom_pool=connections,
        socket_timeout=REQUEST_SECONDS,
        keepalive=selecting.KEEP_ALIVE_SECONDS if _lift_select_limit() else True,
        debug=False,
    )
    watchdog.notify("READY=1")
    while not signals and not serving.dead:
        eventlet.sleep(0.1)
    return signals, serving


def _lift_select_limit() -> bool:
    """Let `select()` take any number of sockets. Return whether the event loop uses it, as on Windows."""
    from eventlet.hubs import get_hub, selects

    selects.select = SimpleNamespace(select=selecting.in_batches(selects.select.select))
    return isinstance(get_hub(), selects.Hub)


def silence_eventlet() -> None:
    """Hide two notices at start-up that nobody can act on."""
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    if sys.version_info >= (3, 13) and logging.lastResort is not None:
        # A finalizer in `threading` keeps a lock as a default argument, where eventlet can't replace it.
        # That finalizer never yields, so it's harmless. A second lock would still be reported.
        logging.lastResort.addFilter(lambda record: not record.getMessage().startswith("1 RLock(s) were not"))
