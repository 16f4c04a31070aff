"""Keeps how long each test took, and names the slowest files. Like the runner, it imports no library."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Mapping
from pathlib import Path
from xml.etree.ElementTree import Element

KEPT = Path(".build/durations.json")
SLOWEST_SHOWN = 10


def seconds_by_test(cases: Iterable[Element]) -> dict[str, float]:
    """Read the cases of a JUnit report. A test's time includes the fixtures that it was the first to need."""
    return {
        f"{case.get('classname', '').replace('.', '/')}.py::{case.get('name')}": float(case.get("time", 0))
        for case in cases
    }


def keep(seconds: Mapping[str, float], path: Path) -> None:
    """Add these durations to the file, in place of earlier ones of the same tests."""
    earlier = json.loads(path.read_text("utf-8")) if path.exists() else {}
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps({**earlier, **seconds}, indent=0, sort_keys=True), "utf-8")


def slowest_files(seconds: Mapping[str, float]) -> list[str]:
    """Return a line for each of the slowest files, with the time of all its tests."""
    files = Counter[str]()
    for test, own in seconds.items():
        files.update({test.partition("::")[0]: own})
    return [f"{total:6.1f} s  {file}" for file, total in files.most_common(SLOWEST_SHOWN)]
