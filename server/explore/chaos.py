"""A random run: its settings, traffic and faults all come from one random stream.

Most random schedules are dull, because the faults hit idle nodes. So some moves wait for a critical moment,
such as an acknowledgement, a vote or a new leader (`moves.py`), and others are storms: sequences of faults in
an order that can do harm (`storms.py`).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from random import Random

from server.cluster import Settings
from server.cluster.settings import MILLISECOND, SECOND
from server.explore.fault_sequences import Storms
from server.explore.moves import Target, pick

MANUAL_SHARE = 8
"""One run in this many uses manual failover."""
NODES_MAX = 7
"""The largest size that a cluster can grow to."""


def draw_settings(
    policy: str, random: Random, switched_off: Sequence[str] = ()
) -> dict[str, str | int | bool]:
    """Return random settings for a small cluster under one acknowledge policy, by public name."""
    nodes = pick(random, (3, 3, 3, 4, 5, 5))
    latency_us = pick(random, (20, 100, 300)) * MILLISECOND
    heartbeat_us = pick(random, (500, 1_000)) * MILLISECOND
    shortest_us = heartbeat_us * pick(random, (2, 2, 4)) + latency_us * pick(random, (1, 2, 4))
    spread_us = 2 * latency_us + pick(random, (200, 1_000, 2_000)) * MILLISECOND
    values: dict[str, str | int | bool] = {
        "nodes": nodes,
        "replication": policy,
        "failover": "automatic" if int(random.random() * MANUAL_SHARE) else "manual",
        "level": pick(random, ("flushed", "flushed", "flushed", "applied")),
        "semi-sync-followers": nodes // 2,
        "heartbeat": heartbeat_us,
        "election-timeout-min": shortest_us,
        "election-timeout-max": shortest_us + spread_us,
        "latency": latency_us,
        "client-latency": pick(random, (20, 100, 300)) * MILLISECOND,
        "jitter": pick(random, (0, 10, 10, 60)),
        "flush": pick(random, (0, 10, 50, 400)) * MILLISECOND,
        "apply": pick(random, (0, 20, 20, 200)) * MILLISECOND,
        "batch": pick(random, (1, 1, 2, 16)),
        "retries": pick(random, (0, 0, 1, 3)),
        "operation-timeout": pick(random, (1, 3, 5)) * SECOND,
        **{name: False for name in switched_off},
    }
    if policy in ("async", "semi-sync") and not int(random.random() * 8):
        values["level"] = "received"
    if policy == "semi-sync":
        values["semi-sync-followers"] = 1 + int(random.random() * (nodes - 1))
        values["semi-sync-order"] = pick(random, ("any", "first", "in-sync"))
        values["semi-sync-timeout"] = pick(random, (0, 0, 0, 2)) * SECOND
    for name, choices in _READS_AND_VOTES:
        values[name] = pick(random, choices)
    plain = Settings()
    return {name: value for name, value in values.items() if plain.value(name) != value}


def draw_capacity(random: Random) -> dict[str, str | int | bool]:
    """Return random limits for one run in three, by public name. The lowest ones overload its nodes."""
    if int(random.random() * 3):
        return {}
    values: dict[str, str | int | bool] = {
        "capacity": pick(random, (2, 5, 20, 100)),
        "service": pick(random, ("constant", "exponential")),
        "queue": pick(random, (0, 0, 3)),
    }
    plain = Settings()
    return {name: value for name, value in values.items() if plain.value(name) != value}


_READS_AND_VOTES: tuple[tuple[str, tuple[str | int | bool, ...]], ...] = (
    ("reads", ("leader", "leader", "leader", "any")),
    ("leader-reads", ("plain", "read-index", "lease", "lease")),
    ("session", ("none", "both", "read-your-writes", "monotonic-reads", "bounded-staleness")),
    ("staleness-bound", (1 * SECOND, 4 * SECOND, 10 * SECOND)),
    ("pre-vote", (False, False, True)),
    ("quorum-check", (False, True)),
    ("keep-log", (2, 20, 10_000, 10_000)),
    ("discovery", ("redirects", "redirects", "redirects", "redirects", "names", "proxy")),
    ("name-cache", (1 * SECOND, 5 * SECOND)),
)
"""Other random settings; a value that's listed more often is more likely."""


def disturb(target: Target | None = None, seed: str = "", *, ground: Target | None = None) -> None:
    """Run random operations and faults on an existing cluster. `ground` is the old name of `target`."""
    if (target := target or ground) is None:
        raise TypeError("disturb() needs a target.")
    Chaos(target, Random(seed), len(target.simulation.nodes) + 1).play()


class Chaos(Storms):
    """Plays one random run on a cluster."""

    def __init__(self, trial: Target, random: Random, nodes_max: int) -> None:
        super().__init__(trial, random, nodes_max)
        self._moves: list[Callable[[], None]] = []
        for move, weight in self._weighted():
            self._moves += [move] * weight

    def play(self) -> None:
        """Make random moves until the run's pauses are used up."""
        self._start_load()
        while self.gaps_left > 0:
            if self._lacks_majority() and self._chance(50):
                self._repair()
            else:
                self._pick(self._moves)()
            self._wait()

    def _weighted(self) -> tuple[tuple[Callable[[], None], int], ...]:
        return (
            (self._operate, 26),
            (self._strike, 22),
            (self._fault_in_pairs, 3),
            (self._isolate_leader, 7),
            (self._two_leaders, 7),
            (self._relay, 2),
            (self._shrink, 2),
            (self._repeat_refused, 2),
            (self._read_everywhere, 0 if self.has_proven_reads else 4),
            (self._partition, 3),
            (self._cut_one_way, 5),
            (self._cut_for_good, 1),
            (self._deafen_leader, 2),
            (self._fence, 2),
            (self._cancel, 1),
            (self._change_setting, 4),
            (self._kill, 4),
            (self._crash_briefly, 4),
            (self._pause, 3),
            (self._restart, 9),
            (self._resume, 6),
            (self._heal, 6),
            (self._disturb_links, 4),
            (self._touch_message, 8),
            (self._drop_next, 4),
            (self._switch_over, 3),
            (self._change_node, 3),
            (self._add_node, 3),
            (self._remove_node, 2),
            (self._change_timing, 4),
            (self._promote, 14 if self.is_manual else 4 if self.has_operator else 0),
            (self._rejoin, 4 if self.is_manual or self.has_operator else 0),
            (self._rejoin, 10 if self.settings.protocol == "primary" else 0),
        )
