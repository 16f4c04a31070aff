"""The visible state of a run: the document that the page draws, expressions query and patches update.

`view/` folds events into it. `static/js/core/wire.d.ts` is generated from these types. Times end in `_us`:
whole microseconds of virtual time. Nodes are letters and clients digits, so either is an address.
"""

from __future__ import annotations

from collections.abc import Mapping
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


class ActorStatus(TypedDict):
    """An actor's current view or activity, in a few words."""

    says: str
    is_needed: bool
    """True if the cluster is waiting for it to act."""
    brief: NotRequired[str]
    """For a box that `says` doesn't fit."""
    marked: NotRequired[list[str]]
    """The nodes of which `says` is true."""
    ends: NotRequired[list[str]]
    """The nodes or clients that it talks to, unless that's every node."""
    by_shard: NotRequired[list[ActorStatus]]
    """Its status in each shard, if it has one for each. The fields above are the first's."""


class ActorMenuItem(TypedDict):
    """A command that only some actors take."""

    label: str
    commands: list[str]
    about: str


class ActorState(TypedDict):
    """An actor that is neither a node nor a client. `ActorProfile` explains all but the last two fields."""

    name: str
    title: str
    group: str
    is_mortal: bool
    chooses_leaders: bool
    has_card: bool
    menu: list[ActorMenuItem]
    kill_about: str
    state: Literal["up", "dead"]
    status: ActorStatus


class MajorityState(TypedDict):
    """The number of a shard's voters, and how many of them are a majority."""

    voters: int
    needed: int


class SentinelState(TypedDict):
    """One Sentinel."""

    state: Literal["up", "dead"]
    master: str
    opinion: Literal["ok", "silent", "sdown", "odown"]
    failover: Literal["asks", "elected", "forced", "selects"] | None
    """Its last step in a failover that it's running."""


class ConditionState(TypedDict):
    """The followers of which some must have a write before its leader answers OK."""

    needed: int
    """How many of them."""
    nodes: list[str]


class WatchdogState(TypedDict):
    """The countdown to the reset of a leader's machine, which its agent keeps starting again."""

    until_us: int
    has_fired: bool


class NodeState(TypedDict):
    """One machine."""

    state: Literal["up", "dead", "paused"]
    condition: NotRequired[Literal["stopping", "stopped", "wiped"]]
    """Set during and after a clean shutdown, and after the loss of its disk, until it starts again."""
    watchdog: NotRequired[WatchdogState]
    """Set while it counts down, and from a reset until the machine starts again."""
    fenced: bool
    """True if nobody accepts its messages."""
    settings: dict[str, Setting]
    """Only the settings that differ from the cluster's."""
    queue: int
    """Messages that have arrived and wait because the machine is busy."""
    busy_percent: int
    """How much of the last 2.5 s it was at work; 0 if its capacity has no limit."""
    write_percent: int
    """The part of `busy_percent` that went into writes. The rest went into reads."""
    requests_waiting: int
    """Clients' requests in its queue when it was last measured."""
    strained: bool
    """True if it's so busy that requests will soon have to wait long."""
    refused: int
    """Requests it has refused because too many were waiting."""
    replicas: list[ReplicaState | None]
    """By shard; `None` for a shard that isn't placed on this machine."""


class LinkState(TypedDict):
    """One direction between two addresses."""

    cut: bool
    latency_us: int | None
    loss_percent: int


class DistanceState(TypedDict):
    """The one-way latency to another region."""

    region: str
    latency_us: int


class RegionState(TypedDict):
    """A named place."""

    name: str
    members: list[str]
    """The addresses of its nodes, clients and other actors."""
    latencies: list[DistanceState]
    """Only those that were set. To other regions, the settings apply."""
    state: Literal["up", "dark", "paused"]
    """`dark` if it has nodes and all are dead; `paused` if none runs and some are paused."""
    is_cut_off: bool
    """True if all its links to the other nodes are cut, unless it's a partition's last side."""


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


