"""The table of families: the kinds of replication that a run can have.

This is the only module that works out a run's family. Other code reads a capability of `Settings.family`, or
loads the family's part for its own layer. Parts are named as `module:name`, because most live above the core.

To add a family:

1. Write a subclass of `Replica` and its roles in a folder of `protocols/`, and give it a row here.
2. Add a module to `explore/families/` that draws its random settings. `primary.py` is the smallest example.
3. Say how the page labels it: copy `neutral.js` in `static/js/diagram/dialects/`, and list it in `index.js`.
4. If it has new events, add its own `FOLDS` in `view/`, `TELLERS` in `narration/` and `Moments` in
   `captions/`.
5. If its writes wait or its leaders are chosen by other rules than Raft's, add those to `analysis/rules.py`.
   A new reason needs a name in `analysis/answers.py`, and words in `narration/reasons.py`.
6. Add it to `CLUSTERS` in `tests/support/walks.py`, so that random walks test what's said about it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from pkgutil import resolve_name
from typing import Any, NamedTuple


@dataclass(frozen=True, slots=True)
class Family:
    """One kind of replication. The defaults are Raft's."""

    name: str
    protocol: str
    """Its value of the setting `protocol`."""
    replica: str
    """Its subclass of `Replica`."""
    faults: str
    """Its random settings and faults: a module in `explore/families/`."""
    dialect: str
    """How the page draws and labels it: a module in `static/js/diagram/dialects/`."""
    view: str = "observers.view.waiting:FOLDS"
    """The folds that it adds to the visible state."""
    narration: str = ""
    """Its own sentences, by kind of event. They replace the general ones."""
    captions: str = "observers.captions.moments:Moments"
    """Its subclass of `Moments`."""
    summary: str = "observers.captions.summary:Summarizer"
    """Its subclass of `Summarizer`."""
    judges: str = "observers.guarantees.judges:Judges"
    """Its subclass of `Judges`."""
    chosen_by: str = ""
    """If families share a protocol: the setting that chooses this one, unless it's `off` or `none`."""
    managed_replica: str = ""
    """Its replica in a run with `agents`, if it can have them."""

    has_elections: bool = True
    """False if only people or their agents choose a leader, so that an old one never hears of it."""
    has_log: bool = True
    """False if nodes keep only values, so that no leader's log says what the data is."""
    followers_fetch: bool = False
    """True if followers ask for entries, and count as having one before it's on disk."""
    clients_choose_policy: bool = False
    """True if the client's `wait-for` says what a write waits for, not the leader's `replication`."""
    clients_look_up_leader: bool = False
    """True if a client asks who leads, instead of trying one node after another."""
    followers_judge_writes: bool = False
    """True if a follower decides by `standby-writes` about a write that names it, and may keep it."""
    commits_in_order: bool = True
    """False if commits overtake each other, so that no index can say which are done."""
    moves_data: bool = True
    """False if keys and replicas stay where they began."""
    rewinds_offline: bool = False
    """True if a tool rewinds a log: the node may be down, but the tool must reach the leader."""
    feeds_index: bool = False
    """True if a run can have a `search-index`."""
    kills_process: bool = False
    """True if `kill` is told as the crash of a program, not as a loss of power."""
    level_setting: str = "level"
    """The setting that says when a follower counts as having an entry."""
    writes_choose_level: bool = False
    """True if a single write can have its own level (`write x 1 as applied`)."""
    writes_choose_wait: bool = False
    """True if a single write can be followed by a wait of its own (`write x 1 as WAIT 1 1000`)."""
    unused_settings: tuple[str, ...] = ()
    """Settings that every run records, but that must stay at their defaults here."""
    unused_because: str = ""
    """Why it has no use for them."""
    shards_refusal: str = ""
    """Why it can't have shards, if it can't."""
    write_policies: tuple[str, ...] | None = None
    """The policies that a single write can have, if they aren't the values of `replication`."""
    write_policy_refusal: str = ""
    """The answer to a write that asks for another."""
    log_formats: tuple[str, ...] = ()
    """The values of `log-format` that it can have; empty if its nodes can't `compute` a value."""
    logs_bytes: bool = False
    """True if an entry has a row as bytes for a page on disk, which only the same server can read."""
    account: str = "observers.analysis.rules:Rules"
    """Its rules for the account of a run."""


