"""Comparisons: the same run under different settings, side by side, with the first difference."""

from __future__ import annotations

import json
from random import Random
from typing import Any

import pytest

from server.hosts.api.messages import read_request
from server.hosts.web.stores.store import Store
from server.runs.run.comparison import Lanes
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import RestartRequest
from server.work import finish
from tests.support import tiers
from tests.support.comparison import THREE, lanes
from tests.support.real_rooms import fold
from tests.support.rooms import FakeClock, Harness


def lose_one(run: Lanes) -> None:
    """Kill the leader while it has the only copy of a write."""
    run.command("write x 1")
    run.advance(3_000_000)
    run.command("latency A B 20s")
    run.command("latency A C 20s")
    run.command("write x 2")
    run.advance(4_000_000)
    run.command("kill A")
    run.advance(30_000_000)


@pytest.mark.slow
@tiers.seeds(by_day=4, at_night=31)
def test_only_async_loses_orders_when_the_leader_loses_power(seeds: range) -> None:
    """In the power failure scenario, only async replication loses acknowledged writes, whatever the seed."""
    for seed in seeds:
        run = ours().start_run(Start(seed, scenario="power-failure", lanes=THREE))
        run.advance(30_000_000)
        counts = [(each["acknowledged"], each["lost"]) for each in run.state["figures"].values()]
        assert counts == [(4, 3), (1, 0), (1, 0)], f"seed {seed}"


@pytest.mark.parametrize("seed", range(4))
def test_every_lane_is_as_it_would_be_alone(seed: int) -> None:
    """Each lane of a comparison has the same trace as that run on its own."""
    chance = Random(seed)
    run = lanes(seed)
    alone = [ours().start_run(Start(seed, dict(own))) for own in THREE]
    for text in ("write x 1", "cut A B", "read x from any", "kill leader", "heal", "write x 2"):
        until_us = run.now_us + chance.randrange(1, 4_000_000)
        run.advance(until_us)
        run.command(text)
        for each in alone:
            each.advance(until_us)
            try:
                each.command(text)
            except CommandRefused:
                continue
    run.advance(run.now_us + 1)
    for each, lane in zip(alone, run.lanes, strict=True):
        each.advance(run.now_us)
        assert lane.run.simulation.trace_sha256() == each.simulation.trace_sha256()  # type: ignore[attr-defined]


def test_what_each_cost_and_lost() -> None:
    """Async replication is faster than quorum, but it's the only one that loses an acknowledged write."""
    run = lanes()
    lose_one(run)
    figures = run.state["figures"]
    assert [figures[lane]["lost"] for lane in "123"] == [1, 0, 0]
    assert [figures[lane]["acknowledged"] for lane in "123"] == [2, 1, 1]
    assert figures["1"]["write_median_us"] < figures["2"]["write_median_us"]
    assert figures["1"]["leaderless_us"] > 0
    sent = [event for event in run.lanes[0].run.simulation.trace if event.name == "message.sent"]
    assert run.lanes[0].figures()["messages"] == len(sent)


def test_the_opening_write_doesnt_count_once_there_is_another() -> None:
    run = lanes()
    run.command("write x 1")
    run.advance(3_000_000)
    run.command("latency A B 400ms")
    run.command("latency A C 400ms")
    run.command("write x 2")
    run.advance(6_000_000)
    own = run.lanes[2].run.state["operations"]["2"]
    assert run.state["figures"]["3"]["write_median_us"] == own["returned_us"] - own["called_us"]
    assert run.lanes[2].latencies_us == [own["returned_us"] - own["called_us"]]


def test_the_first_difference_is_the_first() -> None:
    """The first difference between the lanes is that async replication acknowledges the write earlier."""
    run = lanes()
    run.command("write x 1")
    while run.state["difference"] is None:
        run.advance(run.now_us + 10_000)
    difference = run.state["difference"]
    assert difference["says"]["1"].startswith("A answers OK to x=1")
    assert difference["says"]["2"] == difference["says"]["3"] == ""
    assert difference["at_us"] <= run.now_us < difference["at_us"] + 20_000


def test_runs_with_the_same_settings_do_not_differ() -> None:
    """Two lanes with the same settings have the same figures and no difference."""
    run = lanes(own=[{"replication": "quorum"}, {"replication": "quorum"}])
    lose_one(run)
    assert run.state["difference"] is None
    assert run.state["figures"]["1"] == run.state["figures"]["2"]


