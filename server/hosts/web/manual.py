"""The manual's routes. Its files are read when somebody first asks for them."""

from __future__ import annotations

import re

import flask
from werkzeug.exceptions import NotFound

from server import paths
from server.hosts.web.pages import page
from server.hosts.web.static_files import file_response
from server.hosts.web.visitors import Visitors


def add_routes(app: flask.Flask, visitors: Visitors) -> None:
    """Add the list of contents, the pages, their pictures and the source files that they link to."""

    def manual_page(name: str | None = None) -> flask.Response:
        from server.hosts.web import manual_pages  # It isn't needed to start the server.

        parts = manual_pages.contents()
        # Only the browser knows an address's anchor, so it does the redirecting, on a static site too.
        redirects = manual_pages.redirects().get(name or "", {})
        if "" in redirects:
            name = redirects[""].partition("#")[0]
        if name is not None and name not in manual_pages.names():
            raise NotFound("The manual has no such page.")
        shown = manual_pages.read(name or manual_pages.CONTENTS)
        html = manual_pages.html(shown, lambda path: flask.url_for("home") + path)
        return page(
            visitors, "manual.html", parts=parts, name=name, shown=shown, html=html, redirects=redirects
        )

    def manual_source(name: str) -> flask.Response:
        from server.hosts.web import manual_pages

        sources = manual_pages.sources()
        if (file := sources.get(name)) is None:
            for moved in sources:  # A saved link may name the file without its tier.
                if re.sub(r"^server/\w+/", "server/", moved) == name:
                    flask.abort(flask.redirect(flask.url_for("manual_source", name=moved), 301))
            raise NotFound("The manual doesn't link to that file.")
        return page(visitors, "manual_source.html", file=file, text=manual_pages.source_text(file))

    def manual_picture(name: str) -> flask.Response:
        pictures = {path.stem: path for path in paths.folder("docs").glob("pictures/*.png")}
        if name not in pictures:
            raise NotFound
        return file_response(pictures[name], "image/png")

    app.add_url_rule("/manual", "manual", manual_page)
    app.add_url_rule("/manual/<name>", "manual_page", manual_page)
    app.add_url_rule("/manual/pictures/<name>.png", "manual_picture", manual_picture)
    app.add_url_rule("/manual/source/<path:name>", "manual_source", manual_source)
