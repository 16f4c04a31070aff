"""Captions for the search index."""

from __future__ import annotations

from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.words import Telling, bad, good, info, labels, named
from server.simulator.cluster import events
from server.simulator.cluster.events import Event


def index_news(event: events.IndexConnected | events.IndexRebuilt) -> Telling:
    """Return what has come of the index's request to a leader."""
    if isinstance(event, events.IndexRebuilt):
        return good(f"The index starts again from a snapshot of {event.source}'s data.")
    if event.problem is None:
        return good(f"The index reads {event.source}'s log.")
    why = "has no slot for it" if event.problem == "no slot" else "has given up its slot"
    return bad(f"The index can't read {event.source}'s log: {event.source} {why}.")


def _changed(memory: Memory, event: events.IndexChanged) -> Telling | None:
    if all(entry.operation in memory.quiet for entry in event.entries):
        return None
    return info(f"The index gets {labels(event.entries)} from {named(event.source)}.")


TELLERS: dict[type[Event], Teller] = {
    events.IndexChanged: _changed,
    events.IndexRebuilt: lambda memory, event: index_news(event),
    events.IndexConnected: lambda memory, event: index_news(event) if event.at_us else None,
}
