"""Linearizable reads on followers, as in the preset of etcd."""

from contextlib import suppress
from random import Random

import pytest

from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SECOND
from tests.support import tiers

FAULTS = (
    "partition A | B C",
    "cut B C",
    "heal",
    "heal",
    "pause leader",
    "kill {}",
    "restart {}",
    "resume {}",
)


def play(run: Run, *lines: str, time_us: int = SECOND // 10) -> None:
    for line in lines:
        run.command(line)
        run.advance(run.now_us + time_us)


def test_a_follower_applies_the_read_index_and_answers_by_itself() -> None:
    run = Run(settings={"system": "raft"})
    play(run, "set apply 1s on C", "write x 1", "read x from C")
    assert run.evaluate("op(1).ok and op(2).pending")
    run.advance(2 * SECOND)
    assert run.evaluate("op(2).value == 1 and op(2).node == C")


def test_a_leader_without_a_majority_gives_no_read_index() -> None:
    run = Run(settings={"system": "raft", "nodes": 5})
    play(run, "partition A B | C D E", "read x from B")
    assert run.evaluate("op(1).pending")


def test_waiting_reads_outlive_an_election() -> None:
    """One of the two followers wins, and has to ask itself."""
    run = Run(settings={"system": "raft"})
    play(run, "write x 1", "kill A", "read x from B", "read x from C")
    run.advance(4 * SECOND)
    assert run.evaluate("op(2).value == 1 and op(3).value == 1")


@pytest.mark.slow
@tiers.seeds(by_day=2, at_night=100)
def test_reads_from_any_member_are_linearizable_under_faults(seeds: range) -> None:
    for seed in seeds:
        run, chance = Run(scenario=Scenario(seed=seed, settings={"system": "raft"})), Random(seed)
        for value in range(15):
            for line in (chance.choice(FAULTS), f"write x {value} to leader", "read x by 2 from {}"):
                with suppress(CommandRefused):
                    play(run, line.format(chance.choice("ABC")), time_us=chance.choice((3_000, SECOND // 2)))
        assert run.evaluate("linearizable and lost == 0"), seed


@pytest.mark.parametrize("line", ["promote B", "write x 1 as async", "set quorum-check off"])
def test_etcd_has_no_way_around_its_majority(line: str) -> None:
    with pytest.raises(CommandRefused, match="etcd"):
        Run(settings={"system": "raft"}).command(line)
