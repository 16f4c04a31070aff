"""Part `workers`: how many rooms two workers keep at full speed, beside one, behind nginx on PostgreSQL.

Each worker gets more busy rooms than it can play, and their speeds add up to the figure. With fewer than
three cores, a miss isn't counted, because nginx, PostgreSQL and the clients take time from the workers.
"""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from contextlib import closing
from statistics import median
from time import perf_counter
from typing import TYPE_CHECKING

from server.hosts.real_servers.problems import NotInstalled

from .report import Row
from .websockets import Client, Clients

if TYPE_CHECKING:
    from .school import School

WHAT = "workers: busy rooms that two hold"
ROOMS = 8
"""For each worker: more than it can play at full speed."""
LOAD = ("set outstanding none", "set apply 0ms", "load writes 400/s", "load reads 1600/s by 2")
ROUNDS = 3
LISTEN_SECONDS = 2.5
NOW = re.compile(rb'"now_us": ?(\d+)')


class Tab(Client):
    """A room's tab that only reads the time off each frame."""

    namespace = ""
    now_us = 0

    def _take(self, packet: bytes) -> None:
        if not packet.startswith((b'42["frame"', b'42["keyframe"')):
            super()._take(packet)
        elif found := NOW.search(packet):
            self.now_us, self.heard_at = int(found[1]), perf_counter()


def workers() -> list[Row]:
    """Overload one worker and then both, and add up the speeds of their rooms."""
    try:
        from .postgres import Postgresql
        from .school import School

        with (
            Postgresql(is_durable=True) as postgresql,
            School(postgresql.new_database(), has_tls=False) as school,
            closing(Clients()) as clients,
        ):
            one, two, cores = _measure(school, clients)
    except (ImportError, NotInstalled) as problem:
        return [Row(WHAT, f"not measured: {problem}")]
    allowed = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    measured = f"{two:.1f}, on {cores:.2f} of {allowed} cores"
    if one > 0.9 * ROOMS:
        measured += ", but one worker wasn't overloaded"
    return [Row(WHAT, measured, f"{one:.1f}, one worker", one / two)]


def _measure(school: School, clients: Clients) -> tuple[float, float, float]:
    """Return the rooms that one worker holds, those that two hold, and the cores that those two got."""
    import psutil

    def ask(tabs: Sequence[Tab], event: str, **payload: object) -> None:
        before = {tab: tab.oks for tab in tabs}
        for tab in tabs:
            tab.emit(event, payload)
        clients.wait(tabs, lambda tab: tab.oks > before[tab])

    def busy_seconds() -> float:
        return sum(sum(psutil.Process(each.process.pid).cpu_times()[:2]) for each in school.workers.values())

    def hold(tabs: Sequence[Tab]) -> tuple[float, float]:
        ask(tabs, "playback", action="play")
        clients.rest(1.0)
        starts, began_at, busy = [(tab.now_us, tab.heard_at) for tab in tabs], perf_counter(), busy_seconds()
        clients.rest(LISTEN_SECONDS)
        cores = (busy_seconds() - busy) / (perf_counter() - began_at)
        speeds = [
            (tab.now_us - now_us) / 1e6 / (tab.heard_at - heard_at)
            for tab, (now_us, heard_at) in zip(tabs, starts, strict=True)
            if tab.heard_at > heard_at
        ]
        ask(tabs, "playback", action="pause")
        return sum(speeds), cores

    placed: dict[int, list[Tab]] = {port: [] for port in school.ports}
    while any(len(tabs) < ROOMS for tabs in placed.values()):
        visitor = school.visit()
        if len(tabs := placed[school.worker_of(visitor.route)]) < ROOMS:
            tabs += clients.add([Tab(school.host, {"room": visitor.token}, visitor.route)])
            # With a seed and a command of its own, a room can't share its run.
            ask(tabs[-1:], "restart", seed=sum(map(len, placed.values())))
            ask(tabs[-1:], "playback", action="steady")
            for line in LOAD:
                ask(tabs[-1:], "press", commands=[line])
            ask(tabs[-1:], "playback", action="pause")
    first, second = placed.values()
    turns = [(hold([first, second][at % 2])[0], *hold(first + second)) for at in range(ROUNDS)]
    one, two, cores = map(median, zip(*turns, strict=True))
    return one, two, cores
