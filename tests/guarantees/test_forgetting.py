"""Judges that forget almost everything, against judges that remember, on the same random runs."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from random import Random

import pytest

from server.cluster import CommandRefused, Settings, Simulation
from server.cluster.events import Event
from server.cluster.families import FAMILIES
from server.explore.case import play_seed
from server.explore.families import PROFILES
from server.guarantees import Judges, ledger
from server.language import parse
from tests.support import tiers

WINDOW_EVENTS = 30
"""Less than one write takes."""
CLUSTERS = [
    (name, shards)
    for name, family in FAMILIES.items()
    for shards in ((1,) if family.shards_refusal else (1, 3))
]
FAULTS = (
    "kill leader", "restart A", "restart B", "restart C", "pause A", "resume A", "partition A | B C", "heal",
    "promote A", "promote B", "promote C", "set shards 1", "set shards 2", "set shards 4", "add node",
)  # fmt: skip


def counts(judges: Judges) -> tuple[int, ...]:
    return (
        judges.acknowledged, judges.lost_count, judges.stale_reads,
        judges.reads.bounded_staleness.broken_count,
    )  # fmt: skip


def compare(trace: Sequence[Event], examined_max: int | None = None) -> tuple[Judges, Judges]:
    """Check that both count the same after every event and end with the same verdicts. Return them."""
    full, short = Judges(), Judges()
    for event in trace:
        full.observe(event)
        short.observe(event)
        assert counts(short) == counts(full), event.line()
        if event.sequence % 50 == 0:
            short.forget_before(event.sequence - WINDOW_EVENTS, examined_max)
    remembered, forgotten = full.summary(), short.summary()
    # A breach that takes forgotten operations to prove may be missed, but none may be made up.
    if remembered.pop("linearizable") is not None:
        assert short.linearizability.violated.keys() <= full.linearizability.violated.keys()
    assert remembered.items() <= forgotten.items()
    return full, short


@pytest.mark.slow
@tiers.each_seed(range(12), by_day=1)
@pytest.mark.parametrize(("family", "shards"), CLUSTERS)
def test_random_faults_are_counted_the_same(family: str, shards: int, seed: int) -> None:
    """Forgetting changes no count in any family, whatever the explorer does to it."""
    policies = PROFILES[family].policies
    policy = policies[seed // 2 % len(policies)] if seed % 2 else "async"
    compare(play_seed(policy, seed + 4, family=family, shards=shards).trial.simulation.trace)


def promotions_under_load(seed: int) -> list[Event]:
    """Return the trace of a busy run in which any node may be promoted while keys move between shards."""
    chance = Random(seed)
    values: dict[str, str | int | bool] = {
        "protocol": ("votes", "primary")[seed % 2], "failover": "manual", "replication": "async",
        "reads": "any", "shards": 2, "keys": 12, "keep-log": chance.choice([5, 10_000]),
    }  # fmt: skip
    simulation = Simulation(Settings().with_values(values), seed)
    for line in ("load writes 6/s", "load reads 6/s", *chance.choices(FAULTS, k=24)):
        with suppress(CommandRefused):
            simulation.execute(parse(line + _shard(line, chance)))
        simulation.run_until(simulation.now_us + chance.choice([300_000, 2_000_000, 5_000_000]))
    return simulation.trace


def _shard(line: str, chance: Random) -> str:
    return f" for {chance.randrange(2)}" if line.startswith("promote") else ""


@tiers.seeds(by_day=2, at_night=30)
def test_old_writes_are_lost_the_same_across_resharding(
    seeds: range, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Writes that were forgotten long before count as lost, and as back, at the same events."""
    monkeypatch.setattr(ledger, "UNANSWERED_KEPT", 1)
    judged = [compare(promotions_under_load(seed)) for seed in seeds]
    assert any(short.ledger.forgotten_lost_count for _, short in judged)
    assert all(len(short.ledger.lives) < len(full.ledger.lives) for full, short in judged)


@tiers.seeds(by_day=1, at_night=30)
def test_forgetting_a_part_at_a_time_gets_through_everything(seeds: range) -> None:
    """With few operations examined in each call, the counts stay right, and the rest goes in later calls."""
    for seed in seeds:
        trace = promotions_under_load(seed)
        _, short = compare(trace, examined_max=3)
        before = len(short.ledger.lives)
        assert len(short.forget_before(len(trace), 3)) <= 3 < before
        for _ in range(before):
            short.forget_before(len(trace), 3)
        assert len(short.ledger.lives) < before
        assert short.forget_before(len(trace)) == []
