"""The lab's API for nodes that all take requests, and that keep timestamped values instead of a log."""

from __future__ import annotations

from typing import NamedTuple

from server.teaching.lab.node import Node, Request


class Version(NamedTuple):
    """One write. The later timestamp is the greater version, and the next two fields break a tie."""

    time_ms: int
    node: str
    """The node whose clock gave it that timestamp."""
    number: int
    """The number of its request."""
    key: str
    value: str | None


NOTHING = Version(-1, "", 0, "", None)
"""The version of a key that has never been written."""


class Peer(Node):
    """A node that gets requests whether it leads or not. It has no `log`, no `epoch` and no controller."""

    is_leader = False
    """A program sets this in its class if every node has a crown."""
    store: dict[str, Version]
    """It's drawn, and survives a crash."""
    write_quorum: int
    read_quorum: int
    """The settings of these names: W and R."""

    def version(self, key: str) -> Version:
        """Return this node's version of a key."""
        return self.store.get(key, NOTHING)

    def stamp(self, request: Request) -> Version:
        """Return a write as a version, with the time on this node's own clock."""
        raise NotImplementedError

    def fail(self, request: Request) -> None:
        """Tell a client that its compare-and-set found another value."""
        raise NotImplementedError
