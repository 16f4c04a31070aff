"""*Why?* names what an outcome needs, and nothing else."""

import re

import pytest

from server import Cluster, CommandRefused
from server.runs.run.run import Run
from server.runs.why import explanation, search
from server.work import finish
from tests.support.walks import played

SEMI_SYNC = "set rpl_semi_sync_source_enabled ON"


def after(script, system="textbook", **settings):
    return Cluster(system, **settings).do(script.split("; "))


@pytest.mark.parametrize(
    ("system", "script", "condition", "causes", "words"),
    [
        ("textbook", "cut B C; wait 1s; heal; kill A; wait 15s", "leader != A", "kill A", "2 of 3 votes"),
        (
            "raft",
            "kill C; wait 1s; restart C; wait 1s; kill leader; wait 9s",
            "leader != A",
            "kill leader",
            "You killed A.",
        ),
        (
            "kafka",
            "latency B C 100ms; kill A; wait 30s",
            "leader == B",
            "kill A",
            "no heartbeat from A for 9 s",
        ),
        (
            "redis",
            "kill S1; kill A; wait 40s",
            "leader == B",
            "kill A",
            "no answer from A as a master for 30 s",
        ),
        (
            "textbook",
            "kill C; cut A B; write x 2; wait 1s; read x from B; wait 1s",
            "last_read.stale",
            "cut A B",
            "out of date",
        ),
        (
            "mysql",
            f"{SEMI_SYNC}; cut B C; kill B,C; write x 1; wait 12s",
            "last_write.latency > 9s",
            f"{SEMI_SYNC}; kill B,C",
            "10 s timeout",
        ),
        (
            "postgresql",
            "cut A B; latency A C 50ms; write x 1; wait 1s; kill A; promote B; wait 2s",
            "lost > 0",
            "cut A B; promote B",
            "B was promoted instead",
        ),
        (
            "redis",
            "write x 1; wait 1s; kill A; restart A; wait 20s",
            "lost > 0",
            "kill A; restart A",
            "in a full resync",
        ),
        (
            "postgresql",
            "kill A; promote B; wait 1s; restart A; wait 1s",
            "leaders == 2",
            "promote B; restart A",
            "restarted in its old role",
        ),
        (
            "textbook",
            "partition A; kill A; wait 20s",
            "leader != A",
            "partition A; kill A",
            "either alone would have led to this",
        ),
    ],
)
def test_the_summary_and_a_condition_get_their_causes(system, script, condition, causes, words):
    cluster = after(script, system)
    for answer in (cluster.why(), cluster.why(condition)):
        assert answer.causes == causes.split("; ")
        assert words in answer.says
        assert len(re.findall(r"\.( |$)", answer.says)) <= 4
    rest = [line for line in script.split("; ") if line not in causes.split("; ")]
    assert not Cluster(system).do(rest).ask(condition)


def test_a_failover_is_told_as_its_cause_and_mechanism():
    cluster = after("write x 1; wait 2s; kill A; wait 50s", "postgresql", patroni="on")
    new = cluster.ask("leader")
    assert cluster.summary() == f"{new} is the new primary, and it has x=1."
    assert str(cluster.why()) == (
        "You killed A. The leader key expired after 30 s (ttl), because A was dead. "
        f"{new}'s agent took the key, and promoted {new}."
    )
    assert after("kill A; promote B; rejoin C; wait 1s", "mysql").why().causes == ["kill A", "promote B"]


@pytest.mark.slow
def test_a_fault_that_only_moved_a_timer_is_no_cause():
    tail, moved = "wait 5s; kill A; wait 30s", 0
    for seed in range(12):
        cluster = after(f"cut A B; wait 1s; heal; {tail}", seed=seed)
        winner = cluster.ask("leader")
        moved += winner != after(f"wait 1s; {tail}", seed=seed).ask("leader")
        assert cluster.why(f"leader == {winner}").causes == ["kill A"]
    assert moved >= 2


def test_a_fault_that_decides_the_election_is_a_cause():
    tail = "write x 1; wait 1s; kill A; heal; wait 30s"
    seed = next(each for each in range(20) if after(tail, seed=each).ask("leader") == "B")
    assert after(f"cut A B; {tail}", seed=seed).why("leader == C").causes == ["cut A B", "kill A"]


def test_a_second_failover_has_its_own_cause():
    cluster = after("kill A; wait 20s; restart A; wait 5s")
    second = f"kill {cluster.ask('leader')}"
    assert cluster.do(second, "wait 20s").why().causes == [second]


