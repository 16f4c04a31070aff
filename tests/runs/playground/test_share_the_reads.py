"""*Share the reads*: its steps, and the balancer, queue and backup that they rest on."""

from collections import Counter

import pytest

from server.runs.playground.recipes import PAGE_RECIPES
from server.simulator.cluster import events
from tests.support import tiers
from tests.support.playground import Player
from tests.support.traffic import play, playground, sharing_commands

SPREAD = "set reads round-robin"


def sharing(*lines, system="textbook", seconds=4):
    return play(playground(system), *sharing_commands(system), *lines, seconds=seconds)


def demand(run):
    return run.state["traffic"]["demand"]


def reads_after(run, *lines, seconds):
    first = run.event_count
    play(run, *lines, seconds=seconds)
    return Counter(each.node for each in run.simulation.trace[first:] if type(each) is events.ReadAnswered)


@pytest.mark.slow
@pytest.mark.parametrize(
    "system",
    tiers.cases(
        ["textbook", "postgresql", "mysql", "mariadb", "redis", "raft"], by_day=["textbook", "mysql"]
    ),
)
def test_the_steps_show_that_followers_share_reads_but_not_writes(system):
    run, served = sharing(system=system), []
    for _ in range(7):
        served.append(round(demand(run)["served"]))
        if (action := demand(run)["guide"]["action"]) is None:
            break
        play(
            run,
            *action["commands"],
            seconds=12 if system == "redis" or "add shard" in action["commands"] else 7,
        )
    assert served == [20, 40, 40, 40, 20, 20] + [30] * (system == "textbook")
    assert "shards" in demand(run)["guide"]["says"]
    assert not run.state.get("result")


@pytest.mark.parametrize("fault", ["kill C", "pause C", "cut client 2 C"])
def test_a_missing_followers_share_is_spread_evenly(fault):
    run = play(sharing(SPREAD, "add D", seconds=1), fault, seconds=0.5)
    assert reads_after(run, seconds=2) == pytest.approx({"A": 24, "B": 24, "D": 24}, abs=1)


@pytest.mark.slow
@pytest.mark.parametrize("system", ["textbook", "postgresql", "mysql"])
def test_a_late_follower_gets_no_reads_until_it_has_applied_the_log_and_then_helps(system):
    run = sharing(SPREAD, system=system, seconds=60)
    assert "D" not in reads_after(run, "add D", seconds=1.5)
    assert "caught up" not in run.state["summary"]["text"]
    assert demand(run)["guide"]["says"].startswith("D answers no reads yet. It still has")
    assert reads_after(play(run, seconds=2), seconds=2)["D"] == pytest.approx(18, abs=1)
    play(run, "kill C", seconds=20)
    assert "C" not in reads_after(run, "restart C", seconds=3)
    assert "C" in reads_after(run, seconds=10)


def test_reads_stay_even_without_a_leader_and_a_second_leader_is_rebuilt():
    run = play(sharing(SPREAD, system="mysql", seconds=1), "kill A", seconds=1)
    assert reads_after(run, seconds=3) == pytest.approx({"B": 54, "C": 54}, abs=1)
    step = demand(play(run, "promote B", "restart A", seconds=1))["guide"]
    assert step["action"]["label"] == "Rebuild A, which may lose writes"


def test_a_full_leader_takes_half_of_each_kind_and_all_of_your_own():
    run = sharing()
    assert run.state["nodes"]["A"]["write_percent"] == pytest.approx(10, abs=2)
    for value in range(5):
        play(run, f"write mine {value}", "read mine", seconds=0.61)
    own = [each for each in run.state["operations"].values() if each["key"] == "mine"]
    assert {each["outcome"] for each in own} == {"ok"}
    play(run, "load reads 100/s by 2", seconds=3)
    assert [each for each in run.state["operations"].values() if each["key"] == "mine"] == own[-2:]
    assert run.state["run"]["names"] == {"1": "you"}


