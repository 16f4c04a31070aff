"""Every clause gives the simulator's own reason, for that node at that time."""

from copy import copy

import pytest

from server.observers.analysis.rules import StreamingRules
from server.observers.analysis.timeline import Timeline
from server.observers.mechanisms import leaders
from server.observers.mechanisms.clauses import KINDS
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations import left_behind
from server.runs.playground.cures import find_cure
from server.runs.why import outcomes
from server.runs.why.explanation import WhyQuestion, explain
from server.work import finish
from tests.support.clauses import CHECKS, false_explanations
from tests.support.mechanism_examples import EXAMPLES, scripted
from tests.support.presses import visit
from tests.support.walks import played

RUNS = {
    "timeline marker": (
        "postgresql",
        "kill C; wait 3s; kill A; wait 3s; promote B; wait 3s; kill B; restart C; wait 3s; promote C",
    ),
    "frozen watermark": (
        "kafka",
        "set min.insync.replicas 2; set acks 1; kill B,C; wait 20s; write x 2; wait 3s; read x; wait 1s",
    ),
    "one tag": (
        "patroni",
        "set synchronous_mode true; wait 31s; set nofailover true on B; wait 1s; kill A; wait 90s",
    ),
    "fenced leader": ("kafka", "partition A; wait 20s; write x 2; wait 35s; write x 3; wait 3s"),
    "two ways out of the ISR": (
        "kafka",
        "cut A B; write y 1; wait 50s; kill C; wait 15s; write x 2; wait 3s",
    ),
    "empty master": (
        "redis",
        "write x 2; wait 3s; kill A; wait 45s; write x 3; wait 3s; kill B; wait 45s; restart A; wait 13s",
    ),
    "second promotion": (
        "postgresql",
        "kill A; wait 3s; promote B; rejoin C; wait 6s; restart A; wait 5s; kill B; wait 12s; promote C",
    ),
    "elected reader": (
        "raft",
        "write x 2; wait until last_write.ok; kill C; kill A; wait 4s; read x from B; wait 3s; restart C; "
        "wait 15s",
    ),
    "quick restart": ("redis", "write x 2; wait until last_write.ok; kill A; wait 3s; restart A; wait 15s"),
    "all dead": ("redis", "kill B; wait 1s; kill C; wait 1s; kill A; wait 1s"),
    "behind since": ("postgresql", "write x 2; wait 3s; read x from C; wait 3s; partition A; wait 5s"),
    "two delays": ("textbook", "latency A B 2s; latency A C 3s; write x 2; wait 1s"),
    "sync too late": (
        "textbook",
        "set failover manual; partition A; write x 2; wait 1s; set replication sync; kill A; promote B",
    ),
    "heir restarts": (
        "redis",
        "kill A; wait 33s; restart A; kill B; write x 2; wait until last_write.ok; restart B; wait 1s",
    ),
    "old leader": ("postgresql", "promote B; wait 1s; set synchronous_commit local; write x 2 to A; wait 1s"),
}


def play(name):
    system, script = RUNS[name]
    settings = {"send-delay": "1ms", **({"leader-wait": "60s"} if system in ("redis", "raft") else {})}
    if system == "patroni":
        system, settings = "postgresql", settings | {"patroni": "on"}
    return scripted(system, f"write x 1; wait 1s; {script}", settings)


def test_every_kind_of_clause_has_a_check():
    assert KINDS.keys() == CHECKS.keys()


@pytest.mark.slow
@pytest.mark.parametrize("example", EXAMPLES, ids=[each.mechanism for each in EXAMPLES])
def test_the_clauses_of_each_example_are_true(example):
    assert false_explanations(scripted(example.system, example.script, example.settings)) == []


