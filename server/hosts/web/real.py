"""The page `/real`, and the routes that start real servers and give them commands.

Without `serve --real`, those routes don't exist and the page plays a recording. With it, the whole server
answers only the person at this machine.
"""

from __future__ import annotations

from collections.abc import Callable

import flask

from server.hosts.api.calls import UNKNOWN_ROOM
from server.hosts.real_servers.live.hosting import TITLES, Hosting
from server.hosts.web import pages
from server.hosts.web.middleware import only_local
from server.hosts.web.sockets import Sockets
from server.hosts.web.visitors import Visitors
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.answers import Answer, refused
from server.teaching.rooms.first_runs import RECORDING

TICK_SECONDS = 0.03
"""Shorter than usual: a real event waits for the next tick, and nobody else needs the processor."""


def add_page(app: flask.Flask, visitors: Visitors) -> None:
    """Add the page."""

    def show() -> flask.Response:
        return pages.page(visitors, "real.html", systems=TITLES, recording=RECORDING)

    app.add_url_rule("/real", "real", show)


def allow(app: flask.Flask) -> Hosting:
    """Let the person at this machine start real servers, and refuse everybody else."""
    sockets: Sockets = app.extensions["sockets"]
    hosting, sockets.tick_seconds = Hosting(sockets.rooms), TICK_SECONDS
    actions: dict[str, Callable[[str, str], str | None]] = {
        "start": hosting.start,
        "command": lambda key, text: hosting.cluster(key).command(text),
        "stop": lambda key, text: hosting.cluster(key).stop(),
    }

    def act(action: str) -> Answer | dict[str, object]:
        try:
            key = sockets.visitors.key(sockets.visitors.present_token(), "real")
            if key is None:
                raise CommandRefused(UNKNOWN_ROOM)
            return {"ok": True, "scenario": actions[action](key, flask.request.get_data(as_text=True))}
        except CommandRefused as problem:
            return refused(problem)

    app.add_url_rule(f"/real/<any({', '.join(actions)}):action>", "real_action", act, methods=["POST"])
    app.config["REAL"] = True
    app.wsgi_app = only_local(app.wsgi_app)  # type: ignore[method-assign, assignment]
    return hosting
