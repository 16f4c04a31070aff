"""The setting `empty-entry`: a new leader can leave out its empty entry if there's nothing to commit."""

from __future__ import annotations

import pytest

from server.runs.explore import case, random_settings
from server.simulator.cluster import Simulation, commands
from server.simulator.cluster.events import LeaderStarted, NodeAdmitted
from tests.support.driving import SECOND, after, copy_of, run_to, start, write
from tests.support.tiers import seeds


def failed_over(when: str, wait_us: int = 3 * SECOND) -> tuple[Simulation, str]:
    """Write, wait, kill the leader, and return the run and its new leader."""
    run = start(empty_entry=when)
    write(run)
    after(run, wait_us).execute(commands.Kill("A"))
    leader = run_to(run, LeaderStarted).node
    return after(run, 3 * SECOND), leader


def kinds(run: Simulation, node: str) -> list[str]:
    return [entry.kind for entry in copy_of(run, node).log.entries]


@pytest.mark.parametrize(
    ("when", "wait_us", "log"),
    [
        ("always", 3 * SECOND, ["write", "noop"]),
        ("when-needed", 3 * SECOND, ["write"]),
        ("when-needed", SECOND // 2, ["write", "noop"]),
    ],
)
def test_an_inherited_entry_needs_it(when: str, wait_us: int, log: list[str]) -> None:
    assert kinds(*failed_over(when, wait_us)) == log


def test_a_change_of_members_needs_it() -> None:
    """A leader may only change the members once an entry of its own term is safe (Raft thesis §4.1)."""
    run, leader = failed_over("when-needed")
    run.execute(commands.AddNode("D"))
    run_to(run, NodeAdmitted)
    assert kinds(run, leader) == ["write", "noop", "members", "members"]


def test_a_new_leader_appends_it_at_once_if_a_change_is_waiting() -> None:
    run = start(nodes=5, empty_entry="when-needed")
    run.execute(commands.Kill("E"))
    run.execute(commands.AddNode("F"))
    run.execute(commands.Kill("F"))
    after(run, 3 * SECOND).execute(commands.Kill("A"))
    assert kinds(run, run_to(run, LeaderStarted).node) == ["members", "noop"]


@pytest.mark.slow
@seeds(by_day=5, at_night=150)
def test_random_faults_break_no_promise_without_it(seeds: range, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        case,
        "draw_settings",
        lambda *given: random_settings.draw_settings(*given) | {"empty-entry": "when-needed"},
    )
    assert [(seed, each) for seed in seeds for each in case.play_seed("quorum", seed).broken] == []
