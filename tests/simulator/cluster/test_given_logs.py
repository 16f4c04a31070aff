"""Runs that start from given logs, `timeout`, and who can win."""

from random import Random

import pytest

from server import Cluster, CommandRefused
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_settings
from server.simulator.cluster import Settings, Simulation
from server.simulator.cluster.candidacies import who_can_win
from server.simulator.cluster.commands import Kill
from server.work import finish
from tests.support import tiers
from tests.support.given_logs import FIGURE_7, random_logs

THREE = {"A": [1, 1, 2], "B": [1], "C": []}


def is_up_to_date(candidate: list[int], voter: list[int]) -> bool:
    """Apply §5.4.1 of the paper: a later last term wins, and with the same last term, the longer log."""
    if not voter or not candidate:
        return not voter
    if candidate[-1] != voter[-1]:
        return candidate[-1] > voter[-1]
    return len(candidate) >= len(voter)


def disagreements(seed: int, **settings) -> list[str]:
    draw = Random(seed)
    logs = random_logs(draw, draw.randint(1, 9))
    highest = max(max(log, default=1) for log in logs.values())
    terms = {node: highest + draw.randrange(3) for node in logs if seed % 3 == 0}
    if terms and len(logs) > 2:
        terms["A"] = max(logs["A"], default=1)
    values = read_settings({"logs": logs, "terms": terms, "pre-vote": seed % 4 == 0, **settings})
    simulation = Simulation(Settings().with_values(values), seed)
    running = [node for node in logs if draw.random() < 0.9]
    for node in sorted(set(logs) - set(running)):
        simulation.execute(Kill(node))
    wrong = []
    for node, found in finish(who_can_win(simulation)).items():
        voters = {each for each in running if node in running and is_up_to_date(logs[node], logs[each])}
        granted = {each.voter for each in found.ballots if each.is_granted}
        if found.wins != (len(voters) > len(logs) / 2) or not granted <= voters:
            wrong.append(f"seed {seed}: {node} in {logs}")
    return wrong


@tiers.seeds(by_day=60, at_night=1_000)
def test_who_wins_follows_the_rule_of_the_paper(seeds):
    assert [wrong for seed in seeds for wrong in disagreements(seed)] == []


def test_that_comparison_catches_a_missing_vote_check():
    assert any(disagreements(seed, **{"vote-check": False}) for seed in range(10))


@tiers.seeds(by_day=20, at_night=300)
def test_a_winner_repairs_every_log_and_no_judge_objects(seeds):
    for seed in seeds:
        logs = random_logs(Random(seed), 5)
        cluster = Cluster(logs=logs, seed=seed, replication="quorum", keep_log=[2, 10_000][seed % 2])
        cluster.do("wait until leader != none", "wait 8s", "write x 1", "wait 5s")
        assert cluster.ask(" and ".join(f"store({node}).x == 1" for node in logs))
        assert [name for name, each in cluster.verdicts().items() if each.held is False] == []
        assert cluster.outcome()["guarantees"]["acknowledged"] == 1


@pytest.mark.parametrize("system", ["textbook", "raft"])
def test_figure_7(system):
    cluster = Cluster(system, logs=FIGURE_7, elections="by-hand").do("wait 60s")
    assert (cluster.ask("leader"), cluster.ask("node(B).term")) == (None, 7)
    assert cluster.summary().endswith(
        "There's no leader until you time out a {} that can win.".format(
            "node" if system == "textbook" else "member"
        )
    )
    assert cluster.who_can_win() == ["A", "C", "D", "G"]
    cluster.do("timeout F", "wait 10s")
    assert cluster.summary().startswith("F didn't get enough votes: 6 ")
    assert "vote for F: F's last entry is from term 3, B's from term 4." in cluster.story()
    assert "timed out F. F didn't get enough votes" in cluster.why().says
    cluster.do("timeout A", "wait 10s")
    assert "B votes for A" in cluster.story()
    assert "vote for A: A's log ends at entry 9, C's at entry 11." in cluster.story()
    assert [cluster.ask(f"log({node}).kept") for node in "ABCDEFG"] == [9, 4, 9, 9, 5, 3, 9]
    assert "timed out A. A stood for election" in cluster.why().says
    assert cluster.ask("lost") == 0
    assert "given entries aren't judged" in cluster.verdicts()["durable"].says


