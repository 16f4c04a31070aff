"""The sentence gives an experiment's result, and the words know each state that the picture can mark."""

import re
import typing
from collections import Counter

import pytest

from server.observers.mechanisms.situations import forked_log
from server.observers.schema import nodes, replicas
from server.runs.playground.cures import find_cure
from server.runs.playground.repairs import find_repair
from server.runs.why.explanation import WhyQuestion, explain
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration
from server.work import finish
from tests.support.claims import walk
from tests.support.clauses import false_explanations
from tests.support.walks import played

TIME = r"([\d.]+ m?s)"
SEMI_SYNC = {"rpl_semi_sync_source_enabled": "ON"}
AWAY = "load writes 2/s; 2; kill C; 20; restart C; 12"


def sentence(run):
    summary = run.state["summary"]
    return summary.get("named", summary["text"])


def why(run):
    summary = run.state["summary"]
    answer = finish(explain(run, WhyQuestion(summary["sequence"], summary["operation"], run.now_us)))
    assert false_explanations(run) == []
    return answer


def trace(run, kind, **fields):
    found = (each for each in run.simulation.trace if type(each) is kind)
    return [each for each in found if all(getattr(each, name) == value for name, value in fields.items())]


def wait_us(run, value):
    (called,) = trace(run, events.OperationStarted, key="x", value=value)
    return trace(run, events.OperationEnded, operation=called.operation)[0].at_us - called.at_us


def parts_us(bar):
    return sum((Counter({each["stage"]: each["time_us"]}) for each in bar["segments"]), Counter())


# --- the results of experiments ---


def test_a_write_during_a_failover_gets_its_wait_and_the_parts_of_it():
    run = played("textbook", "kill A; 0.3; write x 2; 12")
    retry, ended = trace(run, events.OperationRetried)[-1], trace(run, events.OperationEnded)[-1]
    took, usual = duration(wait_us(run, "2")), duration(ended.at_us - retry.at_us)
    assert (
        sentence(run) == f"Your OK took {took} instead of {usual}, because you had to wait for a new leader."
    )
    answer = why(run)
    parts, called = parts_us(answer.bars[0]), trace(run, events.OperationStarted)[-1]
    stood, won = trace(run, events.PreVoteStarted, node="B")[0], trace(run, events.LeaderStarted)[-1]
    assert parts == {
        "detection": stood.at_us - called.at_us, "election": won.at_us - stood.at_us,
        "discovery": retry.at_us - won.at_us, "write": ended.at_us - retry.at_us,
    }  # fmt: skip
    assert answer.says.startswith(f"You killed A. It took {duration(parts['detection'])} to notice that A")


@pytest.mark.parametrize(
    ("cluster", "failover", "first"),
    [
        ("textbook", "15", "detection"),
        ("kafka", "15", "detection"),
        ("patroni", "45", "detection"),
        ("redis", "45", "detection"),
        ("postgresql", "5; promote B; rejoin C; 3", "operator"),
        ("mysql", "5; restart A; 3", "outage"),
    ],
)
def test_a_stop_of_steady_writes_has_the_charts_figure(cluster, failover, first):
    run = played(cluster, f"load writes 2/s; 3; kill A; {failover}")
    (stop,) = run.state["costs"]["stops"]
    length_us = stop["until_us"] - stop["from_us"]
    assert sentence(run).endswith(f"Writes stopped for {duration(length_us)}.")
    assert run.state["summary"]["is_result"]
    if not run.judges.lost:
        parts = parts_us(why(run).bars[0])
        assert sum(parts.values()) == length_us
        assert max(parts, key=parts.get) == first


def test_a_planned_move_says_whether_writes_stopped():
    script = "load writes 2/s; 3; switchover B; 40"
    assert sentence(played("postgresql", script)) == "B is the new primary. Writes didn't stop."
    run = played("textbook", script, discovery="names")
    parts = parts_us(why(run).bars[0])
    assert sentence(run) == f"B is the new leader. Writes stopped for {duration(parts.total())}."
    assert parts["discovery"] > parts["promotion"]
    assert "keep the old answer for 30 s" in why(run).says


