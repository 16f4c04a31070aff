"""The numbered events of one run, whether a simulation or real servers produce them."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from typing import Any, cast

from server.simulator.cluster import events
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import CommandAccepted, Event, SettingChanged
from server.simulator.cluster.leadership import DECISIVE, Leadership
from server.simulator.cluster.settings import Settings
from server.simulator.cluster.versions import UNCOUNTED, opening_settings

FINGERPRINT_EVENTS = 500
"""How many events a fingerprint takes in between two pauses."""
ROUTINE = frozenset({
    events.MessageSent, events.MessageQueued, events.MessageDelivered, events.MessageDropped,
    events.OperationStarted, events.OperationRetried, events.OperationEnded, events.RequestRefused,
    events.ReadDeferred, events.ReadAnswered, events.WriteAcknowledged, events.EntryAppended,
    events.EntryReceived, events.LogFlushed, events.CommitAdvanced, events.EntryApplied,
    events.ElectionTimerSet,
})  # fmt: skip
"""The events of reads, writes and heartbeats. They change no machine, role or setting."""


class EventLog:
    """A clock and the trace up to it."""

    __slots__ = (
        "cause", "event_count", "first_sequence", "is_routine", "leadership", "may_split", "now_us",
        "operation_count", "settings", "trace",
    )  # fmt: skip

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.now_us = 0
        self.trace: list[Event] = []
        """All events so far, or the newest of them: see `forget`."""
        self.event_count = 0
        """How many events there have been."""
        self.first_sequence = 0
        """The sequence number of the first event in `trace`."""
        self.cause: int | None = None
        """The event that caused what is happening now; stamped on everything recorded."""
        self.leadership = Leadership()
        self.operation_count = 0
        """How many operations simulated clients have started."""
        self.is_routine = True
        """Any event that isn't `ROUTINE` sets this to False."""
        self.may_split = False
        """True if a long step may leave its rest to the next one, because nobody acts between them."""

    def record_settings(self) -> None:
        """Record the settings that the run starts with."""
        values = opening_settings(self.settings)
        uncounted = tuple((name, values.pop(name)) for name in UNCOUNTED if name in values)
        for name, value in values.items():
            self.record(SettingChanged(name, value, None, uncounted if name == "protocol" else ()))

    def record(self, event: Event) -> int:
        """Stamp an event, add it to the trace and return its sequence number."""
        event.sequence = sequence = self.event_count
        self.event_count = sequence + 1
        event.at_us = self.now_us
        event.cause = self.cause
        self.trace.append(event)
        if type(event) not in ROUTINE:
            self.is_routine = False
            if type(event) in DECISIVE:
                self.leadership.observe(event)
        return sequence

    def accept(self, command: Command) -> None:
        """Record an accepted command; it becomes the cause of what follows."""
        self.cause = self.record(CommandAccepted(command))

    def forget(self, count: int) -> None:
        """Let go of the oldest events in `trace`. Nothing in the cluster depends on them."""
        del self.trace[:count]
        self.first_sequence += count

    def __getstate__(self) -> tuple[dict[str, Any] | None, dict[str, Any]]:
        """Return what a copy of the run needs to go on: everything except past events."""
        attributes, slots = cast(Any, super().__getstate__())
        return attributes, {**slots, "trace": [], "first_sequence": self.event_count}

    def trace_sha256(self) -> str:
        """Return a fingerprint of the whole trace: equal inputs give equal fingerprints on any machine."""
        *_, fingerprint = self.fingerprints()
        return fingerprint

    def fingerprints(self) -> Iterator[str]:
        """Work out `trace_sha256` of the events so far, with pauses. The last one yielded counts."""
        digest = hashlib.sha256()
        for event in self.trace.copy():  # The run may go on during a pause.
            if event.sequence % FINGERPRINT_EVENTS == 0:
                yield ""
            digest.update(event.line().encode())
            digest.update(b"\n")
        yield digest.hexdigest()