def test_the_document_folds_like_any_other() -> None:
    """A page that applies all patches of a comparison ends up with the server's state."""
    run = lanes()
    steps = run.take_steps()
    lose_one(run)
    steps += run.take_steps()
    assert [step["sequence"] for step in steps] == list(range(run.event_count))
    folded = fold(run.blank_state(), steps, 10**9)
    assert json.dumps(folded["lanes"]) == json.dumps(run.state["lanes"])
    assert folded["difference"] == run.state["difference"]
    assert folded["figures"]["1"]["lost"] == 1
    for lane in run.lanes:
        sent = [event for event in lane.run.simulation.trace if event.name == "message.sent"]
        assert folded["figures"][lane.name]["messages"] == len(sent), "at any moment, not only at some"
    for step in steps:
        assert step["cause"] is None or step["cause"] < step["sequence"]


def test_a_command_for_one_lane_only() -> None:
    """A command that begins with a lane's number applies only to that lane."""
    run = lanes()
    run.command("2: kill B")
    states = [run.state["lanes"][lane]["nodes"]["B"]["state"] for lane in "123"]
    assert states == ["up", "dead", "up"]
    run.command("kill B")
    assert run.notice is not None
    assert run.notice.startswith("Run 2 refused kill B")
    run.command("write x 1")
    assert run.notice is None


@pytest.mark.parametrize(
    ("text", "says"),
    [("wirte x 1", "wirte"), ("9: kill A", "no run 9"), ("2: kill Q", "Q"), ("", "command")],
)
def test_a_command_that_no_lane_takes_is_refused(text: str, says: str) -> None:
    run = lanes()
    count = run.event_count
    with pytest.raises(CommandRefused, match=says):
        run.command(text)
    assert run.event_count == count


@pytest.mark.parametrize(
    "own", [[{"replication": "async"}], [{}] * 4, [{"replication": "async"}, {"replication": "maybe"}]]
)
def test_what_cannot_be_compared_is_refused(own: list[dict[str, Any]]) -> None:
    with pytest.raises(CommandRefused):
        ours().start_run(Start(1, lanes=own))


def test_the_message_that_begins_a_comparison_is_checked() -> None:
    request = read_request(
        "restart", {"seed": 3, "lanes": [{"replication": "async"}, {"replication": "sync"}]}
    )
    assert isinstance(request, RestartRequest)
    for wrong in ([], [{}], [{}] * 4, "async", [{"replication": []}, {}]):
        with pytest.raises(CommandRefused, match="lanes"):
            read_request("restart", {"lanes": wrong})


def test_why_is_told_within_the_lane() -> None:
    """An event in one lane can be traced back to the command that caused it."""
    run = lanes()
    run.command("write x 1")
    run.advance(4_000_000)
    asked = next(
        step for step in run.take_steps()
        if step["name"] == "write.acknowledged" and step["lane"] == "3"
    )  # fmt: skip
    chain = run.why(asked["sequence"])
    assert chain[-1]["sequence"] == asked["sequence"]
    assert chain[0]["plain"] == "Command: write x 1."


def test_a_comparison_is_branched_and_comes_back_after_a_restart(tmp_path: Any) -> None:
    """A comparison can be branched, and is restored after the server restarts."""
    from server.teaching.rooms.requests import BranchRequest

    harness = Harness(Rooms(ours(), Store(tmp_path), FakeClock()), FakeClock())
    harness.clock = harness.rooms._clock  # type: ignore[assignment]
    harness.take(harness.rooms.open("key", "tab", Start(7, lanes=THREE)))
    harness.command("write x 1")
    harness.pass_time(3)
    harness.take(finish(harness.rooms.presses.branch("tab", BranchRequest(at_us=1_000_000, text="kill A"))))
    state = harness.rooms.table.by_key["key"].run.state
    assert [state["lanes"][lane]["nodes"]["A"]["state"] for lane in "123"] == ["dead"] * 3
    harness.rooms.save()
    harness.rooms.store.close()
    again = Harness(Rooms(ours(), Store(tmp_path), FakeClock()), FakeClock())
    again.clock = again.rooms._clock  # type: ignore[assignment]
    again.open()
    again.pass_time(0.5)
    assert json.dumps(again.rooms.table.by_key["key"].run.state) == json.dumps(state)
