"""The messages that open and close a standby's connection."""

from __future__ import annotations

from dataclasses import dataclass, field

from server.simulator.cluster.messages import Signal


@dataclass(frozen=True, slots=True)
class StartReplication(Signal):
    """A standby connects and asks for everything after the end of its log."""

    kind = "connect"
    last_index: int
    needs_base_backup: bool = field(default=False, repr=False)  # Released fingerprints hash the repr.
    """True if somebody has just added, rewound or rebuilt it, which includes copying the data."""

    @property
    def says(self) -> str:
        """The request."""
        return f"a request for its log from entry {self.last_index + 1} on"


@dataclass(frozen=True, slots=True)
class CloseConnection(Signal):
    """One end closes the connection. If its process has died, the operating system does that for it."""

    kind = "close"

    @property
    def says(self) -> str:
        """The news."""
        return "word that their connection is closed"


@dataclass(frozen=True, slots=True)
class LogRecycled(Signal):
    """The sender ends a connection, because it no longer has the entries that the standby needs."""

    kind = "error"

    @property
    def says(self) -> str:
        """The error."""
        return "word that the entries it needs are gone"