class OutcomeRates(TypedDict):
    """Operations of one kind per second, as their clients saw them over the last 2.5 s.

    A retry isn't a new operation. Those that were started and haven't ended add to `waiting`."""

    started: float
    answered: float
    refused: float
    unanswered: float
    """Their clients gave up waiting."""
    stored: float
    """Writes that a leader has logged, and whose clients ask for no OK."""
    waiting: int
    """How many have no outcome yet, whenever they were started."""
    waiting_us: int
    """How long the oldest of those has waited."""
    p50_us: int | None
    """Half of the answered ones took at most this long; `None` if there were none."""
    p99_us: int | None
    bands: dict[str, int]
    """How many were answered since the sample before, by the lower edge of their band of waiting times in
    microseconds. There are five bands for each power of ten."""


class TrafficSample(TypedDict):
    """The traffic at one moment."""

    at_us: int
    nodes: int
    """How many were running."""
    write: OutcomeRates
    read: OutcomeRates
    stale: float
    """Stale reads per second."""
    stale_percent: int
    """Their share of the reads that were answered. It's rounded up, so 0 means none."""
    staleness_us: int
    """How far out of date the worst of them was."""


class FlowState(TypedDict):
    """Requests from a client to a node, or entries from a leader to a follower.

    A request counts once, at the node that it was last sent to."""

    source: str
    target: str
    shard: int
    kind: Literal["write", "read"]
    rate: float
    """Per second, over the last 2.5 s."""


class RefusalState(TypedDict):
    """The requests a second that ended with a node's refusal over the last 2.5 s, and its usual reason."""

    reason: str
    rate: float


class OfferState(TypedDict):
    """A button that changes the cluster or its traffic."""

    label: str
    commands: list[str]
    settings: dict[str, Setting] | None
    """The settings of a new run, if one has to start before the commands."""
    refusal: str
    """Why it can't be done now; empty if it can."""
    note: NotRequired[str]
    """How a real system would differ."""


class GuideState(TypedDict):
    """The card's words and main button: a cause and its remedy, or a step of a recipe."""

    says: str
    action: OfferState | None
    is_waiting: NotRequired[bool]
    """True if the next step only takes time."""
    is_last: NotRequired[bool]
    """True at the end of a recipe."""


class MeterState(TypedDict):
    """One meter of the clients' bar, for their writes or their reads."""

    says: list[str]
    """The longest wording comes first."""
    share: float
    """The part that gets through, from 0 to 1."""
    is_short: bool


class UnconfirmedState(TypedDict):
    """The writes that a leader has logged, and whose OK waits for its followers."""

    count: int
    waits_for: AwaitedState


class DemandState(TypedDict):
    """The background traffic that the clients were asked to send, and how much of it gets through."""

    story: NotRequired[str]
    """The title of the recipe that this traffic belongs to."""
    offered: float
    """Requests a second."""
    served: float | None
    """Requests a second that were answered or `stored`; `None` just after a change."""
    shares: dict[str, str]
    """For each kind that's sent, how many of the newest sample got through: `2 of 4 writes`."""
    meters: dict[str, MeterState]
    """For each kind that's sent."""
    short: list[Literal["write", "read"]]
    """The kinds of request that are stopped, failing or piling up."""
    has_hot_key: bool
    """True if most of some client's traffic is meant for one key."""
    cause: str | None
    """Why the rate isn't reached, such as `capacity`, `hot-key`, `clients-wait` or `no-leader`."""
    says: str
    headline: str
    """A few words if requests keep failing, such as `Writes are refused`; otherwise empty."""
    remedy: OfferState | None
    offers: list[OfferState]
    """Other things to try: one more shard, and other keys."""
    guide: GuideState | None


class TrafficState(TypedDict):
    """Measurements of all operations, however many there are."""

    since_us: int
    """When the traffic began, or began again after it had been stopped."""
    samples: dict[str, TrafficSample]
    """Two a second for the last 30 s, in no order: a new one takes the place of the oldest."""
    flows: list[FlowState]
    refusals: dict[str, RefusalState]
    """By node."""
    work: dict[str, dict[str, float]]
    """By node and kind: the writes that it logged or applied and the reads that it answered, per second."""
    unconfirmed: dict[str, UnconfirmedState]
    """By leader, once one of its writes has waited for a second."""
    lost: dict[str, int]
    """The acknowledged writes that were lost under traffic, by the node that said OK."""
    demand: DemandState | None
    """`None` while there's no background traffic."""
    restore: list[str]
    """The commands that bring back the settings from before a command gave the nodes a capacity."""


