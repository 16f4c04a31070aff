"""Reads a text file."""

from __future__ import annotations

from pathlib import Path

from server.cluster.commands import CommandRefused

FILE_BYTES_MAX = 256 * 1024
"""The largest scenario file accepted."""


def load_text(path: Path, bytes_max: int = FILE_BYTES_MAX) -> str:
    """Return the text of a scenario file. Raises `CommandRefused` with the file's name and the reason."""
    try:
        with path.open("rb") as file:  # Some files have no size and no end.
            content = file.read(bytes_max + 1)
        if len(content) > bytes_max:
            raise CommandRefused(f"{path.name}: the file is too large. The limit is {bytes_max // 1024} KiB.")
        return content.decode("utf-8")
    except OSError as problem:
        raise CommandRefused(f"{path}: {problem.strerror}.") from None
    except UnicodeDecodeError:
        raise CommandRefused(f"{path.name}: this isn't a UTF-8 text file.") from None
