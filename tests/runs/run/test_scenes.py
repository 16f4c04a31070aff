"""Tests of every scene in lessons/scenes: its expectations hold on several seeds, and its record matches.

The records in traces/<scene>.txt list each run's notable events, one per line. After a change that
should affect them, run `python3 -m tests tests/runs/run/test_scenes.py --rewrite` and review the diff.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.observers.language import print_command
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from tests.support import tiers
from tests.support.runs import broken, played_out
from tests.support.serving import ROOT

HERE = Path(__file__).resolve().parent
TRACES = HERE / "traces"
SCENES = sorted((ROOT / "lessons" / "scenes").glob("*.yaml"))

ONLY_ON_SOME_SEEDS = {
    "01-happy-path": {
        # The copies may arrive before or after the client's OK: both take about 0.6 s.
        "lag(B) == 1 and lag(C) == 1",
    },
    "06-election": {
        # Two followers may start an election at almost the same time, and a split vote adds a term or two.
        "term == 2",
        "wait until leaders == 1 within 20s",
    },
}
"""Expectations that may fail on seeds other than the scene's own, with the reasons."""


def named(path: Path) -> str:
    return path.stem


every_scene = pytest.mark.parametrize("path", SCENES, ids=named)
BUSY = [path for path in SCENES if tiers.is_busy(load_scenario(path))]


def test_there_are_scenes_and_no_record_is_left_over() -> None:
    """There are at least 12 scenes, each with a record, and no other records."""
    assert len(SCENES) >= 12
    assert {path.stem for path in TRACES.glob("*.txt")} == {path.stem for path in SCENES}


@every_scene
def test_scene_has_a_title_and_says_what_it_is_about(path: Path) -> None:
    """Every scene has a title and a description, which the index of scenarios shows."""
    scenario = load_scenario(path)
    assert scenario.title != "Untitled"
    assert scenario.about.rstrip().endswith(".")


def other_seeds() -> Iterator[object]:
    """Yield each scene with one other seed by day and nine at night. Busy scenes get two, at night."""
    for path in SCENES:
        if path not in BUSY:
            yield pytest.param(path, [101], marks=pytest.mark.slow, id=f"{path.stem}-one")
        more = range(101, 103) if path in BUSY else range(102, 111)
        yield pytest.param(path, more, marks=pytest.mark.night, id=f"{path.stem}-more")


@pytest.mark.parametrize(("path", "seeds"), list(other_seeds()))
def test_scene_comes_true_on_other_seeds(path: Path, seeds: Iterable[int]) -> None:
    """Expectations hold on other seeds too, except for those in `ONLY_ON_SOME_SEEDS`."""
    scenario = load_scenario(path)
    allowed = ONLY_ON_SOME_SEEDS.get(path.stem, set())
    failed = {seed: broken(played_out(replace(scenario, seed=seed))) for seed in seeds}
    assert {seed: texts for seed, texts in failed.items() if not set(texts) <= allowed} == {}


@pytest.mark.parametrize(
    "path", [pytest.param(path, marks=pytest.mark.slow if path in BUSY else ()) for path in SCENES], ids=named
)
def test_scene_comes_true_as_on_record(path: Path, pytestconfig: pytest.Config) -> None:
    """Every expectation holds on the scene's own seed, and the notable events match the reviewed record."""
    record = TRACES / f"{path.stem}.txt"
    run = played_out(load_scenario(path))
    assert broken(run) == []
    assert run.script.is_done
    happened = told(run)
    if pytestconfig.getoption("--rewrite"):
        record.write_text(happened, encoding="utf-8")
    assert record.is_file(), "no record yet: python3 -m tests tests/runs/run/test_scenes.py --rewrite"
    assert happened == record.read_text(encoding="utf-8")


# --- notable events of a run ---------------------------------------------------------------------


