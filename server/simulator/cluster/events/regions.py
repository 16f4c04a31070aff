"""Events of regions: they're named, things move there, and their machines stop and start together."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import Address, NodeId


@dataclass(slots=True)
class RegionAdded(Event):
    """A region was named. It's empty."""

    name = "region.added"
    region: str


@dataclass(slots=True)
class RegionRemoved(Event):
    """A region is gone. What stood there stands in none."""

    name = "region.removed"
    region: str


@dataclass(slots=True)
class RegionEntered(Event):
    """Nodes, clients or other actors now stand in a region, and no longer in another one."""

    name = "region.entered"
    region: str
    addresses: tuple[Address, ...]


@dataclass(slots=True)
class RegionDistanced(Event):
    """The latency between two regions was set. A link's own latency still comes first."""

    name = "region.distanced"
    region: str
    other: str
    latency_us: int
    one_way: bool
    """True if it's only for messages from `region` to `other`."""


@dataclass(slots=True)
class RegionSwitched(Event):
    """A region's machines stop or start at the same instant. Each one's own event follows."""

    name = "region.switched"
    region: str
    change: str
    """`killed`, `restarted`, `paused` or `resumed`."""
    nodes: tuple[NodeId, ...]
