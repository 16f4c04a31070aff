"""One run of the explorer: drawn from a seed, or replayed from a list of commands."""

from __future__ import annotations

import traceback
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

from server.runs.explore.cluster_under_test import ClusterUnderTest, Move
from server.runs.explore.families import PROFILES, profile_of, promises_of, row_of
from server.runs.explore.moves import Target
from server.runs.explore.promises import Breach
from server.runs.explore.random_settings import NODES_MAX, draw_capacity, draw_settings, draw_shards
from server.simulator.cluster import CommandRefused, Settings, commands

TAKING_TURNS = {"primary": ("primary", "streaming")}
"""The families that the seeds of one `protocol` take turns in, if it's more than the one with its name."""
SETTLED = tuple(dict.fromkeys(key for each in PROFILES.values() for key in each.recovery.promises))
"""Promises about the cluster after all faults have ended."""
HISTORIES = ("linearizable", "writes_linearizable")
"""Promises that are checked by a search after the run."""


@dataclass(frozen=True, slots=True)
class Case:
    """Everything needed to replay a run that breaks a promise."""

    seed: int
    settings: dict[str, str | int | bool]
    """Stored values by public name, where they differ from the defaults."""
    entries: tuple[Move, ...]
    """The commands, without `last_entries`."""
    end_us: int
    """When the run ends or the promise breaks."""
    breach: Breach | None = None
    last_entries: tuple[Move, ...] = ()
    """The commands that settled the cluster, for a promise about a settled cluster."""

    @property
    def nodes_max(self) -> int:
        """The most nodes that this run can have."""
        added = sum(isinstance(entry.command, commands.AddNode) for entry in self.entries)
        return int(self.settings.get("nodes", Settings().nodes)) + added

    def to_break(self, promise: str) -> Case:
        """Return the case in the form needed for one promise. Unless the promise is about a settled cluster,
        the commands that settle it are treated like all others."""
        if promise in SETTLED:
            return self
        return replace(self, entries=(*self.entries, *self.last_entries), last_entries=())

    @property
    def has_promotion(self) -> bool:
        """True if an operator promotes a leader, which can lose writes."""
        return _has_promotion(self.entries)

    def promises(self) -> dict[str, str]:
        """Return the promises that apply to this run. Raises `CommandRefused` if the settings conflict."""
        return promises_of(Settings().with_values(self.settings), self.nodes_max, self.has_promotion)


@dataclass(slots=True)
class Played:
    """The result of one seed."""

    row: str
    """The row in `PROMISES`."""
    case: Case
    cluster: ClusterUnderTest
    broken: list[Breach]
    """Promises of this run that broke."""


def play_seed(
    policy: str,
    seed: int,
    switched_off: Sequence[str] = (),
    protocol: str = "votes",
    *,
    family: str | None = None,
    shards: int = 1,
) -> Played:
    """Draw a run from a seed, play it, let the cluster settle, and judge it. A `family` overrides the
    protocol."""
    families = (family,) if family else families_of(protocol)
    profile = PROFILES[families[seed % len(families)]]
    random = Random(f"{seed}/explore/{policy}")
    values = draw_settings(policy, random, switched_off)
    values |= draw_capacity(Random(f"{seed}/capacity/{policy}"))
    if shards > 1:
        values |= draw_shards(shards, policy, Random(f"{seed}/shards/{policy}"), values)
    values = profile.draw(policy, random, values)
    settings = Settings().with_values(values)
    nodes_max = min(NODES_MAX, settings.nodes + max(0, int(random.random() * 4) - 1))
    cluster = ClusterUnderTest(settings, seed)
    entry_count = 0
    try:
        profile.faults(cluster, random, nodes_max, shards > 1).play()
        entry_count = len(cluster.entries)
        cluster.settle()
        cluster.judge_histories(promises_of(settings, nodes_max, _has_promotion(cluster.entries)))
    except Exception as problem:  # Any exception is a bug in the program, and worth reporting.
        entry_count = entry_count or len(cluster.entries)
        cluster.break_with(_failure(problem, cluster))
    entries = tuple(cluster.entries)
    case = Case(seed, values, entries[:entry_count], cluster.now_us, None, entries[entry_count:])
    promises = promises_of(settings, nodes_max, case.has_promotion)
    broken = [cluster.breaches[key] for key in promises if key in cluster.breaches]
    return Played(row_of(settings, nodes_max, case.has_promotion), case, cluster, broken)


def families_of(protocol: str) -> tuple[str, ...]:
    """Return the families that are explored for a protocol."""
    return TAKING_TURNS.get(protocol, (protocol,))


def disturb(target: Target, seed: str = "") -> None:
    """Run random operations and faults on an existing cluster."""
    simulation = target.simulation
    profile_of(simulation.settings).faults(target, Random(seed), len(simulation.nodes) + 1).play()


def replay(case: Case, promise: str) -> Case | None:
    """Replay the commands of a case. Return the case with the commands that were accepted and the breach of
    this promise, or `None` if the promise held or doesn't apply to these settings."""
    try:
        if promise not in case.promises():
            return None
        cluster = ClusterUnderTest(Settings().with_values(case.settings), case.seed)
    except CommandRefused:
        return None
    entry_count = 0
    try:
        for entry in case.entries:
            cluster.advance(entry.at_us)
            if promise in cluster.breaches and promise not in SETTLED:
                break
            cluster.execute(entry.command)
        entry_count = len(cluster.entries)
        if promise in SETTLED:
            cluster.settle()
        else:
            cluster.advance(max(case.end_us, cluster.now_us))
        if promise in HISTORIES:
            cluster.judge_histories((promise,))
    except Exception as problem:
        entry_count = entry_count or len(cluster.entries)
        cluster.break_with(_failure(problem, cluster))
    breach = cluster.breaches.get(promise)
    if breach is None:
        return None
    return replace(
        case,
        entries=tuple(cluster.entries[:entry_count]),
        end_us=breach.at_us,
        breach=breach,
        last_entries=tuple(cluster.entries[entry_count:]) if promise in SETTLED else (),
    )


def _has_promotion(entries: Sequence[Move]) -> bool:
    return any(isinstance(entry.command, commands.Promote) for entry in entries)


def _failure(problem: Exception, cluster: ClusterUnderTest) -> Breach:
    where = traceback.extract_tb(problem.__traceback__)[-1]
    says = f"{type(problem).__name__}: {problem} ({Path(where.filename).name}, line {where.lineno})."
    return Breach("runs_on", cluster.now_us, says)
