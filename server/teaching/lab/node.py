"""The names that a learner's file builds on. Solutions outlive releases, so these never change."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any, NamedTuple


class Entry(NamedTuple):
    """One entry of a log. An entry without a key changes nothing."""

    epoch: int
    key: str | None = None
    value: str | None = None


@dataclass(frozen=True, slots=True)
class Request:
    """A client's write or read. A read has no value."""

    key: str
    value: str | None
    _operation: int = field(repr=False)

    @property
    def number(self) -> int:
        """A number that no other request has. Unlike the request, it can go into a message."""
        return self._operation

    def __hash__(self) -> int:
        """Return a number that's the same in every process, so that a set of requests has one order."""
        return self._operation


class Node:
    """The base of `Replica`. A message of the kind `append` calls `on_append(self, sender, **fields)`."""

    name: str
    """`A`, `B` or `C`."""
    others: list[str]
    """The names of the other two nodes."""
    log: list[Entry]
    """It's drawn, and survives a crash."""
    epoch: int
    """It starts at 1, is drawn, and survives a crash. The controller raises it before `on_ask`."""
    is_leader: bool
    """The crown. It's false after a restart and before `on_ask`, and you may clear it."""

    def send(self, to: str, kind: str, **fields: Any) -> None:
        """Send a copy of plain values, and at most 8 entries. It may arrive late, twice or never."""
        raise NotImplementedError("Only a node in the lab can send. Run this file with `lab check`.")

    def ok(self, request: Request, value: str | None = None) -> None:
        """Answer a client. A write ignores the value."""
        raise NotImplementedError("Only a node in the lab can answer. Run this file with `lab check`.")

    def on_start(self) -> None:
        """Handle a start or a restart."""

    def on_lead(self) -> None:
        """Begin to lead: the controller has chosen this node."""

    def on_write(self, request: Request) -> None:
        """Handle a client's write. Only a node whose `is_leader` is true gets one."""

    def on_read(self, request: Request) -> None:
        """Handle a client's read. Only a node whose `is_leader` is true gets one."""

    def on_tick(self) -> None:
        """Handle the timer, which rings every 100 ms."""

    def on_ask(self) -> Any:
        """Return this node's report to a controller that's looking for a new leader: any plain value."""

    def choose(self, reports: dict[str, Any]) -> str | None:
        """Return the next leader: one of the names in a majority's reports."""
        return None
