"""The state lists actors and majorities, so that the page needn't work them out."""

import pytest

from server.observers.schema.cluster import ClusterState
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused
from tests.support.runs import play
from tests.support.wire_types import misfits

PATRONI = "system: postgresql\nsettings: {agents: on}"
INDEXED = "system: postgresql\nsettings: {search-index: log}"


def played(setup, script):
    return play(
        Run(scenario=read_scenario(f"title: Actors\n{setup}\nscript: [wait 1ms]", "actors")),
        *script.split("; "),
    )


@pytest.mark.parametrize(
    ("setup", "script", "address", "status"),
    [
        ("system: redis", "wait 1s", "S1", {"says": "watches A · quorum 2", "is_needed": False}),
        ("system: redis", "cut S1 B; cut S1 S3", "S1", {"brief": "cut: B S3"}),
        ("system: redis", "set promotion-rank 1 on C", "S2", {"brief": "prefers C"}),
        ("system: redis", "kill sentinel 2", "S2", {"says": "dead"}),
        ("system: redis", "kill S2,S3,A; until sdown == 1", "S1", {"says": "A down · 1 of 2"}),
        (
            "system: redis",
            "set quorum 1; kill S2,S3,A; until odown == 1; wait 2s",
            "S1",
            {"says": "needs 2 votes"},
        ),
        ("system: kafka", "kill C; wait 40s", "controller", {"says": "in sync", "marked": ["A", "B"]}),
        (PATRONI, "wait 1s", "store", {"says": "A holds the key"}),
        (PATRONI, "kill A,B,C; wait 40s", "store", {"says": "the key is free", "is_needed": True}),
        (INDEXED, "wait 1s", "index", {"says": "reads A’s log", "ends": ["A"]}),
        (INDEXED, "wait 1s; kill A; promote B; wait 20s", "index", {"says": "no slot on B", "ends": ["B"]}),
    ],
)
def test_an_actor_has_a_status(setup, script, address, status):
    state = played(setup, script).state
    assert {name: state["actors"][address]["status"][name] for name in status} == status
    assert misfits(state, ClusterState) == []


@pytest.mark.parametrize(
    ("setup", "address"), [("system: kafka", "controller"), (PATRONI, "store"), (INDEXED, "index")]
)
def test_one_that_cannot_die_says_how_to_cut_it_off(setup, address):
    with pytest.raises(CommandRefused, match=f"never fails here. You can cut it off: partition {address}"):
        played(setup, f"kill {address}")
    assert played(setup, f"partition {address}").state["links"][f"{address}>A"]["cut"]


def test_the_majority_follows_the_voters():
    run = played("", "add D")
    assert run.state["majorities"] == [{"voters": 3, "needed": 2}]
    assert play(run, "wait 10s", "kill D").state["majorities"] == [{"voters": 4, "needed": 3}]
    assert play(run, "remove D", "wait 10s").state["majorities"] == [{"voters": 3, "needed": 2}]
