"""The messages to and from the search index."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.messages import LogEntry, Signal
from server.simulator.cluster.phrases import counted


@dataclass(frozen=True, slots=True)
class DualWrite(Signal):
    """A client repeats a write that the leader has acknowledged."""

    kind = "changes"
    entry: LogEntry

    @property
    def label(self) -> str:
        """The write."""
        return self.entry.label

    @property
    def says(self) -> str:
        """The write."""
        return f"the change {self.label}"


@dataclass(frozen=True, slots=True)
class StartDecoding(Signal):
    """The index asks for the changes after a position in the log. It doesn't say which log that was."""

    kind = "connect"
    position: int | None
    """Without one, it asks for a copy of the data first."""

    @property
    def says(self) -> str:
        """The request."""
        if self.position is None:
            return "a request for a copy of its data"
        return f"a request for its log from entry {self.position + 1} on"


@dataclass(frozen=True, slots=True)
class DecodedChanges(Signal):
    """The changes that move the index from one position to the next. Without any, it's a sign of life."""

    kind = "changes"
    previous_position: int
    position: int
    entries: tuple[LogEntry, ...]

    @property
    def label(self) -> str:
        """The first change, and how many more follow."""
        more = len(self.entries) - 1
        return self.entries[0].label + (f" +{more}" if more else "") if self.entries else "♥"

    @property
    def says(self) -> str:
        """The changes."""
        return f"{counted(len(self.entries), 'change')} from its log" if self.entries else "a sign of life"

    @property
    def is_routine(self) -> bool:
        """True without changes."""
        return not self.entries


@dataclass(frozen=True, slots=True)
class ConfirmPosition(Signal):
    """The index reports how far it has got, so that its slot can move on."""

    kind = "position"
    is_answer = True
    position: int

    @property
    def says(self) -> str:
        """The report."""
        return f"word that it has the log up to entry {self.position}"

    @property
    def is_routine(self) -> bool:
        """True: it answers signs of life, too."""
        return True


@dataclass(frozen=True, slots=True)
class DataCopy(Signal):
    """All of a leader's data, as it was at a position in its log."""

    kind = "changes"
    position: int
    rows: tuple[tuple[str, str], ...]

    @property
    def label(self) -> str:
        """The word on the pill."""
        return "snapshot"

    @property
    def says(self) -> str:
        """The contents."""
        return f"a copy of its data up to entry {self.position}"


@dataclass(frozen=True, slots=True)
class SlotMissing(Signal):
    """A leader refuses to send its log."""

    kind = "error"
    problem: str
    """`no slot` or `slot lost`."""

    @property
    def label(self) -> str:
        """The problem."""
        return self.problem

    @property
    def says(self) -> str:
        """The error."""
        return f"the error “{self.problem}”"
