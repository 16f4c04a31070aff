"""Stores rooms in a database, so that they survive a server restart. Implements `rooms/storage.py`."""

from __future__ import annotations

import json
import secrets
from collections.abc import Callable, Sequence
from dataclasses import fields
from pathlib import Path

from server.hosts.web.stores.database import Database, Owner, Row, damaged, inserts, marks
from server.hosts.web.stores.hall_store import HallStore
from server.hosts.web.stores.sqlite import Sqlite
from server.runs.run.branches import Branch, TimedCommand
from server.runs.run.start import Start
from server.teaching.rooms.storage import ROW_BYTES, Change, Displaced, StoredRoom

_TRIAL_BYTES = 16 * 1024
"""The size of the row that tries out a database. It's too large for the space left in a page."""
_HAS_NO_OWNER = "NOT EXISTS (SELECT 1 FROM owner WHERE name = key)"
_IS_SPARE = f"kept_bytes > 0 AND {_HAS_NO_OWNER}"


class Store:
    """Everything that a server keeps: in `database`, or else in a data folder, or in memory if that's None.

    Every method that uses the database raises `StoreUnusable` if it can't be read or written."""

    def __init__(self, folder: Path | None, database: Database | None = None) -> None:
        self.database = database or Sqlite(folder)
        self.halls = HallStore(self.database)
        self._secret: bytes | None = None

    def in_background(self, work: Callable[[], None]) -> None:
        self.database.in_background(work)

    def secret(self) -> bytes:
        """Return the key that signs room cookies. It's created once and stored with the rooms."""
        if self._secret is None:
            create = "INSERT INTO secret VALUES (?) ON CONFLICT DO NOTHING", [secrets.token_bytes(32)]
            _, ((secret,),) = self.database.write_flushed(create, ("SELECT value FROM secret", ()))
            self._secret = bytes(secret)
        return self._secret

    def check(self) -> None:
        """Check that the database takes writes, has free space, and has shown no damage."""
        if (damage := self.database.damage) is not None:
            raise damaged(self.database.place, damage)
        self.database.maintain()
        code = secrets.token_hex()
        self.database.write(
            ("INSERT INTO progress VALUES (?, 0, ?)", [code, secrets.token_hex(_TRIAL_BYTES // 2)]),
            ("DELETE FROM progress WHERE code = ?", [code]),
        )

    def close(self) -> None:
        """Close the database. The store can't be used afterwards."""
        self.database.close()

    # --- fencing ---

    def claim(self, name: str, wall: float) -> int:
        statement = (
            "INSERT INTO owner VALUES (?, ?, ?) ON CONFLICT (name) "
            "DO UPDATE SET epoch = owner.epoch + 1, opened_at = excluded.opened_at"
        )
        # The first epoch is the time, so that a name that's deleted and used again doesn't repeat one.
        *_, ((epoch,),) = self.database.write(
            (statement, [name, int(wall * 1_000_000), wall]),
            ("UPDATE room SET kept_bytes = 0 WHERE key = ? AND kept_bytes > 0", [name]),
            ("SELECT epoch FROM owner WHERE name = ?", [name]),
        )
        return int(epoch)

    def epochs(self, names: Sequence[str]) -> dict[str, int]:
        names = names or [""]
        return dict(
            self.database.read((f"SELECT name, epoch FROM owner WHERE name IN {marks(names)}", names))[0]
        )

    def commit(self, name: str, epoch: int, change: Change) -> None:
        if change:
            self.database.write(*change, fence=Owner(name, epoch))
        elif self.epochs([name]).get(name) != epoch:  # A read doesn't wait for the disk.
            raise Displaced

    # --- rooms ---

    def whole_change(self, room: StoredRoom) -> Change:
        # `asdict` would copy the learner's whole record at each press.
        start = json.dumps({each.name: getattr(room.start, each.name) for each in fields(Start)})
        commands = [
            (room.key, number, position, command.at_us, command.text)
            for number, own in room.commands.items()
            for position, command in enumerate(own, 1)
        ]
        return [
            ("DELETE FROM room WHERE key = ?", [room.key]),
            *inserts(
                "room", [(room.key, start, room.speed, int(room.playing), room.seen_at, room.branch, 0)]
            ),
            *inserts("branch", [_branch_row(room.key, branch) for branch in room.branches]),
            *inserts("command", commands),
        ]

    def command_change(self, key: str, branch: int, position: int, command: TimedCommand) -> Change:
        return inserts("command", [(key, branch, position, command.at_us, command.text)])

    def position_change(self, room: StoredRoom) -> Change:
        shown = [_branch_row(room.key, branch) for branch in room.branches if branch.number == room.branch]
        return [
            (
                "UPDATE room SET speed = ?, playing = ?, seen_at = ?, branch = ? WHERE key = ?",
                [room.speed, int(room.playing), room.seen_at, room.branch, room.key],
            ),
            ("DELETE FROM branch WHERE room = ? AND number = ?", [room.key, room.branch]),
            *inserts("branch", shown),
        ]

    def load(self, key: str) -> StoredRoom | None:
        rooms, branches, commands = self.database.read(
            ("SELECT start, speed, playing, seen_at, branch FROM room WHERE key = ?", [key]),
            ("SELECT * FROM branch WHERE room = ? ORDER BY number", [key]),
            ("SELECT branch, at_us, text FROM command WHERE room = ? ORDER BY branch, position", [key]),
        )
        if not rooms:
            return None
        start, speed, playing, seen_at, shown = rooms[0]
        by_branch: dict[int, list[TimedCommand]] = {}
        for branch, at_us, text in commands:
            by_branch.setdefault(branch, []).append(TimedCommand(at_us, text))
        return StoredRoom(
            key=key,
            start=Start(**json.loads(start)),
            speed=speed,
            playing=bool(playing),
            seen_at=seen_at,
            branches=[Branch(*branch[1:]) for branch in branches],
            branch=shown,
            commands=by_branch,
        )

    def forget_unseen_since(self, wall: float, played_since: float) -> int:
        # A spare room is marked with its size, so that later sweeps need only the index.
        unseen = f"kept_bytes = 0 AND seen_at < ? AND {_HAS_NO_OWNER}"
        size = f"(SELECT sum({ROW_BYTES} + length(text)) FROM command WHERE command.room = key)"
        expired = f"FROM room WHERE ({unseen}) OR ({_IS_SPARE} AND seen_at < ?)"
        *_, ((count,),), _ = self.database.write(
            (
                "DELETE FROM owner WHERE opened_at < ? AND NOT EXISTS (SELECT 1 FROM hall WHERE code = name) "
                "AND NOT EXISTS (SELECT 1 FROM room WHERE key = name AND seen_at >= ?)",
                [wall, wall],
            ),
            (
                f"UPDATE room SET kept_bytes = coalesce(length(start) + {size}, 0) "
                f"WHERE {unseen} AND (key NOT LIKE ? OR key LIKE ?)",
                [wall, "%-%", "%-compare"],  # See `room_key`.
            ),
            (f"SELECT count(*) {expired}", [wall, played_since]),
            (f"DELETE {expired}", [wall, played_since]),
        )
        return int(count)

    def spare_bytes(self) -> int:
        select = "SELECT coalesce(sum(kept_bytes), 0) FROM room WHERE kept_bytes > 0"
        return int(self.database.read((select, ()))[0][0][0])

    def forget_spare(self, size_bytes: int) -> None:
        older = "sum(kept_bytes) OVER (ORDER BY seen_at, key) - kept_bytes"
        spare = f"SELECT key, {older} AS older_bytes FROM room WHERE kept_bytes > 0"
        oldest = f"SELECT key FROM ({spare}) AS spare WHERE older_bytes <= ?"
        self.database.write((f"DELETE FROM room WHERE {_IS_SPARE} AND key IN ({oldest})", [size_bytes]))

    def used_bytes(self) -> int:
        return self.database.used_bytes()

    # --- progress codes ---

    def keep_progress(self, code: str, document: str, wall: float, since: float, most: int) -> None:
        # No two get the same time, so that it tells their order.
        times = "SELECT ? AS at UNION ALL SELECT max(kept_at) + 0.000001 FROM progress"
        newest = "SELECT code FROM progress ORDER BY kept_at DESC LIMIT ?"
        self.database.write(
            (f"DELETE FROM progress WHERE kept_at < ? OR code NOT IN ({newest})", [since, most - 1]),
            (f"INSERT INTO progress SELECT ?, max(at), ? FROM ({times}) AS times", [code, document, wall]),
        )

    def forget_progress(self, before: float) -> None:
        """Delete the documents that were stored before a time."""
        self.database.erase(("DELETE FROM progress WHERE kept_at < ?", [before]))

    def kept_progress(self, code: str, since: float) -> str | None:
        statement = "SELECT document FROM progress WHERE code = ? AND kept_at >= ?"
        (rows,) = self.database.read((statement, [code, since]))
        return str(rows[0][0]) if rows else None


def _branch_row(key: str, branch: Branch) -> Row:
    return key, branch.number, branch.name, branch.parent, branch.at_us, branch.events, branch.now_us
