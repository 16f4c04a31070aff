"""A server without sockets, with a tab for each of three learners."""

from __future__ import annotations

import json
from collections.abc import Generator
from typing import Any

from server.hosts.api.messages import read_request
from server.hosts.web.stores.store import Store
from server.observers.view.document import apply_patches
from server.runs.run.encoded import dumps
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.answers import refused
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.downloads import make_file
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.registry import Rooms
from server.work import finish
from tests.support.rooms import FakeClock, FakeTimer

LEARNERS = ("ann", "bob", "cat")
LIMITS = RoomLimits(
    history_steps=150, steps_per_frame_max=60, shared_steps_per_flush_max=60, requests_burst=1e6
)


class Classroom:
    """A server with a tab for each learner. It collects all that they get, as JSON reads it."""

    def __init__(self, limits: RoomLimits = LIMITS, catalogue: Catalogue | None = None) -> None:
        self.clock, self.store, self.limits = FakeClock(), Store(None), limits
        self.catalogue = catalogue or ours()
        self.got: list[Any] = []
        self.timer: FakeTimer | None = None
        self._start()

    def _start(self) -> None:
        self.rooms = Rooms(self.catalogue, self.store, self.clock, self.limits, timer=self.timer)
        for name in LEARNERS:
            self._take(self.rooms.open(name, name))

    def restart(self) -> None:
        self.rooms.save()
        self._start()

    def _take(self, deliveries: list[Delivery]) -> None:
        self.got += [(each.connection, each.event, json.loads(dumps(each.payload))) for each in deliveries]

    def run(self, name: str) -> Any:
        return self.rooms.table.by_key[name].run

    def send(self, name: str, event: str, **fields: Any) -> Any:
        try:
            answer, deliveries = finish(Dispatcher(self.rooms).carry_out(name, read_request(event, fields)))
        except CommandRefused as problem:
            answer, deliveries = refused(problem), []
        self._take(deliveries)
        self.got.append(answer)
        return answer

    def tick(self, seconds: float = 0.05, times: int = 1) -> None:
        for _ in range(times):
            self.clock.now += seconds
            for deliveries in self.rooms.tick():
                self._take(deliveries)

    def fetch(self, work: Generator[None, None, Any]) -> None:
        try:
            self.got.append(finish(work))
        except CommandRefused as problem:
            self.got.append(str(problem))

    def export(self, name: str, file: str) -> None:
        self.fetch(make_file(self.rooms, self.rooms.table.by_key[name], file, str))

    def recall(self, name: str) -> None:
        """Collect the history's newest steps, and the state that all of its steps lead to."""
        if not self.rooms.table.by_key[name].is_loading:
            history = json.loads(dumps(finish(self.rooms.past.history(name)) or {}))
            state, steps = history["state"], history["steps"]
            newest = json.dumps(steps[-self.limits.history_steps :])
            for step in steps:
                state = apply_patches(state, step["patches"])
            self.got.append((history["run"], newest, state))
