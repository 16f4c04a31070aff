"""One run: its pipeline, script, branches, files and frames. Start at `run.py`.

Three shortcuts make a run faster, and change no outcome:

- While events are routine and no condition watches them, the core takes up to 100 steps at once. A subclass
  of `Run` that reads the cluster after every event must set `plays_batches = False`.
- With `is_drawn=False`, as in sweeps and searches, no patches, key moments or traffic samples are built.
- Inside `Run.fast_forward()`, which replays a room or goes back in time, no patches are built.

The busiest classes have `__slots__`, because on Python 3.11 an object without them is slower once a
checkpoint has copied it. A run is freed as soon as nothing refers to it, so its parts mustn't hold a strong
reference back: see `part.py`.
"""
