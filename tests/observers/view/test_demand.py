"""Why a rate isn't reached: each cause is named, and each remedy is measured to help."""

from __future__ import annotations

from typing import Any

import pytest

from server.observers.view.demand import SETTLING_US
from server.runs.run.run import Run
from server.simulator.systems import SYSTEMS
from tests.support import tiers
from tests.support.shards import QUICK, played

pytestmark = pytest.mark.slow

SECOND = 1_000_000
SMALL = f"capacity: 40/s, queue: 10, {QUICK}"
OVERLOAD = f"capacity: 50/s, queue: 20, keys: 300, {QUICK.replace('flush: 1', 'flush: 0')}"


def measured(run: Run) -> dict[str, Any]:
    """Play until the rates are known, and return the demand."""
    deadline_us = run.now_us + 3 * SETTLING_US
    run.advance(run.now_us + SECOND // 2)
    while run.state["traffic"]["demand"]["served"] is None:
        assert run.now_us < deadline_us
        run.advance(run.now_us + SECOND // 2)
    return dict(run.state["traffic"]["demand"])


def taken(run: Run, offer: dict[str, Any]) -> Run:
    """Do what the page does when an offer's button is pressed."""
    assert offer["refusal"] == ""
    if offer["settings"] is not None:
        run = Run(settings=offer["settings"])
    for line in offer["commands"]:
        run.command(line)
    return run


@pytest.mark.parametrize("system", ["textbook", "kafka"])
def test_shards_relieve_an_overload_until_one_key_is_hot(system: str) -> None:
    run = played(f"system: {system}, {OVERLOAD}", "load writes 120/s by 2")
    seen = [measured(run)]
    for place in (0, 0, 1, 1):
        run = taken(run, seen[-1]["offers"][place])
        seen.append(measured(run))
    assert [each["cause"] for each in seen] == ["capacity", "capacity", None, "hot-key", None]
    assert [each["served"] for each in seen] == pytest.approx([50, 100, 120, 58, 120], rel=0.08)
    assert seen[1]["says"].endswith(": A and D are at capacity.")
    assert seen[0]["remedy"] == seen[0]["offers"][0]
    assert "at most 9" in seen[2]["offers"][0]["refusal"]
    assert "most writes are for the key x" in seen[3]["says"]


def test_a_new_shard_makes_no_shard_hot_and_the_refusals_go_on() -> None:
    run = played(OVERLOAD, "load writes 120/s by 2")
    taken(run, measured(run)["remedy"])
    for _ in range(24):
        run.advance(run.now_us + SECOND // 4)
        assert run.state["traffic"]["demand"]["headline"] == "Writes are refused"
        assert not any(each["is_hot"] for each in run.state["shards"])
    run.command("load writes 40/s on x by 2")
    assert measured(run)["headline"] == ""
    assert any(each["is_hot"] for each in run.state["shards"])


@pytest.mark.parametrize(
    "system", tiers.cases(sorted(set(SYSTEMS) - {"textbook", "kafka"}), by_day=["postgresql"])
)
def test_a_system_without_shards_is_overloaded_and_says_why_it_stays_so(system: str) -> None:
    demand = measured(played(f"system: {system}, {OVERLOAD}", "load writes 120/s by 2"))
    assert (demand["cause"], demand["served"], demand["remedy"]) == (
        "capacity",
        pytest.approx(50, rel=0.08),
        None,
    )
    assert "has no shards" in demand["offers"][0]["refusal"]


@pytest.mark.parametrize(
    ("settings", "lines", "cause", "words"),
    [
        ("nodes: 3", ["load writes 30/s"], "clients-wait", "a client waits once it has 10 requests open"),
        (OVERLOAD, ["load writes 70/s"], "capacity", "the leader, A, is at capacity"),
        (SMALL, ["load reads 60/s"], "reads-at-leader", "A, is at capacity"),
        (f"{SMALL}, shards: 2, nodes: 4, replication-factor: 2, placement: even", ["load writes 60/s on y"],
         "hot-key", "all writes are for the key y"),
        (f"{SMALL}, shards: 2, nodes: 4, replication-factor: 2, placement: even",
         ["load writes 65/s"], "few-keys", "With only 3 keys"),
        (f"{OVERLOAD}, nodes: 4, shards: 2, replication-factor: 2", ["load writes 70/s"],
         "uneven", "less than their share"),
        (QUICK, ["set capacity 10/s on A", "load writes 30/s"], "slow-node", "A, is at capacity"),
        (f"{QUICK}, failover: manual", ["load reads 20/s", "kill A"], "no-leader", "There's no leader"),
        (f"{QUICK}, replication: sync", ["load writes 20/s", "kill C"], "follower", "Writes wait for C"),
        (QUICK, ["load writes 20/s", "cut client 1 A"], "cut-off", "client 1 can't reach A"),
        (f"{QUICK}, operation-timeout: 1s", ["load writes 40/s", "loss clients 30%"], "loss", "loses"),
        ("outstanding: none, replication: sync, window: 5", ["load writes 30/s"], "slow", "too slow"),
        ("system: kafka, outstanding: none, acks: all, min.insync.replicas: 3, replica.lag.time.max.ms: 1000",
         ["load writes 20/s", "kill C", "wait 3s"], "refused", "too few followers are in sync"),
    ],
)  # fmt: skip
def test_a_cause_is_named_and_its_remedy_reaches_the_rate(
    settings: str, lines: list[str], cause: str, words: str
) -> None:
    run = played(settings, *lines)
    before = measured(run)
    assert before["cause"] == cause
    assert words in before["says"]
    assert before["served"] < before["offered"]
    taken(run, before["remedy"]).advance(run.now_us + 15 * SECOND)
    after = measured(run)
    assert (after["cause"], after["remedy"]) == (None, None)
    assert after["served"] == pytest.approx(before["offered"], rel=0.1)


def test_one_cause_after_another_explains_a_link_with_six_shards() -> None:
    run = played("nodes: 6, shards: 6, capacity: 100/s", "load writes 120/s", "load reads 100/s by 2")
    demand = measured(run)
    assert (demand["cause"], demand["short"]) == ("clients-wait", ["write", "read"])
    assert not any(each["is_hot"] for each in run.state["shards"])
    assert measured(taken(run, demand["remedy"]))["cause"] == "capacity"


@pytest.mark.parametrize("arrivals", ["even", "poisson"])
@pytest.mark.parametrize("rate", tiers.cases([5, 50], by_day=[5]))
def test_chance_is_not_taken_for_a_shortfall(arrivals: str, rate: int) -> None:
    run = played(f"arrivals: {arrivals}, outstanding: none, apply: 0ms", f"load reads {rate}/s", "wait 4s")
    assert {measured(run)["says"] for _ in range(60)} == {"All the reads get through."}


def test_the_demand_follows_the_commands_while_time_stands_still() -> None:
    run = played(QUICK, "load writes 20/s", "wait 5s")
    run.command("load writes 50/s")
    demand = run.state["traffic"]["demand"]
    assert (demand["offered"], demand["served"]) == (50, None)
    run.command("load stop")
    assert run.state["traffic"]["demand"] is None
