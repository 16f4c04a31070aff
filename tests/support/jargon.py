"""A reader who knows no real system, and notices each word that the playground uses without explaining it."""

from __future__ import annotations

import re

from server.runs.run.run import Run
from tests.support.statements import Statement

JARGON = re.compile(
    r"\b(?!OK\b)[A-Z][A-Z_]{2,}(?: [A-Z]{2,})*\b|[+-][so]down|\bpg_\w+|\b(?:this term|assigned replica"
    r"|high watermark|Sentinel|leader key|agent|backlog|(?:full|partial) resync|errant transaction"
    r"|synchronous standby|slot|offset|page cache|unclean election|timeline|epoch|relay log|watchdog)(?=s?\b)"
)
"""Listed here, and not taken from the presets, so that a word that they forget is found."""
_EXPLAINS = re.compile(r"s?(?: \d+| [A-Z]\b)? \(|: |[^(]*\)")
"""After a word: plain words in brackets or after a colon, or the end of the brackets that it's in itself."""


class Reader:
    """Reads the captions and the summary of one run."""

    def __init__(self) -> None:
        self._known: set[str] = set()

    def unexplained(self, run: Run, statement: Statement) -> list[str]:
        """Return the words of a statement that are new, and come without plain ones."""
        # The person has just chosen that setting by its name.
        is_about_setting = statement.text.startswith(("The setting ", "The safety switch "))
        if statement.source not in ("caption", "summary") or is_about_setting or not run.commands:
            return []
        unexplained = []
        for match in JARGON.finditer(statement.text):
            if match[0] not in self._known and not _EXPLAINS.match(statement.text, match.end()):
                unexplained.append(f"jargon {match[0]}")
            self._known.add(match[0])
        return unexplained
