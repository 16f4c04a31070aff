"""Writes a broken promise as a scenario file that `python -m server run` replays.

The file ends by expecting the breach (`expect lost == 1`), so playing it returns exit status 0 only as long
as the breach can be reproduced.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from itertools import groupby

from server.observers.language import print_command, print_time, print_value
from server.observers.language.vocabulary import FACTS
from server.runs.explore.case import Case
from server.runs.explore.families import SENTENCES
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.settings import MILLISECOND, SECOND


def write_counterexample(case: Case) -> str:
    """Return the scenario's text. Its expectation has been verified by playing it."""
    text = ""
    for expectation in _expectations(case):
        for at_us in _moments(case.end_us):
            text = _text(case, expectation, at_us)
            if not expectation or is_reproduced(text):
                return text
    return text


def is_reproduced(text: str) -> bool:
    """Play a scenario, and return whether its expectations hold. One about a crash of the program has
    none."""
    run = Run(scenario=read_scenario(text, "counterexample"), operations_shown=100_000, is_drawn=False)
    run.play_script()
    return bool(run.script.expectations) and all(each.held for each in run.script.expectations)


def _moments(time_us: int) -> Iterable[int]:
    """Yield times to check for the breach: the next round times after it, then its exact time."""
    for unit_us in (SECOND, 100 * MILLISECOND, MILLISECOND):
        yield -(-time_us // unit_us) * unit_us
    yield time_us


def _expectations(case: Case) -> tuple[str, ...]:
    """Return expressions that describe the breach, the plainest first."""
    breach = case.breach
    assert breach is not None
    promise = breach.promise
    if breach.shown_by:
        return breach.shown_by
    if promise == "durable":
        return ("lost == 1", "lost > 0", "ever(lost > 0)")
    if promise in ("linearizable", "writes_linearizable"):
        return ("not linearizable",)
    if promise == "runs_on":
        return ("",)
    return (f"not {promise}",) if promise in FACTS else ("violations > 0",)


def _text(case: Case, expectation: str, at_us: int) -> str:
    breach = case.breach
    assert breach is not None
    settings = ", ".join(f"{name}: {print_value(name, value)}" for name, value in case.settings.items())
    lines = [
        f"title: {_quoted(f'Broken: {SENTENCES[breach.promise]}')}",
        f"about: {_quoted(breach.says)}",
        f"seed: {case.seed}",
        f"settings: {{ {settings} }}" if settings else "settings: {}",
        "script:",
    ]
    last_us = 0
    for time_us, entries in groupby((*case.entries, *case.last_entries), key=lambda entry: entry.at_us):
        texts = [print_command(entry.command) for entry in entries]
        lines.append(_line(time_us, texts))
        last_us = time_us
    if expectation:
        lines.append(_line(max(at_us, last_us), [f"expect {expectation}"]))
    return "\n".join(lines) + "\n"


def _line(at_us: int, texts: list[str]) -> str:
    quoted = [_quoted(text) for text in texts]
    do = quoted[0] if len(quoted) == 1 else f"[{', '.join(quoted)}]"
    return f"  - {{ at: {print_time(at_us)}, do: {do} }}"


def _quoted(text: str) -> str:
    """Return a YAML scalar, quoted unless it's unambiguous without quotes."""
    if re.fullmatch(r"[A-Za-z][\w .()=/<>-]*", text, re.ASCII):
        return text
    return json.dumps(text, ensure_ascii=False)
