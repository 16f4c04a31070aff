"""Plays scripts on simulated Redis, with short timers."""

from __future__ import annotations

import json

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from tests.support.runs import come_true


def play(script: str, seed: int = 1, **settings: str) -> Run:
    """Play lines that are separated by semicolons, and check their expectations."""
    lines = [line.strip() for line in script.split(";")]
    settings["repl-diskless-sync-delay"] = "0"
    if settings.get("sentinel") != "off":
        settings["down-after-milliseconds"] = "2000"
    scenario = {"system": "redis", "settings": settings, "seed": seed, "script": lines}
    return come_true(read_scenario(json.dumps(scenario), "A script"))
