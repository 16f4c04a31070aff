"""The vocabulary of expressions: kinds of values, facts and their fields.

The parser, completion and help all use the tables `FACTS` and `FIELDS`. Tests check them against
`language/facts.py`.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from server.observers.language.facts import Facts
from server.observers.schema.cluster import by_name
from server.observers.schema.operations import Operation
from server.simulator.cluster.settings import SETTINGS

# --- kinds of values -----------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Kind:
    """The kind of an expression's value."""

    says: str
    """Its name in a sentence: `a number`."""
    choices: tuple[str, ...] = ()
    """For an enumeration: its words."""
    item: Kind | None = None
    """For a list: the kind of its items."""


TRUTH = Kind("true or false")
NUMBER = Kind("a number")
TIME = Kind("a time")
"""In microseconds of virtual time."""
TEXT = Kind("text")
"""Keys, values and client numbers."""
NODE = Kind("a node")
NONE = Kind("none")
LOG = Kind("a log")
STORE = Kind("a store")
LINK = Kind("a link")
OPERATION = Kind("an operation")
NODES = Kind("a list of nodes", item=NODE)
OPERATIONS = Kind("a list of operations", item=OPERATION)
END = Kind("a node or a client's number")
"""One end of a link; only used for arguments."""

NODE_STATE = Kind("a node's state", choices=("up", "dead", "paused"))
ROLE = Kind("a role", choices=("leader", "follower", "candidate"))
SLOT = Kind("a slot's state", choices=("reserved", "lost"))
OUTCOME = Kind("an outcome", choices=("pending", "ok", "failed", "unknown"))
OPERATION_KIND = Kind("a kind of operation", choices=("write", "read", "cas", "delete"))

_SETTING_KINDS = {
    "switch": TRUTH,
    "time": TIME,
    "number": NUMBER,
    "rate": NUMBER,
    "nodes": TEXT,
    "keys": TEXT,
    "logs": TEXT,
    "terms": TEXT,
}
SETTING_KINDS: dict[str, Kind] = {
    name: Kind(f"a value of {name}", choices=row.choices) if row.choices else _SETTING_KINDS[row.kind]
    for name, row in SETTINGS.items()
}
"""The kind of `setting(name)`, by public name."""


# --- the table -----------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Fact:
    """A name that expressions can use."""

    name: str
    kind: Kind
    says: str
    read: Callable[..., Any]
    """Called with the `Facts` and the arguments."""
    takes: tuple[Kind, ...] = ()
    """The kinds of its arguments, in order."""
    example: str = ""
    per_shard: bool = False
    """True if a shard's number may follow the arguments: `leader(2)`, `lag(C, 2)`."""

    @property
    def form(self) -> str:
        """Its form in help: the example, or the bare name."""
        return self.example or self.name


@dataclass(frozen=True, slots=True)
class Field:
    """A field of a node, a log, a link or an operation, named after a dot."""

    name: str
    kind: Kind
    says: str
    read: Callable[[Facts, Any], Any]


_GUARANTEES = (
    ("durable", "No acknowledged write is lost."),
    ("one_leader_per_term", "No term ever had two leaders."),
    ("available", "The cluster answers writes."),
    ("log_matching", "Two logs that share an entry are identical up to it."),
    ("committed_never_lost", "A committed entry is never lost."),
    (
        "state_machine_agreement",
        "No two nodes commit different entries at one index, or get two results from one.",
    ),
    ("acknowledged_is_committed", "Under quorum and sync, only committed writes are acknowledged."),
    ("read_your_writes", "Each client sees its own acknowledged writes."),
    ("monotonic_reads", "No client reads an older value after a newer one."),
    ("monotonic_writes", "Each client's writes take effect in the order it sent them."),
    ("writes_follow_reads", "Each client's writes come after the writes it had read."),
    ("consistent_prefix", "Every read shows a state that existed at some moment."),
    ("bounded_staleness", "No read is further behind than `staleness-bound` allows."),
)


def _guarantee(name: str) -> Callable[[Facts], bool]:
    return lambda facts: facts.guarantee(name)


