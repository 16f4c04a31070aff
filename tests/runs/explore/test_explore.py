"""Test random exploration: policies keep their promises, and a broken promise becomes a short scenario."""

from __future__ import annotations

import io
import re
from pathlib import Path

import pytest

from server.runs.explore import (
    POLICIES,
    PROMISES,
    ROWS,
    main,
    play_seed,
    replay,
    row_of,
    shrink,
    write_counterexample,
)
from server.runs.explore.case import Case
from server.runs.explore.cluster_under_test import STILL_MAX, ClusterUnderTest, Move
from server.runs.explore.report import BAD_USE, BROKEN
from server.runs.run.outcome import run_file
from server.simulator.cluster import Settings, commands
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from server.simulator.cluster.settings import SAFETY_SWITCHES, SETTINGS
from tests.support import tiers

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("policy", POLICIES)
@tiers.seeds(by_day=5, at_night=80)
def test_every_policy_keeps_what_it_promises(policy: str, seeds: range) -> None:
    """Every policy keeps its promises under random settings, load and faults."""
    for seed in seeds:
        played = play_seed(policy, seed)
        assert [(breach.promise, breach.says) for breach in played.broken] == [], f"seed {seed}"


def test_removals_leave_the_followers_that_the_policy_waits_for() -> None:
    """In this run, a new leader doesn't know of the first removal, which takes effect later."""
    played = play_seed("semi-sync", 25)
    assert played.case.settings["nodes"] - played.case.settings["semi-sync-followers"] == 2
    assert sum(isinstance(each.command, commands.RemoveNode) for each in played.case.entries) == 1
    assert list(played.broken) == []


def test_people_who_decide_who_leads_break_only_what_nobody_promised() -> None:
    """With the protocol `primary`, promotions at random lose writes, but no promise breaks."""
    played = [play_seed("semi-sync", seed, protocol="primary") for seed in range(6)]
    assert [each.broken for each in played] == [[]] * 6
    assert any("durable" in each.cluster.breaches for each in played)


def test_asynchronous_replication_is_seen_to_lose_writes() -> None:
    """Exploration finds lost writes under async, which doesn't promise durability."""
    assert any("durable" in play_seed("async", seed).cluster.breaches for seed in range(80))


def test_the_same_seed_is_the_same_run() -> None:
    """The same seed and policy always give the same run."""
    first, second = play_seed("quorum", 3), play_seed("quorum", 3)
    assert first.case == second.case
    assert first.cluster.simulation.trace_sha256() == second.cluster.simulation.trace_sha256()


def test_the_same_arguments_print_the_same(tmp_path: Path) -> None:
    """The same arguments always print the same output, apart from timings."""

    def told() -> str:
        out = io.StringIO()
        main("2", "5", "votes", "async", [], str(tmp_path), out)
        return re.sub(r"[\d.,]+ (s|seeds/s|events/s)\b", "", out.getvalue())

    assert told() == told() != ""


def test_a_replay_is_the_run_itself() -> None:
    """Replaying a seed's commands at the same times gives the same trace."""
    played = play_seed("semi-sync", 11)
    cluster = ClusterUnderTest(Settings().with_values(played.case.settings), 11)
    for entry in (*played.case.entries, *played.case.last_entries):
        cluster.advance(entry.at_us)
        assert cluster.execute(entry.command)
    cluster.advance(played.cluster.now_us)
    assert cluster.simulation.trace_sha256() == played.cluster.simulation.trace_sha256()


