"""Events that only a cluster with a backlog and Sentinels has."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.events.base import Event
from server.simulator.cluster.events.machines import ActorStep
from server.simulator.cluster.messages import Address, NodeId


@dataclass(slots=True)
class MasterLinkChanged(Event):
    """A replica's link to its master is `up` or `down`. `reason`: `opened`, `closed`, `timeout`, or `new` if
    it has only just been started or given that master."""

    name = "masterlink.changed"
    node: NodeId
    shard: int
    master: NodeId
    status: str
    reason: str


@dataclass(slots=True)
class ResyncStarted(Event):
    """A node accepts a replica. `reason`: `backlog` for a partial resync. A full one is needed if the replica
    is too far `behind`, or has another `history`."""

    name = "resync.started"
    node: NodeId
    shard: int
    replica: NodeId
    reason: str
    delay_us: int
    """How long it waits before it sends the copy."""


@dataclass(slots=True)
class ReplicasCounted(Event):
    """A node has other replicas connected than before, or counts others as good."""

    name = "replicas.counted"
    node: NodeId
    shard: int
    connected: tuple[NodeId, ...]
    good: tuple[NodeId, ...]
    """The ones that have reported within `follower-lag`."""
    needed: int
    """It refuses writes with fewer good ones."""


@dataclass(slots=True)
class SentinelChanged(Event, ActorStep):
    """A Sentinel takes a step.

    Its process is `started`, `killed` or `restarted`. Its master is `silent` until it has `answered`, or is
    `sdown` and `odown` until it's `up`. It `asks` for votes, `votes` for the `subject`, is `elected`,
    `forced` or `not elected`. It finds `no replica`, or `selects` the subject and `switches` to it, unless
    that `times out`. It `learns` of a new master, `demotes` an old one, or `repoints` a replica."""

    name = "sentinel.changed"
    sentinel: Address
    step: str
    master: NodeId
    opinion: str
    """`ok`, `silent` (a PING has gone unanswered), `sdown` or `odown`."""
    subject: Address | None
    count: int
    """For `odown`, the Sentinels that agree; in an election, its votes; for `selects`, 1 if the priority
    has passed over a replica with more data."""
    needed: int
    """For `odown`, the quorum; in an election, the votes that it takes."""

    @property
    def actor(self) -> Address:
        """The same as `sentinel`."""
        return self.sentinel
