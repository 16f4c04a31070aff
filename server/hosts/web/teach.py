"""Routes of `/teach`: the lectures, their editor, and all handouts, articles and answer sheets."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

import flask
from werkzeug.exceptions import BadRequest

from server.hosts.api.halls import check_sent
from server.hosts.api.handouts import (
    answer_pictures,
    answer_sheet,
    order_of,
    own_sheet,
    practice_sheet,
    sheet,
)
from server.hosts.api.routes import SENT_ORDER_BYTES_MAX
from server.hosts.api.service import Service
from server.hosts.web import routing
from server.hosts.web.lessons import asked_language
from server.hosts.web.pages import page
from server.hosts.web.visitors import Visitors
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures import editing, order
from server.teaching.lectures.figures import figure_pictures, standard_figures
from server.teaching.lectures.order_files import EDITOR, all_orders, find_order
from server.teaching.lessons import documents, lookup
from server.teaching.lessons.answers import answer_of
from server.work import Work, finish


def add_routes(app: flask.Flask, service: Service, visitors: Visitors) -> None:
    """Add these routes to the application."""
    library, decks = service.library, service.decks

    def teach_page() -> flask.Response:
        lectures, broken = all_orders(library, decks.describe)
        language = asked_language(library)
        values: dict[str, Any] = {
            documents.NAMES[kind]: documents.outline_index(library, kind, language)
            for kind in ("lesson", "outage", "interview")
        }
        values |= {"folders": documents.FOLDERS, "figures": standard_figures(library)}
        return page(visitors, "teach/index.html", lectures=lectures, broken=broken, **values)

    def figures_data() -> flask.Response:
        return flask.jsonify(finish(service.host.in_slices(figure_pictures(decks), is_prefetch=True)))

    def lecture_page(name: str) -> flask.Response:
        lecture = find_order(library, name, decks.describe)
        return page(visitors, "teach/lecture.html", name=name, lecture=lecture)

    def editor_page() -> flask.Response:
        library.refresh()
        name = flask.request.args.get("from")
        describe = decks.describe
        first = None if name is None else editing.copy_of(find_order(library, name, describe), describe)
        offered, images = editing.offered(library), library.images.names()
        return page(visitors, "teach/editor.html", offered=offered, images=images, first=first, limits=order)

    app.add_url_rule("/teach", "teach", teach_page)
    app.add_url_rule("/teach/figures.json", "figures_data", figures_data)
    app.add_url_rule(f"/teach/{EDITOR}", "lecture_editor", editor_page)
    app.add_url_rule("/teach/<name>", "lecture_page", lecture_page)
    _add_sheets(app, service, visitors)


def _add_sheets(app: flask.Flask, service: Service, visitors: Visitors) -> None:
    library, decks = service.library, service.decks

    def printed(
        make: Callable[[bool], Work[dict[str, Any]]], template: str = "teach/handout.html", **values: Any
    ) -> flask.Response:
        routing.come_by(routing.key_of(flask.request.path))  # Only this worker will know the recordings.
        try:
            values |= finish(make("answers" in flask.request.values))
        except CommandRefused as problem:
            raise BadRequest(str(problem)) from None
        root = f"{flask.request.script_root}/"
        return page(visitors, template, is_long=True, root=root, **values)

    def lecture_print(name: str) -> flask.Response:
        return printed(partial(sheet, service, find_order(library, name, decks.describe)))

    def own_print() -> Any:
        flask.request.max_content_length = SENT_ORDER_BYTES_MAX + 1
        try:
            check_sent(flask.request.content_length or 0)
        except CommandRefused as problem:
            raise BadRequest(str(problem)) from None
        text = flask.request.form.get("order")
        if text is None:
            return flask.redirect(flask.url_for("lecture_editor"))
        return printed(partial(own_sheet, service, text), own=text)

    def lesson_print(kind: str, name: str) -> flask.Response:
        language = asked_language(library)
        lesson = library.translated(lookup.find_lesson(library, kind, name), language)
        noun = documents.NAMES[kind].removesuffix("s").title()
        return printed(partial(sheet, service, order_of(lesson, language)), noun=noun, language=language)

    def practice_print(name: str) -> flask.Response:
        return printed(partial(practice_sheet, service, name, flask.request.args.get("n")))

    def lesson_read(name: str) -> flask.Response:
        language, lesson = asked_language(library), lookup.find_lesson(library, "lesson", name)

        def article(is_unfolded: bool) -> Work[dict[str, Any]]:
            values = yield from sheet(service, order_of(lesson, language), True)
            answers = {step.id: answer_of(step) for step in library.translated(lesson, language).steps}
            return values | {"is_article": True, "is_unfolded": is_unfolded, "step_answers": answers}

        return printed(article, "article.html", **documents.lesson_page(library, lesson, "", language))

    def interview_sheet() -> Any:
        library.refresh()
        if "sheet" in library.of_kind("interview"):  # An author's question with this id keeps its address.
            return app.view_functions["interview_page"]("sheet")
        routing.come_by(routing.key_of(flask.request.path))  # Only this worker will know the recordings.
        values = answer_sheet(library, asked_language(library))
        root = f"{flask.request.script_root}/"
        return page(visitors, "interview_sheet.html", is_long=True, root=root, **values)

    def sheet_pictures() -> flask.Response:
        return flask.jsonify(finish(answer_pictures(service, asked_language(library))))

    app.add_url_rule("/lessons/<name>/read", "lesson_read", lesson_read)
    app.add_url_rule("/interview/sheet", "interview_sheet", interview_sheet)
    app.add_url_rule("/interview/sheet/pictures.json", "sheet_pictures_data", sheet_pictures)
    app.add_url_rule(f"/teach/{EDITOR}/print", "lecture_own_print", own_print, methods=["GET", "POST"])
    app.add_url_rule("/teach/<name>/print", "lecture_print", lecture_print)
    app.add_url_rule("/practice/<name>/print", "practice_print", practice_print)
    for kind in documents.NAMES:
        folder = documents.FOLDERS[kind]
        app.add_url_rule(f"/{folder}/<name>/print", f"{kind}_print", partial(lesson_print, kind))
