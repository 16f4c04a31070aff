"""The items under *Try this*: each sets a cluster up and names the buttons to press, one after another.

A recipe is a TOML file in `recipes/`, with a variant for each system in which it works. It has `steps` that
are taken in order, or `traffic` and the rules that `rules.py` applies to it, or it opens a `page`.
"""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from server.observers.language import Expression, compile_condition
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import building_scenario
from server.simulator.cluster import commands
from server.simulator.systems import system_named
from server.simulator.systems.versions import VERSION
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
TRY_LINE = "try "
"""Begins a line that names the recipe of a run's traffic. A room stores it, but the cluster never sees it."""


@cache
def condition(text: str) -> Expression:
    """Return a recipe's condition. Runs keep only its text, so that they can be copied."""
    return compile_condition(text)


@dataclass(frozen=True, slots=True)
class RecipeStep:
    """One press of a button. Time stands still until it comes."""

    press: str
    """The button: one of `VERBS`."""
    says: str
    until: str
    """The condition that ends the step, once the button has been pressed."""
    meanwhile: str = ""
    """The words to show until then."""
    shown: str = ""
    """The sentence beside its result on a slide, if the next step's `says` is only about what's to come."""
    needs: str = "true"
    """The condition without which pressing the button is no use any more."""
    aim: Mapping[str, str] = field(default_factory=dict)
    """The `client` and the `node` of a write or a read."""


@dataclass(frozen=True, slots=True)
class Rule:
    """A sentence and its button, for a recipe with traffic. Texts can have `rules.py`'s placeholders."""

    says: str
    traffic: str = "served"
    """How the traffic must be doing: one of `rules.SITUATIONS`."""
    when: str = "true"
    """A further condition."""
    offer: str = ""
    """The button, as one of `rules.OFFERS`. Without it or a `label`, the recipe ends here."""
    label: str = ""
    commands: Sequence[str] = ()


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
    rules: tuple[Rule, ...] = ()
    expect: str = ""
    """A condition that holds at its end. The tests play every recipe, and check it."""
    page: str = ""
    """The page that it opens. Its variants then only serve the rooms and links that name them."""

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
        traffic, file.get("keeps_cluster", False), tuple(Rule(**row) for row in file.get("rules", ())),
        file.get("expect", ""), file.get("page", ""),
    )  # fmt: skip


RECIPES: list[Recipe] = []
VARIANTS: dict[str, Variant] = {}
PAGE_RECIPES: dict[str, dict[str, Any]] = {}
"""The recipes as a page gets them. It only needs the setups of those with traffic."""
RESTORED: dict[str, None] = {"capacity": None, "key-order": None}
"""The names of the settings that those and their offers change, beginning with the capacity."""


def add_recipe(path: Path) -> None:
    """Read a recipe's file, and add it to the tables above."""
    RECIPES.append(recipe := _load(path))
    VARIANTS.update({each.name: each for each in recipe.variants.values()})
    # In the visitor's own cluster, the switch for reads stays as they've set it.
    setups = {
        name: [line for line in each.setup if line.split()[:2] != ["set", "reads"]]
        for name, each in recipe.variants.items()
        if recipe.traffic
    }
    PAGE_RECIPES[recipe.id] = {
        "title": recipe.title, "keeps_cluster": recipe.keeps_cluster, "page": recipe.page,
        "place": len(RECIPES), "systems": list(recipe.variants), "setups": setups,
    }  # fmt: skip
    lines = (line.split() for setup in setups.values() for line in setup)
    RESTORED.update({words[1]: None for words in lines if words[0] == "set"})


def recipe_named(name: str | None) -> Recipe | None:
    """Return the recipe with an id, if there's one."""
    return next((each for each in RECIPES if each.id == name), None)


for _path in sorted(Path(__file__).with_suffix("").glob("*.toml")):
    add_recipe(_path)
