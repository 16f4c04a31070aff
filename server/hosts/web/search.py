"""The route of the search box's index. It's built soon after the start, and again after an edit.

Building it means reading every lesson, which takes seconds. So the next start finds it in the cache folder.
"""

from __future__ import annotations

import hashlib
import json
from contextlib import suppress
from pathlib import Path

import flask

import server
from server import bundle, paths
from server.hosts.api.service import Service
from server.hosts.web import static_files
from server.hosts.web.visitors import Visitors
from server.work import SharedWork, Work

LESSON_FILES = ("*.md", "*/*.md", "*.yaml", "*/*.yaml", "*/*/*.yaml")


class SearchData:
    """The index as JSON, for the files as they are now."""

    def __init__(self, app: flask.Flask, service: Service) -> None:
        self._app = app
        self._service = service
        self._program = ""
        """The digest of the program's own files, which count as they were when it was first needed."""
        self._digest = ""
        self._work: SharedWork[bytes] | None = None

    def current(self) -> Work[bytes]:
        """Return the index, from memory or the cache folder if none of its sources has changed."""
        self._program = self._program or _digest([Path(server.__file__).parent], "**/*.py", "**/*.toml")
        yield
        sources = _digest([paths.folder("docs"), *self._service.library.folders], *LESSON_FILES)
        templates = _digest([paths.folder("templates")], "*.html")
        digest = f"{server.__version__} {self._program} {sources} {templates}"
        if self._work is None or self._work.problem is not None or digest != self._digest:
            self._digest, self._work = digest, SharedWork(self._load(digest.encode()))
        return (yield from self._work.result())

    def _load(self, digest: bytes) -> Work[bytes]:
        folder: Path | None = self._app.config.get("CACHE_FOLDER")
        if folder is None:
            return (yield from self._build())
        path = folder / "search-index"
        with suppress(OSError):
            checksum, _, index = path.read_bytes().partition(b"\n")
            if checksum == _checksum(digest + index):
                return index
        index = yield from self._build()
        with suppress(OSError):  # A file that's half written fails its checksum.
            folder.mkdir(parents=True, exist_ok=True)
            path.write_bytes(_checksum(digest + index) + b"\n" + index)
        return index

    def _build(self) -> Work[bytes]:
        from server.hosts.web.search_index import entries
        from server.teaching.lectures.order_files import all_orders  # The server's start doesn't need these.

        service = self._service
        service.library.refresh()
        yield from service.library.reading()
        yield from service.experiments.reading() or ()
        lectures, _ = all_orders(service.library, service.decks.describe)
        with self._app.app_context(), self._app.test_request_context():
            pages = _menu()
        found = []
        for entry in entries(service.library, pages, service.experiments.titles(), lectures):
            filled = {name: value for name, value in entry.items() if value}
            found.append(json.dumps(filled, ensure_ascii=False))
            yield
        return f'{{"entries":[{",".join(found)}]}}'.encode()


def add_routes(app: flask.Flask, service: Service, visitors: Visitors) -> None:
    """Add `/search.json`."""
    data = app.extensions["search"] = SearchData(app, service)

    def index() -> flask.Response:
        response = flask.Response(visitors.run_in_slices(data.current()), mimetype="application/json")
        response.cache_control.no_cache = True
        return static_files.tagged(response)

    app.add_url_rule("/search.json", "search_data", index)


def _checksum(content: bytes) -> bytes:
    return hashlib.sha256(content).hexdigest().encode()


def _digest(folders: list[Path], *patterns: str) -> str:
    """Return a text that changes whenever one of these files does."""
    stamps = []
    for path in (path for folder in folders for pattern in patterns for path in folder.glob(pattern)):
        with suppress(OSError):  # An editor may be replacing it.
            stamps.append((str(path), bundle.stamp(path)))
    return _checksum(ascii(sorted(stamps)).encode()).decode()


def _menu() -> list[tuple[str, str, str]]:
    """Return the path, name and description of each page that the navigation names."""
    template = flask.current_app.jinja_env.get_template("navigation.html")
    menu = vars(template.make_module({"request": flask.request}))

    def path(page: str) -> str:
        endpoint, name = menu["named"].get(page, (page, None))
        return flask.url_for(endpoint, name=name).removeprefix(flask.url_for("home"))

    sections = [*menu["sections"].values(), menu["more"], menu["further"]]
    return [(path(page), name, about) for pages in sections for page, (name, about, *_) in pages.items()]
