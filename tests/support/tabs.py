"""A browser tab's socket, connected to a real server."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from typing import Any

import requests
import websocket

from tests.support.serving import PATIENCE_SECONDS, Server


def visit(server: Server) -> str:
    """Return a new visitor's cookie, formatted for a `Cookie` header."""
    response = requests.get(f"{server.url}play", timeout=60)
    assert response.status_code == 200
    return f"room={response.cookies['room']}"


class Tab:
    """A bare WebSocket client that speaks just enough Socket.IO and can send anything."""

    def __init__(self, server: Server, cookie: str | None = None, **options: Any) -> None:
        address = f"{server.url.replace('http', 'ws', 1)}socket.io/?EIO=4&transport=websocket"
        self.waiting: list[str] = []
        self.socket = websocket.create_connection(address, timeout=PATIENCE_SECONDS, cookie=cookie, **options)
        self.raw = self.socket.sock
        assert self.socket.recv().startswith("0")
        self.socket.send("40")

    def __enter__(self) -> Tab:
        return self

    def __exit__(self, *_: object) -> None:
        self.socket.close()
        if self.raw is not None:
            self.raw.close()  # After a connection reset, the library doesn't close it.

    def until(self, is_wanted: Callable[[str], bool]) -> str:
        """Return the first packet that matches, already received or not; keep the others for later calls."""
        for place, text in enumerate(self.waiting):
            if is_wanted(text):
                return self.waiting.pop(place)
        deadline = time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < deadline:
            text = str(self.socket.recv())
            if text == "2":
                self.socket.send("3")
            elif is_wanted(text):
                return text
            else:
                self.waiting.append(text)
        raise AssertionError("the wanted packet did not come")

    def event(self, name: str) -> Any:
        """Return the payload of the next event called `name`."""
        return json.loads(self.until(lambda text: text.startswith(f'42["{name}"'))[2:])[1]

    def ask(self, name: str, payload: object, number: int = 7) -> Any:
        """Send a message and return its acknowledgement."""
        self.socket.send(f"42{number}{json.dumps([name, payload])}")
        return json.loads(self.until(lambda text: text.startswith(f"43{number}"))[2 + len(str(number)) :])[0]
