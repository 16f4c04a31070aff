"""Plays scripts and random faults on a cluster with several shards."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from random import Random

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster import CommandRefused
from tests.support.runs import come_true

QUICK = "latency: 1ms, client-latency: 1ms, flush: 1ms, apply: 0ms, outstanding: none"


def played(settings: str, *lines: str, seed: int = 1) -> Run:
    """Play a script, and check its expectations."""
    script = "".join(f"\n  - '{line}'" for line in lines or ["wait 0s"])
    return come_true(read_scenario(f"title: t\nseed: {seed}\nsettings: {{{settings}}}\nscript:{script}", "t"))


def random_line(stream: Random, run: Run, more: Sequence[str] = ()) -> str:
    node, other = stream.sample(list(run.state["nodes"]), 2)
    key, shard = stream.choice(["x", "y", "z", "k4"]), stream.randrange(4)
    return stream.choice([
        f"kill {node}", f"pause {node}", *[f"restart {node}", f"resume {node}"] * 3, f"cut {node} {other}",
        f"partition {node}", "heal", "heal", "loss clients 20%", f"latency {node} {other} 2s",
        *[f"set shards {shard + 1}"] * 4, f"set sharding {stream.choice(['hash', 'consistent', 'range'])}",
        f"move shard {shard} to {node}", "rebalance", f"delete {key}", f"cas {key} none c{run.now_us}",
        f"remove {node}", f"add {run.state['next_node']}", *more,
    ])  # fmt: skip


def through_faults(
    seed: int, replication: str = "quorum", more: Sequence[str] = (), first: Sequence[str] = ()
) -> Run:
    """Reshard under load and random faults, then repair everything and let the cluster settle."""
    stream = Random(seed)
    run = played(
        f"nodes: 4, shards: 2, replication-factor: {stream.choice(['all', 3, 3, 2, 1])}, keys: 6, "
        "retries: 2, "
        f"replication: {replication}, leader-reads: read-index, session: both, latency: 100ms, pre-vote: on",
        "load writes 2/s", "load reads 2/s by 2", *first, seed=seed,
    )  # fmt: skip
    for _ in range(40):
        with suppress(CommandRefused):
            run.command(random_line(stream, run, more))
        run.advance(run.now_us + stream.randrange(2_000_000))
    for line in (
        "heal",
        "load stop",
        *(f"{verb} {node}" for node in "ABCDEFGHI" for verb in ("restart", "resume")),
    ):
        with suppress(CommandRefused):
            run.command(line)
    run.advance(run.now_us + 40_000_000)
    for key in ("x", "y", "z", "k4", "k5", "k6"):
        run.command(f"read {key}")
    run.advance(run.now_us + 10_000_000)
    return run
