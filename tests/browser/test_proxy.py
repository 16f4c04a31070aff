"""The page behind a proxy that passes a WebSocket's request on, but swallows the reply."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import suppress
from select import select
from socketserver import BaseRequestHandler, ThreadingTCPServer
from threading import Thread
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, expect

from tests.support.browser.visitor import Visitor, until
from tests.support.serving import Server


@pytest.fixture
def proxy(server: Server) -> Iterator[str]:
    """Start the proxy, and return its address."""

    class Relay(BaseRequestHandler):
        def handle(self) -> None:
            browser, swallows = self.request, False
            with socket.create_connection(("127.0.0.1", urlsplit(server.url).port)) as app, suppress(OSError):
                while True:
                    source = select([browser, app], [], [])[0][0]
                    if not (data := source.recv(65_536)):
                        return
                    swallows = swallows or data.startswith(b"HTTP/1.1 101")
                    if source is browser:
                        app.sendall(data)
                    elif not swallows:
                        browser.sendall(data)

    with ThreadingTCPServer(("127.0.0.1", 0), Relay) as listener:
        listener.daemon_threads = True
        Thread(target=listener.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{listener.server_address[1]}"
        listener.shutdown()


def test_a_link_opens_and_plays_without_a_flood_of_polls(chromium: Browser, proxy: str) -> None:
    with chromium.new_context(base_url=proxy) as context:
        page, polls = context.new_page(), []
        page.on("request", lambda each: "transport=polling" in each.url and polls.append(each))
        visitor = Visitor(page).open("/play?v=1&do=0:write+x+7&end=3000&look=3000")
        expect(visitor.cell("B", "x=7")).to_be_visible()
        expect(visitor.alert()).to_have_count(0)
        # The next connection tries to upgrade, and a third one replaces it.
        page.evaluate("dispatchEvent(new Event('offline'))")
        until(page, lambda: sum("sid=" not in each.url for each in polls) >= 3)
        visitor.wait().do("kill")
        expect(page.locator("#diagram .node.dead")).to_have_count(1)
        assert 0 < len(polls) < 100
