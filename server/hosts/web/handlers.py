"""Serves the handlers of `api/routes.py` with Flask, and is their host."""

from __future__ import annotations

import gzip
import secrets
from collections.abc import Callable, Iterable
from functools import partial

import flask
from werkzeug.exceptions import Forbidden

from server.hosts.api.calls import Call, Reply
from server.hosts.api.halls import NotTheSpeaker
from server.hosts.api.routes import HANDLERS, Route
from server.hosts.api.service import Service
from server.hosts.web import pages, reach, routing, static_files
from server.hosts.web.hall_sockets import NAMESPACE
from server.hosts.web.process.scheduler import RETRY_SECONDS, Busy
from server.hosts.web.sockets import Sockets
from server.hosts.web.static_files import YEAR_SECONDS
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.halls import Message
from server.teaching.lectures.order import RunningOrder
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.catalogue import Catalogue
from server.work import Result, Work, finish


class FlaskHost:
    """Implements `Host`. Its work waits in the scheduler, so a handler runs to its end without yielding."""

    def __init__(self, sockets: Sockets, catalogue: Catalogue) -> None:
        self.service = Service(sockets.rooms, catalogue, self)
        self._sockets, self._visitors = sockets, sockets.visitors

    def add_routes(self, app: flask.Flask) -> None:
        """Add every shared route to the application."""
        for endpoint, route in HANDLERS.items():
            if not route.is_part:
                view = partial(self._serve, route)
                app.add_url_rule(route.rule, endpoint, view, methods=[route.method])
        app.register_error_handler(NotTheSpeaker, self._forbidden)

    def _serve(self, route: Route, **parts: str) -> flask.Response:
        request, visitors = flask.request, self._visitors
        request.max_content_length = route.bytes_max
        body = request.get_data(cache=False) if request.method == "POST" else b""
        visitor = visitors.key(visitors.present_token())
        base = f"{request.script_root}/"
        call = Call(visitor, request.args, body, reach.root_url(), base, needs_room=route.needs_room)
        return self._response(finish(route.load()(self.service, call, **parts)))

    def _response(self, reply: Reply) -> flask.Response:
        body, headers = reply.body, dict(reply.headers)
        if isinstance(body, bytes):
            headers["Vary"] = "Accept-Encoding"
            if flask.request.accept_encodings["gzip"]:
                headers["Content-Encoding"] = "gzip"
            else:
                body = gzip.decompress(body)
        content = self._visitors.scheduler.spread(body) if isinstance(body, list) else body
        response = flask.Response(content, reply.status, headers, reply.mimetype)
        match reply.kept:
            case "never":
                response.cache_control.no_store = True
            case "for good":
                response.headers["Cache-Control"] = f"max-age={YEAR_SECONDS}, immutable"
            case "until changed":
                response.cache_control.no_cache = True
                return static_files.tagged(response)
        return routing.ask_to_reconnect(response) if reply.is_elsewhere else response

    def _forbidden(self, problem: NotTheSpeaker) -> flask.Response:
        if pages.is_cookie_held_back(self._visitors):
            return pages.reload_with_cookie()
        return pages.error_page(Forbidden(str(problem)))

    def in_slices(self, work: Work[Result], *, is_prefetch: bool = False) -> Work[Result]:
        """Do long work within the current visitor's share. Raises `Busy`."""
        yield from ()
        return self._visitors.run_in_slices(work, is_prefetch=is_prefetch)

    def in_spare_time(self, work: Work[None]) -> Work[None]:
        """Do work that can wait. Raises `Busy`."""
        yield from ()
        self._visitors.scheduler.in_spare_time(work)

    def retry_seconds(self, problem: CommandRefused) -> int | None:
        """Return how soon to ask again if a refusal only means that the server is busy."""
        return RETRY_SECONDS if isinstance(problem, Busy) else None

    def renderer(self) -> Work[Callable[..., str]]:
        """Return the function that fills in a template."""
        yield from ()
        return flask.render_template

    def deliver(self, deliveries: Iterable[Delivery]) -> None:
        """Queue each payload for its connection."""
        self._sockets.deliver(deliveries)

    def announce(self, messages: Iterable[Message]) -> None:
        """Queue each message for its connections. One for a group is encoded only once."""
        socketio = self._sockets.socketio
        for message in messages:
            socketio.emit(message.event, (message.payload,), to=message.to, namespace=NAMESPACE)
            if message.event in ("closed", "interrupted"):
                socketio.server.disconnect(message.to, NAMESPACE)

    def choose(self, letters: str) -> str:
        return secrets.choice(letters)

    def before_loading(self, code: str) -> None:
        """Redirect the request unless it came by the hall's routing key."""
        routing.come_by(code)

    def before_starting(self, speaker: str, order: RunningOrder | None) -> None:
        """Redirect the request unless it came by the key of the hall to resume, or else by the visitor's."""
        if not routing.is_routed():
            return
        with self.service.rooms.locked():
            code = self.service.halls.resumable_code(speaker, order)
        token = self._visitors.present_token()
        if code is not None:
            routing.come_by(code)
        elif token and self._visitors.key(token) == speaker:  # A new visitor's changes with each request.
            routing.come_by(routing.key_of(token))  # Wall and console may both be starting the hall.
