"""Behind `python -m server explore`: random runs with random faults, checked against the promises.

- `families/`: one `Profile` (`profile.py`) for each family, with its settings, faults, repairs and promises.
- `promises.py`: the promises that a run can make.
- `random_settings.py` and `random_faults.py`: draw a run's settings and moves from a seed.
- `moves.py`: single operations and faults. `fault_sequences.py` and `shard_moves.py` build on them.
- `cluster_under_test.py`: a cluster, its judges and what was done to it. `recovery.py` settles it.
- `case.py`: the run of one seed, a run replayed from its commands, and random faults on any cluster.
- `shrink.py`: reduces a run to the few commands that matter. `counterexample.py` writes them as a scenario.
- `losses.py`: the fewest faults that lose a write. `ordinary_faults.py`: five faults, each in many variants.
- `report.py`: prints the results for each policy.

`sweeps/` also plays many runs, but measures them instead of looking for broken promises.
"""

from server.runs.explore.case import Case, Played, disturb, play_seed, replay
from server.runs.explore.counterexample import is_reproduced, write_counterexample
from server.runs.explore.families import PROMISES, ROWS, row_of
from server.runs.explore.promises import POLICIES
from server.runs.explore.report import main
from server.runs.explore.shrink import shrink

__all__ = [
    "POLICIES", "PROMISES", "ROWS", "Case", "Played", "disturb", "is_reproduced", "main", "play_seed",
    "replay", "row_of", "shrink", "write_counterexample",
]  # fmt: skip
