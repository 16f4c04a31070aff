"""Events of the search index."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import Address, LogEntry, NodeId


@dataclass(slots=True)
class IndexChanged(Event):
    """The search index took writes and deletes, from a client or from a leader's log."""

    name = "index.changed"
    source: Address
    entries: tuple[LogEntry, ...]


@dataclass(slots=True)
class IndexRebuilt(Event):
    """The search index replaced all it had by a copy of a leader's data."""

    name = "index.rebuilt"
    source: NodeId
    rows: tuple[tuple[str, str], ...]
    position: int = 0
    """The last entry that the copy includes."""


@dataclass(slots=True)
class IndexConnected(Event):
    """A leader answered the search index's request for its log."""

    name = "index.connected"
    source: NodeId
    problem: str | None
    """`no slot` or `slot lost` if it refused."""
