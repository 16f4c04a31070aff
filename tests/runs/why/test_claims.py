"""Every claim that the page makes about a run survives its control."""

from __future__ import annotations

import pytest

from server.observers.captions.cues import cue_at
from server.runs.playground.cures import Cure, find_cure
from server.runs.playground.every_mode import EveryMode
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.repairs import find_repair
from server.runs.run.scenario_reader import read_scenario
from server.runs.sharing.links import shared_run
from server.runs.why import previews
from server.runs.why.explanation import WhyQuestion, explain
from server.work import finish
from tests.support import claims, tiers, walks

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


@pytest.mark.one_in(4)
@pytest.mark.parametrize("name", RUNS)
def test_a_run_that_was_once_explained_wrongly(name: str) -> None:
    assert claims.refuted(played(name)) == []


@pytest.mark.parametrize(
    "kind", tiers.cases(claims.KINDS, by_day=("textbook", "kafka", "redis"), in_full=claims.KINDS)
)
def test_a_walk(kind: str) -> None:
    run = claims.walk(kind, 1)
    assert claims.refuted(run) == [], claims.described(run)


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "seed"), [("patroni", 21), ("kafka", 29)])
def test_a_walk_that_was_once_explained_wrongly(kind: str, seed: int) -> None:
    assert claims.refuted(claims.walk(kind, seed)) == []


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


def test_a_lock_that_only_took_its_turn_isnt_blamed() -> None:
    run = claims.walk("patroni", 7003)
    assert run.account.operations[run.account.last_write].outcome == "ok"
    assert "same key" not in finish(explain(run, claims.page_question(run))).says


def test_the_repair_for_a_write_at_a_frozen_node_ends_that_writes_wait() -> None:
    run = claims.walk("patroni", 7002)
    assert finish(find_repair(run, run.card.shown))["label"] == "Resume B"


@pytest.mark.parametrize("cluster", ["textbook", "patroni", "redis"])
def test_why_explains_the_missing_leader_while_the_timers_run(cluster: str) -> None:
    run = walks.played(cluster, "25; kill A; 1")
    expected = finish(explain(run, WhyQuestion())).says
    run.command("set flush 3s on C")  # The summary now tells of this, but the caption doesn't.
    about_caption = WhyQuestion(cue_at(run.moment, run.now_us)["sequence"], None, run.now_us)
    assert finish(explain(run, about_caption)).says == expected


def test_a_delay_on_an_idle_link_isnt_called_lag() -> None:
    run = walks.played("textbook", "kill B; 1; latency A B 3s; 1")
    answer = finish(explain(run, WhyQuestion()))
    assert "makes no difference while B is dead" in answer.says
    assert answer.mechanism is None


def test_a_shard_whose_leader_is_frozen_isnt_said_to_be_well() -> None:
    run = claims.walk("kafka shards", 7003)
    assert run.state["summary"]["text"] == "B is frozen. B still leads partition 1, but it can't answer."
    assert "gets no answer" not in finish(previews.of_link(shared_run(run)))["says"]


def test_writes_that_hang_at_a_frozen_replica_dont_blame_the_new_source() -> None:
    run = claims.walk("mysql", 7003)
    run.command("promote B")
    run.advance(run.now_us + 8_000_000)
    assert "confirm" not in str(run.state["traffic"]["demand"])


def modes_in(run: PlaygroundRun) -> EveryMode:
    modes = EveryMode(run)
    for mode in modes.modes:
        finish(modes.play(mode))
    return modes


def test_one_slow_write_isnt_a_stop() -> None:
    assert "Quorum waited 2.9 s" in modes_in(claims.walk("textbook", 7001)).says


def test_modes_that_fared_alike_in_a_fault_are_named_together() -> None:
    modes = modes_in(claims.walk("shards", 7001))
    assert modes.says.endswith("During a fault, Async, Quorum and Sync left most writes without an OK.")
    assert (modes.totals["Async"]["fault_ok"] > 0, modes.totals["Sync"]["fault_ok"]) == (True, 0)


def test_a_card_says_why_its_repair_isnt_the_promotion() -> None:
    run = walks.played("mysql", "set send-delay 1s; write x 2; 0.1; kill A; 1; write x 3; 3")
    frame = finish(find_cure(run, run.card.shown)).frame(finish(find_repair(run, run.card.shown)))
    assert frame["says"] == "But promoting B would lose x=2, which got an OK."
    assert frame["repair"]["label"] == "Restart A"


@pytest.mark.slow
def test_the_traffics_keys_are_no_cause_of_its_slow_writes() -> None:
    run = claims.walk("mysql", 8001)
    causes = finish(explain(run, claims.page_question(run))).causes
    assert "set flush 100ms on B" in causes
    assert "set keys 300" not in causes


def test_a_links_sentence_keeps_the_order_of_events() -> None:
    def says(run: PlaygroundRun) -> str:
        return finish(previews.of_link(shared_run(run)))["says"]

    assert says(walks.played("textbook", "kill C; write x 2; 5; cut B C; 1")).endswith(
        "Then A stays the leader."
    )
    assert says(claims.walk("kafka", 8002)) == "Someone promotes B, and B takes over."
