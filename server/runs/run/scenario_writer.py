"""Writes scenario files."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import yaml

from server.observers.language import (
    print_time,
)
from server.runs.run.scenario import Scenario, Stop
from server.runs.run.scenario_reader import reading_fields
from server.simulator.cluster.given_logs import HIGHEST, NO_LOGS, logs_of, stated_terms
from server.simulator.files.yaml_reader import as_plain
from server.simulator.files.yaml_repairs import ODD_SPACES
from server.work import finish

ENTRIES_PER_PIECE = 50


def write_scenario(scenario: Scenario, comment: str = "") -> str:
    """Return a scenario as YAML, the inverse of `read_scenario`."""
    return "".join(scenario_pieces(scenario, comment))


def scenario_pieces(scenario: Scenario, comment: str = "") -> Iterator[str]:
    """Yield the text of `write_scenario` in pieces that each take a few milliseconds."""
    document: dict[str, Any] = {"version": scenario.version, "title": scenario.title}
    if scenario.about:
        document["about"] = scenario.about
    document["system"] = scenario.system
    document["seed"] = scenario.seed
    settings = scenario.printed_settings
    if logs := logs_of(settings.pop("logs", NO_LOGS)):
        document["logs"] = {node: list(log) for node, log in logs.items()}
    if terms := stated_terms(settings.pop("terms", HIGHEST)):
        document["terms"] = terms
    if settings:
        document["settings"] = settings
    if scenario.source:
        source = finish(reading_fields(scenario.source, scenario.title, is_saved=True))
        document |= {name: as_plain(source, name) for name in ("figure", "predict") if name in source}
    stops = {each.line: _stop_entries(each) for each in scenario.stops}
    entries: list[Any] = [*stops.get(0, ())]
    for number, line in enumerate(scenario.script, 1):
        timed = {} if line.at_us is None else {"at": print_time(line.at_us)}
        placed = {} if line.after is None else {"after": line.after}
        entries.append({**timed, **placed, "do": line.text} if timed else line.text)
        entries += stops.get(number, ())
    # A list without any mapping is written on one line, so each piece needs one.
    size = ENTRIES_PER_PIECE if all(isinstance(each, dict) for each in entries) else len(entries)
    if entries:
        document["script"] = entries[:size]
    remarks = "".join(f"# {line}\n" for line in comment.splitlines())
    # Only some YAML readers treat the first three as line breaks, and ours may take the others for spaces.
    asked = json.dumps([each.prediction for each in scenario.stops], ensure_ascii=False)
    texts = "".join([scenario.title, scenario.about, scenario.source, asked, *scenario.sentences.values()])
    is_plain = not any(sign in texts for sign in f"\x85\u2028\u2029{ODD_SPACES}")

    def dump(part: object) -> str:
        return yaml.safe_dump(
            part, sort_keys=False, allow_unicode=is_plain, default_flow_style=None, width=1_000
        )

    yield remarks + dump(document)
    for start in range(size, len(entries), size):
        yield dump(entries[start : start + size])


def _stop_entries(stop: Stop) -> list[Any]:
    entries: list[Any] = [{"stop": stop.sentence}] if stop.sentence else []
    entries += stop.marks
    entries += [] if stop.prediction is None else [{"predict": dict(stop.prediction)}]
    return entries or ["stop"]
