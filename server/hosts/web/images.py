"""Serves the images of lessons and slides."""

from __future__ import annotations

import flask
from werkzeug.exceptions import NotFound

from server.hosts.web import static_files
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.image_files import SVG, type_of
from server.simulator.files.svg import inert_svg
from server.teaching.lessons.images import ADDRESS
from server.teaching.lessons.library import Library

POLICY = "default-src 'none'; img-src data:; font-src data:; style-src 'unsafe-inline'; sandbox"
"""An SVG keeps its own styles and typefaces, which a page's policy would block."""


def add_routes(app: flask.Flask, library: Library) -> None:
    """Add their route, and the filter `with_images` for a lesson's rendered Markdown."""

    def image(name: str) -> flask.Response:
        try:
            path = library.images.find(name)
        except CommandRefused as problem:
            raise NotFound(str(problem)) from None
        if type_of(name) == SVG:
            response = static_files.tagged(flask.Response(inert_svg(path.read_bytes()), mimetype=SVG))
        else:
            response = static_files.file_response(path, type_of(name))
        response.cache_control.no_cache = True
        response.headers["Content-Security-Policy"] = POLICY
        return response

    def with_images(html: str) -> str:
        return library.images.placed(html, f"{flask.request.script_root}/", is_named=True)

    app.add_url_rule(f"/{ADDRESS}<path:name>", "image", image)
    app.add_template_filter(with_images)
