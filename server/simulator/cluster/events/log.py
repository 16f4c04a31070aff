"""Events of a replica's log and store."""

from __future__ import annotations

from dataclasses import dataclass, field

from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import LogEntry, NodeId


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
class CopiesQueued(Event):
    """A leader keeps a new entry from its followers until `leaves_at_us`, because of `send-delay`."""

    name = "copies.queued"
    node: NodeId
    shard: int
    index: int
    leaves_at_us: int


@dataclass(slots=True)
class CopiesReleased(Event):
    """The queued entries up to `index` have waited long enough, so their leader may send them."""

    name = "copies.released"
    node: NodeId
    shard: int
    index: int


@dataclass(slots=True)
class LogsGiven(Event):
    """Every replica has received the log that the run starts with, and nobody leads."""

    name = "logs.given"
    shard: int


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
    is_work: bool = field(default=False, repr=False)
    """True if that took the work of a write. A leader's own entries and those from a backup take none.

    It's left out of the event's line, so that runs keep their fingerprints."""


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
    leader doesn't have them, but their rows stay). Without leader epochs: `watermark` (they're above the
    follower's commit index)."""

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
    """A follower with transaction IDs begins to receive and apply a leader's entries, or a streaming standby
    does so again after `replication.stopped`."""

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
class ApplierBlocked(Event):
    """Such a follower has semi-sync on for its own commits, and waits for followers that it doesn't have."""

    name = "applier.blocked"
    node: NodeId
    shard: int
    timeout_us: int
    """How long it will wait; 0 means forever."""


@dataclass(slots=True)
class ApplierFellBack(Event):
    """That wait has timed out, and the follower applies without waiting from now on."""

    name = "applier.fell_back"
    node: NodeId
    shard: int
    waited_us: int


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


@dataclass(slots=True)
class StandbyReplaying(Event):
    """A delayed streaming standby has no connection, and opens one only after replaying its own log."""

    name = "standby.replaying"
    node: NodeId
    shard: int
    upstream: NodeId


@dataclass(slots=True)
class LogRetained(Event):
    """A streaming server keeps another part of its log than before, and that matters to someone."""

    name = "log.retained"
    node: NodeId
    shard: int
    recycled_index: int
    """The entries up to here no longer take room on its disk."""
    slots: tuple[tuple[NodeId, int | None], ...]
    """Each slot's standby, and the index after which it keeps the log; `None` if the slot is lost."""


@dataclass(slots=True)
class DiskFilled(Event):
    """A streaming primary has no room for another entry. `node.killed` follows."""

    name = "disk.filled"
    node: NodeId
    shard: int
    size: int


@dataclass(slots=True)
class SenderFailed(Event):
    """A streaming server ends a standby's connection, because it has recycled the next entry to send."""

    name = "sender.failed"
    node: NodeId
    shard: int
    standby: NodeId
