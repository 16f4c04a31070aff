"""Whatever the playground says on a run that nobody wrote is true of the simulator."""

import random
import time

import pytest

from server.observers.analysis.account import Account
from server.observers.analysis.answers import Vacancy
from server.observers.analysis.history import History
from server.observers.analysis.rules import Rules
from server.observers.captions import moments
from server.observers.narration import environment
from server.observers.narration.words import good
from server.observers.view.waiting import WaitingFold
from server.runs.playground import results
from tests.support import tiers
from tests.support.statements import Statement, falsehoods
from tests.support.walks import CLUSTERS, SWITCHES, TIMEOUTS, played, walk

pytestmark = pytest.mark.slow

FRESH_SECONDS = 600


@pytest.mark.parametrize("cluster", CLUSTERS)
@tiers.seeds(by_day=3, at_night=167)
def test_every_statement_is_true(cluster, seeds):
    assert [fault for seed in seeds for fault in walk(cluster, seed)] == []


@pytest.mark.parametrize("cluster", CLUSTERS)
@tiers.seeds(by_day=1, at_night=15)
def test_every_statement_is_true_with_switches_off_and_links_cut_one_way(cluster, seeds):
    assert [fault for seed in seeds for fault in walk(cluster, seed, is_harsh=True)] == []


@pytest.mark.one_in(4)
@pytest.mark.smoke
@pytest.mark.parametrize(("cluster", "seed"), [("textbook", 16), ("etcd", 13), ("kafka", 30), ("index", 4)])
def test_walks_to_rare_states(monkeypatch, cluster, seed):
    """A removal that can't finish, a leader that never heard of its election, and an empty setting."""
    monkeypatch.setitem(TIMEOUTS, cluster, 0)  # Other moves would lead these seeds elsewhere.
    assert walk(cluster, seed) == []


@pytest.mark.smoke
def test_a_leader_that_is_deposed_at_once_loses_its_caption():
    assert walk("shards", 114) == []


@pytest.mark.smoke
@pytest.mark.parametrize("cluster", ["textbook", "mariadb", "redis"])
@pytest.mark.parametrize("node", "AB")
def test_a_node_that_wakes_at_once_is_no_longer_called_frozen(cluster, node):
    run = played(cluster, f"pause {node}; resume {node}")
    assert run.state["moment"]["text"].startswith(f"{node} wakes up")


@pytest.mark.smoke
@pytest.mark.parametrize("cluster", CLUSTERS)
def test_a_new_cut_ends_the_caption_of_a_repair(cluster):
    assert played(cluster, "heal").state["moment"]["text"] == "The network is repaired."
    assert played(cluster, "heal; cut B -> A").state["moment"] is None


@pytest.mark.parametrize(("cluster", "seed"), [("redis", 121), ("mariadb", 119)])
def test_walks_that_once_found_a_fault(cluster, seed):
    assert walk(cluster, seed) == []


@pytest.mark.job("seeds")
@pytest.mark.parametrize("cluster", CLUSTERS)
def test_fresh_seeds(cluster):
    end = time.monotonic() + FRESH_SECONDS / len(CLUSTERS)
    while time.monotonic() < end:
        seed, is_harsh = random.randrange(10**9), random.random() < 0.2
        print(f"walk({cluster!r}, {seed}, {is_harsh=})")  # A failure shows this, even if it's a crash.
        assert walk(cluster, seed, is_harsh=is_harsh) == []


def _in_the_wrong_order(how, noun, region=None):
    return f"{how.node} said OK to {noun}.", f"Then {how.leader} took over without it."


@pytest.mark.parametrize(
    ("cluster", "owner", "name", "lie", "claim"),
    [
        ("kafka", Account, "having", lambda account, write: ["A"], "is_on"),
        ("textbook", Rules, "vacancy", lambda rules, shard: Vacancy("no majority", (), 2), "no_leader_comes"),
        ("given logs", Account, "standing", lambda account, shard: ("A",), "asks_for_votes"),
        ("mysql", results, "briefly", _in_the_wrong_order, "took_over_later"),
        ("redis", Account, "rivals", lambda account, shard=0: ["B"], "thinks_it_leads"),
        ("postgresql", environment, "good", lambda plain: good(f"{plain} It can vote."), "has_votes"),
    ],
)
def test_the_walk_catches_a_false_sentence(monkeypatch, cluster, owner, name, lie, claim):
    monkeypatch.setattr(owner, name, lie)
    assert next(fault for seed in range(30) for fault in walk(cluster, seed)).startswith(claim)


@pytest.mark.parametrize(
    ("owner", "name", "lie", "claim"),
    [
        (History, "votes_needed", lambda history, shard, voter_count=None: 2, "takes_so_many_votes"),
        (moments, "majority_of", lambda voter_count: 1, "is_a_majority"),
        (WaitingFold, "_concerns", lambda fold, event, write: False, "the_diagram_"),
    ],
)
def test_the_harsh_walk_catches_a_wrong_count_or_picture(monkeypatch, owner, name, lie, claim):
    monkeypatch.setattr(owner, name, lie)
    majority_off = range(SWITCHES.index("majority"), 200, len(SWITCHES))
    faults = (fault for seed in majority_off for fault in walk("textbook", seed, is_harsh=True))
    assert any(fault.startswith(claim) for fault in faults)


def test_needing_any_follower_is_told_from_needing_all():
    run = played("textbook", "partition A; write x 2; 1", nodes=5, replication="semi-sync")
    says = run.state["result"]["says"]
    assert falsehoods(run, Statement("card waiting", says)) == []
    assert falsehoods(run, Statement("card waiting", says.replace(" or ", " and "))) == ["needs_them_all"]


@pytest.mark.smoke
def test_a_vote_outlives_its_voter():
    assert walk("shards", 120) == []
