"""Frees finished runs in small steps.

A run is full of reference cycles, so only Python's full garbage collection would free it. That looks at every
object of every room without a pause, which takes about a second for each million.
"""

from __future__ import annotations

import gc
import sys
from collections import Counter
from collections.abc import Iterator
from types import FunctionType, ModuleType
from weakref import WeakKeyDictionary, ref

from server.cluster import Simulation
from server.cluster.client import Client
from server.cluster.machine import Node
from server.cluster.network import Network
from server.cluster.replica import Replica
from server.rooms.shared_play import SharedPlay
from server.run.run import Run
from server.work import Work

NEARBY_MAX = 1_500
"""How many objects around a run are searched for its references to itself."""
ITEMS_MAX = 100
"""A container with more items holds data, and isn't searched."""
FREED_PER_PAUSE = 500
PARTS = (Simulation, Network, Node, Replica, Client)
"""Objects that belong to one run only, and that its large cycles go through."""


class DeadRuns:
    """Finds the runs that nothing uses any more."""

    def __init__(self) -> None:
        self._references: WeakKeyDictionary[Run, int] = WeakKeyDictionary()
        """How many references each run had when it was last found to be in use."""
        self.freed_count = 0

    def free(self) -> Work[None]:
        """Free every such run, pausing regularly."""
        for run in self._changed():
            if garbage := _garbage_around(run):
                self.freed_count += 1
                yield from _take_apart(garbage)
            yield

    def _changed(self) -> list[ref[Run]]:
        """Return the runs that have gained or lost a reference since the last look."""
        before = self._references
        # A shared run has no cycles, so it frees itself.
        self._references = WeakKeyDictionary(
            {run: sys.getrefcount(run) for run in Run.existing if not isinstance(run, SharedPlay)}
        )
        return [ref(run) for run, count in self._references.items() if before.get(run) != count]


def _garbage_around(run: ref[Run]) -> list[object]:
    """Return a run and the objects near it that only it can reach, or nothing if it may be in use.

    This is Python's own test, on a few objects: one that has more references than these objects account for
    is in use, and so is everything that it leads to."""
    objects, links = _nearby(run)
    objects.append([])  # It has no references except those that counting adds.
    *counts, added = map(sys.getrefcount, objects)
    inside = Counter(target for targets in links for target in targets)
    used = [number for number, count in enumerate(counts) if count - added != inside[number]]
    reached = set(used)
    for number in used:
        used += set(links[number]) - reached
        reached.update(links[number])
    return [] if 0 in reached else [objects[number] for number in range(len(counts)) if number not in reached]


def _nearby(run: ref[Run]) -> tuple[list[object], list[list[int]]]:
    """Return a run and the objects nearest to it, and for each the positions of those that it refers to."""
    objects: list[object] = [run()]
    positions, links = {id(objects[0]): 0}, []
    for each in objects:
        is_data = isinstance(each, list | dict | set | tuple) and len(each) > ITEMS_MAX
        is_far = is_data or isinstance(each, (type, ModuleType, FunctionType, Simulation))
        targets = [] if is_far else list(filter(gc.is_tracked, gc.get_referents(each)))
        for target in targets:
            if id(target) not in positions and len(objects) < NEARBY_MAX:
                positions[id(target)] = len(objects)
                objects.append(target)
        links.append([positions[id(target)] for target in targets if id(target) in positions])
    return objects, links


def _take_apart(stack: list[object]) -> Iterator[None]:
    """Free these objects and what only they refer to, one at a time."""
    for each in stack.copy():
        if type(each).__module__.startswith("server."):
            _empty(each, stack)
    each = []
    alone, count = sys.getrefcount(each), 0
    while stack:
        each = stack.pop()
        if sys.getrefcount(each) == alone:
            stack += filter(gc.is_tracked, gc.get_referents(each))  # Or they'd all be freed along with it.
        elif isinstance(each, PARTS):
            _empty(each, stack)
        if (count := count + 1) % FREED_PER_PAUSE == 0:
            yield


def _empty(owner: object, stack: list[object]) -> None:
    """Move an object's attributes to the stack."""
    attributes = getattr(owner, "__dict__", {})
    stack += attributes.values()
    attributes.clear()
