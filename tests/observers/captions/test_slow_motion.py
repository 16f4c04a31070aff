"""In the playground, slow motion explains each kind of event once."""

from __future__ import annotations

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.start import CALM, Start
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, RestartRequest
from tests.support.calm_start import Settings
from tests.support.rooms import FakeClock, Harness

TICK_SECONDS = 0.05


def opened(first_start: Start | None = None) -> Harness:
    clock = FakeClock()
    harness = Harness(Rooms(ours(), Store(None), clock), clock)
    harness.take(harness.rooms.open("key", "tab", first_start))
    return harness


def begin(harness: Harness, settings: Settings | None = None) -> None:
    harness.take(harness.rooms.actions.restart("tab", RestartRequest(scenario=CALM, settings=settings)))


@pytest.fixture
def playground() -> Harness:
    harness = opened()
    begin(harness)
    return harness


def seconds_to_answer(harness: Harness, command: str | None = None) -> float:
    """Return how long a person waits until the last operation has ended, and let its captions pass."""
    if command is not None:
        harness.command(command)
    began = harness.clock.now
    while [*harness.rooms.table.look("key").run.state["operations"].values()][-1]["outcome"] == "pending":
        harness.tick(TICK_SECONDS)
    waited = harness.clock.now - began
    harness.pass_time(5)
    return waited


@pytest.mark.parametrize("system", ["textbook", "postgresql", "kafka"])
def test_the_second_write_is_much_faster_even_after_starting_over(playground: Harness, system: str) -> None:
    begin(playground, {"system": system})
    first = seconds_to_answer(playground, "write x 2")
    assert seconds_to_answer(playground, "write x 3") < first / 1.8
    begin(playground, {"system": system})
    assert seconds_to_answer(playground, "write x 2") < first / 1.8


def test_the_first_write_of_each_replication_mode_is_slow(playground: Harness) -> None:
    assert seconds_to_answer(playground, "write x 2") > 4
    assert seconds_to_answer(playground, "write x 3") < 1.2
    playground.command("set replication sync")
    assert 6 < seconds_to_answer(playground, "write x 4") < 8
    assert seconds_to_answer(playground, "write x 5") < 2.5
    playground.take(playground.rooms.actions.playback("tab", PlaybackRequest("follow")))
    assert seconds_to_answer(playground, "write x 6") > 6


def test_skipping_lasts_until_the_next_command(playground: Harness) -> None:
    playground.command("write x 2")
    playground.take(playground.rooms.actions.playback("tab", PlaybackRequest("hurry")))
    assert playground.last()["rate"] == 1
    assert playground.last()["hurried_until_us"] > playground.last()["now_us"]
    assert seconds_to_answer(playground) < 1.2
    playground.command("read x")
    assert playground.last()["rate"] < 0.5
    assert "hurried_until_us" not in playground.last()


def test_a_candidate_that_keeps_trying_isnt_slowed_again(playground: Harness) -> None:
    playground.command("partition C")
    playground.command("kill A")
    playground.pass_time(20)
    before_us = playground.last()["now_us"]
    playground.pass_time(30)
    assert playground.last()["now_us"] - before_us > 27_000_000


def test_a_page_with_a_story_of_its_own_stays_slow() -> None:
    harness = opened(Start(scenario="first-write"))
    harness.pass_time(1)
    first = seconds_to_answer(harness, "write x 2")
    assert seconds_to_answer(harness, "write x 3") == pytest.approx(first, abs=0.2)
