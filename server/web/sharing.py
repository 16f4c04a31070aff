"""Routes for exports, scenario files, and pages that other sites embed.

`/export/<name>` returns the visitor's run as a file, `POST /scenario` starts a run from a file, and `/embed`
is the cluster, or a lesson with its cluster, for a frame in another site's page. Browsers don't send our
cookie from such a frame, so its page carries the token of its own room and sends that with every request.
"""

from __future__ import annotations

from collections.abc import Generator, Iterator
from typing import Any

import flask
from werkzeug.exceptions import BadRequest, NotFound

from server import paths
from server.cluster.commands import CommandRefused
from server.files.text import decode
from server.rooms.catalogue import Catalogue
from server.rooms.registry import Rooms
from server.rooms.room import Room, StillLoading
from server.sharing import exchange, recording
from server.web import lessons
from server.web.pages import THEMES, refusal
from server.web.scheduler import RETRY_SECONDS, Busy, gathered, json_pieces
from server.web.sockets import Sockets
from server.web.visitors import Visitors

FILE_BYTES_MAX = 200 * 1024
"""The largest scenario file that a visitor can open."""
REPLAY = "replay.html"
STARTS = ("visible", "paused")
"""When a frame starts to play: once it's on screen, or when the reader presses *Play*."""
FRAME_FIELDS = ("theme=", "start=")
"""Fields of a frame's address that set up the frame and not its run."""


def add_routes(app: flask.Flask, rooms: Rooms, catalogue: Catalogue, sockets: Sockets) -> None:
    """Add these routes to the application."""
    visitors = sockets.visitors

    def refused(problem: CommandRefused, code: int = 409) -> flask.Response:
        response = refusal(str(problem), 429 if isinstance(problem, Busy) else code)
        if isinstance(problem, Busy):
            response.headers["Retry-After"] = RETRY_SECONDS
        return response

    def visited() -> Room:
        key = visitors.present_key()
        if key is None:
            raise CommandRefused("The server doesn't know this room. Open the playground first.")
        return rooms.look(key)

    def export(name: str) -> flask.Response:
        try:
            room = visited()
            past = rooms.history(visitors.present_key() or "")
            work = _replay(room, past) if name == REPLAY else _export(room, name)
            mimetype, pieces = visitors.in_turns(work)
            return _file(visitors.turns.spread(pieces), name, mimetype)
        except CommandRefused as problem:
            return refused(problem)

    def bring() -> flask.Response:
        """Start a run from the visitor's scenario file."""
        try:
            flask.request.max_content_length = FILE_BYTES_MAX + 1
            body = flask.request.get_data(cache=False)
            if len(body) > FILE_BYTES_MAX:
                raise CommandRefused(
                    f"This file is larger than {FILE_BYTES_MAX // 1024} KB, the limit for a scenario."
                )
            text = decode(body, exchange.CALLED)
            visited()
            start = visitors.in_turns(rooms.slices.cut(exchange.open_file(text)))
            sockets.deliver(rooms.begin(next(iter(visited().tabs)), start))
        except CommandRefused as problem:
            return refused(problem, 200)  # Like a refusal on the socket: the request itself was fine.
        return flask.jsonify({"ok": True})

    app.add_url_rule("/export/<name>", "export", export)
    app.add_url_rule("/scenario", "bring", bring, methods=["POST"])
    _add_frames(app, catalogue, visitors)


def _add_frames(app: flask.Flask, catalogue: Catalogue, visitors: Visitors) -> None:
    def embed(name: str | None = None, step: str | None = None) -> flask.Response:
        lesson = None if name is None else lessons.framed(catalogue.library, name, step)
        if name is not None and lesson is None and name not in catalogue.scenarios:
            raise NotFound(f"There's no lesson or scenario called {name[:60]} here.")
        if lesson is None and step is not None:
            raise NotFound(f"There's no lesson called {name} here, and a scenario has no steps.")
        theme = flask.request.args.get("theme")
        html = flask.render_template(
            "embed.html" if lesson is None else "lesson_frame.html",
            room=visitors.new_token(),
            scenario=name,
            fixed_theme=theme if theme in THEMES else None,
            start=_start(),
            look_us=None if name is None or lesson is not None else _moment(),
            link=_link(flask.request.query_string.decode("ascii", "replace")) if name is None else "",
            **(lesson or {}),
        )
        response = flask.make_response(html)
        response.cache_control.no_store = True  # Each frame has a room of its own.
        return response

    app.add_url_rule("/embed", "embed", embed)
    app.add_url_rule("/embed/<name>", "embed", embed)
    app.add_url_rule("/embed/<name>/<step>", "embed", embed)


def _link(query: str) -> str:
    """Return a frame's query without the fields that set up the frame."""
    return "&".join(part for part in query.split("&") if part and not part.startswith(FRAME_FIELDS))


def _start() -> str:
    """Return when a frame starts to play, one of `STARTS`. Raises `BadRequest` for anything else."""
    start = flask.request.args.get("start", STARTS[0])
    if start not in STARTS:
        known = " or ".join(f"start={each}" for each in STARTS)
        raise BadRequest(f"This frame's address has start={start[:40]}, which isn't valid. Use {known}.")
    return start


def _moment() -> int | None:
    """Return the moment at which an embedded scenario is paused, if the address names one (`look=`).

    The time is written as in a link. Raises `BadRequest` if it isn't valid."""
    query = flask.request.query_string.decode("ascii", "replace")
    look = next((part for part in query.split("&") if part.startswith("look=")), None)
    if look is None:
        return None
    try:
        return exchange.open_link(f"v=1&{look}")[1]
    except CommandRefused as problem:
        raise BadRequest(str(problem)) from None


def _file(pieces: Iterator[str], name: str, mimetype: str) -> flask.Response:
    response = flask.Response(pieces, mimetype=mimetype)
    response.headers["Content-Disposition"] = f'attachment; filename="follow-the-leader-{name}"'
    response.cache_control.no_store = True
    return response


def _export(room: Room, name: str) -> Generator[None, None, tuple[str, list[str]]]:
    """Make any exported file except the replay. Raises `CommandRefused`."""
    mimetype, pieces = exchange.export(room.run, name)
    return mimetype, (yield from gathered(pieces))


def _replay(
    room: Room, past: Generator[None, None, dict[str, Any] | None]
) -> Generator[None, None, tuple[str, list[str]]]:
    """Make the HTML file that plays a room's run without a server. Raises `CommandRefused`."""
    history = yield from past
    if history is None:
        raise StillLoading
    about = exchange.about(room.run)
    yield
    document = {**history, **about, "now_us": room.run.now_us, "start": room.run.start}
    first = history["steps"][0] if history["steps"] else None
    begins_us = first["at_us"] if first is not None and first["sequence"] > 0 else None
    page = flask.render_template("replay.html", place=recording.PLACE, begins_us=begins_us, **about)
    yield
    pieces = recording.assemble(page, paths.folder("static"), json_pieces(document))
    return "text/html", (yield from gathered(pieces))
