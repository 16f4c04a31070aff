"""The lab's routes: its page, its sandbox, and the Python that a browser runs in there.

No route takes a learner's code, and nothing here can run one.
"""

from __future__ import annotations

from typing import Any

import flask
from markupsafe import Markup, escape
from werkzeug.exceptions import NotFound

from server.hosts.web import pages, static_files
from server.hosts.web.lab import sandbox
from server.hosts.web.visitors import Visitors
from server.work import SharedWork


def add_routes(app: flask.Flask, visitors: Visitors) -> None:
    """Add these routes to the application. A site's build sets `ENGINE_FILES` in its configuration."""
    packing: SharedWork[tuple[str, bytes]] | None = None

    def packed() -> tuple[str, bytes]:
        from server.hosts.web.lab import program  # It isn't needed to start the server.

        nonlocal packing
        if packing is None or packing.problem is not None:
            packing = SharedWork(program.packed())
        return visitors.run_in_slices(packing.result())

    def python_files() -> dict[str, tuple[str, int]]:
        from server.hosts.web.lab import program

        if (engine := app.config.get("ENGINE_FILES")) is not None:
            return {name: file for name, file in engine.items() if name != "exports.zip"}
        digest, content = packed()
        files = {name: (_static(path), size) for name, (path, size) in program.interpreter().items()}
        return files | {program.NAME: (_path("lab_program", digest=digest), len(content))}

    def page(name: str | None = None, template: str = "lab.html", **values: object) -> flask.Response:
        from server.teaching.lab import stages

        documents = stages.documents()
        numbers = {key: each["number"] for each in documents for key in (each["id"], str(each["number"]))}
        if name is not None and name not in numbers:
            raise NotFound("The lab has no such stage.")
        given = {
            "stage": numbers.get(name),
            "ids": [each["id"] for each in documents],
            "titles": [each["title"] for each in documents],
            "starters": [each["starter"] for each in documents],
            "files": python_files() | {"worker.js": (_static("built/lab-worker.js"), 0)},
        }
        shown: dict[str, Any] = {"stages": documents, "reference": stages.REFERENCE, "given": given, **values}
        return pages.page(visitors, template, coded=_coded, **shown)

    def program_file(digest: str) -> flask.Response:
        current, content = packed()
        if digest != current:
            raise NotFound
        response = flask.Response(content, mimetype="application/octet-stream")
        response.headers["Cache-Control"] = f"public, max-age={static_files.YEAR_SECONDS}, immutable"
        return response

    def frame() -> flask.Response:
        headers = {"Content-Security-Policy": sandbox.HEADER, "Cache-Control": "no-cache"}
        return static_files.tagged(flask.Response(sandbox.PAGE, headers=headers))

    app.add_url_rule("/lab", "lab", page)
    app.add_url_rule("/lab/<name>", "lab", page)
    app.add_url_rule(f"/{sandbox.PATH}", "lab_sandbox", frame)
    app.add_url_rule("/lab/program-<digest>.zip.bin", "lab_program", program_file)


def _path(endpoint: str, **values: str) -> str:
    """Return an address as the page's `address` takes it: without the application's root."""
    return flask.url_for(endpoint, **values).removeprefix(flask.url_for("home"))  # type: ignore[arg-type]


def _static(name: str) -> str:
    return _path("static", filename=name)


def _coded(text: str) -> Markup:
    """Return a text as HTML, with what stands in backticks as code."""
    parts = enumerate(text.split("`"))
    return Markup().join(
        Markup("<code>%s</code>") % part if place % 2 else escape(part) for place, part in parts
    )
