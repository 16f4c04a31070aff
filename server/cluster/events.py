"""Events: the numbered record of a run that everything else reads.

The trace is all that leaves the core. The diagram, the narration, the judges and the exports are folds over
it, so an event carries everything its readers need, and readers never ask an actor. Names are
`subject.past_participle`; fields are the facts.

Every event has a cause: the sequence number of the event that made it happen (a delivery, a timer, a
command), or `None` for what the run started with.
"""

from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import Any, ClassVar

from server.cluster.acknowledge import Condition, SenderRow
from server.cluster.commands import Command
from server.cluster.messages import Address, ClientId, LogEntry, Message, NodeId
from server.cluster.versions import implied_settings


@dataclass(slots=True)
class Event:
    """One thing that happened. The first three fields are set when it's recorded."""

    name: ClassVar[str] = ""
    """`subject.past_participle`, the word that readers match on."""

    sequence: int = field(init=False)
    """Position in the trace, from 0, without gaps."""
    at_us: int = field(init=False)
    """Virtual time in microseconds."""
    cause: int | None = field(init=False)
    """Sequence number of the event that made this one happen."""

    @property
    def partition(self) -> int:
        """The old name of `shard`, for events that have one."""
        return self.shard  # type: ignore[attr-defined, no-any-return]

    def facts(self) -> dict[str, Any]:
        """Return the event's own fields by name, without `sequence`, `at_us` and `cause`."""
        return {item.name: getattr(self, item.name) for item in fields(self)[3:]}

    def line(self) -> str:
        """Return the event as one canonical line, the same in every process; `trace_sha256` hashes these."""
        facts = " ".join(f"{name}={value!r}" for name, value in self.facts().items())
        return f"{self.sequence} {self.at_us} {self.cause} {self.name} {facts}"


# --- commands and settings -----------------------------------------------------------------------


@dataclass(slots=True)
class CommandAccepted(Event):
    """A command from a person, a script or a lesson was accepted."""

    name = "command.accepted"
    command: Command


@dataclass(slots=True)
class SettingChanged(Event):
    """A setting changed, for the cluster or for one node. A run's first events name its settings."""

    name = "setting.changed"
    setting: str
    value: str | int | bool
    """As stored in `Settings`: times in microseconds, switches as booleans."""
    node: NodeId | None

    @property
    def values(self) -> dict[str, str | int | bool]:
        """The settings that the event sets. The protocol brings those that have no opening event."""
        is_opening = self.setting == "protocol" and self.cause is None
        return {self.setting: self.value, **(implied_settings(str(self.value)) if is_opening else {})}


@dataclass(slots=True)
class LoadChanged(Event):
    """A client's background traffic started, changed or stopped."""

    name = "load.changed"
    client: ClientId
    operation_kind: str
    """`write` or `read`."""
    interval_us: int | None
    """Mean time between operations; `None` when stopped."""


@dataclass(slots=True)
class LimitReached(Event):
    """Something reached its maximum; the sentence says what happens as a result."""

    name = "limit.reached"
    what: str
    limit: int
    says: str


@dataclass(slots=True)
class Remark(Event):
    """Something that only a run with real servers has, such as a server's own error. It describes itself."""

    name = "server.remarked"
    says: str


# --- machines ------------------------------------------------------------------------------------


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


@dataclass(slots=True)
class NodeRestarted(Event):
    """A machine is running again with the data on its disk."""

    name = "node.restarted"
    node: NodeId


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


# --- network -------------------------------------------------------------------------------------


@dataclass(slots=True)
class LinkCut(Event):
    """One direction between two actors was cut; messages on it are dropped."""

    name = "link.cut"
    source: Address
    target: Address


@dataclass(slots=True)
class LinkHealed(Event):
    """One direction works again."""

    name = "link.healed"
    source: Address
    target: Address


@dataclass(slots=True)
class LinkChanged(Event):
    """One direction got another latency or loss; a latency of `None` follows the settings."""

    name = "link.changed"
    source: Address
    target: Address
    latency_us: int | None
    loss_percent: int
    """0 to 100."""


