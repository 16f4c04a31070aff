"""Which write the diagram shows as having outlived its leader."""

from random import Random

import pytest

from server.runs.run.start import Start
from server.teaching.lessons.plan import plan_of
from server.teaching.rooms.catalogue import ours
from tests.support import tiers
from tests.support.walks import CLUSTERS, new_run, played, statements

KEPT = "write x 2; 8; kill A; 20"


def survivors(run):
    return [each for each in run.state["operations"].values() if "survived_on" in each]


@pytest.mark.parametrize(
    ("cluster", "script"),
    [
        ("textbook", KEPT),
        ("textbook", f"{KEPT}; restart A; read x; 10"),
        ("kafka", KEPT),
        ("postgresql", f"{KEPT}; promote B; 2"),
    ],
)
def test_the_newest_write_survives_on_the_new_leader(cluster, script):
    run = played(cluster, script)
    [write] = survivors(run)
    assert (write["value"], write["survived_on"]) == ("2", run.state["leaders"][0])


@pytest.mark.parametrize(
    "script",
    [
        pytest.param("kill A; 20", id="the first data"),
        pytest.param("write x 2; 8; kill A; 1", id="no new leader yet"),
        pytest.param("write x 2; 8; isolate A; 20", id="the old leader lives"),
        pytest.param("write x 2; 8; cut A followers; write x 3; 2; kill A; 20", id="a newer one is lost"),
        pytest.param("set replication sync; write x 2; 1; kill A; 20", id="no OK"),
        pytest.param("load writes 2/s; 8; kill A; 20", id="traffic"),
        pytest.param(f"{KEPT}; write x 3; 1", id="the next write"),
        pytest.param(f"{KEPT}; kill leader; 1", id="the new leader dies"),
    ],
)
def test_nothing_is_shown_as_a_survivor(script):
    assert survivors(played("textbook", script)) == []


@pytest.mark.parametrize(("name", "place"), [("failover", "item:b"), ("sync-or-async", "item:payments")])
def test_a_lesson_has_a_survivor_only_where_that_is_the_point(name, place):
    lesson = ours().library.find(name)
    shown = []
    for step, plan in plan_of(lesson).items():
        for act in plan.sentences if step != "moment" else ():  # That step's slider is about survival too.
            run = ours().start_lesson(Start(lesson=lesson.id, step=step, place=act.place), lesson.id)
            run.perform(act)
            shown += [act.place for _ in survivors(run)]
    assert shown == [place]


@pytest.mark.slow
@pytest.mark.parametrize("cluster", tiers.cases(list(CLUSTERS), by_day=["textbook"]))
def test_the_judges_agree_on_random_walks(cluster):
    for seed in range(3):
        run = new_run(cluster, seed) if cluster.startswith("given") else played(cluster, KEPT, seed)
        for _ in statements(run, cluster, Random(seed), is_harsh=True):
            for write in survivors(run):
                assert write["id"] not in run.judges.lost
                assert write["survived_on"] == run.state["leaders"][write["shard"]]
