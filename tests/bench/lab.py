"""Part `lab`: how long `lab check` takes for all six stages, compared with their runs alone.

Our time includes the start of the process, and the peer's doesn't.
"""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from server.teaching.lab.checking import play, play_random
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.stages import STAGES

from .measure import seconds_of, take_turns
from .report import Row


def lab() -> list[Row]:
    """Measure the whole command on our last solution."""
    source = STAGES[-1].solution

    def runs_alone() -> None:
        program = LearnerProgram(source)
        for stage in STAGES:
            for lines in stage.scenarios.values():
                play(program, stage, lines)
            for run in range(stage.runs):
                play_random(program, stage, run)

    with TemporaryDirectory() as folder:
        file = Path(folder, "replica.py")
        file.write_text(source, "utf-8")
        command = [sys.executable, "-m", "server", "lab", "check", str(file)]
        ours, peer = take_turns(
            lambda: seconds_of(lambda: subprocess.run(command, check=True, capture_output=True)),
            lambda: seconds_of(runs_alone),
            rounds=3,
        )
    runs = sum(len(stage.scenarios) + stage.runs for stage in STAGES)
    what = f"lab: all six stages on the command line, {runs} runs"
    alone = f"{peer:.1f} s, the runs alone"
    return [Row(what, f"{ours:.1f} s", alone, ours / peer)]
