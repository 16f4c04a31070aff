"""Compresses the lines that many messages have in common only once: see `run/encoded.py`.

DEFLATE data is a series of blocks (RFC 1951). After a full flush, no block refers to an earlier one, so
blocks that were compressed by themselves can be put in between.
"""

from __future__ import annotations

import struct
import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import count, pairwise
from typing import Any

from server.run.encoded import BREAK
from server.work import Work

KEPT_BYTES_MAX = 64 * 2**20
"""The lines that are kept. Their compressed forms take a fifth more."""
PIECE_CHARACTERS = 400_000
GZIP_HEADER = b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff"
_BREAK = BREAK.encode()


@dataclass(slots=True)
class CompressedLine:
    """A line's compressed forms."""

    number: int
    alone: bytes = b""
    """Blocks that refer to nothing else."""
    following: bytes = b""
    """Blocks that refer to the line with the number `follows`. They're about half the size."""
    follows: int = -1


class CompressedLines:
    """Compressed lines. When half of the space is used, those that weren't used since the last time go."""

    def __init__(self) -> None:
        self._new: dict[bytes, CompressedLine] = {}
        self._old: dict[bytes, CompressedLine] = {}
        self._new_bytes = 0
        self._numbers = count()

    def compressed(self, texts: list[bytes]) -> Iterator[bytes]:
        """Yield the blocks of consecutive lines, each with its line break."""
        before = self._new.get(texts[0]) or self._add(texts[0])
        before.alone = before.alone or _blocks(texts[0], b"")
        yield before.alone
        for text_before, text in pairwise(texts):
            line = self._new.get(text) or self._add(text)
            if line.follows != before.number:
                line.following, line.follows = _blocks(text, text_before + _BREAK), before.number
            yield line.following
            before = line

    def _add(self, text: bytes) -> CompressedLine:
        if self._new_bytes > KEPT_BYTES_MAX // 2:
            self._old, self._new, self._new_bytes = self._new, {}, 0
        line = self._new[text] = self._old.get(text) or CompressedLine(next(self._numbers))
        self._new_bytes += len(text)
        return line


def _blocks(text: bytes, before: bytes) -> bytes:
    stream = zlib.compressobj(wbits=-zlib.MAX_WBITS, zdict=before)
    return stream.compress(text + _BREAK) + stream.flush(zlib.Z_SYNC_FLUSH)


class Compressor:
    """Takes the place of zlib's compressor of raw DEFLATE data."""

    def __init__(self, lines: CompressedLines) -> None:
        self._lines = lines
        self._stream = zlib.compressobj(zlib.Z_BEST_SPEED, wbits=-zlib.MAX_WBITS)  # Done for every tab.
        self.flush = self._stream.flush

    def compress(self, data: bytes) -> bytes:
        """Return the next part of the stream."""
        lines = data.split(_BREAK)
        if len(lines) < 3:
            return self._stream.compress(data)
        first, *whole, last = lines
        start = self._stream.compress(first + _BREAK) + self._stream.flush(zlib.Z_FULL_FLUSH)
        return b"".join((start, *self._lines.compressed(whole), self._stream.compress(last)))


def gzipped(lines: CompressedLines, text: str) -> Work[bytes]:
    """Return a text as gzip (RFC 1952), pausing regularly."""
    compressor, checksum, size, parts = Compressor(lines), 0, 0, [GZIP_HEADER]
    for start in range(0, len(text), PIECE_CHARACTERS):
        data = text[start : start + PIECE_CHARACTERS].encode()
        parts.append(compressor.compress(data))
        checksum, size = zlib.crc32(data, checksum), size + len(data)
        yield
    return b"".join((*parts, compressor.flush(), struct.pack("<II", checksum, size % 2**32)))


def share_compression(socketio: Any, lines: CompressedLines) -> None:
    """Let WebSockets compress with `Compressor`, if their browser takes the usual options (RFC 7692)."""
    drivers = socketio.server.eio._async
    plain = drivers["websocket"]

    def websocket(handler: Any, server: Any) -> Any:
        def handle(socket: Any) -> Any:
            options = getattr(socket, "extensions", {}).get("permessage-deflate")
            if options and options.get("server_max_window_bits", zlib.MAX_WBITS) == zlib.MAX_WBITS:
                socket._deflate_enc = Compressor(lines)
            return handler(socket)

        return plain(handle, server)

    socketio.server.eio._async = {**drivers, "websocket": plain and websocket}
