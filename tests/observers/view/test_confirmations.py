"""A leader's progress counts a follower's copy at the level that's set when the follower answers."""

import pytest

from server.runs.run.run import Run
from server.simulator.cluster.settings import SECOND


@pytest.mark.parametrize("is_drawn", [True, False])
def test_answers_count_at_a_new_level(is_drawn):
    """The follower has the entry on disk, but hasn't applied it."""
    run = Run(settings={"apply": 10 * SECOND}, is_drawn=is_drawn)
    run.advance(5 * SECOND)
    run.command("set level applied")
    run.command("write x 1")
    run.advance(10 * SECOND)
    assert run.state["nodes"]["A"]["replicas"][0]["progress"]["B"] == {"next": 2, "match": 1, "held": 0}