@dataclass(slots=True)
class NetworkPartitioned(Event):
    """The network was split into groups that can't reach each other. `link.cut` events follow."""

    name = "network.partitioned"
    groups: tuple[tuple[Address, ...], ...]


@dataclass(slots=True)
class NetworkHealed(Event):
    """Every link works again, with latency and loss from the settings. `link.healed` events follow."""

    name = "network.healed"


@dataclass(slots=True)
class MessageSent(Event):
    """A message was sent. It will arrive at `arrives_at_us` if nothing stops it."""

    name = "message.sent"
    message_id: int
    source: Address
    target: Address
    shard: int
    arrives_at_us: int
    message: Message


@dataclass(slots=True)
class MessageQueued(Event):
    """A message has arrived at a busy node and waits for its turn. Its cause is `message.sent`."""

    name = "message.queued"
    message_id: int
    source: Address
    target: Address


@dataclass(slots=True)
class MessageDelivered(Event):
    """A message reached a running target, which now handles it. Its cause is `message.sent`."""

    name = "message.delivered"
    message_id: int
    source: Address
    target: Address


@dataclass(slots=True)
class MessageDropped(Event):
    """A message will never arrive. `reason`: `loss`, `cut`, `dead`, `fenced`, `asked` (by a person)."""

    name = "message.dropped"
    message_id: int
    source: Address
    target: Address
    reason: str


@dataclass(slots=True)
class MessageDelayed(Event):
    """A message in flight was given a new arrival time (later, or now)."""

    name = "message.delayed"
    message_id: int
    arrives_at_us: int


# --- roles and terms -----------------------------------------------------------------------------


@dataclass(slots=True)
class TermAdvanced(Event):
    """A replica learned of a higher term or started one. It hasn't voted in that term yet."""

    name = "term.advanced"
    node: NodeId
    shard: int
    term: int


@dataclass(slots=True)
class ElectionTimerSet(Event):
    """A follower or candidate will start an election at `fires_at_us` unless it hears from a leader.

    `fires_at_us` is `None` if it won't (leaders, and every node under manual failover)."""

    name = "timer.set"
    node: NodeId
    shard: int
    fires_at_us: int | None


@dataclass(slots=True)
class PreVoteStarted(Event):
    """A follower asks whether it could win `term` before it starts an election (Raft thesis §9.6)."""

    name = "prevote.started"
    node: NodeId
    shard: int
    term: int


@dataclass(slots=True)
class ElectionStarted(Event):
    """A replica became a candidate in `term` and voted for itself."""

    name = "election.started"
    node: NodeId
    shard: int
    term: int


@dataclass(slots=True)
class VoteGranted(Event):
    """A voter gave a candidate its only vote of the term."""

    name = "vote.granted"
    node: NodeId
    shard: int
    term: int
    candidate: NodeId


@dataclass(slots=True)
class VoteRefused(Event):
    """A voter refused. `reason`: `older term`, `already voted`, `log is behind`."""

    name = "vote.refused"
    node: NodeId
    shard: int
    term: int
    candidate: NodeId
    reason: str


@dataclass(slots=True)
class VoteCounted(Event):
    """A candidate received a vote; `votes` lists all it has now, its own first."""

    name = "vote.counted"
    node: NodeId
    shard: int
    term: int
    votes: tuple[NodeId, ...]


@dataclass(slots=True)
class LeaderStarted(Event):
    """A replica became leader. `how`: `initial`, `elected`, `promoted` (by an operator), `handed over`
    (planned, manual failover), `resumed` (a restarted leader that wasn't replaced, manual failover),
    `appointed` (by the controller) or `took key` (its agent did).

    A real server may not say how, or why it steps down: that's `unseen`."""

    name = "leader.started"
    node: NodeId
    shard: int
    term: int
    how: str
    votes: tuple[NodeId, ...]
    """The nodes that elected it; empty unless `how` is `elected`."""


@dataclass(slots=True)
class PromotionDeferred(Event):
    """An operator promoted a node that has promised the old leader not to help replace it until `until_us`.
    It refuses the old leader's messages, and leads once that time has come."""

    name = "promotion.deferred"
    node: NodeId
    shard: int
    term: int
    until_us: int


