"""Judges a history file and prints the result."""

from __future__ import annotations

import shlex
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import TextIO

from server.observers.guarantees.histories.entries import HistoryError, value_text
from server.observers.guarantees.histories.formats import read_initial
from server.observers.guarantees.histories.hints import failed_write, likely_initial
from server.observers.guarantees.histories.operations import Pairs, read_history
from server.observers.guarantees.linearizability import HistoryOperation, KeyVerdict, check_history
from server.simulator.cluster.phrases import counted

LINEARIZABLE, NOT_LINEARIZABLE, NOT_JUDGED = 0, 1, 2
"""Exit statuses: every key is linearizable; a key isn't; the file can't be judged."""


def run_check(
    path: str | Path, out: TextIO | None = None, initial: str = "null", pairs: Pairs | None = None
) -> int:
    """Judge a history file, print the result to `out` (by default standard output, with problems and notes on
    standard error), and return the exit status: 0 for linearizable, 1 for not, 2 for a file that can't be
    judged (invalid, or undecided within the search's limit)."""
    out, errors = (sys.stdout, sys.stderr) if out is None else (out, out)
    try:
        first_value = value_text(read_initial(initial))
        operations, notes = read_history(path, pairs)
    except HistoryError as problem:
        print(problem, file=errors)
        return NOT_JUDGED
    verdicts, hints = _with_hints(check_history(operations, initial=first_value), operations, first_value)
    for line in format_verdicts(verdicts):
        print(line, file=out)
    out.flush()  # Keeps the notes last if both streams go to one file.
    for note in notes + hints:
        print(f"Note: {note}", file=errors)
    held = [verdict.held for verdict in verdicts]
    if False in held:
        return NOT_LINEARIZABLE
    return NOT_JUDGED if None in held else LINEARIZABLE


def _with_hints(
    verdicts: list[KeyVerdict], operations: list[HistoryOperation], initial: str | None
) -> tuple[list[KeyVerdict], list[str]]:
    """Add to each counterexample the failed write that would explain it. Return one hint of each kind."""
    refuted: dict[str, list[HistoryOperation]] = {each.key: [] for each in verdicts if each.held is False}
    for operation in operations:
        if operation.key in refuted:
            refuted[operation.key].append(operation)
    explained, hints = [], dict[str, str]()
    for verdict in verdicts:
        part = refuted.get(verdict.key, [])
        if (failed := failed_write(verdict.counterexample, part, initial)) is not None:
            together = sorted([*verdict.counterexample, failed], key=lambda operation: operation.called)
            verdict = verdict._replace(counterexample=tuple(together))
            hints.setdefault(
                "fail",
                f"{failed.label} by process {failed.process} was recorded as fail, which means that it "
                "didn't happen. If its outcome is unknown, as after a timeout, record it as info.",
            )
        elif initial is None and (value := likely_initial(part)) is not None:
            hints.setdefault(
                "initial",
                f"{verdict.key} had the value {value} before anyone wrote it. If that's its initial value, "
                f"add --initial {shlex.quote(value)}",
            )
        explained.append(verdict)
    return explained, list(hints.values())


def format_verdicts(verdicts: list[KeyVerdict]) -> Iterator[str]:
    """Return the lines to print: a verdict for each key, followed by its counterexample, and a total."""
    for verdict in verdicts:
        operations = counted(verdict.operations, "operation")
        yield f"{verdict.key}: {verdict.says} ({operations})"
        for operation in verdict.counterexample:
            yield f"    {describe(operation)}"
    good = sum(verdict.held is True for verdict in verdicts)
    bad = sum(verdict.held is False for verdict in verdicts)
    total = counted(len(verdicts), "key")
    undecided = len(verdicts) - good - bad
    yield f"{total}: {good:,} linearizable, {bad:,} not" + (f", {undecided:,} undecided" if undecided else "")


def describe(operation: HistoryOperation) -> str:
    """Return `process 1: read 2, from 7 to 9`, with the file's times or line numbers."""
    is_answered = operation.returned_at is not None and operation.outcome != "unknown"
    until = f"to {operation.returned_at}" if is_answered else "without an answer"
    if operation.outcome == "failed":
        until += ", recorded as fail"
    return f"process {operation.process}: {operation.label}, from {operation.called_at} {until}"
