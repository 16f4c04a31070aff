"""Makes output safe on a console that doesn't use UTF-8, such as a redirected one on Windows."""

from __future__ import annotations

import io
import sys
from pathlib import Path

BAD_USE = 2
"""Exit code for a wrong flag, an unusable file or an unusable port."""
OUT_OF_MEMORY = 3
"""Exit code if the machine has too little memory for the job."""
INTERRUPTED = 130
"""Exit code after Ctrl-C: 128 + SIGINT, as in a shell."""
STANDARD_INPUT = Path("<stdin>")
"""The file that `-` stands for on the command line."""


def prepare(*, is_for_programs: bool = False) -> None:
    """Make standard output and standard error escape what they can't print. Programs always get UTF-8."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            encoding = "utf-8" if is_for_programs and stream is sys.stdout else None
            stream.reconfigure(encoding=encoding, errors="backslashreplace")


def show_progress(text: str) -> None:
    """Show a short line on standard error in place of the last, in a terminal or notebook. "" clears it."""
    if sys.stderr is not None and (sys.stderr.isatty() or "ipykernel" in sys.modules):
        print(f"\r{text:30}\r", end="", file=sys.stderr, flush=True)
