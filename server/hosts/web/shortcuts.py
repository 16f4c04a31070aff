"""Addresses that people guess from the header's words."""

from __future__ import annotations

import flask
from werkzeug.wrappers import Response

SHORTCUTS = {"learn": "lessons", "playground": "play"}
"""The page that each of them leads to."""


def add_routes(app: flask.Flask) -> None:
    """Add a redirect for each shortcut. It keeps the query."""

    def forward() -> Response:
        query = flask.request.query_string.decode("ascii", "replace")
        page = flask.url_for(SHORTCUTS[flask.request.endpoint or ""], language=None)
        return flask.redirect(f"{page}?{query}" if query else page)

    for name in SHORTCUTS:
        app.add_url_rule(f"/{name}", name, forward)
