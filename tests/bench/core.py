"""Parts `core`, `flat` and `memory`: the time and memory that a cluster event takes.

`core` and `memory` compare the simulator and its trace with `peer.py`. `flat` compares a large cluster or a
long run with a small or young one.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from statistics import mean
from typing import TYPE_CHECKING

from server import paths
from server.runs.run.run import Run
from server.simulator.cluster import Settings, Simulation, commands
from server.simulator.cluster.settings import SECOND
from server.simulator.systems import SYSTEMS

from .measure import CLOSE_ROUNDS, megabytes_kept, seconds_of, take_turns
from .report import Row

if TYPE_CHECKING:
    from .peer import Cluster

SEED = 1
RUN_US = 240 * SECOND
WRITE_INTERVAL_US = SECOND // 20
"""Each of the two clients requests 20 writes a second, but can have only ten outstanding."""
SIMPY_MISSING = f"SimPy is not installed. To get it, run: {paths.install_line('bench')}"

CORE = "core: 3 nodes, quorum, writes, trace on"
CORE_RATIO = 1.5
FLAT_RATIO = 1.3
FLAT_EVENTS = 60_000
OTHER_FAMILIES = ("raft", "postgresql", "mysql", "kafka")
MINUTE_US = 60 * SECOND
HISTORY_INTERVAL_US = SECOND // 2
"""Each of the two clients writes twice a second, for an hour."""
MEMORY_EVENTS = 10_000


def loaded(nodes: int = 3, write_interval_us: int = WRITE_INTERVAL_US, **more: int) -> Simulation:
    """Return a quorum cluster at time 0 with a write load on every client."""
    simulation = Simulation(Settings(nodes=nodes, replication="quorum", **more), SEED)
    for client in simulation.clients:
        simulation.execute(commands.StartLoad("write", write_interval_us, client))
    return simulation


def committed_count(simulation: Simulation) -> int:
    """Return the number of writes that the leader knows are on a majority of disks."""
    return simulation.nodes["A"].replicas[0].commit_index


# --- core ----------------------------------------------------------------------------------------


def core() -> list[Row]:
    """Measure the cost of an event under write load, compared with the same protocol on SimPy."""
    probe = loaded()
    queue_events = 0
    while (next_us := probe.next_at_us()) is not None and next_us <= RUN_US:
        probe.step()
        queue_events += 1
    events, writes = len(probe.trace), committed_count(probe)

    def ours() -> float:
        simulation = loaded()
        return seconds_of(lambda: simulation.run_until(RUN_US))

    peer = simpy_seconds()
    if peer is None:
        (seconds,) = take_turns(ours)
        return [Row(CORE, f"{seconds / events * 1e6:.2f} µs an event", SIMPY_MISSING)]
    seconds, peer_seconds = take_turns(ours, peer, rounds=CLOSE_ROUNDS)
    ratio = peer_seconds / seconds
    return [
        Row(
            CORE,
            f"{seconds / events * 1e6:.2f} µs an event",
            f"{peer_seconds / events * 1e6:.2f} µs, SimPy",
            1 / ratio,
            f"≤ {1 / CORE_RATIO:.2f}×",
            ratio >= CORE_RATIO,
        ),
        Row(
            "core: time per committed write",
            f"{seconds / writes * 1e6:,.0f} µs",
            f"{peer_seconds / writes * 1e6:,.0f} µs, SimPy",
            1 / ratio,
        ),
        Row("core: queue events (timers, arrivals)", f"{queue_events / seconds:,.0f}/s"),
    ]


def simpy_seconds() -> Callable[[], float] | None:
    """Return a function that times the SimPy version once, or `None` if SimPy is missing."""
    try:
        from .peer import Cluster
    except ImportError:
        return None

    def peer() -> float:
        cluster = Cluster(Settings(replication="quorum"), SEED, WRITE_INTERVAL_US)
        return seconds_of(lambda: cluster.run_until(RUN_US))

    return peer


# --- flat ----------------------------------------------------------------------------------------


def flat() -> list[Row]:
    """Compare the cost per event in larger clusters and after longer runs."""
    return [*_by_nodes(), _by_shards(), _by_family(), *_by_history(), *_watched()]


def _by_nodes() -> list[Row]:
    three, five, nine = take_turns(
        lambda: _cost_us(loaded(3)), lambda: _cost_us(loaded(5)), lambda: _cost_us(loaded(9))
    )
    return [
        _cost_row("flat: cost per event, 5 nodes", five, three, "3 nodes"),
        _cost_row("flat: cost per event, 9 nodes", nine, three, "3 nodes"),
    ]


def _by_shards() -> Row:
    one, twelve = take_turns(
        lambda: _cost_us(loaded(keys=1000)), lambda: _cost_us(loaded(keys=1000, shards=12))
    )
    return _cost_row("flat: cost per event, 12 shards", twelve, one, "1 shard")


def _by_family() -> Row:
    """Compare Redis with the mean of the other presets, each with its defaults and the same load."""

    def cost_us(name: str) -> float:
        simulation = Simulation(SYSTEMS[name].defaults, SEED)
        for client in simulation.clients:
            simulation.execute(commands.StartLoad("write", WRITE_INTERVAL_US, client))
        return _cost_us(simulation)

    redis, *others = take_turns(*(partial(cost_us, name) for name in ("redis", *OTHER_FAMILIES)))
    return _cost_row("flat: cost per event, Redis", redis, mean(others), "other families")


def _cost_us(simulation: Simulation) -> float:
    """Return µs per event, over a fixed number of events so that garbage collection costs the same."""

    def play() -> None:
        while len(simulation.trace) < FLAT_EVENTS:
            simulation.step()

    return seconds_of(play) / FLAT_EVENTS * 1e6


def _by_history() -> list[Row]:
    minutes, hour = take_turns(_minutes_cost_us, _hour_cost_us, rounds=3)
    old = loaded(write_interval_us=HISTORY_INTERVAL_US)
    old.run_until(60 * MINUTE_US)
    after_minute, after_hour = take_turns(lambda: _next_cost_us(_minute_old()), lambda: _next_cost_us(old))
    return [
        _flat_row("flat: cost per event, runs of 1 h", hour, minutes, "runs of 1 min"),
        _flat_row("flat: cost per event, after 1 h", after_hour, after_minute, "after 1 min"),
    ]


def _minutes_cost_us() -> float:
    seconds, events = 0.0, 0
    for _ in range(10):
        run = loaded(write_interval_us=HISTORY_INTERVAL_US)
        seconds += seconds_of(lambda run=run: run.run_until(MINUTE_US))  # type: ignore[misc]
        events += len(run.trace)
    return seconds / events * 1e6


def _hour_cost_us() -> float:
    run = loaded(write_interval_us=HISTORY_INTERVAL_US)
    return seconds_of(lambda: run.run_until(60 * MINUTE_US)) / len(run.trace) * 1e6


def _minute_old() -> Simulation:
    run = loaded(write_interval_us=HISTORY_INTERVAL_US)
    run.run_until(MINUTE_US)
    return run


def _next_cost_us(run: Simulation) -> float:
    """Return µs per event over the next five minutes of simulated time."""
    before, until_us = len(run.trace), run.now_us + 5 * MINUTE_US
    return seconds_of(lambda: run.run_until(until_us)) / (len(run.trace) - before) * 1e6


def _watched() -> list[Row]:
    """Compare the cost per event early and late in a full run, with its picture, judges and narrator."""
    old = _loaded_run()
    old.advance(15 * MINUTE_US)
    young, later = take_turns(lambda: _next_run_cost_us(_young_run()), lambda: _next_run_cost_us(old))
    return [_flat_row("flat: with picture and judges, after 15 min", later, young, "after 1 min")]


def _loaded_run() -> Run:
    run = Run(SEED, {"replication": "quorum"})
    for client in run.simulation.clients:
        run.execute(commands.StartLoad("write", HISTORY_INTERVAL_US, client))
    return run


def _young_run() -> Run:
    run = _loaded_run()
    run.advance(MINUTE_US)
    return run


def _next_run_cost_us(run: Run) -> float:
    """Return µs per event over the next minute of simulated time."""
    run.take_steps()
    before, until_us = run.event_count, run.now_us + MINUTE_US
    return seconds_of(lambda: run.advance(until_us)) / (run.event_count - before) * 1e6


def _cost_row(what: str, cost_us: float, peer_us: float, peer: str) -> Row:
    return Row(what, f"{cost_us:.2f} µs", f"{peer_us:.2f} µs, {peer}", cost_us / peer_us)


def _flat_row(what: str, cost_us: float, peer_us: float, peer: str) -> Row:
    ratio = cost_us / peer_us
    return Row(
        what, f"{cost_us:.2f} µs", f"{peer_us:.2f} µs, {peer}", ratio, f"≤ {FLAT_RATIO}×", ratio <= FLAT_RATIO
    )


# --- memory --------------------------------------------------------------------------------------


def memory() -> list[Row]:
    """Measure the memory that 10,000 events use: the trace, and the logs and stores behind it."""
    megabytes = _megabytes_of_trace()
    try:
        from .peer import Cluster
    except ImportError:
        peer_megabytes = None
    else:
        peer_megabytes = _megabytes_of_peer(Cluster(Settings(replication="quorum"), SEED, WRITE_INTERVAL_US))
    return [
        Row(
            f"memory: {MEMORY_EVENTS:,} events",
            f"{megabytes:.2f} MB",
            SIMPY_MISSING if peer_megabytes is None else f"{peer_megabytes:.2f} MB, SimPy",
            None if peer_megabytes is None else megabytes / peer_megabytes,
        )
    ]


def _megabytes_of_trace() -> float:
    simulation = loaded()

    def play() -> None:
        until = len(simulation.trace) + MEMORY_EVENTS
        while len(simulation.trace) < until:
            simulation.step()

    return megabytes_kept(play)


def _megabytes_of_peer(cluster: Cluster) -> float:
    def play() -> None:
        until = len(cluster.trace) + MEMORY_EVENTS
        while len(cluster.trace) < until:
            cluster.env.step()

    return megabytes_kept(play)
