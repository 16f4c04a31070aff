"""The pages that other sites embed.

`/embed` is the cluster, or a lesson with its cluster, for a frame in another site's page. Browsers don't send
our cookie from such a frame, so its page carries the token of its own room and sends that with every request.
"""

from __future__ import annotations

from typing import Any

import flask
from werkzeug.exceptions import BadRequest

from server.hosts.api.frames import vote_values
from server.hosts.api.service import Service
from server.hosts.web import lessons
from server.hosts.web.pages import fixed_theme, is_outside_link
from server.hosts.web.process.scheduler import Busy
from server.hosts.web.visitors import Visitors
from server.runs.sharing import embedding
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.figures import standard_figures
from server.teaching.lessons.lookup import check_scenario
from server.work import finish


def add_routes(app: flask.Flask, service: Service, visitors: Visitors) -> None:
    """Add these routes to the application."""

    def embed(name: str | None = None, step: str | None = None) -> flask.Response:
        lesson = None if name is None else lessons.framed(service.library, name, step)
        is_scenario = name is not None and lesson is None
        if name is not None and is_scenario:
            check_scenario(service.library, name, step)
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
            values = _vote(service, name, lesson, is_whole=not is_vote)
        html = flask.render_template(
            template,
            room=visitors.new_token(),
            scenario=name,
            figure=standard_figures(service.library).get(name or "") if is_scenario else None,
            fixed_theme=fixed_theme(),
            is_outside_link=is_outside_link(),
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


def _vote(service: Service, name: str | None, lesson: dict[str, Any] | None, *, is_whole: bool) -> Any:
    language = flask.request.args.get("language", "")
    try:
        return finish(vote_values(service, name, lesson, language, is_whole=is_whole))
    except Busy:
        raise
    except CommandRefused as problem:
        raise BadRequest(str(problem)) from None
