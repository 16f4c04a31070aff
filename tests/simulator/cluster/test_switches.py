"""Test that turning off a safety switch breaks a promise, and that the promise holds with the switch on."""

from __future__ import annotations

from dataclasses import replace

import pytest

from server.runs.run.outcome import outcome_of
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SAFETY_SWITCHES, SETTINGS
from tests.support import tiers
from tests.support.serving import ROOT

SCENES = ROOT / "lessons" / "scenes"
SEEDS = range(1, 13)

DISASTERS = {
    "fencing": ("27-fencing-off", "committed_never_lost"),
    "vote-check": ("21-vote-check-off", "committed_never_lost"),
    "majority": ("22-majority-off", "one_leader_per_term"),
    "truncate-on-rejoin": ("23-truncation-off", "log_matching"),
    "commit-only-own-term": ("24-older-term-committed", "committed_never_lost"),
    "lease-step-down": ("25-lease-kept", "linearizable"),
    "idempotent-retries": ("26-retry-twice", "linearizable"),
    "leader-epochs": ("29-no-leader-epochs", "committed_never_lost and lost == 0"),
    "catch-up-first": ("29-votes-at-once", "last_write.ok"),
    "pre-vote": ("28-no-pre-vote", "always(leader != none)"),
}
"""Switch → a scenario that goes wrong without it, and the promise that breaks."""


def outcome(scenario: Scenario, promise: str) -> bool:
    """Play a script and return whether the promise held. With the switch on, the run may go differently and
    refuse a later command; the script then ends there, and the promise is checked 20 s later."""
    run = Run(scenario=scenario)
    condition = run.condition(promise)
    try:
        run.play_script()
    except CommandRefused:
        run.advance(run.now_us + 20_000_000)
    return run.holds(condition)


def story(switch: str, is_on: bool, seed: int) -> tuple[Scenario, str]:
    name, promise = DISASTERS[switch]
    told = load_scenario(SCENES / f"{name}.yaml")
    return replace(told, seed=seed, settings={**told.settings, switch: is_on}), promise


def test_every_switch_has_its_disaster() -> None:
    """Every safety switch has a scenario that shows what breaks without it."""
    assert set(DISASTERS) == {row.name for row in SETTINGS.values() if row.defends}
    assert set(SAFETY_SWITCHES) == set(DISASTERS) - {"pre-vote"}, "the textbook does without pre-vote"


@pytest.mark.parametrize("switch", DISASTERS)
def test_off_breaks_the_promise_for_some_seed(switch: str) -> None:
    """With a switch off, its promise breaks for the scenario's own seed and for at least one test seed."""
    told, promise = story(switch, False, 0)
    own_seed = load_scenario(SCENES / f"{DISASTERS[switch][0]}.yaml").seed
    assert not outcome(replace(told, seed=own_seed), promise)
    assert not all(outcome(*story(switch, False, seed)) for seed in SEEDS)


@pytest.mark.slow
@pytest.mark.parametrize(
    "seeds", tiers.cases([SEEDS[:4], SEEDS[4:]], by_day=[SEEDS[:4]]), ids=["few", "many"]
)
@pytest.mark.parametrize("switch", [switch for switch in DISASTERS if switch != "pre-vote"])
def test_on_keeps_the_promise_for_every_seed(switch: str, seeds: range) -> None:
    """With a switch on, the script that would break its promise keeps it for every test seed."""
    assert all(outcome(*story(switch, True, seed)) for seed in seeds)


def test_with_pre_vote_a_returning_node_deposes_nobody() -> None:
    """With pre-vote, a node that returns after a partition doesn't depose the leader or start a new term."""
    for seed in SEEDS:
        scenario, _ = story("pre-vote", True, seed)
        run = Run(scenario=replace(scenario, script=()))
        for text, wait_us in (
            ("write x 1", 2_000_000),
            ("partition A B | C", 15_000_000),
            ("heal", 20_000_000),
        ):
            run.command(text)
            run.advance(run.now_us + wait_us)
        assert run.evaluate("leader == A and term == 1 and node(C).term == 1")


@pytest.mark.parametrize("switch", SAFETY_SWITCHES)
def test_a_run_with_a_switch_off_is_labelled_modified(switch: str) -> None:
    """A run is labelled as modified while a safety switch is off."""
    run = Run(settings={"protocol": (*SETTINGS[switch].protocols, "votes")[0], switch: False})
    assert run.state["run"]["modified"] == [switch]
    assert outcome_of(run)["modified"] == [switch]
    run.command(f"set {switch} on")
    assert run.state["run"]["modified"] == []


def test_a_sound_run_is_not_labelled() -> None:
    """A run isn't labelled as modified by default or with pre-vote on, because pre-vote is optional."""
    assert outcome_of(Run())["modified"] == []
    assert outcome_of(Run(settings={"pre-vote": True}))["modified"] == []
