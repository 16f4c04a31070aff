"""The lab: a learner writes the class `Replica`, and we search for the run that breaks it.

- `node.py` is what the learner's file sees. `program.py` loads that file, and `output.py` catches its output.
  `values.py` and `objects.py` check and copy its data, and `describing.py` writes that as text.
- `replica.py` and `controller.py` run it as a family of the simulator, with the state in `harness.py`.
- `stages/` has the tasks and scenarios, `search.py` the random ones, and `faults.py` their language.
- `trial.py` plays and judges one run, and `checking.py` searches and shrinks. `blame.py` and `exchanges.py`
  say what went wrong.
- `story.py` plays a failure again for the diagram, with `tracing.py`, `view.py` and `narration.py`.
- `worker.py` serves the browser, and `command.py` and `child.py` the command line. Both get `verdicts.py`, in
  the shapes of `schema.py`.

A learner's code never runs on the server, which may import only `stages` and `peers`. The learner's family
isn't in the table that settings choose from, so no link, file or command can name it.
"""
