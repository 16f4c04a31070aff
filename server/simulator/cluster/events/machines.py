"""Events of machines: they join, leave, crash, pause and get busy."""

from __future__ import annotations

from dataclasses import dataclass, field

from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import Address, NodeId


@dataclass(slots=True)
class NodeAdded(Event):
    """A machine joined. `is_voter` is false for a late joiner, which first has to catch up."""

    name = "node.added"
    node: NodeId
    is_voter: bool
    shards: tuple[int, ...] = (0,)
    """The shards that it has a replica of."""


@dataclass(slots=True)
class ActorAdded(Event):
    """The run has an actor that is neither a node nor a client."""

    name = "actor.added"
    address: Address


class ActorStep:
    """The part that's common to all events in which such an actor may die or start again."""

    __slots__ = ()
    step: str

    @property
    def actor(self) -> Address:
        """The actor that takes the step."""
        raise NotImplementedError

    @property
    def new_state(self) -> str | None:
        """`dead` or `up`, or None if the step changes neither."""
        return {"killed": "dead", "restarted": "up"}.get(self.step)


@dataclass(slots=True)
class ActorChanged(Event, ActorStep):
    """An actor without events of its own is `killed` or `restarted`."""

    name = "actor.changed"
    address: Address
    step: str

    @property
    def actor(self) -> Address:
        """The same as `address`."""
        return self.address


@dataclass(slots=True)
class ReplicaAdded(Event):
    """A machine got an empty replica: of a new shard or, without a vote at first, in place of another
    machine's. If it had this shard before, it gets that replica back."""

    name = "replica.added"
    node: NodeId
    shard: int
    is_voter: bool


@dataclass(slots=True)
class ReplicaRemoved(Event):
    """A machine gave up a replica, because the shard has moved to another one."""

    name = "replica.removed"
    node: NodeId
    shard: int


@dataclass(slots=True)
class NodeAdmitted(Event):
    """A late joiner has caught up: from now on, the leader counts it towards every majority."""

    name = "node.admitted"
    node: NodeId
    shard: int


@dataclass(slots=True)
class NodeDismissed(Event):
    """The leader no longer counts a node towards majorities."""

    name = "node.dismissed"
    node: NodeId
    shard: int
    is_leaving: bool
    """True if the operator asked to remove it; false if the entry that admitted it was lost with its
    leader."""
    is_replaced: bool = field(default=False, repr=False)  # Released fingerprints hash the repr.
    """True if the reason is neither, but a rebuild: it will be added again."""


@dataclass(slots=True)
class NodeRemoved(Event):
    """A machine left the cluster for good: the entry that removes it is committed."""

    name = "node.removed"
    node: NodeId


@dataclass(slots=True)
class NodeKilled(Event):
    """A node lost power: memory is lost, and the disk keeps what was flushed. If some entries weren't, a
    `log.truncated` with reason `crash` follows."""

    name = "node.killed"
    node: NodeId
    reason: str | None = field(default=None, repr=False)
    """`shutdown`, `wipe` or `rebuild`; None for a crash."""


@dataclass(slots=True)
class NodeRestarted(Event):
    """A machine is running again with the data on its disk."""

    name = "node.restarted"
    node: NodeId
    reason: str | None = field(default=None, repr=False)
    """`rebuild` if it starts for that."""


@dataclass(slots=True)
class ShutdownStarted(Event):
    """A node begins to finish its work. `node.killed` follows once it has."""

    name = "shutdown.started"
    node: NodeId


ERASED = ("wipe", "rebuild")
"""The reasons of the `log.truncated` that follows `disk.erased` in each shard."""


@dataclass(slots=True)
class DiskErased(Event):
    """A node that's down has lost all its data."""

    name = "disk.erased"
    node: NodeId
    is_rebuild: bool


@dataclass(slots=True)
class RebuildStarted(Event):
    """An erased replica waits for a copy of the leader's data. Until then, it neither votes nor answers."""

    name = "rebuild.started"
    node: NodeId
    shard: int


@dataclass(slots=True)
class ReplicaRebuilt(Event):
    """An erased replica has everything that its leader had when it began to copy."""

    name = "replica.rebuilt"
    node: NodeId
    shard: int


@dataclass(slots=True)
class RollingRestartStarted(Event):
    """The operator begins to restart one node after another."""

    name = "rolling.started"


@dataclass(slots=True)
class RollingRestartEnded(Event):
    """Every node has been restarted, or the operator has waited too long for the one that's `stuck`."""

    name = "rolling.ended"
    stuck: NodeId | None


@dataclass(slots=True)
class NodeFenced(Event):
    """Nobody accepts this machine's messages until it's restarted. It doesn't notice."""

    name = "node.fenced"
    node: NodeId


@dataclass(slots=True)
class NodePaused(Event):
    """A machine froze (long garbage collection, stalled VM): it loses nothing and notices nothing."""

    name = "node.paused"
    node: NodeId


@dataclass(slots=True)
class NodeResumed(Event):
    """A machine runs again and handles everything that arrived during the pause."""

    name = "node.resumed"
    node: NodeId


@dataclass(slots=True)
class DiskStalled(Event):
    """With `blocking-flush`: a flush takes so long that its node has fallen silent, until the flush ends."""

    name = "disk.stalled"
    node: NodeId


@dataclass(slots=True)
class NodeMeasured(Event):
    """The workload of a node of limited capacity changed."""

    name = "node.measured"
    node: NodeId
    busy_percent: int
    """The average over the last 2.5 s."""
    write_percent: int
    """The part of `busy_percent` that went into writes. The rest went into reads."""
    requests_waiting: int
    """Clients' requests in its queue when it was last measured."""
    strained: bool
    """True if it's so busy that requests will soon have to wait long."""
