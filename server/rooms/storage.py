"""The stored form of a room, and the interface of a store.

A run is a pure function of its start and its commands, so only these are stored, each command with the
virtual time at which it was accepted. The room's position is saved every few seconds. After a crash, the run
may resume slightly earlier, but it never loses a command.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from server.run.branches import Branch, TimedCommand
from server.run.start import Start


class StoreUnusable(Exception):
    """The data folder can't be used. The message is written for the server's administrator."""

    def __init__(self, says: str, reason: str = "") -> None:
        super().__init__(says)
        self.reason = reason or says
        """The cause, without the folder's name."""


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
    """A store for rooms and learners' progress. Every method raises `StoreUnusable` if it fails."""

    def secret(self) -> bytes:
        """Return the key that signs visitors' cookies. It's created once and stored with the rooms."""

    def check(self) -> None:
        """Check that there's free space."""

    def begin(self, room: StoredRoom) -> None:
        """Store a whole room, replacing any earlier version of it."""

    def add(self, key: str, branch: int, position: int, command: TimedCommand) -> None:
        """Store one accepted command, the `position`-th of its branch."""

    def note(self, room: StoredRoom) -> None:
        """Store a room's position and playback settings. Its commands are already stored."""

    def load(self, key: str) -> StoredRoom | None:
        """Return a stored room, or None."""

    def forget_unseen_since(self, wall: float) -> int:
        """Delete every room whose last tab closed before `wall`. Return how many."""

    def keep_progress(self, code: str, document: str, wall: float, since: float, most: int) -> None:
        """Store a document under a code. Delete any from before `since`, and the oldest beyond `most`."""

    def kept_progress(self, code: str, since: float) -> str | None:
        """Return the document stored under a code, or None if it's missing or from before `since`."""
