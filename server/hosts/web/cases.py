"""The page of design cases. A design is run over the socket."""

from __future__ import annotations

import flask

from server.hosts.web.pages import page
from server.hosts.web.visitors import Visitors
from server.teaching.lessons import lookup
from server.teaching.lessons.cases.documents import document
from server.teaching.lessons.library import Library


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add each case's page."""

    def case_page(name: str) -> flask.Response:
        return page(visitors, "interview_case.html", case=document(library, lookup.find_case(library, name)))

    app.add_url_rule("/interview/cases/<name>", "case_page", case_page)