def test_a_loss_comes_before_the_stop():
    run = played("textbook", "load writes 9/s; 3; kill A; 15")
    assert re.fullmatch(
        rf"B is the new leader\. .* got an OK, but B .*\. Writes stopped for {TIME}\.", sentence(run)
    )
    assert why(run).operation in run.judges.lost


def test_a_stop_does_not_count_from_traffic_that_had_ended():
    script = "load writes 2/s; 2; kill A; 1; load stop; 90; load writes 2/s; 3; promote B; 3"
    assert re.search(
        r"Writes stopped for [34][\d.]* s", sentence(played("textbook", script, failover="manual"))
    )


@pytest.mark.parametrize("cluster", ["textbook", "etcd", "postgresql", "mysql", "kafka"])
def test_a_follower_that_is_back_gets_its_count_and_its_time(cluster):
    run = played(cluster, AWAY)
    back = trace(run, events.NodeRestarted)[0]
    logged = [each.entry for each in trace(run, events.EntryAppended) if each.sequence < back.sequence]
    kept = {
        each.entry for each in trace(run, events.EntryReceived, node="C") if each.sequence < back.sequence
    }
    kept -= {entry for each in trace(run, events.LogTruncated, node="C") for entry in each.entries}
    missed = [each for each in logged if each.key and each not in kept]
    kind = events.EntryReceived if cluster == "kafka" else events.EntryApplied
    done = next(
        each
        for each in trace(run, kind, node="C")
        if getattr(each, "entry", each).index >= logged[-1].index
    )  # fmt: skip
    assert sentence(run).endswith(f": {len(missed)} writes in {duration(done.at_us - back.at_us)}.")
    assert sentence(run).startswith("C is back. C caught up from A's")
    assert "C only had to copy those" in why(run).says


def test_a_catch_up_is_not_told_as_done_before_it_is():
    run = played("textbook", "write x 2; 3; kill C; write x 3; 3; set apply 9s on C; restart C; 5")
    assert sentence(run) == "C is back. C is catching up from A: it missed 1 write."
    assert "has yet to" in why(run).says


@pytest.mark.parametrize(
    ("cluster", "says", "advice"),
    [
        (
            "textbook",
            "A no longer had the writes that C missed, so C caught up from a snapshot",
            "whole new copy",
        ),
        ("postgresql", "A no longer has the writes that C missed, so C stays behind.", "rebuild C"),
        ("mysql", "A no longer has the writes that C missed, so C stopped with error 1236.", "rebuild C"),
    ],
)
def test_a_follower_that_was_away_for_too_long(cluster, says, advice):
    run = played(cluster, AWAY, **{"keep-log": 10})
    assert says in sentence(run)
    assert re.search(rf"only keeps its newest 10 .*{advice}", why(run).says)


def test_two_sizes_are_compared():
    run = played("textbook", "write x 2; 4; add D; 5; add E; 5; write x 3; 5", replication="sync")
    took = duration(wait_us(run, "3"))
    assert (
        sentence(run)
        == f"The OK took {took}, as with three nodes. Copies leave together, so only the slowest counts."
    )
    assert [sum(parts_us(each).values()) for each in why(run).bars] == [wait_us(run, "2"), wait_us(run, "3")]