@dataclass(slots=True)
class LeaderStepped(Event):
    """A leader or candidate became a follower. `reason`: `higher term`, `lost election`, `hand-over`,
    `operator`, `lease expired`, `no majority`, `no store`, `no key`, `removed` (from the members)."""

    name = "leader.stepped_down"
    node: NodeId
    shard: int
    term: int
    was: str
    """`leader` or `candidate`."""
    reason: str


@dataclass(slots=True)
class LeaderRecognised(Event):
    """A replica now follows this leader, or knows of none (`None`)."""

    name = "leader.recognised"
    node: NodeId
    shard: int
    term: int
    leader: NodeId | None


@dataclass(slots=True)
class LeaderKeyChanged(Event):
    """The leader key of this node's agent was `taken`, `renewed` or `released`, or it has `expired`."""

    name = "key.changed"
    node: NodeId
    reason: str
    until_us: int | None
    """When it will expire; `None` if it's free now."""


@dataclass(slots=True)
class KeyDeclined(Event):
    """An agent leaves the free leader key alone. `reason`: its own `lag`, or a rival that's `ahead`, still a
    `primary`, or the operator's `candidate`."""

    name = "key.declined"
    node: NodeId
    shard: int
    reason: str
    rival: NodeId | None


@dataclass(slots=True)
class StandbyDiverged(Event):
    """A standby can't copy its primary any more: its own log has an entry that the primary's hasn't."""

    name = "standby.diverged"
    node: NodeId
    shard: int
    primary: NodeId
    index: int


@dataclass(slots=True)
class HandOverStarted(Event):
    """A planned switchover began: the leader accepts no new writes until its successor has caught up."""

    name = "handover.started"
    node: NodeId
    shard: int
    successor: NodeId


@dataclass(slots=True)
class HandOverEnded(Event):
    """The leader accepts writes again because the successor never took over."""

    name = "handover.ended"
    node: NodeId
    shard: int
    successor: NodeId


@dataclass(slots=True)
class RegistrationChanged(Event):
    """The controller fenced a node because its session ended, or unfenced it."""

    name = "registration.changed"
    member: NodeId
    is_active: bool


@dataclass(slots=True)
class AssignmentChanged(Event):
    """The controller changed its record of a shard; the nodes hear of it later. `reason`: `created`,
    `silent`, `returned`, `crashed`, `lagging`, `caught up`, `operator`, `preferred`, `review`, `minimum`."""

    name = "assignment.changed"
    shard: int
    leader: NodeId | None
    term: int
    replicas: tuple[NodeId, ...]
    in_sync: tuple[NodeId, ...]
    eligible: tuple[NodeId, ...]
    reason: str


@dataclass(slots=True)
class InSyncLearned(Event):
    """A leader's view of the in-sync set changed."""

    name = "insync.learned"
    node: NodeId
    shard: int
    in_sync: tuple[NodeId, ...]
    awaited: tuple[NodeId, ...]
    """The followers that it waits for: those in sync, and those about to join."""
    is_frozen: bool
    """True if too few are in sync to commit anything."""

    @property
    def condition(self) -> Condition:
        """The followers that must have an entry before it's committed."""
        return Condition(len(self.awaited), self.awaited)


# --- the log and the store -----------------------------------------------------------------------


@dataclass(slots=True)
class EntryAppended(Event):
    """A leader appended a new entry to its log (in memory, not flushed yet)."""

    name = "entry.appended"
    node: NodeId
    shard: int
    entry: LogEntry


@dataclass(slots=True)
class EntryReceived(Event):
    """A follower appended an entry from the leader to its log (in memory, not flushed yet)."""

    name = "entry.received"
    node: NodeId
    shard: int
    entry: LogEntry


@dataclass(slots=True)
class LogFlushed(Event):
    """Everything up to `index` is on this replica's disk and survives a crash."""

    name = "log.flushed"
    node: NodeId
    shard: int
    index: int


@dataclass(slots=True)
class CommitAdvanced(Event):
    """A replica knows that everything up to `index` is committed: it's in the logs of a majority.

    For the leader, this is the moment of commitment; followers learn of it later."""

    name = "commit.advanced"
    node: NodeId
    shard: int
    index: int


