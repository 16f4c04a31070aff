"""The subcommand `fidelity`: prints real beside simulated for each case, and fails on a difference."""

from __future__ import annotations

import json
import re
import sys
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from multiprocessing.pool import ThreadPool
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from server import paths
from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.problems import NotInstalled, ServerProblem
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.console import INTERRUPTED
from server.simulator.systems import loader

if TYPE_CHECKING:
    from server.hosts.real_servers.cluster import RealCluster
    from server.hosts.real_servers.fidelity.cases import ComparedRow, DrivenCase


class _Tally(NamedTuple):
    same: list[DrivenCase]
    different: list[DrivenCase]
    not_driven: list[DrivenCase]
    second_tries: list[DrivenCase]
    not_started: list[DrivenCase]
    """The cases whose servers didn't start on either try."""


def main(system: str, names: Sequence[str] = (), *, record: bool = False, jobs: int = 1) -> int:
    """Compare the defaults, and some cases or all, `jobs` at a time.

    Return 0 if they agree, 1 if one differs, and 2 if nothing was compared or a case didn't start."""
    try:
        if record and names:
            raise CommandRefused("--record needs all cases. Leave out their names.")
        if jobs < 1:
            raise CommandRefused("--jobs must be 1 or more.")
        return _compare(driver(system), names, jobs, record=record)
    except (CommandRefused, ServerProblem) as problem:
        print(problem, file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("\nInterrupted. The servers are stopped and their files removed.", file=sys.stderr)
        return INTERRUPTED


def case_files(preset: str, names: Sequence[str] = ()) -> list[Path]:
    """Return a preset's cases: all, or those named by number, name or path. Raises `CommandRefused`."""
    every = sorted((paths.folder("lessons") / "systems" / preset).glob("*.yaml"))
    chosen = []
    for name in names:
        found = [path for path in every if name.zfill(2) in (path.stem, *path.stem.split("-", 1))]
        if not found and not Path(name).is_file():
            raise CommandRefused(f"There's no case {name}. Cases: {', '.join(path.stem for path in every)}.")
        chosen += found or [Path(name)]
    return chosen or every


def _compare(kind: type[RealCluster], names: Sequence[str], jobs: int, *, record: bool) -> int:
    # These need the libraries that `driver` has checked.
    from server.hosts.real_servers.fidelity.cases import DrivenCase, compare_defaults
    from server.hosts.real_servers.fidelity.defaults import real_defaults

    system, today = loader.SYSTEMS[kind.preset()], time.strftime("%Y-%m-%d")
    files, version, tools = case_files(system.name, names), kind().version, _installed_tools(kind)
    servers = [f"{kind.title} {version}", *(f"{each.title} {each.version}" for each in tools.values())]
    print(f"{' and '.join(dict.fromkeys(servers))} beside the simulator, {today}", flush=True)
    cases = [DrivenCase(path, kind) for path in files]

    print("\nDefaults", flush=True)
    kinds = (kind, *map(type, tools.values()))
    real = {name: text for each in kinds for name, text in real_defaults(each).items()}
    defaults = compare_defaults(system, real, tools)
    _print_rows(defaults)
    read_count = sum(row.real is not None for row in defaults)
    wrong_count = sum(row.differs for row in defaults)

    same, different, not_driven, second_tries, not_started = _drive(cases, jobs)
    print(f"\nSame: {len(same)}. Different: {len(different)}. Skipped: {len(not_driven)}.", end=" ")
    print(f"Second tries: {len(second_tries)}. Defaults read: {read_count}. Wrong defaults: {wrong_count}.")
    if different:
        print(f"These differ: {' '.join(case.name for case in different)}")
    if not_started:
        print(f"The servers didn't start for these: {' '.join(case.name for case in not_started)}")
    if different or wrong_count:
        return 1
    if not_started:
        return 2
    if record and same:
        fields: dict[str, Any] = {
            "version": version, "date": today, "cases": len(same), "not_driven": len(not_driven),
            "defaults": read_count, "second_tries": [case.name for case in second_tries],
        }  # fmt: skip
        for name, tool in tools.items():
            if count := sum(case.driver is type(tool) for case in same):
                fields |= {f"tools.{name}.version": tool.version, f"tools.{name}.cases": count}
        _record(loader.FOLDER / f"{system.name}.toml", fields)
    return 0 if same else 2


def _installed_tools(kind: type[RealCluster]) -> dict[str, RealCluster]:
    """Return the drivers of tools such as Patroni, not started, by the parameter that turns each on."""
    tools = {}
    for file in loader.SYSTEMS[kind.preset()].files.values():
        if file.switch:
            with suppress(NotInstalled):
                tools[file.switch] = kind.variant({file.switch: "on"})()
    return tools


def _drive(cases: Sequence[DrivenCase], jobs: int) -> _Tally:
    """Print each case in turn. Second tries come last, so that each has the machine to itself."""
    tally = _Tally([], [], [], [], [])
    with ThreadPool(min(jobs, len(cases)) or 1) as pool:
        # With one job, Ctrl-C stops the servers right here. With more, their guards do once we've left.
        for case, rows in zip(cases, (pool.imap if jobs > 1 else map)(_try, cases), strict=True):
            print(f"\n{case.name}: {case.scenario.title}")
            if case.obstacle:
                print(f"  Skipped. {case.obstacle}")
            if isinstance(rows, Exception):
                print(f"  {rows}", flush=True)
                tally.second_tries.append(case)
                continue
            _print_rows(rows)
            if case.unmet:  # Another try can't change that.
                print(f"  In the simulator, this is false: {case.unmet[0]}")
                tally.different.append(case)
            elif case.obstacle:
                tally.not_driven.append(case)
            else:
                (tally.second_tries if any(row.differs for row in rows) else tally.same).append(case)
    for case in tally.second_tries:
        print(f"\n{case.name}: a second try, because a busy machine can set off a timeout", flush=True)
        if isinstance(rows := _try(case), Exception):
            print(f"  {rows}", flush=True)
            tally.not_started.append(case)
            continue
        _print_rows(rows)
        (tally.different if any(row.differs for row in rows) else tally.same).append(case)
    return tally


def _try(case: DrivenCase) -> list[ComparedRow] | Exception:
    try:
        return [] if case.obstacle else case.drive()
    except (CommandRefused, ServerProblem) as problem:
        return problem


def _print_rows(rows: list[ComparedRow]) -> None:
    if not rows:
        return
    width = max(12, *(len(text or "") for row in rows for text in (row.real, row.simulated)))
    print(f"  {'real':{width}}   simulated")
    for row in rows:
        sign = " " if row.real is None else "=" if row.real == row.simulated else "≠"
        sign = "✗" if row.differs and sign != "≠" else sign
        remark = f"  ({row.remark})" if row.remark else ""
        print(f"  {row.real or 'not visible':{width}} {sign} {row.simulated:{width}}  {row.subject}{remark}")
    sys.stdout.flush()


def _record(preset: Path, fields: Mapping[str, Any]) -> None:
    table = "[compared]\n" + "".join(f"{name} = {json.dumps(value)}\n" for name, value in fields.items())
    try:
        text, found = re.subn(r"(?m)^\[compared\]\n(?:\w.*\n)*", lambda _: table, preset.read_text("utf-8"))
        preset.write_text(text if found else f"{text}\n{table}", "utf-8")
    except OSError as problem:
        raise CommandRefused(f"Couldn't write {preset}: {problem.strerror}.") from None
    print(f"Recorded in {preset.name}.")
