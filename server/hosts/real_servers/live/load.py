"""Background traffic for real servers."""

from __future__ import annotations

import itertools
import threading
import time
from contextlib import suppress
from dataclasses import replace

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.live.watcher import PollWatcher
from server.simulator.cluster.commands import CommandRefused, StartLoad, StopLoad
from server.simulator.cluster.events import LoadChanged
from server.simulator.cluster.load import FIRST_KEYS, check_load
from server.simulator.cluster.settings import SECOND

BUSY_PER_SECOND = 40
CATCH_UP_SECONDS = 0.1
"""Traffic that has fallen further behind than this doesn't make up for it."""


class RealLoad:
    """Each kind of traffic of each client has a thread, and at most one unanswered operation for each key."""

    def __init__(self, watcher: PollWatcher) -> None:
        self.watcher = watcher
        self._loads: dict[tuple[str, str], StartLoad] = {}
        self._unanswered: dict[tuple[str, str], RealOperation] = {}
        self._values = itertools.count(1)
        self._lock = threading.Lock()

    def execute(self, command: StartLoad | StopLoad) -> list[LoadChanged]:
        """Start, change or stop traffic, and return the events for that. Raises `CommandRefused`."""
        if isinstance(command, StopLoad):
            stopped = [
                (client, kind)
                for client, kind in self._loads
                if command.client in (None, client) and command.operation_kind in (None, kind)
            ]
            self._use({name: load for name, load in self._loads.items() if name not in stopped})
            return [LoadChanged(*name, None) for name in stopped]
        check_load(command, ())
        if replace(command, key=None) != StartLoad(
            command.operation_kind, command.interval_us, command.client
        ):
            raise CommandRefused("Traffic on real servers takes only a rate, a key and a client.")
        self._use({**self._loads, (command.client, command.operation_kind): command})
        threading.Thread(target=self._send, args=(command,), daemon=True).start()
        return [LoadChanged(command.client, command.operation_kind, command.interval_us)]

    def _use(self, loads: dict[tuple[str, str], StartLoad]) -> None:
        rate = sum(SECOND / each.interval_us for each in loads.values())
        most = self.watcher.load_per_second_max
        if rate > most:
            raise CommandRefused(f"We can watch at most {most:,} operations a second on these servers.")
        self._loads, self.watcher.is_busy = loads, rate > BUSY_PER_SECOND

    def _send(self, load: StartLoad) -> None:
        kind, clients, due = load.operation_kind, self.watcher.cluster.clients, time.monotonic()
        keys = itertools.cycle([load.key] if load.key else FIRST_KEYS)
        key = next(keys)
        while self._loads.get((load.client, kind)) is load and not clients.is_closed:
            if time.monotonic() >= due and self._start(load.client, kind, key):
                key = next(keys)
                due = max(due + load.interval_us / SECOND, time.monotonic() - CATCH_UP_SECONDS)
            else:
                time.sleep(min(CATCH_UP_SECONDS, max(0.001, due - time.monotonic())))

    def _start(self, client: str, kind: str, key: str) -> bool:
        slot, leader = (kind, key if self.watcher.sees_order else ""), self.watcher.mirror.newest.name
        with self._lock, suppress(CommandRefused):
            last = self._unanswered.get(slot)
            if last is None or last.outcome != "pending" or last.node != leader:
                value = str(next(self._values)) if kind == "write" else None
                self._unanswered[slot] = self.watcher.cluster.clients.start(client, kind, key, value, leader)
                return True
        return False