@pytest.mark.parametrize(
    ("cluster", "change", "now", "before"),
    [
        ("textbook", "replication sync", "Sync", "Async"),
        ("postgresql", 'synchronous_standby_names "ANY 1 (*)"', "ANY 1", "Async"),
        ("mysql", "rpl_semi_sync_source_enabled ON", "Semi-sync", "Async"),
        ("kafka", "acks 1", "acks=1", "acks=all"),
        ("redis", "numreplicas 1", "WAIT 1", "Async"),
    ],
)
def test_two_modes_are_compared(cluster, change, now, before):
    run = played(cluster, f"1; write x 2; 4; set {change}; 1; write x 3; 5")
    new, old = duration(wait_us(run, "3")), duration(wait_us(run, "2"))
    assert (
        re.sub(r" \([a-z ]+\)", "", sentence(run))
        == f"The OK took {new} with {now}, and {old} with {before}."
    )
    assert len(why(run).bars) == 2


def test_a_slow_follower_that_changes_nothing_is_a_result_too():
    run = played("textbook", "write x 2; 4; latency A C 2s; write x 3; 8", replication="quorum")
    assert re.fullmatch(
        rf"The OK took {TIME}, (about the same )?as before, because it didn't wait for C\.", sentence(run)
    )


@pytest.mark.parametrize(
    "between",
    [
        "1",
        "set replication sync; add D; 5",
        "set replication sync; set latency 310ms",
        "set replication sync; latency A C 320ms",
        "set replication sync; set flush 60ms on A",
        "set replication sync; load reads 1/s",
        "set replication sync; switchover B; 8",
        "add D; 5; kill C",
    ],
)
def test_two_writes_are_only_compared_if_one_thing_changed(between):
    assert (
        "took"
        not in sentence(played("textbook", f"write x 2; 4; {between}; write x 3; 8")).split("because")[0]
    )


def test_a_write_is_not_compared_if_the_mode_changed_under_it():
    assert "took" not in sentence(played("textbook", "write x 2; 0.1; set replication sync; 4; write x 3; 5"))


@pytest.mark.parametrize(
    ("script", "says"),
    [
        ("partition A; 10; write x 3 to A; 10", "A refused x=3, because it no longer leads. B took it."),
        ("write x 3 to C; 4", "C refused x=3, because it isn't the leader. A took it."),
        ("write x 3 to C; 0.7", "C refused x=3, because it isn't the leader. You ask A to write x=3."),
    ],
)
def test_a_refusal_is_told(script, says):
    assert sentence(played("textbook", script)) == says


def test_the_playgrounds_first_write_is_compared_after_a_change_of_mode():
    says = sentence(played("textbook", "set replication quorum; write x 2; 4", replication="async"))
    assert re.fullmatch(f"The OK took {TIME} with Quorum, and {TIME} with Async.", says)
    assert "not on C" in sentence(played("textbook", "kill C; write x 2; 4", replication="async"))


def test_a_second_stop_is_told_with_the_first():
    first = "load writes 2/s; 3; kill A; 12"
    earlier = re.search(f"stopped for {TIME}", sentence(played("textbook", first)))[1]
    longer = "set election-timeout-max 20s; set election-timeout-min 10s; restart A; 4; kill leader; 25"
    assert sentence(played("textbook", f"{first}; {longer}")).endswith(f", and last time for {earlier}.")


def test_a_loss_under_traffic_still_gets_the_parts_of_its_stop():
    run = played("textbook", "load writes 10/s; 3; kill A; 12", replication="async")
    summary = run.state["summary"]
    answer = finish(explain(run, WhyQuestion(summary["sequence"], summary["operation"], run.now_us)))
    assert "got an OK, but" in summary["text"]
    assert parts_us(answer.bars[0]).keys() >= {"detection", "election"}


@pytest.mark.parametrize("cluster", ["postgresql", "mysql"])
def test_a_promotion_says_which_followers_were_pointed_at_it(cluster):
    assert sentence(played(cluster, "kill A; promote B; rejoin C; 2")).endswith(
        "C had to be pointed at it by hand."
    )
    assert "by hand" not in sentence(played(cluster, "kill A; promote B; 2"))
    assert "by hand" not in sentence(played("patroni", "kill A; 60"))


