"""The messages between followers, leaders and the controller."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple

from server.simulator.cluster.messages import InstallSnapshot, LogEntry, NodeId, Signal

CONTROLLER = "controller"
"""The controller's address."""


class Assignment(NamedTuple):
    """The controller's record of one shard (`PartitionRegistration`)."""

    leader: NodeId | None
    term: int
    """Grows with every change of `leader`, also to None."""
    replicas: tuple[NodeId, ...]
    """In the order in which elections try them."""
    in_sync: tuple[NodeId, ...]
    minimum: int
    """`min-in-sync`. It travels with the metadata, so a cut-off leader keeps its old value."""
    eligible: tuple[NodeId, ...] = ()
    """Replicas that are out of sync but have every committed entry (KIP-966)."""
    last_leader: NodeId | None = None
    """While there's no leader: the last one."""
    version: int = 0
    """Grows with every change (the partition epoch)."""

    @property
    def has_too_few(self) -> bool:
        """True if the in-sync set is below its minimum, which is at most the number of replicas."""
        return len(self.in_sync) < min(self.minimum, len(self.replicas))

    @classmethod
    def first(cls, replicas: tuple[NodeId, ...], minimum: int) -> Assignment:
        """Return the record of a new shard: all replicas are in sync, and the first one leads."""
        return cls(replicas[0], 1, replicas, tuple(sorted(replicas)), minimum)


class Registration(NamedTuple):
    """The controller's record of one node (`BrokerRegistration`)."""

    node: NodeId
    incarnation: int = 0
    """Tells a restarted process from the one before it (the broker epoch)."""
    version: int = 0
    """The first version of the metadata that has this incarnation."""
    is_active: bool = True
    """False if it's fenced: it can neither lead nor join an in-sync set."""


@dataclass(frozen=True, slots=True)
class Fetch(Signal):
    """A follower asks for what comes after its log. That also tells the leader how much it has."""

    kind = "fetch"
    number: int
    term: int
    incarnation: int
    last_index: int
    last_term: int
    new_count: int
    """How many entries it has received since its last fetch."""

    @property
    def label(self) -> str:
        """The offset that it asks for."""
        return f"fetch {self.last_index}"

    @property
    def says(self) -> str:
        """The request in words."""
        return f"a fetch request for offset {self.last_index}"

    @property
    def is_routine(self) -> bool:
        """True if it confirms nothing new."""
        return not self.new_count


@dataclass(frozen=True, slots=True)
class Records(Signal):
    """The answer to a fetch."""

    kind = "records"
    is_answer = True
    number: int
    term: int
    commit_index: int = 0
    entries: tuple[LogEntry, ...] = ()
    diverging: tuple[int, int] | None = None
    """If the logs differ: the leader's newest term that the follower may share, and its last index."""
    snapshot: InstallSnapshot | None = None
    """The oldest part of the log, compacted to the newest value of each key."""
    is_refused: bool = False
    """True if the sender doesn't lead the term that the fetch named."""

    @property
    def label(self) -> str:
        """The first entry and how many more follow, or why there are none."""
        if self.entries:
            more = len(self.entries) - 1
            return self.entries[0].label + (f" +{more}" if more else "")
        if self.snapshot is not None:
            return self.snapshot.label
        return "✗ epoch" if self.is_refused else "✗ diverged" if self.diverging else "nothing new"

    @property
    def says(self) -> str:
        """The answer in words."""
        if self.is_refused:
            return "a refusal: they disagree about the leader epoch"
        if self.diverging:
            return f"word that their logs agree only below offset {self.diverging[1]}, at most"
        return f"{self.label}, with the high watermark {self.commit_index}"

    @property
    def is_routine(self) -> bool:
        """True if it only ends the wait for new entries."""
        return not (self.entries or self.diverging or self.snapshot or self.is_refused)


@dataclass(frozen=True, slots=True)
class NodeHeartbeat(Signal):
    """A node tells the controller that it's alive. After a restart, this also asks to register."""

    kind = "heartbeat"
    label = "♥"
    says = "a heartbeat"
    is_routine = True
    incarnation: int
    version: int
    """The version of the metadata that it has."""
    stopped_incarnation: int | None = field(default=None, repr=False)  # Released fingerprints hash the repr.
    """The last process that shut down cleanly (`previousBrokerEpoch`)."""


@dataclass(frozen=True, slots=True)
class ShutdownRequest(NodeHeartbeat):
    """A heartbeat that asks for a controlled shutdown (`wantShutDown`)."""

    label = "may I stop?"
    says = "a request to shut down"
    is_routine = False


@dataclass(frozen=True, slots=True)
class AlterInSync(Signal):
    """A leader asks the controller to change the in-sync set (`AlterPartition`)."""

    kind = "alter"
    number: int
    version: int
    """The version of the assignment that it wants to change."""
    in_sync: tuple[NodeId, ...]
    joining: Registration | None = None
    """The follower that has caught up, as the leader knows it."""

    @property
    def label(self) -> str:
        """The set that it proposes."""
        return f"ISR {','.join(self.in_sync)}?"

    @property
    def says(self) -> str:
        """The request in words."""
        return f"a request to change the ISR to {', '.join(self.in_sync)}"


@dataclass(frozen=True, slots=True)
class Metadata(Signal):
    """The controller tells a node everything that it has decided."""

    kind = "metadata"
    says = "the newest metadata"
    version: int
    assignments: tuple[Assignment, ...]
    """By shard."""
    registrations: tuple[Registration, ...]
    refused: int = 0
    """The number of the receiver's `AlterInSync`, if this refuses one."""
