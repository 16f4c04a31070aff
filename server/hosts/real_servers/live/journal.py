"""Puts what many threads have noticed into one order, and writes it as events.

Any thread may `post` a report. Only the thread that calls `take` carries reports out, oldest first, so
nothing that they change needs a lock.
"""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Callable
from operator import itemgetter

from server.hosts.real_servers.links import ProxyNetwork
from server.runs.run.recording import write_event, write_line
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import Address, Message

Report = Callable[[], object]
FLIGHT_US_MIN = 100
"""The time that a message is drawn to take if nobody has measured it."""


class Journal:
    """The clock and the events of one real run."""

    links: ProxyNetwork

    def __init__(self) -> None:
        self.now_us = 0
        """The time of the report that's being carried out."""
        self.cause: int | None = None
        self.flights: dict[int, events.MessageSent] = {}
        """The messages on their way."""
        self._began_ns: int | None = None
        self._posted: deque[tuple[int, Report]] = deque()
        self._early: list[tuple[int, Report]] = []
        self._fresh: list[tuple[Event, bool]] = []
        self._event_count = self._message_count = 0

    def begin(self, links: ProxyNetwork) -> None:
        """Start the clock, now that the servers are ready."""
        self.links, self._began_ns = links, time.monotonic_ns()

    def clock_us(self) -> int:
        """Return the time since the servers were ready."""
        return 0 if self._began_ns is None else (time.monotonic_ns() - self._began_ns) // 1000

    def from_wall_us(self, wall_us: int) -> int:
        """Convert a server's own timestamp, in microseconds since 1970."""
        return self.clock_us() - max(0, time.time_ns() // 1000 - wall_us)

    def post(self, report: Report, at_us: int | None = None) -> None:
        """Report something that has happened now, or at `at_us`."""
        self._posted.append((self.clock_us() if at_us is None else at_us, report))

    def take(self, until_us: int) -> str:
        """Carry out the reports up to a moment, and return the lines of their events."""
        reports = self._early + [self._posted.popleft() for _ in range(len(self._posted))]
        self._early = []
        for at_us, report in sorted(reports, key=itemgetter(0)):
            if at_us > until_us:
                self._early.append((at_us, report))
            else:
                self.now_us, self.cause = max(self.now_us, at_us), None
                report()
        fresh, self._fresh = self._fresh, []
        lines = [write_event(event, event.cause, is_inferred) for event, is_inferred in fresh]
        self.now_us = max(self.now_us, until_us) + 1
        return "".join(lines) + write_line({"now_us": self.now_us - 1})

    # --- inside a report ----------------------------------------------------------------------------

    def record(self, event: Event, *, is_inferred: bool = False) -> int:
        """Add an event and return its number."""
        event.sequence, event.at_us, event.cause = self._event_count, self.now_us, self.cause
        self._event_count += 1
        self._fresh.append((event, is_inferred))
        return event.sequence

    def latency_us(self, source: Address, target: Address) -> int:
        """Return how long a message is expected to take."""
        return max(FLIGHT_US_MIN, self.links.latencies_us.get((source, target), 0))

    def send(
        self, source: Address, target: Address, message: Message, *, is_inferred: bool = False
    ) -> events.MessageSent:
        """Put a message on its way."""
        self._message_count += 1
        arrives_at_us = self.now_us + self.latency_us(source, target)
        sent = events.MessageSent(self._message_count, source, target, 0, arrives_at_us, message)
        self.record(sent, is_inferred=is_inferred)
        self.flights[sent.message_id] = sent
        return sent

    def deliver(self, sent: events.MessageSent, *, is_inferred: bool = False) -> int:
        """Let a message arrive, as the cause of what follows. One that a cut has held up is sent again."""
        self.cause = sent.sequence
        if sent.message_id not in self.flights:
            sent = self.send(sent.source, sent.target, sent.message)
        del self.flights[sent.message_id]
        sent.arrives_at_us = max(self.now_us, sent.at_us + 1)  # In time if its line isn't written yet.
        self.cause = sent.sequence
        delivered = events.MessageDelivered(sent.message_id, sent.source, sent.target)
        self.cause = self.record(delivered, is_inferred=is_inferred)
        return self.cause

    def drop(self, sent: events.MessageSent, reason: str) -> None:
        """Take a message out of the picture, unless it has arrived."""
        if self.flights.pop(sent.message_id, None) is not None:
            cause, self.cause = self.cause, sent.sequence
            self.record(events.MessageDropped(sent.message_id, sent.source, sent.target, reason))
            self.cause = cause
