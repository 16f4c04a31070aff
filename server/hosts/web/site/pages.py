"""Writes a site's pages, data and static files, by asking the server's own routes for them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any

import flask
from werkzeug.exceptions import HTTPException

from server import paths
from server.hosts.api import routes
from server.hosts.web import manual_pages
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.lab import sandbox
from server.hosts.web.pages import OWN_FRAMES, content_policy
from server.hosts.web.site import preludes
from server.hosts.web.site.addresses import LINK, ORIGIN, PREFIX, Address, relative
from server.hosts.web.site.engine_files import Listing, with_digest
from server.hosts.web.site.folder import BuildFailed, Files
from server.hosts.web.site.interpreter import VENDORED, ZIPPED, compressed
from server.hosts.web.stores.store import Store
from server.teaching.lessons import images
from server.teaching.lessons.documents import FOLDERS
from server.teaching.rooms.catalogue import Catalogue

HALL_PAGES: dict[str, tuple[str, dict[str, Any]]] = {
    "wall": ("wall.html", {"hall": ""}),
    "console": ("console.html", {"hall": ""}),
    "embed/slides": ("vote_frame.html", {"room": "", "vote": None}),
    "teach/new/print": ("teach/handout.html", {}),
}
"""One page serves all halls or drafts, because the engine makes those once the page is open."""
HANDLED = [re.sub(r"<\w+>", "[^/?]+", re.escape(each.rule[1:])) for each in routes.HANDLERS.values()]
"""Patterns of the paths that pages ask the engine for."""
PROGRAM = re.compile(rf'<script type="module" src="{PREFIX}/([^"]+)"></script>')
SERVERS_OWN = re.compile(r'\s*<link [^>]*socket\.io[^>]*>|(?<=data-room=")[^"]+')
RECORDING = re.compile(r'"(?:recording|history(?=[^{}]*"is_space_time"))": ?"([^"]+)"')
PLAYED_RUNS = re.compile(r'data-runs="((?:drags|compare)/[^"]+)"')
SEARCH_INDEX = "search.json"
CHARSET = '<meta charset="utf-8">'


class Pages:
    """Follows the links from the home page, and keeps all that it finds."""

    def __init__(
        self, catalogue: Catalogue, engine: Listing, wanted: Callable[[str], bool], *, is_course: bool = False
    ) -> None:
        self._catalogue, self._library = catalogue, catalogue.library
        self._engine, self._wanted, self._is_course = engine, wanted, is_course
        self._app = create_app(open_rooms(Store(None), catalogue), catalogue)
        self._app.jinja_env.globals.update(
            is_site=True, is_course=is_course, needs_server=routes.needs_server
        )
        self._app.config["ENGINE_FILES"] = engine
        self._client = self._app.test_client(use_cookies=False)
        self._files: Files = {".nojekyll": b""}  # GitHub Pages then publishes the files as they are.
        self._preludes: dict[str, str] = {}

    def files(self, progress: Callable[[str], None] = lambda says: None) -> Files:
        """Return everything but the engine, and tell `progress` of each page. Raises `BuildFailed`."""
        pages = self._crawl(progress)
        variants = defaultdict(list)
        for address in sorted(pages, key=lambda each: (-len(each.fields), each)):
            variants[address.path].append((dict(address.fields), address.file))
        for count, (address, html) in enumerate(pages.items()):
            progress(f"Recorded {count:,} of {len(pages):,} pages")
            self._files[address.file] = self._finish(address, html, variants[address.path]).encode()
        for address in self._data():
            if address.path != SEARCH_INDEX:
                self._files[address.file] = self._get(address).data
        if not self._is_course:  # A course has only frames, and those don't search.
            for name in self._library.images.names():  # A lecture may show any of them.
                self._files[images.ADDRESS + name] = self._get(Address(images.address_of(name))).data
            self._files[sandbox.PATH] = sandbox.PAGE.encode()
            self._files[SEARCH_INDEX + ZIPPED] = compressed(self._get(Address(SEARCH_INDEX)).data)
        return self._files | self._static()

    def _crawl(self, progress: Callable[[str], None]) -> dict[Address, str]:
        pages: dict[Address, str] = {}
        seen = set(waiting := list(self._first_pages()))
        for address in waiting:
            html = self._page(address) if self._wanted(address.path) else None
            if html is None:
                continue
            pages[address] = html
            progress(f"Pages written so far: {len(pages):,}")
            found = [Address.linked(link) for link in LINK.finditer(html)]
            runs = set(PLAYED_RUNS.findall(html))
            if address.path.endswith("/print"):
                found.append(address.having("answers"))
            if 'data-page="print"' in html:
                runs |= {f"recordings/{key}.json" for key in RECORDING.findall(html)}
            if address.path == "teach":
                pictures = self._get(Address("teach/figures.json")).json.values()
                keys = (each.get(part) for each in pictures for part in ("recording", "history"))
                runs |= {f"recordings/{key}.json" for key in keys if key}
            if address.path == "interview/sheet":
                answers = self._get(address._replace(path="interview/sheet/pictures.json")).json.values()
                for picture in filter(None, (each[part] for each in answers for part in ("picture", "run"))):
                    runs.add(f"recordings/{picture['recording']}.json")
                    if picture.get("is_space_time"):
                        runs.add(f"recordings/{picture['history']}.json")
            for path in (each for each in runs if each + ZIPPED not in self._files):
                self._files[path + ZIPPED] = compressed(self._get(Address(path)).data)
            for each in found:
                if each.path.startswith(("manual/pictures/", images.ADDRESS)):
                    self._files[images.name_in(each.file)] = self._get(each).data
                for one in (Address(each.path), each) if each.is_page else ():
                    if one not in seen and not re.fullmatch("embed/.+/.+", one.path):
                        seen.add(one)
                        waiting.append(one)
        return pages

    def _first_pages(self) -> Iterator[Address]:
        """Yield the pages that no link may lead to."""
        languages = self._library.languages()
        yield from map(Address, ["", "join", "manual", "interview/drill", "interview/sheet", *HALL_PAGES])
        yield from map(Address, ["experiments", "lab", "real", "teach/homework"])
        yield from (
            Address(f"manual/{name}") for name in sorted({*manual_pages.names(), *manual_pages.redirects()})
        )
        for path in ["embed", *(f"embed/{name}" for name in self._library.scenarios)]:
            yield from (Address(path), Address(path).having("size", "wall"))
        for lesson in self._library.everything():
            for path in (f"{FOLDERS[lesson.kind]}/{lesson.id}", f"embed/{lesson.id}"):
                yield Address(path)
                for language in self._library.overlays.get(lesson.id, ()):
                    yield Address(path).having("language", language)
        for path in ("teach", "interview/drill", "interview/sheet"):
            yield from (Address(path).having("language", language) for language in languages)

    def _data(self) -> Iterator[Address]:
        """Yield the JSON that depends on the lessons alone."""
        for rule in self._app.url_map.iter_rules():
            if rule.endpoint in routes.WRITTEN and rule.rule.endswith(".json") and not rule.arguments:
                address = Address(rule.rule[1:])
                yield address
                yield from (address.having("language", each) for each in self._library.languages())

    def _page(self, address: Address) -> str | None:
        """Return a page as the server renders it, or None if an author's link leads nowhere."""
        if address.path in HALL_PAGES:
            template, values = HALL_PAGES[address.path]
            return self.render(template, title="Lecture", command=paths.command(is_public=True), **values)
        try:
            endpoint, _ = self._app.url_map.bind("").match(f"/{address.path}")
        except HTTPException:
            return None
        if endpoint == "practice_print":  # The engine makes the sheet that the query asks for.
            return self.render("teach/handout.html", practice_kind=address.path.split("/")[1])
        if endpoint in routes.NEEDS_SERVER:
            return self.render("missing.html", says=routes.needs_server(routes.NEEDS_SERVER[endpoint][1]))
        response = self._get(address, may_be_missing=True)
        return response.text if response.status_code == 200 else None

    def _get(self, address: Address, *, may_be_missing: bool = False) -> Any:
        response = self._client.get(address.url, base_url=ORIGIN + PREFIX, buffered=True)
        if response.status_code != 200 and not (may_be_missing and response.status_code == 404):
            says = re.search(r'<h1>(.*?)</h1>|"says":"(.*?)"', response.text)
            raise BuildFailed(
                f"Couldn't write {address.file}: {says[1] or says[2] if says else response.status}"
            )
        return response

    def render(self, template: str, **values: Any) -> str:
        """Return a template's HTML, whose links are still to be made relative."""
        with self._app.test_request_context(base_url=ORIGIN + PREFIX):
            return flask.render_template(template, **values)

    def _finish(self, address: Address, html: str, variants: list[Any]) -> str:
        """Return a page whose script is started by `static/js/site/main.js`, and whose links are relative."""
        program = PROGRAM.search(html)
        about = {
            "root": address.root,
            "path": address.path,
            "file": address.file,
            "program": program and program[1],
            "files": self._engine,
            "handled": HANDLED,
            "languages": self._library.languages(),
            "variants": variants,
            "moved": self._moved(address.path),
            "preludes": self._recordings(address, html),
        }
        policy = content_policy(plays_own_sound=address.path.startswith("interview"))
        policy += OWN_FRAMES if address.path.partition("/")[0] == "lab" else ""
        head = self.render("site.html", about=about, policy=policy, prefix=f"{PREFIX}/")
        html = PROGRAM.sub(rf'<link rel="modulepreload" href="{PREFIX}/\1">', html)
        return relative(SERVERS_OWN.sub("", html.replace(CHARSET, CHARSET + head, 1)), address.root)

    def _moved(self, path: str) -> dict[str, str]:
        """Return the address of each step that a lesson once had."""
        folder, _, name = path.partition("/")
        moved = {}
        for former in self._library.moved:
            lesson, _, step = former.partition("/")
            if lesson == name and step and (now := self._library.successor(former)) is not None:
                place = folder if folder == "embed" else FOLDERS[self._library.find(now.lesson).kind]
                moved[step] = f"{place}/{now.lesson}?step={now.step}"
        return moved

    def _recordings(self, address: Address, html: str) -> dict[str, str]:
        """Record a page's first seconds if it has a room. Return the files, by the step in its address."""
        found = re.search(r'<body[^>]* data-page="(home|play|compare|real|lesson|embed|case)"', html)
        if found is None or address.path.startswith("practice/"):  # There, the query names the run.
            return {}
        page, name = found[1], address.path.partition("/")[2].removeprefix("cases/")
        asked: dict[str, list[preludes.Request]] = {"": []}
        seconds = preludes.SCENARIO_SECONDS if page == "embed" else preludes.SECONDS
        if page == "lesson":
            lesson, language = self._library.find(name), dict(address.fields).get("language")
            asked = preludes.openings(self._library, lesson, language)
        elif page == "case":
            asked, seconds = {"": preludes.designing(self._library.design_cases[name])}, 0
        elif page == "embed" and name:
            asked = {"": preludes.playing(name)}
        return {
            step: self._record(page, name, requests, seconds)
            for step, requests in asked.items()
            if not (step and self._is_course)  # Only a returning learner starts at a later step there.
        }

    def _record(self, page: str, name: str, requests: list[preludes.Request], seconds: int) -> str:
        """Return the file of a recording. A lesson's page and its embed share one."""
        key = repr((page, requests))
        if key not in self._preludes:
            recording = compressed(preludes.record(self._catalogue, page, requests, seconds))
            self._preludes[key] = with_digest(f"preludes/{name or page}.json{ZIPPED}", recording)
            self._files[self._preludes[key]] = recording
        return self._preludes[key]

    def _static(self) -> Files:
        """Return the built scripts and styles, the typefaces and their licences."""
        static = self._app.extensions["static_files"]
        version, built = static.version(), static.bundle.files
        if not built:
            raise BuildFailed("Couldn't bundle the scripts and styles, so nothing was built.")
        files = {
            name: re.sub(r"\n(//|/\*)# sourceMappingURL=.*", "", text).encode()
            for name, text in built.items()
            if not name.endswith(".map")
        }
        # A course has no lectures, so it doesn't need the PDF reader's folder.
        for path in static.folder.glob("vendor/[!.]*" if self._is_course else "vendor/**/[!.]*"):
            if path.is_file() and "socket.io" not in path.name and path.parent != static.folder / VENDORED:
                files[path.relative_to(static.folder).as_posix()] = path.read_bytes()
        return {f"static/{version}/{name}": content for name, content in files.items()}
