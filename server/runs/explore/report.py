"""The `explore` command: plays the requested seeds and reports the results."""

from __future__ import annotations

import json
import re
import sys
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from time import perf_counter
from typing import Any, TextIO

from server import paths
from server.runs.explore.case import Case, Played, play_seed
from server.runs.explore.counterexample import is_reproduced, write_counterexample
from server.runs.explore.families import PROFILES, PROMISES, ROWS, SENTENCES
from server.runs.explore.promises import POLICIES
from server.runs.explore.shrink import shrink
from server.runs.run.scenario_reader import SEED_MAX
from server.simulator.cluster import CommandRefused
from server.simulator.cluster.families import FAMILIES, PROTOCOLS
from server.simulator.cluster.phrases import counted, plural
from server.simulator.cluster.settings import LIMITS, SAFETY_SWITCHES
from server.simulator.files.saving import save_text

ALL_HELD, BROKEN, BAD_USE = 0, 1, 2
"""Exit statuses: every promise held; a promise broke; the arguments aren't valid."""
SEEDS_NAMED = 8
"""Number of seeds listed on a line, before "and 5 more"."""
PROGRESS_SECONDS = 20
"""Seconds between progress messages."""


@dataclass(frozen=True, slots=True)
class Arguments:
    """The validated arguments."""

    protocol: str
    policies: tuple[str, ...]
    first: int
    count: int
    switched_off: tuple[str, ...]
    out: Path
    family: str | None = None
    """If set, it's explored instead of the protocol."""
    shards: int = 1

    def title(self, policy: str) -> str:
        """Return the name of the runs under one policy: `quorum`, or `fetch, 3 shards, quorum`."""
        shards = counted(self.shards, "shard") if self.shards > 1 else None
        return ", ".join(filter(None, (self.family, shards, policy)))


@dataclass(slots=True)
class RowTally:
    """The results of the runs in one row of `PROMISES`."""

    runs: int = 0
    acknowledged: int = 0
    lost: int = 0
    losing: list[int] = field(default_factory=list)
    """Seeds whose runs lost acknowledged writes, promised or not."""
    unordered: list[int] = field(default_factory=list)
    """Seeds whose histories aren't linearizable."""


@dataclass(slots=True)
class Tally:
    """The results under one policy."""

    policy: str
    rows: dict[str, RowTally] = field(default_factory=dict)
    broken: dict[str, list[tuple[int, str]]] = field(default_factory=dict)
    """The seeds that broke each promise, with their rows in `PROMISES`."""
    examples: dict[str, tuple[Case, str]] = field(default_factory=dict)
    """The first run that broke each promise, with the judge's sentence."""
    counts: Counter[str] = field(default_factory=Counter)
    seconds: float = 0.0

    def add(self, played: Played) -> None:
        """Add the result of one seed."""
        cluster, seed = played.cluster, played.case.seed
        row = self.rows.setdefault(played.row, RowTally())
        row.runs += 1
        row.acknowledged += cluster.judges.acknowledged
        if "durable" in cluster.breaches:
            row.losing.append(seed)
            row.lost += max(1, len(cluster.judges.lost))
        if "linearizable" in cluster.breaches:
            row.unordered.append(seed)
        self.counts["seeds"] += 1
        self.counts["events"] += len(cluster.simulation.trace)
        self.counts["committed"] += cluster.committed_count()
        self.counts["elections"] += cluster.election_count()
        for breach in played.broken:
            self.broken.setdefault(breach.promise, []).append((seed, played.row))
            self.examples.setdefault(breach.promise, (played.case, breach.says))


def main(
    seeds: str,
    first: str,
    protocol: str = "votes",
    policy: str = "all",
    off: Sequence[str] = (),
    out: str = ".",
    to: TextIO | None = None,
    *,
    system: str = "textbook",
    family: str | None = None,
    shards: str = "1",
    as_json: bool = False,
) -> int:
    """Explore, report, and return the exit status."""
    to = to or sys.stdout
    try:
        if system != "textbook":
            raise CommandRefused(f"Only the textbook system can be explored, not {system!r}.")
        plan = read_plan(seeds, first, protocol, policy, off, out)
        plans = _for_families(plan, family, _number("--shards", shards, 1))
    except CommandRefused as problem:
        print(problem, file=sys.stderr)
        return BAD_USE
    is_broken, documents = False, []
    for plan in plans:
        for name in plan.policies:
            tally = explore(plan, name)
            is_broken = is_broken or bool(tally.broken)
            if as_json:
                documents.append(_document(tally, plan))
                continue
            _report(tally, plan, to)
            for promise in tally.broken:
                print(_tell_breach(tally, promise, plan), file=to, flush=True)
    if as_json:
        print(json.dumps({"held": not is_broken, "results": documents}, indent=1), file=to)
    return BROKEN if is_broken else ALL_HELD


