"""Behind `python -m server sweep` and the experiments page: one scenario, played for many values and seeds.

- `sweep.py`: reads a file into one scenario for each value. `formulas.py` does its arithmetic.
- `metrics.py`: plays one run and measures it.
- `results.py`: the mean and the range over the seeds, as data, as a table and as CSV.
- `command.py`: spreads the runs over all cores and prints the results.
"""
