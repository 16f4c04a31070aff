"""The real clusters of a web server: whose they are, how many there may be, and when they stop."""

from __future__ import annotations

import os
import threading
import time
from dataclasses import dataclass

from server.hosts.real_servers.drivers import WATCHED
from server.hosts.real_servers.live.process import STOPPED, LiveCluster
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import LIVE
from server.teaching.rooms.registry import Rooms

CLUSTERS_MAX = 2
UNWATCHED_SECONDS = 60.0
"""How long servers keep running after their page is closed."""
SWEEP_SECONDS = 5.0
TITLES = {name: SYSTEMS[name].title if name in SYSTEMS else name for name in WATCHED}
"""The systems that can be started, with the names that a page shows for them."""


@dataclass(slots=True)
class Hosted:
    """One visitor's servers."""

    name: str
    """The name of their run in the catalogue."""
    cluster: LiveCluster
    watched_at: float


class Hosting:
    """The real clusters of this server, at most one for each room."""

    def __init__(self, rooms: Rooms) -> None:
        self.rooms = rooms
        self.hosted: dict[str, Hosted] = {}
        self._changing = threading.Lock()

    def start(self, key: str, system: str) -> str:
        """Start servers in place of a room's last ones, and return the name of their run."""
        if system not in WATCHED:
            raise CommandRefused(f"Choose one of {', '.join(WATCHED)}.")
        with self._changing:
            others = [each for owner, each in self.hosted.items() if owner != key]
            if sum(each.cluster.tape.is_live for each in others) >= CLUSTERS_MAX:
                raise CommandRefused(
                    f"{CLUSTERS_MAX} real clusters are already running. Stop one of them first."
                )
            cluster, name = LiveCluster(system), LIVE + os.urandom(12).hex()
            self._remove(key)
            self.hosted[key] = Hosted(name, cluster, self.rooms.wall())
            self.rooms.catalogue.live[name] = cluster.scenario
            return name

    def cluster(self, key: str) -> LiveCluster:
        """Return a room's servers. Raises `CommandRefused` if it has none."""
        if key not in self.hosted:
            raise CommandRefused(STOPPED)
        return self.hosted[key].cluster

    def keep_sweeping(self) -> None:
        """Sweep for as long as the server runs."""
        while True:
            time.sleep(SWEEP_SECONDS)
            self.sweep()

    def sweep(self) -> None:
        """Stop the servers that no page has shown for a while."""
        with self._changing:
            for key, each in list(self.hosted.items()):
                if self._shown(key) == each.name:
                    each.watched_at = self.rooms.wall()
                elif self.rooms.wall() - each.watched_at >= UNWATCHED_SECONDS:
                    self._remove(key)

    def _shown(self, key: str) -> str | None:
        try:
            return self.rooms.table.look(key).start.scenario
        except CommandRefused:
            return None

    def _remove(self, key: str) -> None:
        if (hosted := self.hosted.pop(key, None)) is not None:
            hosted.cluster.stop()
            del self.rooms.catalogue.live[hosted.name]