class CostBin(TypedDict):
    """The outcomes that clients got in a tenth of a second. A count of 0 is left out."""

    at_us: int
    """When the first one came."""
    ok: NotRequired[int]
    wait_us: NotRequired[int]
    """The longest that one of these writes waited for its OK."""
    lost: NotRequired[int]
    """How many of them were lost later."""
    failed: NotRequired[int]
    """Writes that were sent then, and were refused or timed out."""
    stale: NotRequired[int]


class MergedBins(TypedDict):
    """The start of a long run, in at most 300 wider bins. Losses have bins of their own."""

    width_us: int
    bins: dict[str, CostBin]


class CostStop(TypedDict):
    """A stretch of over 2 s in which clients wanted an OK, and got none. It may still be growing."""

    from_us: int
    until_us: int


FaultKind = Literal["down", "network", "slow"]


class CostFault(TypedDict):
    """A stretch in which a node or the network had a fault."""

    from_us: int
    until_us: int | None
    kind: FaultKind
    label: str


class CostFigures(TypedDict):
    """The counts for the requests that were sent from some moment on."""

    from_us: int
    mode: str
    ok: int
    wait_us: int | None
    """The median wait of the writes that got an OK, to within 1%."""
    healthy_wait_us: NotRequired[int | None]
    """The median of all writes that were sent while there was no fault; `None` if most got no OK."""
    fault_wait_us: NotRequired[int | None]
    """The same for the fault in which writes waited longest. Each is left out if it has no writes."""
    fault_ok: NotRequired[int]
    """How many writes of that fault got an OK, if most got none."""
    mean_wait_us: NotRequired[int]
    p95_wait_us: NotRequired[int]
    """These two are of the healthy writes that got an OK or, without `healthy_wait_us`, of all that did."""
    fallback_ok: NotRequired[int]
    """The OKs that a leader gave while it had fallen back to fewer copies."""
    uncopied: NotRequired[int]
    """How many of those it gave while no other node had the write."""
    failed: int
    unasked: int
    """Writes that ask for no OK."""
    lost: int
    stopped_us: int
    reads: int
    stale: int
    failovers: int


class CostFallback(TypedDict):
    """A stretch in which a leader settled for fewer copies, because some timed out or were out of sync."""

    from_us: int
    until_us: int | None
    label: str


class CostCut(TypedDict):
    """A stretch of a long run that its rows leave out. Everything after it comes that much earlier."""

    at_us: int
    length_us: int


class CostsState(TypedDict):
    """The outcomes of all requests, along time."""

    bins: dict[str, CostBin]
    """Up to 1,200 of the newest that aren't empty, by their tenth of a second."""
    merged: NotRequired[MergedBins]
    stops: list[CostStop]
    unanswered: NotRequired[CostStop | None]
    """The traffic's present wait for an OK. Once the time is past `until_us`, it's a stop that goes on."""
    longer_stop_us: NotRequired[int]
    """From the first stop on: by how much a run's stops must outlast another's to count as longer."""
    faults: list[CostFault]
    periods: dict[str, CostFigures]
    """One for each of the last changes of the replication mode, by `from_us`."""
    total: CostFigures
    fallbacks: NotRequired[list[CostFallback]]
    has_modes: NotRequired[bool]
    """True if the cluster has several replication modes to compare."""
    cuts: NotRequired[list[CostCut]]


class VerdictState(TypedDict):
    """The judges' verdict on one promise."""

    held: bool | None
    """False if it was broken; `None` if nothing has happened yet that could break it."""
    title: str
    says: str
    brief: str
    """If broken: a version of `says` short enough to fit next to the title."""
    label: str
    """The promise in plain words, such as `Reads are fresh`."""
    headline: str
    """If broken, and always for `durable`: a few words that stand alone, such as `1 write lost`."""


class ConfigurationState(TypedDict):
    """The settings, in the terms of the system that the cluster imitates."""

    values: dict[str, str | None]
    """By the parameter's real name."""
    text: str
    """The same as configuration files."""


