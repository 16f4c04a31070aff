"""Part `start`: how long a server takes to send its first page, compared with bare Flask-SocketIO.

Our side imports the simulator, and reads what the page shows. The peer renders a template of one line. Each
other page is timed on a new server, from the request on. Both sides start as after a plain installation,
without the libraries of our extras and tests, and with the bytecode that an earlier start has compiled.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter
from urllib.request import urlopen

from server import paths

from .browser import SERVE, started
from .measure import take_turns
from .report import Row

START_RATIO, PAGE_RATIO = 3.0, 2.0
PAGES = ("/", "/lessons", "/lessons/one-writer", "/interview", "/teach", "/interview/sheet")
EXTRAS = ("aiohttp", "redis", "requests", "websocket")
"""Socket.IO imports these libraries if it finds them. Only our extras and tests install them."""
BARE = """
import eventlet

eventlet.monkey_patch()
import eventlet.wsgi
import flask
from flask_socketio import SocketIO

app = flask.Flask("bare")
app.add_url_rule("/play", "play", lambda: flask.render_template_string("<h1>{{ 1 + 1 }}</h1>"))
SocketIO(app, async_mode="eventlet")
listener = eventlet.listen(("127.0.0.1", 0))
print(f"http://127.0.0.1:{listener.getsockname()[1]}/", flush=True)
eventlet.wsgi.server(listener, app, log_output=False)
"""
"""The peer. It's a text, because a module of this package would import the whole benchmark."""


def start() -> list[Row]:
    """Measure the time from a new process to the end of its answer to `/play`, and the other pages."""
    ours, environment = paths.child(*SERVE)
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    with without_extras(environment) as plain:
        sides = [partial(_first_page_seconds, each, plain) for each in (ours, [sys.executable, "-c", BARE])]
        for start_once in sides:
            start_once()
        seconds, bare_seconds = take_turns(*sides)
        pages = take_turns(*(partial(_request_seconds, ours, plain, path) for path in PAGES), rounds=3)

    def make_row(what: str, own_seconds: float, ratio_max: float) -> Row:
        ratio, peer = own_seconds / bare_seconds, f"{bare_seconds:.2f} s, bare Flask-SocketIO"
        return Row(
            f"start: {what}", f"{own_seconds:.2f} s", peer, ratio, f"≤ {ratio_max:g}×", ratio <= ratio_max
        )

    return [
        make_row("to the first /play", seconds, START_RATIO),
        *(
            make_row(f"first request for {path}", own, PAGE_RATIO)
            for path, own in zip(PAGES, pages, strict=True)
        ),
    ]


@contextmanager
def without_extras(environment: dict[str, str]) -> Iterator[dict[str, str]]:
    """Yield an environment in which Python can't import `EXTRAS`, as after a plain installation."""
    with TemporaryDirectory() as folder:
        for name in EXTRAS:
            Path(folder, f"{name}.py").write_text("raise ModuleNotFoundError(__name__)\n", "utf-8")
        folders = filter(None, [folder, environment.get("PYTHONPATH")])
        yield {**environment, "PYTHONPATH": os.pathsep.join(folders)}


def _first_page_seconds(command: list[str], environment: dict[str, str]) -> float:
    began = perf_counter()
    with started(command, environment) as address, urlopen(f"{address}/play") as page:
        page.read()
        return perf_counter() - began


def _request_seconds(command: list[str], environment: dict[str, str], path: str) -> float:
    with started(command, environment) as address:
        began = perf_counter()
        with urlopen(address + path) as page:
            page.read()
        return perf_counter() - began
