"""The pages of lessons, interview questions and challenges.

These routes only serve what a browser fetches. Everything a learner does goes over the socket.
"""

from __future__ import annotations

from typing import Any, NoReturn

import flask

from server.hosts.web.pages import page
from server.hosts.web.visitors import Visitors
from server.teaching.lessons import documents, lookup
from server.teaching.lessons.answers import anchor_of
from server.teaching.lessons.documents import FOLDERS, NAMES
from server.teaching.lessons.library import Library
from server.teaching.lessons.topics import by_topic

TRANSLATED = {
    "teach",
    "lesson_read",
    "interview_drill",
    "interview_sheet",
    *(FOLDERS[kind] for kind in NAMES),
    *(f"{kind}_{what}" for kind in NAMES for what in ("page", "print")),
}
"""Endpoints whose pages can be translated."""


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add the pages of every kind, the drill and the glossary."""

    def keep_language(endpoint: str, values: dict[str, Any]) -> None:
        if endpoint in TRANSLATED and "language" not in values:
            values["language"] = asked_language(library)

    app.url_defaults(keep_language)
    for kind in NAMES:
        _add_kind(app, library, kind, visitors)
    app.add_template_filter(by_topic)
    app.add_template_filter(anchor_of)
    _add_drill(app, library, visitors)

    def glossary_page() -> flask.Response:
        library.refresh()
        return page(
            visitors,
            "glossary.html",
            terms=documents.glossary(library),
            beliefs=documents.misconceptions(library),
        )

    app.add_url_rule("/glossary", "glossary", glossary_page)


def _add_kind(app: flask.Flask, library: Library, kind: str, visitors: Visitors) -> None:
    folder = FOLDERS[kind]

    def index_page() -> flask.Response:
        library.refresh()
        return page(
            visitors, f"{folder}.html", **documents.index_page(library, kind, asked_language(library))
        )

    def lesson_page(name: str) -> flask.Response:
        lesson = lookup.find_lesson(library, kind, name)
        template = "interview_question.html" if kind == "interview" else "lesson.html"
        asked = flask.request.args.get("step", "")
        moved = library.successor(f"{lesson.id}/{asked}")
        if moved is not None:
            endpoint = f"{library.find(moved.lesson).kind}_page"
            _redirect(flask.url_for(endpoint, name=moved.lesson, language=None), moved.step)
        return page(
            visitors, template, **documents.lesson_page(library, lesson, asked, asked_language(library))
        )

    app.add_url_rule(f"/{folder}", folder, index_page)
    app.add_url_rule(f"/{folder}/<name>", f"{kind}_page", lesson_page)


def _add_drill(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    def drill_page() -> Any:
        library.refresh()
        if "drill" in library.of_kind("interview"):  # An author's question with this id keeps its address.
            return app.view_functions["interview_page"]("drill")
        questions = documents.index(library, "interview", asked_language(library))
        return page(visitors, "interview_drill.html", questions=questions)

    app.add_url_rule("/interview/drill", "interview_drill", drill_page)


def asked_language(library: Library) -> str | None:
    """Return the language that the visitor asked for, or None if nothing is translated into it."""
    asked = flask.request.args.get("language")
    return asked if asked and asked in library.languages() else None  # The list reads every lesson.


def _redirect(path: str, step: str | None) -> NoReturn:
    """Send the browser to `path`, with this step and the rest of its query."""
    parts = flask.request.query_string.decode("ascii", "replace").split("&")
    kept = [part for part in parts if not part.startswith("step=")]
    query = "&".join(kept if step is None else [f"step={step}", *kept])
    flask.abort(flask.redirect(f"{path}?{query}" if query else path))


def framed(library: Library, name: str, step: str | None) -> dict[str, Any] | None:
    """Return `lookup.embedded` for the current request. If the learner's step has moved, redirect to it."""
    asked = flask.request.args.get("step", "")
    values = lookup.embedded(library, name, step, asked, asked_language(library))
    if values is not None and values["step"] != asked and library.successor(f"{name}/{asked}") is not None:
        _redirect(flask.url_for("embed", name=name, step=asked), None)
    return values