def read_plan(seeds: str, first: str, protocol: str, policy: str, off: Sequence[str], out: str) -> Arguments:
    """Validate the arguments. Raises `CommandRefused`."""
    count, start = _number("--seeds", seeds, 1), _number("--from", first, 0)
    if start + count - 1 > SEED_MAX:
        raise CommandRefused(f"The highest seed is {SEED_MAX}: choose a lower --from or fewer --seeds.")
    if protocol not in PROTOCOLS:
        raise CommandRefused(f"--protocol must be one of {', '.join(PROTOCOLS)}, not {protocol!r}.")
    if policy != "all" and policy not in POLICIES:
        raise CommandRefused(f"--policy must be one of {', '.join(POLICIES)} or all, not {policy!r}.")
    for name in off:
        if name not in SAFETY_SWITCHES:
            raise CommandRefused(f"--off must be one of {', '.join(SAFETY_SWITCHES)}, not {name!r}.")
    folder = Path(out)
    if not folder.is_dir():
        raise CommandRefused(f"--out: the folder {out} doesn't exist.")
    policies = POLICIES if policy == "all" else (policy,)
    return Arguments(protocol, policies, start, count, tuple(dict.fromkeys(off)), folder)


def _for_families(plan: Arguments, family: str | None, shards: int) -> list[Arguments]:
    """Return the arguments for each family to explore. `all` leaves out those that the flags don't fit."""
    if shards > LIMITS.shards_max:
        raise CommandRefused(f"--shards must be at most {LIMITS.shards_max}, not {shards}.")
    if family not in (None, "all", *FAMILIES):
        raise CommandRefused(f"--family must be one of {', '.join(FAMILIES)} or all, not {family!r}.")
    names = list(FAMILIES) if family == "all" else [family or plan.protocol]
    misfits = {name: _misfit(plan, name, shards) for name in names}
    if all(misfits.values()):
        raise CommandRefused(misfits[names[0]])
    if family is None and shards == 1:
        return [replace(plan, policies=_policies(plan, plan.protocol))]
    fitting = (name for name in names if not misfits[name])
    return [replace(plan, family=name, shards=shards, policies=_policies(plan, name)) for name in fitting]


def _policies(plan: Arguments, family: str) -> tuple[str, ...]:
    return tuple(name for name in plan.policies if name in PROFILES[family].policies)


def _misfit(plan: Arguments, family: str, shards: int) -> str:
    """Return why a family can't be explored with these arguments, or an empty text."""
    profile = PROFILES[family]
    if shards > 1 and FAMILIES[family].shards_refusal:
        return f"--shards: the family {family} can't have shards."
    if not _policies(plan, family):
        return f"--policy: the family {family} only has {' and '.join(profile.policies)}."
    unknown = [name for name in plan.switched_off if name not in profile.switches]
    return f"--off: the family {family} has no switch {unknown[0]}." if unknown else ""


def _number(flag: str, text: str, least: int) -> int:
    if not (text.isascii() and text.isdecimal() and len(text) < 17) or int(text) < least:
        raise CommandRefused(f"{flag} must be a whole number, at least {least}, not {text!r}.")
    return int(text)


def explore(plan: Arguments, policy: str) -> Tally:
    """Play every seed under one policy."""
    tally = Tally(policy)
    start = said = perf_counter()
    for seed in range(plan.first, plan.first + plan.count):
        tally.add(
            play_seed(policy, seed, plan.switched_off, plan.protocol, family=plan.family, shards=plan.shards)
        )
        now = perf_counter()
        if now - said > PROGRESS_SECONDS:
            said = now
            done, broken = tally.counts["seeds"], sum(len(seeds) for seeds in tally.broken.values())
            print(
                f"{plan.title(policy)}: {done:,} of {plan.count:,} seeds, {counted(broken, 'breach')} …",
                file=sys.stderr,
                flush=True,
            )
    tally.seconds = perf_counter() - start
    return tally


