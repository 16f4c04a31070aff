"""The plainest demonstrations work, and where a real system would hang, the card has the way out."""

import pytest

from server.runs.playground.cures import find_cure
from server.runs.playground.repairs import find_repair
from server.runs.run.start import CALM, Start
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support import tiers
from tests.support.playground import Player
from tests.support.walks import played

PROMOTE = "kill A; promote B; rejoin C; 1"
FAILOVERS = dict.fromkeys(("textbook", "patroni", "kafka", "redis", "etcd"), "kill A; 45") | dict.fromkeys(
    ("postgresql", "mysql", "mariadb"), PROMOTE
)


@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.parametrize("cluster", FAILOVERS)
def test_the_first_write_after_a_failover_gets_its_ok(cluster, seed):
    assert played(cluster, f"{FAILOVERS[cluster]}; write x 2; 4", seed).evaluate("last_write.ok")


@pytest.mark.parametrize("seed", tiers.cases(range(1, 9), by_day=[1]))
@pytest.mark.parametrize("cluster", ["textbook", "patroni", "kafka", "redis", "etcd"])
def test_a_write_during_a_failover_gets_its_ok_from_the_new_leader(cluster, seed):
    for seconds in (0, 1, 4):
        run = played(cluster, f"kill A; {seconds}; write x 2; 45", seed)
        assert run.evaluate("last_write.ok and store(leader).x == 2"), seconds


def test_a_client_stops_looking_for_a_leader_that_never_comes():
    run = played("textbook", "kill A,B; write x 2; 59")
    assert run.evaluate("last_write.pending")
    run.advance(run.now_us + 7_000_000)
    assert run.evaluate("not last_write.pending and not last_write.ok")


def lose_at_the_ok(cluster, seed=1):
    run = played(cluster, "set acks 1; 1; write x 2" if cluster == "kafka" else "1; write x 2", seed)
    while not run.evaluate("last_write.ok"):
        run.step()
    run.command("kill A")
    run.advance(run.now_us + 1_000_000)
    if FAILOVERS[cluster] == PROMOTE:
        run.command("promote B")
    run.advance(run.now_us + 45_000_000)
    assert run.card.shown.kind == "lost"
    return run


@pytest.mark.parametrize("seed", tiers.cases([1, 2, 3], by_day=[1]))
@pytest.mark.parametrize("cluster", [each for each in FAILOVERS if each != "etcd"])
def test_the_cure_kills_just_after_the_ok_and_the_same_write_survives(cluster, seed):
    run = lose_at_the_ok(cluster, seed)
    again = ours().start_run(finish(find_cure(run, run.card.shown)).start)
    again.play_script()
    assert again.evaluate("last_write.ok and lost == 0 and leader != A and store(leader).x == 2")
    _, write = again.state["operations"].values()
    assert [each.at_us for each in again.commands if each.text == "kill A"] == [write["returned_us"]]


@pytest.mark.parametrize(("seconds", "kind"), [(3, "waiting"), (9, "unanswered")])
def test_a_sync_write_after_a_loss_offers_to_restart_the_dead_node(seconds, kind):
    run = lose_at_the_ok("textbook")
    run.command("set replication sync")
    run.command("write x 3")
    run.advance(run.now_us + seconds * 1_000_000)
    assert run.card.shown.kind == kind
    assert finish(find_repair(run, run.card.shown))["label"] == "Restart A, which erases x=2"


def test_only_a_new_playground_has_clients_that_notice_a_crash():
    assert Player().state["settings"]["discovery"] == "connections"
    assert Player("try-lose-a-write-textbook").state["settings"]["discovery"] == "connections"
    assert Player(discovery="names").state["settings"]["discovery"] == "names"
    assert ours().start_run(Start(scenario=CALM)).state["settings"]["discovery"] == "redirects"


@pytest.mark.one_in(3)
@pytest.mark.parametrize(
    ("cluster", "script", "label"),
    [
        ("textbook", "set replication sync; kill A; 20; write x 2; 3", "Restart A"),
        ("textbook", "kill B,C; 10; write x 2; 8", "Restart B"),
        ("etcd", "partition A | B | C; 10", "Heal the network"),
        ("mysql", "kill A; write x 2; 1", "Promote B"),
        ("kafka", "kill B,C; 15; kill A; restart B,C; 40", "Restart A"),
        ("redis", "kill S1,S2; kill A; 5", "Restart S1"),
        (
            "postgresql",
            'set synchronous_standby_names "ANY 1 (*)"; kill A; promote B; write x 2; 1',
            "Let C rejoin",
        ),
        (
            "postgresql",
            f'set synchronous_standby_names "FIRST 1 (b)"; {PROMOTE}; write x 2; 1',
            "Set synchronous_standby_names to ANY 1 (*)",
        ),
    ],
)
def test_an_outage_has_a_way_out(cluster, script, label):
    run = played(cluster, script)
    repair = finish(find_repair(run, run.card.shown))
    assert repair["label"] == label
    assert played(cluster, "; ".join([script, *repair["commands"], "50; write x 9; 5"])).evaluate(
        "last_write.ok and lost == 0"
    )


@pytest.mark.parametrize(
    ("cluster", "nodes", "script", "label"),
    [
        ("postgresql", 2, "latency A B 1s; write x 2; 0.1; read x from B; 1", "remote_apply on one standby"),
        ("patroni", 3, "cut A C; write x 2; 1; kill A,B; 50", None),  # Nobody could lead with it.
        ("patroni", 3, "cut A B; cut A C; write x 2; 1; kill A; 50", "synchronous_mode"),
        ("patroni", 3, "write x 2; 0.0012; kill A; 50", "synchronous_mode"),
        ("textbook", 3, "kill B,C; 10; write x 2; 8", "manual failover"),
        (
            "textbook",
            3,
            "2; set discovery redirects; set replication sync; kill A; 15; write x 2; 8",
            "retries and Quorum",
        ),
    ],
)
def test_the_advice_fits_the_cluster(cluster, nodes, script, label):
    run = played(cluster, script, nodes=nodes)
    assert finish(find_cure(run, run.card.shown)).label == label


def test_a_cure_with_a_star_warns_against_copying_it():
    run = played("postgresql", f"partition A; write x 2; 1; {PROMOTE}")
    cure = finish(find_cure(run, run.card.kept[run.state["result"]["id"]]))
    assert "list your standbys by name" in cure.says
