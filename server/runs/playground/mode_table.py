"""The table of modes: three clusters get the same write and the same fault, and each cell is measured.

Its rows and words are in `recipes/02-sync-or-async.toml`. Each cluster follows the row's script at its own
pace, so each leader dies just after its own OK. A cluster stops at its result, which keeps its evidence in
the picture.
"""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any, Literal, TypedDict, cast

from server.observers.schema.operations import Operation
from server.runs.run.comparison import Lanes
from server.runs.run.run import Run
from server.runs.run.scenario_reader import building_scenario, read_settings
from server.runs.run.start import Start
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import duration, listed, to_two_digits
from server.simulator.cluster.settings import SECOND
from server.simulator.systems import SYSTEMS
from server.simulator.systems.modes import MODES
from server.simulator.systems.versions import VERSION
from server.work import Work, finish

RECIPE = "sync-or-async"
SETTINGS = {"nodes": 3, "clients": 1, "jitter": 0, "discovery": "connections"}
OPENING = ("write x 1", "wait 4s")
AWAIT_ANSWER = "wait until not last_write.pending within 35s"
"""Outlasts MySQL's fallback and a Kafka producer's timeout. PostgreSQL would wait for good."""

Tone = Literal["plain", "good", "bad"]


class TableColumn(TypedDict):
    """The heading of one cluster, and when to choose its mode."""

    name: str
    about: str
    """Its real setting or, for the textbook, whom it waits for."""
    short_about: str
    is_setting: bool
    advice: str


class TableCell(TypedDict):
    """The result of one row in one cluster."""

    text: str
    tone: Tone
    note: str
    short_note: str
    wait_us: int | None
    """For a bar: how long the OK took."""
    stops_us: int
    """The moment at which its cluster stops."""


class TableRow(TypedDict):
    """One question."""

    id: str
    title: str
    short_title: str
    cells: list[TableCell]
    """Empty until it has been played."""


class TableState(TypedDict):
    """The table at one moment."""

    columns: list[TableColumn]
    rows: list[TableRow]
    longest_us: int
    """The wait that fills a bar. One that ended in a timeout is off the scale."""
    row: str | None
    """The row that the clusters show."""
    shows_advice: bool


@dataclass(frozen=True, slots=True)
class Row:
    """A row as it's written, for one system. The file's comments describe the fields."""

    id: str
    title: str
    press: str
    measure: Literal["wait", "loss", "read"]
    says: str
    ask: str
    counts: str
    options: Sequence[Sequence[int]]
    short: str = ""
    fault: Sequence[str] = ()
    then: Sequence[str] = ()
    notes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """By a cell's tone: its note, in full and short."""


@dataclass(frozen=True, slots=True)
class Table:
    """The table as it's written, for one system."""

    system: str
    title: str
    columns: list[TableColumn]
    rows: tuple[Row, ...]
    lanes: list[dict[str, str | int | bool]]
    """The settings of each column's cluster."""
    scale: str
    ending: str


@cache
def tables() -> dict[str, Table]:
    """Return the table of each system that has one."""
    path = Path(__file__).with_name("recipes") / f"02-{RECIPE}.toml"
    file = tomllib.loads(path.read_text("utf-8"))["table"]
    return {system: _read(system, own, file["rows"]) for system, own in file["systems"].items()}


def table_of(system: str) -> Table:
    """Return a system's table. Raises `CommandRefused` if it has none."""
    if system not in tables():
        raise CommandRefused(f"There's no table of modes for {system[:60]}. Systems: {', '.join(tables())}.")
    return tables()[system]


def _read(system: str, own: dict[str, Any], rows: dict[str, Any]) -> Table:
    columns, lanes = list[TableColumn](), []
    for mode, written in zip(MODES[system], own["columns"], strict=True):
        about, short_about = written.get("setting", (mode.about, mode.about))
        columns.append({
            "name": written["name"], "about": about, "short_about": short_about,
            "is_setting": "setting" in written, "advice": written["advice"],
        })  # fmt: skip
        lanes.append(read_settings({**SETTINGS, **own["settings"], **mode.values}, system, VERSION))
    merged = tuple(Row(name, **row | own["rows"][name]) for name, row in rows.items())
    return Table(system, SYSTEMS[system].title, columns, merged, lanes, own["scale"], own["ending"])


class _StoppingRun(Run):
    """A run whose time stands still once its script has been played."""

    def next_at_us(self) -> int | None:
        return None if self.script.is_done else super().next_at_us()


