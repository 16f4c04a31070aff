"""How fast playback goes for a run in real time, where a message takes 0.3 ms and a timeout 10 s.

No single speed shows both. So playback slows down while a message with news is on its way or a caption is
being read, and speeds up while a client waits or no node leads. Heartbeats, repeated messages and background
traffic never slow it down. The run itself isn't affected.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from server.observers.captions.cues import Cue, cue_at, pace
from server.observers.schema.cluster import ClusterState
from server.observers.view.lookups import is_asked, replica_of
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.protocols.votes.read_index import ReadIndexReply, ReadIndexRequest

Pace = dict[str, Any]
"""A stretch of time with one speed, and those that follow it: see `PaceState` in `schema/run.py`."""

FLIGHT_SHOWN_US = 600_000
"""How long a message with news is on the screen, roughly."""
FLUSH_SHOWN_US = 300_000
QUEUE_SHOWN_US = 300_000
WAITING_RATE = 3.0
"""Virtual seconds per real second during a wait."""
WAITING_US_MAX = 60_000_000
"""After this long, only a person can end a wait, so time passes normally again."""

_ELECTING = ("vote-request", "vote", "hand-over", "alter", "metadata")
_RENEWING = frozenset({events.CommandAccepted, events.LeaderStarted})
"""Events after which a repeated message may have another effect than before."""


class Pacer:
    """Follows one run in real time. It must see every event after `StateProjection` has."""

    def __init__(self, state: ClusterState) -> None:
        self._state = state
        self.pace = slowest([], 0)
        """The pace that messages and waits ask for, without time to read captions."""
        self._motion: Pace | None = None
        self._wait: Pace | None = None
        self._pending: set[int] = set()
        """The unfinished operations that aren't background traffic."""
        self.news: dict[tuple[Any, ...], int] = {}
        """The ids of the messages shown slowly since the last command or new leader, by their looks."""

    def observe(self, event: Event) -> bool:
        """Take in an event. Return whether `pace` changed."""
        before = (self._motion, self._wait)
        if type(event) in _RENEWING:
            self.news.clear()
        match event:
            case events.MessageSent() if self._is_news(event):
                self._slow_down(event.at_us, event.arrives_at_us, FLIGHT_SHOWN_US)
            case events.EntryAppended() | events.EntryReceived() if self._is_asked(event.entry.operation):
                self._slow_down(event.at_us, event.at_us + self._state["settings"]["flush"], FLUSH_SHOWN_US)
            case events.CopiesQueued() if self._is_asked(self._newest_operation(event)):
                self._slow_down(event.at_us, event.leaves_at_us, QUEUE_SHOWN_US)
            case events.OperationStarted() if self._is_asked(event.operation):
                self._pending.add(event.operation)
                self._wait = None
            case events.OperationEnded():
                self._pending.discard(event.operation)
        if not self._pending and None not in self._state["leaders"]:
            self._wait = None
        elif self._wait is None:
            self._wait = _stretch(event.at_us, event.at_us + WAITING_US_MAX, WAITING_RATE)
        if before == (self._motion, self._wait):
            return False
        self.pace = slowest([self._motion, self._wait], event.at_us)
        return True

    def _is_asked(self, operation: int | None) -> bool:
        """Return whether a person or a script asked for an operation."""
        return is_asked(self._state, operation)

    def _newest_operation(self, event: events.CopiesQueued) -> int | None:
        log = replica_of(self._state, event.node, event.shard)["log"]
        return log[-1]["operation"] if log else None

    def _is_news(self, event: events.MessageSent) -> bool:
        message = self._state["messages"].get(str(event.message_id))
        if message is None:
            return False
        operation = self._state["operations"].get(str(message["operation"]))
        if operation and operation["attempts"] > 1 and self._state["leaders"][operation["shard"]] is None:
            return False  # No retry can succeed until there's a leader.
        is_loaded = any(client["load"]["write"] for client in self._state["clients"].values())
        brings_news = not message.get("routine", message["count"] == 0) and not is_loaded
        if isinstance(event.message, ReadIndexRequest | ReadIndexReply):
            brings_news = self._is_asked(event.message.read)
        if not (brings_news or message["kind"] in _ELECTING or self._is_asked(message["operation"])):
            return False
        likeness = (event.source, event.target, message["kind"], message["label"], message["operation"])
        return self.news.setdefault(likeness, event.message_id) == event.message_id

    def _slow_down(self, from_us: int, until_us: int, shown_us: int) -> None:
        rate = float(f"{(until_us - from_us) / shown_us:.1g}")  # Rounded, so that jitter doesn't change it.
        if rate > 0:
            self._motion = slowest([self._motion, _stretch(from_us, until_us, rate)], from_us)


def playback_cue(state: Mapping[str, Any], moment: Cue | None, at_us: int, speed: float) -> Cue | None:
    """Return the newest cue that may set a run's pace. A run in real time slows down at any speed."""
    timing: Cue | None = state.get("timing")
    if cue_at(timing, at_us) is not None:
        return timing
    return state.get("pace") or (moment if speed <= 1 else None)


def playback_rate(state: Mapping[str, Any], cue: Cue | None, at_us: int, speed: float) -> float:
    """Return how many virtual seconds pass in a second during a cue."""
    if cue is None:
        return speed
    is_exact = "pace" in state or cue_at(state.get("timing"), at_us) is not None
    return speed * float(cue["rate"]) if is_exact else pace(cue, speed)


def slowest(paces: Iterable[Pace | Cue | None], from_us: int) -> Pace:
    """Combine paces from a moment on: at any time, the slowest one applies."""
    current = [cue for each in paces if (cue := cue_at(each, from_us)) is not None]
    if not current:
        return _stretch(from_us, from_us, 1.0)
    until_us = min(cue["until_us"] for cue in current)
    first = _stretch(from_us, until_us, min(WAITING_RATE, *(cue["rate"] for cue in current)))
    rest = slowest(current, until_us)
    if rest["rate"] == first["rate"]:
        return {**rest, "from_us": from_us}
    return {**first, "then": rest if rest["until_us"] > until_us else None}


def _stretch(from_us: int, until_us: int, rate: float) -> Pace:
    return {"from_us": from_us, "until_us": until_us, "rate": rate, "then": None}
