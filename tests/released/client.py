"""Use a running server as a page or a script does: over HTTP and its socket, with none of its code."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable
from typing import Any

import requests
import websocket

PATIENCE_SECONDS = 120
"""Only reached if something hangs, so that a busy machine causes no false break."""


class Refused(Exception):
    """The program didn't do what was asked."""


class Client:
    """One visitor of a server, a new one unless there's a cookie."""

    def __init__(self, url: str, cookie: str | None = None) -> None:
        self.url = url.rstrip("/")
        self.cookie = cookie or requests.get(f"{self.url}/play", timeout=PATIENCE_SECONDS).cookies["room"]

    def text(self, path: str, body: str | None = None) -> str:
        """Get a page, or post a body to it. Ask again while the server is busy with it."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            response = requests.request(
                "GET" if body is None else "POST",
                self.url + path,
                data=body and body.encode(),
                headers={"Cookie": f"room={self.cookie}", "Content-Type": "text/plain"},
                timeout=PATIENCE_SECONDS,
            )
            status, text = response.status_code, response.content.decode("utf-8", "replace")
            if status == 200:
                return text
            is_busy = status in (202, 429) or (status == 409 and "loading" in text)
            if not is_busy or time.monotonic() > deadline:
                raise Refused(f"{path[:60]} answers {status} {text[:160] if text[:1] == '{' else ''}".strip())
            time.sleep(0.05)

    def json(self, path: str, body: str | None = None) -> Any:
        found = json.loads(self.text(path, body))
        if isinstance(found, dict) and found.get("ok") is False:
            raise Refused(found["error"]["says"])
        return found

    def shelf(self, folder: str) -> list[dict[str, Any]]:
        """Return the list of `lessons`, `interview` questions or `challenges`."""
        return self.json(f"/{folder}.json")["questions" if folder == "interview" else folder]


class Tab:
    """A Socket.IO connection to one of a visitor's rooms: the playground's, or that of `page`."""

    def __init__(self, client: Client, page: str | None = None) -> None:
        self.client, self.page = client, page
        self._newest: dict[str | int, Any] = {}
        """Events by name, and answers by the number of their message."""
        self._count = 0
        address = f"{client.url.replace('http', 'ws', 1)}/socket.io/?EIO=4&transport=websocket"
        self._socket = websocket.create_connection(address, PATIENCE_SECONDS, cookie=f"room={client.cookie}")
        try:
            self._socket.recv()
            self._socket.send("40" + json.dumps({"page": page} if page else {}))
            self.first: dict[str, Any] = self.take("keyframe")
            """The keyframe that the room opened with."""
        except BaseException:
            self._socket.shutdown()
            raise

    def __enter__(self) -> Tab:
        return self

    def __exit__(self, *_: object) -> None:
        self._socket.close()

    def take(self, name: str | int) -> Any:
        """Return the newest event with this name that hasn't been taken, waiting for one if needed."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while name not in self._newest:
            packet = str(self._socket.recv())
            if not packet or time.monotonic() > deadline:
                raise Refused(f"The socket never sent {name}.")
            if packet == "2":
                self._socket.send("3")
            elif answer := re.match(r"43(\d+)(.*)", packet, re.DOTALL):
                self._newest[int(answer[1])] = json.loads(answer[2])[0]
            elif packet.startswith("42"):
                event, payload = json.loads(packet[2:])
                if event == "room.closed":
                    raise Refused(payload["says"])
                self._newest[event] = payload
        return self._newest.pop(name)

    def call(self, name: str, **fields: object) -> dict[str, Any]:
        """Send a message and return its answer. Raises `Refused` with the server's sentence."""
        self._count += 1
        self._socket.send(f"42{self._count}{json.dumps([name, fields])}")
        answer: dict[str, Any] = self.take(self._count)
        if not answer["ok"]:
            raise Refused(answer["error"]["says"])
        return answer

    def look(self) -> dict[str, Any]:
        """Return a fresh keyframe, and forget earlier frames. Waits while the run is being replayed."""
        self._newest.pop("keyframe", None)
        self.call("resync")
        keyframe: dict[str, Any] = self.take("keyframe")
        self._newest.pop("frame", None)
        return keyframe

    def until(self, is_so: Callable[[dict[str, Any]], object]) -> dict[str, Any]:
        """Return the first keyframe for which `is_so` is true."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not is_so(keyframe := self.look()):
            if time.monotonic() > deadline:
                raise Refused(f"The room never got there: {keyframe.get('notice') or keyframe['lesson']}")
            time.sleep(0.1)  # Looking much more often would reach the limit on messages.
        return keyframe

    def export(self, name: str) -> str:
        return self.client.text(f"/export/{name}" + (f"?page={self.page}" if self.page else ""))
