"""The sockets that requests come in on and frames go out on, and the loop that advances all rooms."""

from __future__ import annotations

import itertools
import logging
import time
from collections.abc import Iterable
from functools import partial
from typing import Any, cast

import flask
from engineio.payload import Payload
from flask_socketio import ConnectionRefusedError, SocketIO
from socketio.packet import EVENT, Packet

from server.hosts.api.calls import UNKNOWN_ROOM
from server.hosts.api.messages import read_request
from server.hosts.web import reconnecting, routing
from server.hosts.web.encoding import encode_payload
from server.hosts.web.middleware import is_from_here
from server.hosts.web.process.metrics import Metrics
from server.hosts.web.process.scheduler import PATIENCE_SECONDS, share_sockets
from server.hosts.web.visitors import Visitors
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.documents import LIVE_PAGE
from server.teaching.lessons.library import Library, watch
from server.teaching.rooms.answers import Answer, refused
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.dispatcher import Dispatcher, Done
from server.teaching.rooms.first_runs import first_start
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import REQUESTS
from server.teaching.rooms.shares import visitor_of
from server.teaching.rooms.table import INTERRUPTED
from server.teaching.rooms.ticker import TICK_SECONDS, rest_seconds

log = logging.getLogger(__name__)

PACKETS_PER_POST_MAX = 128
"""How many messages a browser without WebSocket can send in one request."""
PING_SECONDS = 10
"""A proxy must wait longer than this for a silent worker, but turn to another one before a browser gives up
on a new connection, which is after 20 s at most."""
LOOK_TICKS = 20
"""How many ticks pass between checks for changed lesson files."""
SOCKETS_SHARE_MAX = 7 / 8
"""The share of all connections that tabs and phones may hold. The rest load pages, and carry refusals."""
FULL = "This server is full. Try again in a few minutes."
STOPPING = "The server is restarting, so nothing was changed. Try again in a moment."


class CarefulPacket(Packet):  # type: ignore[misc]
    """A packet that never fails to decode: an unreadable one becomes an unknown message.

    An unknown message is refused with a sentence; an exception here would only log a traceback."""

    uses_binary_events = False  # Otherwise the library searches every frame for bytes, which is slow.
    packet_type: int
    namespace: str | None
    data: Any

    def __init__(self, *arguments: Any, encoded_packet: object = None, **options: Any) -> None:
        super().__init__(*arguments, encoded_packet=encoded_packet, **options)
        if encoded_packet is not None and not encoded_packet:
            self.data = [""]  # The library doesn't decode an empty packet, and then fails on it.

    def encode(self) -> Any:
        """Return the packet as text. Parts of a frame may be JSON already."""
        if self.packet_type != EVENT or not isinstance(self.data[-1], dict):
            return super().encode()
        head = Packet(EVENT, self.data[:-1], self.namespace, self.id).encode()
        return f"{head[:-1]},{encode_payload(self.data[-1])}]"

    def decode(self, encoded_packet: object) -> int:
        try:
            if not isinstance(encoded_packet, str):
                raise ValueError("binary")
            attachments: int = super().decode(encoded_packet)
            if attachments or self.packet_type not in range(4) or not self._is_readable():
                raise ValueError("not a message of ours")
        except (ValueError, RecursionError):
            self.packet_type, self.namespace, self.data = EVENT, None, [""]
        return 0

    def _is_readable(self) -> bool:
        """Return whether this isn't an event, or is one whose name the socket library doesn't reserve."""
        if self.packet_type != EVENT:
            return True
        name = self.data[0] if isinstance(self.data, list) and self.data else None
        return isinstance(name, str) and name not in ("*", "connect", "disconnect")


def make_socketio(app: flask.Flask, async_mode: str, message_bytes_max: int) -> SocketIO:
    """Return the socket server, configured for this application."""
    Payload.max_decode_packets = PACKETS_PER_POST_MAX
    # The library logs any garbage that a client sends. `Sockets.failed` logs our own errors.
    silent = logging.getLogger(f"{__name__}.transport")
    silent.setLevel(logging.CRITICAL)
    return SocketIO(
        app,
        async_mode=async_mode,
        logger=silent,
        engineio_logger=silent,
        serializer=CarefulPacket,
        cors_allowed_origins=lambda origin, environ: is_from_here(environ),
        max_http_buffer_size=message_bytes_max,
        manage_session=False,
        async_handlers=False,  # Each connection's requests are carried out in order.
        always_connect=True,  # Lets a refused connection receive a message that its page can show.
        ping_interval=PING_SECONDS,
        ping_timeout=30,
    )


