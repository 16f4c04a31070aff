"""Publish a page on another site, as a course or a slide deck that embeds ours does."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread


@contextmanager
def other_site() -> Iterator[Callable[[str], str]]:
    """Return a function that publishes a page on another site and returns its URL.

    The page is on `localhost` and our server on `127.0.0.1`, which the browser treats as different sites."""
    pages: list[bytes] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(pages[-1])

        def log_message(self, format: str, *values: object) -> None:
            pass

    site = ThreadingHTTPServer(("localhost", 0), Handler)
    thread = Thread(target=site.serve_forever)
    thread.start()

    def publish(html: str) -> str:
        pages.append(f'<!doctype html><link rel="icon" href="data:,">{html}'.encode())
        return f"http://localhost:{site.server_port}/"

    try:
        yield publish
    finally:
        site.shutdown()
        thread.join()
        site.server_close()