FACTS: dict[str, Fact] = {
    row.name: row
    for row in (
        Fact("time", TIME, "Virtual time since the run began.", Facts.time, example="time > 2s"),
        Fact("leader", NODE, "The live leader of the highest term, or none. In shard 2: leader(2).",
             Facts.leader, per_shard=True),
        Fact("leaders", NUMBER, "How many nodes believe they're the leader (including paused ones).",
             Facts.leaders, per_shard=True),
        Fact("term", NUMBER, "The leader's term; without a leader, the highest term.", Facts.term,
             per_shard=True),
        Fact("nodes", NODES, "All nodes, including dead ones.", Facts.nodes),
        Fact("followers", NODES, "All nodes except the live leader, including dead ones.", Facts.followers,
             per_shard=True),
        Fact("in_sync", NODES, "Kafka's ISR. Elsewhere, the running nodes with the leader's whole log.",
             Facts.in_sync, example="B in in_sync", per_shard=True),
        Fact("sync_standby", NODE, "The follower that the agents' store names as synchronous, or none.",
             lambda f: f.state.get("leader_key", {}).get("sync_standby"), example="sync_standby == B"),
        Fact("sdown", NUMBER, "How many Sentinels consider their master down.",
             lambda f: f.sentinels_with("sdown", "odown")),
        Fact("odown", NUMBER, "How many Sentinels know that a quorum considers the master down.",
             lambda f: f.sentinels_with("odown")),
        Fact("announced", NODE, "The master that a Sentinel names to clients; none if the Sentinel is dead.",
             Facts.announced, (END,), "announced(S1) == B"),
        Fact("high_watermark", NUMBER, "How many entries the leader knows to be committed.",
             Facts.high_watermark, per_shard=True),
        Fact("freshest", NODE, "The live non-leader with the most complete log.", Facts.freshest),
        Fact("stalest", NODE, "The live non-leader with the least complete log.", Facts.stalest),
        Fact("acknowledged", NUMBER, "How many writes were acknowledged in the whole run.",
             Facts.acknowledged),
        Fact("lost", NUMBER, "How many acknowledged writes were lost.", Facts.lost),
        Fact("violations", NUMBER, "How often a promise was broken.", Facts.violations),
        Fact("linearizable", TRUTH, "Whether one order of all operations explains every answer.",
             Facts.linearizable),
        *(Fact(name, TRUTH, says, _guarantee(name)) for name, says in _GUARANTEES),
        Fact("refused", NUMBER, "How many requests were refused because the node's `queue` was full.",
             Facts.refused),
        Fact("last_write", OPERATION, "The newest write, cas or delete, or none.", Facts.last_write),
        Fact("last_read", OPERATION, "The newest read, or none.", Facts.last_read),
        Fact("writes", OPERATIONS, "The last writes, cas and deletes (200 operations are kept).",
             Facts.writes, example="writes.where(acked and lost)"),
        Fact("reads", OPERATIONS, "The last reads (200 operations are kept).", Facts.reads,
             example="reads.where(stale)"),
        Fact("operations", OPERATIONS, "The last 200 operations.", Facts.operations),
        Fact("believes", NODE, "The node that a client believes to be the leader, or none.", Facts.believes,
             (NUMBER,), "believes(1) == leader", per_shard=True),
        Fact("noticed", TIME, "How long a client took to find the newest leader; none until it has.",
             Facts.noticed, (NUMBER,), "noticed(1) < 2s", per_shard=True),
        Fact("op", OPERATION, "One operation by its number.", Facts.op, (NUMBER,), "op(3)"),
        Fact("node", NODE, "One node by its letter or role.", Facts.node, (NODE,), "node(B)",
             per_shard=True),
        Fact("log", LOG, "A node's log; two logs can be compared.", Facts.node, (NODE,), "log(A) == log(B)",
             per_shard=True),
        Fact("store", STORE, "The values clients can read from a node: store(B).x",
             Facts.node, (NODE,), "store(B).x", per_shard=True),
        Fact("lag", NUMBER, "How many entries of the leader's log a node is missing.", Facts.lag, (NODE,),
             "lag(C) > 5", per_shard=True),
        Fact("behind", NUMBER, "How many of the leader's writes a node is missing.", Facts.behind, (NODE,),
             "behind(C) > 5", per_shard=True),
        Fact("indexed", TEXT, "A key's value in the search index, or none.",
             Facts.indexed, (TEXT,), "indexed(x) == 1"),
        Fact("index_differences", NUMBER, "For how many keys the search index and the leader disagree.",
             Facts.index_differences),
        Fact("index_source", NODE, "The node whose log the search index reads; none once it's refused.",
             Facts.index_source),
        Fact("shard", NUMBER, "The shard that a key belongs to, counted from 0.", Facts.shard, (TEXT,),
             "shard(x)"),
        Fact("leaderless", NUMBER, "How many shards have no leader.", Facts.leaderless),
        Fact("keys", NUMBER, "How many keys have a value. In shard 2: keys(2).", Facts.keys, per_shard=True),
        Fact("resharding", TRUTH, "Whether keys are moving between shards.", Facts.is_resharding),
        Fact("rolling", TRUTH, "Whether a rolling restart is under way.",
             lambda f: bool(f.state.get("rolling"))),
        Fact("moved", NUMBER, "How many keys have moved in the latest resharding.", Facts.moved),
        Fact("link", LINK, "One direction of a link (clients by their number).", Facts.link,
             (END, END), "link(A, B)"),
        Fact("region", TEXT, "The region of a node or of a client (by its number), or none.", Facts.region,
             (END,), "region(leader) == West"),
        Fact("running", NUMBER, "How many nodes of a region are running.", Facts.running, (TEXT,),
             "running(West) == 0"),
    )
}  # fmt: skip
"""All facts by name, in the order of the help."""


