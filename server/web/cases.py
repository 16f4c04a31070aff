"""The page and JSON data of design cases. A design is run over the socket."""

from __future__ import annotations

import flask

from server.lessons import documents, lookup
from server.lessons.cases.documents import document
from server.lessons.library import Library
from server.web.pages import data, page
from server.web.visitors import Visitors


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add the list of cases, and each one's page and data."""

    def index() -> flask.Response:
        library.refresh()
        return data({"cases": documents.case_index(library), "broken": documents.broken(library)})

    def case_page(name: str) -> flask.Response:
        return page(visitors, "interview_case.html", case=document(library, lookup.find_case(library, name)))

    def case_data(name: str) -> flask.Response:
        return data(document(library, lookup.find_case(library, name)))

    app.add_url_rule("/interview/cases.json", "cases_index_data", index)
    app.add_url_rule("/interview/cases/<name>.json", "case_data", case_data)
    app.add_url_rule("/interview/cases/<name>", "case_page", case_page)
