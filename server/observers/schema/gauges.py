"""What a lesson's gauges and a whiteboard draw."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict


class LeaseState(TypedDict):
    """A leader's lease, from its last renewal to its end."""

    from_us: int
    until_us: int


class RingPointState(TypedDict):
    """A shard's point on the ring of consistent hashing."""

    position: float
    """From 0 to 1, clockwise."""
    shard: int


class RingKeyState(RingPointState):
    """A key on that ring, with the shard that logged it last."""

    has_moved: bool


class LoadPointState(TypedDict):
    """The load at one moment. Rates are requests a second."""

    at_us: int
    offered: float
    served: float
    """Averaged over the last 2.5 s."""
    queued: int
    """The most requests that wait at any node."""


class AnsweredState(TypedDict):
    """The requests that were answered since the load last changed, from which `throughput` is worked out."""

    since_us: int
    reads: int
    writes: int


class GaugesState(TypedDict):
    """The measurements that only lessons draw."""

    leases: dict[str, LeaseState]
    outage_us: list[int]
    """The first outage so far: when the leader failed, that was noticed, the next one started and said OK."""
    ring_points: list[RingPointState]
    ring_keys: dict[str, RingKeyState]
    load: list[LoadPointState]
    """Two points a second under heavy traffic, oldest first."""
    answered: NotRequired[AnsweredState]
    """Only in a run that draws its load."""


ArrowKind = Literal["writes", "copies", "reads", "votes", "silence", "lost"]


class WhiteboardArrow(TypedDict):
    """A path that was taken. Each end is a node, or `clients`."""

    kind: ArrowKind
    source: str
    target: str


class WhiteboardNode(TypedDict):
    """A node at the end of the stretch that's drawn."""

    state: Literal["up", "dead", "paused"]
    is_fenced: bool
    is_leader: bool
    shards: list[int]
    side: int
    """The same for nodes on one side of a partition."""


class WhiteboardState(TypedDict):
    """The picture to redraw, in a lesson or an interview answer that has one."""

    nodes: dict[str, WhiteboardNode]
    arrows: list[WhiteboardArrow]
