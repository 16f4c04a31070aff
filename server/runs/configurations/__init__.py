"""Behind `/systems/configuration`: a real file sets up a preset, and a search tries to lose a write.

- `pasted.py`: takes prompts and a template's tags out of the text.
- `finding.py`: finds one server's lines, in its own file (`formats.py`, `syntax.py`) or in `wrappers/`.
- `servers/`: reads those lines as the real server does, into a `Meaning` (`meaning.py`).
  `hazards.py` lists the harmful values that the simulator doesn't have.
- `setup.py`: fits that to the preset. `spelling.py` writes a setting back; `examples.py` has files to try.
- `verdict.py`: the table of `explore/ordinary_faults.py` for those settings, and its headline.
- `procedures/`: the advice for each system. `changes.py` measures the first procedure that a file lacks.
- `answers.py`: the page's requests.

A file may have passwords. Nothing here keeps its text, no refusal quotes it, and a value leaves only as the
preset spells it.
"""
