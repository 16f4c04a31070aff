"""Plays scripts that put a cluster under load."""

from __future__ import annotations

from server.runs.run.run import Run
from tests.support.runs import play

NEAR = {"client-latency": 0, "latency": 1_000, "flush": 0, "apply": 0, "outstanding": 0}
"""Clients right beside nodes that take no time for a request unless they have a limited capacity."""


def played(*lines: str, seed: int = 1, **settings: str | int | bool) -> Run:
    """Return a run after these lines of a scenario."""
    own = {name.replace("_", "-"): value for name, value in settings.items()}
    return play(Run(seed, {**NEAR, **own}), *lines)
