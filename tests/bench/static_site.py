"""Part `site`: how soon a lesson from plain files shows its cluster and takes commands, and what it sends.

The file server does the throttling, because a browser's own leaves out a shared worker's downloads.

All connections share 50 Mbit/s, and each request takes 20 ms more. Every visit starts a new browser, and a
later visit has the first one's cache and storage. The picture's peer is our server without a throttle. The
other peer is Pyodide as npm ships it, which works out `1 + 1` over the throttled line.
"""

from __future__ import annotations

import gzip
import mimetypes
from collections import defaultdict
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from statistics import median
from tempfile import TemporaryDirectory
from threading import Lock, Thread
from time import perf_counter, sleep
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from server.hosts.web.site import engine_files
from server.hosts.web.site.command import site_files
from server.hosts.web.site.folder import Files

from .browser import FLAGS, SERVE, chromium_path, in_chromium, served
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

PAGE = "lessons/lag"
ROUNDS = 3
BITS_PER_SECOND = 50e6
ROUND_TRIP_SECONDS = 0.02
CHUNK_BYTES = 64_000
COMPRESSED = (".html", ".css", ".js", ".mjs", ".json", ".wasm")
READING_MS = 8_000
"""How long a first visit goes on after its command, so that bare Pyodide gets its machine code cached."""


BARE = {
    "bare.html": b'<!doctype html><link rel="icon" href="data:,"><script>'
    b"const worker = new Worker('bare.js', { type: 'module' });"
    b"window.answered = new Promise((done) => (worker.onmessage = () => done(performance.now())))"
    b"</script>",
    "bare.js": b"import { loadPyodide } from './pyodide.mjs';"
    b"postMessage((await loadPyodide()).runPython('1 + 1'))",
}
"""Pyodide as npm ships it, with none of our code."""

WATCH = """if (!location.pathname.endsWith("bare.html")) {
  window.pictured = new Promise((done) => new MutationObserver((_, observer) => {
    if (!document.querySelector("#diagram .node")) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => done(performance.now())));
  }).observe(document, { subtree: true, childList: true }));
  let site, socket;
  Object.defineProperty(window, "site", {
    get: () => site,
    set: (given) => (site = { ...given, openSocket: (...all) => (socket = given.openSocket(...all)) }),
  });
  window.answered = pictured.then(async () => {
    if (!site) return NaN;
    while (!location.search.includes("step=")) await new Promise((go) => setTimeout(go, 10));
    const answer = await (await socket).emitWithAck("press", { commands: ["write x 1"] });
    if (document.documentElement.dataset.engine !== "ready") throw new Error(answer.error.says);
    return performance.now();
  });
}"""
"""Notes when a node is painted. Once the lesson is open, it sends a command and notes the engine's answer."""


class Line(ThreadingHTTPServer):
    """Serves files over one slow line. A browser has to ask whether its copy is current."""

    def __init__(self, files: Files, is_compressing: bool) -> None:
        super().__init__(("127.0.0.1", 0), Sender)
        self.zipped = {
            name: gzip.compress(body, 6)
            for name, body in files.items()
            if is_compressing and name.endswith(COMPRESSED)
        }
        self.files, self.url = files, f"http://127.0.0.1:{self.server_port}/"
        self.sent: list[bytes] = []
        self._lock, self._free_at = Lock(), 0.0

    def wait_to_send(self, size: int) -> None:
        """Wait until the line has carried these bytes, after those of all other connections."""
        with self._lock:
            self._free_at = arrives_at = max(self._free_at, perf_counter()) + 8 * size / BITS_PER_SECOND
        sleep(max(0.0, arrives_at - perf_counter()))


class Sender(BaseHTTPRequestHandler):
    """Answers the requests of one connection."""

    server: Line
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self) -> None:
        """Answer until the browser closes."""
        with suppress(ConnectionError):
            super().handle()

    def do_GET(self) -> None:
        """Send a file, unless the browser has it."""
        name = urlsplit(self.path).path[1:]
        status = 404 if name not in self.server.files else 304 if "If-None-Match" in self.headers else 200
        body = self.server.zipped.get(name, self.server.files[name]) if status == 200 else b""
        self.server.sent.append(body)
        sleep(ROUND_TRIP_SECONDS)
        self.send_response(status)
        self.send_header("Content-Type", mimetypes.guess_type(name)[0] or "application/octet-stream")
        if name in self.server.zipped:
            self.send_header("Content-Encoding", "gzip")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Cache-Control", "no-cache")
        self.send_header("ETag", '"1"')
        self.end_headers()
        for at in range(0, len(body), CHUNK_BYTES):
            self.server.wait_to_send(len(chunk := body[at : at + CHUNK_BYTES]))
            self.wfile.write(chunk)

    def log_message(self, format: str, *values: object) -> None:
        """Log nothing."""