class RunFacts(TypedDict):
    """The identity of a run."""

    system: str
    seed: int
    dialect: str
    """How the page draws and labels this family of replication."""
    modified: list[str]
    """The safety switches that are off."""
    names: NotRequired[dict[str, str]]
    """The names of the clients that have one: `Ann`, `the shop`, or `you` for the only one in use."""
    is_shipped: NotRequired[bool]
    """True in our own lessons, which draw a real system's machinery only where it's the subject."""
    title: NotRequired[str]
    """Under a preset: the system's name, as people write it."""
    words: NotRequired[dict[str, str]]
    """Under a preset: the system's words, by the textbook word that each replaces."""
    labels: NotRequired[dict[str, str]]
    """Under a preset: its names for actions, views and columns, by the key that its dialect looks up."""
    has_terms: NotRequired[bool]
    """Under a preset: false if the system doesn't number its leaders."""
    impossible: NotRequired[list[str]]
    """Under a preset: the commands that the system doesn't have."""
    configuration: NotRequired[dict[str, ConfigurationState]]
    """Under a preset: for `all` nodes, and for each node that has settings of its own."""


class MomentState(TypedDict):
    """A cue: the caption for one stretch of a key moment, and how fast time passes during it."""

    sequence: int
    """The event that it began with."""
    shard: int | None
    """The shard that it's about; `None` if it's about a whole machine."""
    text: str
    named: NotRequired[str]
    """The same with the clients' names instead of their numbers, if that differs."""
    tone: Literal["info", "good", "bad", "vote"]
    place: list[str]
    """Nodes and clients: one for what happens there, two or more for the messages between them."""
    actor: str | None
    """The address of whoever acts in it, or of one of them; `None` if it's about nobody in particular."""
    from_us: int
    until_us: int
    """It's over then, even if nothing else happens."""
    rate: float
    """Virtual seconds per real second, at normal speed."""
    then: MomentState | None
    """The cue that follows, if it's already known."""


class SummaryState(TypedDict):
    """The last thing that a person or a script did, and what has come of it."""

    sequence: int
    """The event that made it true."""
    operation: int | None
    """The write that it's about."""
    operations: list[int]
    """The newest of the lost writes that it speaks of, or else the operation whose progress it tells."""
    text: str
    named: NotRequired[str]
    """The same with the clients' names instead of their numbers, if that differs."""
    tone: Literal["info", "good", "bad", "vote"]
    is_aside: bool
    """True if the last command was neither an operation nor a fault, so news of heavy load matters more."""


class PaceState(TypedDict):
    """A stretch of time that playback passes at one speed."""

    from_us: int
    until_us: int
    rate: float
    """Virtual seconds per real second, at normal speed."""
    then: PaceState | None


class LeaseState(TypedDict):
    """A leader's lease, from its last renewal to its end."""

    from_us: int
    until_us: int


class RingPointState(TypedDict):
    """A shard's point on the ring of consistent hashing."""

    position: float
    """From 0 to 1, clockwise."""
    shard: int


class RingKeyState(RingPointState):
    """A key on that ring, with the shard that logged it last."""

    has_moved: bool


class LoadPointState(TypedDict):
    """The load at one moment. Rates are requests a second."""

    at_us: int
    offered: float
    served: float
    """Averaged over the last 2.5 s."""
    queued: int
    """The most requests that wait at any node."""


class AnsweredState(TypedDict):
    """The requests that were answered since the load last changed, from which `throughput` is worked out."""

    since_us: int
    reads: int
    writes: int


class GaugesState(TypedDict):
    """The measurements that only lessons draw."""

    leases: dict[str, LeaseState]
    outage_us: list[int]
    """The first outage so far: when the leader failed, that was noticed, the next one started and said OK."""
    ring_points: list[RingPointState]
    ring_keys: dict[str, RingKeyState]
    load: list[LoadPointState]
    """Two points a second under heavy traffic, oldest first."""
    answered: NotRequired[AnsweredState]
    """Only in a run that draws its load."""


ArrowKind = Literal["writes", "copies", "reads", "votes", "silence", "lost"]


