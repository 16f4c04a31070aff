"""Messages that are put together from lines that were compressed once, read back by zlib."""

from __future__ import annotations

import gzip
import random
import zlib

import pytest

from server.web import deflate
from server.web.deflate import CompressedLines, Compressor, gzipped
from server.work import finish

STEPS = [f'{{"sequence":{number},"name":"message.sent"}},' for number in range(1_000)]
TEXT = "\n".join("".join(STEPS[first : first + 8]) for first in range(0, len(STEPS), 8))


@pytest.mark.parametrize("kept_bytes", [10**9, 3_000])
def test_every_connection_reads_what_it_was_sent(kept_bytes: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Messages begin and end anywhere, lines follow different ones, and the cache drops some."""
    monkeypatch.setattr(deflate, "KEPT_BYTES_MAX", kept_bytes)
    chance, lines = random.Random(1), CompressedLines()
    connections = [(Compressor(lines), zlib.decompressobj(-zlib.MAX_WBITS)) for _ in range(3)]
    for _ in range(300):
        compressor, reader = chance.choice(connections)
        starts = [chance.randrange(len(TEXT)) for _ in range(chance.randint(1, 2))]
        message = "".join(TEXT[at : at + chance.randrange(2_000)] for at in starts).encode() + b"]"
        sent = compressor.compress(message) + compressor.flush(zlib.Z_SYNC_FLUSH)
        assert sent.endswith(b"\0\0\xff\xff")
        assert reader.decompress(sent) == message


def test_a_history_is_gzip_and_its_lines_are_compressed_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """The checksum and the size cover all pieces."""
    monkeypatch.setattr(deflate, "PIECE_CHARACTERS", 5_000)
    lines = CompressedLines()
    assert gzip.decompress(finish(gzipped(lines, TEXT))).decode() == TEXT
    monkeypatch.setattr(deflate, "_blocks", None)
    assert gzip.decompress(finish(gzipped(lines, TEXT))).decode() == TEXT
