"""Tests of the items under *Try this*: each is played in a room, as a person would, at several paces."""

from __future__ import annotations

import re

import pytest

from server.observers.schema.cluster import ClusterState
from server.runs.playground.recipes import RECIPES, VARIANTS, recipe_named
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PressRequest
from server.work import finish
from tests.support import tiers
from tests.support.playground import Player, follow_recipe, link_of, opened
from tests.support.traffic import sharing_commands
from tests.support.wire_types import misfits

WITH_STEPS = [name for name, variant in VARIANTS.items() if variant.steps]
PLAYED = [each.name for recipe in RECIPES if not recipe.page for each in recipe.variants.values()]
PACES = [(name, pause_seconds) for name in WITH_STEPS for pause_seconds in (0.5, 7, 70)]
BY_DAY = [(name, seconds) for name, seconds in PACES if seconds < 70 or name.endswith("textbook")]


@pytest.mark.slow
@pytest.mark.parametrize("pace", tiers.cases(PACES, by_day=BY_DAY), ids=lambda pace: f"{pace[0]}-{pace[1]}")
def test_a_recipe_works_at_the_first_try(pace: tuple[str, float]) -> None:
    """However long a person takes over each press, the recipe ends in the result that it promises."""
    name, pause_seconds = pace
    variant, player = VARIANTS[name], Player(name)
    for step in variant.steps:
        player.wait_until(lambda: player.state["recipe"]["press"] is not None)
        player.wait(pause_seconds)
        assert player.state["recipe"]["press"] == step.press
        assert misfits(player.state, ClusterState) == []
        player.press(step.press)
    player.wait_until(lambda: player.state["recipe"] is None)
    player.wait(pause_seconds + 3)
    assert player.state["result"]["kind"] == variant.result
    assert player.run.evaluate(recipe_named(variant.recipe).expect) is True


@pytest.mark.one_in(3)
@pytest.mark.parametrize("name", WITH_STEPS)
def test_a_recipe_works_for_people_who_dont_wait(name: str) -> None:
    """A press that comes before the card points at it skips ahead to its step."""
    variant, player = VARIANTS[name], Player(name)
    for step in variant.steps:
        player.press(step.press)
    player.wait_until(lambda: player.state["recipe"] is None)
    assert player.state["result"]["kind"] == variant.result


@pytest.mark.parametrize("name", WITH_STEPS)
def test_a_step_that_takes_time_says_what_to_wait_for(name: str) -> None:
    """A statement about where a message is would stop being true before the step ends."""
    player = Player(name)
    for step in VARIANTS[name].steps:
        player.wait_until(lambda: player.state["recipe"]["press"] is not None)
        player.press(step.press)
        if (recipe := player.state["recipe"]) is not None and recipe["press"] is None:
            assert re.fullmatch(r"(Follow|Wait|Watch) [^.]+\.", recipe["says"])


@pytest.mark.parametrize(
    "name",
    tiers.cases(PLAYED, by_day=[each for each in PLAYED if each in WITH_STEPS or each.endswith("textbook")]),
)
def test_the_servers_own_buttons_play_every_recipe(name: str) -> None:
    follow_recipe(name)


@pytest.mark.parametrize("broker", "ABC")
def test_a_topic_outlives_whichever_broker_is_killed(broker: str) -> None:
    player = Player("try-spread-a-topic-kafka")
    writes = [f"write {shard['example_key']} 1" for shard in player.state["shards"]]
    player.give(*writes, "read bob by 2", f"kill {broker}", f"restart {broker}")
    player.wait_until(lambda: player.state["recipe"] is None)
    assert not player.state["result"]["is_broken"]
    assert [shard["keys"] for shard in player.state["shards"]] == [1, 1, 1]
    assert [now != first for now, first in zip(player.state["leaders"], "ABC", strict=True)] == [
        each == broker for each in "ABC"
    ]