LOG_FORMATS = ("rows", "statements", "mixed")
FETCH_POLICIES = {"nobody": "nobody", "leader": "async", "in-sync": "sync"}
"""The policy that a client gives its writes, for each value of `wait-for`."""


class WaitCommand(NamedTuple):
    """The arguments of `WAIT` or `WAITAOF`."""

    replicas: int
    timeout_us: int
    """0 for no limit."""
    local: int | None
    """For `WAITAOF`: 1 if the master's own disk has to have the write, or else 0."""


_WAIT = re.compile(r"WAIT(?:AOF ([01]))? (\d{1,9}) (\d{1,9})", re.ASCII)


def wait_of(policy: str) -> WaitCommand | None:
    """Return what a write's own policy waits for, if it's such as `WAIT 1 1000` or `WAITAOF 1 1 1000`."""
    match = _WAIT.fullmatch(policy)
    if match is None:
        return None
    return WaitCommand(int(match[2]), int(match[3]) * 1000, None if match[1] is None else int(match[1]))


_TABLE = (
    Family(
        "votes",
        protocol="votes",
        replica="simulator.cluster.protocols.votes.replica:RaftReplica",
        faults="votes",
        dialect="votes",
        log_formats=LOG_FORMATS,
    ),
    Family(
        "primary",
        protocol="primary",
        replica="simulator.cluster.protocols.primary.replica:PrimaryReplica",
        account="observers.analysis.rules:PrimaryRules",
        faults="primary",
        dialect="primary",
        log_formats=LOG_FORMATS,
        has_elections=False,
    ),
    Family(
        "streaming",
        protocol="primary",
        chosen_by="streaming",
        replica="simulator.cluster.protocols.primary.streaming.replica:StreamingReplica",
        managed_replica="simulator.cluster.protocols.primary.agents.replica:ManagedReplica",
        view="observers.view.streaming:FOLDS",
        narration="observers.narration.streaming:TELLERS",
        captions="observers.captions.streaming:StreamingMoments",
        account="observers.analysis.rules:StreamingRules",
        faults="streaming",
        dialect="streaming",
        log_formats=("rows",),
        logs_bytes=True,
        has_elections=False,
        commits_in_order=False,
        rewinds_offline=True,
        feeds_index=True,
        kills_process=True,
        level_setting="commit-level",
        shards_refusal="Streaming replication copies a whole server, so it can't have shards.",
        writes_choose_level=True,
    ),
    Family(
        "binlog",
        protocol="primary",
        chosen_by="transaction-ids",
        replica="simulator.cluster.protocols.primary.binlog.replica:BinlogReplica",
        view="observers.view.binlog:FOLDS",
        narration="observers.narration.binlog:TELLERS",
        captions="observers.captions.binlog:BinlogMoments",
        account="observers.analysis.rules:UpstreamRules",
        faults="binlog",
        dialect="binlog",
        log_formats=LOG_FORMATS,
        has_elections=False,
        followers_judge_writes=True,
        kills_process=True,
        shards_refusal="In this cluster, every node has all the data: it can't have shards.",
        write_policies=(),
        write_policy_refusal="Semi-sync is a setting of the server here: a single write can't choose.",
    ),
    Family(
        "fetch",
        protocol="fetch",
        replica="simulator.cluster.protocols.fetch.replica:FetchReplica",
        view="observers.view.fetch:FOLDS",
        narration="observers.narration.fetch:TELLERS",
        captions="observers.captions.fetch:FetchMoments",
        account="observers.analysis.rules:FetchRules",
        faults="fetch",
        dialect="fetch",
        followers_fetch=True,
        clients_choose_policy=True,
        clients_look_up_leader=True,
        moves_data=False,
        unused_settings=(
            "replication", "level", "semi-sync-followers", "semi-sync-nodes", "semi-sync-order",
            "semi-sync-timeout", "failover", "leader-reads", "election-timeout-min", "election-timeout-max",
            "window", "fencing", "vote-check", "majority", "truncate-on-rejoin", "commit-only-own-term",
            "lease-step-down", "pre-vote", "quorum-check",
        ),
        unused_because="followers fetch, and a controller elects",
        write_policies=tuple(FETCH_POLICIES.values()),
        write_policy_refusal="Here a write waits for nobody (as 0), the leader (as 1) or the ISR (as all).",
    ),
    Family(
        "backlog",
        protocol="backlog",
        replica="simulator.cluster.protocols.backlog.replica:BacklogReplica",
        view="observers.view.backlog:FOLDS",
        narration="observers.narration.backlog:TELLERS",
        captions="observers.captions.backlog:BacklogMoments",
        account="observers.analysis.rules:BacklogRules",
        faults="backlog",
        dialect="backlog",
        has_elections=False,
        clients_look_up_leader=True,
        commits_in_order=False,
        moves_data=False,
        kills_process=True,
        writes_choose_wait=True,
        unused_settings=(
            "semi-sync-nodes", "semi-sync-order", "election-timeout-min", "election-timeout-max", "batch",
            "window", "keep-log", "session", "fencing", "vote-check", "majority", "truncate-on-rejoin",
            "commit-only-own-term", "lease-step-down", "idempotent-retries", "pre-vote", "quorum-check",
        ),
        unused_because="the leader just carries out commands in memory, and no node votes",
        shards_refusal="One leader has all the data here. Shards aren't modelled.",
        write_policies=("async",),
        write_policy_refusal="The OK comes at once here. To wait afterwards: write x 1 as WAIT 1 1000.",
    ),
)  # fmt: skip

