"""Keeps a run's newest faults, decisions and changes, so that the account can say what came before what."""

from __future__ import annotations

import sys
from collections import deque
from typing import Any, TypeVar, cast

from server.simulator.cluster import events
from server.simulator.cluster.events import Event

Kind = TypeVar("Kind", bound=Event)

NOW = sys.maxsize
"""The sequence number that stands for the present."""
EVENTS_MAX = 120
"""For each kind, so that a flood of elections can't push out the crash that began it."""

KEPT = frozenset({
    events.NodeKilled, events.NodeRestarted, events.NodePaused, events.NodeResumed, events.NodeAdded,
    events.DiskErased, events.DiskFilled, events.DiskStalled, events.ReplicaRebuilt, events.LinkCut,
    events.LinkHealed, events.LinkChanged, events.SettingChanged, events.ElectionStarted, events.VoteRefused,
    events.LeaderStarted, events.LeaderStepped, events.LeaderRecognised, events.HandOverStarted,
    events.KeyDeclined, events.AgentDecided, events.RegistrationChanged, events.AssignmentChanged,
    events.SentinelChanged, events.ResyncStarted, events.StandbyDiverged, events.ReplicationStopped,
    events.ReplicationStarted, events.LogTruncated, events.SnapshotInstalled, events.ErrantWritten,
    events.IndexChanged, events.ApplierBlocked, events.ApplierFellBack, events.NetworkPartitioned,
    events.InSyncLearned, events.NodeRemoved, events.ShutdownStarted,
})  # fmt: skip
OF_MACHINES = (events.NodeKilled, events.NodePaused, events.NodeRestarted, events.NodeResumed)
KEPT_IF_ASKED = frozenset({
    events.WriteAcknowledged, events.ReadDeferred, events.OperationRetried, events.RequestRefused,
})  # fmt: skip
"""These are only kept for an operation that a command started."""


class Timeline:
    """The newest events of the kinds above, oldest first."""

    def __init__(self) -> None:
        self._events: dict[type[Event], deque[Event]] = {}
        self.earlier_values: dict[str, object] = {}
        """The value that each setting had before its last change."""

    def add(self, event: Event) -> None:
        """Keep an event."""
        self._events.setdefault(type(event), deque(maxlen=EVENTS_MAX)).append(event)

    def all(self, kind: type[Kind], after: int = -1, before: int = NOW, **fields: Any) -> list[Kind]:
        """Return the events of a kind between two sequence numbers that have these values in their fields."""
        return [
            cast("Kind", each)
            for each in self._events.get(kind, ())
            if after < each.sequence < before
            and all(getattr(each, name) == value for name, value in fields.items())
        ]

    def first(self, kind: type[Kind], after: int = -1, before: int = NOW, **fields: Any) -> Kind | None:
        """Return the oldest event that `all` finds."""
        return next(iter(self.all(kind, after, before, **fields)), None)

    def last(self, kind: type[Kind], after: int = -1, before: int = NOW, **fields: Any) -> Kind | None:
        """Return the newest event that `all` finds."""
        return next(reversed(self.all(kind, after, before, **fields)), None)

    def last_of(self, kinds: tuple[type[Event], ...], before: int = NOW, **fields: Any) -> Event | None:
        """Return the newest event of any of these kinds."""
        found = (self.last(kind, -1, before, **fields) for kind in kinds)
        return max(filter(None, found), key=lambda each: each.sequence, default=None)
