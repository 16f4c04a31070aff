"""Events of a client's reads and writes, from the request to the answer."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.acknowledge import Condition, SenderRow
from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import ClientId, NodeId


@dataclass(slots=True)
class OperationStarted(Event):
    """A client started an operation and sent it to `target`."""

    name = "operation.started"
    operation: int
    client: ClientId
    operation_kind: str
    key: str
    value: str | None
    expected: str | None
    target: NodeId
    replication: str | None = None
    """The write's own acknowledge policy; `None` for the cluster's."""
    shard: int = 0


@dataclass(slots=True)
class SessionBroken(Event):
    """A client learned from a node that an entry its session relied on has been replaced. It begins a new
    session."""

    name = "session.broken"
    client: ClientId
    shard: int
    node: NodeId
    term: int
    index: int


@dataclass(slots=True)
class LeaderLearned(Event):
    """A client now believes that this node is the leader, or knows of none (`None`). At the start of a run,
    every client knows the first leader."""

    name = "client.learned"
    client: ClientId
    shard: int
    leader: NodeId | None
    after_us: int | None = None
    """If the client has just changed to the newest leader: how long ago that one took over."""
    cached_until_us: int | None = None
    """If the client has looked up a name: when that answer expires."""


@dataclass(slots=True)
class OperationRetried(Event):
    """A client sent an operation again. `reason`: `redirected`, `no leader known`, `no answer`, `new
    session`, `key moved`."""

    name = "operation.retried"
    operation: int
    client: ClientId
    attempt: int
    target: NodeId
    reason: str
    shard: int = 0


@dataclass(slots=True)
class RequestRefused(Event):
    """A node refused a request. `reason`: `not leader`, `handing over`, `log full`, `queue full`, `key
    moved`, `too few in sync`, `read only`, `cancelled`."""

    name = "request.refused"
    node: NodeId
    shard: int
    operation: int
    reason: str
    leader: NodeId | None
    """The leader that the client was told to try."""


@dataclass(slots=True)
class RequestDeduplicated(Event):
    """A retry arrived whose entry is already in the log, so it wasn't appended again."""

    name = "request.deduplicated"
    node: NodeId
    shard: int
    operation: int
    index: int


@dataclass(slots=True)
class SemiSyncAdjusted(Event):
    """A leader's semi-sync now waits for other followers, because some have fallen silent or are back."""

    name = "standbys.adjusted"
    node: NodeId
    shard: int
    condition: Condition | None
    """The followers it waits for: none after a timeout, until enough have caught up. `None` means those that
    its settings name."""
    is_refusing: bool = False
    """True if it refuses new writes, because too few followers are in sync."""
    waited_us: int = 0
    """The timeout that has just ended, if that's the reason. The setting may have changed during the wait."""


@dataclass(slots=True)
class SendersChanged(Event):
    """A standby connected to a streaming primary or lost its connection, or its state there changed."""

    name = "senders.changed"
    node: NodeId
    shard: int
    senders: tuple[SenderRow, ...]


@dataclass(slots=True)
class WriteBlocked(Event):
    """A write can't go into the log yet."""

    name = "write.blocked"
    node: NodeId
    shard: int
    operation: int
    locked_by: int | None
    """The index of the waiting entry that has locked its key; `None` if the leader is still replaying."""


@dataclass(slots=True)
class WaitCancelled(Event):
    """A leader stopped waiting for followers, as the client asked. The write stays and becomes readable."""

    name = "wait.cancelled"
    node: NodeId
    shard: int
    operation: int
    index: int


@dataclass(slots=True)
class WriteAcknowledged(Event):
    """A leader answered OK, because the acknowledge policy's condition was met. The client learns it when the
    reply arrives (`operation.ended`)."""

    name = "write.acknowledged"
    node: NodeId
    shard: int
    operation: int
    index: int
    term: int
    held_by: tuple[NodeId, ...]
    """Nodes known to hold the entry at the policy's level, the leader first."""


@dataclass(slots=True)
class ReadDeferred(Event):
    """A node makes a read wait. `reason`: `session` (the client has seen entries that this node hasn't
    applied), `staleness` (the node can't prove that its data is fresh enough), `proof` (a majority must first
    confirm that this leader still leads), `apply` (it must first apply entries it already has), `commit` (the
    replication setting has become stricter, so what it shows must first be committed), `leader` (a
    follower needs the leader's commit index), `startup` (it hasn't caught up since it started)."""

    name = "read.deferred"
    node: NodeId
    shard: int
    operation: int
    key: str
    reason: str
    awaited_index: int
    """The index it must apply before it answers; 0 if it's waiting for something else."""
    applied_index: int
    """The last index it has applied."""


@dataclass(slots=True)
class ReadAnswered(Event):
    """A node answered a read from its own store."""

    name = "read.answered"
    node: NodeId
    shard: int
    operation: int
    key: str
    value: str | None
    version: int
    """Index of the entry that wrote the value; 0 when there is none."""
    applied_index: int
    """The last index this node had applied."""


@dataclass(slots=True)
class OperationEnded(Event):
    """A client's operation ended, as the client sees it. `outcome`: `ok`; `failed` (certainly not done);
    `unknown` (no answer came: it may or may not have happened)."""

    name = "operation.ended"
    operation: int
    client: ClientId
    outcome: str
    value: str | None
    """The value a read returned, or the one a failed `cas` found."""
    version: int
    node: NodeId | None
    """The node that answered; `None` when none did."""
