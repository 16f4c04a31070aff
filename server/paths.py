"""Finds the folders of non-Python files: static, templates and lessons.

In a checkout they're next to `server/`, in an installed package inside it. No other module may depend on the
folder that the server was started from.
"""

from __future__ import annotations

import sys
from pathlib import Path

_PACKAGE = Path(__file__).resolve().parent
_BROWSER_LIBRARY = "vendor/socket.io.esm.min.js"
"""A file in `static` that every page needs and that only the installation downloads."""


def folder(name: str) -> Path:
    """Return the folder `name`. Raises `FileNotFoundError` if the installation is incomplete."""
    for root in (_PACKAGE.parent, _PACKAGE):
        # Next to an installed package are other people's packages, so look there only in a checkout.
        is_ours = root is _PACKAGE or (root / "pyproject.toml").is_file()
        if is_ours and (root / name).is_dir():
            return root / name
    raise FileNotFoundError(f"The folder {name} is missing from this installation.")


def missing() -> str | None:
    """Return a file or folder that's missing and that every page needs, or None if nothing is missing."""
    try:
        library = folder("static") / _BROWSER_LIBRARY
    except FileNotFoundError:
        return "static"
    return None if library.is_file() else str(library)


def command() -> str:
    """Return the command that started this program, for hints: `follow-the-leader` or `python -m server`."""
    return "follow-the-leader" if Path(sys.argv[0]).stem == "follow-the-leader" else "python -m server"