@pytest.mark.parametrize(
    ("name", "why", "card"),
    [
        ("timeline marker", "promoted C", None),
        ("frozen watermark", "B and C had left the ISR", "stops while the ISR is smaller than min.insync"),
        ("one tag", "nofailover bars B from leading, and C isn't the synchronous standby", "barred"),
        ("fenced leader", "because the controller had no heartbeat from it and fenced it", "A doesn't know"),
        ("two ways out of the ISR", "after lagging for 30 s (replica.lag.time.max.ms), and C had left", None),
        ("empty master", "while A was dead. A came back empty, and is waiting for a full resync", None),
        ("second promotion", "You promoted C. A promotion", "C has taken over"),
        ("elected reader", "Then B itself won the election", "A write needed a majority"),
        ("quick restart", "in a full resync, which erased it", "x=1 and x=2 are gone from every node"),
        ("all dead", "so no copy is left", "so no copy is left"),
        ("behind since", "B and C can no longer copy", None),
        (
            "two delays",
            "to B, because messages from A took 2 s to get there. x=2 is still on its way to C",
            None,
        ),
        ("sync too late", "Replication was asynchronous", "under asynchronous replication, before the mode"),
        ("heir restarts", "A didn't know that B had taken over", "A didn't know that B had taken over"),
        ("old leader", "x=2 got its OK under asynchronous replication.", "under asynchronous replication."),
    ],
)
def test_a_run_gets_its_own_reason(name, why, card):
    run = play(name)
    assert why in finish(explain(run, WhyQuestion())).says
    assert card in run.state["result"]["says"] if card else run.state.get("result") is None
    assert false_explanations(run) == []


def test_a_replaced_leader_goes_by_the_isr_of_its_own_time():
    script = "kill B,C; 12; set unclean.leader.election.enable true; partition A client 1; restart B,C; 40"
    run = played("kafka", f"{script}; write x 2; 1")
    assert "so acks=all meant A alone" in " ".join(
        each.text for each in outcomes.of_news(run).diagnosis.story.longer
    )
    assert false_explanations(run) == []


def test_an_empty_entry_is_no_lost_commit():
    assert play("timeline marker").evaluate("committed_never_lost")


def test_a_frozen_watermark_is_cured_by_a_lower_minimum():
    run = play("frozen watermark")
    assert finish(find_cure(run, run.card.shown)).label == "min.insync.replicas=1"


def test_a_replaced_promotion_is_not_named_as_the_cause_of_a_loss():
    assert visit("mysql: promote, promote, write").why().startswith("You promoted C. ")


def test_the_card_follows_the_newest_write_that_got_no_answer():
    card = visit("etcd: write @logged, write @sent, kill leader").card()
    assert card.startswith("No answer, but saved: x=3")


def test_a_loss_names_no_mode_if_that_never_changed():
    assert "under" not in visit("async: write @ok, kill leader").card()


@pytest.mark.parametrize(
    "name",
    ["async: write @ok, kill leader", "quorum: write @ok, kill leader", "async: write @ok, read follower"],
)
def test_the_answer_beside_the_card_leaves_the_cards_sentences_out(name):
    run = visit(name).run
    answer, on_card = finish(explain(run, WhyQuestion())), run.card.shown.sentences
    assert any(each in answer.says for each in on_card)
    assert answer.beside_card["result"] == run.state["result"]["id"]
    assert not any(each in answer.beside_card["says"] for each in on_card)


def _tag_for_all(monkeypatch):
    vacancy = StreamingRules.vacancy

    def lie(rules, shard):
        found = vacancy(rules, shard)
        return found._replace(declined=tuple((node, "tagged") for node, _ in found.declined))

    monkeypatch.setattr(StreamingRules, "vacancy", lie)


def _in_the_timeline(kind, field, value):
    """Return a plant that gives the explanations' events of one kind another value than the simulator's."""

    def plant(monkeypatch):
        def lie(timeline, wanted, *span, **values):
            found = [copy(each) for each in truth(timeline, wanted, *span, **values)]
            for event in found if wanted.__name__ == kind else ():
                setattr(event, field, value)
            return found

        truth = Timeline.all
        monkeypatch.setattr(Timeline, "all", lie)

    return plant


@pytest.mark.smoke
@pytest.mark.parametrize(
    ("name", "plant", "kind"),
    [
        ("one tag", _tag_for_all, "bar"),
        ("fenced leader", _in_the_timeline("AssignmentChanged", "reason", "lagging"), "left-isr"),
        ("frozen watermark", _in_the_timeline("InSyncLearned", "is_frozen", False), "gap/high-watermark"),
        (
            "two delays",
            lambda patch: patch.setattr(Context, "condition", lambda *_: "dead"),
            "gap/follower-down",
        ),
        (
            "two delays",
            lambda patch: patch.setattr(left_behind, "old_upstream", lambda *_: "C"),
            "situation/follower-left",
        ),
        (
            "timeline marker",
            lambda patch: patch.setattr(leaders, "_departure", lambda *_: ("no key", "")),
            "depar",
        ),
    ],
)
def test_a_planted_reason_fails_its_check(monkeypatch, name, plant, kind):
    plant(monkeypatch)
    assert any(fault.startswith(kind) for fault in false_explanations(play(name)))
