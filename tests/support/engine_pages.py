"""A page that drives an engine as the worker's script does, on a clock that only the test moves."""

from __future__ import annotations

import json
from typing import Any

from server.hosts.in_browser import Engine
from server.teaching.rooms.catalogue import Catalogue
from tests.support.rooms import FakeClock


class EnginePage:
    """One tab with an engine of its own. `kept` is the browser's storage, which tabs share."""

    def __init__(self, catalogue: Catalogue, kept: dict[str, str] | None = None, **options: Any) -> None:
        self.catalogue, self.kept, self.clock = catalogue, {} if kept is None else kept, FakeClock()
        self.engine = Engine(catalogue, self.clock, **options)
        self.heard: list[dict[str, Any]] = []
        self.others: list[EnginePage] = []
        """The tabs that are told what this one writes."""
        self.tell(type="stored", records=self.kept)

    def tell(self, **message: Any) -> list[dict[str, Any]]:
        """Pass on a message, keep what's to be kept, and return what's sent."""
        result = json.loads(self.engine.handle(json.dumps(message)))
        self.wake_ms = result["wake_ms"]
        for name, text in result["save"].items():
            if text is None:
                del self.kept[name]
            else:
                self.kept[name] = text
        for other in self.others if result["save"] else ():
            other.tell(type="stored", records=result["save"])
        self.heard += result["out"]
        return list(result["out"])

    def connect(self, socket: str = "tab", namespace: str = "/", **auth: Any) -> EnginePage:
        """Open a socket."""
        self.tell(type="connect", socket=socket, namespace=namespace, auth=auth)
        return self

    def send(self, name: str, socket: str = "tab", /, **payload: Any) -> Any:
        """Send an event and return its acknowledgement."""
        out = self.tell(type="event", socket=socket, id=1, name=name, payload=payload)
        return next(each["payload"] for each in out if each["type"] == "ack")

    def request(self, path: str, method: str = "GET", **fields: Any) -> Any:
        """Return the response to a request."""
        out = self.tell(type="request", id=1, method=method, path=path, **fields)
        return next(each for each in out if each["type"] == "response")

    def last(self, name: str, socket: str = "tab") -> Any:
        """Return the newest payload of an event."""
        return [
            each["payload"] for each in self.heard if (each.get("socket"), each.get("name")) == (socket, name)
        ][-1]

    def pass_time(self, seconds: float) -> None:
        """Tick for some seconds."""
        for _ in range(round(seconds / 0.05)):
            self.clock.now += 0.05
            self.tell(type="tick")

    def reloaded(self, **auth: Any) -> EnginePage:
        """Return the same page after a reload that the engine never heard of."""
        page = EnginePage(self.catalogue, self.kept).connect(**auth)
        page.pass_time(0.05)
        return page
