"""The types of the account's answers."""

from __future__ import annotations

from typing import Literal, NamedTuple

from server.simulator.cluster.messages import Address, NodeId

Trouble = Literal["dead", "paused", "fenced", "cut off", "not replicating"]
"""The reason why one node gets no answer from another."""


class AwaitedFollowers(NamedTuple):
    """The confirmations that a write still needs for its OK."""

    leader: NodeId
    needed: int
    """How many it needs in all."""
    counted: int
    """How many followers may give one."""
    more: int
    missing: dict[Address, Trouble | None]
    """The followers that may give one and haven't."""
    is_for_itself: bool
    """True if too few may, because the leader's list of synchronous followers has its own name."""
    timeout_us: int
    """After this long, the leader says OK anyway; 0 if it never does."""

    @property
    def silent(self) -> list[Address]:
        """The missing followers that can't answer."""
        return [node for node, trouble in self.missing.items() if trouble]

    @property
    def shortfall(self) -> int:
        """How many confirmations would still be missing after all that can come. Above 0, it's stuck."""
        return max(0, self.more - len(self.missing) + len(self.silent))


VacancyReason = Literal[
    "nobody runs", "manual", "no majority", "no safe replica", "no controller", "no store", "agents paused",
    "not synchronous", "unfit", "too few sentinels", "sentinels apart", "sentinels resting", "old leader",
    "election", "elections fail", "hand-over", "controller", "agents", "sentinels", "by hand", "candidate",
    "tie", "promotion",
]  # fmt: skip
_PASSING = (
    "promotion",
    "election",
    "candidate",
    "tie",
    "elections fail",
    "hand-over",
    "controller",
    "agents",
    "sentinels",
    "sentinels resting",
)


class Vacancy(NamedTuple):
    """The reason why a shard has no leader."""

    reason: VacancyReason
    needs: tuple[Address, ...] = ()
    """The nodes or other actors that it waits for."""
    needed: int = 0
    """The votes that it takes."""
    stepped_down: NodeId | None = None
    """The last leader, if it runs and gave up for want of a majority."""
    bar: str = ""
    """Why the running nodes are `unfit`: an `empty` disk, their `rank`, or a reason in `KeyDeclined`. It's
    empty if they have different reasons."""
    declined: tuple[tuple[NodeId, str], ...] = ()
    """Each running node with its own agent's reason, or with `no store` if that can't reach the store."""
    bystanders: tuple[NodeId, ...] = ()
    """If `nobody runs`: the nodes that do run, but have no replica of the shard."""

    @property
    def is_stuck(self) -> bool:
        """False if the cluster may get a leader by itself."""
        return self.reason not in _PASSING


class Tie(NamedTuple):
    """An election in which every vote that can be cast has been, and the front-runners are level."""

    candidates: tuple[NodeId, ...]
    votes: int
    """How many each of them has."""
    needed: int


class UnsentWrite(NamedTuple):
    """A write whose copies were still waiting at its leader."""

    noun: str
    node: NodeId


TakeoverReason = Literal[
    "initial", "silence", "handed over", "promoted", "resumed", "key expired", "key released", "session",
    "shutdown", "preferred", "returned", "unclean", "sentinels", "forced", "unseen", "timed out",
    "rebalanced",
]  # fmt: skip


class Takeover(NamedTuple):
    """The way in which a node became a leader."""

    node: NodeId
    old: NodeId | None
    reason: TakeoverReason
    waited_us: int = 0
    """The silence that led to it; 0 if there was none, or its length isn't known."""
    votes: int = 0
    voters: int = 0
    is_retry: bool = False
    """True if it had stood for election before, without winning."""
    was_vacant: bool = False
    """True if nobody led just before."""
    noticed_us: int = 0
    """When the old leader was given up on, or the operator chose this one; 0 if neither had to happen."""


class Obstacle(NamedTuple):
    """The reason why an operation has no result."""

    reason: Literal[
        "unasked", "given up", "request lost", "reply lost", "late", "unreachable", "died", "deposed", "disk",
        "waiting", "locked", "deferred", "no leader", "refused", "too few answers", "froze", "shut down",
    ]  # fmt: skip
    node: NodeId
    detail: str = ""
    """The node's `Trouble`, or the reason in its refusal or deferral."""
    wait: AwaitedFollowers | None = None
    vacancy: Vacancy | None = None
    is_by_leader: bool = False
    """True if the leader itself refuses, so that asking another node won't help."""

    @property
    def is_stuck(self) -> bool:
        """False if it passes by itself in a healthy cluster."""
        if self.reason in ("waiting", "locked"):
            return self.wait is not None and self.wait.shortfall > 0
        return self.is_by_leader or self.reason not in ("unasked", "late", "disk", "deferred", "refused")


class Grounds(NamedTuple):
    """The grounds on which a node said OK to a write."""

    node: NodeId
    followers: tuple[Address, ...]
    """The followers whose confirmations it waited for."""
    timeout_us: int = 0
    """The timeout after which it stopped waiting for more, if it did."""
    reason: Literal["policy", "timeout", "cancelled", "errant", "alone"] = "policy"
    """`alone` if it would wait for followers, but none counts at present."""


class Concession(NamedTuple):
    """The way in which a leader settles for fewer copies than it was set up to wait for."""

    reason: Literal["timeout", "out of sync"]
    needed: int
    """How many followers an OK still takes."""
    absent: tuple[NodeId, ...]
    """The followers that it no longer waits for."""
    timeout_us: int = 0
