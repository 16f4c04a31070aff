"""The wait before a leader sends its copies: what it holds back, what it doesn't, and what a crash takes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from server.runs.explore import case
from server.runs.explore.families import PROFILES
from server.runs.run.run import Run
from server.simulator.cluster.events import LeaderStarted
from server.simulator.systems import SYSTEMS
from tests.support import tiers
from tests.support.runs import SECOND, play

EACH_SYSTEM = pytest.mark.parametrize("system", SYSTEMS)


def written(system: str) -> Run:
    """Return a run whose leader has just appended x=1, and keeps it for two seconds."""
    run = Run(settings={"system": system, "send-delay": 2 * SECOND})
    return play(run, "wait 1s", "write x 1", "until lag(B) > 0")


def unsent(run: Run, node: str = "A") -> dict | None:
    return run.state["nodes"][node]["replicas"][0].get("unsent")


def holders(run: Run) -> str:
    nodes = run.state["nodes"]
    logs = {name: node["replicas"][0]["log"] for name, node in nodes.items()}
    return "".join(name for name, log in logs.items() if any(entry["label"] == "x=1" for entry in log))


@EACH_SYSTEM
def test_copies_leave_when_the_wait_is_over(system: str) -> None:
    run = play(written(system), "wait 1.9s")
    assert holders(run) == "A"
    assert unsent(run)["leaves_us"] - unsent(run)["since_us"] == 2 * SECOND
    play(run, "wait 0.5s")
    assert (holders(run), unsent(run)) == ("ABC", None)


@EACH_SYSTEM
def test_a_copy_that_has_not_left_dies_with_the_leader(system: str) -> None:
    run = play(written(system), "wait 1s", "kill A")
    assert unsent(run)["dropped_us"] == run.now_us
    assert holders(play(run, "wait 5s")) in ("A", "")  # Redis had it only in memory.


def test_heartbeats_and_votes_do_not_wait() -> None:
    """A wait far above the election timeout deposes nobody, and doesn't slow a failover down."""
    run = play(Run(settings={"send-delay": 30 * SECOND}), "write x 1", "wait 20s")
    assert run.evaluate("leader == A and lag(B) == 1")
    play(run, "kill A", "wait 15s")
    assert run.evaluate("leader != none and log(B) == log(C) and lost == 1")
    assert unsent(run) is None


def test_a_shorter_wait_lets_no_write_overtake() -> None:
    run = play(written("textbook"), "set send-delay 0s", "write y 2", "wait 1.5s")
    assert run.evaluate("lag(B) == 2")
    assert (unsent(run)["first_index"], unsent(run)["last_index"]) == (1, 2)
    assert play(run, "wait 1.5s").evaluate("log(A) == log(B)")


def test_a_leader_that_restarts_sends_what_it_has_on_disk() -> None:
    run = play(written("mysql"), "wait 1s", "kill A", "restart A", "until lag(B) == 0")
    assert (holders(play(run, "wait 1s")), unsent(run)) == ("ABC", None)


@pytest.mark.parametrize(
    ("system", "line"),
    [("textbook", "switchover B"), ("raft", "switchover B"), ("postgresql", "shutdown A"),
     ("mysql", "shutdown A"), ("redis", "shutdown A")],
)  # fmt: skip
def test_a_planned_stop_sends_the_copies_first(system: str, line: str) -> None:
    assert "B" in holders(play(written(system), "wait 0.1s", line, "wait 1s"))


@pytest.mark.parametrize(
    ("system", "settled"),
    [("textbook", "voter"), ("postgresql", "voter"), ("redis", "voter"), ("kafka", "in sync")],
)
def test_steady_writes_do_not_make_followers_look_slow(system: str, settled: str) -> None:
    """Some copies are always waiting then, so a follower counts as caught up with what it could have."""
    run = play(Run(settings={"system": system, "send-delay": 3 * SECOND}), "load writes 2/s")
    if settled == "in sync":
        play(run, "set lag-timeout 2s", "wait 10s")
        assert run.state["nodes"]["A"]["replicas"][0]["in_sync"] == ["A", "B", "C"]
    else:
        play(run, "wait 5s", "add D", "wait 12s")
        assert run.state["nodes"]["D"]["replicas"][0]["voter"]


@pytest.mark.slow
@pytest.mark.parametrize("family", PROFILES)
@tiers.each_seed(range(30), by_day=3)
def test_random_faults_break_no_promise(family: str, seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    profile = PROFILES[family]

    def draw(*arguments):
        values = profile.draw(*arguments)
        return values | {"send-delay": 2 * values.get("latency", 300_000)}

    monkeypatch.setitem(PROFILES, family, replace(profile, draw=draw))
    played = case.play_seed(profile.policies[seed % len(profile.policies)], seed, family=family)
    assert played.cluster.first_settings.send_delay_us > 0
    assert played.broken == []


def test_a_master_that_the_sentinels_keep_still_sends_its_queue() -> None:
    run = Run(settings={"system": "redis", "send-delay": 10 * SECOND})
    play(run, "wait 1s", "promote C", "wait 8s", "write x 1 to A", "wait 9s")
    started = run.account.newest(LeaderStarted, "A")
    assert started.how == "kept"
    assert unsent(run)["since_us"] < started.at_us
    play(run, "wait 10s")
    assert (holders(run), unsent(run)) == ("ABC", None)
