"""Keeps a copy of each browser's drafts, lab code and progress, under a digest of its cookie.

The copy is a table of named texts, which the server never looks into. `static/js/learner/mirror.js` chooses
them and merges them. One cookie can have several *writers*: a browser has a separate storage for each port,
and a new one after clearing it. A revision is a writer's id and its count of changes. The copy has each
writer's last count, as a version vector, so a writer can tell whether it descends from what that writer saw.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Annotated, TypedDict

import orjson
from annotated_types import Interval, MaxLen

from server.hosts.api.calls import Call
from server.hosts.api.messages import read_message
from server.hosts.web.stores.database import Database
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.requests import INTEGER_MAX
from server.teaching.rooms.transfer import DAY_SECONDS

COPY_BYTES_MAX = 4 * 2**20
"""One visitor's copy. That's nearly all that a browser lets a site store."""
STORED_BYTES_MAX = 2048 * 2**20
"""All copies together. None is deleted to make space."""
SMALL_COPY_BYTES = 256 * 2**10
"""Once half of that is used, no copy grows beyond this, so that a few large ones can't keep a class out."""
KEPT_DAYS = 200
WRITERS_MAX = 50
MEASURE_SECONDS = 60.0
TOO_LARGE = (
    f"Your work is larger than {COPY_BYTES_MAX // 2**20} MiB, so your newest changes aren't copied. "
    "Save some drafts as files, and delete them here."
)
SWITCHED_OFF = ""
"""The records of a visitor who wants no copy."""


@dataclass(frozen=True, slots=True)
class Revision:
    """A state of a copy: the writer that made it, and how many changes that writer had sent by then."""

    writer: Annotated[str, re.compile("^[a-z0-9]{1,32}$")]
    count: Annotated[int, Interval(ge=0, le=INTEGER_MAX)]


@dataclass(frozen=True, slots=True)
class MirrorRequest:
    """A writer's changes since `parent`, the last revision that it saw. A deleted record's text is None."""

    revision: Revision
    parent: Revision | None = None
    changes: dict[Annotated[str, MaxLen(300)], Annotated[str, MaxLen(COPY_BYTES_MAX)] | None] = field(
        default_factory=dict
    )
    is_on: bool | None = None
    """False removes the copy and stops the copying, and True begins it again."""


class MirrorAnswer(TypedDict):
    """The state of a visitor's copy after a request."""

    is_on: bool | None
    """None if there's neither a copy nor a choice, so that a browser with a new cookie keeps its own."""
    versions: list[tuple[str, int]]
    """Each writer's last count. The one that wrote last comes last."""
    records: dict[str, str] | None
    """The whole copy, if the writer is behind. Its changes weren't stored: it merges and sends again."""


def read_request(body: bytes) -> MirrorRequest:
    """Return the request in a body. Raises `CommandRefused`."""
    if len(body) > COPY_BYTES_MAX:
        raise CommandRefused(TOO_LARGE)
    return read_message({"mirror": MirrorRequest}, "mirror", Call(None, body=body).json())


class MirrorStore:
    """The copies of all visitors. Methods that use the database raise `StoreUnusable`."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._used_bytes, self._measured_at = 0, -MEASURE_SECONDS

    def sync(self, visitor: str, request: MirrorRequest, wall: float) -> MirrorAnswer:
        """Store a writer's changes, unless it's behind. Raises `CommandRefused` if they don't fit."""
        if request.is_on is not None:
            self._switch(visitor, request.is_on, wall)
        (rows,) = self._database.read(
            ("SELECT used_at, size, versions, records FROM mirror WHERE visitor = ?", [visitor])
        )
        used_at, size, stored_versions, text = rows[0] if rows else (wall, 0, "[]", "{}")
        if wall - used_at > DAY_SECONDS:
            self._database.write(("UPDATE mirror SET used_at = ? WHERE visitor = ?", [wall, visitor]))
        if text == SWITCHED_OFF:
            return {"is_on": False, "versions": [], "records": None}
        versions: dict[str, int] = dict(orjson.loads(stored_versions))
        is_on = True if rows else None
        if _is_behind(request, versions):
            return {"is_on": is_on, "versions": list(versions.items()), "records": orjson.loads(text)}
        if request.changes:
            changed = {**orjson.loads(text), **request.changes}
            records = orjson.dumps({name: each for name, each in changed.items() if each is not None})
            self._check_space(size, len(records), wall)
            versions.pop(request.revision.writer, None)
            versions[request.revision.writer] = request.revision.count
            newest = orjson.dumps(list(versions.items())[-WRITERS_MAX:]).decode()
            write = self._database.erase if None in request.changes.values() else self._database.write
            # Another request may have stored a change, or the switch, since the read above.
            _, is_stored = write(
                (
                    "INSERT INTO mirror VALUES (?, ?, ?, ?, ?) ON CONFLICT (visitor) DO UPDATE SET "
                    "used_at = excluded.used_at, size = excluded.size, versions = excluded.versions, "
                    "records = excluded.records WHERE mirror.versions = ?",
                    [visitor, wall, len(records), newest, records.decode(), stored_versions],
                ),
                ("SELECT 1 FROM mirror WHERE visitor = ? AND versions = ?", [visitor, newest]),
            )
            if not is_stored:
                return self.sync(visitor, request, wall)
            is_on = True
        return {"is_on": is_on, "versions": list(versions.items()), "records": None}

    def _switch(self, visitor: str, is_on: bool, wall: float) -> None:
        versions, records = ("[]", "{}") if is_on else ("", SWITCHED_OFF)
        self._database.erase(
            (
                "INSERT INTO mirror VALUES (?, ?, 0, ?, ?) ON CONFLICT (visitor) DO UPDATE SET size = 0, "
                "used_at = excluded.used_at, versions = excluded.versions, records = excluded.records "
                "WHERE mirror.records = '' OR excluded.records = ''",
                [visitor, wall, versions, records],
            )
        )

    def _check_space(self, old_bytes: int, new_bytes: int, wall: float) -> None:
        if new_bytes <= old_bytes:
            return
        if new_bytes > COPY_BYTES_MAX:
            raise CommandRefused(TOO_LARGE)
        if abs(wall - self._measured_at) >= MEASURE_SECONDS:
            ((used,),) = self._database.read(("SELECT coalesce(sum(size), 0) FROM mirror", ()))[0]
            self._used_bytes, self._measured_at = int(used), wall
        if self._used_bytes >= STORED_BYTES_MAX // (2 if new_bytes > SMALL_COPY_BYTES else 1):
            raise CommandRefused("The server has no space to copy your newest changes. Save them to a file.")
        self._used_bytes += new_bytes - old_bytes

    def forget_expired(self, wall: float) -> None:
        """Delete the copies that nobody has used for `KEPT_DAYS`."""
        # A use is noted only once a day.
        self._database.erase(("DELETE FROM mirror WHERE used_at < ?", [wall - (KEPT_DAYS + 1) * DAY_SECONDS]))


def _is_behind(request: MirrorRequest, versions: dict[str, int]) -> bool:
    """Return whether a writer has to merge before it may write."""
    parent, own = request.parent, request.revision
    head = Revision(*next(reversed(versions.items()))) if versions else None
    if parent == head:
        return False
    # A writer whose last answer was lost sends those changes again, with its new ones.
    is_own = head is not None and head.writer == own.writer and head.count <= own.count
    has_parent = parent is None or versions.get(parent.writer, -1) >= parent.count
    return not (request.changes and is_own and has_parent)
