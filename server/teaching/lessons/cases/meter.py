"""Measures a case's traffic early. In slow motion, its estimate can end before the first sample is due."""

from __future__ import annotations

from server.observers.view.document import Patch
from server.observers.view.traffic import SAMPLE_US, Meter
from server.simulator.cluster import events

READING_US = SAMPLE_US // 20


class EarlyMeter(Meter):
    """Until the first sample, reports the flows that it has counted so far."""

    _read_us = 0
    """How long the traffic had lasted at the last reading."""

    def observe(self, event: events.Event) -> list[Patch]:
        """Count one event, and return what changed in the visible state."""
        patches = super().observe(event)
        if self.due_us is None or len(self._recent) > 1:
            return patches
        elapsed_us = event.at_us - (self.due_us - SAMPLE_US)
        if elapsed_us < self._read_us + READING_US:
            return patches
        self._read_us = elapsed_us
        flows = [{**flow, "rate": round(flow["rate"] * SAMPLE_US / elapsed_us)} for flow in self._flows()]
        return [*patches, self._projection.amend(["traffic", "flows"], flows)]