def test_a_wait_for_the_isr_is_told():
    run = played("kafka", "kill C; 3; write x 2; 12")
    assert run.state["wait"]["says"].startswith(
        f"The OK took {duration(wait_us(run, '2'))}. C is out of the ISR"
    )
    assert "until C left the ISR" in [each["label"] for each in why(run).bars[0]["segments"]]


def test_a_follower_that_catches_up_through_the_old_leader_had_missed_writes():
    """C is frozen during a switchover, and on this seed A's writes reach it before its agent's order."""
    assert "Another standby passed on the writes that C had missed." in why(walk("patroni", 57)).says


def test_a_slow_node_is_told_as_one_change():
    slowed = "latency C others 1200ms; 1"
    assert sentence(played("textbook", slowed)) == "Messages between C and the other nodes now take 1.2 s."
    assert sentence(played("textbook", f"{slowed}; heal C A; heal C B")).startswith(
        "Those links are repaired."
    )


@pytest.mark.parametrize(("slowed", "is_blamed"), [("", False), ("set apply 1s on B; ", True)])
def test_only_a_slow_applier_is_blamed_for_lag(slowed, is_blamed):
    run = played("postgresql" if slowed else "kafka", f"{slowed}load writes 2/s; 3")
    assert "behind" in why(run).says
    assert ("more slowly" in why(run).says) == is_blamed


def test_a_write_that_a_repair_releases_is_told_even_after_a_read():
    run = played("textbook", "kill C; 1; write x 2; 2; read x; 1; restart C", replication="sync")
    titles = set()
    while run.state["operations"]["2"]["outcome"] == "pending":
        titles.add((run.state.get("wait") or {}).get("title"))
        run.step()
    assert titles == {None}
    assert run.state["wait"]["says"].startswith(f"The OK for x=2 took {duration(wait_us(run, '2'))}")


# --- public reports ---

CONFLICT = "write k 1 to B; 1; write k 2; 2; write m 3; 20"
PROMOTION = "set apply 4s on B; write a 1; write b 2; 1; kill A; promote B; 2"
FORK = "cut A B; write y 2; 1; kill A; promote B; 10; write z 3; 8"
ANY_ONE = {"synchronous_standby_names": "ANY 1 (b, c)"}


@pytest.mark.parametrize(
    ("cluster", "settings", "script", "says", "because"),
    [
        (
            "mysql",
            SEMI_SYNC,
            f"write k 1 to C; {CONFLICT}",
            "B and C stopped applying at k=2 with error 1062, so their readers can't see m=3",
            "confirm writes, but only into the relay log.*rebuild B and C",
        ),
        (
            "mysql",
            {**SEMI_SYNC, "nodes": 2},
            f"{CONFLICT}; kill A; promote B; 5",
            "B doesn't have them",
            "B had accepted k=1 by itself.*error 1062.*without it",
        ),
        (
            "mysql",
            {},
            PROMOTION,
            "B has to apply 2 more writes",
            "a=1 and b=2 got an OK, but B only has them in its relay log.*would lose them",
        ),
        ("mysql", {}, f"{PROMOTION}; 3", "B has to apply 1 more write before", r"\. b=2 got an OK"),
        (
            "mysql",
            {},
            f"{PROMOTION}; write c 3; 1",
            "c=3 has to wait: B has to apply",
            "^(?!.*until you promote).*B waits, and then takes over by itself",
        ),
        (
            "mysql",
            {},
            f"{PROMOTION}; write c 3; 15",
            "you had to wait for a new source",
            "5 s for B to take over",
        ),
        (
            "postgresql",
            ANY_ONE,
            FORK,
            "the OK has to wait",
            "had forked.*rewind C and point it at B, which erases y=2",
        ),
        (
            "postgresql",
            {"disk-size": 12},
            "create slot B; load writes 4/s; 6",
            "its disk is full.*wal_keep_size",
            "wal_keep_size.*its slot held nothing back",
        ),
        (
            "postgresql",
            {"disk-size": 12, "keep-log": 3},
            "create slot B; kill B; load writes 4/s; 6",
            "its disk is full: B's slot",
            "B's slot keeps every",
        ),
        (
            "postgresql",
            {"nodes": 2, "synchronous_commit": "off"},
            "1; write y 1; write z 2; 0.05; kill A; 3; restart A; 8",
            "A is back. y=1 and z=2 got an OK, but A doesn't",
            "before it was on disk, because synchronous_commit was off",
        ),
        (
            "postgresql",
            {"synchronous_standby_names": "b", "synchronous_commit": "remote_apply"},
            "set apply 5s on B; write x 2; 3",
            "until B has replayed x=2",
            "waiting for B to replay it",
        ),
        (
            "kafka",
            {"nodes": 2, "min.insync.replicas": 3},
            "kill B; 15; write y 2; 2",
            "too few replicas",
            "is 3, capped at the 2 replicas",
        ),
    ],
)
def test_a_report_is_explained(cluster, settings, script, says, because):
    run = played(cluster, script, **settings)
    assert re.search(says, sentence(run))
    assert re.search(because, why(run).says)


