"""Takes the page's messages, gives each piece of work its turn, and returns what to keep and to send."""

from __future__ import annotations

import hashlib
import json
import logging
import time
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from server.hosts.api.calls import refusal
from server.hosts.api.messages import read_message, read_request
from server.hosts.api.routes import PHONES, needs_server
from server.hosts.api.service import Service
from server.hosts.in_browser.host import PageHost
from server.hosts.in_browser.requests import respond, text_of
from server.hosts.in_browser.store import HALLS_KEPT_MAX, VISITOR, PageStore
from server.runs.run.encoded import compact
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.answers import refused
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.first_runs import FIRST_SCENARIO, first_start, room_key
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.room import Room
from server.teaching.rooms.table import INTERRUPTED
from server.teaching.rooms.ticker import TICK_SECONDS
from server.work import Work

if TYPE_CHECKING:
    from server.hosts.in_browser.attempts import Attempt

log = logging.getLogger(__name__)

TOO_HEAVY = "This run is heavy for this device, so it's playing more slowly. Its results won't change."
ROOMS_MAX = 50
LIMITS = RoomLimits(rooms_max=ROOMS_MAX, command_seconds=0.4, shared_bytes_max=0, slowed_notice=TOO_HEAVY)
"""Nobody else waits for a command here, and there's no class to share runs with."""
TURN_SECONDS = 0.01
"""How long the engine works before it returns, so that the worker can take the next message."""
PLAY_SECONDS = 0.02
"""The rooms' turn. It's four slices, so that a heavy run keeps its speed while its history is replayed."""
FAILED = "Something went wrong in this page's simulator. Reload the page."

Fields = Mapping[str, Any]