def told(run: Run) -> str:
    """Return the notable events of a run, one per line, with times in seconds. In a busy run, single
    operations aren't notable."""
    lines = [f"{run.scenario.title} (seed {run.scenario.seed})"]
    is_busy = run.event_count > BUSY_EVENTS or (run.state["shards"] and tiers.is_busy(run.scenario))
    is_busy = is_busy or len(run.state["operations"]) >= BUSY_OPERATIONS
    for event in run.simulation.trace:
        tell = None if is_busy and isinstance(event, TRAFFIC) else TELLERS.get(type(event))
        text = tell(event) if tell else None
        if text:
            lines.append(f"{event.at_us / 1e6:8.3f}  {text}")
    if is_busy:
        # A run begins with an event for each setting, and a new setting shouldn't change the record.
        count = sum(not isinstance(event, events.SettingChanged) for event in run.simulation.trace)
        lines.append(f"{count:>8}  events in all")
    lines += [f"{'held' if each.held else 'BROKEN':>8}  {each.text}" for each in run.script.expectations]
    return "\n".join(lines) + "\n"


def _ended(event: Any) -> str:
    found = f" {event.value}" if event.value is not None else ""
    return f"client {event.client} operation {event.operation} ends {event.outcome}{found}"


def _started(event: Any) -> str:
    what = " ".join(filter(None, [event.operation_kind, event.key, event.expected, event.value]))
    return f"client {event.client} operation {event.operation} {what} to {event.target}"


TELLERS: dict[type[Event], Callable[[Any], str | None]] = {
    events.CommandAccepted: lambda e: f"> {print_command(e.command)}",
    events.KeysMoved: lambda e: f"{len(e.keys)} keys move from shard {e.source_shard} to {e.target_shard}",
    events.NodeAdmitted: lambda e: f"{e.node} is admitted",
    events.NodeDismissed: lambda e: f"{e.node} counts no more",
    events.NodeRemoved: lambda e: f"{e.node} is gone",
    events.MessageDropped: lambda e: (
        f"message {e.source} > {e.target} dropped" if e.reason == "asked" else None
    ),
    events.ElectionStarted: lambda e: f"{e.node} stands in term {e.term}",
    events.VoteGranted: lambda e: f"{e.node} votes for {e.candidate} in term {e.term}",
    events.VoteRefused: lambda e: f"{e.node} refuses {e.candidate} in term {e.term}: {e.reason}",
    events.LeaderStarted: lambda e: f"{e.node} leads term {e.term} ({e.how})",
    events.LeaderStepped: lambda e: f"{e.node} is no {e.was} any more: {e.reason}",
    events.HandOverStarted: lambda e: f"{e.node} hands over to {e.successor}",
    events.HandOverEnded: lambda e: f"{e.node} gives up handing over to {e.successor}",
    events.EntryAppended: lambda e: (
        f"{e.node} appends {e.entry.label} as {e.entry.index} of term {e.entry.term}"
    ),
    events.EntryReceived: lambda e: f"{e.node} receives {e.entry.index} of term {e.entry.term}",
    events.CommitAdvanced: lambda e: f"{e.node} knows {e.index} committed",
    events.LogTruncated: lambda e: (
        f"{e.node} discards {' '.join(entry.label for entry in e.entries)}: {e.reason}"
    ),
    events.OperationStarted: _started,
    events.OperationRetried: lambda e: f"client {e.client} asks {e.target} again: {e.reason}",
    events.RequestRefused: lambda e: f"{e.node} refuses operation {e.operation}: {e.reason}",
    events.RequestDeduplicated: lambda e: f"{e.node} has operation {e.operation} already, at {e.index}",
    events.WriteAcknowledged: lambda e: f"{e.node} acknowledges {e.index}, held by {' '.join(e.held_by)}",
    events.ReadDeferred: lambda e: f"{e.node} holds the read of {e.key} back: {e.reason} {e.awaited_index}",
    events.ReadAnswered: lambda e: f"{e.node} answers {e.key}={e.value}",
    events.OperationEnded: _ended,
}
"""Descriptions of notable events. Kinds that aren't listed, or that return None, are left out."""
BUSY_OPERATIONS = 200
BUSY_EVENTS = 10_000
TRAFFIC = (
    events.EntryAppended, events.EntryReceived, events.CommitAdvanced, events.OperationStarted,
    events.OperationRetried, events.RequestRefused, events.WriteAcknowledged, events.ReadDeferred,
    events.ReadAnswered, events.OperationEnded,
)  # fmt: skip
"""Events of single operations."""