def test_the_card_names_a_fork_and_offers_the_repair_that_works():
    run = played("postgresql", FORK, **ANY_ONE)
    assert "C had y=2, which B never got" in run.state["result"]["says"]
    assert finish(find_repair(run, run.card.shown))["commands"] == ["rewind C", "rejoin C"]


def test_the_card_names_what_filled_a_disk_and_cures_it():
    run = played("postgresql", "create slot B; load writes 4/s; 6", **{"disk-size": 12})
    assert "a full disk" in run.state["result"]["says"]
    assert finish(find_cure(run, run.card.shown)).label.startswith("wal_keep_size")


def test_advice_that_fails_on_a_copy_is_not_given(monkeypatch):
    monkeypatch.setattr(forked_log, "upstream", lambda *_: "B")  # It then forgets the rejoin.
    says = why(played("postgresql", FORK, **ANY_ONE)).says
    assert "had forked" in says
    assert "rewind" not in says


def test_advice_for_two_nodes_has_to_work_for_both():
    run = played("mysql", "write k 1 to B; write k 1 to C; 1; write k 2; 2; write m 3; 2")
    assert why(run).says.endswith("Nothing more is applied there until you rebuild B and C.")
    run.command("cut A C")  # A rebuild can now only help B.
    run.command("write m 4")
    run.advance(run.now_us + 2_000_000)
    assert why(run).says.endswith("so k=2 didn't fit, and they stopped applying with error 1062.")


@pytest.mark.parametrize(
    ("cluster", "repair"), [("mysql", "rejoin A"), ("postgresql", "rewind A; 1; rejoin A")]
)
def test_an_ordinary_recovery_does_not_end_on_a_card_about_order(cluster, repair):
    lose = "partition A client 1; write x 2; 1; kill A; heal; promote B; rejoin C"
    run = played(cluster, f"{lose}; 1; restart A; 1; {repair}; 2; write x 3; 2")
    assert not run.evaluate("monotonic_writes")
    assert run.state.get("result") is None


def test_the_card_names_a_lost_majority():
    assert (
        "no majority answered A" in played("etcd", "kill C,D; write x 2; 12", nodes=4).state["result"]["says"]
    )


# --- each state that the picture can mark ---

