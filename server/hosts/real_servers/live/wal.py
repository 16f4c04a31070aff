"""Reads commits from a PostgreSQL node's WAL files, which works even while it's paused or cut off.

The layout is that of PostgreSQL's xlog_internal.h, xlogrecord.h, heapam_xlog.h and xact.h. The driver inserts
each write's number into a table of one column, in the same transaction: that's how a commit is recognised.
"""

from __future__ import annotations

import struct
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from server.hosts.real_servers.checksum import crc32c

SEGMENT_BYTES = 1 << 20
"""As the driver tells `initdb`."""
PAGE_BYTES = 8192
EPOCH_US = 946_684_800_000_000
"""PostgreSQL counts time from the year 2000."""

_PAGE = struct.Struct("=2xH4xQ")
"""A page's flags and its own position."""
_REPLACES_TORN_RECORD = 0x8
_RECORD = struct.Struct("=II8xBB2xI")
"""A record's length, transaction, kind, resource manager and checksum."""
_COMMIT, _INSERT, _KIND_BITS = (1, 0), (10, 0), 0x70
_NOTE = struct.Struct("=H4xi3x")
"""The end of the insert of a single integer: the number of columns, and the integer."""
_NOTE_ROW_BYTES = struct.pack("=H", 10)
_SHORT_DATA = 255


class WalCommit(NamedTuple):
    """The commit record of one of our writes."""

    operation: int
    end: int
    """The position (LSN) after it."""
    wall_us: int


class WalReader:
    """Follows one timeline from a position on."""

    def __init__(self, folder: Path, timeline: int, position: int) -> None:
        self.folder, self.timeline, self.position = folder, timeline, position
        self._operations: dict[int, int] = {}
        """The write of each open transaction."""
        self._pages: dict[int, bytes] = {}

    def commits(self) -> Iterator[WalCommit]:
        """Yield the commits that were written since the last call."""
        self._pages = {}
        while (record := self._next_record()) is not None:
            _, transaction, kind, manager, _ = _RECORD.unpack_from(record)
            body, what = record[_RECORD.size :], (manager, kind & _KIND_BITS)
            if what == _INSERT and body[2:4] == _NOTE_ROW_BYTES:
                columns, number = _NOTE.unpack(body[-_NOTE.size :])
                if columns == 1:
                    self._operations[transaction] = number
            elif what == _COMMIT and transaction in self._operations:
                (time_us,) = struct.unpack_from("=q", body, 2 if body[0] == _SHORT_DATA else 5)
                yield WalCommit(self._operations.pop(transaction), self.position, time_us + EPOCH_US)

    def _next_record(self) -> bytes | None:
        """Return the next record and move past it, or None if it isn't completely written yet."""
        record, position, length = b"", self.position, _RECORD.size
        while len(record) < length:
            start = position - position % PAGE_BYTES
            page = self._page(start)
            flags, address = _PAGE.unpack_from(page)
            if address != start:
                return None
            if position == start:
                position += 24 if start % SEGMENT_BYTES else 40
                record = b"" if flags & _REPLACES_TORN_RECORD else record
            if not record:
                (length,) = struct.unpack_from("=I", page, position - start)
            part = page[position - start : position - start + length - len(record)]
            record, position = record + part, position + len(part)
        if length < _RECORD.size or crc32c(record[24:] + record[:20]) != _RECORD.unpack_from(record)[-1]:
            return None
        self.position = position + -position % 8
        return record

    def _page(self, start: int) -> bytes:
        if start not in self._pages:
            high, low = divmod(start, 1 << 32)
            segment = self.folder / f"{self.timeline:08X}{high:08X}{low // SEGMENT_BYTES:08X}"
            try:
                with segment.open("rb") as file:
                    file.seek(start % SEGMENT_BYTES)
                    self._pages[start] = file.read(PAGE_BYTES).ljust(PAGE_BYTES, b"\0")
            except FileNotFoundError:
                return bytes(PAGE_BYTES)
        return self._pages[start]


def newest_timeline(folder: Path) -> tuple[WalReader, int]:
    """Return a reader from the point where a node was promoted, and that time in microseconds since 1970."""
    history = max(folder.glob("*.history"))
    high, low = history.read_text("ascii").strip().splitlines()[-1].split()[1].split("/")
    reader = WalReader(folder, int(history.stem, 16), int(high, 16) << 32 | int(low, 16))
    return reader, history.stat().st_mtime_ns // 1000
