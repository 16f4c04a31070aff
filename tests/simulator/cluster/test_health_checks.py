"""A balancer sends no read to a replica that has yet to apply what it missed."""

import pytest

from server.simulator.cluster import events
from tests.support.walks import played

FAMILIES = ("textbook", "postgresql", "patroni", "mysql", "mariadb", "kafka", "redis", "etcd")
MISSES_WRITES = "load writes 4/s by 2; 2; kill C; 5"
READS = "set reads round-robin; load reads 18/s by 2"


def replica(run, node):
    return run.simulation.nodes[node].replicas[0]


def answers(run, node):
    return [each for each in run.simulation.trace if type(each) is events.ReadAnswered and each.node == node]


def test_a_follower_needs_the_writes_that_were_waiting_for_it():
    run = played("textbook", f"set outstanding none; {MISSES_WRITES}; {READS}; restart C", replication="sync")
    logged = replica(run, "A").log.last_index
    assert replica(run, "A").applied_index < logged
    run.command("set capacity 20/s")
    run.advance(run.now_us + 8_000_000)
    assert min(each.applied_index for each in answers(run, "C")) >= logged


@pytest.mark.parametrize("family", FAMILIES)
def test_without_a_leader_the_node_that_is_ahead_gets_the_reads(family):
    run = played(family, f"{MISSES_WRITES}; 15; kill A; restart C")
    assert [replica(run, node).check_health() for node in "BC"] == [True, False]


def test_the_first_node_back_gives_way_to_one_that_has_more():
    run = played("postgresql", f"{MISSES_WRITES}; kill A; kill B; restart C; 1; restart B; {READS}; 2")
    assert answers(run, "B")
    assert not answers(run, "C")


@pytest.mark.parametrize("family", FAMILIES)
def test_a_node_that_caught_up_unasked_stays_healthy_when_it_lags(family):
    lags = "set capacity 1/s on C; load writes 9/s by 2; 4"
    run = played(family, f"set outstanding none; {MISSES_WRITES}; load stop; restart C; 25; {lags}")
    assert replica(run, "C").applied_index + 1 < replica(run, "A").log.last_index
    assert replica(run, "C").check_health()


def test_a_long_log_of_other_entries_does_not_count():
    script = "partition A | B C; load writes 4/s by 2; 3; load stop; kill A; 15; restart A"
    run = played("textbook", f"{script}; kill A; write x 5; 9; restart A")
    assert replica(run, "A").applied_index >= run.simulation.placements[0].leader().log.last_index
    assert not replica(run, "A").check_health()


def test_a_moved_replica_has_to_catch_up_too():
    run = played("textbook", "write x 2; 3; remove B", **{"replication-factor": 2})
    assert not replica(run, "C").check_health()
    run.advance(run.now_us + 9_000_000)
    assert replica(run, "C").check_health()


@pytest.mark.parametrize("family", ["textbook", "postgresql", "mysql"])
def test_a_new_follower_gets_no_read_until_it_has_the_log(family):
    run = played(family, f"set outstanding none; load writes 4/s by 2; 5; set capacity 20/s; {READS}; add D")
    logged = replica(run, "A").log.last_index
    run.advance(run.now_us + 6_000_000)
    assert min(each.applied_index for each in answers(run, "D")) >= logged
