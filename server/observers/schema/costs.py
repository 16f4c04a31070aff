"""What clients got over the whole run: waits, losses and stops."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict


class CostBin(TypedDict):
    """The outcomes that clients got in a tenth of a second. A count of 0 is left out."""

    at_us: int
    """When the first one came."""
    ok: NotRequired[int]
    wait_us: NotRequired[int]
    """The longest that one of these writes waited for its OK."""
    lost: NotRequired[int]
    """How many of them were lost later."""
    failed: NotRequired[int]
    """Writes that were sent then, and were refused or timed out."""
    stale: NotRequired[int]


class MergedBins(TypedDict):
    """The start of a long run, in at most 300 wider bins. Losses have bins of their own."""

    width_us: int
    bins: dict[str, CostBin]


class CostStop(TypedDict):
    """A stretch of over 2 s in which clients wanted an OK, and got none. It may still be growing."""

    from_us: int
    until_us: int


FaultKind = Literal["down", "network", "slow"]


class CostFault(TypedDict):
    """A stretch in which a node or the network had a fault."""

    from_us: int
    until_us: int | None
    kind: FaultKind
    label: str


class CostFigures(TypedDict):
    """The counts for the requests that were sent from some moment on."""

    from_us: int
    mode: str
    ok: int
    wait_us: int | None
    """The median wait of the writes that got an OK, to within 1%."""
    healthy_wait_us: NotRequired[int | None]
    """The median of all writes that were sent while there was no fault; `None` if most got no OK."""
    fault_wait_us: NotRequired[int | None]
    """The same for the fault in which writes waited longest. Each is left out if it has no writes."""
    fault_ok: NotRequired[int]
    """How many writes of that fault got an OK, if most got none."""
    mean_wait_us: NotRequired[int]
    p95_wait_us: NotRequired[int]
    """These two are of the healthy writes that got an OK or, without `healthy_wait_us`, of all that did."""
    fallback_ok: NotRequired[int]
    """The OKs that a leader gave while it had fallen back to fewer copies."""
    uncopied: NotRequired[int]
    """How many of those it gave while no other node had the write."""
    failed: int
    unasked: int
    """Writes that ask for no OK."""
    lost: int
    stopped_us: int
    reads: int
    stale: int
    failovers: int


class CostFallback(TypedDict):
    """A stretch in which a leader settled for fewer copies, because some timed out or were out of sync."""

    from_us: int
    until_us: int | None
    label: str


class CostCut(TypedDict):
    """A stretch of a long run that its rows leave out. Everything after it comes that much earlier."""

    at_us: int
    length_us: int


class CostsState(TypedDict):
    """The outcomes of all requests, along time."""

    bins: dict[str, CostBin]
    """Up to 1,200 of the newest that aren't empty, by their tenth of a second."""
    merged: NotRequired[MergedBins]
    stops: list[CostStop]
    unanswered: NotRequired[CostStop | None]
    """The traffic's present wait for an OK. Once the time is past `until_us`, it's a stop that goes on."""
    longer_stop_us: NotRequired[int]
    """From the first stop on: by how much a run's stops must outlast another's to count as longer."""
    faults: list[CostFault]
    periods: dict[str, CostFigures]
    """One for each of the last changes of the replication mode, by `from_us`."""
    total: CostFigures
    fallbacks: NotRequired[list[CostFallback]]
    has_modes: NotRequired[bool]
    """True if the cluster has several replication modes to compare."""
    cuts: NotRequired[list[CostCut]]
