"""Shortens a long run for its rows, by leaving out the middle of the long gaps between its commands."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import pairwise
from typing import Any

from server.observers.schema.costs import CostCut, CostsState
from server.observers.view.costs import BIN_US
from server.simulator.cluster.settings import SECOND

_KEPT_SECONDS = (80, 40, 20, 10, 4, 2)
"""The time to keep after each command, best first: 80 s outlasts every system's default timeouts. A quarter
as much stays before the next one."""


class Cuts:
    """The stretches to leave out, so that a run takes no longer than `span_us`, if that's possible."""

    def __init__(self, moments_us: Iterable[int], span_us: int) -> None:
        moments_us = sorted({0, *moments_us})
        self.spans: list[tuple[int, int]] = []
        for kept_us in (each * SECOND for each in _KEPT_SECONDS):
            if self.played_us(moments_us[-1]) <= span_us:
                break
            gaps = ((start_us + kept_us, end_us - kept_us // 4) for start_us, end_us in pairwise(moments_us))
            # After a cut of whole seconds, regular traffic and timers are mostly still in step.
            self.spans = [(at, until - (until - at) % SECOND) for at, until in gaps if until - at >= SECOND]

    def played_us(self, at_us: int) -> int:
        """Return when a moment of the whole run comes in the short one."""
        return at_us - sum(
            min(at_us, until_us) - from_us for from_us, until_us in self.spans if from_us < at_us
        )

    def marks(self) -> list[CostCut]:
        """Return the cuts for a chart of the short run."""
        return [{"at_us": self.played_us(at_us), "length_us": end_us - at_us} for at_us, end_us in self.spans]

    def applied(self, costs: CostsState) -> CostsState:
        """Return the whole run's marks at the short one's times. The figures stay those of the whole."""
        at = self.played_us

        def moved(spans: list[Any]) -> list[Any]:
            times = ("from_us", "until_us")
            return [each | {name: each[name] and at(each[name]) for name in times} for each in spans]

        kept = (each for each in costs["bins"].values() if at(each["at_us"]) < at(each["at_us"] + 1))
        return {
            **costs, "stops": moved(costs["stops"]), "faults": moved(costs["faults"]),
            "fallbacks": moved(costs.get("fallbacks", [])),
            "bins": {str(at(each["at_us"]) // BIN_US): {**each, "at_us": at(each["at_us"])} for each in kept},
        }  # fmt: skip