def _replica(field: str) -> Callable[[Facts, Any], Any]:
    return lambda facts, letter: by_name(facts.replica(letter), field)


def _operation(field: str) -> Callable[[Facts, Any], Any]:
    def read(facts: Facts, operation: Operation) -> Any:
        return by_name(operation, field)

    return read


def _outcome(word: str) -> Callable[[Facts, Any], bool]:
    return lambda facts, operation: operation["outcome"] == word


def _value(facts: Facts, operation: Operation) -> Any:
    return operation["result" if operation["kind"] == "read" else "value"]


def _latency(facts: Facts, operation: Operation) -> int | None:
    returned = operation["returned_us"]
    return None if returned is None else returned - operation["called_us"]


def _judged(field: str) -> Callable[[Facts, Any], int | None]:
    def read(facts: Facts, operation: Operation) -> int | None:
        judgement = facts.judges.read(operation["id"])
        return None if judgement is None else getattr(judgement, field)

    return read


def _is_acknowledged(facts: Facts, operation: Operation) -> bool:
    return bool(operation["outcome"] == "ok")


def _is_lost(facts: Facts, operation: Operation) -> bool:
    return operation["id"] in facts.judges.lost


def _has_survived(facts: Facts, operation: Operation) -> bool:
    return _is_acknowledged(facts, operation) and not _is_lost(facts, operation)


_LAST_INDEX = Field("last_index", NUMBER, "Index of its last entry, 0 when empty.",
                    lambda f, n: f.last_id(n)[1])  # fmt: skip
_LAST_TERM = Field("last_term", NUMBER, "Term of its last entry.", lambda f, n: f.last_id(n)[0])


def _also(name: str, row: Field) -> Field:
    return Field(name, row.kind, f"Same as {row.name}.", row.read)


_FLUSHED = Field("flushed_index", NUMBER, "Index of the last entry on disk.", _replica("flushed_index"))
_COMMIT = Field("commit_index", NUMBER, "Index of the last entry it knows is committed.",
                _replica("commit_index"))  # fmt: skip
