"""One node's copy of a shard: its log, its values, and what it knows of the others."""

from __future__ import annotations

from typing import Annotated, Any, Literal, NotRequired, TypedDict

Setting = Annotated[Any, "string | number | boolean"]
"""A setting's value, whose type depends on its name."""


class ComputedState(TypedDict):
    """The inside of an entry whose write had a function."""

    operation: int
    key: str
    text: str
    """The function for a statement; otherwise, its result."""
    form: Literal["statement", "row", "bytes"]
    """The form in which the log carries the write."""
    carried: str
    """The input that travels with a statement, such as `time 12:00:03`; empty if none does."""


class EntryState(TypedDict):
    """One entry of a log."""

    index: int
    term: int
    kind: Literal["write", "cas", "delete", "noop", "members", "import", "evict", "given"]
    key: str | None
    value: str | None
    expected: str | None
    operation: int | None
    label: str
    """The few characters that fit a log cell: `x=1`."""


class DiscardedEntry(EntryState):
    """An entry that a replica has discarded."""

    reason: Literal["conflict", "crash", "rewind", "unapplied", "rollback", "wipe"]


class ReplacedValue(TypedDict):
    """The value that a node had before its present one, in a run with a `program`."""

    value: str
    time_ms: int
    operation: int


class ValueStamp(TypedDict):
    """The timestamp of a value in a run with a `program`, and how the node got it."""

    time_ms: int
    operation: int
    is_repair: bool
    """True if a read has brought it."""
    before: NotRequired[ReplacedValue]


class StoredValue(TypedDict):
    """The value of a key, and the entry that set it."""

    value: str
    index: int
    term: int
    stamp: NotRequired[ValueStamp]


class QuorumState(TypedDict):
    """The replicas that have answered a node about its newest request, itself included."""

    operation: int
    heard: list[str]
    needed: int


class QuorumGroups(TypedDict):
    """The answers to the newest write, and to the newest read of its key since then."""

    key: str
    write: NotRequired[QuorumState]
    read: NotRequired[QuorumState]


class ProgressState(TypedDict):
    """A leader's view of one follower."""

    next: int
    """The next entry to send."""
    match: int
    """The last entry up to which both logs are known to match."""
    held: int
    """The last entry that the leader knows this follower holds at the level that counts towards an OK."""


class LeaderKeyState(TypedDict):
    """The key in the coordination store. The first two fields are `None` while it's free."""

    holder: str | None
    until_us: int | None
    changed_us: NotRequired[int]
    """When it was last taken, renewed or freed."""
    sync_standby: NotRequired[str | None]
    """The standby that the store names as synchronous."""
    failsafe: NotRequired[str]
    """The primary that goes on without the store."""


class IndexChange(TypedDict):
    """A write or delete that the search index has taken."""

    index: int
    """Its place in the log or, with dual writes, in the order of arrival."""
    label: str
    operation: int | None


class SearchIndexState(TypedDict):
    """The search index."""

    store: dict[str, str]
    changes: list[IndexChange]
    """The newest ones since its snapshot."""
    snapshot_index: int
    """The last entry that its snapshot includes, or 0."""
    source: str | None
    """The last leader that answered its request for the log; `None` if clients write to it."""
    problem: Literal["no slot", "slot lost"] | None
    """The reason why that leader refused."""


class SenderState(TypedDict):
    """A streaming primary's view of one connected standby, with log indexes as positions."""

    state: Literal["catchup", "streaming"]
    sync_state: Literal["async", "potential", "sync", "quorum"]
    sent: int
    write: int
    flush: int
    replay: int


class GtidState(TypedDict):
    """A node's global transaction IDs: sets such as `A:1-3,B:1`, or positions such as `0-2-4`."""

    retrieved: str
    """The transactions in its log, applied or not."""
    executed: str
    """The transactions that it has applied, including errant ones."""


class RetentionState(TypedDict):
    """The part of its log that a streaming server keeps."""

    recycled_index: int
    """The entries up to here no longer take room on its disk."""
    slots: dict[str, int | None]
    """By standby, the index after which its slot keeps the log; `None` if the slot is lost."""