def test_a_broken_rule_is_found_and_shrunk_to_a_few_lines(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """If voters don't compare logs, exploration finds a lost write and shrinks it to a scenario of at most 15
    lines. That no longer loses the write once the rule is back."""
    file = tmp_path / "small.yaml"
    with monkeypatch.context() as patch:
        patch.setattr(RaftReplica, "_is_complete", lambda replica, message: True)
        cases = (play_seed("quorum", seed) for seed in range(60))
        found = next(each for each in cases if any(b.promise == "durable" for b in each.broken))
        small = shrink(found.case, "durable")
        assert small is not None
        assert len(small.entries) < len(found.case.entries) // 4
        file.write_text(write_counterexample(small), "utf-8")
        assert len(file.read_text("utf-8").splitlines()) <= 15
        assert run_file(file, as_json=False, out=io.StringIO()) == 0
    assert run_file(file, as_json=False, out=io.StringIO()) == 1


@pytest.mark.parametrize("switch", SAFETY_SWITCHES)
@tiers.seeds(by_day=1, at_night=30)
def test_without_a_safety_rule_promises_may_fall_but_not_the_program(switch: str, seeds: range) -> None:
    """Turning off a safety switch never makes the simulation raise an exception."""
    for seed in seeds:
        played = play_seed("quorum", seed, (switch,), protocol=(*SETTINGS[switch].protocols, "votes")[0])
        assert [breach.says for breach in played.broken if breach.promise == "runs_on"] == [], f"seed {seed}"


def test_a_failing_program_is_a_finding(monkeypatch: pytest.MonkeyPatch) -> None:
    """An exception in a run is reported as a broken promise, and can be shrunk like any other."""

    def fail(replica: RaftReplica, index: int, reason: str) -> None:
        raise KeyError(index)

    monkeypatch.setattr(RaftReplica, "truncate_from", fail)
    cases = (play_seed("async", seed) for seed in range(60))
    found = next(each for each in cases if each.broken)
    assert [breach.promise for breach in found.broken] == ["runs_on"]
    small = shrink(found.case, "runs_on", tries_max=30)
    assert small is not None
    assert small.breach is not None
    assert small.breach.says.startswith("KeyError: ")


def test_time_that_stands_still_is_a_failing_program() -> None:
    """A timer that keeps firing at the same instant raises an error instead of blocking the exploration."""
    cluster = ClusterUnderTest(Settings(), 1)

    def again() -> None:
        cluster.simulation.set_timer(0, again, None)

    cluster.simulation.set_timer(0, again, None)
    with pytest.raises(RuntimeError, match="time is stuck at 0"):
        cluster.advance(1)
    assert STILL_MAX < 1_000_000


def test_settings_decide_what_is_promised() -> None:
    """A run's promises depend on its settings, not just on its replication policy."""
    assert set(PROMISES) == set(ROWS)

    def row(nodes_max: int = 3, **changes: str | int) -> str:
        values = {name.replace("_", "-"): value for name, value in changes.items()}
        return row_of(Settings().with_values(values), nodes_max)

    assert row(replication="quorum") == "quorum"
    assert row(replication="quorum", leader_reads="lease") == "quorum proven reads"
    assert row(replication="quorum", leader_reads="lease", reads="any") == "quorum"
    assert row(replication="quorum", failover="manual") == "manual"
    assert row(replication="sync", level="received") == "received"
    assert row(replication="semi-sync") == "semi-sync majority"
    assert row(5, replication="semi-sync") == "semi-sync"
    assert "durable" not in PROMISES["semi-sync"]
    assert "durable" in PROMISES["semi-sync majority"]


def test_only_what_is_promised_to_a_case_counts() -> None:
    """A write lost under async isn't a broken promise, because async doesn't promise durability."""
    entries = (
        Move(0, commands.Partition((("A", "1"), ("B", "C")))),
        Move(0, commands.Write("x", "1")),
    )
    assert replay(Case(1, {"replication": "async"}, entries, 20_000_000), "durable") is None
    assert replay(Case(1, {"replication": "quorum"}, entries, 20_000_000), "durable") is None
    cluster = ClusterUnderTest(Settings(), 1)
    for entry in entries:
        assert cluster.execute(entry.command)
    cluster.advance(20_000_000)
    assert "durable" in cluster.breaches


def test_a_breach_is_shrunk_to_a_scenario_that_shows_it(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """With the vote check off, exploration breaks a promise and writes a scenario that reproduces it."""
    assert main("40", "0", "votes", "quorum", ["vote-check"], str(tmp_path)) == BROKEN
    files = sorted(tmp_path.glob("*.yaml"))
    assert files
    for file in files:
        assert run_file(file, as_json=False) == 0
        assert len(file.read_text("utf-8").splitlines()) <= 60
    capsys.readouterr()


@pytest.mark.parametrize(
    ("seeds", "policy", "off", "says"),
    [
        ("none", "quorum", [], "--seeds"),
        ("0", "quorum", [], "--seeds"),
        ("5", "majority", [], "--policy must be one of"),
        ("5", "quorum", ["brakes"], "--off must be one of"),
        ("9" * 16, "quorum", [], "The highest seed is"),
    ],
)
def test_bad_flags_are_refused_in_a_sentence(
    seeds: str, policy: str, off: list[str], says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    """An invalid flag ends the program with exit status 2 and a message that says what's wrong."""
    assert main(seeds, "0", "votes", policy, off, ".") == BAD_USE
    assert says in capsys.readouterr().err