_APPLIED = Field(
    "applied_index", NUMBER, "Index of the last entry that clients can read here.", _replica("applied_index")
)
_UP = Field("up", TRUTH, "Whether it's running.", lambda f, n: f.machine(n)["state"] == "up")
_DELAY = Field("delay", TIME, "One-way latency of this direction.", lambda f, link: f.delay(link))
_CLIENT = Field("client", TEXT, "The client's number.", _operation("client"))

_ROWS: dict[Kind, tuple[Field, ...]] = {
    NODE: (
        Field("state", NODE_STATE, "up, dead or paused.", lambda f, n: f.machine(n)["state"]),
        _UP, _also("alive", _UP),
        Field("role", ROLE, "leader, follower or candidate, as the node itself believes.", _replica("role")),
        Field("term", NUMBER, "The highest term it has seen.", _replica("term")),
        Field("votes", NUMBER, "How many votes it has counted, including its own.",
              lambda facts, node: len(facts.replica(node)["votes"])),
        Field("leader", NODE, "The leader it follows, or none.", _replica("leader")),
        _LAST_INDEX, _LAST_TERM, _FLUSHED, _COMMIT, _APPLIED,
        _also("flushed", _FLUSHED), _also("commit", _COMMIT), _also("applied", _APPLIED),
        Field("log", LOG, "Its log.", lambda f, n: n),
        Field("store", STORE, "Its store.", lambda f, n: n),
        Field("lag", NUMBER, "Same as lag(X).", lambda f, n: f.lag(n)),
        Field("fenced", TRUTH, "Whether everybody ignores it.", lambda f, n: f.machine(n)["fenced"]),
        Field("stopped", TRUTH, "Whether it's down after a clean shutdown.",
              lambda f, n: f.machine(n).get("condition") == "stopped"),
        Field("wiped", TRUTH, "Whether it's down, and has lost its disk.",
              lambda f, n: f.machine(n).get("condition") == "wiped"),
        Field("rebuilding", TRUTH, "Whether it still has to copy the leader's data.",
              lambda f, n: f.machine(n)["state"] != "dead"
              and any(each and each.get("rebuilding") for each in f.machine(n)["replicas"])),
        Field("voter", TRUTH, "Whether it can vote.", _replica("voter")),
        Field("leads", NUMBER, "How many shards it leads.", Facts.leads),
        Field("busy", NUMBER, "Share of its time in use over the last 2.5 s, from 0 to 1.",
              lambda f, n: f.machine(n)["busy_percent"] / 100),
        Field("queue", NUMBER, "How many messages wait for it.", lambda f, n: f.machine(n)["queue"]),
        Field("discarded", NUMBER, "How many entries its log has lost (up to 50).",
              lambda f, n: len(f.replica(n)["discarded"])),
        Field("upstream", NODE, "The node that it copies, or none if it leads.",
              lambda f, n: None if f.replica(n)["role"] == "leader" else f.replica(n)["leader"]),
        Field("wal_gone", TRUTH, "Whether it needs entries that its upstream no longer has.",
              lambda f, n: f.replica(n).get("stopped") == "purged"),
        Field("slot", SLOT, "Its slot on its upstream: reserved, lost, or none.", Facts.slot),
        Field("disk_used", NUMBER, "How many entries (MB) its disk holds; none without disk-size or slots.",
              Facts.disk_used),
        Field("link_up", TRUTH, "Whether a Redis replica's link to its master is up.",
              lambda f, n: f.replica(n).get("info", {}).get("link") == "up"),
        Field("sync_full", NUMBER, "How many full resyncs a Redis server has served since it started.",
              lambda f, n: f.replica(n).get("info", {}).get("sync_full", 0)),
        Field("sync_partial_ok", NUMBER, "How many partial resyncs it has served since it started.",
              lambda f, n: f.replica(n).get("info", {}).get("sync_partial_ok", 0)),
        Field("disk_full", TRUTH, "Whether its log has filled its disk-size.", Facts.is_disk_full),
    ),
    LOG: (
        _also("last", _LAST_INDEX), _LAST_INDEX, _LAST_TERM,
        Field("writes", NUMBER, "How many writes it has. A new leader's empty entry isn't one.",
              Facts.writes_in),
        Field("kept", NUMBER, "How many of the entries that it was given at the start it still has.",
              Facts.kept_in),
        _also("flushed", _FLUSHED), _also("commit", _COMMIT), _also("applied", _APPLIED),
    ),
    LINK: (
        Field("up", TRUTH, "Whether this direction carries messages.",
              lambda f, link: not f.link_facts(link)["cut"]),
        Field("cut", TRUTH, "Whether this direction is cut.",
              lambda f, link: f.link_facts(link)["cut"]),
        _DELAY, _also("latency", _DELAY),
        Field("loss", NUMBER, "Percentage of messages lost.",
              lambda f, link: f.link_facts(link)["loss_percent"]),
    ),
    OPERATION: (
        Field("outcome", OUTCOME, "pending, ok, failed or unknown, as its client sees it.",
              _operation("outcome")),
        Field("value", TEXT, "The value a read returned or a write wrote.", _value),
        Field("result", TEXT, "The value returned by a read or found by a failed cas.",
              _operation("result")),
        Field("key", TEXT, "Its key.", _operation("key")),
        Field("shard", NUMBER, "The shard that it was sent to.", _operation("shard")),
        Field("kind", OPERATION_KIND, "write, read, cas or delete.", _operation("kind")),
        _CLIENT, _also("by", _CLIENT),
        Field("id", NUMBER, "Its number.", _operation("id")),
        Field("node", NODE, "The node that answered, or none.", _operation("node")),
        Field("attempts", NUMBER, "How often it was sent.", _operation("attempts")),
        Field("called", TIME, "When it began.", _operation("called_us")),
        Field("returned", TIME, "When its client got an answer or gave up, or none.",
              _operation("returned_us")),
        Field("latency", TIME, "How long its client waited, or none.", _latency),
        Field("pending", TRUTH, "Whether it's still in progress.", _outcome("pending")),
        Field("ok", TRUTH, "Whether it succeeded.", _outcome("ok")),
        Field("failed", TRUTH, "Whether it definitely didn't happen.", _outcome("failed")),
        Field("unknown", TRUTH, "Whether no answer came, so it may or may not have happened.",
              _outcome("unknown")),
        Field("acked", TRUTH, "Whether its client was told OK.", _is_acknowledged),
        Field("lost", TRUTH, "Whether it was acknowledged and then lost.", _is_lost),
        Field("survived", TRUTH, "Whether it was acknowledged and not lost.", _has_survived),
        Field("stale", TRUTH, "Whether a read returned an outdated value.", lambda f, op: f.is_stale(op)),
        Field("staleness", TIME, "How outdated the read's value was.", _judged("staleness_us")),
        Field("behind", NUMBER, "How many writes to its key the read missed.", _judged("entries")),
    ),
}  # fmt: skip

