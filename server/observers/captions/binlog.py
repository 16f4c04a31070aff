"""The key moments of a source and its replicas."""

from __future__ import annotations

from collections.abc import Sequence

from server.observers.captions.base import LOSS_US
from server.observers.captions.moments import Moments
from server.observers.guarantees import Finding
from server.observers.narration.binlog import trouble
from server.observers.narration.maintenance import is_covered
from server.simulator.cluster import events

_TROUBLES = (
    events.ErrantWritten, events.ReplicationStopped, events.StandbyDiverged, events.RelayLogAwaited,
    events.LogTruncated, events.ApplierBlocked,
)  # fmt: skip


class BinlogMoments(Moments):
    """Adds what holds a replica up or makes it differ."""

    def observe(self, event: events.Event, findings: Sequence[Finding] = ()) -> None:
        super().observe(event)
        if isinstance(event, _TROUBLES) and not is_covered(event) and (text := trouble(event)):
            self._shard = 0
            until_us = event.at_us + self._scaled(LOSS_US)
            self._show(event, text, [event.node], until_us, tone="bad", is_about_cluster=True)
        if findings:
            self._on_findings(event, findings)
