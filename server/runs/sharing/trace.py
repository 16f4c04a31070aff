"""Exports a run's full trace as JSON: its start, every command, every event, and the result.

{"format": "follow-the-leader-trace", "version": 1, "now_us": …,
 "run": …,            the result, as printed by `python -m server run FILE --json`
 "commands": [{"at_us": …, "text": …, "after": …}, …],
 "events": [{"sequence": …, "at_us": …, "cause": …, "name": …, "facts": {…}}, …]}
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import fields, is_dataclass
from typing import Any

from server.observers.language import print_command
from server.runs.run.outcome import outcome_of
from server.runs.run.run import Run
from server.runs.sharing.links import shared_run
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import Event

EVENTS_PER_PIECE = 500
_TO_COME = "?"
"""Stands for the fingerprint, which takes long, so that everything else is of one moment."""


def write_trace(run: Run) -> Iterator[str]:
    """Write the trace in pieces. Events that happen in the meantime are left out."""
    events = run.simulation.trace.copy()
    count = len(events)
    head = {
        "format": "follow-the-leader-trace",
        "version": 1,
        "now_us": run.now_us,
        "run": outcome_of(run, _TO_COME),
        "commands": [
            {"at_us": each.at_us, "text": each.text, "after": each.after} for each in shared_run(run).commands
        ],
    }
    text = json.dumps(head, ensure_ascii=False, indent=1)[:-2]
    fingerprint = ""
    for fingerprint in run.simulation.fingerprints():
        if not fingerprint:
            yield ""
    text = text.replace(f'"trace_sha256": "{_TO_COME}"', f'"trace_sha256": "{fingerprint}"', 1)
    yield f'{text},\n "events": [\n'
    for start in range(0, count, EVENTS_PER_PIECE):
        lines = (
            json.dumps(
                {
                    "sequence": event.sequence,
                    "at_us": event.at_us,
                    "cause": event.cause,
                    "name": event.name,
                    "facts": _facts(event),
                },
                ensure_ascii=False,
            )
            for event in events[start : min(start + EVENTS_PER_PIECE, count)]
        )
        yield ",\n".join(lines) + (",\n" if start + EVENTS_PER_PIECE < count else "\n")
    yield " ]}\n"


def _facts(event: Event) -> dict[str, Any]:
    return {name: _plain(value) for name, value in event.facts().items()}


def _plain(value: Any) -> Any:
    """Convert a fact to JSON types: records become objects, and commands become text."""
    if isinstance(value, Command):
        return print_command(value)
    if isinstance(value, tuple):
        names = getattr(value, "_fields", None)
        if names is None:
            return [_plain(each) for each in value]
    elif is_dataclass(value):
        names = [each.name for each in fields(value)]
    else:
        return value
    record = {name: _plain(getattr(value, name)) for name in names}
    kind = getattr(value, "kind", None)
    return record if "kind" in record or kind is None else {"kind": kind, **record}