class Engine:
    """The rooms and halls of one browser.

    `clock` is the wall time. `unpack` takes the name of a file that the page has fetched on request; without
    it, everything is at hand."""

    def __init__(
        self,
        catalogue: Catalogue,
        clock: Callable[[], float] | None = None,
        unpack: Callable[[str], None] | None = None,
    ) -> None:
        self.store, self.host = PageStore(), PageHost(unpack)
        timer, start = clock or time.perf_counter, Start(scenario=FIRST_SCENARIO)
        self.rooms = Rooms(catalogue, self.store, clock or time.time, LIMITS, start, timer)
        self.service = Service(self.rooms, catalogue, self.host)
        self._dispatcher = Dispatcher(self.rooms)
        self._lines: dict[object, deque[Work[None]]] = {}
        """The unfinished work of each socket, each request and the ticks. Lines take turns."""
        self._ticked_at = float("-inf")
        self._has_halls = False
        self._attempts: dict[str, Attempt] = {}
        """The attempt of each socket whose lesson was launched by a course platform."""

    def handle(self, text: str) -> str:
        """Take a message and work for a moment. Return `save`, `out` and `wake_ms` as JSON."""
        try:
            self._take(json.loads(text))
        except Exception:
            log.exception("The engine couldn't read a message.")
        turn = self.rooms.slices.begin(TURN_SECONDS)
        while self._lines:
            self._work_once()
            if turn.is_over() or self.host.is_fetching:
                break
        save, out = compact(self.store.take_changes()), self.host.take_out()
        return f'{{"save":{save},"out":{out},"wake_ms":{compact(self._wake_ms())}}}'

    def _take(self, message: Fields) -> None:
        connection = compact(message.get("socket"))
        match message["type"]:
            case "stored":
                self.store.receive(message["records"])
            case "loaded":
                self.host.note_fetched(not message.get("failed"))
            case "connect":
                self._queue(connection, self._connect(connection, message))
            case "event" | "advance":
                self._queue(connection, self._acknowledge(connection, message))
            case "disconnect":
                self._queue(connection, self._disconnect(connection))
            case "request":
                self._queue(object(), self._respond(message))
            case "tick" if "ticks" not in self._lines and self._until_tick_ms() == 0:
                self._ticked_at = self.rooms.slices.timer()
                self._queue("ticks", self._tick())
                if self._has_halls and "halls" not in self._lines:  # Making slides mustn't hold up rooms.
                    from server.hosts.api import halls

                    self._queue("halls", halls.tick(self.service))

    # --- taking turns ---

    def _queue(self, line: object, work: Work[None]) -> None:
        if line in self._lines:
            self._lines[line].append(work)
        else:
            self._lines = {line: deque([work]), **self._lines}  # A click goes before long work.

    def _work_once(self) -> None:
        """Let the first line work until it pauses, and send it to the back."""
        name = next(iter(self._lines))
        line = self._lines.pop(name)
        try:
            next(line[0])
        except Exception as end:
            line.popleft()
            if not isinstance(end, StopIteration):
                log.exception("The engine failed.")
        if line:
            self._lines[name] = line
        while self.host.closed:
            self._forget(self.host.closed.pop())

    def _wake_ms(self) -> int | None:
        if self._lines and not self.host.is_fetching:
            return 0
        return self._until_tick_ms() if self.host.sockets or self._lines else None

    def _until_tick_ms(self) -> int:
        return round(1000 * max(0.0, self._ticked_at + TICK_SECONDS - self.rooms.slices.timer()))

    def _tick(self) -> Work[None]:
        turn = self.rooms.slices.begin(PLAY_SECONDS)
        for deliveries in self.rooms.tick():
            self.host.deliver(deliveries)
            self.rooms.shares.end()
            if turn.is_over():
                yield
                turn = self.rooms.slices.begin(PLAY_SECONDS)
        self._report_attempts()

    def _report_attempts(self) -> None:
        for connection, attempt in self._attempts.items():
            room = self.rooms.table.by_connection.get(connection)
            if room is not None and not room.is_loading and (report := attempt.news(room.run)) is not None:
                self.host.emit(connection, "attempt", report)

    # --- sockets ---

    def _connect(self, connection: str, message: Fields) -> Work[None]:
        self._forget(connection)
        self.host.sockets[connection] = message["socket"]
        auth, is_hall = message.get("auth") or {}, message.get("namespace") == "/hall"
        try:
            if is_hall:
                yield from self._join(connection, auth)
            else:
                yield from self._open(connection, auth, message.get("at_us"))
        except Interrupted as problem:
            self.host.emit(connection, "interrupted" if is_hall else INTERRUPTED, problem.status)
        except Exception as problem:
            self.host.emit(connection, "closed" if is_hall else "room.closed", {"says": str(_told(problem))})

    def _open(self, connection: str, auth: Fields, at_us: int | None) -> Work[None]:
        key = room_key(_visitor(auth.get("room")), auth.get("page"))
        is_new = key not in self.rooms.table.by_key and self.store.load(key) is None
        self.host.emit(connection, "connect", {"is_new": is_new})
        deliveries = self.rooms.open(key, connection, first_start(auth.get("page")))
        if (course := auth.get("course")) is not None:
            from server.hosts.in_browser.attempts import Attempt

            attempt = Attempt(
                self.service.library, course["lesson"], course["saved"], course.get("characters_max")
            )
            self._attempts[connection], room = attempt, self.rooms.table.room_for(connection)
            room.start = replace(room.start, kept={attempt.lesson: attempt.record})
        if is_new and at_us:
            deliveries = [each for each in deliveries if each.connection != connection]
        self.host.deliver(deliveries)
        if is_new and at_us:
            yield from self._advance(connection, at_us)
        # A page that shows a recording doesn't wait for a keyframe, and a loading room would refuse it.
        while (loading := self.rooms.table.by_connection.get(connection)) and _loads_unseen(loading):
            self.rooms.ticker.work_safely(loading)
            yield

    def _advance(self, connection: str, at_us: int) -> Work[None]:
        """Play a room to where the page's recording stands, or until it stops, and send only a keyframe."""
        room = self.rooms.table.room_for(connection)
        self.host.muted.add(connection)  # Ticks go on meanwhile.
        try:
            while self.rooms.table.by_connection.get(connection) is room and (
                room.is_loading or (room.playback.playing and room.run.now_us < at_us)
            ):
                room.wall, room.playback.target_us = self.rooms.wall(), float(at_us)
                self.rooms.ticker.work_safely(room)
                room.playback.target_us = float(room.run.now_us)
                yield
        finally:
            self.host.muted.discard(connection)
        self.host.deliver(self.rooms.actions.resync(connection))

    def _join(self, connection: str, auth: object) -> Work[None]:
        from server.hosts.api import halls
        from server.teaching.lectures.halls import group
        from server.teaching.lectures.requests import JoinRequest

        request = read_message({"join": JoinRequest}, "join", auth)
        if request.role == "phone":
            raise CommandRefused(needs_server(PHONES))
        self._has_halls, self.host.groups[connection] = True, ""
        self.service.halls.limits = replace(self.service.halls.limits, stored_max=HALLS_KEPT_MAX)
        self.host.emit(connection, "connect", None)
        hall = yield from halls.carry_out(
            self.service, self.service.halls.join_speaker(connection, request, _visitor(request.room))
        )
        self.host.groups[connection] = group(hall, request.role)
        with self.rooms.locked():
            self.service.halls.welcome(hall, [], needs_server(PHONES))
        halls.announce(self.service)

    def _acknowledge(self, connection: str, message: Fields) -> Work[None]:
        name, payload = message.get("name"), message.get("payload", {})
        answer: Fields = {"ok": True}
        try:
            if message["type"] == "advance":
                yield from self._advance(connection, message["at_us"])
            elif connection in self.host.groups:
                from server.hosts.api.halls import answer_screen

                answer = yield from answer_screen(self.service, connection, name, payload)
            else:
                done = yield from self._dispatcher.carry_out(connection, read_request(name, payload))
                self.host.deliver(done.deliveries)
                self._report_attempts()  # Before the answer, after which the page may reload.
                answer = done.answer
        except Exception as problem:
            answer = refused(_told(problem))
        if message.get("id") is not None:
            self.host.send("ack", socket=message["socket"], id=message["id"], payload=answer)

    def _disconnect(self, connection: str) -> Work[None]:
        yield from ()
        self._forget(connection)

    def _forget(self, connection: str) -> None:
        self.host.sockets.pop(connection, None)
        self._attempts.pop(connection, None)
        self.rooms.table.disconnect(connection)
        if self.host.groups.pop(connection, None) is not None:
            self.service.halls.leave(connection)

    # --- requests ---

    def _respond(self, message: Fields) -> Work[None]:
        try:
            reply = yield from respond(self.service, _visitor(message.get("room")), message)
        except Exception as problem:
            reply = refusal(str(_told(problem)), 500)
        headers = {"Content-Type": reply.mimetype, **reply.headers}
        self.host.send(
            "response", id=message.get("id"), status=reply.status, headers=headers, body=text_of(reply)
        )


def _loads_unseen(room: Room) -> bool:
    """Return whether a room is being restored without a picture. One that shows it can be started over."""
    return room.playback.replay is not None and not room.playback.replay.is_shown


def _visitor(token: object) -> str:
    """Return whose rooms a page shows: a frame's own if it has a token."""
    return VISITOR if token is None else hashlib.sha256(compact(token).encode()).hexdigest()


def _told(problem: Exception) -> CommandRefused:
    """Return a refusal as it is. Log any other error, and return a refusal that doesn't blame the visitor."""
    if isinstance(problem, CommandRefused):
        return problem
    log.error("A message could not be handled.", exc_info=problem)
    return CommandRefused(FAILED)