def test_the_next_index_backs_up_and_the_votes_have_reasons():
    run = Run(settings=read_settings({"logs": FIGURE_7, "elections": "by-hand"}))
    assert run.state["verdicts"]["durable"]["headline"] == "No new write lost"
    run.command("timeout G")
    seen = {}
    while run.now_us < 5_000_000 and run.step():
        seen[run.state["given"]["next"].get("F")] = None
    assert list(seen) == [None, 11, 7, 4, 12]
    votes = {node: (each["is_granted"], each["why"]) for node, each in run.state["given"]["votes"].items()}
    assert [votes[node] for node in "ACDF"] == [
        (True, "length 10 > 9"), (False, "length 10 < 11"), (False, "last term 6 < 7"),
        (True, "last term 6 > 3"),
    ]  # fmt: skip


def test_a_term_that_has_entries_gets_no_second_leader():
    cluster = Cluster(logs={"A": [1, 2], "B": [1], "C": [1]}, terms={"C": 1}, elections="by-hand")
    assert cluster.do("timeout C", "wait 10s").ask("leader") is None
    assert cluster.do("timeout C", "wait 10s").ask("leader == C and term == 3 and log_matching")


@pytest.mark.parametrize("discovery", ["redirects", "names", "proxy", "connections"])
def test_clients_find_the_first_leader(discovery):
    cluster = Cluster(logs=THREE, elections="by-hand", discovery=discovery)
    cluster.do("write x 1", "read x", "wait 20s", "timeout A", "wait 5s", "write x 2", "wait 5s")
    assert cluster.ask("last_write.ok and not op(1).ok")


@pytest.mark.parametrize("settings", [{}, {"failover": "manual"}, {"elections": "by-hand"}])
def test_timeout_deposes_a_leader_in_an_ordinary_run(settings):
    assert Cluster(**settings).do("wait 1s", "time out b", "wait 2s").ask("leader == B and term == 2")


def test_a_pre_vote_protects_a_leader_until_it_dies():
    cluster = Cluster("raft").do("wait 1s", "timeout B", "wait 1s")
    assert "C wouldn't vote for B: it still has a leader." in cluster.story()
    assert cluster.who_can_win() == ["A"]
    assert cluster.do("kill A").who_can_win() == ["B", "C"]


@pytest.mark.parametrize("system", ["textbook", "raft"])
def test_an_election_by_hand_waits_for_slow_votes_but_not_for_a_frozen_node(system):
    cluster = Cluster(system, logs=THREE, elections="by-hand").do("latency all 5s", "pause C")
    assert cluster.who_can_win() == ["A"]
    assert cluster.do("timeout B", "wait 30s").summary().startswith("B didn't get enough votes")


def test_timers_can_be_let_go():
    cluster = Cluster(logs=THREE, elections="by-hand").do("wait 30s", "set elections automatic", "wait 30s")
    assert cluster.ask("leader") in ("A", "B")


@pytest.mark.parametrize(
    ("settings", "lines", "says"),
    [
        ({}, ["timeout A"], "already the leader"),
        ({}, ["kill B", "timeout B"], "B is dead"),
        ({}, ["partition A", "promote B", "timeout A"], "still thinks it leads"),
        ({"leader_reads": "lease"}, ["wait 1s", "timeout B"], "lease"),
        *(({"system": name}, ["timeout B"], "no election timers") for name in ("kafka", "redis", "mysql")),
        ({"logs": THREE}, ["add shard"], "one shard"),
        ({"logs": THREE, "nodes": 5}, [], "set the number of nodes to 3"),
        ({"logs": THREE, "system": "postgresql"}, [], "need nodes that vote"),
        ({"terms": {"A": 2}}, [], "A has a term, but no log"),
    ],
)
def test_refusals(settings, lines, says):
    with pytest.raises(CommandRefused, match=says):
        Cluster(**settings).do(lines)


@pytest.mark.parametrize("system", ["textbook", "raft"])
def test_empty_logs_begin_in_term_0(system):
    cluster = Cluster(system, logs="-/-/-", terms={"B": 0}, elections="by-hand")
    assert [cluster.ask(f"node({node}).term") for node in "ABC"] == [0, 0, 0]
    assert cluster.who_can_win() == ["A", "B", "C"]
    assert cluster.do("timeout B", "wait 5s").ask("leader == B and term == 1 and log(A).last == 1")
    assert cluster.do("write x 1", "wait 5s", "read x", "wait 5s").ask(
        "op(1).ok and op(2).ok and store(C).x == 1"
    )
    assert [name for name, each in cluster.verdicts().items() if each.held is False] == []
    run = Run(settings=read_settings({"logs": "-/-/-"}))
    assert [each["replicas"][0]["term"] for each in run.state["nodes"].values()] == [0, 0, 0]