FAMILIES = {family.name: family for family in _TABLE}
"""Every family by its name."""
PROTOCOLS = {family.protocol: family for family in _TABLE if not family.chosen_by}
"""The family for each value of `protocol`, unless a setting chooses another."""
LAB = Family(
    "lab",
    protocol="lab",
    replica="teaching.lab.replica:LabReplica",
    view="teaching.lab.view:FOLDS",
    narration="teaching.lab.narration:TELLERS",
    faults="",
    dialect="lab",
    commits_in_order=False,
    moves_data=False,
    write_policies=(),
    write_policy_refusal="In the lab, your code decides when a write gets its OK.",
)
"""The family whose replicas are a learner's class. It isn't in the table, so no setting can choose it."""
PEERS = Family(
    "peers",
    protocol="primary",
    chosen_by="program",
    replica="teaching.lab.peers.replica:PeerReplica",
    view="teaching.lab.peers.view:FOLDS",
    narration="teaching.lab.peers.narration:TELLERS",
    captions="teaching.lab.peers.captions:PeerMoments",
    summary="teaching.lab.peers.captions:PeerSummarizer",
    account="observers.analysis.rules:PeerRules",
    judges="teaching.lab.peers.judges:PeerJudges",
    faults="",
    dialect="peers",
    has_log=False,
    has_elections=False,
    commits_in_order=False,
    moves_data=False,
    unused_settings=(
        "replication", "level", "semi-sync-followers", "semi-sync-nodes", "semi-sync-order",
        "semi-sync-timeout", "cancel", "standby-writes", "apply-delay", "session", "batch", "window",
        "keep-log", "capacity", "retries", "discovery", "fencing", "vote-check", "majority",
        "truncate-on-rejoin", "commit-only-own-term", "lease-step-down", "idempotent-retries", "pre-vote",
        "log-format", "send-delay",
    ),
    unused_because="every node runs a program, and there's no log",
    shards_refusal="With a program, every node has all the keys: it can't have shards.",
    write_policies=(),
    write_policy_refusal="Here the program decides when a write gets its OK.",
)  # fmt: skip
"""The family whose nodes all run one of our own programs. It isn't in the table, because it has no random
faults: its programs break the promises that a search would hold them to."""
_OFF = (None, False, "none")
_VARIANTS = {
    name: [family for family in (*_TABLE, PEERS) if family.protocol == name and family.chosen_by]
    for name in PROTOCOLS
}


def family_of(settings: Mapping[str, Any]) -> Family:
    """Return the family for settings by their public names. Missing ones have their defaults."""
    return choose_family(settings.get("protocol", "votes"), settings.get)


def choose_family(protocol: str, value_of: Callable[[str], object]) -> Family:
    """Return a protocol's family, given a function that returns a setting's value."""
    if protocol == LAB.protocol:
        return LAB
    for family in _VARIANTS[protocol]:
        if value_of(family.chosen_by) not in _OFF:
            return family
    return PROTOCOLS[protocol]


def chosen_families(protocol: str, value_of: Callable[[str], object]) -> list[Family]:
    """Return all families of a protocol whose setting is on. `Settings` refuses more than one."""
    return [family for family in _VARIANTS.get(protocol, ()) if value_of(family.chosen_by) not in _OFF]


@cache
def load_part(name: str) -> Any:
    """Return the part that a row names, such as `family.captions`."""
    return resolve_name(f"server.{name}")
