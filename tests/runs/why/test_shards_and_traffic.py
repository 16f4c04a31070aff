"""The words for the plain buttons in a cluster with shards, or under traffic."""

import pytest

from tests.support import tiers
from tests.support.presses import BUSY, SHARDED, Visit, sample, visit
from tests.support.walks import played

QUICK = (*SHARDED, "async+traffic", "postgresql+traffic", "mysql-waits+traffic", "kafka+shards+traffic")


@pytest.mark.one_in(3)
@pytest.mark.parametrize("setup", tiers.cases([*SHARDED, *BUSY], by_day=QUICK))
def test_a_random_sequence_is_told_truly(setup):
    told = []
    for one in sample(setup, seed=1, length=2 if setup in BUSY else 4):
        told.append(one.mechanism())
        assert one.faults == []
    assert told


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("kafka+shards: kill leader, restart", "elected again, so A leads none, B leads 2 partitions"),
        ("kafka+shards: kill leader, restart, rebalance", "the rebalance asked for it"),
        ("async+shards: kill follower, restart", "Shard 2: "),
        ("async+shards: split @soon", "Shard 0: A no longer reaches a majority"),
        ("async+shards: kill leader, restart, shut down", "and then handed over"),
    ],
)
def test_an_answer_is_about_the_shard_that_a_press_has_changed(name, says):
    one = visit(name)
    assert says in one.why()
    one.mechanism()
    assert one.faults == []


def test_the_card_names_the_shard_that_has_two_leaders():
    assert "B has taken over partition 0, but A doesn't know" in visit("kafka+shards: split").card()


def test_the_controller_also_rebalances_unasked():
    run = played("kafka", "rebalance; kill A; 15; restart A; 300")
    assert "every 5 minutes" in Visit("kafka", run).mechanism()


def test_a_follower_that_is_still_applying_is_not_up_to_date():
    script = "kill C; load writes 4/s by 2; 9; load stop; set capacity 2/s; restart C; 3"
    one = Visit("async", played("textbook", script))
    assert "C has yet to get and apply" in one.mechanism()
    assert one.faults == []


def test_a_write_of_the_traffic_has_its_own_grounds():
    script = "partition A; load writes 1/s by 2; 14; load stop; 1; kill A; promote B; 1"
    one = Visit("mysql-waits", played("mysql", script, rpl_semi_sync_source_enabled="ON"))
    assert "Semi-sync was on" in one.mechanism()
    assert one.faults == []
