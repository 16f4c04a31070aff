"""Loads the file that a run plays: a scenario, or a recording of real servers. It also writes recordings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from server.observers.language import (
    parse_saved,
)
from server.observers.view.state import StateProjection
from server.runs.run.recording import FORMAT, SUFFIX, Recording, read_line
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import building_scenario, read_scenario, reading_scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.console import STANDARD_INPUT
from server.simulator.files.text import check_size, load_text
from server.simulator.systems import system_of
from server.work import finish

RECORDING_BYTES_MAX = 32 * 1024 * 1024


def load_scenario(path: Path) -> Scenario:
    """Read a scenario file. Raises `CommandRefused` with the file's name, the field and the reason."""
    if path == STANDARD_INPUT:  # It has no suffix, but a recording names its format in its first line.
        text = load_text(path, RECORDING_BYTES_MAX)
        if f'"{FORMAT["format"]}"' in text.lstrip().partition("\n")[0]:
            return read_recording(text, path.name)
        check_size(len(text), path.name)
        return read_scenario(text, path.name)
    if path.suffix.lower() == SUFFIX:
        return read_recording(load_text(path, RECORDING_BYTES_MAX), path.name)
    return read_scenario(load_text(path), path.name)


def load_scene(path: Path) -> Scenario:
    """Do what `load_scenario` does, but read the script as a lesson's: it means what it meant when saved."""
    if path.suffix.lower() == SUFFIX:
        return load_scenario(path)
    return finish(reading_scenario(load_text(path), path.name, read=parse_saved))


def begin_recording(fields: Mapping[str, Any]) -> tuple[Scenario, Recording]:
    """Return a scenario with these fields and its empty recording. Raises `CommandRefused`."""
    scenario = finish(building_scenario(fields, tuple(FORMAT)))
    tape = Recording(system_of(scenario.settings), scenario.first_settings)
    return replace(scenario, tape=tape), tape


def read_recording(text: str, name: str) -> Scenario:
    """Read a recorded real run, as `recording.py` describes it. Errors refer to it as `name`."""
    first, *lines = text.strip().split("\n")
    number = 1
    try:
        if not FORMAT.items() <= (fields := read_line(first)).items():
            raise CommandRefused("this isn't a recording that this version can play.")
        scenario, tape = begin_recording(fields)
        for line in lines:
            number += 1
            tape.add(read_line(line))
    except CommandRefused as problem:
        raise CommandRefused(f"{name}, line {number}: {problem}") from None
    projection = StateProjection(scenario.seed)
    with suppress(LookupError, TypeError, ValueError, AttributeError):
        for event in tape.trace:
            projection.observe(event)
        if projection.state["nodes"]:
            return scenario
    raise CommandRefused(f"{name}: its events don't fit together. Record the run again.")


def write_recording(scenario: Scenario) -> Iterator[str]:
    """Return the lines that `read_recording` reads. Raises `CommandRefused` for a simulated run."""
    if scenario.tape is None:
        raise CommandRefused("Only real servers need a recording. Download this run's scenario file instead.")
    fields = {"title": scenario.title, "about": scenario.about, "system": scenario.system}
    return scenario.tape.lines({**fields, "settings": scenario.printed_settings})
