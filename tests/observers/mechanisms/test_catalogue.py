"""Each mechanism recognises its own case, and *Why?* tells it with that run's nodes, times and settings."""

import re

import pytest

from server import Cluster
from server.observers.mechanisms.catalogue import CATALOGUE
from server.teaching.rooms.catalogue import ours
from tests.support.mechanism_examples import EXAMPLES, MOMENTS


@pytest.mark.parametrize("example", EXAMPLES, ids=[each.mechanism for each in EXAMPLES])
def test_a_run_gets_its_mechanism(example):
    cluster = Cluster(example.system, **example.settings).do(example.script.split("; "))
    answer = cluster.why()
    mechanism = CATALOGUE[example.mechanism]
    assert answer.mechanism == (mechanism if mechanism.name else None)
    assert re.search(example.says, answer.says)
    sentences = re.split(r"(?<=\.) ", answer.says)
    assert len(sentences) <= 4
    assert not any(each in cluster.summary() for each in sentences)


def test_every_mechanism_has_an_example():
    shown = {each.mechanism for each in EXAMPLES} | {each.mechanism for each in MOMENTS}
    assert shown == CATALOGUE.keys() - {"compared-writes"}  # It only adds to another's story.


def test_every_named_mechanism_links_to_a_page_that_exists():
    library = ours().library
    folders = {"lessons": library.lessons, "outages": library.outages, "interview": library.interview}
    for mechanism in (each for each in CATALOGUE.values() if each.name):
        folder, page = mechanism.lesson.split("/")
        assert page in folders[folder], mechanism


def test_a_flood_of_elections_does_not_hide_the_fault_that_began_it():
    cluster = Cluster("raft", **{"pre-vote": False}).do("kill A", "wait 5s", "partition B", "wait 5min")
    assert "A is dead" in cluster.why().says


def test_a_setting_that_changed_later_is_not_the_ground_for_an_earlier_ok():
    script = (
        "wait 1s; partition A; write x 1; wait 1s; set rpl_semi_sync_source_enabled ON; promote B; wait 1s"
    )
    assert "Replication was asynchronous" in Cluster("mysql").do(script.split("; ")).why("lost > 0").says


@pytest.mark.parametrize(
    ("system", "script"),
    [
        ("postgresql", "write x 2; wait until last_write.ok; read x from B; wait 1ms"),
        ("redis", "write x 2 as WAIT 1 1000; wait 5s"),
        ("raft", "write x 2; wait 5s"),
        ("kafka", "set request.timeout.ms 2000; write x 2; wait 2500ms"),
    ],
)
def test_a_wait_beyond_the_systems_scale_is_called_ours(system, script):
    for delay, count in (("3s", 1), ("1ms", 0)):
        cluster = Cluster(system, **{"send-delay": delay}).do("wait 1s", *script.split("; "))
        assert cluster.why().says.count("We added a wait") == count
