"""The stored form of a room, and the interface of a store.

A run is a pure function of its start and its commands, so only these are stored, each command with the
virtual time at which it was accepted. The room's position is saved every few seconds. After a crash, the run
may resume slightly earlier, but it never loses a command.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from server.runs.run.branches import Branch, TimedCommand
from server.runs.run.start import Start

Statement = tuple[str, Sequence[object]]
Change = list[Statement]
"""Something to store, in the store's own form. It's a snapshot, so it can be committed later."""

ROW_BYTES = 150
"""Roughly what a database needs for a room or a command besides its text."""

UNUSABLE = "The server can't use its database right now."
UNREACHABLE = "The server can't reach its database right now."
FULL = "The server has no space left to save anything."
DAMAGED = "The server's database is damaged. Ask its administrator to restore a backup."
NEWER = "This server is older than its database, and has to be upgraded."


class StoreUnusable(Exception):
    """The data folder or database can't be used. The message is written for the server's administrator."""

    def __init__(self, says: str, reason: str = "", cause: str = UNUSABLE) -> None:
        super().__init__(says)
        self.reason = reason or says
        """The message without the folder's or database's name."""
        self.cause = cause
        """The same for visitors."""
        self.is_uncertain = False
        """True if a write may have been stored nonetheless."""


class Displaced(Exception):
    """The refusal of a write to a room or hall that somebody else has opened since."""


@dataclass(slots=True)
class StoredRoom:
    """Everything needed to restore a room."""

    key: str
    start: Start
    speed: float
    playing: bool
    seen_at: float
    """Wall time at which a tab was last connected."""
    branches: Sequence[Branch]
    branch: int
    """The number of the current branch."""
    commands: Mapping[int, Sequence[TimedCommand]] = field(default_factory=dict)
    """The commands of each branch, by its number."""


class Storage(Protocol):
    """A store for rooms and learners' progress. A method that fails raises `StoreUnusable`."""

    def in_background(self, work: Callable[[], None]) -> None:
        """Run work that uses this store, in a thread of its own if it may have to wait."""

    def secret(self) -> bytes:
        """Return the key that signs visitors' cookies. It's created once and stored with the rooms."""

    def check(self) -> None:
        """Check that the store takes writes and has free space."""

    def claim(self, name: str, wall: float) -> int:
        """Raise the epoch of a room or hall, so that no earlier owner can write it. Return the new one."""

    def epochs(self, names: Sequence[str]) -> dict[str, int]:
        """Return the epoch of each of these names that has one."""

    def commit(self, name: str, epoch: int, change: Change) -> None:
        """Store all of a change or none of it. Raises `Displaced` unless the name still has this epoch."""

    def whole_change(self, room: StoredRoom) -> Change:
        """Return the change that stores a whole room, replacing any earlier version of it."""

    def command_change(self, key: str, branch: int, position: int, command: TimedCommand) -> Change:
        """Return the change that stores one accepted command, the `position`-th of its branch."""

    def position_change(self, room: StoredRoom) -> Change:
        """Return the change that stores a room's position and playback settings, but not its commands."""

    def load(self, key: str) -> StoredRoom | None:
        """Return a stored room, or None."""

    def forget_unseen_since(self, wall: float, played_since: float) -> int:
        """Delete every room that nobody has opened or seen since `wall`. Return how many.

        A playground's run with commands becomes *spare* instead, if it was seen since `played_since`."""

    def spare_bytes(self) -> int:
        """Return roughly how much the spare rooms take."""

    def forget_spare(self, size_bytes: int) -> None:
        """Delete the oldest spare rooms, until about this much is free."""

    def used_bytes(self) -> int:
        """Return roughly how much is stored, without browsers' copies or freed space."""

    def keep_progress(self, code: str, document: str, wall: float, since: float, most: int) -> None:
        """Store a document under a code. Delete any from before `since`, and the oldest beyond `most`."""

    def kept_progress(self, code: str, since: float) -> str | None:
        """Return the document stored under a code, or None if it's missing or from before `since`."""
