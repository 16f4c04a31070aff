"""A preset of each family with only the required fields, and the words that such a preset must never show."""

from __future__ import annotations

import copy
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import patch

from server.runs.playground.play import PlaygroundRun
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.families import FAMILIES, Family
from server.simulator.cluster.settings import SETTINGS
from server.simulator.systems import SYSTEMS, TEXTBOOK, loader
from tests.support.random_lines import random_line

_SHIPPED = [each for each in SYSTEMS.values() if each is not TEXTBOOK]
_PLAIN_ENGLISH = ("consistency", "election-timeout", "pause", "quorum", "save", "sentinel", "watchdog")
_NAMES = {
    name
    for each in _SHIPPED
    for name in (each.title, *each.labels.values(), *each.phrases.values(), *each.parameters)
    if name not in (*SETTINGS, *_PLAIN_ENGLISH)
}
PRODUCT_WORDS = re.compile(
    r"\bpg_|Patroni|Raft|etcd|\bWAL\b|error \d|NOT_[A-Z]|\b(?:"
    + "|".join(re.sub(r"[.()]", r"\\\g<0>", name) for name in sorted(_NAMES))
    + r')(?!\w|":)'  # The name of a field in JSON isn't shown.
)
"""The shipped presets' titles, labels, errors and parameters. JavaScript can read the pattern, too."""

_FILE = """
title = "Bare"
order = 9
files."bare.conf" = {{}}
parameters.delay = {{ kind = "amount", default = "1", unit = "ms", sets.apply = 1, says = "…", source = "…" }}
[settings]
{settings}
"""
_OPENING = (
    "write x 2 to B", "write x 1", "write y 1", "cut A followers", "write z 1", "kill A", "heal", "promote C",
    "restart A", "rejoin A",
)  # fmt: skip


def _settings(family: Family) -> dict[str, Any]:
    settings: dict[str, Any] = {"protocol": family.protocol}
    if not family.has_elections:
        settings["failover"] = "manual"
    if family.chosen_by:
        choices = SETTINGS[family.chosen_by].choices
        settings[family.chosen_by] = choices[-1] if choices else True
    return settings


@contextmanager
def bare_presets(folder: Path) -> Iterator[list[str]]:
    """Add the presets to the systems for a while, and yield their names: `bare-votes` and so on."""
    variants = {family.name: _settings(family) for family in FAMILIES.values()}
    variants["agents"] = variants["streaming"] | {"agents": True}
    variants["refusing"] = variants["fetch"] | {"min-in-sync": 3}
    variants["unsafe"] = variants["fetch"] | {"wait-for": "leader"}
    variants["writable"] = variants["binlog"] | {"standby-writes": "accept"}
    systems = {}
    for name, settings in variants.items():
        path = folder / f"bare-{name}.toml"
        lines = "\n".join(f"{key} = {json.dumps(value)}" for key, value in settings.items())
        path.write_text(_FILE.format(settings=lines), encoding="utf-8")
        systems[path.stem] = loader._load(path)[1]
    with patch.dict(SYSTEMS, systems), patch.dict(loader._BY_ANY_NAME, systems):
        yield list(systems)


def play_randomly(system: str) -> tuple[PlaygroundRun, list[dict[str, Any]], list[str]]:
    """Play a failover and then random commands. Return the run, its state after each, and the refusals."""
    draw = Random(1)
    run = PlaygroundRun(read_scenario(f"{{system: {system}, script: [wait 1s]}}", "test.yaml"))
    states, refusals = [], []
    for line in (*_OPENING, *(random_line(draw, "ABC") for _ in range(12)), "set replication sync"):
        try:
            run.command(line)
        except CommandRefused as refusal:
            refusals.append(str(refusal))
        run.advance(run.now_us + (12_000_000 if line == "kill A" else draw.choice([1_000, 900_000])))
        states.append(copy.deepcopy(run.state))
    return run, states, refusals