@pytest.mark.parametrize(
    ("system", "script", "opening"),
    [
        ("redis", "partition leader; wait 1s; cut C A; wait 1s", "You split A off from the rest."),
        ("mysql", "cut B -> A; cut C A; wait 1s", "You cut the link from B to A and cut the link C–A."),
        ("mysql", "kill A; restart A; wait 1s; kill A; restart A; wait 1s", "You killed and restarted A."),
        ("mysql", "kill C; kill A; kill B; write x 1; wait 9s", "You killed C, A and B."),
        ("textbook", "kill B; kill A; wait 9s; wipe A; wait 1s", "You killed B and A."),
        ("postgresql", "promote C; wait 1s; promote B; wait 1s", "You promoted C and B."),
        ("kafka", "partition A; wait 1s; partition leader; wait 20s", "You split A off from the rest."),
        ("kafka", "kill A; wait 1s; switchover B; wait 1s", "You switched over to B."),
        ("postgresql", "add D; wait 1s; partition A; write x 1; wait 1s", "You split A off from the rest."),
    ],
)  # fmt: skip
def test_the_opening_names_what_the_summary_needs_and_not_just_the_last_command(system, script, opening):
    assert after(script, system).why().says.startswith(opening)


def test_without_a_mechanism_it_tells_where_the_two_runs_part():
    cluster = after("kill A; wait 1s; promote B; rejoin C; wait 1s; create slot C; wait 1s", "postgresql")
    answer = cluster.why()
    assert (answer.mechanism, answer.causes) == (None, ["promote B", "rejoin C", "create slot C"])
    assert "The operator makes B primary" in answer.says
    assert cluster.summary() not in answer.says


def test_a_condition_may_look_back():
    assert after("cut B C; heal; kill A; wait 20s").why("ever(leader == none)").causes == ["kill A"]


@pytest.mark.parametrize(("module", "limit"), [(search, "EVENTS_MAX"), (explanation, "RUN_EVENTS_MAX")])
def test_past_its_budget_it_claims_no_proof(monkeypatch, module, limit):
    monkeypatch.setattr(module, limit, 50)
    answer = after("wait 5s; kill A; wait 20s").why()
    assert (answer.causes, answer.is_proven) == ([], False)
    assert answer.mechanism.id == "election"
    assert "no cause is proven. A was dead, so" in answer.says


def test_past_its_budget_an_earlier_moment_gets_its_events(monkeypatch):
    monkeypatch.setattr(explanation, "RUN_EVENTS_MAX", -1)
    run = Run()
    run.command("kill A")
    run.advance(20_000_000)
    answer = finish(explanation.explain(run, explanation.WhyQuestion(at_us=1_000_000)))
    assert answer.says.startswith("The last change was “kill A”. This run is too long")


def test_a_history_is_in_the_past_tense_and_leads_with_what_was_lost(monkeypatch):
    monkeypatch.setattr(explanation, "RUN_EVENTS_MAX", -1)
    run = played("textbook", "set send-delay 1s; write x 2; 0.5; kill A; 20; read x; 3")
    answer = finish(explanation.explain(run, explanation.WhyQuestion(at_us=run.now_us - 5_000_000)))
    assert re.match(
        r"1 write got an OK, and was lost\. The last change was “kill A”\. [BC] took over [\d.]+ s later\.",
        answer.says,
    )


@pytest.mark.parametrize(
    ("condition", "says"),
    [("lost > 0", "doesn't hold now"), ("leader", "true or false|condition"), (1, "as a text")],
)
def test_a_bad_condition_gets_a_sentence(condition, says):
    with pytest.raises(CommandRefused, match=says):
        Cluster().why(condition)


def test_a_new_cluster_has_an_answer_too():
    assert Cluster().summary() == "A is the leader."
    assert Cluster().why().mechanism.id == "single-leader"


def test_a_write_that_would_hang_at_the_old_leader_too_keeps_its_own_cause():
    failover = "kill A; wait 1s; promote B; rejoin C; wait 1s; write x 1; wait 1s; restart A; wait 2s"
    split = 'set synchronous_standby_names "ANY 1 (*)"; wait 1s; partition B; wait 1s; write x 2; wait 3s'
    assert "and split B off from the rest." in after(f"{failover}; {split}", "postgresql").why().says


@pytest.mark.parametrize("limit", [explanation.RUN_EVENTS_MAX, 0], ids=["proven", "too long"])
def test_an_answer_names_the_write_that_it_is_about(monkeypatch, limit):
    """The page offers that write step by step, from its request to its OK."""
    monkeypatch.setattr(explanation, "RUN_EVENTS_MAX", limit)
    run = Run()
    run.command("write y 1")
    run.command("write x 7")
    run.advance(800_000)
    told = [each for each in range(run.event_count) if "x=7" in (run.caption_of(each) or "")]
    answers = [finish(explanation.explain(run, explanation.WhyQuestion(each))) for each in told]
    assert [each.frame(can_branch=False)["operation"] for each in answers] == [2, 2, 2, 2]
