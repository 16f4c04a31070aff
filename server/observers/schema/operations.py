"""Clients, their operations, and the messages in flight."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from server.observers.schema.shards import KeyRouting


class Load(TypedDict):
    """Microseconds between two background operations; `None` while there are none."""

    write: int | None
    read: int | None


class ClientState(TypedDict):
    """One client."""

    knows: list[str | None]
    """By shard: the node it believes to be the leader."""
    noticed_us: list[int | None]
    """By shard: how long it took to find the newest leader; `None` until it has."""
    cached_until_us: list[int | None]
    """By shard: when its last lookup of the leader's name expires."""
    load: Load
    flows: NotRequired[list[Literal["write", "read"]]]
    """The kinds of its traffic that are too fast to draw request by request."""
    load_commands: dict[str, str]
    """By kind: the command that last gave it steady background traffic."""
    last: int | None
    """Its newest operation."""


class AwaitedState(TypedDict):
    """The followers that a write still waits for."""

    more: int
    """How many of them; greater than the number of `nodes` if the OK can never come."""
    nodes: list[str]
    """The followers that may confirm it and haven't."""
    troubles: dict[str, str]
    """Why some of `nodes` can't: `dead`, `paused`, `fenced`, `cut off` or `not replicating`."""


class Operation(TypedDict):
    """A client's write or read, and its outcome."""

    id: int
    shard: int
    client: str
    kind: Literal["write", "read", "cas", "delete"]
    key: str
    value: str | None
    expected: str | None
    target: str
    attempts: int
    called_us: int
    returned_us: int | None
    outcome: Literal["pending", "ok", "failed", "unknown"]
    result: str | None
    version: int
    node: str | None
    """The node that answered."""
    index: int | None
    term: int | None
    acknowledged_us: int | None
    """When the OK was sent. It may never have reached the client."""
    lost: bool
    lost_because: str | None
    stale: bool | None
    staleness: str | None
    replication: str | None
    """Its own acknowledge policy; `null` for the cluster's."""
    background: bool
    """True if it's background traffic and not the result of a single command."""
    waits_for: AwaitedState | None
    """The followers that keep its OK waiting; only set for the newest few pending writes."""
    routing: NotRequired[KeyRouting]
    """How its key chose one of several shards. Background traffic and reads from a killed node have none."""
    ok_under: NotRequired[str]
    """The replication mode under which it got its OK, if the mode has been changed since."""
    redirected_by: NotRequired[str]
    """The last node that sent its client on to the leader, unless it's background traffic."""
    survived_on: NotRequired[str]
    """For the newest write, once the node that said OK has died: the new leader, which has it."""
    is_call: NotRequired[bool]
    """True if `value` names a function, such as `uuid()`."""
    logged: NotRequired[str]
    """For such a write, once it's in a log: its entry's label."""


class MessageState(TypedDict):
    """A message in flight, or just dropped."""

    id: int
    shard: int
    lane: int | None
    """The lane of the leader or candidate that sent it, or that it answers, when it was sent."""
    kind: Literal[
        "append",
        "heartbeat",
        "reply",
        "vote-request",
        "vote",
        "hand-over",
        "read-index",
        "keys",
        "fetch",
        "records",
        "alter",
        "metadata",
        "connect",
        "close",
        "lease",
        "position",
        "changes",
        "error",
        "write",
        "read",
        "cas",
        "delete",
        "cancel",
        "ok",
        "refused",
    ]
    source: str
    target: str
    sent_us: int
    arrives_us: int
    label: str
    term: int | None
    count: int
    """How many entries it brings that its target neither has nor is about to get. For an answer: how many
    it's the first to confirm."""
    operation: int | None
    first: NotRequired[str]
    """If it carries several entries: the first one's label."""
    more: NotRequired[int]
    """How many entries follow that one."""
    last_index: NotRequired[int]
    """If it carries entries to a node: the last one's index."""
    confirms_index: NotRequired[int]
    """If it's the first to confirm some entries to a leader: the last one's index."""
    operations: NotRequired[list[int]]
    """The writes that it carries, or is the first to confirm. A follower confirms its whole log to a new
    leader, so writes of earlier terms don't count as confirmed."""
    refusal: NotRequired[str]
    """If it refuses a client's request: the outcome, as `ClientReply` names it."""
    is_trial: NotRequired[bool]
    """True for the request and the answers of a pre-vote."""
    snapshot_index: NotRequired[int]
    """If it carries a snapshot: the last entry in it."""
    value: NotRequired[str]
    """The value that an OK to a read brings."""
    version: NotRequired[int]
    """The index of the entry that set that value."""
    token: NotRequired[int]
    """For a read with a session token: the index of the entry that it waits for."""
    routine: NotRequired[bool]
    """For a message that only one protocol knows: true if an idle cluster sends it, too."""
    success: bool | None
    is_sent_into_cut: NotRequired[bool]
    """True if its link was already cut. It's then lost after half of its time."""
    dropped_us: int | None
    reason: Literal["loss", "cut", "dead", "fenced", "asked", "dark"] | None
