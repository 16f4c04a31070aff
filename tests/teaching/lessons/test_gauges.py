"""The gauges of lessons: leases, the parts of an outage, and the hash ring."""

from __future__ import annotations

import pytest

from server.observers.schema.cluster import ClusterState
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from server.teaching.rooms.catalogue import ours
from tests.support.wire_types import misfits


def playing(name: str, step_id: str) -> LessonPlay:
    """Open a step of one of our lessons, and start its experiment."""
    library = ours().library
    lesson = library.lessons[name]
    step = lesson.step(step_id)
    assert step is not None
    play = LessonPlay(start_of(lesson, step, {}), lesson, step, library)
    play.begin(step.experiments[0].acts[0])
    return play


@pytest.mark.parametrize(("step", "outlasts"), [("promise", False), ("clock", True)])
def test_a_lease_only_outlasts_the_election_on_a_slow_clock(step: str, outlasts: bool) -> None:
    """The lease that's drawn ends before B leads, unless A's clock is slow."""
    play = playing("fresh-reads", step)
    until_us = 0
    while play.state["leaders"] != ["B"] and play.step():
        until_us = play.state["gauges"]["leases"].get("A", {}).get("until_us", until_us)
    assert until_us > play.entered_us
    assert (until_us > play.now_us) == outlasts
    assert misfits(play.state, ClusterState) == []


def test_the_parts_of_an_outage_reach_from_the_crash_to_the_next_ok() -> None:
    """The bar agrees with the lesson's text: 3 s to notice, under 1 s to elect, 30 s to find the leader."""
    play = playing("outage", "bet")
    while play.session.act is not None:
        play.step()
    crashed, noticed, elected, served = play.state["gauges"]["outage_us"]
    assert (crashed, served) == (play.evaluate("op(1).returned + 1s"), play.now_us)
    assert round((noticed - crashed) / 1e6) == 3
    assert 0 < elected - noticed < 1e6
    assert 30e6 < served - elected < 32e6


@pytest.mark.slow
def test_the_ring_shows_where_the_keys_really_are() -> None:
    """Each key is drawn in the shard that stores it. As the lesson says, only shard 2 gives any away."""
    play = playing("sharding", "ring")
    before = play.state["gauges"]["ring_keys"]
    while play.session.act is not None:
        play.step()
    points, keys = play.state["gauges"]["ring_points"], play.state["gauges"]["ring_keys"]
    assert [point["shard"] for point in points] == [1, 0, 3, 2]
    assert 0.5 < points[2]["position"] < 0.75  # "At the lower left."
    assert len(keys) == 100
    for name, key in keys.items():
        shard = next((point for point in points if point["position"] > key["position"]), points[0])["shard"]
        assert key["shard"] == shard
        assert name in play.state["nodes"][play.state["leaders"][shard]]["replicas"][shard]["store"]
    assert {(before[name]["shard"], key["shard"]) for name, key in keys.items() if key["has_moved"]} == {
        (2, 3)
    }
    assert misfits(play.state, ClusterState) == []