class RowPlay:
    """One row's three clusters. Play `lanes` until nothing is due: once for the fault, then after `begin`."""

    def __init__(self, table: Table, row: Row) -> None:
        self._row = row
        premise = [*OPENING, *row.fault]
        script = [*premise, "write x 2", AWAIT_ANSWER, *row.then]
        self._end_line = len(script)
        script += ["write x 3", AWAIT_ANSWER]  # Nobody sees this one. It shows how the cluster goes on.
        fields = {"version": VERSION, "title": row.title, "system": table.system, "script": script}
        scenario = finish(building_scenario(fields))

        def start_run(start: Start) -> Run:
            run = _StoppingRun(scenario=replace(scenario, settings=start.settings))
            run.script.end_line = len(premise)
            return run

        self.lanes = Lanes(Start(lanes=table.lanes), start_run)
        self.runs = [lane.run for lane in self.lanes.lanes]

    def begin(self) -> None:
        """Let the clusters go on from the fault to their results."""
        for run in self.runs:
            run.script.end_line = self._end_line

    def counted(self) -> list[int]:
        """Return the columns that the row's question asks for, once they've stopped."""
        return [place for place, run in enumerate(self.runs) if run.evaluate(self._row.counts)]

    def cells(self) -> Work[list[TableCell]]:
        """Measure the clusters once they've stopped. This plays each on through one more write."""
        cells = []
        for run in self.runs:
            stops_us, run.script.end_line = run.now_us, len(run.script.script)
            while run.step():
                yield
            cells.append(_cell(self._row, run, stops_us))
        return cells


def _cell(row: Row, run: Run, stops_us: int) -> TableCell:
    _, write, *reads, later = run.state["operations"].values()
    text, tone, notes = {"wait": _wait, "loss": _loss, "read": _freshness}[row.measure](
        run, reads[0] if reads else write, later
    )
    note, short_note = row.notes.get(tone, notes)
    has_bar = row.measure == "wait" and write["outcome"] == "ok"
    return {
        "text": text, "tone": tone, "note": note, "short_note": short_note,
        "wait_us": _wait_us(write) if has_bar else None, "stops_us": stops_us,
    }  # fmt: skip


Result = tuple[str, Tone, tuple[str, str]]
"""A cell's text and tone, and its note in full and short."""
NO_NOTE = ("", "")


def _wait(run: Run, write: Operation, later: Operation) -> Result:
    if write["outcome"] == "pending":
        return "No OK", "bad", ("it's still waiting, and may still count", "still waits")
    if write["outcome"] != "ok":
        return "No OK", "bad", ("you gave up, but it may still count", "(maybe kept)")
    if _has_fallen_back(run):
        return _took(write), "plain", ("then it fell back to async", "then async")
    if (left := _left_isr(run)) and _wait_us(write) > 2 * _wait_us(later):
        note = f"{listed(left)} left the ISR, then {_took(later)}"
        return _took(write), "plain", (note, "ISR shrinks")
    return _took(write), "plain", NO_NOTE


def _loss(run: Run, write: Operation, later: Operation) -> Result:
    if write["lost"]:
        return "Lost", "bad", ("after its OK", "after its OK")
    if later["outcome"] != "ok":
        return "Kept", "good", ("but without A, no more OKs", "(writes stop)")
    if _has_fallen_back(run):
        return "Kept", "good", ("but it then falls back to async", "then async")
    return "Kept", "good", NO_NOTE


def _freshness(run: Run, read: Operation, later: Operation) -> Result:
    return ("Fresh", "good", NO_NOTE) if read["result"] == "2" else ("Stale", "bad", NO_NOTE)


def _wait_us(write: Operation) -> int:
    return cast(int, write["returned_us"]) - write["called_us"]


def _took(write: Operation) -> str:
    """Return a wait. From 100 ms it's in seconds, so that 0.2 s is easy to compare with 1.1 s."""
    wait_us = to_two_digits(_wait_us(write))
    return f"{wait_us / SECOND:g} s" if wait_us >= SECOND // 10 else duration(wait_us)


def _has_fallen_back(run: Run) -> bool:
    return any(isinstance(each, events.SemiSyncAdjusted) and each.waited_us for each in run.simulation.trace)


def _left_isr(run: Run) -> list[str]:
    if not run.account.family.followers_fetch:
        return []
    in_sync = run.evaluate("in_sync")
    return [name for name in run.state["nodes"] if name not in in_sync]
