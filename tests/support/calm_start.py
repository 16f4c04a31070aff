"""The calm start of each system."""

from __future__ import annotations

from server.runs.run.calm import settle
from server.runs.run.run import Run
from server.runs.run.start import CALM, Start
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import ours

Settings = dict[str, str | int | bool]

EACH_SYSTEM: list[Settings] = [{"system": name} for name in SYSTEMS]


def calm(settings: Settings | None = None) -> Run:
    run = ours().start_run(Start(settings=settings or {}, scenario=CALM))
    assert isinstance(run, Run)
    settle(run)
    return run
