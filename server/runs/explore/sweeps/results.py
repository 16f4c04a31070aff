"""The results of a sweep, or of its first runs: as data, as a table and as CSV."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import fmean
from typing import Any, TypedDict

from server.runs.explore.sweeps.metrics import Sample, heading
from server.runs.explore.sweeps.sweep import Sweep
from server.simulator.files.spreadsheets import CsvFile

DECIMALS = 3


class Spread(TypedDict):
    """One metric at one point, over the runs in which it could be measured."""

    mean: float
    minimum: float
    maximum: float
    runs: int


def summarize(sweep: Sweep, samples: Sequence[Sample]) -> list[dict[str, Any]]:
    """Return each point's values, the spread of each metric, and what theory predicts."""
    return [
        {
            "values": point.values,
            "measured": spreads(sweep, samples[number :: len(sweep.points)]),
            "theory": {name: _round(value) for name, value in point.theory.items()},
        }
        for number, point in enumerate(sweep.points)
    ]


def spreads(sweep: Sweep, samples: Sequence[Sample]) -> dict[str, Spread | None]:
    """Return the spread of each metric over the runs of one point."""
    return {name: _spread(samples, name) for name in sweep.metrics}


def _spread(samples: Sequence[Sample], name: str) -> Spread | None:
    found = [value for sample in samples if (value := sample.metrics[name]) is not None]
    if not found:
        return None
    mean, minimum, maximum = (round(each, DECIMALS) for each in (fmean(found), min(found), max(found)))
    return Spread(mean=mean, minimum=minimum, maximum=maximum, runs=len(found))


def _round(value: float | None) -> float | None:
    return None if value is None else round(value, DECIMALS)


def list_runs(sweep: Sweep, samples: Sequence[Sample]) -> list[dict[str, Any]]:
    """Return each run's values, seed and metrics, grouped by point."""
    return [
        {
            **point.values,
            "seed": sweep.scenario(number).seed,
            **{name: _round(samples[number].metrics[name]) for name in sweep.metrics},
        }
        for first, point in enumerate(sweep.points)
        for number in range(first, len(samples), len(sweep.points))
    ]


def write_csv(sweep: Sweep, samples: Sequence[Sample]) -> str:
    """Return a header and one line for each run. A cell is empty if there was nothing to measure."""
    names = [*sweep.varied, "seed", *sweep.metrics]
    file = CsvFile(names, line_end="\n")
    for run in list_runs(sweep, samples):
        file.add(run[name] for name in names)
    return file.text


def write_table(sweep: Sweep, samples: Sequence[Sample]) -> str:
    """Return one line for each point, in aligned columns. Metrics that no run could measure are left out."""
    points = summarize(sweep, samples)
    columns = [[name, *(str(point["values"][name]) for point in points)] for name in sweep.varied]
    for name in sweep.metrics:
        spreads = [point["measured"][name] for point in points]
        if any(spreads):
            columns.append([heading(name), *map(_cell, spreads)])
            if name in sweep.formulas:
                columns.append(["theory", *(_figure(point["theory"][name]) for point in points)])
    padded = [[cell.ljust(max(map(len, column))) for cell in column] for column in columns]
    lines = ["  ".join(cells).rstrip() for cells in zip(*padded, strict=True)]
    note = f"Mean of {sweep.seeds:,} seeds (lowest–highest)." if sweep.seeds > 1 else "One seed."
    return "\n".join([sweep.title, note, "", *lines, ""])


def _cell(spread: Spread | None) -> str:
    if spread is None:
        return "–"
    low, high = _figure(spread["minimum"]), _figure(spread["maximum"])
    return _figure(spread["mean"]) + ("" if low == high else f" ({low}–{high})")


def _figure(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"
