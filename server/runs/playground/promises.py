"""The table in `promises.toml`: what each result is called, and the settings that may prevent it."""

from __future__ import annotations

import tomllib
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import NamedTuple

from server.observers.narration.words import listed
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import read_settings
from server.simulator.cluster.settings import SETTINGS, Settings
from server.simulator.systems import System, system_of

_TABLE = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))

TITLES: dict[str, str] = {kind: row["title"] for kind, row in _TABLE["results"].items()}
HEADLINES: dict[str, str] = _TABLE["headlines"]
"""The titles that name a write."""
LESSONS: dict[str, str] = {kind: row["lesson"] for kind, row in _TABLE["results"].items()} | _TABLE["lessons"]
"""The lesson about each kind of result, and about some of their causes."""
OUTAGES: tuple[str, ...] = tuple(_TABLE["groups"]["outages"])
"""The kinds of result in which a write wasn't told OK."""


class CandidateCure(NamedTuple):
    """Settings that may prevent a result."""

    label: str
    """The words after "Try it again with"."""
    settings: Mapping[str, str | int | bool]
    needs: tuple[str, ...] = ()
    """Those of them that a run must have already, such as the switch of a tool."""
    about: str = ""
    """What the label means, if it doesn't say so itself."""
    implies: tuple[str, ...] = ()
    """The settings that the label takes for granted."""
    gives_up: str = ""
    """What can go wrong with it that couldn't before, as a clause."""

    def named_for(self, system: System, settings: Settings) -> CandidateCure:
        """Return it with a label that lists what it changes in a run, if its own label would mislead."""
        values = {name: settings.value(name) for name in SETTINGS} | system.values(settings)
        names = [name for name in self.settings if name != "system"]
        changes = [name for name in names if values[name] != self.settings[name]]
        main = [name for name in names if name not in self.implies][-1]
        if not changes or (main in changes and {*changes}.isdisjoint(self.implies)):
            return self
        return self._replace(label=listed([f"{name} = {self.settings[name]}" for name in changes]), about="")

    def touches(self, system: System, settings: Collection[str]) -> bool:
        """Return whether it changes one of some of the simulator's settings."""
        for name in self.settings:
            changed = system.parameters[name].settings if name in system.parameters else {name}
            if not changed.isdisjoint(settings):
                return True
        return False

    def fits(self, scenario: Scenario) -> bool:
        """Return whether a scenario's cluster has what it needs."""
        values = system_of(scenario.settings).values(scenario.first_settings) if self.needs else {}
        return all(values[name] == self.settings[name] for name in self.needs)


def candidates(system: str, kind: str) -> list[CandidateCure]:
    """Return a system's settings that may prevent a kind of result, the most fitting first."""
    return [
        CandidateCure(
            row["label"],
            read_settings(row["settings"], system),
            tuple(row.get("needs", ())),
            row.get("about", ""),
            tuple(row.get("implies", ())),
            _TABLE["risks"].get(row.get("gives_up"), ""),
        )
        for row in _TABLE["cures"].get(system, ())
        if any(kind in _TABLE["groups"].get(name, [name]) for name in row["against"])
    ]
