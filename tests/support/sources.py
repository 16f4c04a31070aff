"""Reads source files for tests that search them."""

from __future__ import annotations

import re
from pathlib import Path

COMMENT = re.compile(r'/\*.*?\*/|\{#.*?#\}|""".*?"""|^\s*(?://|#) [^\n]*', re.DOTALL | re.MULTILINE)


def code(path: Path) -> str:
    """Return a file's text without its comments."""
    return COMMENT.sub("", path.read_text("utf-8"))
