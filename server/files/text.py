"""Turns the bytes of a file or an upload into text, however an editor or a shell saved them."""

from __future__ import annotations

import codecs
import os
import re
from pathlib import Path

from server.cluster.commands import CommandRefused
from server.files.console import STANDARD_INPUT

FILE_BYTES_MAX = 256 * 1024
"""The largest scenario, sweep or lesson file accepted."""
_BYTE_ORDER_MARKS = (  # UTF-32 comes first because its little-endian mark begins like UTF-16's.
    ((codecs.BOM_UTF32_LE, codecs.BOM_UTF32_BE), "utf-32"),
    ((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE), "utf-16"),
)
_ZERO_BYTES = {"x000": "utf-32-le", "000x": "utf-32-be", "x0x0": "utf-16-le", "0x0x": "utf-16-be"}
"""Without a byte order mark, the zeros among the first four bytes tell the encoding."""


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


def decode(content: bytes, name: str) -> str:
    """Return the text, with no byte order mark and with line feeds as line ends. Raises `UnreadableFile`.

    This reads UTF-8, UTF-16 and UTF-32, and Windows-1252 as far as no guess is needed."""
    encoding = _encoding(content)
    try:
        text = content.decode(encoding)
    except UnicodeDecodeError:
        is_binary = encoding != "utf-8" or re.search(rb"[\0-\x08\x0e-\x19]|^\x89PNG|^%PDF", content)
        text = "\0" if is_binary else _windows_text(content, name)
    if "\0" in text or text.startswith("{\\rtf"):
        raise UnreadableFile(name, "this isn't a text file in UTF-8 or UTF-16. Save it as plain text.")
    # Windows' `copy` ends joined files with Ctrl-Z, and each of them may bring its own byte order mark.
    text = text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace("\r", "\n")
    return text.lstrip("\ufeff").replace("\n\ufeff", "\n").removesuffix("\x1a")


def _encoding(content: bytes) -> str:
    for marks, encoding in _BYTE_ORDER_MARKS:
        if content.startswith(marks):
            return encoding
    return _ZERO_BYTES.get("".join("x" if byte else "0" for byte in content[:4]), "utf-8")


def _windows_text(content: bytes, name: str) -> str:
    """Read what Windows calls ANSI. Such a file doesn't name its code page, so refuse any doubtful character.

    Quotes, dashes and the commonest accents are the same in Western and Central Europe. Other alphabets show
    as whole words of accented letters, and a damaged UTF-8 file still has some valid UTF-8 in it."""
    doubtful = bytes(
        byte
        for byte in range(128, 256)
        if bytes([byte]).decode("cp1252", "ignore") != bytes([byte]).decode("cp1250", "replace")
    )
    if (
        not re.search(b"[%s]|[\xc0-\xff]{3}" % doubtful, content)
        and content.decode("utf-8", "ignore").isascii()
    ):
        return content.decode("cp1252")
    before = content.decode("utf-8", "replace").partition("\ufffd")[0]
    raise UnreadableFile(
        name,
        "this line has a character in an older encoding, such as Windows' ANSI. Save the file as UTF-8: "
        "most editors offer that under Save As.",
        len(re.split("\r\n?|\n", before)),
    )