class WhiteboardArrow(TypedDict):
    """A path that was taken. Each end is a node, or `clients`."""

    kind: ArrowKind
    source: str
    target: str


class WhiteboardNode(TypedDict):
    """A node at the end of the stretch that's drawn."""

    state: Literal["up", "dead", "paused"]
    is_fenced: bool
    is_leader: bool
    shards: list[int]
    side: int
    """The same for nodes on one side of a partition."""


class WhiteboardState(TypedDict):
    """The picture to redraw, in a lesson or an interview answer that has one."""

    nodes: dict[str, WhiteboardNode]
    arrows: list[WhiteboardArrow]


class ShardState(TypedDict):
    """The traffic and keys of one shard. Rates are operations a second, averaged over 2.5 s."""

    rate: float
    top_key: str | None
    """The key that's asked for most."""
    top_rate: float
    is_hot: bool
    """True if it gets clearly more than its share."""
    keys: int
    """How many keys have a value here."""
    arrived: int
    """How many keys came from other shards in the latest resharding."""
    first_key: str | None
    """The start of its range, if keys are sharded by range."""
    example_key: NotRequired[str]
    """A key that belongs here, for *Write*. A single shard has none."""


class KeyRouting(TypedDict):
    """The rule that was in force when an operation began."""

    sharding: str
    shards: int
    position: float
    """Its key's place on the ring, from 0 to 1."""


class KeyMoves(TypedDict):
    """The keys that have gone from one shard to another."""

    source: int
    target: int
    count: int


class ReshardingState(TypedDict):
    """The latest change of the routing."""

    shards_before: int
    moved: int
    """How many keys have arrived in another shard."""
    keys: int
    """How many keys there were when it ended; 0 until then."""
    is_done: bool
    moves: NotRequired[list[KeyMoves]]


class BeliefState(TypedDict):
    """A real server's view of the cluster."""

    says: str
    truth: str
    """The facts that it hasn't noticed; empty if it's right."""


class RealState(TypedDict):
    """The real servers behind a run, and how much their watcher can see."""

    server: str
    is_live: bool
    """True until the servers stop; false in a recording."""
    seen: list[str]
    inferred: list[str]
    unseen: list[str]
    beliefs: dict[str, BeliefState]


class DifferenceState(TypedDict):
    """One question that real servers and their simulated twin answer differently."""

    about: str
    real: str
    simulated: str
    actor: str | None
    expectation: str | None


class AssignmentState(TypedDict):
    """The controller's record of one shard."""

    leader: str | None
    term: int
    replicas: list[str]
    """In the order in which elections try them."""
    in_sync: list[str]
    eligible: list[str]
    """Replicas that are out of sync but have every committed entry."""


class ResultState(TypedDict):
    """A broken promise or a near miss, as the playground's card shows it."""

    id: int
    """The event at which it happened."""
    kind: str
    title: str
    says: str
    is_broken: bool
    from_us: int
    """When its story begins."""
    at_us: int
    lesson: str
    recipe: str | None
    """After a near miss: the recipe that doesn't miss."""
    operations: list[int]
    """The operations that it speaks of."""
    handle: Literal["crash", "split", "read"] | None
    """The kind of command whose timing decided it, if a visitor can drag that."""


class RecipeState(TypedDict):
    """The present step of an item under *Try this*."""

    id: str
    title: str
    step: int
    """Counted from 1."""
    steps: int
    says: str
    press: str | None
    """The verb whose button is to be pressed now."""
    aim: dict[str, str] | None
    """The verb, client and node of the next press."""
    holds: bool
    """True if time stops until the press."""
    is_missed: bool
    """True if the cluster is no longer set up for this step."""


class VoteState(TypedDict):
    """One node's answer to a candidate."""

    is_granted: bool
    why: str
    """A few words, with the candidate's side first: `last term 3 < 6`."""


class GivenLogsState(TypedDict):
    """The facts that stand beside whole logs."""

    candidate: str | None
    """The node that last asked for votes."""
    is_trial: bool
    """True if that was a pre-vote."""
    votes: dict[str, VoteState]
    """The answers to it so far, by voter."""
    next: dict[str, int]
    """The newest leader's next index for each follower."""
    kept: dict[str, int]
    """How many of its given entries each node has never discarded."""


