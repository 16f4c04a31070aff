"""Chooses the request that a full queue refuses under `fair-queue`.

Refusing the newest one starves the rarer kind: a steady stream of reads takes each free place before a write
arrives.
"""

from __future__ import annotations

from collections import Counter, deque

from server.simulator.cluster.network import Envelope

ARRIVALS_KEPT = 40


class Shedder:
    """Refuses the busiest client's writes and reads in the proportion in which they arrive."""

    def __init__(self) -> None:
        self._were_writes: deque[bool] = deque(maxlen=ARRIVALS_KEPT)
        self._writes_due = 0.0
        """How many more writes it should have refused so far."""

    def count(self, request: Envelope) -> None:
        """Note that a request has arrived."""
        self._were_writes.append(_is_write(request))

    def choose(self, requests: list[Envelope]) -> Envelope:
        """Return the one to refuse. The requests come newest first."""
        [(busiest, _)] = Counter(each.link.source for each in requests).most_common(1)
        own = [each for each in requests if each.link.source == busiest]
        due = self._writes_due + sum(self._were_writes) / len(self._were_writes)
        chosen = next((each for each in own if _is_write(each) == (due >= 1)), own[0])
        self._writes_due = min(2, max(0, due - _is_write(chosen)))
        return chosen


def _is_write(request: Envelope) -> bool:
    return request.message.kind != "read"
