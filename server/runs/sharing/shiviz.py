"""Exports a run as a log for ShiViz: every actor's events, each with the actor's vector clock.

The file's first line is the regular expression that ShiViz parses the log with. The second line is empty,
which means that there's only one execution. A vector clock counts, for each actor, how many of its events can
have influenced an event. One event happened before another exactly if its clock is smaller (C. Fidge, F.
Mattern, 1988). Only messages carry clocks. Commands and network faults belong to no actor, so they have none.
A message that was duplicated by a command keeps the original's clock.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.commands import DuplicateMessage
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import Address, LogEntry, Message
from server.simulator.cluster.phrases import DATA, TYPED_FACTS, assignment, spelled, timestamp

PARSER = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)"
"""The file's first line, which tells ShiViz how to parse the log."""
EVENTS_PER_PIECE = 500
_LEFT_OUT = (events.ElectionTimerSet, events.SettingChanged)
"""Events that name an actor but aren't something that it does."""

VectorClock = dict[str, int]


class VectorClocks:
    """The vector clocks of all actors and of all messages in flight."""

    def __init__(self) -> None:
        self.of_actor: dict[Address, VectorClock] = {}
        self.of_message: dict[int, VectorClock] = {}
        self._copying: int | None = None
        """The message that the current command duplicates."""

    def observe(self, event: Event) -> tuple[Address, VectorClock] | None:
        """Return an event's actor and that actor's new clock, or None if the event belongs to no actor."""
        if isinstance(event, events.CommandAccepted):
            is_copy = isinstance(event.command, DuplicateMessage)
            self._copying = event.command.message_id if is_copy else None  # type: ignore[attr-defined]
            return None
        copied, self._copying = self._copying, None
        if isinstance(event, events.MessageSent):
            if copied is not None:
                self.of_message[event.message_id] = self.of_message[copied]
                return None
            clock = self._tick(event.source)
            self.of_message[event.message_id] = clock
            return event.source, clock
        if isinstance(event, events.MessageDelivered):
            clock = self._tick(event.target, self.of_message.pop(event.message_id))
            return event.target, clock
        if isinstance(event, events.MessageDropped):
            del self.of_message[event.message_id]
            return None
        actor = getattr(event, "client", None) or getattr(event, "node", None)
        if actor is None or isinstance(event, _LEFT_OUT):
            return None
        return actor, self._tick(actor)

    def _tick(self, actor: Address, heard: VectorClock | None = None) -> VectorClock:
        clock = dict(self.of_actor.get(actor, {}))
        for other, count in (heard or {}).items():
            clock[other] = max(count, clock.get(other, 0))
        clock[actor] = clock.get(actor, 0) + 1
        self.of_actor[actor] = clock
        return clock


def write_shiviz(run: Run) -> Iterator[str]:
    """Write the log in pieces."""
    trace = run.simulation.trace.copy()  # The run may go on, and let go of old events.
    yield f"{PARSER}\n\n"
    clocks = VectorClocks()
    messages: dict[int, Message] = {}
    count = len(trace)
    for start in range(0, count, EVENTS_PER_PIECE):
        lines: list[str] = []
        for event in trace[start : min(start + EVENTS_PER_PIECE, count)]:
            if isinstance(event, events.MessageSent):
                messages[event.message_id] = event.message
            stamped = clocks.observe(event)
            if stamped is not None:
                actor, clock = stamped
                named = {_host(each): clock[each] for each in sorted(clock)}
                lines.append(f"{_host(actor)} {json.dumps(named)}\n{_words(event, messages)}\n")
        yield "".join(lines)


def _host(actor: Address) -> str:
    return f"client-{actor}" if actor.isdigit() else actor


def _words(event: Event, messages: dict[int, Message]) -> str:
    """Return a one-line description of an event."""
    if isinstance(event, events.MessageSent | events.MessageDelivered):
        message = messages[event.message_id]
        names_kind = message.label.startswith(message.kind) and not DATA.match(message.label)
        carried = message.kind if names_kind else f"{message.kind} {message.label}"
        if isinstance(event, events.MessageSent):
            what = f"sends {carried} to {_host(event.target)}"
        else:
            what = f"receives {carried} from {_host(event.source)}"
    else:
        facts = " ".join(
            f"{name}={_short(value, name in TYPED_FACTS)}"
            for name, value in event.facts().items()
            if name not in ("node", "client") and value is not None and (name, value) != ("shard", 0)
        )
        what = f"{event.name} {facts}".rstrip()
    return f"{timestamp(event.at_us, 3)} {what}"


def _short(value: Any, is_typed: bool) -> str:
    if isinstance(value, LogEntry):
        return f"[{value.label} index={value.index} term={value.term}]"
    if hasattr(value, "time_ms"):  # A program's version of a key. Its class is higher up the map.
        if value.value is None:
            return "[no value]"
        return f"[{assignment(value.key, value.value)} at {timestamp(value.time_ms * 1000, 3)}]"
    if isinstance(value, tuple):
        return f"[{' '.join(_short(each, is_typed) for each in value)}]"
    return spelled(value) if is_typed and isinstance(value, str) else str(value)
