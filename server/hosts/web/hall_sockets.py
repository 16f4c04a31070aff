"""The sockets of walls, consoles and phones, in the namespace `/hall`."""

from __future__ import annotations

import logging
from typing import Any

from flask_socketio import ConnectionRefusedError

from server.hosts.api.halls import announce, answer_screen, carry_out, tick
from server.hosts.api.messages import read_message
from server.hosts.api.service import Service
from server.hosts.web import reach, reconnecting
from server.hosts.web.process.scheduler import Busy
from server.hosts.web.sockets import Sockets, current_connection
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.halls import NO_ROOM, group
from server.teaching.lectures.requests import REQUESTS, JoinRequest
from server.teaching.rooms.answers import refused
from server.teaching.rooms.leases import Interrupted
from server.work import finish

log = logging.getLogger(__name__)

NAMESPACE = "/hall"
TICK_SECONDS = 0.05


class HallSockets:
    """Passes requests from connections to the halls, and their documents back."""

    def __init__(self, sockets: Sockets, service: Service) -> None:
        self._service, self._rooms, self._visitors = service, sockets.rooms, sockets.visitors
        self._socketio = socketio = sockets.socketio
        self._is_full = sockets.is_full
        self.halls = service.halls
        socketio.on_event("connect", self.connect, NAMESPACE)
        socketio.on_event("disconnect", self.disconnect, NAMESPACE)
        socketio.on_event("*", sockets.metrics.timed(self.request, REQUESTS), NAMESPACE)

    def connect(self, auth: object = None) -> None:
        """Let a screen follow its hall, or tell it why it can't."""
        connection, server = current_connection(), self._socketio.server
        reconnecting.greet(self._socketio, NAMESPACE)
        try:
            request = read_message({"join": JoinRequest}, "join", auth)
            if request.role == "phone":
                if self._is_full():
                    raise CommandRefused(NO_ROOM)
                transport = server.transport(connection, NAMESPACE) if request.test else ""
                with self._rooms.locked():
                    hall = self.halls.join_phone(connection, request, transport)
                    if not server.manager.is_connected(connection, NAMESPACE):
                        self.halls.leave(connection)  # It left while the store was being asked.
                        return
                    server.enter_room(connection, group(hall, "phone"), NAMESPACE)
            else:
                speaker = self._visitors.key(request.room or self._visitors.cookie())
                hall = finish(carry_out(self._service, self.halls.join_speaker(connection, request, speaker)))
                if not server.manager.is_connected(connection, NAMESPACE):
                    self.disconnect()  # It left while its slide was being made.
                    return
                with self._rooms.locked():
                    server.enter_room(connection, group(hall, request.role), NAMESPACE)
                    self.halls.welcome(hall, *reach.addresses())
        except CommandRefused as problem:
            self.disconnect()
            if isinstance(problem, Interrupted):
                self._socketio.emit("interrupted", problem.status, to=connection, namespace=NAMESPACE)
            elif not isinstance(problem, Busy):  # Without a reason, the page tries again.
                self._socketio.emit("closed", {"says": str(problem)}, to=connection, namespace=NAMESPACE)
            raise ConnectionRefusedError(str(problem)) from None
        announce(self._service)

    def disconnect(self, reason: object = None) -> None:
        """Take a screen out of its hall."""
        with self._rooms.locked():
            self.halls.leave(current_connection())

    def request(self, name: object, *payloads: object) -> dict[str, Any]:
        """Carry out a message and return its acknowledgement, or a refusal that says why."""
        if reconnecting.is_replaced():
            return dict(refused(CommandRefused(reconnecting.REPLACED)))
        payload = payloads[0] if len(payloads) == 1 else None
        return finish(answer_screen(self._service, current_connection(), name, payload))

    def play(self) -> None:
        """Tick the halls forever."""
        while True:
            try:
                self.tick()
            except Exception:
                log.exception("A tick of the lectures failed.")
            self._socketio.sleep(TICK_SECONDS)

    def tick(self) -> None:
        """Make the halls' next slides, and send what has changed before, meanwhile and afterwards."""
        for _ in tick(self._service):
            self._socketio.sleep(0)
