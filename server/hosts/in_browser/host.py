"""The engine's side of the shared handlers: it collects what's to be sent to the page."""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any

from server.runs.run.encoded import compact, dumps, has_encoded
from server.runs.sharing import replay
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.table import INTERRUPTED
from server.work import Result, Work

if TYPE_CHECKING:
    from server.teaching.lectures.halls import Message
    from server.teaching.lectures.order import RunningOrder

EXPORTS = "exports.zip"
"""The file with the templates, and all else that only a recording's page or a draft's handout needs."""
NOT_LOADED = "Couldn't download a part of the simulator. Check your connection and try again."
LAST_WORDS = (INTERRUPTED, "room.closed", "closed", "interrupted")
"""The events after which a socket is closed."""


class PageHost:
    """Implements `Host`. Its work yields to the engine, which gives each task a turn."""

    def __init__(self, unpack: Callable[[str], None] | None) -> None:
        self.sockets: dict[str, Any] = {}
        """The page's own id of each connection."""
        self.groups: dict[str, str] = {}
        """The group of each connection to a hall."""
        self.closed: list[str] = []
        """Connections that were closed from this side, and that rooms and halls must forget."""
        self.muted: set[str] = set()
        """Connections that get no frames at the moment."""
        self.is_fetching = False
        self._unpack = unpack
        self._out: list[str] = []

    def take_out(self) -> str:
        """Return what's to be sent as a JSON list, once."""
        out, self._out = self._out, []
        return f"[{','.join(out)}]"

    def send(self, kind: str, **fields: object) -> None:
        """Queue a message for the page."""
        self._out.append(compact({"type": kind, **fields}))

    def emit(self, connection: str, name: str, payload: Mapping[str, Any] | str | None) -> None:
        """Queue an event for a socket, unless that's gone. Parts of a frame may be JSON already."""
        if connection not in self.sockets:
            return
        head = compact({"type": "event", "socket": self.sockets[connection], "name": name})
        text = dumps(payload) if isinstance(payload, dict) and has_encoded(payload) else compact(payload)
        self._out.append(f'{head[:-1]},"payload":{text}}}')
        if name in LAST_WORDS:
            self.emit(connection, "disconnect", "io server disconnect")
            del self.sockets[connection]
            self.closed.append(connection)

    def note_fetched(self, is_there: bool) -> None:
        """Unpack `EXPORTS`, which the page has tried to fetch."""
        self.is_fetching = False
        if is_there and self._unpack is not None:
            self._unpack(EXPORTS)
            self._unpack = None

    def in_slices(self, work: Work[Result], *, is_prefetch: bool = False) -> Work[Result]:
        """Do long work in turn with other tasks."""
        return work

    def in_spare_time(self, work: Work[None]) -> Work[None]:
        """Do the same: there's nobody else to give way to."""
        return work

    def retry_seconds(self, problem: CommandRefused) -> None:
        """Return None: no work is refused because of other work."""

    def renderer(self) -> Work[Callable[..., str]]:
        """Return a function that fills in a template, once the page has fetched what that takes."""
        if self._unpack is not None and not self.is_fetching:
            self.is_fetching = True
            self.send("need", file=EXPORTS)
        while self.is_fetching:
            yield
        if self._unpack is not None:
            raise CommandRefused(NOT_LOADED)
        return replay.renderer()

    def deliver(self, deliveries: Iterable[Delivery]) -> None:
        """Queue each payload for its tab."""
        for each in deliveries:
            if each.connection not in self.muted or each.event in LAST_WORDS:
                self.emit(each.connection, each.event, each.payload)

    def announce(self, messages: Iterable[Message]) -> None:
        """Queue each message for its screens."""
        for message in messages:
            for connection, group in self.groups.items():
                if message.to in (connection, group):
                    self.emit(connection, message.event, message.payload)

    def choose(self, letters: str) -> str:
        """Pick a letter of a hall's code."""
        return secrets.choice(letters)

    def before_loading(self, code: str) -> None:
        """Do nothing: there's no other process."""

    def before_starting(self, speaker: str, order: RunningOrder | None) -> None:
        """Do nothing: there's no other process."""
