"""Use a running server as a page or a script does: over HTTP and its socket, with none of its code."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable
from typing import Any, Protocol, Self
from uuid import uuid4

import requests
import websocket

PATIENCE_SECONDS = 600
"""A stored design case first searches for the runs that break it, which takes minutes on a busy machine."""
Body = str | dict[str, str] | None
"""A text, the fields of a form, or nothing for a GET."""
Heard = list[tuple[str | int, Any]]
"""Events with their names, and answers with the numbers of their messages."""


class Refused(Exception):
    """The program didn't do what was asked."""


class Client:
    """One visitor of a server, a new one unless there's a cookie."""

    def __init__(self, url: str, cookie: str | None = None) -> None:
        self.url = url.rstrip("/")
        self.cookie = cookie or requests.get(f"{self.url}/play", timeout=PATIENCE_SECONDS).cookies["room"]

    def connect(self, namespace: str, auth: dict[str, Any]) -> Line:
        return SocketLine(self, namespace, auth)

    def request(self, method: str, path: str, body: Body) -> tuple[int, str]:
        response = requests.request(
            method,
            self.url + path,
            data=body.encode() if isinstance(body, str) else body,
            cookies={"room": self.cookie},
            timeout=PATIENCE_SECONDS,
        )
        return response.status_code, response.content.decode("utf-8", "replace")

    def text(self, path: str, body: Body = None) -> str:
        """Get a page, or post a body to it. Ask again while the server is busy with it."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            status, text = self.request("GET" if body is None else "POST", path, body)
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


class Line(Protocol):
    """The way to a socket's other end."""

    def send(self, number: int, name: str, fields: object) -> None: ...
    def receive(self) -> Heard: ...
    def close(self) -> None: ...


class SocketLine:
    """A Socket.IO connection to one namespace."""

    def __init__(self, client: Client, namespace: str, auth: dict[str, Any]) -> None:
        self._prefix = "" if namespace == "/" else f"{namespace},"
        address = f"{client.url.replace('http', 'ws', 1)}/socket.io/?EIO=4&transport=websocket"
        self._socket = websocket.create_connection(address, PATIENCE_SECONDS, cookie=f"room={client.cookie}")
        self._socket.recv()
        self._socket.send(f"40{self._prefix}{json.dumps(auth)}")

    def send(self, number: int, name: str, fields: object) -> None:
        self._socket.send(f"42{self._prefix}{number}{json.dumps([name, fields])}")

    def receive(self) -> Heard:
        packet = str(self._socket.recv())
        if not packet:
            raise Refused("The server closed the socket.")
        if packet == "2":
            self._socket.send("3")
        elif answer := re.match(rf"43{self._prefix}(\d+)(.*)", packet, re.DOTALL):
            return [(int(answer[1]), json.loads(answer[2])[0])]
        elif packet.startswith("42"):
            event, *payload = json.loads(packet.removeprefix(f"42{self._prefix}"))
            return [(event, payload[0] if payload else None)]
        return []

    def close(self) -> None:
        self._socket.close()


class Socket:
    """A page's socket. It waits for the event that a page can't start without."""

    def __init__(self, client: Client, namespace: str, auth: dict[str, Any], first: str) -> None:
        self.client = client
        self._newest: dict[str | int, Any] = {}
        """Events by name, and answers by the number of their message."""
        self._count = 0
        self._line = client.connect(namespace, auth)
        try:
            self.first: dict[str, Any] = self.take(first)
            """The keyframe or document that it opened with."""
        except BaseException:
            self._line.close()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._line.close()

    def take(self, name: str | int) -> Any:
        """Return the newest event with this name that hasn't been taken, waiting for one if needed."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while name not in self._newest:
            if time.monotonic() > deadline:
                raise Refused(f"The socket never sent {name}.")
            for event, payload in self._line.receive():
                if event in ("room.closed", "closed"):
                    raise Refused(payload["says"])
                self._newest[event] = payload
        return self._newest.pop(name)

    def call(self, name: str, **fields: object) -> dict[str, Any]:
        """Send a message and return its answer. Raises `Refused` with the server's sentence."""
        self._count += 1
        self._line.send(self._count, name, fields)
        answer: dict[str, Any] = self.take(self._count)
        if not answer["ok"]:
            raise Refused(answer["error"]["says"])
        return answer


class Tab(Socket):
    """A connection to one of a visitor's rooms: the playground's, or that of `page`."""

    def __init__(self, client: Client, page: str | None = None, **auth: object) -> None:
        self.page = page
        super().__init__(client, "/", {"page": page, **auth} if page else auth, "keyframe")

    def press(self, command: str) -> None:
        self.call("press", id=uuid4().hex, commands=[command])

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
