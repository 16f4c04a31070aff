"""The messages that actors send each other: one immutable record for each kind.

A message never changes after it's sent and holds no reference into an actor, so nothing the sender does
later can affect what the receiver reads. `kind` is the word that people use for it, as in
`drop next append A -> B`; `label` is the short text on its pill in the diagram.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import ClassVar, NamedTuple, final

from server.simulator.cluster.phrases import counted, entry_label, spelled

NodeId = str
"""A node's permanent letter, `A` to `I`. Roles move; letters never do."""
ClientId = str
"""A client's number as text, `1` to `5`. It can't be mistaken for a node's letter, so either is an
address."""
Address = str
"""A `NodeId`, a `ClientId`, or an actor's address in `actor_profiles.py`."""


class Members(NamedTuple):
    """The nodes of a cluster: a value that a log entry carries, in force from its append on (Raft thesis
    §4.1)."""

    voters: tuple[NodeId, ...]
    """The nodes that elect leaders and commit entries."""
    learners: tuple[NodeId, ...] = ()
    """New nodes that are still catching up. They count towards no majority (§4.2.1)."""

    @property
    def majority(self) -> int:
        """The smallest number of voters that is more than half."""
        return len(self.voters) // 2 + 1

    def overlaps(self, other: Members) -> bool:
        """Return whether every majority of these voters shares a node with every majority of the others."""
        return self.majority + other.majority > len({*self.voters, *other.voters})

    def towards(
        self, wanted: Collection[NodeId], level: Collection[NodeId], as_learner: bool = True
    ) -> tuple[str, Members] | None:
        """Return one change that brings these members closer to the wanted ones, in a few characters and as
        new members; None if there's nothing to change now. Learners in `level` have caught up."""
        voters, learners = self
        for node in (*voters, *learners):
            if node not in wanted:
                return f"−{node}", Members(without(voters, node), without(learners, node))
        for node in learners:
            if node in level:
                return f"✓{node}", Members((*voters, node), without(learners, node))
        for node in wanted:
            if node not in voters and node not in learners:
                joined = (
                    Members(voters, (*learners, node)) if as_learner else Members((*voters, node), learners)
                )
                return f"+{node}", joined
        return None


def without(nodes: tuple[NodeId, ...], leaving: NodeId) -> tuple[NodeId, ...]:
    """Return the nodes except one."""
    return tuple(node for node in nodes if node != leaving)


class Seen(NamedTuple):
    """The newest entry that a session relies on. Compared by term first, as logs are (Raft §5.4.1)."""

    term: int = 0
    index: int = 0  # type: ignore[assignment]  # The field's word for it matters more than tuple.index.


class LogEntry(NamedTuple):
    """One entry of a replicated log, identified everywhere by `(index, term)` (Raft §5.3)."""

    index: int  # type: ignore[assignment]  # The field's word for it matters more than tuple.index.
    """Position in the log, counted from 1."""
    term: int
    """The term of the leader that created it."""
    kind: str
    """`write`, `cas`, `delete`, `noop` (a new leader's first entry, Raft §8), `members`, or `import` and
    `evict` (a key comes from or has gone to another shard). A run may start with `given` entries, which
    have only a term."""
    key: str | None
    value: str | None
    """The value that the key gets. For `members`: `+D` (joins), `✓D` (can vote) or `−D` (leaves)."""
    expected: str | None
    """For `cas`: the value that the key must have for the change to happen; `None` means no value."""
    operation: int | None
    """The client operation that asked for it, which makes retries idempotent. `None` if no client did."""
    members: Members | None = None
    """For `members`: everybody who belongs to the cluster from this entry on."""

    @property
    def label(self) -> str:
        """A few characters that fit a log cell: `x=1`, `x:1→2`, `del x`, `+D`, `–`."""
        if self.key is not None:
            return entry_label(self.kind, self.key, self.value, self.expected)
        return f"t{self.term}" if self.kind == "given" else self.value or "–"


class TimedEntry(LogEntry):
    """An entry that says when it was written, like a commit record in PostgreSQL's WAL."""

    written_us = 0


class AppendEntries(NamedTuple):
    """A leader sends entries to a follower or, with none, a heartbeat (Raft §5.3)."""

    term: int
    previous_index: int
    """The entry just before `entries`; the follower refuses unless it holds exactly that one."""
    previous_term: int
    entries: tuple[LogEntry, ...]
    commit_index: int
    """The leader's commit index."""
    round: int = 0
    """Number of the leader's heartbeat round. The reply repeats it, which proves that the follower still
    followed when that round was sent."""
    last_index: int | None = None
    """The end of the leader's log when this was sent."""
    proved_us: int | None = None
    """The latest time at which the sender was certainly the leader, as a majority has since confirmed."""
    proved_index: int = 0
    """Everything acknowledged by `proved_us` is at or before this index."""

    @property
    def kind(self) -> str:
        """`append` with entries, `heartbeat` without."""
        return "append" if self.entries else "heartbeat"

    @property
    def label(self) -> str:
        """The first entry and how many more follow."""
        if not self.entries:
            return "♥"
        more = len(self.entries) - 1
        return self.entries[0].label + (f" +{more}" if more else "")


