"""A short digest of how a run has turned out, with which a link can tell that it still shows the same run.

Links keep their digests for years, so what goes into one can never change.
"""

from __future__ import annotations

import hashlib
import json

from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.simulator.cluster import Simulation
from server.work import Work

DIGITS = 6
"""Hexadecimal digits in a digest."""
EVENTS_KEPT = 20_000
"""How many events a check remembers. A longer run's digest leaves out lost writes and stale reads, because
in earlier releases their counts depended on when the judges forgot old events."""


def digest_of(run: Run) -> str | None:
    """Return the digest of a run as it is now, or None for real servers.

    It covers who leads, what each node stores, and how many writes were acknowledged and lost and how many
    reads were stale. Wording, timing and the numbers of events and entries can change without changing it."""
    simulation, judges = run.simulation, run.judges
    if not isinstance(simulation, Simulation):
        return None
    shards = [
        {
            "leader": simulation.leadership.leader(shard),
            "stores": {
                replica.machine.name: {key: held[0] for key, held in replica.store.items()}
                for replica in simulation.replicas(shard)
            },
        }
        for shard in range(simulation.router.shard_count)
    ]
    judged = [judges.lost_count, judges.stale_reads] if run.event_count <= EVENTS_KEPT else []
    outcome = [judges.acknowledged, *judged, shards]
    return hashlib.sha256(json.dumps(outcome, sort_keys=True).encode()).hexdigest()[:DIGITS]


def comes_to(scenario: Scenario, end_us: int, digest: str, events_max: int) -> Work[bool | None]:
    """Play a scenario, pausing after every event, and return whether it has this digest at `end_us`.

    Return None if that moment is more than `events_max` events away."""
    run = Run(scenario=scenario, operations_shown=1, is_drawn=False)
    while (next_us := run.next_at_us()) is not None and next_us <= end_us:
        # A run can be shared between any two events of its last instant.
        if next_us == end_us and digest_of(run) == digest:
            return True
        if run.event_count > events_max:
            return None
        run.step()
        run.take_steps()
        run.keep_newest(EVENTS_KEPT)
        yield
    return digest_of(run) == digest
