"""Judges that forget almost everything, against judges that remember, on the same random runs."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from random import Random

import pytest

from server.observers.guarantees import Judges, ledger
from server.observers.guarantees.findings import PARTLY_CHECKED
from server.observers.language import parse
from server.runs.explore.case import play_seed
from server.runs.explore.families import PROFILES
from server.simulator.cluster import CommandRefused, Settings, Simulation
from server.simulator.cluster.events import Event
from server.simulator.cluster.families import FAMILIES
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
    compare(play_seed(policy, seed + 4, family=family, shards=shards).cluster.simulation.trace)


def trace_of(*lines: str, **values: str) -> list[Event]:
    """Return the trace of a run with a second between its commands."""
    simulation = Simulation(Settings().with_values(values), 1)
    for line in lines:
        simulation.execute(parse(line))
        simulation.run_until(simulation.now_us + 1_000_000)
    return simulation.trace


def after_a_lost_write(*lines: str) -> tuple[Judges, Judges]:
    """Compare the judges on a run in which x=7 is the last write to survive a failover."""
    before = [f"write x {number}" for number in range(8)]
    before += ["cut A B", "cut A C", "write x lost", "kill A", "promote B", "read y"]
    before += ["heal"] * 8  # Time for the client to find the new leader.
    return compare(trace_of(*before, *lines, replication="async", failover="manual"))


def test_a_forgotten_write_is_not_said_to_be_never_written() -> None:
    _, short = after_a_lost_write("read x")
    assert short.verdicts()["linearizable"].says == (
        "Not linearizable: x was read as 7, although a later write had finished before that read began."
    )


def test_a_long_run_claims_no_more_than_was_checked() -> None:
    """A lost write takes away the log's proof, and the search that follows doesn't see old operations."""
    full, short = after_a_lost_write("write x new", "read x")
    for name in ("linearizable", "read_your_writes"):
        assert (short.verdicts()[name].held, short.verdicts()[name].says) == (True, PARTLY_CHECKED)
    assert full.verdicts()["linearizable"].says == "One order of all operations explains every answer."
    assert all(each.says != PARTLY_CHECKED for each in full.verdicts().values())


def test_the_order_of_the_log_proves_a_run_of_any_length() -> None:
    full, short = compare(trace_of(*(f"write x {number}" for number in range(8)), "read x"))
    assert len(short.ledger.lives) < len(full.ledger.lives)
    assert short.verdicts()["linearizable"] == full.verdicts()["linearizable"]
    assert short.verdicts()["monotonic_writes"].says == PARTLY_CHECKED


def test_an_old_empty_entry_is_not_taken_for_a_lost_commit() -> None:
    """A former leader commits its term's first entry long after it was replaced."""
    compare(play_seed(PROFILES["primary"].policies[1], 7, family="primary").cluster.simulation.trace)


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
