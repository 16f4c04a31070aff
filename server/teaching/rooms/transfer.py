"""Moves a learner's progress between devices, using a short code that works for a few days.

A browser uploads its progress as a JSON document, and the other device downloads the same document. It's
stored without a room, a name or an address: anyone who has the code can fetch it until it expires.
"""

from __future__ import annotations

import re
from collections.abc import Callable

from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.rate_limit import Bucket, Pace
from server.teaching.rooms.storage import Storage
from server.work import BoundedCache

LETTERS = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"
"""Leaves out 0, O, 1 and I, which are easy to confuse. With 32 letters, a code has 40 random bits."""
CODE_LENGTH = 8
KEPT_DAYS = 7
KEPT_MAX = 1_000
"""Documents stored at once. Beyond this, the oldest is deleted."""
DOCUMENT_BYTES_MAX = 128 * 1024
DAY_SECONDS = 24 * 3600.0
VISITORS_MAX = 10_000
"""Visitors whose request rate is tracked at once."""


def check_size(body: bytes) -> None:
    """Raise `CommandRefused` if a document is too large for a transfer code."""
    if len(body) > DOCUMENT_BYTES_MAX:
        raise CommandRefused(
            f"Your progress is larger than {DOCUMENT_BYTES_MAX // 1024} KiB, too large for a transfer code. "
            "Save it to a file instead."
        )


def read_code(text: str) -> str:
    """Return a typed code in its stored form. Raises `CommandRefused` if it can't be a code."""
    code = re.sub(r"[\s-]", "", text).upper()
    if len(code) != CODE_LENGTH or set(code) - set(LETTERS):
        raise CommandRefused(
            f"That isn't a valid code. Codes have {CODE_LENGTH} letters and digits, and never 0, O, 1 or I. "
            "Nothing was changed."
        )
    return code


class TransferCodes:
    """Documents waiting to be fetched by another device. A server calls this through `Leases.ask`."""

    VISITOR = Pace(burst=10, per_second=1 / 6)
    """Leaves room for a few typing mistakes."""
    EVERYBODY = Pace(burst=200, per_second=5)
    """The limit for all visitors together. Guessing a code takes years, even with a new cookie each time."""

    def __init__(self, store: Storage, read: Callable[[bytes], str], choose: Callable[[str], str]) -> None:
        self._read = read
        """Validates an uploaded document and returns it as JSON."""
        self._choose = choose
        """Picks a letter that nobody can predict."""
        self._store = store
        self._visitors = BoundedCache[str, Bucket](VISITORS_MAX)
        self._everybody: Bucket | None = None

    def keep(self, visitor: str, body: bytes, wall: float) -> str:
        """Store the document in a request's body and return its code.

        Raises `CommandRefused` and `StoreUnusable`."""
        self._spend(visitor, wall)
        document = self._read(body)
        since = wall - KEPT_DAYS * DAY_SECONDS
        while True:
            code = "".join(self._choose(LETTERS) for _ in range(CODE_LENGTH))
            if self._store.kept_progress(code, since) is None:
                break
        self._store.keep_progress(code, document, wall, since, KEPT_MAX)
        return code

    def fetch(self, visitor: str, code: str, wall: float) -> str:
        """Return the document stored under a code, as JSON. Raises `CommandRefused` and `StoreUnusable`."""
        self._spend(visitor, wall)
        document = self._store.kept_progress(read_code(code), wall - KEPT_DAYS * DAY_SECONDS)
        if document is None:
            raise CommandRefused(
                "There's no progress under this code. Check it for typing mistakes; codes expire after "
                f"{KEPT_DAYS} days. Nothing was changed."
            )
        return document

    def _spend(self, visitor: str, wall: float) -> None:
        own = self._visitors.put(visitor, self._visitors.get(visitor) or Bucket(self.VISITOR.burst, wall))
        self._everybody = self._everybody or Bucket(self.EVERYBODY.burst, wall)
        if not (own.spend(wall, self.VISITOR) and self._everybody.spend(wall, self.EVERYBODY)):
            raise CommandRefused("That was too fast. Wait a few seconds and try again. Nothing was changed.")