# --- printing --------------------------------------------------------------------------------------


def _document(tally: Tally, plan: Arguments) -> dict[str, Any]:
    """Return the results under one policy as data, and save a counterexample for each broken promise."""
    broken = []
    for promise, (case, says) in tally.examples.items():
        small = shrink(case, promise)
        file = None if small is None else str(_save(write_counterexample(small), tally, promise, plan))
        seeds = [seed for seed, _ in tally.broken[promise]]
        broken.append({"promise": promise, "seeds": seeds, "says": says, "file": file})
    kinds = {
        name: {
            "runs": row.runs,
            "acknowledged": row.acknowledged,
            "lost": row.lost,
            "losing_seeds": row.losing,
        }
        for name, row in tally.rows.items()
    }
    about = {"family": plan.family or plan.protocol, "shards": plan.shards, "policy": tally.policy}
    return {**about, **tally.counts, "kinds": kinds, "broken": broken}


def _save(text: str, tally: Tally, promise: str, plan: Arguments) -> Path:
    seed, _ = tally.broken[promise][0]
    path = plan.out / re.sub(r"[ ,_]+", "-", f"{plan.title(tally.policy)} {promise} seed {seed}.yaml")
    save_text(path, text)
    return path


def _report(tally: Tally, plan: Arguments, to: TextIO) -> None:
    counts, seconds = tally.counts, max(tally.seconds, 1e-9)
    print(
        f"{plan.title(tally.policy)}: "
        f"{counted(counts['seeds'], 'seed')}, {counted(counts['events'], 'event')} "
        f"in {seconds:.1f} s ({counts['seeds'] / seconds:.1f} seeds/s, "
        f"{counts['events'] / seconds:,.0f} events/s); "
        f"{counted(counts['committed'], 'entry')} committed, {counted(counts['elections'], 'election')}.",
        file=to,
    )
    for name in (row.name for row in PROFILES[plan.family or plan.protocol].rows):
        if name in tally.rows:
            print(f"  {name} ({ROWS[name]}): {_tell_row(tally, name)}", file=to)
    to.flush()


def _tell_row(tally: Tally, name: str) -> str:
    row = tally.rows[name]
    is_held = not any(place == name for runs in tally.broken.values() for _, place in runs)
    parts = [f"{counted(row.runs, 'run')}, {counted(row.acknowledged, 'write')} acknowledged"]
    parts.append("all promises held" if is_held else "not all promises held")
    if "durable" not in PROMISES[name]:
        found = f"{counted(len(row.losing), 'run')} lost {counted(row.lost, 'acknowledged write')}"
        parts.append(f"{found}, as expected: {_seeds(row.losing)}" if row.losing else "no loss found")
    return "; ".join(parts) + "."


def _tell_breach(tally: Tally, promise: str, plan: Arguments) -> str:
    seeds = [seed for seed, _ in tally.broken[promise]]
    rows = dict.fromkeys(row for _, row in tally.broken[promise])
    case, says = tally.examples[promise]
    told = (
        f"  BROKEN under {' and '.join(rows)}: {SENTENCES[promise]} "
        f"{counted(len(seeds), 'run')}: {_seeds(seeds)}.\n"
        f"    Seed {seeds[0]}: {says}\n"
    )
    small = shrink(case, promise)
    if small is None:
        return told + "    Replaying its commands doesn't break the promise: that's a bug in the explorer."
    text = write_counterexample(small)
    path = _save(text, tally, promise, plan)
    lines = counted(len(small.entries), "command")
    is_seen = promise == "runs_on" or is_reproduced(text)
    seen = "" if is_seen else " The file doesn't reproduce it: that's a bug in the explorer."
    return told + f"    Shrunk to {lines}: {paths.command()} run {path}{seen}"


def _seeds(seeds: Sequence[int]) -> str:
    more = len(seeds) - SEEDS_NAMED
    named = ", ".join(str(seed) for seed in seeds[:SEEDS_NAMED])
    return f"{plural(len(seeds), 'seed')} {named}" + (f" and {more:,} more" if more > 0 else "")
