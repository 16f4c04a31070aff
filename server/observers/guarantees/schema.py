"""A line of the ledger, as the page gets it."""

from __future__ import annotations

from typing import Annotated, NotRequired, TypedDict


class EntryCopy(TypedDict):
    """One node's copy of an entry."""

    received_us: int | None
    flushed_us: int | None
    applied_us: int | None
    gone_us: int | None
    gone_because: str | None


class LifeEntry(TypedDict):
    """A log entry that a write created."""

    index: int
    term: int
    created_by: str
    created_us: int
    committed_us: int | None
    copies: dict[str, EntryCopy]


class LifeLine(TypedDict):
    """The path of a write through the cluster, and its outcome."""

    shard: int
    operation: int
    client: str
    label: str
    called_us: int
    returned_us: int | None
    outcome: Annotated[str, 'Operation["outcome"]']
    confirmed_us: int | None
    """When the OK was sent."""
    confirmed_by: str | None
    entries: list[LifeEntry]
    """More than one if a retry wasn't recognised."""
    is_present: bool
    """True if the authoritative log contains it."""
    lost_because: str | None
    lost_us: NotRequired[int]
    """When it was found to be lost."""
    surprise: str | None
    """Evidence that an unanswered write took effect after all."""
