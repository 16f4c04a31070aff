"""The scenarios `try-sync-or-async-*`, which stored rooms and links name. They play as plain traffic."""

import pytest

from server.runs.playground.recipes import recipe_named
from server.runs.sharing import links
from tests.support.playground import Player
from tests.support.traffic import SECOND, play

DIGESTS = {
    "textbook": (3604, "58a141"),
    "postgresql": (4798, "5f8297"),
    "mysql": (4505, "5f8297"),
    "kafka": (22201, "65e8f2"),
}
"""Each run after 6 s, a crash of its leader and 6 s more, from when it was a recipe with steps."""


def traffic(system="textbook"):
    return Player(f"try-sync-or-async-{system}").run


@pytest.mark.parametrize("system", recipe_named("sync-or-async").variants)
def test_the_run_is_the_same_and_follows_no_recipe(system):
    run = play(play(traffic(system), seconds=6), "kill leader", seconds=6)
    shared = links.shared_run(run)
    assert ((run.event_count, shared.digest), shared.recipe) == (DIGESTS[system], None)
    assert "story" not in run.state["traffic"]["demand"]


def test_the_timeouts_of_a_failover_are_not_blamed_on_slow_links():
    run = play(play(traffic(), seconds=7), "kill leader", seconds=0)
    causes = {play(run, seconds=0.5).state["traffic"]["demand"]["cause"] for _ in range(30)}
    assert causes == {"no-leader", None}


def test_the_narration_does_not_tell_of_every_stale_read():
    run = traffic()
    run.take_steps()
    run.advance(run.now_us + 10 * SECOND)
    told = [step for step in run.take_steps() if step["text"] and "answered" in step["text"]]
    assert 0 < len(told) < run.state["costs"]["total"]["stale"] / 2
