"""Reads the files that a run is exported to."""

from __future__ import annotations

import json
import re

from server.runs.run.run import Run
from server.runs.sharing import exports


def written(run: Run, name: str) -> str:
    """Return the text of an exported file."""
    return "".join(exports.export(run, name)[1])


Stamp = tuple[str, dict[str, int], str]


def stamps(text: str) -> list[Stamp]:
    """Parse a log as ShiViz does, with the pattern in its first line."""
    parser, delimiter, log = text.split("\n", 2)
    assert delimiter == ""
    pattern = re.compile(f"^{parser.replace('(?<', '(?P<')}$", re.MULTILINE)
    found = [(match["host"], json.loads(match["clock"]), match["event"]) for match in pattern.finditer(log)]
    assert len(found) * 2 == log.count("\n"), "every line belongs to an event"
    return found