class Sockets:
    """Passes requests from connections to the dispatcher, and deliveries back."""

    def __init__(self, socketio: SocketIO, rooms: Rooms, library: Library, visitors: Visitors) -> None:
        self.socketio = socketio
        self.rooms = rooms
        self.dispatcher = Dispatcher(rooms)
        self.library = library
        self.visitors = visitors
        self.tick_seconds = TICK_SECONDS
        self.metrics = Metrics()
        self.connections_max = float("inf")
        """How many connections the process can hold."""
        self._is_stopping = False
        rooms.ticker.backlog = self.backlog
        visitors.scheduler.memory_turn = partial(
            rooms.table.budget.second_run, patience=PATIENCE_SECONDS, sleep=socketio.sleep
        )
        share_sockets(socketio, visitors.scheduler)
        socketio.on_event("connect", self.connect)
        socketio.on_event("disconnect", self.disconnect)
        socketio.on_event("*", self.metrics.timed(self.request, REQUESTS))
        socketio.on_error_default(self.failed)

    def connect(self, auth: object = None) -> None:
        """Open a tab's room. The cookie identifies it; in another site's frame, which has no cookie, the
        token in the page does."""
        said = auth if isinstance(auth, dict) else {}
        token, page = said.get("room"), said.get("page")
        connection = current_connection()
        reconnecting.greet(self.socketio, "/")
        try:
            cookie = token if isinstance(token, str) else self.visitors.cookie()
            key = self.visitors.key(cookie, page)
            if cookie is None or key is None:
                raise CommandRefused(UNKNOWN_ROOM)
            if page != LIVE_PAGE and self.is_full():
                raise CommandRefused(FULL)
            if (route := routing.corrected_key(cookie, page)) is not None:
                self.socketio.emit("route", {"key": route}, to=connection)
                raise ConnectionRefusedError("Connect again with the routing key that was just sent.")
            with self.visitors.scheduler.paid_by(visitor_of(key)):
                self.deliver(self.rooms.open(key, connection, first_start(page)))
            if not self.socketio.server.manager.is_connected(connection, "/"):
                self.disconnect()  # It left while the store was being asked.
        except Interrupted as problem:
            self.socketio.emit(INTERRUPTED, problem.status, to=connection)
            raise ConnectionRefusedError(str(problem)) from None
        except CommandRefused as problem:
            says = {"says": str(problem)}
            self.socketio.emit("room.closed", says, to=connection)
            raise ConnectionRefusedError(str(problem), says) from None

    def disconnect(self, reason: object = None) -> None:
        """Take a closed tab out of its room."""
        self.rooms.table.disconnect(current_connection())

    def request(self, name: object, *payloads: object) -> Answer:
        """Carry out a message and return its acknowledgement, or a refusal that says why."""
        try:
            if self._is_stopping:
                raise CommandRefused(STOPPING)
            if reconnecting.is_replaced():
                raise CommandRefused(reconnecting.REPLACED)
            if len(payloads) > 1:
                raise CommandRefused("A message takes a single JSON object.")
            request = read_request(name, payloads[0] if payloads else {})
            room = self.rooms.table.by_connection.get(current_connection())
            visitor = current_connection() if room is None else visitor_of(room.key)
            with self.visitors.scheduler.paid_by(visitor):
                work = self.dispatcher.carry_out(current_connection(), request)
                try:
                    next(work)
                except StopIteration as end:
                    done: Done = end.value
                else:  # It takes longer than a slice.
                    done = self.visitors.scheduler.run_in_slices(visitor, work)
                self.deliver(done.deliveries)
            return done.answer
        except CommandRefused as problem:
            return refused(problem)

    def failed(self, problem: Exception) -> Answer:
        """Log an error of our own, and return an answer that doesn't blame the request."""
        log.error("A message could not be handled.", exc_info=problem)
        return refused(CommandRefused("Something went wrong on the server. Nothing was changed."))

    def deliver(self, deliveries: Iterable[Delivery]) -> None:
        """Queue each payload for its connection."""
        for delivery in deliveries:
            self.socketio.emit(delivery.event, delivery.payload, to=delivery.connection)
            if delivery.event == INTERRUPTED:
                self.socketio.server.disconnect(delivery.connection, "/")

    def backlog(self, connection: str) -> int:
        """Return how many packets are waiting to be sent to a connection."""
        server = self.socketio.server
        transport = server.eio.sockets.get(server.manager.eio_sid_from_sid(connection, "/"))
        return 0 if transport is None else cast(int, transport.queue.qsize())

    def is_full(self) -> bool:
        """Return whether the tab or phone that's connecting is one too many."""
        count = sum(len(groups.get(None, ())) for groups in self.socketio.server.manager.rooms.values())
        return count > self.connections_max * SOCKETS_SHARE_MAX

    def is_idle(self) -> bool:
        """Return whether no tab, wall or phone is connected."""
        return not self.socketio.server.eio.sockets

    def play(self) -> None:
        """Tick all rooms until the server stops."""
        for count in itertools.takewhile(lambda _: not self._is_stopping, itertools.count()):
            began_at, due_at = self.rooms.wall(), time.monotonic() + self.tick_seconds
            self.tick()
            if count % LOOK_TICKS == 0:
                watch(self.library)
            self.socketio.sleep(rest_seconds(began_at, self.rooms.wall(), self.tick_seconds))
            self.metrics.note_tick(time.monotonic() - due_at)

    def finish(self, seconds: float) -> None:
        """Refuse further requests to rooms, and wait at most `seconds` for those begun to be answered."""
        self._is_stopping = True
        end_at = time.monotonic() + seconds
        while self.metrics.in_progress and time.monotonic() < end_at:
            self.socketio.sleep(TICK_SECONDS)
        self.socketio.sleep(2 * TICK_SECONDS)  # The last answers are still queued.

    def tick(self) -> None:
        """Advance every room once. Errors are logged and don't stop later ticks."""
        try:
            for deliveries in self.rooms.tick():
                self.deliver(deliveries)
                self.rooms.shares.end()
                self.visitors.scheduler.make_way()
                if self._is_stopping:  # The time that's left is for answering and saving.
                    break
        except Exception:
            log.exception("A tick failed.")


def current_connection() -> str:
    """Return the id of the connection that sent the current message."""
    return cast(str, flask.request.sid)  # type: ignore[attr-defined]