@dataclass(slots=True)
class EntryApplied(Event):
    """An entry was applied to this replica's store. `changed` is false for a `noop` and for a `cas` that
    found another value. If the entry was revealed before, it has no `key` and changes nothing."""

    name = "entry.applied"
    node: NodeId
    shard: int
    index: int
    term: int
    key: str | None
    value: str | None
    """The key's value now; `None` when it has none."""
    changed: bool


@dataclass(slots=True)
class EntryRevealed(Event):
    """A streaming primary made an entry readable before it was flushed, or while an earlier one still waits.
    The fields are those of `entry.applied`, which follows when it's this entry's turn."""

    name = "entry.revealed"
    node: NodeId
    shard: int
    index: int
    term: int
    key: str | None
    value: str | None
    changed: bool


@dataclass(slots=True)
class LogTruncated(Event):
    """Entries from `from_index` on were removed from this log. `reason`: `conflict` (they differ from the
    leader's log, Raft §5.3) or `crash` (they were never flushed). The flushed, committed and applied indexes
    move back if needed; `store.rebuilt` follows if applied entries were removed.

    With transaction IDs: `unapplied` (a relay log was deleted), `rollback` (crash recovery) or `errant` (the
    leader doesn't have them, but their rows stay)."""

    name = "log.truncated"
    node: NodeId
    shard: int
    from_index: int
    entries: tuple[LogEntry, ...]
    """The removed entries, oldest first."""
    reason: str


@dataclass(slots=True)
class ErrantWritten(Event):
    """A follower applied a client's write and answered OK. The entry is in no log, so its index is 0.
    `store.rebuilt` follows."""

    name = "errant.written"
    node: NodeId
    shard: int
    entry: LogEntry


@dataclass(slots=True)
class ReplicationStarted(Event):
    """A follower with transaction IDs begins to receive and apply a leader's entries."""

    name = "replication.started"
    node: NodeId
    shard: int
    leader: NodeId


@dataclass(slots=True)
class ReplicationStopped(Event):
    """Such a follower can't apply an entry (`reason`: `duplicate key`, `missing row`, `out of order`), or
    can't get the next one (`purged`)."""

    name = "replication.stopped"
    node: NodeId
    shard: int
    reason: str
    entry: LogEntry | None


@dataclass(slots=True)
class RelayLogAwaited(Event):
    """Such a follower was promoted, and leads once it has applied the entries that it has received."""

    name = "relay.awaited"
    node: NodeId
    shard: int
    count: int


@dataclass(slots=True)
class StoreRebuilt(Event):
    """The store was rebuilt from the log, after a restart or after applied entries were removed."""

    name = "store.rebuilt"
    node: NodeId
    shard: int
    applied_index: int
    commit_index: int
    store: tuple[tuple[str, str, int, int], ...]
    """(key, value, index, term of the entry that wrote it), sorted by key."""


@dataclass(slots=True)
class SnapshotInstalled(Event):
    """A follower took over its leader's snapshot: its log now begins after `index`, and everything up to
    there is flushed, committed and applied. `store.rebuilt` follows."""

    name = "snapshot.installed"
    node: NodeId
    shard: int
    leader: NodeId
    index: int
    term: int


# --- resharding ----------------------------------------------------------------------------------


@dataclass(slots=True)
class ReshardingStarted(Event):
    """The routing has changed. Keys that now belong to another shard take no writes until they're there."""

    name = "resharding.started"
    shards_before: int
    shards: int


@dataclass(slots=True)
class KeysMoved(Event):
    """A shard has committed the keys it got from another one, and serves them from now on."""

    name = "keys.moved"
    source_shard: int
    target_shard: int
    keys: tuple[str, ...]


@dataclass(slots=True)
class ReshardingEnded(Event):
    """Every key is in its new shard, and only there."""

    name = "resharding.ended"
    shards: int
    moved_count: int


# --- operations ----------------------------------------------------------------------------------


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
    follower needs the leader's commit index)."""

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


EVENT_TYPES: dict[str, type[Event]] = {kind.name: kind for kind in Event.__subclasses__()}
"""Every kind of event by name, for readers, tests and documentation."""
