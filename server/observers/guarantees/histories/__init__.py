"""Reads histories from files and judges them, for `python -m server check FILE`.

`docs/histories.md` describes the formats. A file passes through these modules:

- `formats.py`: recognizes JSON, EDN and Jepsen's text, and returns each record's fields. `edn.py` parses EDN.
- `entries.py`: validates one record, which is the start or the end of an operation.
- `operations.py`: matches starts with ends.
- `hints.py`: suggests what else could explain a bad verdict.
- `command.py`: prints the verdicts and returns the exit status.
"""

from server.observers.guarantees.histories.command import run_check
from server.observers.guarantees.histories.entries import HistoryError

__all__ = ["HistoryError", "run_check"]
