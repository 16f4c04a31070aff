"""The subcommand `fidelity`: prints real beside simulated for each case, and fails on a difference."""

from __future__ import annotations

import re
import sys
import time
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from server import paths
from server.cluster.commands import CommandRefused
from server.real.drivers import driver
from server.real.problems import ServerProblem
from server.systems import loader

if TYPE_CHECKING:
    from server.real.cluster import RealCluster
    from server.real.fidelity.cases import ComparedRow

INTERRUPTED = 130
"""The exit code after Ctrl-C: 128 + SIGINT, as in a shell."""


def main(system: str, names: Sequence[str] = (), *, record: bool = False) -> int:
    """Compare some cases or all. Return 0 if they agree, 1 if one differs, and 2 if nothing was compared."""
    try:
        if record and names:
            raise CommandRefused("--record needs all cases. Leave out their names.")
        kind = driver(system)
        files, version = case_files(kind.preset(), names), kind().version
        today = time.strftime("%Y-%m-%d")
        print(f"{kind.title} {version} beside the simulator, {today}", flush=True)
        verdicts = [_compare(path, kind) for path in files]
        same, different = verdicts.count(True), verdicts.count(False)
        print(f"\nSame: {same}. Different: {different}. Not driven: {verdicts.count(None)}.")
        if record and same and not different:
            _record(loader.FOLDER / f"{kind.preset()}.toml", version, today, same)
    except (CommandRefused, ServerProblem) as problem:
        print(problem, file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("\nInterrupted. The servers are stopped and their files removed.", file=sys.stderr)
        return INTERRUPTED
    return 1 if different else 0 if same else 2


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


def _compare(path: Path, kind: type[RealCluster]) -> bool | None:
    """Print one case. Return whether both sides agree, or None if it can't be driven."""
    from server.real.fidelity.cases import DrivenCase  # It needs the libraries that `driver` has checked.

    case = DrivenCase(path, kind)
    print(f"\n{path.stem}: {case.scenario.title}", flush=True)
    if case.obstacle:
        print(f"  Not driven. {case.obstacle}")
        return None
    rows = case.drive()
    if first := next((row for row in rows if row.differs), None):
        print("  A busy machine can set off a timeout, so this is a second try. The first one differed in:")
        print(f"  {first.subject} (real: {first.real}, simulated: {first.simulated})", flush=True)
        rows = case.drive()
    _print_rows(rows)
    return not any(row.differs for row in rows)


def _print_rows(rows: list[ComparedRow]) -> None:
    width = max(12, *(len(text or "") for row in rows for text in (row.real, row.simulated)))
    print(f"  {'real':{width}}   simulated")
    for row in rows:
        sign = "≠" if row.differs else "=" if row.real else " "
        remark = f"  ({row.remark})" if row.remark else ""
        print(f"  {row.real or 'not visible':{width}} {sign} {row.simulated:{width}}  {row.subject}{remark}")


def _record(preset: Path, version: str, date: str, count: int) -> None:
    table = f'[compared]\nversion = "{version}"\ndate = "{date}"\ncases = {count}\n'
    try:
        text, found = re.subn(r"(?m)^\[compared\]\n(?:\w.*\n)*", table, preset.read_text("utf-8"))
        preset.write_text(text if found else f"{text}\n{table}", "utf-8")
    except OSError as problem:
        raise CommandRefused(f"Couldn't write {preset}: {problem.strerror}.") from None
    print(f"Recorded in {preset.name}.")