class InstallSnapshot(NamedTuple):
    """A leader sends the state that its oldest entries led to, because a follower needs entries that the
    leader no longer has (Raft §7). The follower answers as it does to `AppendEntries`."""

    term: int
    last_index: int
    """The last entry that the snapshot includes."""
    terms: tuple[tuple[int, int], ...]
    """The first index of each term up to there, and that term."""
    store: tuple[tuple[str, str, int, int], ...]
    """(key, value, index, term of the entry that wrote it), sorted by key."""
    deleted: tuple[tuple[str, int], ...]
    """(key, index of the entry that deleted it), sorted by key."""
    members_index: int
    members: Members | None
    """The members at that point, and the entry that made them the members; `None` for the first ones."""
    round: int
    operations: tuple[tuple[int, int], ...] = ()
    """(operation, index) of its recent entries, so that retries are still recognised (Raft thesis §6.3)."""
    refused_cas: tuple[tuple[int, str | None], ...] = ()
    """(index, value found) of each `cas` among them that changed nothing."""

    @property
    def last_term(self) -> int:
        """The term of the last entry that the snapshot includes."""
        return self.terms[-1][1]

    @property
    def kind(self) -> str:
        """`append`: it takes the place of the entries."""
        return "append"

    @property
    def label(self) -> str:
        """Up to where it reaches."""
        return f"snapshot {self.last_index}"


class AppendEntriesReply(NamedTuple):
    """A follower reports how much of the leader's log it holds, or where the logs disagree."""

    term: int
    success: bool
    received_index: int
    """On success: the follower's log equals the leader's up to here, in memory …"""
    flushed_index: int
    """… on disk up to here …"""
    applied_index: int
    """… and applied up to here."""
    rejected_index: int
    """On refusal: the `previous_index` that didn't match; 0 on success."""
    round: int = 0
    """The round of the message this answers."""
    promise_us: int = 0
    """How long the follower helps nobody replace the leader, by its own clock, from when it heard that round.
    The leader's lease is made of these promises (Raft thesis §6.4.1)."""

    @property
    def kind(self) -> str:
        """The word for it in commands."""
        return "reply"

    @property
    def label(self) -> str:
        """`✓3` for agreement up to entry 3, `✗ gap` for a gap or a conflict."""
        return f"✓{self.received_index}" if self.success else "✗ gap"


class RequestVote(NamedTuple):
    """A candidate asks for a vote and shows how complete its log is (Raft §5.2, §5.4.1)."""

    term: int
    last_index: int
    last_term: int
    is_trial: bool = False
    """True if this is a pre-vote: "would you vote for me in this term?" It changes no term and no vote (Raft
    thesis §9.6)."""
    is_transfer: bool = False
    """True if the leader itself asked this candidate to take over. Voters then ignore how recently they heard
    from that leader."""

    @property
    def kind(self) -> str:
        """The word for it in commands."""
        return "vote-request"

    @property
    def label(self) -> str:
        """The question on the pill."""
        return f"{'would you ' if self.is_trial else ''}vote? term {self.term}"


class RequestVoteReply(NamedTuple):
    """A voter's answer for one term."""

    term: int
    granted: bool
    is_trial: bool = False
    """True if this answers a pre-vote, which promises nothing."""

    @property
    def kind(self) -> str:
        """The word for it in commands."""
        return "vote"

    @property
    def label(self) -> str:
        """The answer on the pill."""
        return f"{'would ' if self.is_trial else ''}vote {'✓' if self.granted else '✗'} term {self.term}"


class TimeoutNow(NamedTuple):
    """A leader in a switchover tells its caught-up successor to take over (Raft thesis §3.10)."""

    term: int
    successor_term: int
    """Under manual failover: the term from the operator's register in which the successor leads without a
    vote. Under automatic failover: 0, and the successor starts an election at once."""

    @property
    def kind(self) -> str:
        """The word for it in commands."""
        return "hand-over"

    @property
    def label(self) -> str:
        """The order on the pill."""
        return "take over"


@final
class ImportKeys(NamedTuple):
    """The leader of one shard sends the leader of another the keys that move there."""

    epoch: int
    """The number of the resharding that it belongs to."""
    source_shard: int
    values: tuple[tuple[str, str], ...]
    """(key, value), sorted by key."""

    @property
    def kind(self) -> str:
        """The word for it in commands."""
        return "keys"

    @property
    def label(self) -> str:
        """How many keys it brings."""
        return counted(len(self.values), "key")


