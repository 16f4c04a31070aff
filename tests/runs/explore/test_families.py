"""Every family keeps its promises under random faults, with one shard or several."""

from __future__ import annotations

import io
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from server.__main__ import main as command_line
from server.observers.language import parse, print_command
from server.runs.explore import (
    Case,
    Played,
    is_reproduced,
    main,
    play_seed,
    replay,
    row_of,
    shrink,
    write_counterexample,
)
from server.runs.explore.cluster_under_test import ClusterUnderTest
from server.runs.explore.families import PROFILES, PROMISES
from server.runs.explore.report import ALL_HELD, BAD_USE, BROKEN
from server.simulator.cluster import Settings, commands, events
from server.simulator.cluster.families import FAMILIES
from server.simulator.cluster.protocols.primary.binlog.messages import RowChange
from server.simulator.cluster.protocols.primary.binlog.relay import RelayFollower
from server.simulator.cluster.protocols.primary.binlog.source import BinlogSource
from server.simulator.cluster.shards.placement import Placement
from server.simulator.cluster.shards.resharding import KeyMove, Router
from tests.support import tiers

pytestmark = pytest.mark.slow

CLUSTERS = [(name, 1) for name in FAMILIES if name != "votes"]
CLUSTERS += [(name, 3) for name, family in FAMILIES.items() if not family.shards_refusal]
CAREFUL = {"protocol": "primary", "failover": "manual", "transaction-ids": "sets", "replication": "semi-sync"}


def play(family: str, shards: int, seed: int) -> Played:
    """Play a seed under one of the family's policies."""
    policies = PROFILES[family].policies
    return play_seed(policies[seed % len(policies)], seed, family=family, shards=shards)


@pytest.mark.parametrize(("family", "shards"), CLUSTERS)
@tiers.seeds(by_day=4, at_night=120)
def test_every_family_keeps_what_it_promises(family: str, shards: int, seeds: range) -> None:
    for seed in seeds:
        played = play(family, shards, seed)
        assert [(breach.promise, breach.says) for breach in played.broken] == [], f"seed {seed}"
        for _, command in played.cluster.entries:  # A scenario file must be able to say it.
            assert parse(print_command(command)) == command
        settings = played.cluster.first_settings
        assert (settings.family.name, settings.shards) == (family, shards)


@pytest.mark.parametrize(
    ("family", "shards", "kinds"),
    [
        ("binlog", 1, {events.ErrantWritten, events.RelayLogAwaited, events.ReplicationStopped}),
        ("votes", 3, {events.KeysMoved, events.ReplicaAdded, events.ReplicaRemoved}),
    ],
)
def test_the_faults_reach_what_is_special(family: str, shards: int, kinds: set[type]) -> None:
    missing = set(kinds)
    for seed in range(30):
        if missing:
            missing -= set(map(type, play(family, shards, seed).cluster.simulation.trace))
    assert not missing


def test_the_protocol_primary_takes_turns_with_streaming() -> None:
    for seed, family in enumerate(("primary", "streaming")):
        assert play_seed("async", seed, (), "primary").case == play_seed("async", seed, family=family).case


@pytest.mark.parametrize(
    ("changes", "row"),
    [
        ({}, "lossless"),
        ({"replication": "async"}, "one source"),
        ({"semi-sync-timeout": 10_000_000}, "one source"),
        ({"keep-unapplied": False}, "one source"),
        ({"retries": 1}, "one source"),
        ({"standby-writes": "accept"}, "errant"),
        ({"recover-as": "follower"}, "manual"),
    ],
)
def test_semi_sync_is_lossless_only_with_care(changes: dict[str, Any], row: str) -> None:
    settings = Settings().with_values(CAREFUL | changes)
    assert (row_of(settings, 3), row_of(settings, 3, has_promotion=True)) == (row, "manual")


def test_the_seed_alone_decides_how_a_source_is_lost() -> None:
    """The shrinker drops commands, and that mustn't give the run another ending."""

    def writes_first(seed: int, command_count: int) -> bool:
        cluster = ClusterUnderTest(Settings().with_values(CAREFUL), seed)
        for _ in range(command_count):
            assert cluster.execute(commands.Read("x"))
        cluster.settle()
        return any(each.command == commands.Write("x", "last") for each in cluster.entries)

    endings = {(writes_first(seed, 0), writes_first(seed, 1)) for seed in range(4)}
    assert endings == {(False, False), (True, True)}


