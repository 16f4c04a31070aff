"""A person in the playground, without a browser: a room of the real catalogue, on a clock that tests move."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from server.hosts.web.stores.store import Store
from server.runs.playground.cures import CureFrame
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.recipes import VARIANTS, recipe_named
from server.runs.playground.rules import OFFERS, SITUATIONS
from server.runs.run.scenario_reader import read_settings
from server.runs.run.start import CALM
from server.runs.sharing import exchange
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, PressRequest, RestartRequest
from server.work import finish

TICK_SECONDS = 0.25
PATIENCE_SECONDS = 120
STEPS_MAX = 12


class Player:
    """Starts a scenario, gives commands and lets wall time pass."""

    def __init__(self, scenario: str = CALM, system: str = "textbook", **settings: Any) -> None:
        self.wall = 0.0
        self.store = Store(None)
        self.rooms = Rooms(ours(), self.store, lambda: self.wall)
        self.rooms.open("visitor", "tab")
        self.rooms.actions.restart(
            "tab", RestartRequest(scenario=scenario, settings=read_settings(settings, system))
        )
        self.run = self._present()
        self._value = 1

    def _present(self) -> PlaygroundRun:
        run = self.rooms.table.room_for("tab").run
        assert isinstance(run, PlaygroundRun)
        return run

    @property
    def state(self) -> dict[str, Any]:
        return self.run.state

    def wait(self, seconds: float) -> None:
        for _ in range(round(seconds / TICK_SECONDS)):
            self.wall += TICK_SECONDS
            list(self.rooms.tick())
            self.run = self._present()

    def wait_until(self, condition: Callable[[], object]) -> None:
        began = self.wall
        while not condition():
            assert self.wall - began < PATIENCE_SECONDS, (self.state.get("recipe"), self.state.get("result"))
            self.wait(TICK_SECONDS)

    def play(self) -> None:
        self.rooms.actions.playback("tab", PlaybackRequest("play"))

    def give(self, *lines: str) -> None:
        """Give commands. `until …` waits for a condition, and `wait 2` for seconds of the run."""
        for line in lines:
            word, _, rest = line.partition(" ")
            end_us = self.run.now_us + float(rest) * 1e6 if word == "wait" else 0
            if word in ("until", "wait"):
                condition = rest if word == "until" else f"time >= {int(end_us)}us"
                self.wait_until(lambda condition=condition: self.run.evaluate(condition))  # type: ignore[misc]
            else:
                self.rooms.presses.give("tab", [line])

    def press(self, verb: str) -> None:
        """Give the commands of a button under the diagram, with the options that the recipe has chosen."""
        aim = self.state["recipe"]["aim"] or {}
        aim = aim if aim.get("verb") == verb else {}
        by, node = f"by {aim.get('client', 1)}", aim.get("node")
        self._value += verb == "write"
        self.give(*{
            "write": [f"write x {self._value} {by}" + (f" to {node}" if node else "")],
            "read": [f"read x {by}" + (f" from {node}" if node else "")],
            "kill": ["kill leader"],
            "kill-region": ["kill region West"],
            "promote": ["promote C"] if "regions" in self.state else ["promote B", "rejoin C"],
            "restart": ["restart A"],
            "split": ["partition A client 1 | B C"],
            "heal": ["heal"],
        }[verb])  # fmt: skip

    def take_step(self) -> None:
        """Wait for the button that the server offers next, and press it."""
        self.wait_until(lambda: (self.run.next_step() or {}).get("action"))
        action = self.run.next_step()["action"]
        request = PressRequest(action["commands"], str(self.wall), settings=action["settings"])
        finish(self.rooms.presses.press("tab", request))
        self.run = self._present()

    def cure(self) -> CureFrame:
        """Return what the card offers for the result that it shows."""
        found = finish(self.rooms.past.cure("visitor", self.state["result"]["id"]))
        assert found is not None
        return found


def link_of(player: Player) -> str:
    """Return a link to the present moment."""
    return exchange.share(player.run, player.run.now_us)[0]


def opened(link: str) -> Player:
    """Return somebody who has opened a link, and pressed *Play*."""
    player = Player()
    finish(player.rooms.actions.open_link("tab", link))
    player.wait(0.5)
    player.play()
    return player


def follow_recipe(name: str) -> None:
    """Play a recipe by the server's buttons, and hold it against its file."""
    variant, player = VARIANTS[name], Player(name)
    recipe, said = recipe_named(variant.recipe), []
    assert recipe.expect, "Its file needs `expect`."
    assert all(each.traffic in SITUATIONS and each.offer in ("", *OFFERS) for each in recipe.rules)
    for _ in variant.steps:
        player.take_step()
    if variant.steps:
        player.wait_until(lambda: player.run.next_step() is None)
        assert player.state["result"]["kind"] == variant.result
    while recipe.traffic:
        player.wait(4)
        player.wait_until(lambda: not player.run.next_step().get("is_waiting"))
        said.append((step := player.run.next_step())["says"])
        assert player.state["traffic"]["demand"]["story"]
        assert len(said) <= STEPS_MAX, said
        if step["action"] is None:
            break
        player.take_step()
    if variant.system == next(iter(recipe.variants)):  # Another system may lack shards, for example.
        for rule in recipe.rules:
            pattern = ".+".join(map(re.escape, re.split(r"\{\w+\}", rule.says)))
            assert any(re.fullmatch(pattern, each) for each in said), (rule.says, said)
    assert player.run.evaluate(recipe.expect) is True
