"""Static files, served under addresses that change with their content so that browsers can cache them."""

from __future__ import annotations

import hashlib
from pathlib import Path
from typing import Any

import flask
from werkzeug.exceptions import NotFound
from werkzeug.security import safe_join

from server import bundle, paths

YEAR_SECONDS = 365 * 24 * 3600
TYPES = {
    ".css": "text/css", ".js": "text/javascript", ".json": "application/json", ".map": "application/json",
    ".png": "image/png", ".svg": "image/svg+xml", ".txt": "text/plain", ".woff2": "font/woff2",
}  # fmt: skip
"""We don't ask the system: on Windows, any program may have put a wrong type into the registry."""


def add_routes(app: flask.Flask) -> None:
    """Serve the static folder, and add its version to the address of every static file."""
    files = app.extensions["static_files"] = StaticFiles(paths.folder("static"))
    app.add_url_rule("/static/<path:filename>", "static", files.response)

    def version() -> str:
        if "version" not in flask.g:  # Check the folder only once per page.
            flask.g.version = files.version()
        return str(flask.g.version)

    def name_version(endpoint: str, values: dict[str, Any]) -> None:
        if endpoint == "static":
            values["filename"] = f"{version()}/{values['filename']}"

    def module_addresses(module: str) -> list[str]:
        """Return the address of a module in `static/js`, then those of the files that it needs."""
        version()
        names = files.bundle.modules.get(f"js/{module}", [f"js/{module}"])
        return [flask.url_for("static", filename=name) for name in names]

    def module_sheets(module: str) -> list[str]:
        """Return the names of the style sheets that the parts of a page's script need."""
        version()
        return files.bundle.sheets.get(f"js/{module}", [])

    app.url_default_functions.setdefault(None, []).append(name_version)
    app.add_template_global(module_addresses)
    app.add_template_global(module_sheets)


class StaticFiles:
    """The static folder and its bundle, served under a version that changes with their content.

    `url_for("static", filename=…)` returns `/static/v-<digest>/…`. Because the version is a folder, modules
    that import each other by relative path get the same version."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.bundle = bundle.Bundle()
        self._seen: bundle.Stamps = {}
        self._version = ""

    def version(self) -> str:
        """Return `v-<digest>` for the folder's content. A checkout recomputes it when a file changes."""
        if self._version and not paths.is_checkout():
            return self._version
        seen = bundle.stamps(self.folder)
        if seen != self._seen:
            built = bundle.load(self.folder)
            digest = hashlib.sha256()
            for name, text in sorted(built.files.items()):
                digest.update(f"{name} {len(text)}\n{text}".encode())
            for path, (_, size) in sorted(seen.items()):
                digest.update(f"{path.relative_to(self.folder.parent)} {size}\n".encode() + path.read_bytes())
            self.bundle, self._seen, self._version = built, seen, f"v-{digest.hexdigest()[:16]}"
        return self._version

    def is_current(self, version: str) -> bool:
        """Return whether a version is the one that's served. The folder is checked only if it seems not."""
        return version == self._version or version == self.version()

    def response(self, filename: str) -> flask.Response:
        """Return one file. Browsers can cache it for a year if its address has the current version."""
        version, _, rest = filename.partition("/")
        name = rest if version.startswith("v-") and rest else filename
        is_current = self.is_current(version)
        content: str | bytes | None = self.bundle.files.get(name)
        # Built scripts know each other by short names, so a page must not get one from another build.
        if name.startswith("built/") and not is_current:
            raise NotFound
        if content is None:
            path = safe_join(str(self.folder), name)
            if path is None or not _is_file(path) or any(part.startswith(".") for part in name.split("/")):
                raise NotFound
            content = Path(path).read_bytes()
            if not name.startswith((bundle.PDF_READER, bundle.LAB_PARTS, bundle.SLIDE_WRITERS)):
                is_current = is_current and self._seen.get(Path(path)) == bundle.stamp(Path(path))
        kind = TYPES.get(Path(name).suffix, "application/octet-stream")
        response = flask.Response(content, mimetype=kind)
        if is_current:
            response.cache_control.public = True
            response.cache_control.immutable = True
            response.cache_control.max_age = YEAR_SECONDS
        else:
            response.cache_control.no_cache = True
        return tagged(response)


def _is_file(path: str) -> bool:
    try:
        return Path(path).is_file()
    except OSError:  # For example, the name is too long.
        return False


def file_response(path: Path, mimetype: str) -> flask.Response:
    """Return a file. Flask's own ETag is made from the path, and fails if the locale can't decode that."""
    changed_ns, size = bundle.stamp(path)
    return flask.send_file(path, mimetype, etag=f"{changed_ns}-{size}")


def tagged(response: flask.Response) -> flask.Response:
    """Add an ETag, and return 304 if the browser already has this content."""
    response.add_etag()
    response.make_conditional(flask.request)
    return response
