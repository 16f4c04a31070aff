"""Which runs *Present* shows as slides from their beginning, and which stay live."""

from __future__ import annotations

import pytest

from server.runs.playground.recipes import VARIANTS
from server.runs.run.start import CALM, OWN, Start
from server.runs.sharing.exchange import as_item, open_link
from server.teaching.rooms.catalogue import ours

LINKED, _ = open_link("v=1&do=1000:kill+A&end=2000")


@pytest.mark.parametrize(
    ("start", "at_us", "fields"),
    [
        (Start(scenario="election"), 0, ["scenario"]),
        (Start(scenario=next(iter(ours().library.cases))), 0, ["scenario"]),
        (Start(scenario="election", seed=99), 0, ["scenario_file"]),
        (Start(scenario=OWN, file="script: [wait 1s, kill A]"), 2_000_000, ["scenario_file"]),
        (LINKED, 0, ["scenario_file"]),
        (LINKED, 2_000_000, []),
        (Start(scenario="given-logs"), 0, []),
        (Start(scenario=next(iter(VARIANTS))), 0, []),
        (Start(scenario=CALM), 0, []),
        (Start(), 0, []),
    ],
)
def test_only_a_script_becomes_an_item(start: Start, at_us: int, fields: list[str]) -> None:
    run = ours().start_run(start)
    run.advance(at_us)
    assert list(as_item(run, start) or ()) == fields
