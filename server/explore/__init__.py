"""Behind `python -m server explore`: random runs with random faults, checked against the promises.

- `promises.py`: `PROMISES`, the guarantees of each replication policy, and why they hold.
- `chaos.py`: draws a run's settings and moves from a seed; `disturb` does the same to any cluster.
- `moves.py`: single operations and faults. `storms.py`: harmful sequences of faults.
- `trial.py`: a cluster with its judges, and the record of what was done to it.
- `case.py`: the run of one seed, and a run replayed from its commands.
- `shrink.py`: reduces a run to the few commands that matter. `story.py`: writes them as a scenario file.
- `report.py`: prints the results for each policy.

`sweeps/` also plays many runs, but measures them instead of looking for broken promises.
"""

from server.explore.case import Case, Played, play_seed, replay
from server.explore.chaos import disturb
from server.explore.counterexample import is_reproduced, write_story
from server.explore.promises import POLICIES, PROMISES, ROWS, row_of
from server.explore.report import main
from server.explore.shrink import shrink

__all__ = [
    "POLICIES", "PROMISES", "ROWS", "Case", "Played", "disturb", "is_reproduced", "main", "play_seed",
    "replay", "row_of", "shrink", "write_story",
]  # fmt: skip