class WaitNotice(TypedDict):
    """The news that writes are slow or hang, or that their OKs mean less than they did."""

    title: str
    """A few words for the bar and the card, such as `Writes are slow`."""
    says: str
    detail: str
    """The card's sentence: the rule behind it, or its consequence. May be empty."""
    operation: int | None
    """The write that *Why?* explains."""
    is_stopped: bool
    """True if writes get no OK."""


class PastResults(TypedDict):
    """The results of a run's earlier sentences, which the picture no longer marks."""

    reads: list[int]
    losses: list[int]
    lost_by_node: dict[str, int]
    """As in the traffic's `lost`."""


class ClusterState(TypedDict):
    """The visible state at one moment."""

    run: RunFacts
    real: NotRequired[RealState]
    differences: NotRequired[list[DifferenceState]]
    """In the twin of a real run, once there has been one."""
    settings: dict[str, Setting]
    nodes: dict[str, NodeState]
    leader_key: NotRequired[LeaderKeyState]
    sentinels: NotRequired[dict[str, SentinelState]]
    computed: NotRequired[ComputedState]
    """The newest entry whose write had a function."""
    given: NotRequired[GivenLogsState]
    """Only in a run that starts from given logs."""
    quorums: NotRequired[QuorumGroups]
    search_index: NotRequired[SearchIndexState]
    rolling: NotRequired[bool]
    """True during a rolling restart."""
    actors: dict[str, ActorState]
    """By address."""
    others: list[str]
    """The addresses of `actors`."""
    majorities: list[MajorityState]
    """By shard."""
    assignments: list[AssignmentState]
    """By shard; empty if there's no controller."""
    next_node: str | None
    """The name of the next new node; `None` when all names are taken. No name is ever used twice."""
    leaders: list[str | None]
    """By shard: the node that leads it. Another node with the role `leader` was replaced and hasn't
    noticed."""
    led_terms: list[int]
    """By shard: the newest term that has had a leader, or 0."""
    shards: list[ShardState]
    """The shards in use. Empty as long as the run has had only one."""
    resharding: ReshardingState | None
    links: dict[str, LinkState]
    """By direction, `A>B`; only those that differ from the settings."""
    groups: list[list[str]] | None
    """The groups of a partitioned network."""
    regions: NotRequired[list[RegionState]]
    """In the order in which they were named. Only in a run that has any."""
    clients: dict[str, ClientState]
    operations: dict[str, Operation]
    failed_count: NotRequired[int]
    """How many requests have been refused or got no answer, once one has. It covers the whole run."""
    stale_count: NotRequired[int]
    """The same for stale reads."""
    messages: dict[str, MessageState]
    traffic: TrafficState | None
    """`None` until there has been heavy traffic."""
    costs: NotRequired[CostsState]
    """From the first request on."""
    verdicts: dict[str, VerdictState]
    command: str | None
    """The last command."""
    result: NotRequired[ResultState | None]
    wait: NotRequired[WaitNotice | None]
    """Only in a playground."""
    first_own_write: NotRequired[int]
    """Only in a playground: the first write that doesn't belong to its set-up or to a scenario's story."""
    recipe: NotRequired[RecipeState | None]
    whiteboard: NotRequired[WhiteboardState]
    earlier: NotRequired[ClusterState]
    """Only in a lesson: the result that a later step shows beside the cluster."""
    past: NotRequired[PastResults]
    """Only in a sentence that continues another."""
    gauges: NotRequired[GaugesState]
    """Only in a lesson that has a gauge."""
    pace: NotRequired[PaceState]
    """Only in a run in real time, where it sets the speed of playback instead of `moment`."""
    timing: NotRequired[PaceState]
    """Only for a sentence of an interview answer, where it sets the speed instead of `pace` and `moment`."""
    moment: MomentState | None
    """The newest key moment. It may already be over."""
    summary: NotRequired[SummaryState]
    """The narrator's sentence between key moments, from the first leader on."""


def by_name(record: Mapping[str, Any], field: str) -> Any:
    """Return a field whose name comes from a table, so that no type checker can follow it."""
    return record[field]
