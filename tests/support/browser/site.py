"""Serve a built site as a careless file host would, and let the tests' visitors use it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Event, Thread
from urllib.parse import urlsplit

from playwright.sync_api import Page

from server.hosts.web.site import folder
from server.hosts.web.site.addresses import relative
from server.hosts.web.site.folder import Files

BELOW = "a/b"

NO_SHARED_WORKER = "delete window.SharedWorker"
ANOTHER_BUILD = """window.SharedWorker = class extends SharedWorker {
  constructor(url, options) { super(url, { ...options, name: String(Math.random()) }); }
}"""
"""JavaScript that gives each page a worker of another name, as a new build does."""

MIRROR_SOCKET = """{
  let [site, count] = [undefined, 0];
  const mirrored = (opened) => {
    const ask = opened.emitWithAck?.bind(opened);
    if (!ask) return opened;
    opened.emitWithAck = async (name, payload) => {
      const id = ++count;
      console.debug(`sent 42${id}${JSON.stringify([name])}`);
      const answer = await ask(name, payload);
      console.debug(`received 43${id}${JSON.stringify([answer])}`);
      return answer;
    };
    window.socket = Object.assign(new EventTarget(), {
      async send(text) {
        const [, id, request] = /^42(\\d+)(.*)/s.exec(text);
        const data = `43${id}${JSON.stringify([await opened.emitWithAck(...JSON.parse(request))])}`;
        this.dispatchEvent(new MessageEvent('message', { data }));
      },
    });
    return opened.on('keyframe', (keyframe) => {
      if (document.documentElement.dataset.engine) console.debug(`received 42${JSON.stringify(['keyframe', keyframe])}`);
    });
  };
  Object.defineProperty(window, 'site', {
    get: () => site,
    set: (given) => (site = { ...given, openSocket: (...all) => given.openSocket(...all).then(mirrored) }),
  });
}"""
"""JavaScript that shows a page's traffic with its engine to `Wire` and `Visitor.request`, in Socket.IO's form."""


def change_worker(page: Page, files: Files, script: str) -> None:
    """Run JavaScript before the worker's own. It's not shared, because Playwright can't route those."""
    name = next(name for name in files if name.endswith("built/worker.js"))
    body = f"{script};".encode() + files[name]
    page.add_init_script(NO_SHARED_WORKER)
    page.context.route(f"**/{name}", lambda route: route.fulfill(body=body, content_type="text/javascript"))


class FileHost(ThreadingHTTPServer):
    """Python's own file server. It compresses nothing, lists no folder, and knows only a few types."""

    def __init__(self, root: Path) -> None:
        super().__init__(("127.0.0.1", 0), partial(Handler, directory=str(root)))
        self.url = f"http://127.0.0.1:{self.server_port}/{BELOW}/"
        self.sent: list[str] = []
        self.missed: list[str] = []
        self.gives_engine = Event()
        """Clear it to hold back the engine's large files."""
        self.gives_engine.set()

    def address(self, path: str) -> str:
        """Return the URL of a page that has this path on a server."""
        link = relative(f'href="{path}', self.url).removeprefix('href="').replace("&amp;", "&")
        return link if path.startswith("/") else path

    def has_sent_engine(self) -> bool:
        return any("/engine/" in path for path in self.sent)


class Handler(SimpleHTTPRequestHandler):
    server: FileHost

    def do_GET(self) -> None:
        path = urlsplit(self.path).path
        if "/engine/" in path and path.endswith(".bin"):
            self.server.gives_engine.wait()
        is_there = Path(self.translate_path(path)).is_file()
        (self.server.sent if is_there else self.server.missed).append(path)
        with suppress(ConnectionError):
            super().do_GET() if is_there else self.send_error(404)

    def end_headers(self) -> None:
        self.send_header("Cache-Control", "no-store")  # So that `gives_engine` also holds up a reload.
        super().end_headers()

    def guess_type(self, path: str) -> str:  # type: ignore[override]
        types = {".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml"}
        return types.get(Path(path).suffix, "text/plain")

    def log_message(self, format: str, *values: object) -> None:
        pass


@contextmanager
def hosted(files: Files, root: Path) -> Iterator[FileHost]:
    """Write a site below `root`, and serve it."""
    folder.replace(root / BELOW, files)
    with FileHost(root) as host:
        thread = Thread(target=host.serve_forever, args=(0.05,))
        thread.start()
        try:
            yield host
        finally:
            host.gives_engine.set()
            host.shutdown()
            thread.join()
