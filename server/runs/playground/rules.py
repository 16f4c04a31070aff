"""Applies the rules of a recipe with traffic. The first one that holds gives the card's words and button.

Such a recipe keeps no position. Each step follows from the measured cluster, so the dials, the plain buttons,
*Undo* and links can all lead to any of them. If no rule holds, the card has its usual diagnosis.

A rule's texts can have `{leader}`, `{follower}`, `{dead}`, the number of nodes `{running}`, and the rate
`{too_many}`. It's skipped if the cluster has nothing for one of its placeholders, or for its offer.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import Any

from server.observers.analysis.account import Account
from server.observers.language import print_command
from server.observers.language.facts import Facts
from server.observers.schema.cluster import ClusterState
from server.observers.schema.traffic import DemandState, GuideState, OfferState
from server.observers.view.demand import Demand
from server.observers.view.diagnosis import trouble
from server.observers.view.remedies import more_followers, offer, repair
from server.observers.view.shortfalls import Shortfall, readers
from server.runs.playground.recipes import RESTORED, TRY_LINE, Rule, condition, recipe_named
from server.simulator.cluster import events
from server.simulator.cluster.commands import AddShard, CommandRefused, SetSetting, StartLoad
from server.simulator.cluster.settings import SECOND

NOTHING = "nothing"
"""Takes the place of a recipe's id in the line that ends it."""
TOO_MANY = 1.5
"""In capacities of a node: too many requests for one, but not for two."""
SITUATIONS = ("served", "reads-shared", "writes-shared", "too-many-writes")
"""Traffic is `served` if it all gets through, and no running node is cut off or out of step. With
`reads-shared`, there's also one shard, and every node answers reads. With `writes-shared`, shards take more
writes than one node could."""
OFFERS: dict[str, Callable[[ClusterState, Account], OfferState | None]] = {
    "add-follower": more_followers,
    "repair": lambda state, account: repair(account, state["nodes"]),
}


@lru_cache(maxsize=256, typed=True)
def _set_line(name: str, value: Any) -> str:
    """Return the line that sets a value. Each turn of a dial asks for the same dozen again."""
    return print_command(SetSetting(name, value))


class PlaygroundDemand(Demand):
    """Adds a recipe's steps to the demand, and remembers what stopping its traffic has to restore."""

    recipe_id: str | None = None
    _earlier: tuple[tuple[str, Any], ...] = ()
    """The values of `RESTORED` when the nodes last had no capacity. The capacity comes last."""
    _chosen_us: tuple[tuple[str, int], ...] = ()
    """The settings that the person has changed since, and when. Stopping the traffic leaves those alone."""

    def follow(self, name: str) -> None:
        """Follow a recipe from now on, or `NOTHING`. Raises `CommandRefused` unless it has traffic."""
        recipe = recipe_named(name)
        if name != NOTHING and (recipe is None or not recipe.traffic or recipe.page):
            raise CommandRefused(f"Try this has no item with traffic called {name[:60]}.")
        self.recipe_id = recipe.id if recipe else None

    def observe(self, event: events.Event) -> bool:
        """Take in an event. Return whether it's one of the `CHANGES`."""
        settings = self._state["settings"]
        command = event.command if type(event) is events.CommandAccepted else None
        if isinstance(command, SetSetting) and not settings.get("capacity"):
            self._earlier = tuple((name, settings[name]) for name in reversed(RESTORED) if name in settings)
            self._chosen_us = ()
        if isinstance(command, SetSetting) and command.setting != "capacity":
            self._chosen_us += ((command.setting, event.at_us),)
        elif isinstance(command, (StartLoad, AddShard)):  # This instant's settings came with the traffic.
            self._chosen_us = tuple(each for each in self._chosen_us if each[1] < event.at_us)
        return super().observe(event)

    def restoring_commands(self) -> list[str]:
        """Return the lines that end the recipe, and bring back the settings from before its capacity."""
        settings = self._state["settings"]
        earlier = self._earlier if settings.get("capacity") else ()
        chosen = dict(self._chosen_us)
        changed = ((name, value) for name, value in earlier if value != settings[name] and name not in chosen)
        lines = [_set_line(name, value) for name, value in changed]
        return [TRY_LINE + NOTHING, *lines] if self.recipe_id else lines

    def _add_shard(self, loads: list[StartLoad]) -> OfferState:
        found = super()._add_shard(loads)
        # A few random keys can fall two to one, and fill one of the shards. This isn't part of the recipe's
        # setup, because stored rooms play that again.
        if self.recipe_id and found["commands"] and self._state["settings"]["key-order"] == "random":
            found["commands"].insert(0, "set key-order by-shard")
        if found["settings"] and self.recipe_id:  # It goes on in the new run.
            found["commands"].insert(0, TRY_LINE + self.recipe_id)
        return found

    def _guide(self, demand: DemandState, shortfall: Shortfall | None) -> GuideState:
        if (recipe := recipe_named(self.recipe_id)) and (account := self.account):
            demand["story"] = self._system.wording.say(recipe.title)
            situations = _situations(self._state, account, demand)
            facts = Facts(self._state, account.judges, self._samples[-1]["at_us"] if self._samples else 0)
            for rule in recipe.rules:
                holds = rule.traffic in situations and condition(rule.when).holds(facts)
                if holds and (step := _step(rule, self._state, account)):
                    return step
        return super()._guide(demand, shortfall)


def _situations(state: ClusterState, account: Account, demand: DemandState) -> set[str]:
    """Return which of the `SITUATIONS` the traffic is in."""
    capacity, has_shards = state["settings"]["capacity"], state["settings"]["shards"] > 1
    writes = sum(SECOND / us for each in state["clients"].values() if (us := each["load"]["write"]))
    if demand["cause"] == "capacity" and writes >= capacity > 0:
        return {"too-many-writes"}
    if demand["cause"] or demand["served"] is None or trouble(state, account):
        return set()
    if has_shards:
        return {"served", "writes-shared"} if writes > capacity > 0 else {"served"}
    running = set(account.running(0))
    is_shared = len(running) > 1 and running == readers(state) and account.leader()
    return {"served", "reads-shared"} if is_shared else {"served"}


def _step(rule: Rule, state: ClusterState, account: Account) -> GuideState | None:
    """Return a rule's sentence and button, or None if the cluster lacks something that they name."""
    running, leader = account.running(0), account.leader()
    followers = [name for name in running if name != leader]
    values = {
        "leader": leader, "running": len(running), "follower": followers and followers[-2:][0],
        "dead": next((name for name in state["nodes"] if account.state(name) == "dead"), None),
        "too_many": round(TOO_MANY * state["settings"]["capacity"]),
    }  # fmt: skip
    texts = (rule.says, rule.label, *rule.commands)
    if any(f"{{{name}}}" in text for name, value in values.items() if not value for text in texts):
        return None
    says, label, *commands = (text.format_map(values) for text in texts)
    if not rule.offer and not label:
        return {"says": says, "action": None, "is_last": True}
    action = OFFERS[rule.offer](state, account) if rule.offer else offer(label, *commands)
    return {"says": says, "action": action} if action else None
