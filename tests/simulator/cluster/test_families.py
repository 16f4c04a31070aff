"""The table of families: every part that it names exists, and no other code works out a run's family."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from server.observers.analysis.rules import Rules
from server.observers.captions.moments import Moments
from server.observers.guarantees import Judges
from server.observers.narration import Narrator
from server.observers.view.fold import Fold
from server.observers.view.state import StateProjection
from server.runs.run.run import Run
from server.simulator.cluster import Settings
from server.simulator.cluster.events import Event
from server.simulator.cluster.families import FAMILIES, Family, family_of, load_part
from server.simulator.cluster.replica import Replica
from server.simulator.systems import SYSTEMS
from tests.support.serving import ROOT

PRESETS = {
    "textbook": "votes", "raft": "votes", "postgresql": "streaming", "mysql": "binlog", "mariadb": "binlog",
    "kafka": "fetch", "redis": "backlog",
}  # fmt: skip

CHOOSERS = [family.chosen_by for family in FAMILIES.values() if family.chosen_by]
NAMES = "|".join(name.replace("-", "[-_]") for name in CHOOSERS)
VALUES = "|".join(FAMILIES)
ASKING = re.compile(
    rf"""settings(\??\.({NAMES})\b|(\.get\(|\[)"({NAMES})"[,\])])"""
    rf"""|(protocol|family\.name|dialect)(", "\w+)?"?\]?\)? *(===?|!==?|in) *\(?"({VALUES})\""""
)
"""Matches code that reads a setting that chooses the family, or compares a family's name."""
MAY_ASK = {
    "server/simulator/cluster/families.py": "it's the table",
    "server/observers/view/binlog.py": "it reads the style of its own IDs",
}


@pytest.mark.parametrize("family", FAMILIES.values(), ids=FAMILIES)
def test_every_part_of_a_family_exists(family: Family) -> None:
    """Parts are named by text, so the type checker can't see a wrong one."""
    assert issubclass(load_part(family.replica), Replica)
    assert issubclass(load_part(family.managed_replica or family.replica), Replica)
    assert all(issubclass(fold, Fold) for fold in load_part(family.view))
    assert issubclass(load_part(family.captions), Moments)
    assert issubclass(load_part(family.account), Rules)
    if family.narration:
        assert all(issubclass(kind, Event) for kind in load_part(family.narration))
    assert (ROOT / f"server/runs/explore/families/{family.faults}.py").is_file()
    assert (ROOT / f"static/js/diagram/dialects/{family.dialect}.js").is_file()


@pytest.mark.parametrize(("system", "name"), PRESETS.items())
def test_a_preset_has_its_family_in_every_layer(system: str, name: str) -> None:
    """The core, the visible state and the narrator agree, also when they're only given the events."""
    run = Run(settings={"system": system})
    run.command("write x 1")
    run.advance(2_000_000)
    assert run.simulation.settings.family is family_of(run.state["settings"]) is FAMILIES[name]
    projection, narrator = StateProjection(seed=1), Narrator(judges := Judges())
    for event in run.simulation.trace:
        projection.observe(event)
        narrator.tell(event)
        judges.observe(event)
    assert narrator.memory.family is FAMILIES[name]
    assert projection.state["run"]["dialect"] == run.blank_state()["run"]["dialect"] == FAMILIES[name].dialect
    for node in run.state["nodes"].values():
        node["replicas"][0].pop("read_sources", None)  # No event has it: a drawn run asks its replicas.
    assert projection.state["nodes"] == run.state["nodes"]


def test_a_protocol_without_a_choosing_setting_has_its_plain_family() -> None:
    """`primary` alone is neither streaming nor the binary log."""
    assert replace(Settings(), protocol="primary").family is FAMILIES["primary"]
    assert set(PRESETS) <= set(SYSTEMS)


def test_nothing_else_asks_which_family_it_is() -> None:
    """Add a capability to `Family`, or a part of the family's own, instead."""
    paths = [*ROOT.glob("server/**/*.py"), *ROOT.glob("static/js/**/*.js"), *ROOT.glob("templates/**/*.html")]
    found = [
        f"{name}: {match[0]}"
        for path in paths
        if (name := path.relative_to(ROOT).as_posix()) not in MAY_ASK
        and not name.startswith("server/simulator/cluster/protocols/")
        for match in ASKING.finditer(path.read_text("utf-8"))
    ]
    assert found == []
