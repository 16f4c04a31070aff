"""Reads histories from files and judges them, for `python -m server check FILE`.

`docs/histories.md` describes the formats. A file passes through these modules:

- `formats.py`: recognizes JSON, EDN and Jepsen's text, and returns each record's fields. `edn.py` parses EDN.
- `entries.py`: validates one record, which is the start or the end of an operation.
- `operations.py`: matches starts with ends.
- `hints.py`: suggests what else could explain a bad verdict.
- `command.py`: prints the verdicts and returns the exit status.
"""

from server.guarantees.histories.command import (
    LINEARIZABLE,
    NOT_JUDGED,
    NOT_LINEARIZABLE,
    check_file,
    describe,
    format_verdicts,
    run_check,
)
from server.guarantees.histories.entries import HistoryError
from server.guarantees.histories.formats import BYTES_MAX, LINES_MAX
from server.guarantees.histories.operations import read_history
from server.guarantees.linearizability import HistoryOperation, KeyVerdict, check_history

__all__ = [
    "BYTES_MAX",
    "LINEARIZABLE",
    "LINES_MAX",
    "NOT_JUDGED",
    "NOT_LINEARIZABLE",
    "HistoryError",
    "HistoryOperation",
    "KeyVerdict",
    "check_file",
    "check_history",
    "describe",
    "format_verdicts",
    "read_history",
    "run_check",
]
