"""The time a sweep takes on two cores, compared with playing its runs one by one, as `run` does.

The peer's time is projected from the first seed.
"""

from __future__ import annotations

from server.runs.explore.sweeps.command import play_all
from server.runs.explore.sweeps.sweep import read_sweep
from server.runs.run.run import Run

from .measure import seconds_of
from .report import Row

FILE = """
vary: { replication: [async, semi-sync, quorum, sync] }
seeds: 50
settings: { outstanding: none }
script: [load writes 10/s, load reads 40/s by 2, wait 60s]
"""


def sweep() -> list[Row]:
    """Measure the whole sweep. The peer's time is projected from the first seed."""
    plan = read_sweep(FILE, "benchmark")
    ours = seconds_of(lambda: list(play_all(plan, cores=2)))
    peer = plan.seeds * sum(seconds_of(Run(scenario=point.scenario).play_script) for point in plan.points)
    what = f"sweep: {plan.run_count} runs of 60 s at 50 operations/s, 2 cores"
    one_by_one = f"about {peer:.0f} s one by one"
    return [Row(what, f"{ours:.0f} s", one_by_one, ours / peer)]