def test_rows_with_one_name_are_one_row() -> None:
    """A family that names its row like another's would change what that one promises."""
    assert all(PROMISES[row.name] == row.promises for each in PROFILES.values() for row in each.rows)


RULES: dict[str, tuple[str, int, type, str, Callable[..., Any], str]] = {
    "semi-sync waits for a replica": (
        "binlog", 15, BinlogSource, "reached_index",
        lambda source, replication: source.replica.log.flushed_index, "survives_failover",
    ),
    "a new source applies its relay log": (
        "binlog", 15, RelayFollower, "lead_when_drained",
        lambda follower, term, how: follower.replica.open_for_writes(term, how), "survives_failover",
    ),
    "a delete that found no row changes none": (
        "binlog", 12, RowChange, "conflict",
        lambda change, has_row: "missing row" if change.kind == "delete" and not has_row else None,
        "copies_agree",
    ),
    "a key takes no writes while it moves": (
        "votes", 2, Placement, "takes_writes", Placement.takes_reads, "writes_linearizable",
    ),
    "each step of a move is committed first": (
        "votes", 0, KeyMove, "is_done", KeyMove.has_begun, "writes_linearizable",
    ),
    "the old shard deletes a key that has moved": (
        "votes", 2, Router, "_evict",
        lambda router, move, message: router.moves.pop((move.source, move.target)), "keys_in_place",
    ),
}  # fmt: skip
"""For each rule: a family, the seed to begin with, the method and its broken version, and the promise."""


def broken_without(rule: str, monkeypatch: pytest.MonkeyPatch) -> tuple[Case, str]:
    """Break a rule. Return the first run that breaks its promise, and that promise."""
    family, first, owner, method, broken, promise = RULES[rule]
    policy, shards = ("semi-sync", 1) if family == "binlog" else ("quorum", 3)
    monkeypatch.setattr(owner, method, broken)
    for seed in range(first, first + 60):
        played = play_seed(policy, seed, family=family, shards=shards)
        if promise in {breach.promise for breach in played.broken}:
            return played.case, promise
    pytest.fail(f"60 runs, and {promise} never broke.")


@pytest.mark.parametrize("rule", RULES)
def test_a_broken_rule_is_found_again_in_a_replay(rule: str, monkeypatch: pytest.MonkeyPatch) -> None:
    case, promise = broken_without(rule, monkeypatch)
    assert replay(case.to_break(promise), promise) is not None


@pytest.mark.night
@pytest.mark.parametrize("rule", RULES)
def test_a_broken_rule_is_shrunk_to_a_scenario_that_shows_it(
    rule: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    case, promise = broken_without(rule, monkeypatch)
    small = shrink(case, promise, tries_max=100)
    assert small is not None
    assert len(small.entries) < len(case.entries)
    assert is_reproduced(write_counterexample(small))


def test_all_leaves_out_the_families_that_the_flags_do_not_fit(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    flags = ["--family", "all", "--shards", "2", "--policy", "quorum", "--seeds", "1", "--out", str(tmp_path)]
    assert command_line(["explore", *flags]) == ALL_HELD
    titles = [line.partition(":")[0] for line in capsys.readouterr().out.splitlines() if line[0] != " "]
    assert titles == [f"{name}, 2 shards, quorum" for name, shards in CLUSTERS if shards > 1]


def test_a_file_is_named_after_its_family_and_shards(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(*RULES["the old shard deletes a key that has moved"][2:5])
    assert main("1", "2", policy="quorum", out=str(tmp_path), to=io.StringIO(), shards="3") == BROKEN
    assert (tmp_path / "votes-3-shards-quorum-keys-in-place-seed-2.yaml").exists()


@pytest.mark.parametrize(
    ("given", "says"),
    [
        ({"family": "mysql"}, "--family must be one of votes, primary,"),
        ({"family": "binlog", "shards": "2"}, "binlog can't have shards"),
        ({"family": "binlog", "policy": "quorum"}, "only has async and semi-sync"),
        ({"family": "binlog", "off": ["majority"]}, "binlog has no switch majority"),
        ({"protocol": "fetch", "off": ["majority"]}, "fetch has no switch majority"),
        ({"shards": "0"}, "--shards must be a whole number"),
        ({"shards": "1000"}, "--shards must be at most"),
    ],
)
def test_flags_that_do_not_fit_are_refused(
    given: dict[str, Any], says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main("1", "0", **given) == BAD_USE
    assert says in capsys.readouterr().err
