"""Batches and runs without patches save time, and change nothing that anybody sees."""

from __future__ import annotations

import copy
import json
from typing import Any

import pytest

from server.observers.guarantees.judges import _HANDLERS
from server.observers.narration.narrator import _tellers
from server.runs.playground.play import PlaygroundRun
from server.runs.run.pipeline import IN_TRANSIT
from server.runs.run.run import BATCH_STEPS, STRIDE_US, Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.event_log import ROUTINE
from server.simulator.cluster.families import FAMILIES
from server.simulator.cluster.settings import SECOND

SCENARIO = read_scenario(
    """
    title: Load with faults
    settings: { nodes: 4, shards: 2, replication-factor: 3, replication: async, reads: round-robin, keys: 8 }
    script:
      - load writes 8/s
      - load reads 12/s by 2
      - wait 1500ms
      - write x 1
      - wait until acknowledged > 12
      - add shard
      - { at: 4s, do: kill A }
      - wait 3s
      - expect acknowledged > 20
    """.replace("\n    ", "\n"),
    "batches",
)
END_US = 9 * SECOND


def seen(run: Run) -> dict[str, Any]:
    """Return everything that a page or a person can see of a run."""
    run.advance(END_US)
    return {
        "steps": json.loads(json.dumps(run.take_steps())),
        "state": run.state,
        "commands": run.commands,
        "expectations": run.script.expectations,
        "trace": run.simulation.trace,
    }


@pytest.fixture(scope="module")
def one_by_one() -> dict[str, Any]:
    """Return the run as it comes out of single steps."""
    run = PlaygroundRun(SCENARIO)
    while (next_us := run.next_at_us()) is not None and next_us <= END_US:
        run.step()
    assert run.notice is None
    return seen(run)


def test_batches_come_out_as_single_steps_do(one_by_one: dict[str, Any]) -> None:
    """It makes no difference whether time, the script or a room's strides move the run."""
    advanced, scripted, strode = (PlaygroundRun(SCENARIO) for _ in range(3))
    scripted.play_script()
    while (next_us := strode.next_at_us()) is not None and next_us <= END_US:
        strode.stride(END_US)
    for run in (advanced, scripted, strode):
        assert seen(run) == one_by_one


def test_a_run_that_no_page_shows_has_the_same_story(one_by_one: dict[str, Any]) -> None:
    """Without patches, the narration, the expectations and the nodes are the same."""
    undrawn = seen(Run(scenario=SCENARIO, is_drawn=False))
    assert undrawn["steps"] == [step | {"patches": []} for step in one_by_one["steps"] if step["text"]]
    assert undrawn["expectations"] == one_by_one["expectations"]
    nodes = copy.deepcopy(one_by_one["state"]["nodes"])
    for replica in (each for node in nodes.values() for each in node["replicas"] if each):
        for name in ("read_sources", "is_stranded"):  # Only a page needs them.
            replica.pop(name, None)
    assert undrawn["state"]["nodes"] == nodes
    for name, operation in one_by_one["state"]["operations"].items():
        assert undrawn["state"]["operations"][name] == operation | {"staleness": None}


def test_nobody_misses_the_events_that_are_passed_by() -> None:
    """No judge and no family's narrator wants the events that a run doesn't show them."""
    tellers = [kind for family in FAMILIES.values() for kind in _tellers(family.narration)]
    assert IN_TRANSIT.isdisjoint([*_HANDLERS, *tellers])


def test_a_watcher_still_sees_every_step() -> None:
    """A condition that holds only between two steps is noticed."""
    run = Run(1)
    run.command("write x 1")
    condition = run.condition("ever(lag(B) == 1)")
    run.advance(5 * SECOND)
    assert run.holds(condition)


def test_batches_and_strides_are_short() -> None:
    """A room gets its turn back soon, and follows a person's own operation step by step."""
    run = Run(1, {"outstanding": 0})
    run.command("load reads 2000/s")
    assert run.play_batch(END_US) == BATCH_STEPS
    before_us = run.now_us
    run.stride(END_US)
    assert STRIDE_US // 2 < run.now_us - before_us <= STRIDE_US
    run.command("write x 1")
    next_us = run.next_at_us()
    run.stride(END_US)
    assert run.now_us == next_us


def test_a_batch_ends_where_the_meter_looks_at_the_cluster() -> None:
    """The meter asks the cluster what to offer at each sample and change, so it mustn't be ahead then."""
    run = Run(1)
    run.command("load reads 10/s")
    run.command("kill A")
    while not run.state["leaders"][0]:
        due_us, count = run.meter.due_us, run.event_count
        assert due_us is not None
        if not run.play_batch(END_US * 10):
            run.step()
            continue
        assert run.now_us < due_us
        assert all(
            each.at_us == run.now_us for each in run.simulation.trace[count:] if type(each) not in ROUTINE
        )
