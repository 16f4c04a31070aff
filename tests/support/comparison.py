"""A comparison of three replication policies."""

from __future__ import annotations

from typing import Any

from server.runs.run.comparison import Lanes
from server.runs.run.start import Start
from server.teaching.rooms.catalogue import ours

THREE: list[dict[str, str | int | bool]] = [
    {"replication": "async"},
    {"replication": "quorum"},
    {"replication": "sync"},
]


def lanes(seed: int = 7, own: list[dict[str, Any]] | None = None, **settings: Any) -> Lanes:
    run = ours().start_run(Start(seed, settings, lanes=own or THREE))
    assert isinstance(run, Lanes)
    return run
