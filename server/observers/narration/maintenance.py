"""Captions for clean shutdowns, rolling restarts, lost disks and rebuilds. Every family has the same."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.observers.narration.memory import Memory
from server.observers.narration.words import Telling, bad, good, info
from server.simulator.cluster import events
from server.simulator.cluster.events import Event

EVENTS = (
    events.ShutdownStarted, events.DiskErased, events.ReplicaRebuilt, events.RollingRestartStarted,
    events.RollingRestartEnded,
)  # fmt: skip
COVERED = frozenset({events.LogTruncated, events.NodeKilled, events.NodeRestarted})
"""The kinds of event that `is_covered` can be true for."""


def sentence(event: Event) -> Telling | None:
    """Return the caption for an event of planned work or a lost disk, or None for any other."""
    match event:
        case events.ShutdownStarted(node=node):
            return info(f"{node} begins a clean shutdown.")
        case events.NodeKilled(node=node, reason="shutdown"):
            return info(f"{node} has shut down, with its whole log on disk.")
        case events.DiskErased(node=node, is_rebuild=True):
            return info(f"{node} starts over with an empty disk, to copy the leader.")
        case events.DiskErased(node=node):
            return bad(f"{node} loses its disk, and all the data on it.")
        case events.ReplicaRebuilt(node=node):
            return good(f"{node} is rebuilt: it has caught up with the leader.")
        case events.RollingRestartStarted():
            return info("A rolling restart begins: one node at a time, followers first.")
        case events.RollingRestartEnded(stuck=None):
            return good("The rolling restart is complete.")
        case events.RollingRestartEnded(stuck=node):
            return bad(f"The rolling restart gives up: it has waited too long for {node}.")
    return None


def is_covered(event: Event) -> bool:
    """Return whether an event is part of a shutdown, wipe or rebuild, so that its usual caption is wrong."""
    if isinstance(event, events.LogTruncated):
        return event.reason in events.ERASED
    return isinstance(event, events.NodeKilled | events.NodeRestarted) and event.reason is not None


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = dict.fromkeys(
    EVENTS, lambda memory, event: sentence(event)
)
