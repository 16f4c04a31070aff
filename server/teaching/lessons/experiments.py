"""Experiments: the sweep files in `lessons/experiments/`, and the runs of them that have been played.

A run always gives the same result, so each is played only once, however many visitors ask for it.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from server.runs.explore.sweeps import results
from server.runs.explore.sweeps.metrics import METRICS, MeasuredRun, Sample
from server.runs.explore.sweeps.sweep import Sweep, read_sweep
from server.runs.sharing.links import shared_run, write_link
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import load_text
from server.teaching.lessons.folders import scene_id
from server.teaching.lessons.lookup import BrokenFile, NoSuchPage
from server.work import Work

STEPS_PER_PAUSE = 30
"""How many steps are played before other work can have a turn: about a millisecond."""
EVENTS_FREED_PER_PAUSE = 1_000


@dataclass(slots=True)
class SharedSweep:
    """A sweep that the page can plot, and the runs that have been played so far."""

    text: str
    sweep: Sweep
    samples: list[Sample] = field(default_factory=list)
    links: list[str | None] = field(default_factory=list)
    """The query that opens each point's first run in the playground, or None if it's too long for a link."""
    given: list[Sample] = field(default_factory=list)
    """The first point's runs, by seed. They're played ahead, so that the point stays where it's given."""

    def next_run(self, count: int) -> Work[None] | None:
        """Return the work for one more of the first `count` runs, or None if all have been played."""
        played = len(self.samples)
        return self.play(played) if played < min(count, self.sweep.run_count) else None

    def next_given(self) -> Work[None] | None:
        """Return the work for one more of the first point's runs, or None if all have been played."""
        played = len(self.given)
        return self.play_given(played) if played < self.sweep.seeds else None

    def play(self, number: int) -> Work[None]:
        """Play the next run, unless another visitor already has. Raises `CommandRefused`."""
        if number != len(self.samples):
            return
        seed, point = divmod(number, len(self.sweep.points))
        if point == 0:
            yield from self.play_given(seed)
        self.samples.append(self.given[seed] if point == 0 else (yield from self._measure(number)))

    def play_given(self, seed: int) -> Work[None]:
        """Play the first point's next run, unless another visitor already has. Raises `CommandRefused`."""
        if seed == len(self.given):
            self.given.append((yield from self._measure(seed * len(self.sweep.points))))

    def _measure(self, number: int) -> Work[Sample]:
        run = MeasuredRun(self.sweep.scenario(number))
        sample = yield from run.measure(STEPS_PER_PAUSE)
        if sample.failed:
            raise CommandRefused(f"With {self.sweep.describe(number)}, this didn't hold: {sample.failed[0]}.")
        if number == len(self.links) < len(self.sweep.points):
            try:
                self.links.append(write_link(shared_run(run)))
            except CommandRefused:
                self.links.append(None)
        # The garbage collector would free all this much later, and all at once.
        for sequence in range(0, run.event_count, EVENTS_FREED_PER_PAUSE):
            run.judges.forget_before(sequence)
            yield
        return sample

    def report(self, count: int) -> dict[str, Any]:
        """Return the results of the first runs."""
        samples = self.samples[:count]
        points = results.summarize(self.sweep, samples)
        return {"ok": True, "runs": len(samples), "points": points, "links": self.links[:count]}

    def report_given(self) -> dict[str, Any]:
        """Return the first point's results over all seeds, or None while some are still to be played."""
        is_whole = len(self.given) == self.sweep.seeds
        return {"ok": True, "given": results.spreads(self.sweep, self.given) if is_whole else None}

    def table(self, count: int) -> str:
        """Return the first runs as CSV."""
        return results.write_csv(self.sweep, self.samples[:count])

    def outline(self) -> dict[str, Any]:
        """Return what the page needs to draw the empty chart."""
        sweep = self.sweep
        metrics = {name: METRICS[name] for name in sweep.metrics}
        return {
            "title": sweep.title,
            "axis": sweep.texts["axis"] or sweep.varied[0],
            "label": sweep.texts["label"] or "{x}",
            "values": [point.values[sweep.varied[0]] for point in sweep.points],
            "top": sweep.top,
            "runs": sweep.run_count,
            "metrics": [
                {"name": name, "title": each.title, "unit": each.unit, "says": each.says}
                for name, each in metrics.items()
            ],
        }


class Experiments:
    """The experiments of all lessons folders. A file that has changed starts over."""

    def __init__(self, folders: list[Path]) -> None:
        self.folders = folders
        self._known: dict[str, SharedSweep] = {}
        self._has_read_all = False

    def files(self) -> dict[str, Path]:
        """Return every experiment's file by its id. If two folders have the same id, the later one wins."""
        return {
            scene_id(path): path
            for each in self.folders
            for path in sorted(each.glob("experiments/[!._]*.yaml"))
        }

    def find(self, name: str) -> SharedSweep:
        """Return an experiment. Raises `NoSuchPage`, or `BrokenFile` if its file has an error."""
        path = self.files().get(name)
        if path is None:
            raise NoSuchPage(f"There's no experiment called {name[:60]} here.")
        try:
            return self._read(name, path)
        except CommandRefused as problem:
            raise BrokenFile("This experiment's file has an error.", str(problem)) from None

    def reading(self) -> Work[None] | None:
        """Return the work of reading all files for the first time, or None if that's done."""

        def read() -> Work[None]:
            for name, path in self.files().items():
                with suppress(CommandRefused):  # `find` gives the reason.
                    self._read(name, path)
                yield
            self._has_read_all = True

        return None if self._has_read_all else read()

    def titles(self) -> dict[str, str]:
        """Return every experiment's title by its id. One whose file has an error goes by the file's name."""
        titles = {}
        for name, path in self.files().items():
            try:
                titles[name] = self._read(name, path).sweep.title
            except CommandRefused:
                titles[name] = path.name
        return titles

    def _read(self, name: str, path: Path) -> SharedSweep:
        text = load_text(path)
        if name not in self._known or self._known[name].text != text:
            sweep = read_sweep(text, path.name)
            if len(sweep.varied) > 1 or len(sweep.points) < 2 or not (sweep.top and sweep.texts["ask"]):
                raise CommandRefused(
                    f"{path.name}: an experiment needs ask, top, and one varied name with two or more values."
                )
            if not set(sweep.metrics) <= set(METRICS):
                raise CommandRefused(f"{path.name}: an experiment can only measure {', '.join(METRICS)}.")
            self._known[name] = SharedSweep(text, sweep)
        return self._known[name]
