"""The pages and JSON data of lessons, interview questions and challenges.

These routes only serve what a browser fetches. Everything a learner does goes over the socket.
"""

from __future__ import annotations

import logging
from typing import Any, NoReturn

import flask
from werkzeug.exceptions import NotFound

from server.cluster.commands import CommandRefused
from server.lessons import documents, handout
from server.lessons.library import Broken, Library
from server.lessons.records import Lesson
from server.web.pages import LeftOut, data, page
from server.web.visitors import Visitors

log = logging.getLogger(__name__)

FOLDERS = {"lesson": "lessons", "interview": "interview", "challenge": "challenges"}
"""The address of each kind."""
NAMES = {"lesson": "lessons", "interview": "questions", "challenge": "challenges"}
"""The name that templates and JSON data use for the list of each kind."""

SPOKEN = {"teach", *FOLDERS.values(), *(f"{kind}_{what}" for kind in FOLDERS for what in ("page", "print"))}
"""Endpoints whose pages can be translated."""


def left_out(called: str, fault: Broken) -> LeftOut:
    """Return the error for a lesson whose file can't be read at the moment."""
    return LeftOut(f"This {called} can't be shown right now.", fault.says)


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add the pages of every kind, the glossary, the misconceptions and the page for teachers."""

    def keep_language(endpoint: str, values: dict[str, Any]) -> None:
        if endpoint in SPOKEN and "language" not in values:
            values["language"] = _language(library)

    app.url_defaults(keep_language)
    for kind in FOLDERS:
        _add_kind(app, library, kind, visitors)

    def glossary() -> flask.Response:
        library.refresh()
        return data({"terms": documents.glossary(library)})

    def misconceptions() -> flask.Response:
        library.refresh()
        return data({"misconceptions": documents.misconceptions(library)})

    def glossary_page() -> flask.Response:
        library.refresh()
        return page(
            visitors,
            "glossary.html",
            terms=documents.glossary(library),
            beliefs=documents.misconceptions(library),
        )

    def teach_page() -> flask.Response:
        library.refresh()
        lists = {name: documents.index(library, kind, _language(library)) for kind, name in NAMES.items()}
        return page(visitors, "teach.html", **lists)

    app.add_url_rule("/teach", "teach", teach_page)
    app.add_url_rule("/glossary", "glossary", glossary_page)
    app.add_url_rule("/glossary.json", "glossary_data", glossary)
    app.add_url_rule("/misconceptions.json", "misconceptions_data", misconceptions)


def _add_kind(app: flask.Flask, library: Library, kind: str, visitors: Visitors) -> None:
    folder = FOLDERS[kind]
    named = NAMES[kind]
    handouts = handout.Handouts(library)

    def find(name: str) -> Lesson:
        library.refresh()
        lesson = library.shelf(kind).get(name)
        if lesson is None:
            fault = library.fault(kind, name)
            if fault is not None:
                raise left_out(named.removesuffix("s"), fault)
            raise NotFound(f"There is no {named.removesuffix('s')} called {name[:60]} here.")
        return lesson

    def index() -> dict[str, Any]:
        library.refresh()
        entries = documents.index(library, kind, _language(library))
        return {named: entries, "broken": documents.broken(library)}

    def index_page() -> flask.Response:
        library.refresh()
        language = _language(library)
        found: dict[str, Any] = {
            name: documents.index(library, each, language) for each, name in NAMES.items()
        }
        found["languages"] = documents.languages(library, library.shelf(kind).values())
        return page(visitors, f"{folder}.html", **found, language=language, broken=documents.broken(library))

    def lesson_page(name: str) -> flask.Response:
        lesson = find(name)
        template = "interview_question.html" if kind == "interview" else "lesson.html"
        asked = flask.request.args.get("step", "")
        step = asked if lesson.step(asked) is not None else None
        moved = library.successor(f"{lesson.id}/{asked}")
        if moved is not None:
            endpoint = f"{library.find(moved.lesson).kind}_page"
            _redirect(flask.url_for(endpoint, name=moved.lesson, language=None), moved.step)
        shelf = list(library.shelf(kind))
        shown = documents.document(library, lesson, language=_language(library))
        return page(
            visitors, template, lesson=shown, step=step, place=shelf.index(lesson.id) + 1, count=len(shelf)
        )

    def print_page(name: str) -> flask.Response:
        lesson, language = find(name), _language(library)
        answers = None
        if "answers" in flask.request.args:
            answers = handout.answers(
                library.spoken(lesson, language), visitors.in_turns(handouts.truths(lesson))
            )
        shown = documents.document(library, lesson, language=language)
        return page(visitors, "lesson_print.html", lesson=shown, answers=answers)

    def lesson_data(name: str) -> flask.Response:
        with_notes = flask.request.args.get("audience") == "presenter"
        lesson = find(name)
        shown = documents.document(library, lesson, with_notes=with_notes, language=_language(library))
        return data(shown)

    app.add_url_rule(f"/{folder}.json", f"{folder}_index_data", lambda: data(index()))
    app.add_url_rule(f"/{folder}/<name>.json", f"{kind}_data", lesson_data)
    app.add_url_rule(f"/{folder}", folder, index_page)
    app.add_url_rule(f"/{folder}/<name>", f"{kind}_page", lesson_page)
    app.add_url_rule(f"/{folder}/<name>/print", f"{kind}_print", print_page)


def _language(library: Library) -> str | None:
    """Return the language that the visitor asked for, or None if nothing is translated into it."""
    asked = flask.request.args.get("language")
    return asked if asked in library.languages() else None


def _redirect(path: str, step: str | None) -> NoReturn:
    """Send the browser to `path`, with this step and the rest of its query."""
    parts = flask.request.query_string.decode("ascii", "replace").split("&")
    kept = [part for part in parts if not part.startswith("step=")]
    query = "&".join(kept if step is None else [f"step={step}", *kept])
    flask.abort(flask.redirect(f"{path}?{query}" if query else path))


def framed(library: Library, name: str, step: str | None) -> dict[str, Any] | None:
    """Return the template values for an embedded lesson, or None if there's no lesson called `name`.

    Raises `NotFound` if the lesson has no such step, and `LeftOut` if its file can't be read."""
    library.refresh()
    try:
        lesson = library.find(name)
    except CommandRefused:
        for kind, called in NAMES.items():
            fault = library.fault(kind, name)
            if fault is not None:
                raise left_out(called.removesuffix("s"), fault) from None
        return None
    alias = None
    if step is not None:
        found = library.locate(lesson, step)
        if found is None:
            raise NotFound(f"The lesson {lesson.id} has no step called {step[:60]}.")
        if lesson.step(step) is None:
            alias = {"lesson": name, "step": step, "successor": found[1].id}
        lesson, step = found[0], found[1].id
    asked = flask.request.args.get("step", "")  # The learner's step when the frame was reloaded.
    if lesson.step(asked) is None and library.successor(f"{name}/{asked}") is not None:
        _redirect(flask.url_for("embed", name=name, step=asked), None)
    shelf = list(library.shelf(lesson.kind))
    return {
        "lesson": documents.document(library, lesson, language=_language(library)),
        "step": asked if lesson.step(asked) is not None else step,
        "alias": alias,
        "place": shelf.index(lesson.id) + 1,
        "count": len(shelf),
    }


def watch(library: Library) -> None:
    """Load changed files. If one can't be read, log it once each time it's saved; the index lists it too."""
    try:
        library.refresh()
    except (CommandRefused, OSError):  # The folder might be moving right now. The next call tries again.
        return
    for fault in library.news():
        log.warning("%s It won't be listed until you fix it: %s", fault.says, fault.path)