FAMILIES = ("textbook", "etcd", "postgresql", "mysql", "mariadb", "kafka", "redis")
STRICT = {"gtid_strict_mode": "ON"}
MARKED = {
    "state dead": [(each, {}, "kill C; 1", "C is dead") for each in FAMILIES],
    "state paused": [(each, {}, "pause C; 1", "C is frozen") for each in FAMILIES],
    "condition stopping": [("postgresql", {}, "partition A; write x 2; shutdown A; 1", "A is shutting down")],
    "condition stopped": [(each, {}, "shutdown C; 1", "C is shut down") for each in FAMILIES],
    "condition wiped": [(each, {}, "wipe C; 1", "C is wiped") for each in FAMILIES],
    "fenced": [
        (each, {}, "fence C; write x 2; 2", "C is fenced") for each in ("textbook", "postgresql", "mysql")
    ],
    "rebuilding": [("textbook", {}, "cut A C; rebuild C; 1", "C is being rebuilt")],
    "errant": [("mysql", {}, "write k 1 to C; 1", "k=1 got an OK, but A doesn't have it")],
    "stopped duplicate key": [("mysql", {}, "write k 1 to C; 1; write k 2; 1", "C stopped applying.*1062")],
    "stopped missing row": [("mysql", {}, "delete x to C; 1; write x 2; 1", "C stopped applying.*1032")],
    "stopped out of order": [("mariadb", STRICT, "write k 1 to C; 1; write m 2; 1", "C stopped applying")],
    "stopped diverged": [("mariadb", STRICT, f"{FORK}; rejoin C; 1", "C can't copy B: it has y=2")],
    "stopped purged": [
        (each, {"keep-log": 10}, AWAY, "writes that C missed") for each in ("postgresql", "mysql")
    ],
    "is_stranded": [
        *(
            (each, {}, "kill A; promote B; 1", "C still follows A")
            for each in ("postgresql", "mysql", "mariadb")
        ),
        ("postgresql", {}, "kill C; promote B; rewind A; restart C; 1", "A isn't pointed at B"),
        ("postgresql", {}, f"{FORK}; rejoin C; 1", "C can't copy B"),
        *((each, {}, "partition C; 1", "cut off from C") for each in FAMILIES),
    ],
    "is_promoted": [("mysql", {}, PROMOTION, "B has to apply 2 more writes")],
    "link sync": [("redis", {}, "load writes 2/s; 1; rebuild C; 1", "C is waiting for a full resync")],
    "link down": [("redis", {}, "partition C; 70", "cut off from C")],
    "resigned_because no majority": [("etcd", {}, "kill B,C; 5", "A stepped down")],
}
NO_TROUBLE = {
    "state up", "link up", "voter", "leaving", "strained", "has_more_keys",
    *(f"resigned_because {each}" for each in ("lease expired", "no store", "no key")),
    *(f"role {each}" for each in ("leader", "follower", "candidate")),
}  # fmt: skip
"""Marks of a node that works, and those whose words are tested with overload, members and takeovers."""


def _marks_of(record):
    """Yield each flag of a record, and each value of its fields that have a fixed set of them."""
    for name, hint in typing.get_type_hints(record).items():
        literals = (
            each for each in (hint, *typing.get_args(hint)) if typing.get_origin(each) is typing.Literal
        )
        yield from (f"{name} {value}" for each in literals for value in typing.get_args(each))
        yield from [name] * (hint is bool)


def test_every_state_of_a_node_in_the_picture_is_listed():
    records = nodes.NodeState, replicas.ReplicaState, replicas.InfoState
    assert {mark for each in records for mark in _marks_of(each)} | {"errant"} == MARKED.keys() | NO_TROUBLE


@pytest.mark.parametrize(
    ("mark", "cluster", "settings", "script", "says"),
    [pytest.param(mark, *row, id=f"{mark}-{row[0]}") for mark, rows in MARKED.items() for row in rows],
)
def test_the_sentence_knows_what_the_picture_marks(mark, cluster, settings, script, says):
    run = played(cluster, script, **settings)
    field, _, value = mark.partition(" ")
    shown = [
        {**each, **each["replicas"][0], **each["replicas"][0].get("info", {})}
        for each in run.state["nodes"].values()
    ]
    assert any(each.get(field) == value if value else each.get(field) for each in shown)
    assert re.search(says, sentence(run))
    assert false_explanations(run) == []
