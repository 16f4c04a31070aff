"""How long *Why?* takes for a run of five minutes and 20 commands."""

from __future__ import annotations

from functools import partial

from server import Cluster

from .measure import seconds_of, take_turns
from .report import Row

RATIO_MAX = 3
SYSTEMS = {"the textbook": "textbook", "Kafka": "kafka", "Redis": "redis", "etcd": "raft"}
EARLIER = (
    "write x 1", "cut B C", "read x from B", "heal", "kill C", "write x 2", "restart C", "latency B C 50ms",
    "write y 1", "pause B", "resume B", "read y", "cut client 2 A", "write x 3", "heal", "read x from C",
    "write y 2", "cut client 2 B", "write x 4",
)  # fmt: skip
SCRIPT = [*(line for each in EARLIER for line in (each, "wait 13s")), "kill leader", "wait 53s"]


def play(system: str) -> Cluster:
    """Return a cluster whose leader was killed after many other faults."""
    return Cluster(system).do(SCRIPT)


def why() -> list[Row]:
    """Measure the answer about the last failover, beside playing the run once."""
    rows = []
    for title, system in SYSTEMS.items():
        cluster = play(system)
        assert cluster.why().causes == ["kill leader"]
        sides = partial(seconds_of, cluster.why), partial(seconds_of, partial(play, system))
        ours, once = take_turns(*sides, rounds=3)
        what, target = f"why: 5 min and 20 commands in {title}", f"≤ {RATIO_MAX}×"
        rows.append(
            Row(
                what,
                f"{ours:.2f} s",
                f"{once:.2f} s, playing it once",
                ours / once,
                target,
                ours <= RATIO_MAX * once,
            )
        )
    return rows
