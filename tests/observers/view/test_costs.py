"""Holds every mark and figure of what clients got against the operations themselves."""

from collections import Counter, defaultdict
from itertools import pairwise
from random import Random
from statistics import median_low

import pytest

from server.observers.view import costs as recorder
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_settings
from tests.support import tiers
from tests.support.traffic import SECOND, play

SETTINGS = {
    "latency": "50ms", "client-latency": "1ms", "flush": "0ms", "apply": "0ms", "outstanding": "none",
    "send-delay": "300ms", "arrivals": "regular", "reads": "round-robin", "discovery": "connections",
}  # fmt: skip


def begin(seed=1, rate=5):
    run = Run(seed=seed, settings=read_settings(SETTINGS, "textbook"))
    return play(run, f"load writes {rate}/s", "load reads 5/s by 2", seconds=2.1)


@tiers.each_seed(range(12), by_day=2)
def test_every_mark_and_figure_is_counted(seed):
    random = Random(seed)
    run = play(begin(seed, rate=(5, 25)[seed % 2]), "kill A", seconds=7)
    moves = ["restart A", "set replication sync", "set replication quorum", "kill C", "latency B C 400ms"]
    for line in random.sample(moves, 4):
        play(run, line, seconds=random.uniform(2, 5))
    run.costs.refresh(run.now_us)
    costs, judges = run.state["costs"], run.judges
    ended = [each for each in judges.ledger.lives.values() if each.outcome != "pending"]
    oks = sorted((each for each in ended if each.is_acknowledged), key=lambda each: each.returned_us)
    bins = defaultdict(Counter)
    for each in ended:
        marks = bins[str(each.returned_us // 100_000)]
        if each.is_mutation and each.outcome == "ok":
            marks.update(ok=1, lost=int(each.operation in judges.lost))
            marks["wait_us"] = max(marks["wait_us"], each.returned_us - each.called_us)
        elif each.is_mutation:
            bins[str(each.called_us // 100_000)]["failed"] += 1
        elif each.outcome == "ok":
            marks["stale"] += judges.read(each.operation).stale
    shown = {key: +Counter({**marks, "at_us": 0}) for key, marks in costs["bins"].items()}
    assert shown == {key: +marks for key, marks in bins.items() if +marks}
    periods = list(costs["periods"].values())
    for name in ("ok", "lost", "failed", "stale"):
        assert costs["total"][name] == sum(each[name] for each in bins.values())
        assert costs["total"][name] == sum(each[name] for each in periods)
    assert periods[0]["lost"] > 0
    for period, later in pairwise([*periods, {"from_us": run.now_us}]):
        own = [each for each in oks if period["from_us"] <= each.called_us < later["from_us"]]
        usual_us = median_low(each.returned_us - each.called_us for each in own) if own else 0
        assert (period["wait_us"] or 0) == pytest.approx(usual_us, rel=0.01)
    # A stop begins with the first write after an OK, which is at most 0.2 s later.
    gaps = pairwise([*(each.returned_us for each in oks), run.now_us])
    stops = [us for gap in gaps if gap[1] - gap[0] > 2 * SECOND for us in gap]
    assert [us for each in costs["stops"] for us in each.values()] == pytest.approx(stops, abs=0.2 * SECOND)
    stopped_us = sum(each["until_us"] - each["from_us"] for each in costs["stops"])
    assert costs["total"]["stopped_us"] == sum(each["stopped_us"] for each in periods) == stopped_us


def test_faults_are_shaded_while_they_last():
    run = begin()
    for line in ("latency A C 500ms", "kill C", "partition B", "heal"):
        play(run, line, seconds=1)
    assert [(each["label"], each["from_us"], each["until_us"]) for each in run.state["costs"]["faults"]] == [
        ("C slow", 2_100_000, 3_100_000), ("C dead", 3_100_000, None), ("split", 4_100_000, 5_100_000),
    ]  # fmt: skip


def test_a_pause_in_the_traffic_is_no_stop_and_old_marks_go(monkeypatch):
    monkeypatch.setattr(recorder, "BINS_KEPT", 5)
    costs = play(play(begin(), "load stop", seconds=5), "write x 1", seconds=1).state["costs"]
    assert (costs["stops"], len(costs["bins"]), costs["total"]["ok"]) == ([], 5, 11)


def test_a_long_run_keeps_every_count_and_the_moment_of_its_loss(monkeypatch):
    exact = play(begin(), "kill A", seconds=20).state["costs"]["bins"].values()
    monkeypatch.setattr(recorder, "BINS_KEPT", 50)
    monkeypatch.setattr(recorder, "MERGED_KEPT", 8)
    costs = play(begin(), "kill A", seconds=20).state["costs"]
    assert 0 < len(costs["merged"]["bins"]) <= 8
    bins = [*costs["merged"]["bins"].values(), *costs["bins"].values()]
    for name in ("ok", "lost", "failed", "stale"):
        assert sum(each.get(name, 0) for each in bins) == sum(each.get(name, 0) for each in exact) > 0
    assert max(each.get("wait_us", 0) for each in bins) == max(each.get("wait_us", 0) for each in exact)
    lost_us = [[each["at_us"] for each in some if each.get("lost")] for some in (bins, exact)]
    assert min(lost_us[0]) == min(lost_us[1])


def test_a_quiet_run_says_when_its_wait_becomes_a_stop():
    run = Run(settings=read_settings({**SETTINGS, "replication": "sync", "outstanding": "1"}, "textbook"))
    play(play(run, "load writes 1/s", seconds=2.9), "kill C", seconds=0.2)
    assert run.state["costs"]["unanswered"] == {"from_us": 3 * SECOND, "until_us": 5 * SECOND}
    assert "longer_stop_us" not in run.state["costs"]
    play(play(run, seconds=3), "load stop", "restart C", seconds=5)
    assert run.state["costs"]["unanswered"] is None
    assert run.state["costs"]["longer_stop_us"] == recorder.LONGER_STOP_US


def test_writes_that_fail_during_a_fault_have_no_wait():
    run = play(begin(), "set replication sync", "kill C", seconds=20)
    total = run.state["costs"]["total"]
    assert total["failed"] > 0
    assert total["fault_wait_us"] is None


def test_the_gap_of_a_failover_is_a_stop_and_hides_no_wait():
    run = play(play(begin(), seconds=3), "kill leader", seconds=3)
    assert run.state["costs"]["total"]["fault_wait_us"] is None
    total = play(run, seconds=4).state["costs"]["total"]
    assert total["stopped_us"] > 3_000_000
    assert total["fault_wait_us"] == pytest.approx(total["healthy_wait_us"], rel=0.2)
