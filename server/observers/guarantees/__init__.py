"""Judges of a run: they check whether each promise was kept.

They work from the run's events and share no code with the replication they judge. These are the modules, in
the order that an event passes through them:

- `judges.py`: `Judges`, the class that others use. `observe(event)` passes each event to the judges that need
  it and returns their `Finding`s; `verdicts()` and `summary()` return the results so far.
- `observed.py`: the judges' own model of every replica's log. The *authoritative log* is that of the leader
  with the highest term.
- `ledger.py`: the history of every operation; which acknowledged writes are lost, and why.
- `reads.py`: which state each answer came from, and how stale it was.
- `sessions.py`: what one client can expect of its own operations.
- `invariants.py`: the protocol's own promises, such as one leader per term.
- `availability.py`: whether clients get answers.
- `linearizability.py`: a checker for any history of a register, with a small counterexample. `search.py`
  and `process_order.py` do its searching.
- `live.py`: the same verdict during a run, mostly without a search.
- `histories/`: reads histories from files, for `python -m server check`.
"""

from server.observers.guarantees.findings import Finding, Verdict
from server.observers.guarantees.histories import HistoryError, run_check
from server.observers.guarantees.judges import Judges
from server.observers.guarantees.ledger import Life
from server.observers.guarantees.linearizability import HistoryOperation, check_history
from server.observers.guarantees.live import as_history

__all__ = [
    "Finding",
    "HistoryError",
    "HistoryOperation",
    "Judges",
    "Life",
    "Verdict",
    "as_history",
    "check_history",
    "run_check",
]
