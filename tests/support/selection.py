"""A pytest plugin that selects the tests of a tier or a job. docs/testing.md explains the marks."""

from __future__ import annotations

import re
from argparse import ArgumentTypeError
from itertools import groupby
from math import ceil
from zlib import crc32

import pytest

from tests.__main__ import ALIASES, HALVES, JOBS, QUICK_PATHS, TIERS

FAST, CI, FULL, NIGHT = range(len(TIERS))
MARKS = {"smoke": CI, "slow": FULL, "night": NIGHT}
SLOW_FIXTURES = ("server", "programs", "wheel")
CASES_TOGETHER = 10
"""A file that defines one of the `SLOW_FIXTURES` gives a shard one run of cases, and at least this many."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", choices=[*HALVES, *TIERS, *ALIASES, *JOBS], help="the tier or job to run")
    parser.addoption("--shard", type=read_shard, metavar="3/8", help="one part of what full adds to ci")


def read_shard(text: str) -> tuple[int, int]:
    """Return the number of a shard, from 1, and how many there are."""
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if found is None or not 1 <= int(found[1]) <= int(found[2]):
        raise ArgumentTypeError(f"there's no shard {text}. For the third of eight, write 3/8.")
    return int(found[1]), int(found[2])


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("--shard") and config.getoption("--tier") != "full" and not config.option.markers:
        raise pytest.UsageError("Only full has shards: python3 -m tests full --shard 3/8")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Keep the tests that the command asks for. This sees them all, because `-k` and `-m` come later."""
    asked = config.getoption("--tier")
    named = [(config.invocation_params.dir / each.partition("::")[0], each) for each in config.args]
    whole_files = {path.resolve() for path, each in named if asked is None or each.endswith("]")}
    if config.getoption("lf", False):
        failed = config.cache.get("cache/lastfailed", {})
        chosen = {item for item in items if any(node.nodeid in failed for node in item.listchain())}
    elif shard := config.getoption("--shard"):
        chosen = in_shard([item for item, tier in first_tiers(items).items() if tier == FULL], *shard)
    elif asked in JOBS:
        chosen = {item for item in items if any(asked in mark.args for mark in item.iter_markers("job"))}
    elif asked in HALVES:
        tiers = first_tiers(items).items()
        chosen = {item for item, tier in tiers if tier <= CI and is_quick(item, tier) == (asked == "quick")}
    else:
        last = TIERS.index(ALIASES.get(asked, asked or "ci"))
        chosen = {
            item for item, tier in first_tiers(items).items() if tier <= last or item.path in whole_files
        }
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def in_shard(items: list[pytest.Item], number: int, count: int) -> set[pytest.Item]:
    """Deal each file's cases out to the shards in turn. Neighbours take about as long, so the shards do too.

    A file's name decides which shard gets its first case, so a new test moves no case of another file."""
    chosen = set()
    for path, group in groupby(items, lambda item: item.nodeid.partition("::")[0]):
        cases = list(group)
        has_slow_fixture = any(hasattr(cases[0].module, each) for each in SLOW_FIXTURES)
        together = max(CASES_TOGETHER, ceil(len(cases) / count)) if has_slow_fixture else 1
        for place, item in enumerate(cases):
            if (crc32(path.encode()) + place // together) % count == number - 1:
                chosen.add(item)
    return chosen


def is_quick(item: pytest.Item, tier: int) -> bool:
    """Return whether the README's command runs a test of `ci`."""
    path = item.nodeid.partition("::")[0]
    is_core = any(path == each or path.startswith(f"{each}/") for each in QUICK_PATHS["Python"])
    return path in QUICK_PATHS["browser"] or (is_core and tier == FAST)


def first_tiers(items: list[pytest.Item]) -> dict[pytest.Item, int]:
    """Return the shortest tier that runs each case. `full` has a case of every function outside the jobs."""
    tiers = dict.fromkeys(items, NIGHT)
    functions: dict[str, list[pytest.Item]] = {}
    for item in items:
        if not item.get_closest_marker("job"):
            tiers[item] = marked_tier(item)
            functions.setdefault(item.nodeid.partition("[")[0], []).append(item)
    for cases in functions.values():
        if mark := cases[0].get_closest_marker("one_in"):
            early = [each for each in cases if tiers[each] < FULL]
            tiers |= {each: FULL for place, each in enumerate(early) if place % mark.args[0]}
        if all(tiers[each] == NIGHT for each in cases):
            tiers[cases[0]] = FULL
    return tiers


def marked_tier(item: pytest.Item) -> int:
    """Return the longest tier that a case or its function is marked with, or else that of its module."""
    for node in item.iter_parents():
        if tiers := [MARKS[mark.name] for mark in node.own_markers if mark.name in MARKS]:
            return max(tiers)
    return FULL if item.path.parent.name == "browser" else FAST
