"""Static files, served under addresses that change with their content so that browsers can cache them."""

from __future__ import annotations

import hashlib
import mimetypes
import re
from pathlib import Path
from typing import Any

import flask
from werkzeug.exceptions import NotFound
from werkzeug.security import safe_join

from server import paths

YEAR_SECONDS = 365 * 24 * 3600
_DOCUMENTATION = re.compile(rb"^[ \t]*/\*\*.*?\*/", re.DOTALL | re.MULTILINE)
"""JSDoc comments that begin a line."""


def add_routes(app: flask.Flask) -> None:
    """Serve the static folder, and add its version to the address of every static file."""
    mimetypes.add_type("font/woff2", ".woff2")  # Not every system knows it.
    files = StaticFiles(paths.folder("static"))
    app.add_url_rule("/static/<path:filename>", "static", files.response)

    def name_version(endpoint: str, values: dict[str, Any]) -> None:
        if endpoint == "static":
            if "version" not in flask.g:  # Check the folder only once per page.
                flask.g.version = files.version()
            values["filename"] = f"{flask.g.version}/{values['filename']}"

    app.url_default_functions.setdefault(None, []).append(name_version)


class StaticFiles:
    """The static folder, served under a version that changes with its content.

    `url_for("static", filename=…)` returns `/static/v-<digest>/…`. Because the version is a folder, modules
    that import each other by relative path get the same version."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._seen: dict[str, tuple[int, int]] = {}
        self._version = ""

    def version(self) -> str:
        """Return `v-<digest>` for the folder's content. It's recomputed when a file changes."""
        seen = {
            path.relative_to(self.folder).as_posix(): _stamp(path)
            for path in sorted(self.folder.rglob("*"))
            if path.is_file()
        }
        if seen != self._seen:
            digest = hashlib.sha256()
            for name, (_, size) in seen.items():
                digest.update(f"{name} {size}\n".encode() + (self.folder / name).read_bytes())
            self._seen, self._version = seen, f"v-{digest.hexdigest()[:16]}"
        return self._version

    def _version_with(self, name: str) -> str:
        """Return the version that a file belongs to, without checking the others if it hasn't changed."""
        return self._version if self._seen.get(name) == _stamp(self.folder / name) else self.version()

    def response(self, filename: str) -> flask.Response:
        """Return one file. Browsers can cache it for a year if its address has the current version."""
        version, _, rest = filename.partition("/")
        is_versioned = version.startswith("v-") and bool(rest)
        name = rest if is_versioned else filename
        path = safe_join(str(self.folder), name)
        if path is None or not _is_file(path) or any(part.startswith(".") for part in name.split("/")):
            raise NotFound
        kind = mimetypes.guess_type(name)[0] or "application/octet-stream"
        content = Path(path).read_bytes()
        if kind == "text/javascript":
            content = _without_documentation(content)
        response = flask.Response(content, mimetype=kind)
        if is_versioned and version == self._version_with(name):
            response.cache_control.public = True
            response.cache_control.immutable = True
            response.cache_control.max_age = YEAR_SECONDS
        else:
            response.cache_control.no_cache = True
        return tagged(response)


def _without_documentation(module: bytes) -> bytes:
    """Leave out comments that browsers don't need: a third of what they'd load. Lines keep their numbers."""
    return _DOCUMENTATION.sub(lambda comment: b"\n" * comment[0].count(b"\n"), module)


def _stamp(path: Path) -> tuple[int, int]:
    found = path.stat()
    return found.st_mtime_ns, found.st_size


def _is_file(path: str) -> bool:
    try:
        return Path(path).is_file()
    except OSError:  # For example, the name is too long.
        return False


def tagged(response: flask.Response) -> flask.Response:
    """Add an ETag, and return 304 if the browser already has this content."""
    response.add_etag()
    response.make_conditional(flask.request)
    return response
