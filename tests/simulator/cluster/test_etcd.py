"""Tests of what etcd adds to basic Raft, beyond its cases in `lessons/systems/raft/`."""

from __future__ import annotations

from dataclasses import replace

import pytest

from server.runs.explore.case import PROFILES, play_seed
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import LeaderStepped
from server.simulator.cluster.versions import UNCOUNTED
from tests.support import tiers
from tests.support.runs import play, told


def etcd(*lines: str, **settings: str) -> Run:
    return play(Run(settings={"system": "raft", **settings}), *lines)


def test_a_restarted_member_never_shows_what_it_had_before() -> None:
    run = etcd("write x 1", "wait 0.3s", "kill C", "write x 2", "wait 0.3s", "restart C", consistency="s")
    assert play(run, "read x from C", "wait 0.5s").evaluate("last_read.value == 2")


def test_a_member_that_has_joined_keeps_serving_without_a_majority() -> None:
    run = etcd("write x 1", "wait 0.3s", "kill C", "restart C", "wait 1s", "kill A,B", consistency="s")
    assert play(run, "wait 3s", "read x from C", "wait 0.01s").evaluate("last_read.value == 1")


@pytest.mark.parametrize(("system", "is_replaced"), [("raft", True), ("textbook", False)])
def test_a_stalled_disk_gets_the_blame(system: str, is_replaced: bool) -> None:
    run = play(Run(settings={"system": system}), "set flush 60s on A", "write x 1", "wait 7s")
    assert run.evaluate("leader != A and leader != none") == is_replaced
    story = told(run)
    assert "waiting for A's disk" in story
    assert ("A is stuck" in story) == is_replaced


@pytest.mark.parametrize("fault", ["kill C", "pause C", "cut C -> A"])
def test_no_member_is_added_while_another_is_out_of_reach(fault: str) -> None:
    with pytest.raises(CommandRefused, match="can't reach C"):
        etcd(fault, "add D")
    etcd(fault, "set strict-reconfig-check false", "add D")


def test_a_broken_member_can_be_replaced_in_the_right_order() -> None:
    assert etcd("kill C", "remove C", "wait 1s", "add D", "wait 1s").evaluate("node(D).voter")


def test_a_waiting_read_stays_linearizable() -> None:
    run = etcd("write x 1", "wait 0.3s", "set apply 2s on C", "write x 2", "wait 0.01s", "read x from C by 2")
    assert play(run, "wait 0.01s", "set consistency s", "wait 3s").evaluate("last_read.value == 2")


def test_shorter_timers_depose_no_healthy_leader() -> None:
    run = etcd("set election-timeout 50000", "set heartbeat-interval 10000", "wait 1s")
    play(run, "set heartbeat-interval 100", "set election-timeout 1000", "wait 12s")
    assert not any(type(each) is LeaderStepped for each in run.simulation.trace)


def test_a_new_leader_takes_a_change_of_its_own_but_only_one() -> None:
    run = play(Run(1, {"nodes": 4, "replication": "quorum"}), "partition A | B C D", "add E", "kill E")
    play(run, "until leader != A and leader != none", "remove A")
    with pytest.raises(CommandRefused, match="one at a time"):
        run.command("add F")
    assert play(run, "wait 10s").evaluate("count(nodes) == 4 and not node(E).voter")


@pytest.mark.parametrize("at_once", [False, True], ids=["learners", "voters"])
@tiers.seeds(by_day=1, at_night=60)
def test_random_faults_break_no_promise(at_once: bool, seeds: range, monkeypatch: pytest.MonkeyPatch) -> None:
    """A new node that votes at once can cost the majority, but never anything that's committed."""
    rules = dict.fromkeys(UNCOUNTED, True) | {"catch-up-first": not at_once}
    profile = replace(PROFILES["votes"], draw=lambda policy, random, general: general | rules)
    monkeypatch.setitem(PROFILES, "votes", profile)
    for seed in seeds:
        assert [each.says for each in play_seed("quorum", seed).broken] == [], f"seed {seed}"


def test_the_others_commit_a_write_that_is_stuck_on_the_leaders_disk() -> None:
    run = etcd("write k 1", "wait 2s", "set flush 25s on A", "write k 2", "wait 8s")
    assert run.evaluate("leaders == 2 and store(B).k == 2 and store(A).k == 1 and not op(2).ok")
    assert play(run, "set flush 0.5ms on A", "wait 18s").evaluate("leaders == 1 and store(A).k == 2")


def test_a_stalled_leader_that_crashes_gets_its_write_back() -> None:
    run = etcd("set flush 25s on A", "write k 1", "wait 0.5s", "kill A", "set flush 0.5ms on A", "restart A")
    assert play(run, "wait 5s").evaluate("store(A).k == 1 and leader != A and lost == 0")


def test_a_leader_never_resumes_a_term_whose_entries_it_lost() -> None:
    run = Run(settings={"blocking-flush": True})
    play(run, "set flush 25s on A", "write k 1", "wait 1s", "set failover manual", "kill A", "restart A")
    assert run.evaluate("log(B).last == 1 and log(A).last == 0 and leaders == 0")


def test_slow_disks_flush_at_the_same_time() -> None:
    assert etcd("set flush 300ms", "write k 1", "wait 0.35s").evaluate("op(1).ok")


def test_a_read_from_a_member_without_a_leader_gets_no_answer() -> None:
    run = etcd("write k 1", "wait 2s", "cut A B", "wait 6s", "read k from B", "wait 20s")
    assert run.evaluate("last_read.outcome == unknown")