@final
class ClientRequest(NamedTuple):
    """A client asks a node to write, read, compare-and-set or delete."""

    operation: int
    """The operation's number, the same on every retry."""
    attempt: int
    """1 for the first try."""
    operation_kind: str
    """`write`, `read`, `cas` or `delete`."""
    key: str
    value: str | None
    expected: str | None
    leader_only: bool
    """True if only the leader may answer this read."""
    token: Seen = Seen()
    """A read waits until the node has applied this entry, which the session has seen or written."""
    staleness_bound_us: int | None = None
    """A read waits until the node can prove that its state is at most this old; `None` accepts any age."""
    replication: str | None = None
    """The acknowledge policy of this write; `None` for the cluster's."""

    @property
    def kind(self) -> str:
        """`write`, `read`, `cas` or `delete`."""
        return self.operation_kind

    @property
    def label(self) -> str:
        """The request in a few characters."""
        if self.operation_kind == "read":
            return f"read {spelled(self.key)}"
        return entry_label(self.operation_kind, self.key, self.value, self.expected)


@final
class CancelRequest(NamedTuple):
    """A client asks a leader to stop waiting for followers (PostgreSQL: Ctrl-C; MySQL: `KILL`)."""

    operation: int

    @property
    def kind(self) -> str:
        """The word for it in commands."""
        return "cancel"

    @property
    def label(self) -> str:
        """The request on the pill."""
        return "cancel"


_OWN_LABELS = ("read only", "follower", "cancelled", "no connection", "down", "disconnected", "no link")


@final
class ClientReply(NamedTuple):
    """A node's answer to a client."""

    operation: int
    attempt: int
    outcome: str
    """`ok`; `refused` (certainly not done here, so try elsewhere); `busy` (certainly not done here, so try
    later); `too few` (the same, because too few followers are in sync);
    `gone` (another entry has taken the place of the one that the session relies on); `moved` (the
    key is in another shard, or on its way there); `failed` (certainly not done at all); `read only` (like
    `refused`, from a node that doesn't redirect); `warning` (done, but perhaps not replicated); `cancelled`
    and `no connection` and `down` (not done); `disconnected` (it may or may not be done); `deposed` and
    `too few after append` (it's in the log, but the leader has stopped waiting for it); `not leader` (like
    `read only`, from a follower that fetches); `no link` (a follower won't answer without its leader)."""
    value: str | None
    """The value a read found, or the one a failed `cas` found instead."""
    version: int
    """Index of the log entry that wrote `value`; 0 when the key was never written."""
    leader: NodeId | None
    """On `refused`: the leader, as far as this node knows."""
    term: int = 0
    """The term of the entry `version`."""

    @property
    def kind(self) -> str:
        """`ok` or `refused`: what the client learns."""
        return "ok" if self.outcome in ("ok", "warning") else "refused"

    @property
    def label(self) -> str:
        """The answer on the pill."""
        if self.outcome == "ok":
            return "OK" if self.value is None else f"OK {spelled(self.value)}"
        if self.outcome == "warning":
            return "OK, warning"
        if self.outcome in _OWN_LABELS:
            return self.outcome
        if self.outcome == "refused":
            return f"ask {self.leader}" if self.leader else "no leader"
        if self.outcome in ("deposed", "not leader"):
            return "not leader"
        if self.outcome in ("too few", "too few after append"):
            return "too few"
        if self.outcome == "busy":
            return "too busy"
        if self.outcome == "gone":
            return "it's gone"
        if self.outcome == "moved":
            return "key moves"
        return "no: differs"


@dataclass(frozen=True, slots=True)
class Signal:
    """The base of messages that only one protocol knows. They describe themselves to readers of the trace."""

    kind: ClassVar[str]
    is_answer: ClassVar[bool] = False

    @property
    def label(self) -> str:
        """The text on the pill."""
        return self.kind

    @property
    def says(self) -> str:
        """The words that complete "A sends B …"."""
        raise NotImplementedError

    @property
    def is_routine(self) -> bool:
        """True if an idle cluster sends it, too."""
        return False


NodeMessage = (
    AppendEntries | InstallSnapshot | AppendEntriesReply | RequestVote | RequestVoteReply | TimeoutNow
)
"""Messages between nodes."""
Message = NodeMessage | ImportKeys | ClientRequest | CancelRequest | ClientReply | Signal


def entries_of(message: Message) -> tuple[LogEntry, ...]:
    """Return the log entries that a message carries."""
    return getattr(message, "entries", ())


MESSAGE_KINDS = (
    "append", "heartbeat", "reply", "vote-request", "vote", "hand-over", "keys", "read-index",
    "fetch", "records", "alter", "metadata", "connect", "close", "lease", "position", "changes",
    "write", "read", "cas", "delete", "cancel", "ok", "refused",
)  # fmt: skip
"""Every value that `kind` can take: the words that `drop next …` understands."""
