"""The sentence and the card, a few presses away from the usual story."""

import pytest

from server.simulator.cluster.events import NodeKilled
from tests.support.walks import played, said

OWN_STANDBY = 'set synchronous_standby_names "FIRST 1 (b)"; kill A; promote B; rejoin C; 1; write x 2; 10'
OLD_SOURCE = "kill A; promote B; rejoin C; 2; restart A; 1; kill B; write x 2; 2"
SLOW_COPY = "set failover manual; cut A C; latency A B 1s; write x 2; 6; kill A; promote C; 1"
NO_ISR = "kill B,C; 15; write x 2; 1; kill A; restart B,C; 40"


@pytest.mark.parametrize(
    ("cluster", "script", "says"),
    [
        ("postgresql", "add D; 9", "D has caught up, and is now a standby like the others."),
        ("mariadb", "remove C; 9", "C has left the cluster."),
        ("mysql", OLD_SOURCE, "x=2 got an OK, but the last source, B, doesn't have it."),
        ("mysql", "write x 2 to B; 1; set rpl_semi_sync_source_enabled ON", "source_enabled is now ON."),
        (
            "mysql",
            "partition A; write x 2; 1; kill A; promote B; 0.01; rejoin C; 30",
            "B is the new source. x=2 got an OK, but B doesn't have it.",
        ),
        ("kafka", "set acks 0; write x 2; 1", "sends x=2 and expects no answer, whether it arrives or not."),
        ("kafka", NO_ISR, "the controller waits for A, as the others may lack records."),
        ("patroni", "set synchronous_mode true; 20; kill A,B; 60", "only A or B may take the leader key."),
        (
            "postgresql",
            OWN_STANDBY,
            "its own synchronous standby (one that every OK waits for), so it waits for itself.",
        ),
        (
            "redis",
            "kill S1,S2; kill A; 60",
            "a failover takes 2 Sentinels (Redis's failover service), and fewer are running.",
        ),
        (
            "index",
            'set synchronous_standby_names "ANY 2 (*)"; pause B,C; write x 2; 3',
            "B and C can't answer, so the OK has to wait.",
        ),
        ("no leader", "kill A; 1; write x 2; 8", "gives up on x=2: the request went to A, which was dead."),
        ("etcd", "latency B C 3s; kill A; 60", "no leader yet: one election after another has failed."),
        ("mariadb", "1; partition A; switchover C; 2; heal", "There's no primary yet: C hasn't taken over."),
        ("textbook", "remove C; 9; rebuild B; 30", "A stepped down, and no node can get 2 votes."),
        ("mysql", "kill A; pause B; promote C; 1; write x 2; 15", "asks B to write x=2, but B is frozen."),
        ("postgresql", "wipe A; read x from B; 1", "gets x=1 from B."),
        (
            "mysql",
            "set read_only ON; kill A; restart A; 1; write x 2; 20",
            "to write x=2, but A is read-only.",
        ),
        ("mysql", "set majority off; 1", "but that changes nothing: these nodes don't elect their source."),
        ("textbook", "set majority off; 1; kill A; kill C; 0.1", "There's no leader until one is elected."),
    ],
)
def test_the_sentence(cluster, script, says):
    assert played(cluster, script).state["summary"]["text"].endswith(says)


@pytest.mark.parametrize(
    ("script", "settings", "begins"),
    [
        ("kill C; 3; kill A; 0.1", {}, "A and C are dead."),
        ("shutdown C; 3; kill A; 0.1", {}, "A is dead."),
        ("kill F; 3; kill A; 0.1", {"nodes": 6, "shards": 2, "replication-factor": 3}, "A is dead."),
    ],
)
def test_only_the_shards_killed_nodes_are_called_dead_with_its_leader(script, settings, begins):
    assert (
        played("textbook", script, failover="manual", **settings).state["summary"]["text"].startswith(begins)
    )


def test_a_capacity_that_you_set_as_the_traffic_stops_undoes_nothing():
    run = played("textbook", "load writes 5/s; 2; set capacity 7/s; load stop")
    assert run.state["summary"]["text"] == "The traffic has stopped."


@pytest.mark.parametrize(
    ("cluster", "script", "kind", "says"),
    [
        ("textbook", "write x 2; 3; read x from B; 2; kill A; 20", "survived", "before A died"),
        ("mysql", OLD_SOURCE, "lost", "A didn't know that B had taken over, and said OK to x=2."),
        ("redis", "shutdown A; 1; set appendonly yes on A; restart A; 9", "lost", "file that it didn't read"),
        ("textbook", SLOW_COPY, "lost", "A said OK to x=2 before any follower had it."),
        ("kafka", NO_ISR, "no_leader", "controller would rather wait for A"),
        ("textbook", "kill B,C; 10; write x 2; 70", "refused|unanswered", "A stepped down"),
        ("mysql", "set rpl_semi_sync_source_enabled ON; kill B,C; write x 2; 1", "waiting", "up to 10 s"),
    ],
)
def test_the_card(cluster, script, kind, says):
    result = played(cluster, script).state["result"]
    assert result["kind"] in kind.split("|")
    assert says in result["says"]


def test_the_card_doesnt_ask_for_a_promotion_that_is_under_way():
    script = "set pause true; 1; kill A; 1; write x 2; 8"
    assert played("patroni", script).account.vacancy().is_stuck
    assert not played("patroni", f"{script}; promote C").account.vacancy().is_stuck


def test_a_copy_that_arrives_after_the_ok_does_not_count_as_earlier():
    run = played("textbook", SLOW_COPY)
    assert "B" in run.account.operations[2].records[-1].copies
    assert run.judges.ledger.losses[2].earlier == ()


def test_one_vote_elects_a_leader_while_the_majority_rule_is_off():
    assert played("textbook", "1").account.votes_needed(0) == 2
    account = played("textbook", "set majority off; 1; kill A; kill C; 0.1").account
    assert (account.votes_needed(0), account.vacancy().reason) == (1, "election")
    shown = " ".join(said("textbook", "set majority off; kill A; 15"))
    assert "has only 1 of 3 votes, but the majority rule is off." in shown
    assert "a majority" not in shown


def test_the_account_remembers_who_had_a_write_when_its_leader_died():
    run = played("textbook", "cut A C; write x 2; 6; kill A; wipe B; 1")
    write, death = run.account.operations[2], run.account.newest(NodeKilled, "A")
    assert run.account.having(write) == ["A"]
    assert run.account.had_at(death, write.records[-1].entry, 0) == ["A", "B"]
