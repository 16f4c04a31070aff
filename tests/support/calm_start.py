"""The calm start of each system."""

from __future__ import annotations

from server.rooms.catalogue import ours
from server.run.calm import settle
from server.run.run import Run
from server.run.start import CALM, Start
from server.systems import SYSTEMS

Settings = dict[str, str | int | bool]

EACH_SYSTEM: list[Settings] = [{"system": name} for name in SYSTEMS]


def calm(settings: Settings | None = None) -> Run:
    run = ours().start_run(Start(settings=settings or {}, scenario=CALM))
    assert isinstance(run, Run)
    settle(run)
    return run