@contextmanager
def on_line(files: Files, *, is_compressing: bool) -> Iterator[Line]:
    """Serve files over a slow line."""
    with Line(files, is_compressing) as line:
        Thread(target=line.serve_forever, daemon=True).start()
        try:
            yield line
        finally:
            line.shutdown()


@contextmanager
def _visit(browser: Browser, profile: str, address: str) -> Iterator[Page]:
    """Open a page in a new browser, so that no worker is left. Only a profile on disk caches large files."""
    kind = browser.browser_type
    path = chromium_path(kind.executable_path)
    with closing(kind.launch_persistent_context(profile, executable_path=path, args=FLAGS)) as context:
        context.add_init_script(WATCH)
        page = context.pages[0]
        page.wait_for_timeout(500)  # The browser's own start isn't ours to count.
        page.goto(address, wait_until="commit")
        yield page
        page.goto("about:blank")  # Closing the browser would end the page without `pagehide`.


def site() -> list[Row]:
    """Measure first and later visits."""

    def measure(browser: Browser) -> list[Row]:
        pyodide = engine_files.fetch() / "pyodide"
        files = (
            site_files([], {PAGE}.__contains__)
            | BARE
            | {each.name: each.read_bytes() for each in pyodide.iterdir()}
        )
        times: dict[str, list[float]] = defaultdict(list)
        sent: dict[str, list[bytes]] = {}
        with (
            on_line(files, is_compressing=True) as usual,
            on_line(files, is_compressing=False) as plain,
            served(*SERVE) as server,
        ):
            sides = (("site", usual, PAGE), ("bare", usual, "bare"), ("plain", plain, PAGE))
            for _ in range(ROUNDS):
                for side, line, name in sides:
                    with TemporaryDirectory() as profile:
                        for visit in ("first", "later"):
                            sent[f"{side} {visit}"] = line.sent = []
                            with _visit(browser, profile, f"{line.url}{name}.html") as page:
                                times[f"{side} {visit}"].append(page.evaluate("answered"))
                                times[f"{side} {visit} picture"].append(page.evaluate("window.pictured"))
                                page.wait_for_timeout(READING_MS if (side, visit) == ("bare", "first") else 0)
                with TemporaryDirectory() as profile, _visit(browser, profile, f"{server}/{PAGE}") as page:
                    times["server picture"].append(page.evaluate("pictured"))
        return [*_time_rows(times), *_size_rows(sent)]

    return in_chromium("site", measure)


def _time_rows(times: dict[str, list[float]]) -> Iterator[Row]:
    for what, ours, theirs, peer in (
        ("a lesson's first picture", "site first picture", "server picture", "the server"),
        ("commands, first visit at 50 Mbit/s", "site first", "bare first", "bare Pyodide"),
        ("… later visit", "site later", "bare later", "bare Pyodide"),
        ("first visit, host without gzip", "plain first", "site first", "with gzip"),
        ("… later visit, without gzip", "plain later", "site later", "with gzip"),
    ):
        own, other = median(times[ours]) / 1000, median(times[theirs]) / 1000
        yield Row(f"site: {what}", f"{own:.2f} s", f"{other:.2f} s, {peer}", own / other)


def _size_rows(sent: dict[str, list[bytes]]) -> Iterator[Row]:
    for what, ours, theirs, peer in (
        ("sent in a first visit", "site first", "bare first", "bare Pyodide"),
        ("… by a host without gzip", "plain first", "site first", "with gzip"),
    ):
        own, other = (sum(map(len, sent[side])) / 1e6 for side in (ours, theirs))
        cells = f"{own:.1f} MB", f"{other:.1f} MB, {peer}", own / other
        yield Row(f"site: {what}", *cells)
