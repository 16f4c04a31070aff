"""A run that comes back from the projector leaves every branch of its room in place."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.branches import TimedCommand
from server.runs.run.start import CALM, Start
from server.runs.sharing.links import SharedRun, shared_run, write_link
from server.simulator.cluster.commands import CommandRefused
from server.work import finish
from tests.support.real_rooms import branch, opened_harness, play
from tests.support.rooms import Harness


def presented(store: Store) -> tuple[Harness, SharedRun]:
    """Return a room with two branches, and the run that it shows."""
    harness = opened_harness(store, Start(scenario=CALM))
    harness.pass_time(1)
    before_us = play(harness).now_us
    harness.pass_time(1)
    harness.command("write x 2")
    harness.pass_time(2)
    branch(harness, before_us, "kill A")
    return harness, replace(shared_run(play(harness)), digest=None)


def adopt(harness: Harness, run: SharedRun) -> None:
    harness.take(finish(harness.rooms.timelines.adopt("tab", write_link(run))))


def branches(harness: Harness) -> dict[str, list[str]]:
    tree = harness.rooms.table.look("key").branches
    return {each.name: [line.text for line in tree.commands(each.number)] for each in tree.records.values()}


BOTH = {"main": ["write x 2"], "kill A": ["kill A"]}


@pytest.mark.parametrize("later_us", [-500_000, 0, 3_000_000])
def test_only_watching_adds_no_branch(later_us: int) -> None:
    harness, run = presented(Store(None))
    end_us = run.end_us + later_us
    seen = tuple(each for each in run.commands if each.at_us <= end_us)
    adopt(harness, replace(run, commands=seen, end_us=end_us))
    assert branches(harness) == BOTH
    assert play(harness).now_us == max(end_us, run.end_us)


@pytest.mark.parametrize("later_us", [-500_000, 0, 3_000_000])
def test_a_command_becomes_one_branch_that_is_stored(later_us: int, tmp_path: Path) -> None:
    store = Store(tmp_path / "rooms.sqlite")
    harness, run = presented(store)
    at_us = run.end_us + later_us
    commands = (*(each for each in run.commands if each.at_us <= at_us), TimedCommand(at_us, "kill C"))
    for _ in range(2):
        adopt(harness, replace(run, commands=commands, end_us=at_us + 1_000_000))
    wanted = BOTH | {"On the projector": ["kill A"] * (later_us >= 0) + ["kill C"]}
    assert branches(harness) == wanted
    assert harness.rooms.save()
    restarted = opened_harness(store)
    assert branches(restarted) == wanted
    assert tuple(play(restarted).commands) == commands
    store.close()


def test_another_run_is_refused_and_changes_nothing() -> None:
    harness, run = presented(Store(None))
    for other in (replace(run, seed=run.seed + 1), replace(run, commands=run.commands[1:])):
        with pytest.raises(CommandRefused):
            adopt(harness, other)
    assert branches(harness) == BOTH
