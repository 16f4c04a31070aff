"""The logs and terms that a run can start from, as the settings `logs` and `terms` store them.

`1,1,2/1/-` gives A three entries, B one and C none. `3,-,2` puts A in term 3, C in term 2, and B in the
highest term of any log. The checks refuse what breaks a rule of Raft. Logs that pass still run, even if
`cluster/log_history.py` finds that they're impossible.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import combinations, pairwise

from server.simulator.cluster.commands import refuse
from server.simulator.cluster.limits import LIMITS, NODE_LETTERS

NO_LOGS = "none"
HIGHEST = "highest"
NOTHING = "-"
STORED_CHARACTERS_MAX = LIMITS.nodes_max * LIMITS.given_entries_max * len(f"{LIMITS.given_term_max},")

Logs = Mapping[str, Sequence[int]]
"""The term of each entry, by the name of its log."""

_LOG, _TERM = r"(?:-|[0-9]{1,9}(?:,[0-9]{1,9})*)", r"(?:-|[0-9]{1,9})"


def is_stored(text: str) -> bool:
    """Return whether a text has the form in which logs are stored."""
    return re.fullmatch(f"{_LOG}(?:/{_LOG})*", text) is not None


def logs_of(stored: str) -> dict[str, tuple[int, ...]]:
    """Return each node's log; nothing if none are given. Raises `CommandRefused`."""
    if stored == NO_LOGS:
        return {}
    if not is_stored(stored):
        refuse("logs takes one term for each entry, and a slash between two logs: 1,1,2/1/-.")
    rows = [() if row == NOTHING else tuple(map(int, row.split(","))) for row in stored.split("/")]
    check_count(len(rows))
    return dict(zip(NODE_LETTERS, rows, strict=False))


def stated_terms(stored: str) -> dict[str, int]:
    """Return the terms that the setting states, by node. Raises `CommandRefused`."""
    if stored == HIGHEST:
        return {}
    if not re.fullmatch(f"{_TERM}(?:,{_TERM}){{0,{LIMITS.nodes_max - 1}}}", stored):
        refuse("terms takes one term for each node, such as 3,3,2.")
    pairs = zip(NODE_LETTERS, stored.split(","), strict=False)
    return {node: int(term) for node, term in pairs if term != NOTHING}


def highest_term(logs: Logs) -> int:
    """Return the highest term in any log, or 0 if all are empty."""
    return max((log[-1] for log in logs.values() if log), default=0)


def terms_of(logs: Logs, stated: Mapping[str, int]) -> dict[str, int]:
    """Return the term that each node starts in."""
    return {name: stated.get(name, highest_term(logs)) for name in logs}


def check_count(count: int) -> None:
    """Refuse more logs than a cluster has nodes."""
    if count > LIMITS.nodes_max:
        refuse(f"That's {count:,} logs. The limit is {LIMITS.nodes_max}, one for each node.")


def check_logs(logs: Logs) -> None:
    """Refuse logs that are too long or break a rule, and name that rule."""
    for name, log in logs.items():
        if len(log) > LIMITS.given_entries_max:
            refuse(f"{name} has {len(log):,} entries. The limit is {LIMITS.given_entries_max}.")
        for term in log:
            _check_range(name, term)
        for index, (before, term) in enumerate(pairwise(log), 2):
            if term < before:
                refuse(
                    f"In {name}, entry {index} has term {term}, after an entry of term {before}. "
                    "Terms never fall along a log."
                )
    for (one, ours), (other, theirs) in combinations(logs.items(), 2):
        same = [own == their for own, their in zip(ours, theirs, strict=False)]
        if False in same and True in same[(first := same.index(False)) :]:
            shared = same.index(True, first)
            refuse(
                f"{one} and {other} both have term {ours[shared]} at index {shared + 1}, but differ at index "
                f"{first + 1}. Logs that share an index and a term are identical up to there (log matching)."
            )


def check_terms(logs: Logs, stated: Mapping[str, int]) -> None:
    """Refuse terms that don't fit the logs, and name the rule."""
    for name, term in stated.items():
        if name not in logs:
            refuse(f"{name} has a term, but no log. Give its log too, or leave its term out.")
        if term:  # A node is in term 0 until it hears of an election.
            _check_range(name, term)
        if logs[name] and term < logs[name][-1]:
            refuse(
                f"{name} is in term {term}, but has an entry of term {logs[name][-1]}. "
                "A node's term is never below that of its last entry."
            )
    highest, majority = highest_term(logs), len(logs) // 2 + 1
    if logs and sum(term >= highest for term in terms_of(logs, stated).values()) < majority:
        refuse(
            f"An entry has term {highest}, so a majority has voted in that term. "
            f"At least {majority} nodes must be in term {highest} or later."
        )


def _check_range(name: str, term: int) -> None:
    if not 1 <= term <= LIMITS.given_term_max:
        hint = " Put a space between two entries." if term else " If yours start at 0, add 1 to each."
        refuse(f"{name} has term {term}, but terms go from 1 to {LIMITS.given_term_max}.{hint}")
