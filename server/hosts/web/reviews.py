"""The route that serves the quiz questions for reviews."""

from __future__ import annotations

import flask

from server.hosts.web.pages import data
from server.teaching.lessons.library import Library
from server.teaching.lessons.reviews import describe_quizzes


def add_routes(app: flask.Flask, library: Library) -> None:
    """Add `/quizzes.json`."""

    def quizzes() -> flask.Response:
        library.refresh()
        return data(describe_quizzes(library, flask.request.args.get("language")))

    app.add_url_rule("/quizzes.json", "quizzes_data", quizzes)
