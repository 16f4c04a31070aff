"""A run is a pure function of settings, seed and commands, in every process."""

from __future__ import annotations

import subprocess
import sys

import pytest

from server.simulator.cluster import Simulation, commands
from tests.support.driving import SECOND, after
from tests.support.serving import ROOT

STORY = """
import sys
from server.simulator.cluster import Settings, Simulation, commands
run = Simulation(Settings(nodes=5, replication="quorum", reads="any"), int(sys.argv[1]))
run.execute(commands.StartLoad("write", 90_000))
run.execute(commands.StartLoad("read", 70_000, "2"))
run.execute(commands.SetLoss("all", None, False, 10))
for at_s, command in enumerate([
    commands.Kill("leader"), commands.Partition((("B", "C"),)), commands.Heal(), commands.Restart("A"),
    commands.AddNode("F"), commands.Pause("freshest"), commands.SetSetting("replication", "sync"),
]):
    run.run_until(at_s * 7_000_000)
    run.execute(command)
run.run_until(60_000_000)
print(len(run.trace), run.trace_sha256())
"""


def fingerprint(seed: int, hash_seed: str) -> str:
    """Play the story in its own process, and return the event count and trace hash."""
    done = subprocess.run(
        [sys.executable, "-c", STORY, str(seed)],
        cwd=ROOT,
        env={"PYTHONPATH": str(ROOT), "PYTHONHASHSEED": hash_seed},
        capture_output=True,
        text=True,
        check=True,
    )
    return done.stdout


@pytest.mark.slow
def test_same_seed_gives_the_same_trace_in_any_process() -> None:
    """The same seed gives the same trace in every process, regardless of Python's hash seed."""
    first = fingerprint(7, "1")
    assert int(first.split()[0]) > 5_000
    assert fingerprint(7, "2") == first


def test_another_seed_gives_another_trace() -> None:
    """Different seeds give different traces."""
    traces = set()
    for seed in range(8):
        traces.add(after(Simulation(seed=seed), 10 * SECOND).trace_sha256())
    assert len(traces) == 8


def test_a_snapshot_continues_to_the_same_trace() -> None:
    """A restored simulation ends with the same events as the original, and doesn't disturb it."""
    original = Simulation(seed=7)
    original.execute(commands.Write("x", "1"))
    original.run_until(SECOND // 2)
    snapshot = original.snapshot()
    for run in (original, copy := Simulation.restored(snapshot)):
        run.execute(commands.Kill("leader"))
        run.run_until(20 * SECOND)
    assert copy.trace_sha256() == original.trace_sha256()
    assert len(snapshot.trace) < len(copy.trace)
