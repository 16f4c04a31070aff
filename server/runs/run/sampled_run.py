"""A run whose steps become samples under heavy traffic."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from server.runs.run.run import Run
from server.runs.run.sampling import Sampler, Sampling, is_heavy


class SampledRun(Run):
    """It makes a step of every event, unless `sampling` is set."""

    is_ready = True
    """False while its scene is being set up."""
    sampling: Sampling | None = None
    """Set if the run's page shows only the diagram, so that heavy traffic can be sent as samples."""
    _sampler: Sampler | None = None

    @property
    def is_sampled(self) -> bool:
        """True if the run's steps are samples. Once there's been heavy traffic, they stay that way."""
        return self._sampler is not None

    def page_state(self) -> tuple[int, Mapping[str, Any]]:
        """Return the sequence number of the last step, and the state that a page goes on from."""
        if self._sampler is None:
            return super().page_state()
        return self._sampler.sequence, self._sampler.state

    def sample_now(self) -> None:
        """Bring the steps up to the newest event, if they're samples."""
        if self._sampler is not None:
            self._steps += self._sampler.sample(self.state, [])

    def stop_sampling(self) -> None:
        """Make a step of every event from now on. A page then needs a new picture."""
        self.sampling = self._sampler = None

    def _watch_new_events(self) -> None:
        events, sampler = self.simulation.trace[self._seen :], self._sampler
        if sampler is None:
            super()._watch_new_events()
            if self.sampling and events and is_heavy(self.state):
                self._sampler = Sampler(self.state, events[-1], draws_logs=self.sampling == "with logs")
            return
        count = len(self._steps)
        with self.fast_forward():
            super()._watch_new_events()
        sampler.observe(events)
        is_due = self.is_ready and sampler.is_due(self.projection, self.simulation.next_at_us())
        if is_due or len(self._steps) > count:  # Nobody watches the scene being set up.
            self._steps[count:] = sampler.sample(self.state, self._steps[count:])

    def amend_last_step(self, field: str, value: object) -> None:
        """Set a field of the state between two events. Call it before a page is sent the run's steps."""
        self.projection.amend([field], value)
        if self._sampler is not None:
            self._sampler.state = {**self._sampler.state, field: value}
        if self._steps:
            self._steps[-1]["patches"].append(["=", [field], value])
