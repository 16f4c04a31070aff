"""The addresses of homework. Their views are imported when somebody first needs one."""

from __future__ import annotations

from functools import cache, partial
from typing import TYPE_CHECKING, Any

import flask

from server.hosts.web.visitors import Visitors
from server.teaching.lessons.library import Library
from server.teaching.rooms.registry import Rooms

if TYPE_CHECKING:
    from server.hosts.web.homework_views import HomeworkViews

PAGES = (
    ("/teach/homework", "homework"),
    ("/teach/homework/results", "homework_results"),
    ("/homework", "student_page"),
    ("/homework/<code>", "student_page"),
    ("/HOMEWORK/<code>", "student_in_capitals"),  # As in the QR code.
    ("/homework/<code>/qr.svg", "homework_qr"),
    ("/homework/<code>/lab/<name>", "student_lab"),
    ("/homework/<code>/<folder>/<name>", "student_item"),
)


def add_routes(app: flask.Flask, rooms: Rooms, library: Library, visitors: Visitors) -> None:
    """Add these routes to the application."""

    @cache
    def views() -> HomeworkViews:
        from server.hosts.web.homework_views import HomeworkViews

        return HomeworkViews(rooms, library, visitors)

    def serve(endpoint: str, **parts: str) -> Any:
        return getattr(views(), endpoint)(**parts)

    def pass_a_lecture(endpoint: str, values: dict[str, Any]) -> None:
        if endpoint == "homework" and "homework" in library.lecture_files:  # That one keeps its address.
            values["new"] = ""

    for rule, endpoint in PAGES:
        view = app.view_functions.get(endpoint) or partial(serve, endpoint)
        app.add_url_rule(rule, endpoint, view)
    # Personal codes and secrets are sent in the body, because proxies log addresses.
    action = partial(serve, "homework_action")
    app.add_url_rule("/homework/<action>.json", "homework_action", action, methods=["POST"])
    app.url_defaults(pass_a_lecture)
    app.extensions["homework"] = views
