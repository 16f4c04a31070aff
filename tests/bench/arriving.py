"""Part `arrival`: what a new browser fetches for a page, and how soon it shows that page's own picture."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from queue import SimpleQueue
from socketserver import BaseRequestHandler, ThreadingTCPServer
from statistics import median
from threading import Thread
from time import monotonic, sleep
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from .browser import SERVE, in_chromium, served
from .measure import ROUNDS
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page, Request

REQUESTS_MAX = 20
LOAD_KB_MAX = 400
ROUND_TRIP_MS = 150
PICTURE_MS_MAX = 1500
PAGES = {
    "the playground": "/play",
    "a lesson": "/lessons/sharding?step=spread",
    "a Kafka link": "/play?v=1&system=kafka&set=shards:3&do=1000:write+x+1;2500:kill+A&end=4000",
}
NOTE_PICTURE = """addEventListener(
  "drawn", () => setTimeout(() => (window.pictureAtMs = performance.now())), { capture: true, once: true })"""
"""JavaScript that notes when the frame with the first picture has ended. A page draws no run but its own."""


def arrival() -> list[Row]:
    """Measure each page's size, and the time to its picture."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as near, _delayed(near) as far:
            return [
                *(_size_row(browser, name, near + path) for name, path in PAGES.items()),
                *(_picture_row(browser, name, far + path) for name, path in PAGES.items()),
            ]

    return in_chromium("arrival", measure)


def fetched_kb(fresh: Page, address: str) -> list[float]:
    """Return the size of each request that an untouched page makes, except for its socket."""
    requests: list[Request] = []
    fresh.on("request", lambda request: requests.append(request))
    fresh.clock.install()
    fresh.goto(address)
    fresh.locator("#diagram :is(.node, .overview *)").first.wait_for(state="attached")
    # A timer may set another, so time jumps several times.
    for _ in range(3):
        fresh.clock.fast_forward(5000)
    fresh.wait_for_load_state("networkidle")
    return [sum(each.sizes().values()) / 1024 for each in requests if "/socket.io/" not in each.url]


def _size_row(browser: Browser, name: str, address: str) -> Row:
    with closing(browser.new_context()) as context:
        sizes_kb = fetched_kb(context.new_page(), address)
    return Row(
        f"arrival: all that {name} fetches",
        f"{sum(sizes_kb):.0f} KB, {len(sizes_kb)} requests",
        target=f"≤ {LOAD_KB_MAX} KB, ≤ {REQUESTS_MAX}",
        is_met=sum(sizes_kb) <= LOAD_KB_MAX and len(sizes_kb) <= REQUESTS_MAX,
    )


def _picture_row(browser: Browser, name: str, address: str) -> Row:
    times_ms = []
    for _ in range(ROUNDS):
        with closing(browser.new_context()) as context:
            page = context.new_page()
            page.add_init_script(NOTE_PICTURE)
            page.goto(address)
            times_ms.append(page.wait_for_function("() => window.pictureAtMs").json_value())
            if refusals := page.locator("#toasts p").all_text_contents():
                raise RuntimeError(f"Couldn't open {name}: {refusals[0]}")
    return Row(
        f"arrival: picture of {name}, round trip of {ROUND_TRIP_MS} ms",
        f"{median(times_ms) / 1000:.2f} s",
        target=f"≤ {PICTURE_MS_MAX / 1000} s",
        is_met=median(times_ms) <= PICTURE_MS_MAX,
    )


@contextmanager
def _delayed(address: str) -> Iterator[str]:
    """Yield the address of a relay that delays all bytes to and from a local server, a WebSocket's too."""

    class Relay(BaseRequestHandler):
        def handle(self) -> None:
            with socket.create_connection(("127.0.0.1", urlsplit(address).port or 80)) as server:
                Thread(target=_forward, args=(self.request, server), daemon=True).start()
                _forward(server, self.request)

    class Listener(ThreadingTCPServer):
        daemon_threads = True
        request_queue_size = 64

    with Listener(("127.0.0.1", 0), Relay) as listener:
        Thread(target=listener.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{listener.server_address[1]}"
        finally:
            listener.shutdown()


def _forward(source: socket.socket, target: socket.socket) -> None:
    """Pass on everything half a round trip after it has come."""
    pending: SimpleQueue[tuple[float, bytes] | None] = SimpleQueue()

    def read() -> None:
        with suppress(OSError):
            while data := source.recv(65_536):
                pending.put((monotonic() + ROUND_TRIP_MS / 2000, data))
        pending.put(None)

    Thread(target=read, daemon=True).start()
    with suppress(OSError):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for due, data in iter(pending.get, None):
            sleep(max(0, due - monotonic()))
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)
