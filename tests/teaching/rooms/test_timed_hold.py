"""Playback stands still for three seconds between a person's OK and the departure of its copies."""

from __future__ import annotations

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.replay import play_again
from server.runs.run.start import CALM
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest, RestartRequest
from server.work import finish
from tests.support.rooms import FakeClock, Harness

TICK_SECONDS = 0.05


def started(scenario: str = CALM, **request) -> Harness:
    clock = FakeClock()
    harness = Harness(Rooms(ours(), Store(None), clock), clock)
    harness.take(harness.rooms.open("key", "tab"))
    harness.take(harness.rooms.actions.restart("tab", RestartRequest(scenario=scenario, **request)))
    return harness


def ask(harness: Harness, action: str, speed: float | None = None) -> None:
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action, speed)))


def next_hold(harness: Harness) -> dict | None:
    """Return the first hold that a page hears of within 15 seconds."""
    for _ in range(300):
        harness.tick(TICK_SECONDS)
        if "hold" in harness.last():
            return harness.last()["hold"]
    return None


def write_until_held(harness: Harness, value: int = 2) -> int:
    """Return the virtual time of the hold."""
    harness.command(f"write x {value}")
    assert next_hold(harness)
    return harness.last()["now_us"]


@pytest.mark.parametrize("system", ["textbook", "postgresql", "mysql", "mariadb", "redis"])
def test_every_ok_is_held_for_three_seconds_at_any_speed(system: str) -> None:
    harness = started(settings={"system": system})
    for value, (action, speed) in enumerate([("speed", 1), ("speed", 20), ("skip", 1)], 2):
        ask(harness, action, speed)
        held_us = write_until_held(harness, value)
        assert held_us == harness.rooms.table.look("key").run.state["operations"][str(value)]["returned_us"]
        harness.pass_time(2.8)
        assert (harness.last()["now_us"], harness.last()["playing"]) == (held_us, True)
        assert 0 < harness.last()["hold"]["left_ms"] < 400
        harness.pass_time(1)
        assert "unsent" not in harness.rooms.table.look("key").run.state["nodes"]["A"]["replicas"][0]
        harness.pass_time(3)


@pytest.mark.parametrize(
    "request_", [{}, {"settings": {"system": "redis"}}, {"lanes": [{"system": "redis"}, {"system": "mysql"}]}]
)
def test_the_hold_only_states_its_fact(request_: dict) -> None:
    harness = started(**request_)
    harness.pass_time(8)
    write_until_held(harness)
    assert harness.last()["hold"]["says"] == "x=2 has its OK, but only A has it."


@pytest.mark.parametrize("line", ["kill leader", "read x from C", "set replication sync", "write x 3"])
def test_a_command_ends_it_at_that_instant_and_replays_without_it(line: str) -> None:
    harness = started()
    held_us = write_until_held(harness)
    harness.pass_time(2)
    ask(harness, "hurry")  # A page sends this with every press.
    harness.pass_time(0.2)
    harness.command(line)
    room = harness.rooms.table.look("key")
    assert (room.commands()[-1].at_us, harness.last().get("hold")) == (held_us, None)
    harness.pass_time(20)
    again = ours().start_run(room.start)
    finish(play_again(again, room.commands(), room.run.now_us))
    assert again.state == room.run.state


def test_pause_keeps_it_and_play_ends_it() -> None:
    harness = started()
    held_us = write_until_held(harness)
    ask(harness, "pause")
    harness.pass_time(10)
    assert (harness.last()["now_us"], harness.last()["hold"]["left_ms"]) == (held_us, 3000)
    ask(harness, "play")
    harness.pass_time(0.3)
    assert harness.last()["now_us"] > held_us


def test_undo_returns_to_it() -> None:
    harness = started()
    held_us = write_until_held(harness)
    harness.command("kill leader")
    harness.pass_time(5)
    harness.take(finish(harness.rooms.timelines.undo("tab")))
    harness.pass_time(2)
    assert harness.last()["now_us"] == held_us


@pytest.mark.parametrize(
    "script",
    [
        "load writes 2/s",
        "set replication sync; write x 2",
        "set send-delay 0s; write x 2",
        "kill B; kill C; write x 2",
        "cut A B; kill C; write x 2",
        "try share-the-reads; write x 2",
    ],
)
def test_only_a_persons_unsent_write_is_held(script: str) -> None:
    harness = started()
    for line in script.split("; "):
        harness.command(line)
    assert next_hold(harness) is None


def test_a_persons_write_is_held_under_traffic() -> None:
    harness = started(settings={"jitter": 0})
    harness.command("load writes 30/s by 2")
    harness.pass_time(2)
    write_until_held(harness, 999)
    assert harness.last()["hold"]["says"].startswith("x=999 has its OK")


def test_a_script_a_single_node_and_steady_playback_have_none() -> None:
    assert next_hold(started("ok-before-copies")) is None
    steady = started()
    ask(steady, "steady")
    for harness in (steady, started(settings={"nodes": 1})):
        harness.command("write x 2")
        assert next_hold(harness) is None


@pytest.mark.parametrize(
    "lanes", [[{"replication": "sync"}, {"replication": "async"}], [{"system": "raft"}, {"system": "redis"}]]
)
def test_a_comparison_is_held_for_the_run_that_said_ok(lanes: list[dict]) -> None:
    harness = started(lanes=lanes)
    harness.pass_time(8)
    write_until_held(harness)
    harness.pass_time(2)
    assert harness.last()["hold"]["lanes"] == ["2"]
    harness.command("kill leader")
    run = harness.rooms.table.look("key").run
    run.advance(run.now_us + 15_000_000)
    assert [each["lost"] for each in run.state["figures"].values()] == [0, 1]