FIELDS: dict[Kind, dict[str, Field]] = {kind: {row.name: row for row in rows} for kind, rows in _ROWS.items()}
"""All fields by the kind they belong to. A `STORE` has one field per key and isn't listed."""

CALLS: dict[str, str] = {
    "count": "count(writes.where(acked and lost))",
    "ever": "ever(leaders == 2)",
    "always": "always(lost == 0)",
    "held": "held(lag(C) > 5, 1s)",
    "setting": "setting(replication) == sync",
    "throughput": "throughput(reads) > 100",
    "latency": "latency(reads, 95%) < 50ms",
    "all": "all n in followers: lag(n) == 0",
    "any": "any n in nodes: n.state == dead",
}
"""Functions and quantifiers, with an example each."""
CALLS_SAY: dict[str, str] = {
    "count": "The number of items in a list.",
    "ever": "Whether it has been true at any moment.",
    "always": "Whether it has been true at every moment.",
    "held": "Whether it has been true without a break for this long.",
    "setting": "The value of a setting; for one node, setting(flush, B).",
    "throughput": "How many reads or writes were answered a second, since the load last changed.",
    "latency": "How long clients waited for an answer since then. For the average: latency(writes, mean).",
    "all": "Whether it's true for every item.",
    "any": "Whether it's true for at least one item.",
}
