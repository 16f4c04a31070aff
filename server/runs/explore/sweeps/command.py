"""`python -m server sweep FILE`: plays a sweep on all cores and prints its results."""

from __future__ import annotations

import gc
import json
import multiprocessing
import signal
import sys
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

from server.runs.explore.sweeps import results
from server.runs.explore.sweeps.metrics import MeasuredRun, Sample
from server.runs.explore.sweeps.sweep import Sweep, load_sweep
from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files import console
from server.work import finish

HELD, FAILED, BAD_FILE, INTERRUPTED = 0, 1, 2, 130
"""Exit statuses: every `expect` held, one failed, the file or a command in it is invalid, Ctrl-C."""
FAILURES_SHOWN = 10
OBJECTS_PER_COLLECTION = 500_000
"""A run makes little garbage until it ends, so a worker rarely looks for any."""


def main(path: Path, *, as_json: bool = False, as_csv: bool = False) -> int:
    """Play a sweep file, print its results and return the exit status."""
    samples: list[Sample] = []
    try:
        sweep = load_sweep(path)
        collect(sweep, play_all(sweep), samples, prefix=f"{path.name}: ")
    except CommandRefused as problem:
        print(problem, file=sys.stderr)
        return BAD_FILE
    except KeyboardInterrupt:
        print("Sweep cancelled.", file=sys.stderr)
        if samples and (seeds := len(samples) // len(sweep.points)):  # Only whole seeds compare fairly.
            _report(replace(sweep, seeds=seeds), samples[: seeds * len(sweep.points)], as_json, as_csv)
        return INTERRUPTED
    _report(sweep, samples, as_json, as_csv)
    return FAILED if any(sample.failed for sample in samples) else HELD


def _report(sweep: Sweep, samples: list[Sample], as_json: bool, as_csv: bool) -> None:
    if as_json:
        points, runs = results.summarize(sweep, samples), results.list_runs(sweep, samples)
        document = {"title": sweep.title, "seeds": sweep.seeds, "points": points, "runs": runs}
        print(json.dumps(document, indent=1))
    else:
        print((results.write_csv if as_csv else results.write_table)(sweep, samples), end="")
    failures = [
        f"✗ {text} (with {sweep.describe(number)})" + (f": {remark}" if remark else "")
        for number, sample in enumerate(samples)
        for text, remark in zip(sample.failed, sample.remarks, strict=True)
    ]
    for line in failures[:FAILURES_SHOWN]:
        print(line, file=sys.stderr)
    if len(failures) > FAILURES_SHOWN:
        print(f"… and {len(failures) - FAILURES_SHOWN:,} more.", file=sys.stderr)


def play_all(sweep: Sweep, cores: int | None = None) -> Iterator[Sample]:
    """Yield the result of every run in order, using all cores by default. Raises `CommandRefused`."""
    workers = min(cores or multiprocessing.cpu_count(), sweep.run_count)
    # Spawning works the same on every platform, and it's safe if this process has threads.
    with multiprocessing.get_context("spawn").Pool(workers, _prepare_worker) as pool:
        yield from pool.imap(
            partial(play_one, metrics=sweep.metrics), map(sweep.scenario, range(sweep.run_count))
        )


def play_one(scenario: Scenario, metrics: Iterable[str] = ()) -> Sample:
    """Play one run to its end. Raises `CommandRefused`."""
    return finish(MeasuredRun(scenario, metrics).measure())


def _prepare_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # On Ctrl-C, the main process stops its workers.
    gc.set_threshold(OBJECTS_PER_COLLECTION, 1, 1)


def collect(
    sweep: Sweep, runs: Iterable[Sample], samples: list[Sample], *, prefix: str = "", progress: bool = True
) -> None:
    """Add each run's result to `samples`, which the caller keeps after Ctrl-C. Raises `CommandRefused`."""
    show = console.show_progress if progress else lambda text: None
    try:
        show(f"0 of {sweep.run_count:,} runs")
        for sample in runs:
            samples.append(sample)
            show(f"{len(samples):,} of {sweep.run_count:,} runs")
    except CommandRefused as problem:
        raise CommandRefused(f"{prefix}with {sweep.describe(len(samples))}: {problem}") from None
    finally:
        show("")
