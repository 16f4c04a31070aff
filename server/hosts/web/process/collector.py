"""Collects the server's garbage without long pauses.

Python's full collection stops everything for about a second for each million objects, so it doesn't run by
itself. Young objects are collected often, and finished runs are freed in slices. A cluster is full of
cycles, so it waits for a full collection, but without the events that take most of its memory.
"""

from __future__ import annotations

import gc
import itertools
import sys
from collections import deque
from collections.abc import Callable
from typing import Any

from server.runs.run.run import Run
from server.simulator.cluster.event_log import EventLog
from server.teaching.rooms.slices import Slices
from server.work import Work

YOUNG_SECONDS = 0.02
"""How often young objects are collected. Python's own trigger misses a run that frees as much as it makes."""
FREE_SECONDS = 0.5
"""How often to look for finished runs."""
FULL_EVERY = 3_000
"""After how many collections of young objects it checks whether a full collection is due."""
IDLE_GROWTH = 1.25
"""How much the heap must grow for a full collection while nobody is connected."""
BUSY_GROWTH_BLOCKS = 20_000_000
"""The growth at which there's one anyway, if the heap has doubled too: about 2 GB."""
FREED_RUNS_MAX = 5_000
"""After this many finished runs there's one too. Each leaves its cluster and its connections in cycles,
which take about 0.1 MB."""
FREED_PER_PAUSE = 1_000
LARGE_FROM = 50
GROWING = ("server.observers.guarantees", "server.observers.narration", "server.observers.view")
"""The packages whose objects grow with a run."""
NEVER = 2**31 - 1


class Collector:
    """The background tasks that take the place of automatic full collections."""

    def __init__(
        self,
        slices: Slices,
        sleep: Callable[[float], object],
        is_idle: Callable[[], bool],
        is_needed: Callable[[], bool] = lambda: False,
    ) -> None:
        self._slices, self._sleep, self._is_idle = slices, sleep, is_idle
        self._is_needed = is_needed
        """Returns True if rooms need the memory that a full collection would free."""
        self._blocks = sys.getallocatedblocks()
        """The size of the heap after the last full collection."""
        self._ended = deque[dict[str, Any]]()
        self._freed_count = 0
        """The runs that have been freed since the last full collection."""

    def collect(self) -> None:
        """Collect garbage forever."""
        gc.set_threshold(*gc.get_threshold()[:2], NEVER)
        gc.freeze()  # The program and its lessons stay.
        gc.enable()
        for count in itertools.count(1):
            self._sleep(YOUNG_SECONDS)
            gc.collect(1)
            is_needed = not self._ended and self._is_needed()  # A run that isn't dropped holds its cluster.
            if is_needed or (count % FULL_EVERY == 0 and self.is_full_due(sys.getallocatedblocks())):
                gc.collect()
                self._blocks, self._freed_count = sys.getallocatedblocks(), 0

    def is_full_due(self, blocks: int) -> bool:
        """Return whether a heap of this many memory blocks is worth a full collection now."""
        if self._freed_count >= FREED_RUNS_MAX:
            return True
        if self._is_idle():
            return blocks > self._blocks * IDLE_GROWTH
        return blocks > self._blocks + max(self._blocks, BUSY_GROWTH_BLOCKS)

    def free_runs(self) -> None:
        """Free finished runs forever."""
        Run.ended = self._ended
        while True:
            self._sleep(FREE_SECONDS)
            while self._ended:
                self._freed_count += 1
                for _ in self._slices.cut(drop(self._ended[0])):
                    self._sleep(0)
                self._ended.popleft()


def drop(parts: dict[str, Any]) -> Work[None]:
    """Let go of a finished run's parts and its cluster's past events, pausing regularly.

    The items of large containers are held until last, or they'd all be freed at once. No part is emptied, so
    anybody who still holds one can go on using it."""
    items = yield from _items_within(list(parts.values()))
    if isinstance(cluster := parts.get("simulation"), EventLog):
        items += cluster.trace
        cluster.trace, cluster.first_sequence = [], cluster.event_count
    parts.clear()
    while items:
        yield
        del items[-FREED_PER_PAUSE:]


def _items_within(objects: list[Any]) -> Work[list[object]]:
    """Return the items of the large containers that these objects lead to."""
    items, seen = list[object](), set[int]()
    for each in objects:
        is_container = isinstance(each, dict | list | deque)
        if (is_container or type(each).__module__.startswith(GROWING)) and id(each) not in seen:
            seen.add(id(each))
            (items if is_container and len(each) > LARGE_FROM else objects).extend(gc.get_referents(each))
            yield
    return items
