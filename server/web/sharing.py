"""Routes for exports, scenario files, and pages that other sites embed.

`/export/<name>` returns the visitor's run as a file, `POST /scenario` starts a run from a file, and `/embed`
is the cluster, or a lesson with its cluster, for a frame in another site's page. Browsers don't send our
cookie from such a frame, so its page carries the token of its own room and sends that with every request.
"""

from __future__ import annotations

from collections.abc import Iterator

import flask
from werkzeug.exceptions import BadRequest

from server.cluster.commands import CommandRefused
from server.lessons.lookup import check_scenario
from server.rooms.catalogue import Catalogue
from server.rooms.downloads import make_file
from server.rooms.registry import Rooms
from server.rooms.room import Room
from server.sharing import embedding, exchange
from server.web import lessons, vote_frames
from server.web.pages import fixed_theme, refusal
from server.web.scheduler import RETRY_SECONDS, Busy
from server.web.sockets import Sockets
from server.web.visitors import Visitors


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
            work = make_file(rooms, visited(), name, flask.render_template)
            mimetype, pieces = visitors.run_in_slices(work)
            return _file(visitors.scheduler.spread(pieces), name, mimetype)
        except CommandRefused as problem:
            return refused(problem)

    def open_scenario() -> flask.Response:
        """Start a run from the visitor's scenario file."""
        try:
            flask.request.max_content_length = exchange.FILE_BYTES_MAX + 1
            text = exchange.read_upload(flask.request.get_data(cache=False))
            visited()
            start = visitors.run_in_slices(rooms.slices.cut(exchange.open_file(text)))
            sockets.deliver(rooms.begin(next(iter(visited().tabs)), start))
        except CommandRefused as problem:
            return refused(problem, 200)  # Like a refusal on the socket: the request itself was fine.
        return flask.jsonify({"ok": True})

    app.add_url_rule("/export/<name>", "export", export)
    app.add_url_rule("/scenario", "bring", open_scenario, methods=["POST"])
    _add_frames(app, rooms, catalogue, visitors)


def _add_frames(app: flask.Flask, rooms: Rooms, catalogue: Catalogue, visitors: Visitors) -> None:
    def embed(name: str | None = None, step: str | None = None) -> flask.Response:
        lesson = None if name is None else lessons.framed(catalogue.library, name, step)
        is_scenario = name is not None and lesson is None
        if name is not None and is_scenario:
            check_scenario(catalogue.library, name, step)
        query = flask.request.query_string.decode("ascii", "replace")
        try:
            start = embedding.read_start(flask.request.args.get("start", embedding.STARTS[0]))
            size = embedding.read_size(flask.request.args.get("size", embedding.SIZES[0]))
            look_us = embedding.read_look_us(query) if is_scenario else None
        except CommandRefused as problem:
            raise BadRequest(str(problem)) from None
        template, values = "embed.html" if lesson is None else "lesson_frame.html", lesson or {}
        is_vote = "vote" in flask.request.args
        if is_vote or (lesson is not None and size == "wall"):
            template = "vote_frame.html"
            values = vote_frames.values(rooms, visitors, name, lesson, is_whole=not is_vote)
        html = flask.render_template(
            template,
            room=visitors.new_token(),
            scenario=name,
            fixed_theme=fixed_theme(),
            start=start,
            size=size,
            look_us=look_us,
            link=embedding.run_link(query) if name is None else "",
            **values,
        )
        response = flask.make_response(html)
        response.cache_control.no_store = True  # Each frame has a room of its own.
        return response

    app.add_url_rule("/embed", "embed", embed)
    app.add_url_rule("/embed/<name>", "embed", embed)
    app.add_url_rule("/embed/<name>/<step>", "embed", embed)


def _file(pieces: Iterator[str], name: str, mimetype: str) -> flask.Response:
    response = flask.Response(pieces, mimetype=mimetype)
    response.headers["Content-Disposition"] = f'attachment; filename="follow-the-leader-{name}"'
    response.cache_control.no_store = True
    return response
