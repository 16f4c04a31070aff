"""Tests of a clock that changes its speed in mid-run: running timers and leases follow it."""

from __future__ import annotations

import pytest

from server.runs.run.run import Run
from server.simulator.cluster.clock import MachineClock
from server.simulator.cluster.events import ElectionStarted, LogFlushed
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from server.simulator.cluster.settings import SECOND
from tests.support.runs import play


def first_us(run: Run, kind: type, node: str) -> int:
    return next(each.at_us for each in run.simulation.trace if type(each) is kind and each.node == node)


def test_a_clock_counts_each_stretch_at_its_own_speed() -> None:
    clock = MachineClock(100)
    clock.change(1000, 50)
    clock.change(3000, 200)
    assert [clock.counted_us(since_us, 4000) for since_us in (0, 2000, 3500)] == [4000, 2500, 1000]
    assert [clock.due_us(0, length_us) for length_us in (500, 1500, 4000)] == [500, 2000, 4000]


@pytest.mark.parametrize(("percent", "ends_us"), [(50, 7 * SECOND), (300, 2 * SECOND)])
def test_a_running_timer_keeps_what_it_has_counted(percent: int, ends_us: int) -> None:
    run = Run(1, {"flush": 4 * SECOND, "client-latency": 0})
    play(run, "write x 1", "wait 1s", f"set clock {percent} on A", "wait 8s")
    assert first_us(run, LogFlushed, "A") == ends_us


@pytest.mark.parametrize("percent", [50, 400])
def test_an_election_comes_when_the_diagram_says(percent: int) -> None:
    run = play(Run(1, {"nodes": 2}), "kill A", "wait 1s")
    left_us = run.state["nodes"]["B"]["replicas"][0]["election_at_us"] - SECOND
    play(run, f"set clock {percent} on B")
    shown_us = run.state["nodes"]["B"]["replicas"][0]["election_at_us"]
    play(run, "wait 15s")
    assert first_us(run, ElectionStarted, "B") == shown_us == SECOND + left_us * 100 // percent


def test_a_lease_and_its_promises_follow_their_own_clocks() -> None:
    run = play(Run(1, {"replication": "quorum", "leader-reads": "lease"}), "wait 2s")
    leader, follower = run.simulation.replicas()[0].role, run.simulation.replicas()[1]
    assert isinstance(leader, RaftLeader)
    assert isinstance(follower, RaftReplica)
    lease_us, promise_us = leader.lease_end_us - run.now_us, follower.promised_until_us - run.now_us
    play(run, "set clock 25 on A", "set clock 200 on B")
    assert leader.lease_end_us - run.now_us == 4 * lease_us > 0
    assert follower.promised_until_us - run.now_us == promise_us // 2 > 0


def test_a_faster_clock_does_not_speed_up_the_past() -> None:
    """A's last answers are 1.5 s old. At four times the speed, they mustn't seem older than its 6 s."""
    run = play(Run(1), "wait 2s", "partition A | B C", "wait 1.5s", "set clock 400 on A", "wait 0.5s")
    assert run.evaluate("node(A).role == leader")


@pytest.mark.parametrize(("percent", "is_connected"), [(100, True), (400, False)])
def test_postgresql_counts_its_timeouts_by_the_same_clock(percent: int, is_connected: bool) -> None:
    run = play(
        Run(settings={"system": "postgresql"}), "wait 1s", "pause B", f"set clock {percent} on A", "wait 20s"
    )
    assert ("B" in run.simulation.replicas()[0].role.standbys.connections) == is_connected
