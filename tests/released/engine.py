"""Use the engine of a site of plain files as its page does, but without a browser."""

from __future__ import annotations

import json
import subprocess
import sys
import time
from collections import defaultdict
from itertools import count
from pathlib import Path
from typing import Any

from tests.released.client import Body, Client, Heard, Refused, Tab

RECORDS_FILE = "site-records.json"
WORKER = """\
import pathlib, sys, time
from server.hosts.in_browser import Engine
from server.teaching.rooms.catalogue import ours
shift = float(sys.argv[2]) - time.time()
engine = Engine(ours(pathlib.Path(sys.argv[1])), lambda: time.time() + shift)
for line in sys.stdin:
    print(engine.handle(line), flush=True)
"""


class Engine:
    """One checkout's engine in a process of its own. Halls expire, so its clock starts at `at_seconds`."""

    def __init__(self, checkout: Path, lessons: Path, records: dict[str, str], at_seconds: float) -> None:
        self.records = records
        """The texts that the page keeps, by name."""
        self.ids = count(1)
        self._unread: dict[int, list[dict[str, Any]]] = defaultdict(list)
        self._wake_ms: int | None = None
        self._process = subprocess.Popen(
            [sys.executable, "-X", "utf8", "-c", WORKER, lessons, str(at_seconds)],
            cwd=checkout,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        )
        self.tell(type="stored", records=records)

    def __enter__(self) -> Engine:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.communicate()

    def tell(self, **message: object) -> None:
        print(json.dumps(message), file=self._process.stdin, flush=True)
        assert self._process.stdout is not None
        result = json.loads(self._process.stdout.readline())
        self._wake_ms = result["wake_ms"]
        self.records = {name: text for name, text in (self.records | result["save"]).items() if text}
        for each in result["out"]:
            self._unread[each.get("socket") or each["id"]].append(each)

    def read(self, receiver: int) -> list[dict[str, Any]]:
        """Return what has come for a socket or a request. If that's nothing, let the engine work first."""
        if receiver not in self._unread:
            if self._wake_ms is None:
                raise Refused("The engine has nothing more to say.")
            time.sleep(self._wake_ms / 1000)
            self.tell(type="tick")
        return self._unread.pop(receiver, [])


class EngineLine:
    """A socket to the engine."""

    def __init__(self, engine: Engine, namespace: str, auth: dict[str, Any]) -> None:
        self._engine, self._id = engine, next(engine.ids)
        engine.tell(type="connect", socket=self._id, namespace=namespace, auth=auth)

    def send(self, number: int, name: str, fields: object) -> None:
        self._engine.tell(type="tick")
        self._engine.tell(type="event", socket=self._id, id=number, name=name, payload=fields)

    def receive(self) -> Heard:
        return [(each.get("name") or each["id"], each["payload"]) for each in self._engine.read(self._id)]

    def close(self) -> None:
        self._engine.tell(type="disconnect", socket=self._id)


class EngineClient(Client):
    """The person at the browser. `files` answers in place of the site's plain files."""

    def __init__(self, engine: Engine, files: Client | None = None) -> None:
        self.url, self.cookie = "", ""
        self._engine, self._files = engine, files

    def connect(self, namespace: str, auth: dict[str, Any]) -> EngineLine:
        return EngineLine(self._engine, namespace, auth)

    def request(self, method: str, path: str, body: Body) -> tuple[int, str]:
        number = next(self._engine.ids)
        self._engine.tell(type="request", id=number, method=method, path=path[1:], body=body)
        while not (responses := self._engine.read(number)):
            pass
        if responses[0]["status"] == 404 and self._files is not None:
            return self._files.request(method, path, body)
        return responses[0]["status"], responses[0]["body"]


def launch(engine: Engine, lesson: str, saved: str, files: Client | None = None) -> Tab:
    """Return the frame in which a course platform has launched a lesson."""
    course = {"lesson": lesson, "saved": saved}
    return Tab(EngineClient(engine, files), "lesson", room=f"frame {next(engine.ids)}", course=course)
