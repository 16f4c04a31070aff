"""Linearizable reads on a follower (Raft thesis §6.4), as in etcd.

The follower asks the leader how far the log is committed. The leader answers once a majority has confirmed
that it still leads. The follower then applies its own log that far and answers the client.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.messages import NodeId, Signal
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.settings import LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.votes.replica import RaftReplica

RETRY_HEARTBEATS = 5
"""How long a follower waits before it asks again: 500 ms in etcd (`readIndexRetryTime`)."""


@dataclass(frozen=True, slots=True)
class ReadIndexRequest(Signal):
    """A follower's question on behalf of one read."""

    kind = "read-index"
    read: int

    @property
    def label(self) -> str:
        """The text on the pill."""
        return "read index?"

    @property
    def says(self) -> str:
        """The words that complete "A sends B …"."""
        return "a request for its commit index"


@dataclass(frozen=True, slots=True)
class ReadIndexReply(Signal):
    """The index that a read must include."""

    kind = "read-index"
    is_answer = True
    read: int
    index: int

    @property
    def label(self) -> str:
        """The text on the pill."""
        return f"read at {self.index}"

    @property
    def says(self) -> str:
        """The words that complete "A sends B …"."""
        return f"its commit index, {self.index}"


class FollowerReads:
    """One replica's side of these reads."""

    def __init__(self, replica: RaftReplica) -> None:
        self.replica = replica
        self._indexes: dict[int, int | None] = {}
        """By operation: the index to wait for, or None until a leader has named it."""
        self._asked_us: dict[int, int] = {}

    def has_asked(self, operation: int) -> bool:
        """Return whether a read has begun as a linearizable one. A changed setting doesn't weaken it."""
        return operation in self._indexes

    def obstacle(self, operation: int) -> tuple[str, int] | None:
        """Return why a read has to wait and for which index, or None. Ask the leader if that's due."""
        replica = self.replica
        if operation not in self._indexes and replica.role.name == "leader":
            return None  # A leader has proved its own reads by now.
        index = self._indexes.setdefault(operation, None)
        if len(self._indexes) > LIMITS.reads_waiting_max:
            self._forget(next(iter(self._indexes)))
        if index is None:
            self._ask(operation)
            return "leader", 0
        if index > replica.applied_index:
            return "apply", index
        return None

    def _forget(self, operation: int) -> None:
        del self._indexes[operation]
        self._asked_us.pop(operation, None)

    def _ask(self, operation: int) -> None:
        machine, leader = self.replica.machine, self.replica.leader
        patience_us = RETRY_HEARTBEATS * machine.settings.heartbeat_us
        asked_us = self._asked_us.get(operation)
        if leader is not None and (asked_us is None or machine.elapsed_us(asked_us) >= patience_us):
            self._asked_us[operation] = machine.now_us
            self._send(leader, ReadIndexRequest(operation))

    def receive(self, source: NodeId, message: Signal) -> None:
        """Handle a question or its answer. Any answer will do, since it was proved after the read began."""
        role = self.replica.role
        if isinstance(message, ReadIndexRequest) and isinstance(role, RaftLeader):
            role.prove_index(partial(self._answer, source, message.read))
        elif isinstance(message, ReadIndexReply) and self._indexes.get(message.read, 0) is None:
            self._indexes[message.read] = message.index
            self.replica.retry_reads()

    def _answer(self, follower: NodeId, read: int, index: int) -> None:
        self._send(follower, ReadIndexReply(read, index))

    def _send(self, target: NodeId, message: Signal) -> None:
        if target == self.replica.machine.name:  # It was elected while the read waited.
            self.receive(target, message)
        else:
            self.replica.send(target, message)
