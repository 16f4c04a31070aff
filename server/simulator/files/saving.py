"""Writes a subcommand's files. `__main__.py` turns a failure into one line."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path


class UnwritableFile(OSError):
    """A file couldn't be written. The message is a sentence for a person."""


def save_text(path: Path, text: str) -> None:
    """Write a file, and create its folder. A full disk leaves the old text. Raises `UnwritableFile`."""
    target = path.resolve()
    draft = target.with_name(f".{target.name}.new")
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        draft.write_text(text, "utf-8")
        draft.replace(target)
    except OSError as problem:
        with suppress(OSError):
            draft.unlink()
        raise UnwritableFile(f"Couldn't write {path}: {problem.strerror}.") from None
