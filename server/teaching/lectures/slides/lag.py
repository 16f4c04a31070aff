"""Samples how far the followers are behind, because a still has no past from which to draw that chart."""

from __future__ import annotations

from server.observers.language.facts import Facts
from server.teaching.lectures.slides.schema import SlideLag

CHARTS = frozenset({"chart:behind", "chart:lag"})
"""The targets of a `focus` block that need the samples."""
SAMPLES_MAX = 200


class LagSampler:
    """Watches the first shard of a run. As the run gets longer, its samples move further apart."""

    def __init__(self) -> None:
        self.samples: list[SlideLag] = []
        self._interval_us = 25_000

    def observe(self, facts: Facts) -> None:
        """Take a sample if one is due."""
        if self.samples and facts.now_us < self.samples[-1]["at_us"] + self._interval_us:
            return
        sample: SlideLag = {"at_us": facts.now_us, "behind": {}, "missing": {}}
        for name in facts.followers():
            missing, replica = facts.lag(name), facts.replica(name)
            if missing is not None and facts.state["nodes"][name]["state"] != "dead":
                waiting = replica["log"][-1]["index"] - replica["applied_index"] if replica["log"] else 0
                unapplied = facts.writes_in(name) - facts.writes_in(name, waiting)
                sample["behind"][name] = (facts.behind(name) or 0) + unapplied
                sample["missing"][name] = missing
        if len(self.samples) == SAMPLES_MAX:
            self.samples, self._interval_us = self.samples[::2], 2 * self._interval_us
        self.samples.append(sample)