@pytest.mark.parametrize(
    ("lines", "names"),
    [
        (["write x 2", "read x by 2", "cut A B"], {"1": "the producer", "2": "the consumer"}),
        (["read x"], {"1": "you"}),
        (["load writes 2/s by 2"], {"1": "you"}),
        (["write x 2 by 2"], {}),
        (["read x by 2", "read x"], {}),
    ],
)
def test_kafkas_clients_keep_their_names_while_they_keep_their_jobs(
    lines: list[str], names: dict[str, str]
) -> None:
    player = Player(system="kafka")
    player.give(*lines)
    assert player.state["run"]["names"] == names


def test_two_presses_are_enough_in_the_textbook() -> None:
    assert {len(VARIANTS[f"try-{name}-textbook"].steps) for name in ("lose-a-write", "read-the-past")} == {2}
    assert all(system in SYSTEMS for recipe in RECIPES for system in recipe.variants)


def test_play_lets_time_go_on_and_the_card_admits_that_the_chance_has_passed() -> None:
    player = Player("try-lose-a-write-textbook")
    player.press("write")
    player.wait_until(lambda: player.state["recipe"]["press"] == "kill")
    player.wait(1)
    held_us = player.run.now_us
    player.give("set level received")
    player.wait(5)
    assert player.run.now_us == held_us
    player.play()
    player.wait_until(lambda: player.state["recipe"]["is_missed"])
    assert player.state["recipe"]["press"] is None
    assert player.run.now_us > held_us


def test_undo_returns_to_the_earlier_step_and_waits_there() -> None:
    player = Player("try-lose-a-write-textbook")
    player.press("write")
    player.wait_until(lambda: player.state["recipe"]["press"] == "kill")
    player.press("kill")
    player.wait_until(lambda: player.state["recipe"] is None)
    for verb in ("kill", "write"):
        finish(player.rooms.timelines.undo("tab"))
        player.wait(20)
        assert player.state["recipe"]["press"] == verb
        assert player.state.get("result") is None


def test_a_recipe_goes_on_after_the_server_has_restarted() -> None:
    player = Player("try-lose-a-write-textbook")
    player.press("write")
    player.wait_until(lambda: player.state["recipe"]["press"] == "kill")
    player.rooms.save()
    player.rooms = Rooms(ours(), player.rooms.store, lambda: player.wall)
    player.rooms.open("visitor", "tab")
    player.wait(20)
    player.press("kill")
    player.wait_until(lambda: player.state["recipe"] is None)
    assert player.state["result"]["kind"] == "lost"


@pytest.mark.one_in(4)
@pytest.mark.parametrize("name", WITH_STEPS)
def test_a_link_from_midway_goes_on_with_the_next_step(name: str) -> None:
    variant, player = VARIANTS[name], Player(name)
    for _ in variant.steps[1:]:
        player.take_step()
    player.wait_until(lambda: player.state["recipe"]["press"])
    other = opened(link_of(player))
    assert other.state["recipe"] == player.state["recipe"]
    other.take_step()
    other.wait_until(lambda: other.state["recipe"] is None)
    assert other.state["result"]["kind"] == variant.result


@pytest.mark.parametrize(("field", "title"), [("share-the-reads", "Share the reads"), ("gone", None)])
def test_a_link_names_the_recipe_of_its_traffic(field: str, title: str | None) -> None:
    player = Player()
    player.give(*sharing_commands(), "wait 1")
    link = link_of(player)
    assert "&recipe=share-the-reads&" in link
    other = opened(link.replace("share-the-reads", field))
    assert other.state["traffic"]["demand"].get("story") == title
    assert other.run.notice is None  # The digest is the same.


def test_stopping_the_traffic_ends_its_recipe_and_undo_and_a_restart_keep_it() -> None:
    player = Player()
    player.give(*sharing_commands(), "wait 1")
    stop = [*player.state["traffic"]["restore"], "load stop", "load reads 9/s"]
    finish(player.rooms.presses.press("tab", PressRequest(stop, "stop")))
    assert "story" not in player.state["traffic"]["demand"]
    assert "recipe" not in link_of(player)
    finish(player.rooms.timelines.undo("tab"))
    player.rooms = Rooms(ours(), player.store, lambda: player.wall)
    player.rooms.open("visitor", "tab")
    player.wait(1)
    assert player.state["traffic"]["demand"]["story"] == "Share the reads"
