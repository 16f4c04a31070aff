"""Every claim that the page makes about a run survives its control."""

from __future__ import annotations

import pytest

from server.playground.cures import Cure, find_cure
from server.playground.play import PlaygroundRun
from server.run.scenario_reader import read_scenario
from server.why.explanation import WhyQuestion, explain
from server.work import finish
from tests.support import claims, walks

_OVERLOAD = "settings: {capacity: 40/s, outstanding: 20}, script: [load writes 60/s, wait 8s]"
_PATRONI = "system: postgresql, settings: {patroni: on, synchronous_mode: true"
RUNS = {
    "an overloaded primary": f"system: postgresql, {_OVERLOAD}",
    "a frozen synchronous standby": (
        _PATRONI + "}, script: [wait 25s, write x 1, wait 1s, pause B, write x 2, wait 6s]"
    ),
    "strict mode without standbys": (
        _PATRONI + ", synchronous_mode_strict: true}, "
        "script: [wait 25s, write x 1, wait 1s, 'kill B, C', wait 40s, write x 2, wait 15s]"
    ),
    "a slow disk on the leader": (
        "system: raft, script: [write x 1, wait 1s, set flush 600ms on A, write x 2, wait 3s]"
    ),
    "a disk that costs the leader its job": (
        "system: raft, script: [write x 1, wait 1s, set flush 3s on A, write x 2, wait 8s]"
    ),
    "an overloaded etcd leader": f"system: raft, {_OVERLOAD}",
    "one of two members dies": (
        "system: raft, settings: {nodes: 2}, script: [write x 1, wait 1s, kill B, write x 2, wait 9s]"
    ),
    "two shards that are slow in their own ways": (
        "system: kafka, settings: {shards: 2, keys: 300}, "
        "script: [load writes 4/s by 2, wait 3s, latency A C 100ms, latency B C 2s, wait 12s]"
    ),
    "a crash before the OK of acks=all": (
        "system: kafka, settings: {send-delay: 1ms}, "
        "script: [wait 2s, write x 2, wait 1600us, kill A, wait 35s]"
    ),
}


def played(name: str) -> PlaygroundRun:
    run = PlaygroundRun(read_scenario(f"{{version: 1, {RUNS[name]}}}", "test.yaml"))
    run.play_script()
    return run


@pytest.mark.parametrize("name", RUNS)
def test_a_run_that_was_once_explained_wrongly(name: str) -> None:
    assert claims.refuted(played(name)) == []


@pytest.mark.parametrize("kind", claims.KINDS)
def test_a_walk(kind: str) -> None:
    run = claims.walk(kind, 1)
    assert claims.refuted(run) == [], claims.described(run)


@pytest.mark.job("presses")
@pytest.mark.parametrize("seed", range(2, 60))
@pytest.mark.parametrize("kind", claims.KINDS)
def test_more_walks(kind: str, seed: int) -> None:
    run = claims.walk(kind, seed)
    assert claims.refuted(run) == [], claims.described(run)


def cure_in(name: str) -> Cure:
    run = played(name)
    return finish(find_cure(run, run.card.shown))


def test_a_write_that_will_get_its_ok_anyway_is_told_when() -> None:
    cure = cure_in("a frozen synchronous standby")
    assert cure.says.startswith("If you change nothing, x=2 gets its OK after about ")
    assert not cure.is_trade_off


def test_one_more_node_is_offered_if_it_helps() -> None:
    assert cure_in("one of two members dies").label == "3 members"


def test_a_setting_that_gives_up_a_promise_says_so() -> None:
    cure = cure_in("a crash before the OK of acks=all")
    assert (cure.label, cure.frame().get("is_trade_off")) == ("acks=1", True)
    assert " But then " in cure.says


def test_agents_that_are_paused_are_still_blamed_after_an_earlier_switchover() -> None:
    script = "set pause true; 12; promote B; 25; switchover C; 25; kill C; 5"
    assert walks.played("patroni", script).account.vacancy().reason == "agents paused"


def test_the_clients_bar_names_each_standby_that_would_do() -> None:
    client, *_ = finish(explain(played("strict mode without standbys"), WhyQuestion())).bars
    assert client["segments"][-1]["label"] == "B and C unavailable"
