"""Stands in for the shared compression and the freeing of runs in 0.2.0, which only saved time.

The results are the same: zlib compresses, and a run is freed once nobody refers to it.
"""

from __future__ import annotations

import gzip
import zlib
from collections.abc import Iterator
from dataclasses import dataclass

from server.cluster import Simulation
from server.cluster.client import Client
from server.cluster.machine import Node
from server.cluster.network import Network
from server.cluster.replica import Replica
from server.run.encoded import compact
from server.run.frames import StepFrame
from server.work import Work

BREAK, STEPS_PER_LINE = "\n", 32
KEPT_BYTES_MAX, PIECE_CHARACTERS = 64 * 2**20, 400_000
GZIP_HEADER = b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff"
NEARBY_MAX, ITEMS_MAX, FREED_PER_PAUSE = 1_500, 100, 500
PARTS = (Simulation, Network, Node, Replica, Client)


def step_text(step: StepFrame) -> str:
    """Return a step as JSON."""
    return compact(step)


@dataclass(slots=True)
class CompressedLine:
    """A line's compressed forms."""

    number: int
    alone: bytes = b""
    following: bytes = b""
    follows: int = -1


class CompressedLines:
    """Compresses lines, and keeps none."""

    def compressed(self, texts: list[bytes]) -> Iterator[bytes]:
        """Yield the DEFLATE blocks of consecutive lines, each with its line break."""
        stream = zlib.compressobj(wbits=-zlib.MAX_WBITS)
        return (stream.compress(text + b"\n") + stream.flush(zlib.Z_SYNC_FLUSH) for text in texts)


class Compressor:
    """The compressor of raw DEFLATE data that zlib has."""

    def __init__(self, lines: CompressedLines) -> None:
        self._stream = zlib.compressobj(wbits=-zlib.MAX_WBITS)
        self.flush = self._stream.flush

    def compress(self, data: bytes) -> bytes:
        """Return the next part of the stream."""
        return self._stream.compress(data)


def gzipped(lines: CompressedLines, text: str) -> Work[bytes]:
    """Return a text as gzip."""
    yield
    return gzip.compress(text.encode())


def share_compression(socketio: object, lines: CompressedLines) -> None:
    """Do nothing: WebSockets compress by themselves."""


def compressed(host: object, pieces: list[str]) -> Work[list[str]]:
    """Return the pieces as they are: the server compresses every answer."""
    yield from ()
    return pieces


class DeadRuns:
    """Has nothing to find."""

    def free(self) -> Work[None]:
        """Do nothing: a run has no cycle through itself."""
        yield from ()
