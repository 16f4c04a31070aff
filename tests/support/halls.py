"""A server with one small lecture, and screens that record everything it sends them."""

from __future__ import annotations

import copy
from collections.abc import Callable
from pathlib import Path
from typing import Any

from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores.store import Store
from server.teaching.rooms.catalogue import Catalogue
from tests.support import small_lesson
from tests.support.rooms import FakeClock

ORDER = """\
title: A small lecture
order:
  - show: join
  - { lesson: small/bet, minutes: 7, notes: Only the speaker reads this. }
  - show: playground
  - end: That was all.
"""
RIGHT, WRONG = 1, 2
"""The options of the lecture's first question."""


class Screen:
    """A wall, console or phone."""

    def __init__(self, lecture: Lecture, browser: Any = None, query: str = "", **auth: Any) -> None:
        self.lecture = lecture
        self._heard: list[tuple[str, Any]] = []
        self.socket = lecture.app.extensions["socketio"].test_client(
            lecture.app, "/hall", query, auth={"code": lecture.code} | auth, flask_test_client=browser
        )

    @property
    def heard(self) -> list[tuple[str, Any]]:
        """Every event so far, with its payload."""
        self._heard += [(each["name"], next(iter(each["args"]), None)) for each in self.socket.queue]
        self.socket.queue.clear()
        return self._heard

    def last(self, event: str = "document") -> Any:
        """Return the newest payload of an event."""
        return [payload for name, payload in self.heard if name == event][-1]

    def send(self, event: str, *payloads: object) -> Any:
        """Send a message, let some time pass, and return the answer."""
        answer = self.socket.emit(event, *payloads, namespace="/hall", callback=True)
        self.lecture.pass_time(self.lecture.pause_seconds)
        return answer

    def act(self, action: str, **fields: Any) -> Any:
        """Act as the speaker, on the newest picture."""
        return self.send("act", {"action": action, "number": self.last()["number"]} | fields)

    def vote(self, option: int, **fields: Any) -> Any:
        """Answer the question on this screen."""
        vote = self.last()["vote"]
        return self.send("answer", {"vote": vote["id"], "round": vote["round"], "option": option} | fields)


class Lecture:
    """A hall with its wall and console. Its server keeps its data in `folder`."""

    def __init__(self, folder: Path, open_store: Callable[[], Store] | None = None) -> None:
        self.folder = folder
        self.open_store = open_store or (lambda: Store(folder / "data"))
        self.clock = FakeClock()
        self.pause_seconds = 1.0
        """How much time passes after each message."""
        self.library = small_lesson.library(folder / "lessons")
        self._serve()
        self.token = self.app.extensions["sockets"].visitors.new_token()
        self.browser.set_cookie("room", self.token)
        self.code = self.start(order=ORDER)["code"]
        self._open_screens()

    def _serve(self) -> None:
        self.store, catalogue = self.open_store(), Catalogue(self.library)
        self.rooms = open_rooms(self.store, catalogue, self.clock)
        self.app = create_app(self.rooms, catalogue)
        self.app.testing = True
        self.halls, self.browser = self.app.extensions["halls"], self.app.test_client()

    def _open_screens(self) -> None:
        self.wall = Screen(self, self.browser, role="wall")
        self.console = Screen(self, self.browser, role="console")

    def crash(self, *, opens_screens: bool = True) -> None:
        """Start another server on the same data, without letting this one save anything."""
        self.store.close()
        self._serve()
        self.browser.set_cookie("room", self.token)
        if opens_screens:
            self._open_screens()

    def on_another_worker(self) -> Lecture:
        """Return the same hall on a second server that shares the store, without any screen."""
        other = copy.copy(self)
        other._serve()
        other.browser.set_cookie("room", self.token)
        return other

    def start(self, **fields: Any) -> Any:
        """Ask the server to start a hall, as the speaker."""
        return self.browser.post("/halls", json=fields).json

    def pass_time(self, seconds: float) -> None:
        """Move the clock, and let the server do what it does between requests."""
        self.clock.now += seconds
        self.app.extensions["hall_sockets"].tick()

    def phone(self, number: int = 0, **auth: Any) -> Screen:
        """Connect the phone with this number."""
        return Screen(self, **{"role": "phone", "phone": f"phone-{number:016}"} | auth)

    def live_room(self) -> Any:
        """Connect to the speaker's live room, and wait for its first frame."""
        live = self.app.extensions["socketio"].test_client(
            self.app, auth={"page": "wall"}, flask_test_client=self.browser
        )
        while not live.queue:  # The room is replayed in slices.
            self.app.extensions["sockets"].tick()
        return live

    def go_to_question(self) -> None:
        """Press Next until a vote is open."""
        for _ in range(10):
            if self.wall.last()["phase"] == "open":
                return
            self.wall.act("next")
        raise AssertionError("no vote has opened")

    def voters(self, *options: int) -> list[Screen]:
        """Go to the question, and let one phone choose each of these options."""
        self.go_to_question()
        phones = [self.phone(number) for number in range(len(options))]
        for phone, option in zip(phones, options, strict=True):
            assert phone.vote(option) == {"ok": True}
        return phones