@pytest.mark.parametrize("system", ["textbook", "postgresql"])
def test_stopping_restores_your_own_settings(system):
    run = play(playground(system), "set latency 70ms", "set reads any", seconds=0)
    before = run.simulation.settings
    play(run, "try share-the-reads", *PAGE_RECIPES["share-the-reads"]["setups"][system], seconds=0.5)
    assert run.state["settings"]["reads"] == "any"
    play(run, "set capacity 40/s", seconds=0.5)
    play(run, *run.state["traffic"]["restore"], "load stop", seconds=0)
    assert (run.simulation.settings, run.state["traffic"]["restore"]) == (before, [])
    assert run.state["summary"]["text"].endswith("Its settings are undone, apart from those that you chose.")


def test_stopping_keeps_what_you_chose_under_traffic():
    run = play(playground(), *sharing_commands(), seconds=0.5)
    play(run, SPREAD, "set latency 70ms", seconds=0.5)
    play(run, *run.state["traffic"]["restore"], "load stop", seconds=0)
    settings = [run.state["settings"][name] for name in ("reads", "latency", "send-delay")]
    assert settings == ["round-robin", 70_000, 500_000]


def test_stopping_plain_traffic_names_no_client():
    run = play(playground(), "load writes 2/s by 2", "load reads 2/s by 2", seconds=1)
    assert play(run, "load stop", seconds=0).state["summary"]["text"] == "The traffic has stopped."


@pytest.mark.night
def test_ten_minutes_reach_no_limit():
    player = Player()
    player.give(*sharing_commands(), SPREAD)
    for second in range(600):
        player.give(f"load reads {30 + second % 10}/s by 2")
        player.wait(1)
    player.give("add D", "wait 8")
    assert player.run.now_us > 590e6
    assert demand(player.run)["guide"]["action"]["label"] == "Kill C"
    assert not any(type(each) is events.LimitReached for each in player.run.simulation.trace)


def test_the_backlog_of_a_new_shard_is_no_reason_for_another():
    run = play(sharing(SPREAD, seconds=2), "load stop", "load writes 30/s by 2", seconds=8)
    play(run, "add shard", seconds=0)
    assert {demand(play(run, seconds=0.5))["cause"] for _ in range(20)} == {None}


@tiers.each_seed(range(1, 6), by_day=1)
def test_two_shards_get_even_halves_and_the_ending_lasts(seed):
    writing = ("load stop", "load writes 30/s by 2")
    run = play(playground(seed=seed), *sharing_commands(), *writing, seconds=6.5)
    play(run, *demand(run)["guide"]["action"]["commands"], seconds=10)
    for _ in range(20):
        shown = demand(play(run, seconds=0.5))
        assert (shown["served"], shown["meters"]["write"]["says"][-1]) == (30, "30 of 30 writes/s")
        assert (shown["says"], shown["guide"]["is_last"]) == ("All the writes get through.", True)
        assert [(round(each["rate"]), each["is_hot"]) for each in run.state["shards"]] == [(15, False)] * 2
        assert {round(each["write"]) for each in run.state["traffic"]["work"].values()} == {15}
    play(run, *run.state["traffic"]["restore"], "load stop", seconds=0)
    assert run.state["settings"]["key-order"] == "random"


@pytest.mark.parametrize("lines", [["try nothing"], ["set key-order in-turn"]], ids=["no-recipe", "chosen"])
def test_a_new_shard_leaves_your_own_traffic_alone(lines):
    assert demand(sharing(*lines, seconds=1))["offers"][0]["commands"] == ["add shard"]


@pytest.mark.slow
def test_the_modes_differ_in_share_the_reads_too():
    totals = []
    for mode in ("async", "quorum"):
        run = play(playground(), *sharing_commands(), "set reads round-robin", f"set replication {mode}")
        totals.append(play(run, "kill leader", seconds=5).state["costs"]["total"])
    assert totals[0]["lost"] > totals[1]["lost"] == 0
    assert 3 * totals[0]["wait_us"] < totals[1]["wait_us"]
    assert totals[0]["stale"]


def test_stopping_restores_a_setting_that_was_chosen_earlier():
    run = play(playground(), "set latency 70ms", seconds=0.5)
    play(run, *sharing_commands(), seconds=0.5)
    play(run, *run.state["traffic"]["restore"], "load stop", seconds=0)
    assert run.state["settings"]["latency"] == 70_000
