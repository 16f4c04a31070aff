"""Finds the two common reasons for a bad verdict that aren't the database's fault."""

from __future__ import annotations

from collections.abc import Sequence
from math import inf

from server.observers.guarantees.linearizability import EXPLORED_LEAST, HistoryOperation, search_history


def failed_write(
    counterexample: Sequence[HistoryOperation], operations: Sequence[HistoryOperation], initial: str | None
) -> HistoryOperation | None:
    """Return a failed operation of this key that would explain the counterexample if it had happened."""
    written = [each.value for each in counterexample if each.kind != "read"]
    for seen in counterexample:
        if seen.outcome != "ok" or seen.kind not in ("read", "cas"):
            continue
        value = _seen_value(seen)
        candidates = [
            each
            for each in operations
            if each.outcome == "failed" and each.kind != "read" and each.value == value
            if each.called < (seen.returned or 0)
            if each.kind != "cas" or value not in written  # It's normal for a cas to fail.
        ]
        if candidates:
            last = candidates[-1]
            # The counterexample may lack the write that a cas needs, so try it as a plain write.
            retried = last._replace(outcome="unknown", kind="write")
            together = sorted([*counterexample, retried], key=lambda each: each.called)
            if search_history(together, initial, EXPLORED_LEAST).held:
                return last
    return None


def likely_initial(operations: Sequence[HistoryOperation]) -> str | None:
    """Return a value that was seen before anyone could have written it, and before any write had ended."""
    first_end = inf
    first_calls: dict[str | None, int] = {}
    for each in operations:
        if each.kind != "read" and each.outcome != "failed":
            first_calls.setdefault(each.value, each.called)
            if each.outcome == "ok":
                first_end = min(first_end, each.returned or 0)
    for each in operations:
        if each.outcome == "ok" and each.kind in ("read", "cas") and each.called < first_end:
            value = _seen_value(each)
            if value is not None and first_calls.get(value, inf) > (each.returned or 0):
                return value
    return None


def _seen_value(operation: HistoryOperation) -> str | None:
    return operation.expected if operation.kind == "cas" else operation.value
