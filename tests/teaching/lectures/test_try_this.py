"""The slides of the items under *Try this*."""

import html
import re
from itertools import chain

import pytest

from server.runs.playground.recipes import RECIPES, VARIANTS
from server.teaching.lectures.slides import Decks, Item
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support import tiers
from tests.support.slides import recording_of, walked

PLAYED = [[each.name for each in recipe.variants.values()] for recipe in RECIPES if not recipe.page]
FIRST_VARIANTS = [names[0] for names in PLAYED]
QUICK = [name for name in FIRST_VARIANTS if VARIANTS[name].steps]


@pytest.mark.parametrize("name", tiers.cases(list(chain(*PLAYED)), by_day=QUICK, in_full=FIRST_VARIANTS))
def test_an_item_plays_forwards_and_back_and_ends_on_its_result(name):
    variant, decks = VARIANTS[name], Decks(ours())
    slides = walked(finish(decks.deck(Item("try", variant.recipe, text=variant.system))))
    rests = [each for each in slides if each["kind"] != "run"]
    assert [each["speaker"]["back"] for each in rests] == [None, *(each["id"] for each in rests[:-1])]
    assert all(each["html"] and not each["speaker"]["notes"] for each in rests)
    state = recording_of(decks, rests[-1])["state"]
    if variant.steps:
        last = state["result"]
        assert (len(rests), last["kind"]) == (len(variant.steps) + 1, variant.result)
    else:
        last = state["traffic"]["demand"]["guide"]
        assert last["action"] is None
    assert html.unescape(re.sub("<.*?>", "", rests[-1]["html"])) == last["says"]


def test_the_kafka_slides_name_their_system_and_describe_their_own_picture():
    decks = Decks(ours())
    slides = walked(finish(decks.deck(Item("try", "spread-a-topic"))))
    assert {each["kicker"] for each in slides} == {"Kafka"}
    rests = {each["id"]: each for each in slides}
    for number in (1, 2, 3, 4):
        state = recording_of(decks, slide := rests[f"run/{number}"])["state"]
        newest = list(state["operations"].values())[-1]
        assert re.search(rf"\b{newest['node']}\b", slide["html"])
        assert f"partition {newest['shard']}" in slide["html"] or f">{newest['key']}<" in slide["html"]
    state = recording_of(decks, rests["run/5"])["state"]
    assert (state["nodes"]["A"]["state"], state["leaders"][0]) == ("dead", "B")
