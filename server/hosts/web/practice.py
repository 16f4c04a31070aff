"""The pages of practice questions. `teach.py` has their sheets."""

from __future__ import annotations

from typing import Any

import flask

from server.hosts.web.pages import page
from server.hosts.web.visitors import Visitors
from server.teaching.lessons import documents, lookup
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice import kinds


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add these routes to the application."""

    def index_page() -> flask.Response:
        library.refresh()
        return page(visitors, "practice.html", lessons=library.lessons)

    def question_page(name: str) -> flask.Response:
        query = flask.request.args
        lesson = lookup.find_lesson(library, "practice", lookup.find_practice(name, query.get("n")).id)
        values = documents.lesson_page(library, lesson, query.get("step", ""), None)
        return page(visitors, "practice_question.html", **values)

    app.url_defaults(_numbers_as_query)
    app.jinja_env.globals.update(practice_table=kinds)
    app.add_url_rule("/practice", "practice", index_page)
    app.add_url_rule("/practice/<name>", "practice_page", question_page)


def _numbers_as_query(endpoint: str, values: dict[str, Any]) -> None:
    """Link to `ok-wait-17` as `ok-wait?n=17`: a site of plain files can't have a file for each question."""
    if endpoint.startswith("practice_") and (parts := kinds.split_id(values.get("name", ""))):
        values["name"], values["n"] = parts
