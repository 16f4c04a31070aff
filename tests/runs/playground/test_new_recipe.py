"""The example in `docs/extending.md` needs only its file: in the playground, by link, and as slides."""

import re
from pathlib import Path

import pytest

from server.runs.playground import recipes
from server.teaching.lectures.slides import Decks, Item
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.playground import Player, follow_recipe, link_of, opened
from tests.support.slides import walked

MANUAL = Path(__file__).parents[3] / "docs" / "extending.md"
ID, TITLE = "outlive-a-follower", "Outlive a follower"


@pytest.fixture(autouse=True)
def example(tmp_path):
    tables = {name: getattr(recipes, name) for name in ("VARIANTS", "PAGE_RECIPES", "RESTORED")}
    before = {name: dict(table) for name, table in tables.items()}
    path = tmp_path / f"13-{ID}.toml"
    path.write_text(re.search(r"```toml\n(.*?)```", MANUAL.read_text("utf-8"), re.DOTALL)[1], "utf-8")
    recipes.add_recipe(path)
    yield
    recipes.RECIPES.pop()
    for name, table in tables.items():
        table.clear()
        table.update(before[name])


@pytest.mark.parametrize("system", ["textbook", "postgresql"])
def test_the_test_of_every_recipe_plays_it(system):
    follow_recipe(f"try-{ID}-{system}")


def test_its_link_has_its_title_and_its_step():
    player = Player(f"try-{ID}-textbook")
    player.wait(5)
    demand = opened(link_of(player)).state["traffic"]["demand"]
    assert (demand["story"], demand["guide"]["action"]["label"]) == (TITLE, "Kill B")


def test_its_slides_have_its_sentences():
    first, *_, last = walked(finish(Decks(ours()).deck(Item("try", ID))))
    assert (first["title"], last["title"]) == (TITLE, TITLE)
    assert "3 nodes share the reads" in first["html"]
    assert "B is dead, and 2 nodes still answer" in last["html"]
