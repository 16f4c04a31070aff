"""Measures the lab's judge: it must fail each mutant of a right solution, unless that mutant is right too.

`python -m tests.support.lab_mutants` prints the counts. It exits with 1 if the survivors differ from those
that `tests/teaching/lab/survivors.toml` gives a reason for.
"""

from __future__ import annotations

import argparse
import sys
import time
import tomllib
from collections.abc import Iterator, Mapping
from pathlib import Path

from server.teaching.lab.checking import play, play_random
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.stages import STAGES, LabStage
from tests.support.lab_solutions import RIGHT
from tests.support.mutation import mutants

SOLUTIONS = {
    **{f"stage {stage.number}": (stage.solution, stage.number) for stage in STAGES[:4]},
    **{shape: (source, len(STAGES)) for shape, source in RIGHT.items()},
}
"""Each right solution, and the last stage that it passes."""
CheckedRun = tuple[LabStage, str | int]
"""A stage, with the title of a scenario or the number of a random run."""


def right_mutants(solution: str) -> list[str]:
    """Return the names of the mutants that have a reason to survive."""
    groups = tomllib.loads((Path(__file__).parents[1] / "teaching/lab/survivors.toml").read_text("utf-8"))[
        "right"
    ]
    return [name for each in groups if solution in each["of"] and each["because"] for name in each["mutants"]]


def runs_of(last_stage: int) -> list[CheckedRun]:
    """Return the runs of a check, the cheap and the likely killers first."""
    stages = STAGES[:last_stage]
    named: list[CheckedRun] = [(stage, title) for stage in stages for title in stage.scenarios]
    numbered = [(stage, run) for stage in stages for run in range(stage.runs)]
    return [*named, *sorted(numbered, key=lambda each: each[1] / each[0].runs)]


def killers(
    sources: Mapping[str, str], runs: list[CheckedRun], seed: int = 0
) -> Iterator[tuple[str, CheckedRun | None]]:
    """Yield each name with the first run that its source fails, or None. That run moves to the front."""
    for name, source in sources.items():
        program = LearnerProgram(source)
        killer = next((run for run in runs if _fails(program, *run, seed)), None)
        if killer is not None:
            runs.insert(0, runs.pop(runs.index(killer)))
        yield name, killer


def _fails(program: LearnerProgram, stage: LabStage, run: str | int, seed: int) -> bool:
    if isinstance(run, str):
        return play(program, stage, stage.scenarios[run]).failure is not None
    return play_random(program, stage, run, seed).failure is not None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--of", action="append", choices=SOLUTIONS, help="mutate only this solution")
    parser.add_argument("--only", choices=("right", "wrong"), help="only mutants with a reason, or without")
    parser.add_argument("--seed", type=int, default=0, help="as for lab check")
    flags, surprises = parser.parse_args(), 0
    for solution in flags.of or SOLUTIONS:
        (source, last_stage), right, survivors = SOLUTIONS[solution], right_mutants(solution), 0
        sources = {
            name: text
            for name, text in mutants(source).items()
            if flags.only in (None, "right" if name in right else "wrong")
        }
        for name, killer in killers(sources, runs_of(last_stage), flags.seed):
            survivors += killer is None
            if (killer is None) != (name in right):
                surprises += 1
                print(f"  {name}:", f"fails {killer[0].id}, run {killer[1]!r}" if killer else "survives")
        print(f"{solution}: {len(sources)} mutants, {survivors} survive", flush=True)
    print(f"{surprises} unexpected, in {time.process_time():.0f} s of processor time")
    return int(surprises > 0)


if __name__ == "__main__":
    sys.exit(main())
