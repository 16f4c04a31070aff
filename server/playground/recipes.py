"""The items under *Try this*: each sets a cluster up and names the buttons to press, one after another.

A recipe is a TOML file in `recipes/`, with a variant for each group of systems in which it works. One with
`traffic` lists no steps: they follow from what's measured, in `view/scaling.py` and `view/trade_off.py`.
"""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Any

from server.cluster import commands
from server.run.scenario import Scenario
from server.run.scenario_reader import building_scenario
from server.systems import system_named
from server.systems.versions import VERSION
from server.work import finish

VERBS: dict[str, type[commands.Command]] = {
    "write": commands.Write,
    "read": commands.Read,
    "kill": commands.Kill,
    "kill-region": commands.Kill,
    "restart": commands.Restart,
    "promote": commands.Promote,
    "split": commands.Partition,
    "heal": commands.Heal,
}
"""The buttons under the diagram, and the command that each one gives."""


@dataclass(frozen=True, slots=True)
class RecipeStep:
    """One press of a button."""

    press: str
    """The button: one of `VERBS`."""
    says: str
    until: str
    """The condition that ends the step, once the button has been pressed."""
    meanwhile: str = ""
    """The words to show until then."""
    needs: str = "true"
    """The condition without which pressing the button is no use any more."""
    aim: Mapping[str, str] = field(default_factory=dict)
    """The `client` and the `node` of a write or a read."""
    holds: bool = False
    """True if time stops until the press, because the chance would pass."""


@dataclass(frozen=True)
class Variant:
    """A recipe for one system."""

    recipe: str
    title: str
    system: str
    result: str
    """The kind of result that it promises."""
    steps: tuple[RecipeStep, ...]
    setup: tuple[str, ...]
    settings: Mapping[str, Any] = field(default_factory=dict)
    seed: int = 1
    ending: str = ""
    """For a result that no judge finds: its words. The last step's condition must prove them."""
    earlier_setup: tuple[str, ...] = ()
    """If it relies on the playground's `send-delay`: the setup of rooms that were stored without one."""

    @property
    def needs_send_delay(self) -> bool:
        """True if it relies on the wait before a leader sends its copies."""
        return bool(self.earlier_setup)

    @property
    def name(self) -> str:
        """The name by which a room starts it, like a scenario."""
        return f"try-{self.recipe}-{self.system}"

    @cached_property
    def scenario(self) -> Scenario:
        """The cluster and its setup."""
        return self._with_script(self.setup)

    def scenario_for(self, settings: Mapping[str, object]) -> Scenario:
        """Return the scenario of a room that began with these settings."""
        if self.earlier_setup and "send-delay" not in settings:
            return self._with_script(self.earlier_setup)
        return self.scenario

    def _with_script(self, setup: tuple[str, ...]) -> Scenario:
        fields = {"version": VERSION, "title": self.title, "system": self.system, "seed": self.seed}
        return finish(building_scenario({**fields, "settings": self.settings, "script": list(setup)}))


@dataclass(frozen=True, slots=True)
class Recipe:
    """One item under *Try this*."""

    id: str
    title: str
    about: str
    variants: Mapping[str, Variant]
    """By system. Any other system switches to the first one."""
    is_in_menu: bool = False
    """True if it's listed with the scenarios, because the card has no room for another button."""
    first_in: str = ""
    """The system in which it leaves that menu, and comes first on the card."""
    traffic: tuple[str, ...] = ()
    """The commands that end each variant's setup, and start its traffic. A capacity must be the first setting
    of a setup, because stopping the traffic restores what came before that."""
    keeps_cluster: bool = False
    """True if it starts in the visitor's own cluster, as long as that's healthy."""

    @property
    def first_system(self) -> str:
        """The title of that first system."""
        return system_named(next(iter(self.variants))).title


def _load(path: Path) -> Recipe:
    file, name = tomllib.loads(path.read_text("utf-8")), path.stem.partition("-")[2]
    traffic = tuple(file.get("traffic", ()))
    variants = {
        system: Variant(
            name, file["title"], system, file.get("result", ""),
            tuple(RecipeStep(**file["steps"][step]) for step in row.get("steps", ())),
            (*row.get("setup", ()), *traffic),
            row.get("settings", {}), row.get("seed", 1), file.get("ending", ""),
            tuple(row.get("earlier_setup", ())),
        )
        for row in file["variants"]
        for system in row["systems"]
    }  # fmt: skip
    return Recipe(
        name, file["title"], file["about"], variants, file.get("is_in_menu", False), file.get("first_in", ""),
        traffic, file.get("keeps_cluster", False),
    )  # fmt: skip


RECIPES = [_load(path) for path in sorted(Path(__file__).with_suffix("").glob("*.toml"))]
VARIANTS = {variant.name: variant for recipe in RECIPES for variant in recipe.variants.values()}
TRADE_OFF = next(recipe for recipe in RECIPES if recipe.id == "sync-or-async")
PAGE_RECIPES = {
    recipe.id: {
        "title": recipe.title, "keeps_cluster": recipe.keeps_cluster,
        "place": place, "systems": list(recipe.variants),
        "setups": {name: each.setup for name, each in recipe.variants.items() if recipe.traffic},
    }
    for place, recipe in enumerate(RECIPES)
}  # fmt: skip
"""The recipes as a page gets them. It only needs the setups of those with traffic."""
_TRAFFIC_LINES = [line.split() for each in VARIANTS.values() if not each.steps for line in each.setup]
RESTORED = tuple(dict.fromkeys(words[1] for words in _TRAFFIC_LINES if words[0] == "set"))[::-1]
"""The settings that they change. The capacity is restored last."""
