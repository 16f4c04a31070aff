"""The messages between a master and its replicas, and those of Sentinels."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.messages import InstallSnapshot, LogEntry, NodeId, Signal
from server.simulator.cluster.phrases import counted

NO_OFFSET = -1
"""A replica's offset after a start without a replication ID. It ranks below any other."""

# --- one replica's connection ----------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class ConnectionSignal(Signal):
    """The base of the messages on a connection that a replica has opened."""

    connection: int
    """Its number, counted by that replica."""


@dataclass(frozen=True, slots=True)
class Psync(ConnectionSignal):
    """A replica asks for everything after its offset."""

    kind = "connect"
    history: int
    """The replication ID that its data belongs to; 0 if it knows none."""
    last_index: int
    is_repeated: bool

    @property
    def label(self) -> str:
        """The command."""
        return "PSYNC"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "PSYNC, with its replication ID and offset"

    @property
    def is_routine(self) -> bool:
        """True from the second attempt on."""
        return self.is_repeated


@dataclass(frozen=True, slots=True)
class Resync(ConnectionSignal):
    """The answer to `Psync`: the missing writes or, with a `snapshot`, a copy of everything."""

    kind = "append"
    is_answer = True
    history: int
    term: int
    snapshot: InstallSnapshot | None
    rest: tuple[LogEntry, ...]
    """The entries after the snapshot, or after the replica's offset."""

    @property
    def label(self) -> str:
        """The reply."""
        return "CONTINUE" if self.snapshot is None else "FULLRESYNC"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        if self.snapshot is None:
            return f"{counted(len(self.rest), 'write')} from its backlog"
        return "a copy of all its data"


@dataclass(frozen=True, slots=True)
class StreamedWrites(ConnectionSignal):
    """New writes or, without any, a sign of life."""

    entries: tuple[LogEntry, ...]
    wants_ack: bool
    """True if the replica is to report its offset at once (`REPLCONF GETACK`)."""

    @property
    def kind(self) -> str:  # type: ignore[override]
        """`append` with entries, `heartbeat` without."""
        return "append" if self.entries else "heartbeat"

    @property
    def label(self) -> str:
        """The first entry and how many more follow."""
        if not self.entries:
            return "GETACK" if self.wants_ack else "PING"
        return self.entries[0].label + (f" +{len(self.entries) - 1}" if self.entries[1:] else "")

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return counted(len(self.entries), "write") if self.entries else self.label

    @property
    def is_routine(self) -> bool:
        """True without entries."""
        return not self.entries


@dataclass(frozen=True, slots=True)
class OffsetReport(ConnectionSignal):
    """A replica's `REPLCONF ACK`, once a second and whenever it's asked."""

    kind = "reply"
    is_answer = True
    applied_index: int
    flushed_index: int
    """The end of its append-only file on disk; 0 without one."""
    is_asked: bool

    @property
    def label(self) -> str:
        """The command."""
        return "ACK"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "its offset"

    @property
    def is_routine(self) -> bool:
        """True unless the master has asked."""
        return not self.is_asked


@dataclass(frozen=True, slots=True)
class ConnectionReset(ConnectionSignal):
    """One end has closed the connection, or its process has died."""

    kind = "close"
    is_answer = True
    is_from_replica: bool

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "word that their connection is closed"

    @property
    def is_routine(self) -> bool:
        """True, because a dead master sends one for every attempt."""
        return True


# --- Sentinels -------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Hello(Signal):
    """A Sentinel's master, and the epoch of the failover that chose it. A node takes it as PING and INFO, and
    passes it on to the other Sentinels, as Pub/Sub does."""

    kind = "heartbeat"
    epoch: int
    master: NodeId

    @property
    def label(self) -> str:
        """The command."""
        return "PING"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return f"a PING, and word that {self.master} is the master"

    @property
    def is_routine(self) -> bool:
        """Always true."""
        return True


@dataclass(frozen=True, slots=True)
class Pong(Signal):
    """A node's answer to a Sentinel, with its `INFO replication`."""

    kind = "reply"
    is_answer = True
    upstream: NodeId | None
    """The node that it copies; `None` if it's a master."""
    last_index: int
    """Its offset, or `NO_OFFSET`."""
    priority: int
    unlinked_us: int
    """How long ago it lost the link to its master; 0 if it hasn't."""
    newest: Hello
    """The hello with the highest epoch that it has heard."""

    @property
    def label(self) -> str:
        """The reply."""
        return "PONG"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "a PONG, with its role and offset"

    @property
    def is_routine(self) -> bool:
        """Always true."""
        return True


@dataclass(frozen=True, slots=True)
class DownQuestion(Signal):
    """`SENTINEL is-master-down-by-addr`. With an epoch, it also asks for a vote."""

    master: NodeId
    epoch: int

    @property
    def kind(self) -> str:  # type: ignore[override]
        """`vote-request` with an epoch."""
        return "vote-request" if self.epoch else "metadata"

    @property
    def label(self) -> str:
        """The question on the pill."""
        return "vote?" if self.epoch else f"{self.master} down?"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "a request for its vote" if self.epoch else f"the question whether {self.master} is down"


@dataclass(frozen=True, slots=True)
class DownAnswer(Signal):
    """Another Sentinel's opinion of a master, and its newest vote."""

    is_answer = True
    master: NodeId
    is_down: bool
    vote: tuple[int, str] | None
    """The epoch and the Sentinel that it voted for, if it was asked to vote."""

    @property
    def kind(self) -> str:  # type: ignore[override]
        """`vote` with one."""
        return "vote" if self.vote else "metadata"

    @property
    def label(self) -> str:
        """The answer on the pill."""
        return f"vote {self.vote[1]}" if self.vote else "down" if self.is_down else "up"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return f"its vote for {self.vote[1]}" if self.vote else f"word that {self.master} is {self.label}"


@dataclass(frozen=True, slots=True)
class ReplicaOf(Signal):
    """A Sentinel tells a node to copy a master or, with none, to be one."""

    kind = "metadata"
    master: NodeId | None

    @property
    def label(self) -> str:
        """The command."""
        return f"REPLICAOF {self.master or 'NO ONE'}"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return self.label
