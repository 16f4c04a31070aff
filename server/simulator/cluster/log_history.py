"""Looks for a proof that Raft can't have produced some logs, on these nodes and without a lost disk.

The leader of a term was elected with the entries that come before that term's first one. A node with a more
up-to-date log can't have voted for it (Raft §5.4.1). Today's logs don't say who had which entry back then:
a later leader may have copied it, as in figure 8 of the paper, and left no entry of its own. But somebody
had it, and entries that conflict were on different nodes.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import combinations

from server.simulator.cluster.given_logs import Logs
from server.simulator.cluster.phrases import listed

Log = tuple[int, ...]

UNPROVED = "We haven't proved that Raft can produce these logs"


def history_of(logs: Logs, stated: Mapping[str, int]) -> str:
    """Say whether Raft can have produced logs that `check_logs` and `check_terms` have passed."""
    return " ".join(verdict_on(logs, stated)).strip()


def verdict_on(logs: Logs, stated: Mapping[str, int]) -> tuple[str, str]:
    """Return the two parts of `history_of`: the verdict, and the reasons for it."""
    if not any(logs.values()):
        return "", ""
    if reason := why_impossible(logs, stated):
        return "Raft can't have produced these logs.", reason
    checked = "We checked where each term begins and who could have voted, and found no conflict."
    return f"{UNPROVED}.", _doubt(logs) or checked


def why_impossible(logs: Logs, stated: Mapping[str, int]) -> str:
    """Return why no elections lead to these logs and current terms. Empty if we know no reason."""
    terms = _terms(logs)
    for term in terms:
        firsts = [(name, log.index(term) + 1) for name, log in logs.items() if term in log]
        for (one, ours), (other, theirs) in combinations(firsts, 2):
            if ours != theirs:
                return (
                    f"Term {term} begins at index {ours} in {one}, but at index {theirs} in {other}. "
                    "A term has only one leader, so it begins at one index."
                )
    return next(filter(None, (_why_not_elected(logs, stated, term) for term in terms)), "")


def _why_not_elected(logs: Logs, stated: Mapping[str, int], term: int) -> str:
    too_early = [name for name in logs if stated.get(name, term) < term]
    # Such a node has only followed leaders whose entries we know, and none of them had its last entry.
    unchanged = [
        name
        for name in _ahead_without_source(logs, term)
        if stated.get(name, 0) >= term and set(range(term, stated[name] + 1)) <= set(_terms(logs))
    ]
    older = {name: _before(log, term) for name, log in logs.items()}
    known = [older[name] for name in too_early + unchanged]
    branches = {
        log: name
        for name, log in reversed(older.items())
        if _is_ahead(log, _elected_with(logs, term))
        and log not in known
        and not any(other != log and _is_prefix(log, other) for other in older.values())
    }
    if len(logs) - len(known) - len(branches) >= _majority(logs):
        return ""
    reasons = []
    if too_early:
        reasons.append(f"{listed(too_early)} never reached that term.")
    if unchanged:
        reasons.append(f"{listed(unchanged)} already had a more up-to-date log.")
    entries = [f"{name}'s entry {len(log)}" for log, name in reversed(branches.items())]
    if len(entries) == 1:
        reasons.append(f"The node that had {entries[0]} would have refused.")
    elif entries:
        reasons.append(
            f"{listed(entries)} conflict, so {len(entries)} different nodes had them. "
            "Each of those had a more up-to-date log, and would have refused."
        )
    return f"{_needs(logs, term)}. {' '.join(reasons)}"


def _doubt(logs: Logs) -> str:
    """Return the usual argument against some logs, which overlooks leaders that left no entry."""
    for term in _terms(logs):
        ahead = _ahead_without_source(logs, term)
        if len(logs) - len(ahead) < _majority(logs):
            return (
                f"{_needs(logs, term)}, but {listed(ahead)} would refuse with today's logs. "
                "That only works if a later leader copied entries to them, and left none of its own."
            )
    return ""


def _needs(logs: Logs, term: int) -> str:
    log = _elected_with(logs, term)
    had = f"a log that ended at index {len(log)}, in term {log[-1]}" if log else "an empty log"
    return f"The leader of term {term} needed {_majority(logs)} votes with {had}"


def _ahead_without_source(logs: Logs, term: int) -> list[str]:
    """Return the nodes that would refuse a term's leader, with an entry that no later term builds on."""
    later = [log for log in logs.values() if log and log[-1] >= term]
    return [
        name
        for name, log in logs.items()
        if _is_ahead(log, _elected_with(logs, term)) and not any(_is_prefix(log, other) for other in later)
    ]


def _terms(logs: Logs) -> list[int]:
    return sorted({term for log in logs.values() for term in log})


def _majority(logs: Logs) -> int:
    return len(logs) // 2 + 1


def _before(log: Sequence[int], term: int) -> Log:
    return tuple(each for each in log if each < term)


def _elected_with(logs: Logs, term: int) -> Log:
    return next(_before(log, term) for log in logs.values() if term in log)


def _is_ahead(log: Sequence[int], other: Sequence[int]) -> bool:
    return (tuple(log[-1:]), len(log)) > (tuple(other[-1:]), len(other))


def _is_prefix(log: Sequence[int], other: Sequence[int]) -> bool:
    return tuple(log) == tuple(other[: len(log)])
