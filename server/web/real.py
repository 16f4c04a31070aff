"""The page `/real`, and the routes that start real servers and give them commands.

Without `serve --real`, those routes don't exist and the page plays a recording. With it, the whole server
answers only the person at this machine.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any

import flask

from server.cluster.commands import CommandRefused
from server.real.drivers import DRIVERS
from server.real.live.hosting import Hosting
from server.rooms.dispatcher import Answer, refused
from server.systems import SYSTEMS
from server.web import pages
from server.web.sockets import Sockets
from server.web.visitors import RECORDING, UNKNOWN_ROOM, Visitors

if TYPE_CHECKING:
    from _typeshed.wsgi import StartResponse, WSGIApplication, WSGIEnvironment

TICK_SECONDS = 0.03
"""Shorter than usual: a real event waits for the next tick, and nobody else needs the processor."""
LOCAL_HOST = re.compile(r"(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])(?::(\d+))?")
PROXY_HEADERS = ("HTTP_FORWARDED", "HTTP_VIA", "HTTP_X_FORWARDED_", "HTTP_X_REAL_IP")


def is_loopback(address: str) -> bool:
    """Return whether only this machine can use an IP address."""
    try:
        return ipaddress.ip_address(address).is_loopback
    except ValueError:
        return False


def is_local(environ: Mapping[str, Any]) -> bool:
    """Return whether a request comes straight from this machine.

    A site that points its own name at us (DNS rebinding) shows in `Host`. A proxy shows there too, or in its
    own headers, or by speaking HTTP/1.0 as nginx does by default."""
    host = LOCAL_HOST.fullmatch(environ.get("HTTP_HOST", ""))
    return (
        is_loopback(environ.get("REMOTE_ADDR", ""))
        and host is not None
        and (host[1] or "80") == environ["SERVER_PORT"]
        and environ["SERVER_PROTOCOL"] != "HTTP/1.0"
        and not any(name.startswith(PROXY_HEADERS) for name in environ)
    )


def only_local(application: WSGIApplication) -> WSGIApplication:
    """Return an application that refuses everybody else, also on its sockets."""
    says = "This server was started with --real, so it only answers a browser on its own machine.\n"

    def guarded(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        answer = application if is_local(environ) else flask.Response(says, 403, mimetype="text/plain")
        return answer(environ, start_response)

    return guarded


def add_page(app: flask.Flask, visitors: Visitors) -> None:
    """Add the page."""

    def show() -> flask.Response:
        titles = {name: SYSTEMS[name].title if name in SYSTEMS else name for name in DRIVERS}
        return pages.page(visitors, "real.html", systems=titles, recording=RECORDING)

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
