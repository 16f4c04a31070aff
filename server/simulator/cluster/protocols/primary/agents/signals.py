"""The messages that agents exchange with the coordination store and with each other."""

from __future__ import annotations

from dataclasses import dataclass, field

from server.simulator.cluster.messages import NodeId, Signal


@dataclass(frozen=True, slots=True)
class KeyRequest(Signal):
    """An agent asks the store about the leader key."""

    kind = "lease"
    number: int
    action: str
    """`read`, `renew`, `take` or `release` the key; `note` a synchronous standby; `dismiss` the candidate."""
    term: int
    position: int
    is_primary: bool
    standby: NodeId | None = field(default=None, repr=False)  # Released fingerprints hash the repr.
    members: tuple[NodeId, ...] = field(default=(), repr=False)
    """For `renew`: the nodes that the holder will ask if it loses the store."""

    @property
    def label(self) -> str:
        """The action."""
        if self.action == "note":
            return f"sync: {self.standby or 'none'}"
        return "no failover" if self.action == "dismiss" else f"{self.action} key"

    @property
    def says(self) -> str:
        """The request."""
        if self.action == "note":
            return f"a request to note {self.standby or 'nobody'} as the synchronous follower"
        if self.action == "dismiss":
            return "a request to call off the failover"
        return f"a request to {self.action} the leader key"

    @property
    def is_routine(self) -> bool:
        """True unless the key is to change hands."""
        return self.action in ("read", "renew")


@dataclass(frozen=True, slots=True)
class KeyAnswer(Signal):
    """The store says who has the leader key."""

    kind = "lease"
    is_answer = True
    number: int
    """The request that this answers; 0 tells the agents that watch the key of a change."""
    holder: NodeId | None
    term: int
    position: int
    """The end of the primary's log when it last renewed the key."""
    candidate: NodeId | None
    """The node that an operator wants as the next primary."""
    sync_nodes: tuple[NodeId, ...] = field(default=(), repr=False)
    """The last primary, then its synchronous standby if it has one; empty without `agent-sync`."""
    absent: tuple[NodeId, ...] = field(default=(), repr=False)
    """The nodes whose agents have been silent for a key's lifetime (Patroni: their member keys are gone)."""
    members: tuple[NodeId, ...] = field(default=(), repr=False)
    """The nodes that a holder asks if it loses the store (`/failsafe`); empty without `agent-failsafe`."""

    @property
    def label(self) -> str:
        """The holder."""
        return f"key: {self.holder or 'free'}"

    @property
    def says(self) -> str:
        """The news."""
        return f"word that {self.holder or 'nobody'} has the leader key"

    @property
    def is_routine(self) -> bool:
        """True unless it announces a change."""
        return self.number > 0


@dataclass(frozen=True, slots=True)
class PositionRequest(Signal):
    """An agent asks another how much of the log its node has (`GET /patroni`)."""

    kind = "position"
    number: int

    @property
    def label(self) -> str:
        """The question."""
        return "position?"

    @property
    def says(self) -> str:
        """The request."""
        return "a request for its position in the log"


@dataclass(frozen=True, slots=True)
class FailsafeRequest(PositionRequest):
    """A primary's agent that can't reach the store asks another not to take the key (`POST /failsafe`)."""

    @property
    def label(self) -> str:
        """The question."""
        return "may I lead?"

    @property
    def says(self) -> str:
        """The request."""
        return "a request to go on leading without the store"


@dataclass(frozen=True, slots=True)
class PositionAnswer(Signal):
    """An agent reports on its node."""

    kind = "position"
    is_answer = True
    number: int
    position: int | None
    """`None` if the connection was refused."""
    is_primary: bool
    priority: int = field(default=1, repr=False)
    """Its `failover_priority`."""

    @property
    def label(self) -> str:
        """The position."""
        return "down" if self.position is None else f"at {self.position}"

    @property
    def says(self) -> str:
        """The report."""
        return "a refusal" if self.position is None else f"word that its log ends at entry {self.position}"