class ReplicaState(TypedDict):
    """One node's replica of one shard."""

    role: Literal["leader", "follower", "candidate"]
    term: int
    leader: str | None
    voter: bool
    """True if the leader counts it towards majorities."""
    leaving: bool
    """True from the leader's decision to remove it until that's certain."""
    follower_number: int | None
    """The 2 of the label "Follower 2". A deposed leader takes the number of the follower that replaced it.
    `None` while a node has no number, as for the first leader."""
    lane: int | None
    """Its place on the diagram while it addresses all others, as a leader or candidate: 0 above the row of
    nodes, 1 below it, 2 above the first, and so on."""
    votes: list[str]
    """The votes it has counted in its term, its own included."""
    electorate: list[str]
    """The voters when it was last elected. A leader's `votes` say nothing about any other set of voters."""
    ballots: dict[str, bool]
    """How each voter has answered its request for a vote, whether it has heard the answer or not."""
    handing_over_to: str | None
    resigned_because: NotRequired[Literal["no majority", "lease expired", "no store", "no key"]]
    """Why it gave up leading by itself. It's there until it leads again."""
    election_at_us: int | None
    """When the election timer fires. `None` if it isn't running."""
    election_set_us: int | None
    """When the election timer was last set. The ring around a node runs from here to `election_at_us`."""
    log: list[EntryState]
    """The newest entries; the first one's index may be greater than 1."""
    flushed_index: int
    commit_index: int
    applied_index: int
    store: dict[str, StoredValue]
    has_more_keys: NotRequired[bool]
    """True if the page was sent only a part of `store`."""
    read_sources: NotRequired[list[str]]
    """The nodes whose stores decide what a read here finds; empty if it may be refused or left waiting.
    Without this field, the node answers from its own store while it's up."""
    is_stranded: NotRequired[bool]
    """True if the leader's writes won't reach it until something is repaired."""
    is_promoted: NotRequired[bool]
    """True if it has been promoted, but has to wait before it leads."""
    discarded: list[DiscardedEntry]
    recycled_index: NotRequired[int]
    """The entries up to here have left its log, although `log` may still list them. Its store has their
    effect."""
    snapshot_index: NotRequired[int]
    """The last entry in the newest snapshot that it got from another node."""
    rebuilding: NotRequired[bool]
    """True until an erased replica has copied its leader."""
    gtids: NotRequired[GtidState]
    """This and the next two are only there in a run with `transaction-ids`."""
    errant: NotRequired[list[EntryState]]
    """The newest writes that it has applied outside its log. Their rows in `store` have index 0."""
    stopped: NotRequired[Literal["duplicate key", "missing row", "out of order", "diverged", "purged"] | None]
    """The error that has stopped its applier (the first three) or its receiver. A streaming standby can
    have `purged`, too."""
    progress: dict[str, ProgressState]
    """The leader's view of each follower."""
    in_sync: NotRequired[list[str]]
    """The in-sync set as it last knew it while leading, if followers fetch."""
    info: NotRequired[InfoState]
    """Only in a run with a backlog."""
    senders: NotRequired[dict[str, SenderState]]
    """The standbys that are connected to it, once it has streamed its log."""
    retention: NotRequired[RetentionState]
    """Only there once it has had a slot, or has recycled entries under a `disk-size` or too soon."""
    quorum: NotRequired[QuorumState]
    """Only there in a run without leaders, once it has had a request."""
    semi_sync: ConditionState | None
    """The followers that this leader's semi-sync waits for, unless its settings say it."""
    unsent: NotRequired[UnsentState]
    """Only there while this leader has writes whose copies wait for the `send-delay`."""


class UnsentState(TypedDict):
    """The entries that a leader hasn't sent yet."""

    first_index: int
    last_index: int
    since_us: int
    """When the first of them was queued."""
    leaves_us: int
    """When the first of them will be sent."""
    dropped_us: int | None
    """When the leader died with them. They're then shown until it restarts, or another node leads."""
    is_long: bool
    """True if the wait is beyond the system's own scale, so that the picture must say that we added it."""


class InfoState(TypedDict):
    """The part of Redis's `INFO` that's about replication."""

    link: Literal["up", "down", "sync"]
    """A replica's link to its master; `sync` while it waits for a full copy."""
    connected: list[str]
    good: list[str]
    """The connected replicas that have reported lately."""
    needed: int
    """It refuses writes with fewer good ones."""
    sync_full: int
    sync_partial_ok: int


class ConditionState(TypedDict):
    """The followers of which some must have a write before its leader answers OK."""

    needed: int
    """How many of them."""
    nodes: list[str]
