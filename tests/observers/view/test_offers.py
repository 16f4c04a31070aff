"""Under traffic, every figure is a count, there's one diagnosis, and every offer helps."""

from random import Random

import pytest

from tests.support import counting, tiers
from tests.support.counting import (
    CLUSTERS,
    PRESSES,
    TYPED,
    WORKLOADS,
    begin,
    check_card,
    check_figures,
    check_offer,
)
from tests.support.traffic import play, playground, sharing_commands


def shared(system, script):
    run = play(playground(system), *sharing_commands(system), "set reads round-robin", seconds=1)
    for line in script.split("; "):
        play(run, seconds=float(line)) if line[0].isdigit() else run.command(line)
    return run


@pytest.mark.one_in(3)
@pytest.mark.smoke
@pytest.mark.parametrize(
    ("system", "script", "says", "card", "button"),
    [
        ("postgresql", "kill A; 8", "0 of 4 writes", "There's no primary", "Bring A back"),
        ("textbook", "set replication sync; kill C; 8", "Writes wait for C", "until C can", "Bring C back"),
        ("postgresql", "kill A; 2; promote B; 10", "at capacity", "too few running nodes", "Add a standby"),
        ("textbook", "load stop; load reads 80/s on x by 2; 8", "60 of 80 ", "too few", "Add a follower"),
        ("postgresql", "kill C; 3; kill A; promote B; 3; restart C; 8", "at capacity",
         "C still follows the old primary, A", "Point C at B"),
        ("mysql", "set read_only ON; kill A; 1; restart A; 7", "0 of 4 writes", "it's read-only", None),
    ],
)  # fmt: skip
def test_the_sentence_and_the_card_name_the_cause(system, script, says, card, button):
    run = shared(system, script)
    demand = run.state["traffic"]["demand"]
    assert says in " ".join([demand["says"], *(each["says"][0] for each in demand["meters"].values())])
    assert card in demand["guide"]["says"]
    assert (demand["guide"]["action"] or {}).get("label") == button
    check_figures(run)
    check_offer(run)


def test_writes_without_an_ok_are_stored_and_dont_time_out():
    run = play(begin("kafka-no-ok", "writes"), "load writes 8/s by 2", seconds=5)
    demand = run.state["traffic"]["demand"]
    assert (demand["shares"], demand["headline"], demand["cause"]) == ({"write": "8 of 8 writes"}, "", None)


def test_a_node_does_no_more_than_its_capacity():
    run = shared("textbook", "load stop; set capacity 5/s on C; load writes 6/s; 5; add D; 1")
    work = run.state["traffic"]["work"]
    assert [round(work[node]["write"]) for node in "ABC"] == [6, 6, 5]
    assert work["D"]["write"] <= 8


@pytest.mark.one_in(3)
@pytest.mark.smoke
@pytest.mark.parametrize("setup", ["async", "postgresql-waits", "topic"])
def test_a_sample_of_presses(setup):
    random = Random(setup)
    run = begin(setup, random.choice(list(WORKLOADS)))
    for press in random.sample(PRESSES, 3):
        run = counting.pressed(run, press) or run
        check_figures(run)
        check_offer(run)
        check_card(run)


@pytest.mark.parametrize("setup", tiers.cases(list(CLUSTERS), by_day=["async", "postgresql", "topic"]))
@pytest.mark.slow
def test_after_any_press_the_card_has_a_sentence_and_a_way_on(setup):
    run = begin(setup, "reads")
    for branch in filter(None, (counting.pressed(run, press) for press in (*PRESSES, *TYPED))):
        check_card(branch)


@pytest.mark.job("presses")
@pytest.mark.parametrize("workload", WORKLOADS)
@pytest.mark.parametrize("setup", CLUSTERS)
def test_every_sequence_of_two_presses(setup, workload):
    assert list(counting.faults_of(begin(setup, workload), 2)) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("setup", "workload", "presses"),
    [
        ("patroni", "leader", ["fence A", "pause leader", "kill leader"]),
        ("redis", "leader", ["promote", "pause leader", "kill follower"]),
        ("redis", "writes", ["kill leader", "pause C"]),
        ("shards", "reads", ["fence A"]),
    ],
)
def test_the_card_leads_out_of_faults_that_have_no_safe_repair(setup, workload, presses):
    run = begin(setup, workload)
    for press in presses:
        run = counting.pressed(run, press) or run
    check_card(run)


def test_the_card_names_every_follower_that_a_leader_cannot_reach():
    run = counting.pressed(begin("redis", "reads"), "split")
    says = run.state["traffic"]["demand"]["guide"]["says"]
    assert says == "B and C are cut off from A, so they get no writes."


def test_the_card_says_what_keeps_followers_from_an_old_leader_now():
    run = counting.pressed(counting.pressed(begin("postgresql-waits", "reads"), "split"), "promote")
    for each, trouble in ((run, "cut off"), (counting.pressed(run, "heal"), "not replicating")):
        says = each.state["traffic"]["demand"]["guide"]["says"]
        assert says == f"Writes wait for B or C, which are {trouble}."


def test_healing_warns_of_a_leader_that_is_about_to_be_replaced():
    run = counting.pressed(begin("kafka-minimum", "reads"), "kill follower")
    run = counting.pressed(run, "split")
    label = run.state["traffic"]["demand"]["guide"]["action"]["label"]
    assert label == "Heal the network, and bring C back, which may lose writes"
    check_offer(run)
