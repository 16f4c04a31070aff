"""Turns the bytes of a file or an upload into text."""

from __future__ import annotations

import os
from pathlib import Path

import webencodings

from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.console import STANDARD_INPUT

FILE_BYTES_MAX = 256 * 1024
"""The largest scenario, sweep or lesson file accepted."""
_NOT_TEXT = (
    "this isn't a text file in UTF-8. "
    "Save the file as UTF-8 plain text: most editors offer that under Save As."
)


class UnreadableFile(CommandRefused):
    """A mistake in a file. Its parts are kept for readers that word their errors in their own way."""

    def __init__(self, name: str, reason: str, line: int | None = None) -> None:
        super().__init__(name, reason, line)
        self.name, self.reason, self.line = name, reason, line

    def __str__(self) -> str:
        return f"{self.name}{'' if self.line is None else f', line {self.line}'}: {self.reason}"


def load_text(path: Path, bytes_max: int = FILE_BYTES_MAX) -> str:
    """Return the text of a file, as `decode` reads it. Raises `UnreadableFile`."""
    try:
        with open(0, "rb", closefd=False) if path == STANDARD_INPUT else path.open("rb") as file:
            check_size(os.fstat(file.fileno()).st_size, path.name, bytes_max)
            content = file.read(bytes_max + 1)  # Some files have no size and no end.
    except OSError as problem:
        raise UnreadableFile(str(path), f"{problem.strerror}.") from None
    except ValueError:  # The path contains a zero byte.
        raise UnreadableFile(repr(str(path)), "No such file or directory.") from None
    check_size(len(content), path.name, bytes_max)
    return decode(content, path.name)


def check_size(size: int, name: str, bytes_max: int = FILE_BYTES_MAX) -> None:
    """Raise `UnreadableFile` if a file is too large."""
    if size > bytes_max:
        limit = f"{bytes_max // 1024**2} MiB" if bytes_max >= 1024**2 else f"{bytes_max // 1024} KiB"
        raise UnreadableFile(name, f"the file is too large. The limit is {limit}.")


def decode(content: bytes, name: str, errors: str = "strict") -> str:
    """Return the text, with no byte order mark and with line feeds as line ends. Raises `UnreadableFile`.

    This reads UTF-8, and UTF-16 with its byte order mark. Other bytes don't say what they mean."""
    try:
        text: str = webencodings.decode(content, webencodings.UTF8, errors)[0]
    except UnicodeDecodeError as problem:
        line = problem.object.count(b"\n", 0, problem.start) + 1
        raise UnreadableFile(name, _NOT_TEXT, line) from None
    if "\0" in text or text.startswith("{\\rtf"):
        raise UnreadableFile(name, _NOT_TEXT, text.count("\n", 0, max(0, text.find("\0"))) + 1)
    # Windows' `copy` ends joined files with Ctrl-Z, and each of them may bring its own byte order mark.
    text = text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace("\r", "\n")
    return text.lstrip("\ufeff").replace("\n\ufeff", "\n").removesuffix("\x1a")
