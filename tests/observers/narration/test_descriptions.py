"""The sentence that each event gets in a chain of causes."""

from __future__ import annotations

import pytest

from server.observers.narration import describe
from server.observers.narration.descriptions import _SENTENCES
from server.runs.explore import POLICIES, play_seed
from server.runs.run.run import Run
from server.simulator.cluster import Settings, Simulation
from server.simulator.cluster.commands import TimeOut
from server.simulator.cluster.events import EVENT_TYPES, Remark
from tests.support.runs import play


def test_every_kind_of_event_has_a_sentence() -> None:
    """A remark brings its own."""
    assert set(_SENTENCES) == set(EVENT_TYPES.values()) - {Remark}


@pytest.mark.slow
def test_events_of_random_runs_are_described_in_full_sentences() -> None:
    protocols = ["votes"] * 12 + ["primary"] * 6 + ["fetch"] * 2
    runs = [play_seed(POLICIES[seed % 4], seed, protocol=each) for seed, each in enumerate(protocols)]
    runs += [play_seed(POLICIES[seed % 2], seed, family="binlog") for seed in range(4)]
    runs.append(play_seed("quorum", 0, shards=3))
    seen = set()
    given = Simulation(Settings().with_values({"logs": "1,2/1/-", "elections": "by-hand", "pre-vote": True}))
    given.execute(TimeOut("C"))
    given.run_until(10_000_000)
    blocked = Run(settings={"system": "mysql"})
    play(blocked, "set rpl_semi_sync_source_enabled ON on C", "write x 1", "wait 11s")
    for simulation in (given, blocked.simulation, *(each.cluster.simulation for each in runs)):
        for event in simulation.trace:
            told = describe(event)
            assert told.plain.endswith((".", "!")), told
            assert "{" not in told.plain
            seen.add(type(event))
    assert len(seen) > len(EVENT_TYPES) * 3 // 4
