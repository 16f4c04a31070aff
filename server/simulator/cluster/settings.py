"""All settings of a cluster.

The command language, validation, help and the control panel all read the same table, `SETTINGS`. The end
of a setting's stored name is its unit (`heartbeat_us`); people leave it out (`set heartbeat 1s`).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, fields, replace
from typing import Any

from server.simulator.cluster.acknowledge import COMMIT_LEVELS
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.families import FETCH_POLICIES as FETCH_POLICIES
from server.simulator.cluster.families import (
    LOG_FORMATS,
    PROTOCOLS,
    Family,
    choose_family,
    chosen_families,
    wait_of,
)
from server.simulator.cluster.given_logs import (
    HIGHEST,
    NO_LOGS,
    check_logs,
    check_terms,
    logs_of,
    stated_terms,
)
from server.simulator.cluster.limits import LIMITS as LIMITS
from server.simulator.cluster.limits import MILLISECOND as MILLISECOND
from server.simulator.cluster.limits import NODE_LETTERS as NODE_LETTERS
from server.simulator.cluster.limits import SECOND as SECOND
from server.simulator.cluster.limits import WRITE_BYTES
from server.simulator.cluster.quoting import alphabetical
from server.simulator.cluster.shards.routing import RING_POINTS, Routing


@dataclass(frozen=True, slots=True)
class Setting:
    """One row of the settings table."""

    name: str
    """The name people use: `election-timeout-min`."""
    attribute: str
    """The attribute of `Settings`: `election_timeout_min_us`."""
    kind: str
    """`choice`, `switch`, `time`, `number`, `rate` (a number per second), `nodes` (`B,C`, or `all`), `keys`
    (`g,p`, or `even`), or `logs` and `terms` (see `given_logs.py`)."""
    says: str
    """One sentence on what the setting does."""
    choices: tuple[str, ...] = ()
    minimum: int = 0
    maximum: int = 0
    zero: str = ""
    """The word for a stored 0 that means "no limit": `none`. It's valid whatever `minimum` says."""
    defends: str = ""
    """For a safety switch: the guarantee that's lost when it's off."""
    per_node: bool = False
    """True if one node can have its own value (`… on B`)."""
    per_node_in: str = ""
    """The only protocol in which it can, if that isn't true of all."""
    is_fixed: bool = False
    """True if the value is fixed once a run has started."""
    protocols: tuple[str, ...] = ()
    """The protocols that have this setting; empty if all do."""

    def allows(self, amount: int) -> bool:
        """Return whether a number, a rate or a time is within the setting's range."""
        return self.minimum <= amount <= self.maximum or (bool(self.zero) and amount == 0)

    def applies_to(self, protocol: str) -> bool:
        """Return whether a run with this protocol has the setting."""
        return not self.protocols or protocol in self.protocols

    def is_per_node(self, protocol: str) -> bool:
        """Return whether one node can have its own value in a run with this protocol."""
        return self.per_node and self.per_node_in in ("", protocol)


@dataclass(frozen=True, slots=True)
class Settings:
    """The settings of one run. The defaults are slow enough to follow every message by eye."""

    nodes: int = 3
    clients: int = 2
    shards: int = 1
    replication_factor: int = 0
    sharding: str = "hash"
    splits: str = "even"
    ring_points: int = RING_POINTS
    protocol: str = "votes"
    replication: str = "async"
    level: str = "flushed"
    semi_sync_followers: int = 1
    semi_sync_nodes: str = "all"
    semi_sync_order: str = "any"
    semi_sync_timeout_us: int = 0
    cancel: str = "local"
    standby_writes: str = "redirect"
    apply_delay_us: int = 0
    streaming: bool = False
    commit_level: str = "flushed"
    lazy_flush_us: int = 200 * MILLISECOND
    sender_timeout_us: int = 60 * SECOND
    receiver_timeout_us: int = 60 * SECOND
    reconnect_interval_us: int = 5 * SECOND
    agents: bool = False
    key_lifetime_us: int = 30 * SECOND
    agent_interval_us: int = 10 * SECOND
    agent_timeout_us: int = 10 * SECOND
    promotion_lag_bytes: int = 2**20
    auto_rewind: bool = False
    failover: str = "automatic"
    wait_for: str = "in-sync"
    min_in_sync: int = 1
    strict_minimum: bool = True
    lag_timeout_us: int = 30 * SECOND
    session_timeout_us: int = 9 * SECOND
    fetch_wait_us: int = 500 * MILLISECOND
    unclean_election: bool = False
    eligible_leaders: bool = True
    preferred_leader: bool = True
    reads: str = "leader"
    leader_reads: str = "plain"
    session: str = "none"
    staleness_bound_us: int = 10 * SECOND
    heartbeat_us: int = 1 * SECOND
    election_timeout_min_us: int = 3 * SECOND
    election_timeout_max_us: int = 6 * SECOND
    latency_us: int = 300 * MILLISECOND
    client_latency_us: int = 300 * MILLISECOND
    jitter_percent: int = 10
    delivery: str = "automatic"
    flush_us: int = 50 * MILLISECOND
    apply_us: int = 20 * MILLISECOND
    batch: int = 16
    window: int = 128
    keep_log: int = LIMITS.log_entries_kept_max
    capacity: int = 0
    service: str = "constant"
    queue: int = 0
    operation_timeout_us: int = 5 * SECOND
    retries: int = 0
    discovery: str = "redirects"
    name_cache_us: int = 30 * SECOND
    fencing: bool = True
    vote_check: bool = True
    majority: bool = True
    truncate_on_rejoin: bool = True
    commit_only_own_term: bool = True
    lease_step_down: bool = True
    idempotent_retries: bool = True
    pre_vote: bool = False
    quorum_check: bool = True
    clock_percent: int = 100
    outstanding: int = 10
    arrivals: str = "even"
    keys: int = 3
    transaction_ids: str = "none"
    wait_point: str = "before-visible"
    follower_confirms: bool = True
    keep_unapplied: bool = True
    recover_as: str = "before"
    strict_order: bool = False
    empty_entry: str = "always"
    placement: str = "staggered"
    slot_limit: int = 0
    disk_size: int = 0
    agent_sync: bool = False
    agent_sync_strict: bool = False
    agent_failsafe: bool = False
    agent_watchdog: bool = False
    leader_epochs: bool = True
    quick_restart: bool = False
    catch_up_first: bool = True
    startup_wait: bool = False
    blocking_flush: bool = False
    sticky_leader: bool = False
    health_check: bool = False
    agent_pause: bool = False
    agent_no_failover: bool = False
    agent_no_sync: bool = False
    agent_priority: int = 1
    replace_member: bool = False
    min_followers: int = 0
    follower_lag_us: int = 10 * SECOND
    backlog_bytes: int = 2**20
    link_timeout_us: int = 60 * SECOND
    ping_interval_us: int = 10 * SECOND
    copy_delay_us: int = 5 * SECOND
    stale_reads: bool = True
    append_file: bool = False
    append_flush: str = "every-second"
    snapshots: str = "hourly"
    watchers: bool = False
    watcher_quorum: int = 2
    down_after_us: int = 30 * SECOND
    failover_limit_us: int = 180 * SECOND
    promotion_rank: int = 100
    log_format: str = "rows"
    program: str = "none"
    write_quorum: int = 2
    read_quorum: int = 2
    search_index: str = "off"
    logs: str = NO_LOGS
    terms: str = HIGHEST
    elections: str = "automatic"
    send_delay_us: int = 0
    pinned_reads: bool = False
    leader_wait_us: int = 0
    staggered_timeouts: bool = False
    healthy_reads: bool = False
    fair_queue: bool = False
    backup_lag: int = 0
    key_order: str = "random"

    @property
    def routing(self) -> Routing:
        """The rule that gives each key its shard."""
        return Routing(self.shards, self.sharding, self.splits, self.ring_points)

    @property
    def family(self) -> Family:
        """The kind of replication, with its capabilities."""
        return choose_family(self.protocol, self.value)

    @property
    def has_election_timers(self) -> bool:
        """False if only a command starts an election."""
        return self.failover == "automatic" == self.elections

    @property
    def failover_priority(self) -> int:
        """A node's rank in the race for the leader key; 0 if it takes no part."""
        return 0 if self.agent_no_failover else self.agent_priority

    def value(self, name: str) -> str | int | bool:
        """Return the value of a setting by its public name. Raises `KeyError` if there's none."""
        stored: str | int | bool = getattr(self, SETTINGS[name].attribute)
        return stored

    def differences(self) -> dict[str, str | int | bool]:
        """Return the settings that aren't at their default, by name."""
        return {name: self.value(name) for name in SETTINGS if self.value(name) != _DEFAULTS.value(name)}

    def changed(self, name: str, value: str | int | bool) -> Settings:
        """Return a copy with one setting changed.

        Raises `CommandRefused` if the value isn't valid or conflicts with another setting."""
        return self.with_values({name: value})

    def with_values(self, values: Mapping[str, str | int | bool]) -> Settings:
        """Return a copy with several settings changed, checked one by one and then together."""
        changes: dict[str, Any] = {}
        for name, value in values.items():
            check_value(name, value)
            changes[SETTINGS[name].attribute] = value
        after = replace(self, **changes) if changes else self
        if after.logs != NO_LOGS and not SETTINGS["logs"].applies_to(after.protocol):
            raise CommandRefused("Given logs need nodes that vote. Use the textbook cluster or etcd.")
        if values.get("logs", NO_LOGS) != NO_LOGS and "nodes" not in values:
            after = replace(after, nodes=len(logs_of(after.logs)))
        for name in values:
            if not SETTINGS[name].applies_to(after.protocol):
                protocols = " or ".join(SETTINGS[name].protocols)
                raise CommandRefused(f"{name} only applies to the protocol {protocols}.")
        if values.get("splits", "even") != "even" and "shards" not in values:
            after = replace(after, shards=len(after.routing.boundaries()) + 1)
        after.check_together()
        return after

    def check_together(self) -> None:
        """Refuse combinations that can't work."""
        if self.election_timeout_min_us > self.election_timeout_max_us:
            raise CommandRefused(
                "The shortest election timeout can't be longer than the longest one: "
                "change the other one first."
            )
        self._check_family(self.family)
        self._check_given_logs()
        if self.replication_factor > self.nodes:
            raise CommandRefused(
                f"A replication factor of {self.replication_factor} needs as many nodes, and there are only "
                f"{self.nodes}."
            )
        if self.program == "quorums" and (quorum := max(self.write_quorum, self.read_quorum)) > self.nodes:
            raise CommandRefused(
                f"A quorum of {quorum} needs as many nodes, and there are only {self.nodes}."
            )
        if self.splits != "even" and self.sharding != "range":
            raise CommandRefused("Splits only apply to ranges: set sharding to range, or splits to even.")
        if (ranges := len(self.routing.boundaries()) + 1) != self.shards:
            raise CommandRefused(
                f"The splits {self.splits} make {ranges} shards, not {self.shards}: change the "
                "splits instead."
            )
        if self.reads not in READ_ROUTES and self.reads not in NODE_LETTERS[: LIMITS.nodes_max]:
            raise CommandRefused(f"Reads can't go to {self.reads}.")

    def _check_given_logs(self) -> None:
        logs = logs_of(self.logs)
        check_terms(logs, stated_terms(self.terms))
        if logs and len(logs) != self.nodes:
            raise CommandRefused(
                f"The given logs set the number of nodes to {len(logs)}. Add or remove a log instead."
            )
        if logs and (self.shards != 1 or self.replication_factor not in (0, self.nodes)):
            raise CommandRefused("A run that starts from given logs has one shard, on all of its nodes.")

    def _check_family(self, family: Family) -> None:
        if not family.has_elections and (self.failover, self.leader_reads) != ("manual", "plain"):
            raise CommandRefused(
                f"With the protocol {self.protocol}, nobody votes: failover must be manual, and "
                "leader-reads plain."
            )
        if family.followers_fetch and self.session == "bounded-staleness":
            raise CommandRefused(
                "A follower that fetches can't tell how stale it is: choose another session."
            )
        for name in family.unused_settings:
            if self.value(name) != _DEFAULTS.value(name):
                is_policy = name == "replication" and family.clients_choose_policy
                raise CommandRefused(
                    CLIENT_CHOOSES if is_policy else f"{name} doesn't apply here: {family.unused_because}."
                )
        for other in chosen_families(self.protocol, self.value):
            if other is not family:
                raise CommandRefused(f"A run can have {family.chosen_by} or {other.chosen_by}, but not both.")
        if self.log_format not in ("rows", *family.log_formats):
            raise CommandRefused("This cluster's log can't carry statements. Try the textbook one, or MySQL.")
        if self.agents and not family.managed_replica:
            raise CommandRefused("Agents only work with streaming: turn that on, too.")
        if self.search_index != "off" and not family.feeds_index:
            raise CommandRefused("A search index needs streaming replication: choose PostgreSQL to try it.")
        if family.shards_refusal and (self.shards, self.replication_factor) != (1, 0):
            raise CommandRefused(family.shards_refusal)
        if family.writes_choose_wait and self.replication not in ("async", "semi-sync"):
            raise CommandRefused("A client can only wait for a number of followers here: use semi-sync.")
        if family.level_setting != "level" and (self.level != "flushed" or self.semi_sync_timeout_us):
            raise CommandRefused(
                f"With {family.name}, use {family.level_setting} instead of level and semi-sync-timeout."
            )
        for name, value in _NEED_IDS.items():
            if self.transaction_ids == "none" and self.value(name) == value:
                raise CommandRefused(f"That value of {name} needs a run with transaction-ids.")

    def check_own_policy(self, policy: str) -> None:
        """Refuse a policy that a single write can't have in this family."""
        family = self.family
        if family.writes_choose_level and policy in SETTINGS[family.level_setting].choices:
            return
        if wait_of(policy):
            if not family.writes_choose_wait:
                raise CommandRefused("This system has no WAIT. Start a new run with redis to try it.")
        elif family.write_policies is None:
            check_value("replication", policy)
        elif policy not in family.write_policies:
            raise CommandRefused(family.write_policy_refusal)


_DEFAULTS = Settings()

CLIENT_CHOOSES = "Here the client chooses what a write waits for: set wait-for."

_NEED_IDS = {
    "standby-writes": "accept", "wait-point": "after-visible", "follower-confirms": False,
    "keep-unapplied": False, "recover-as": "follower", "strict-order": True,
}  # fmt: skip

ONE_ADDRESS = ("names", "proxy")
"""The values of `discovery` with which a client can't choose a node, so it can't follow a redirect."""

EXAMPLES = {
    "switch": ("on", "off"), "nodes": ("all", "B,C"), "keys": ("even", "g,p"),
    "logs": (NO_LOGS, "1,1,2/1/-"), "terms": (HIGHEST, "3,3,2"),
}  # fmt: skip
"""Two values for each kind of setting that has neither choices nor a range."""

READ_ROUTES = ("leader", "any", "round-robin", "least-busy", "best-of-two", "nearest", "sticky")
"""Ways to choose the node for a read, besides naming one."""

_TABLE = (
    Setting("nodes", "nodes", "number", "Initial number of nodes.",
            minimum=1, maximum=LIMITS.nodes_max, is_fixed=True),
    Setting("clients", "clients", "number", "Number of clients.",
            minimum=1, maximum=LIMITS.clients_max, is_fixed=True),
    Setting("shards", "shards", "number",
            "Number of shards. Each has some of the keys, and its own leader and log. Changing it "
            "moves keys.",
            minimum=1, maximum=LIMITS.shards_max),
    Setting("replication-factor", "replication_factor", "number", "How many nodes hold each shard.",
            minimum=1, maximum=LIMITS.nodes_max, zero="all", is_fixed=True),
    Setting("placement", "placement", "choice",
            "Which nodes a new shard gets: each shard begins one node further, which can leave some idle "
            "(staggered), or those with the fewest replicas (even). "
            "With even, rebalance also moves replicas.",
            choices=("staggered", "even")),
    Setting("sharding", "sharding", "choice",
            "How a key finds its shard: its hash modulo the number of shards (hash), its hash's place on a "
            "ring (consistent), or its place in the alphabet (range).",
            choices=("hash", "consistent", "range")),
    Setting("splits", "splits", "keys",
            "The keys at which a new range begins: g,p makes three shards. With even, each shard "
            "gets an equal part of the alphabet."),
    Setting("ring-points", "ring_points", "number",
            "With consistent hashing, how many points each shard has on the ring (virtual nodes). More "
            "points spread the keys more evenly.",
            minimum=1, maximum=256),
    Setting("protocol", "protocol", "choice",
            "How the leader is chosen: by the nodes (votes), an operator (primary), a controller (fetch) or "
            "watchers (backlog). With votes, every node follows the newest leader. With primary, an old "
            "leader never hears of the new one. With backlog, the leader streams its writes from memory.",
            choices=tuple(PROTOCOLS), is_fixed=True),
    Setting("replication", "replication", "choice",
            "When the leader answers OK: right away (async), or once some followers (semi-sync), a majority "
            "of nodes (quorum) or all followers (sync) have the write.",
            choices=("async", "semi-sync", "quorum", "sync"), per_node=True, per_node_in="primary"),
    Setting("level", "level", "choice",
            "When a follower counts as having an entry: once it's in memory (received), on disk (flushed) or "
            "readable (applied).",
            choices=("received", "flushed", "applied")),
    Setting("semi-sync-followers", "semi_sync_followers", "number",
            "Number of followers that semi-sync waits for.", minimum=1, maximum=LIMITS.nodes_max - 1,
            per_node=True, per_node_in="primary"),
    Setting("semi-sync-nodes", "semi_sync_nodes", "nodes",
            "The followers that count for semi-sync, such as B,C. Others get every write, too, but no write "
            "waits for them.", per_node=True, per_node_in="primary"),
    Setting("semi-sync-order", "semi_sync_order", "choice",
            "Which of them semi-sync waits for: whichever are fastest (any), the first ones in the list "
            "that still answer (first), or all that keep up (in-sync). With in-sync, the leader refuses "
            "writes if fewer than semi-sync-followers keep up.",
            choices=("any", "first", "in-sync"), per_node=True, per_node_in="primary"),
    Setting("semi-sync-timeout", "semi_sync_timeout_us", "time",
            "How long a write waits for followers under semi-sync. After that, the leader answers OK without "
            "them until one has caught up. With none, the write waits as long as it takes.",
            minimum=MILLISECOND, maximum=LIMITS.time_us_max, zero="none",
            per_node=True, per_node_in="primary"),
    Setting("cancel", "cancel", "choice",
            "What cancelling a waiting write does: only its client stops waiting (local), or the leader "
            "keeps the write and either answers OK with a warning (warning) or hangs up (disconnect).",
            choices=("local", "warning", "disconnect"), protocols=("primary",)),
    Setting("standby-writes", "standby_writes", "choice",
            "What a follower does with a write: it names the leader (redirect), says that it's read-only "
            "(error) or, if the command names it, keeps the write to itself (accept).",
            choices=("redirect", "error", "accept"), per_node=True, protocols=("primary",)),
    Setting("apply-delay", "apply_delay_us", "time",
            "How old a write must be before a follower applies it. The follower still stores it at once.",
            minimum=0, maximum=LIMITS.time_us_max, per_node=True, protocols=("primary",)),
    Setting("streaming", "streaming", "switch",
            "Followers open connections to their leader, and a waiting write blocks only its own key.",
            is_fixed=True, protocols=("primary",)),
    Setting("commit-level", "commit_level", "choice",
            "With streaming, how far a write must get before the OK: into the leader's memory, onto its disk "
            "(local), or to the followers it waits for (received, flushed, applied).",
            choices=COMMIT_LEVELS, per_node=True, protocols=("primary",)),
    Setting("lazy-flush", "lazy_flush_us", "time",
            "With commit-level memory, how long the leader may wait before it flushes a write.",
            minimum=MILLISECOND, maximum=10 * SECOND, per_node=True, protocols=("primary",)),
    Setting("sender-timeout", "sender_timeout_us", "time",
            "With streaming, how long a leader keeps the connection to a silent follower.",
            minimum=10 * MILLISECOND, maximum=3600 * SECOND, zero="none", per_node=True,
            protocols=("primary",)),
    Setting("receiver-timeout", "receiver_timeout_us", "time",
            "With streaming, how long a follower keeps the connection to a silent leader.",
            minimum=10 * MILLISECOND, maximum=3600 * SECOND, zero="none", per_node=True,
            protocols=("primary",)),
    Setting("reconnect-interval", "reconnect_interval_us", "time",
            "How long a follower that has lost its connection waits between attempts to get it back.",
            minimum=10 * MILLISECOND, maximum=3600 * SECOND, per_node=True, protocols=("primary",)),
    Setting("agents", "agents", "switch",
            "An agent beside each node does the operator's job. The node whose agent holds the leader key in "
            "a coordination store leads.", is_fixed=True, protocols=("primary",)),
    Setting("key-lifetime", "key_lifetime_us", "time", "How long the leader key lasts unless it's renewed.",
            minimum=SECOND, maximum=3600 * SECOND, protocols=("primary",)),
    Setting("agent-interval", "agent_interval_us", "time", "How often agents read or renew the leader key.",
            minimum=SECOND, maximum=3600 * SECOND, protocols=("primary",)),
    Setting("agent-timeout", "agent_timeout_us", "time",
            "How long an agent tries to reach the store before it demotes its node.",
            minimum=SECOND, maximum=3600 * SECOND, protocols=("primary",)),
    Setting("promotion-lag", "promotion_lag_bytes", "number",
            f"How many bytes a node may lag and still take the leader key. An entry counts as {WRITE_BYTES}.",
            minimum=0, maximum=2**31 - 1, protocols=("primary",)),
    Setting("auto-rewind", "auto_rewind", "switch",
            "An agent discards entries that keep its node from following.", protocols=("primary",)),
    Setting("agent-sync", "agent_sync", "switch",
            "The leader's agent picks a follower for writes to wait for. No other follower may take the key.",
            protocols=("primary",)),
    Setting("agent-sync-strict", "agent_sync_strict", "switch",
            "With agent-sync, writes hang while there's no follower to wait for.", protocols=("primary",)),
    Setting("agent-failsafe", "agent_failsafe", "switch",
            "A leader that can't reach the store goes on as long as every other agent answers it.",
            protocols=("primary",)),
    Setting("agent-watchdog", "agent_watchdog", "switch",
            "A leader's machine is stopped 5 s before its key would expire, even if it's frozen.",
            protocols=("primary",)),
    Setting("agent-pause", "agent_pause", "switch",
            "Agents demote no node, and promote only one that you name. A node restarts as what it was.",
            protocols=("primary",)),
    Setting("agent-no-failover", "agent_no_failover", "switch",
            "A follower's agent never takes the leader key, and the others don't compare their logs with it.",
            per_node=True, protocols=("primary",)),
    Setting("agent-no-sync", "agent_no_sync", "switch", "With agent-sync, a follower is never picked.",
            per_node=True, protocols=("primary",)),
    Setting("agent-priority", "agent_priority", "number",
            "Among followers with equally long logs, the one with the highest number takes the leader key. "
            "With 0, it never does.", minimum=0, maximum=2**31 - 1, per_node=True, protocols=("primary",)),
    Setting("failover", "failover", "choice",
            "How a dead leader is replaced: by an operator (manual) or by an election (automatic).",
            choices=("manual", "automatic")),
    Setting("elections", "elections", "choice",
            "When a node stands for election: once its timer runs out (automatic), or only when you use "
            "timeout (by-hand).",
            choices=("automatic", "by-hand"), protocols=("votes",)),
    Setting("logs", "logs", "logs",
            "The logs that the nodes start with, as one term for each entry. They set the number of nodes, "
            "and nobody leads at first.", is_fixed=True, protocols=("votes",)),
    Setting("terms", "terms", "terms",
            "With logs, the term that each node starts in. By default, it's the highest in any log.",
            is_fixed=True, protocols=("votes",)),
    Setting("wait-for", "wait_for", "choice",
            "Who must have a write before its client goes on: nobody, the leader, or all replicas in sync.",
            choices=tuple(FETCH_POLICIES), protocols=("fetch",)),
    Setting("min-in-sync", "min_in_sync", "number",
            "With fewer replicas in sync, counting itself, the leader refuses writes that wait for them.",
            minimum=1, maximum=LIMITS.nodes_max, protocols=("fetch",)),
    Setting("strict-minimum", "strict_minimum", "switch",
            "Nothing is committed while fewer than min-in-sync replicas are in sync (Kafka 3.7 and later).",
            is_fixed=True, protocols=("fetch",)),
    Setting("lag-timeout", "lag_timeout_us", "time", "How long a follower can be behind and stay in sync.",
            minimum=100 * MILLISECOND, maximum=600 * SECOND, protocols=("fetch",)),
    Setting("session-timeout", "session_timeout_us", "time",
            "How long the controller waits for a node's heartbeat before it fences the node.",
            minimum=100 * MILLISECOND, maximum=600 * SECOND, protocols=("fetch",)),
    Setting("fetch-wait", "fetch_wait_us", "time", "How long a fetch waits at the leader for new entries.",
            minimum=10 * MILLISECOND, maximum=30 * SECOND, protocols=("fetch",)),
    Setting("unclean-election", "unclean_election", "switch",
            "If no replica in sync is left, the controller elects one that may lack committed entries.",
            protocols=("fetch",)),
    Setting("eligible-leaders", "eligible_leaders", "switch",
            "A replica can still be elected if it fell out of sync when nothing more could be committed.",
            is_fixed=True, protocols=("fetch",)),
    Setting("preferred-leader", "preferred_leader", "switch",
            "Every five minutes, the controller gives each shard back to its first replica.",
            protocols=("fetch",)),
    Setting("quick-restart", "quick_restart", "switch",
            "A follower that restarts before its session ends stays in sync. Otherwise, it's fenced first.",
            protocols=("fetch",)),
    Setting("transaction-ids", "transaction_ids", "choice",
            "How a follower tells its leader what it has: by its place in the log (none), the IDs of all its "
            "writes (sets), or the ID of its last one (sequence). With IDs, it never undoes a write.",
            choices=("none", "sets", "sequence"), is_fixed=True, protocols=("primary",)),
    Setting("wait-point", "wait_point", "choice",
            "Whether semi-sync waits for followers before or after readers on the leader can see the write.",
            choices=("before-visible", "after-visible"), per_node=True, protocols=("primary",)),
    Setting("follower-confirms", "follower_confirms", "switch", "A follower takes part in semi-sync.",
            per_node=True, protocols=("primary",)),
    Setting("keep-unapplied", "keep_unapplied", "switch",
            "A follower that restarts keeps the entries that it had received but not applied.",
            per_node=True, protocols=("primary",)),
    Setting("recover-as", "recover_as", "choice",
            "How a leader restarts: as it was (before), or as a follower that rolls back the writes that "
            "readers couldn't see yet (follower).",
            choices=("before", "follower"), per_node=True, protocols=("primary",)),
    Setting("strict-order", "strict_order", "switch",
            "A follower with a write of its own stops applying its leader's, even if they don't conflict.",
            per_node=True, protocols=("primary",)),
    Setting("min-followers", "min_followers", "number",
            "The leader refuses writes unless this many followers have reported within follower-lag.",
            minimum=0, maximum=2**31 - 1, per_node=True, protocols=("backlog",)),
    Setting("follower-lag", "follower_lag_us", "time",
            "How long a silent follower still counts towards min-followers. With none, nothing is refused.",
            minimum=SECOND, maximum=LIMITS.time_us_max, zero="none", per_node=True, protocols=("backlog",)),
    Setting("backlog-size", "backlog_bytes", "number",
            "How many bytes of its newest writes a node keeps for followers that reconnect, at 1 kB each. "
            "A follower that needs older ones gets a copy of everything.",
            minimum=1, maximum=2**63 - 1, per_node=True, protocols=("backlog",)),
    Setting("link-timeout", "link_timeout_us", "time", "How long either end keeps a silent connection.",
            minimum=SECOND, maximum=LIMITS.time_us_max, per_node=True, protocols=("backlog",)),
    Setting("ping-interval", "ping_interval_us", "time", "How often the leader pings its followers.",
            minimum=SECOND, maximum=LIMITS.time_us_max, per_node=True, protocols=("backlog",)),
    Setting("copy-delay", "copy_delay_us", "time", "How long a node waits before it sends a full copy.",
            minimum=0, maximum=LIMITS.time_us_max, per_node=True, protocols=("backlog",)),
    Setting("stale-reads", "stale_reads", "switch", "A follower answers reads while its link is down.",
            per_node=True, protocols=("backlog",)),
    Setting("append-file", "append_file", "switch",
            "A node appends every write to a file. Otherwise, a crash takes it back to its last snapshot.",
            per_node=True, protocols=("backlog",)),
    Setting("append-flush", "append_flush", "choice", "With append-file, when the file is flushed to disk.",
            choices=("always", "every-second", "never"), per_node=True, protocols=("backlog",)),
    Setting("snapshots", "snapshots", "choice",
            "How often a node saves its data after a change. With hourly and quarter-hourly, it saves "
            "sooner after many changes.",
            choices=("none", "hourly", "quarter-hourly", "every-minute", "every-second"),
            per_node=True, protocols=("backlog",)),
    Setting("watchers", "watchers", "switch", "Three Sentinels, S1 to S3, replace a leader that's down.",
            is_fixed=True, protocols=("backlog",)),
    Setting("watcher-quorum", "watcher_quorum", "number",
            "How many Sentinels must agree that the leader is down.",
            minimum=1, maximum=2**31 - 1, protocols=("backlog",)),
    Setting("down-after", "down_after_us", "time", "The silence after which a Sentinel calls a node down.",
            minimum=100 * MILLISECOND, maximum=LIMITS.time_us_max, protocols=("backlog",)),
    Setting("failover-limit", "failover_limit_us", "time",
            "How long a Sentinel's failover may take. It waits twice as long before it tries again.",
            minimum=100 * MILLISECOND, maximum=LIMITS.time_us_max, protocols=("backlog",)),
    Setting("promotion-rank", "promotion_rank", "number",
            "Sentinels promote the follower with the lowest number, however stale. With 0, they never do.",
            minimum=0, maximum=2**31 - 1, per_node=True, protocols=("backlog",)),
    Setting("log-format", "log_format", "choice",
            "How the log records a write: as its result (rows), or as a request that every node runs again "
            "(statements). With mixed, only unsafe functions are logged as rows. Try it with compute.",
            choices=LOG_FORMATS),
    Setting("program", "program", "choice",
            "One of our programs for every node to run, instead of following one leader: all nodes lead "
            "(last-write-wins), or none does (quorums).",
            choices=("none", "last-write-wins", "quorums"), is_fixed=True, protocols=("primary",)),
    Setting("write-quorum", "write_quorum", "number",
            "With the program quorums, how many replicas a write waits for (W).",
            minimum=1, maximum=LIMITS.nodes_max, is_fixed=True, protocols=("primary",)),
    Setting("read-quorum", "read_quorum", "number",
            "With the program quorums, how many replicas a read waits for (R).",
            minimum=1, maximum=LIMITS.nodes_max, is_fixed=True, protocols=("primary",)),
    Setting("reads", "reads", "choice",
            "The node that reads go to when the command doesn't name one.",
            choices=(*READ_ROUTES, *NODE_LETTERS)),
    Setting("healthy-reads", "healthy_reads", "switch",
            "Balanced reads skip a node that's down or out of the client's reach. A new or restarted node "
            "gets reads once it has applied the log."),
    Setting("fair-queue", "fair_queue", "switch",
            "A full queue refuses requests of its busiest client, and equal shares of the writes and the "
            "reads. Otherwise, it refuses the newest request."),
    Setting("backup-lag", "backup_lag", "number",
            "With a capacity, a new follower starts as if from a backup that lacks this many entries. Only "
            "those take time to apply. With none, all do.",
            minimum=1, maximum=LIMITS.log_entries_kept_max, zero="none"),
    Setting("leader-reads", "leader_reads", "choice",
            "How a leader makes sure that it still leads before it answers a read: not at all (plain), with "
            "a round of heartbeats (read-index), or by relying on a recent round (lease). Once it has "
            "stepped down, it answers a read that names it like any follower, without proof. With "
            "read-index-everywhere, followers get that proof from the leader, too.",
            choices=("plain", "read-index", "lease", "read-index-everywhere")),
    Setting("session", "session", "choice",
            "The guarantee for each client's reads: none, that it sees its own writes (read-your-writes), "
            "that it never goes back in time (monotonic-reads), both, or a maximum age "
            "(bounded-staleness).",
            choices=("none", "read-your-writes", "monotonic-reads", "both", "bounded-staleness")),
    Setting("staleness-bound", "staleness_bound_us", "time",
            "How old the answer to a read may be in a bounded-staleness session. The promise with this name "
            "uses it too.",
            minimum=0, maximum=600 * SECOND),
    Setting("heartbeat", "heartbeat_us", "time", "How often an idle leader sends a heartbeat.",
            minimum=MILLISECOND, maximum=60 * SECOND),
    Setting("election-timeout-min", "election_timeout_min_us", "time",
            "The shortest silence after which a follower starts an election.",
            minimum=MILLISECOND, maximum=600 * SECOND, per_node=True),
    Setting("election-timeout-max", "election_timeout_max_us", "time",
            "The longest silence after which a follower starts an election.",
            minimum=MILLISECOND, maximum=600 * SECOND, per_node=True),
    Setting("staggered-timeouts", "staggered_timeouts", "switch",
            "When their leader falls silent, the followers time out in turn, starting with the next letter, "
            "so that votes rarely split. The page then shows a pre-vote as the start of its election. Real "
            "systems choose each timeout at random.",
            protocols=("votes",)),
    Setting("latency", "latency_us", "time", "Time a message takes from one node to another.",
            minimum=0, maximum=60 * SECOND),
    Setting("client-latency", "client_latency_us", "time", "Time a message takes from or to a client.",
            minimum=0, maximum=60 * SECOND),
    Setting("jitter", "jitter_percent", "number",
            "How much the latency of each message varies, up or down, in percent.",
            minimum=0, maximum=90),
    Setting("delivery", "delivery", "choice",
            "How messages arrive: by themselves (automatic), or only when you deliver them (by-hand). By "
            "hand, time stands still once the nodes have done their work, unless you step or wait.",
            choices=("automatic", "by-hand")),
    Setting("flush", "flush_us", "time", "How long a flush to disk takes.",
            minimum=0, maximum=60 * SECOND, per_node=True),
    Setting("apply", "apply_us", "time", "How long it takes to apply an entry, which makes it readable.",
            minimum=0, maximum=60 * SECOND, per_node=True),
    Setting("send-delay", "send_delay_us", "time",
            "How long a leader keeps a write before it sends it to its followers. A copy that hasn't left "
            "dies with the leader. Heartbeats and votes don't wait.",
            minimum=0, maximum=60 * SECOND),
    Setting("batch", "batch", "number", "The most entries in one message.",
            minimum=1, maximum=256),
    Setting("window", "window", "number",
            "The most entries the leader sends one follower before it waits for an answer.",
            minimum=1, maximum=10_000),
    Setting("keep-log", "keep_log", "number",
            "How many of its newest entries a log keeps. A snapshot replaces older ones, and a follower that "
            "needs them gets the snapshot. With streaming, it stays behind until you rebuild it.",
            minimum=0, maximum=LIMITS.log_entries_kept_max),
    Setting("slot-limit", "slot_limit", "number",
            "With streaming, the most entries that a slot may keep. A slot that needs more is lost.",
            minimum=1, maximum=LIMITS.log_entries_max, zero="none", per_node=True, protocols=("primary",)),
    Setting("disk-size", "disk_size", "number",
            "With streaming, how many entries fit on a disk, at 1 MB each. A leader stops when it's full.",
            minimum=1, maximum=LIMITS.log_entries_max, zero="none", per_node=True, protocols=("primary",)),
    Setting("search-index", "search_index", "choice",
            "With streaming, adds a search index: a copy that can't lead. Clients write to it after each OK "
            "(dual-writes), or it reads the leader's log through a slot (log).",
            choices=("off", "dual-writes", "log"), is_fixed=True, protocols=("primary",)),
    Setting("capacity", "capacity", "rate",
            "How many reads and writes a node can handle per second. A write counts on every node. Other "
            "messages take no time, but wait in the same queue.",
            minimum=1, maximum=100_000, zero="none", per_node=True),
    Setting("service", "service", "choice",
            "How much the time varies that a node of limited capacity needs for a read or write: not at all "
            "(constant), or a lot, with many short times and a few long ones (exponential).",
            choices=("constant", "exponential")),
    Setting("queue", "queue", "number",
            "How many requests may wait at a busy node. It refuses further ones.",
            minimum=1, maximum=LIMITS.requests_queued_max, zero="none"),
    Setting("operation-timeout", "operation_timeout_us", "time",
            "How long a client waits for an answer before it gives up.",
            minimum=MILLISECOND, maximum=600 * SECOND),
    Setting("retries", "retries", "number",
            "How often a client retries an unanswered write, waiting for the full timeout each time. Reads "
            "are always retried at least twice, because they change nothing.",
            minimum=0, maximum=10),
    Setting("pinned-reads", "pinned_reads", "switch",
            "An unanswered read that names its node, as in read x from B, is retried on that node, as with "
            "real servers. When this is off, it's retried on the leader."),
    Setting("discovery", "discovery", "choice",
            "How clients find a new leader: they ask the nodes (redirects), look up a name and cache the "
            "answer (names), or use a proxy that checks the nodes once per heartbeat (proxy). With "
            "connections, they ask the nodes, but skip those that have crashed. Without leader-wait, they "
            "still follow a redirect to one.",
            choices=("redirects", "names", "proxy", "connections")),
    Setting("leader-wait", "leader_wait_us", "time",
            "How long a client keeps looking for a leader while the nodes turn it away. Until then, each "
            "refusal restarts its timeout, and with discovery at connections, it ignores a redirect to a "
            "crashed node. Background load doesn't wait.",
            minimum=0, maximum=600 * SECOND),
    Setting("name-cache", "name_cache_us", "time",
            "How long a client keeps the answer when it looks up the leader's name, like a TTL in DNS.",
            minimum=0, maximum=600 * SECOND),
    Setting("clock", "clock_percent", "number",
            "Speed of a node's clock, in percent of true time. It affects all of the node's timers and "
            "leases, including those that are running.",
            minimum=25, maximum=400, per_node=True),
    Setting("fencing", "fencing", "switch",
            "A higher term deposes the leader, and entries from an older leader are refused.",
            defends="an old leader can't overwrite what a newer one has committed"),
    Setting("vote-check", "vote_check", "switch",
            "Voters refuse a candidate whose log is behind their own.",
            defends="a new leader has every committed entry"),
    Setting("majority", "majority", "switch",
            "A candidate needs votes from more than half of all nodes.",
            defends="a term has at most one leader"),
    Setting("truncate-on-rejoin", "truncate_on_rejoin", "switch",
            "A follower discards entries that conflict with its leader's log.",
            defends="two logs that share an entry are identical up to it"),
    Setting("commit-only-own-term", "commit_only_own_term", "switch",
            "A leader counts replicas only for entries of its own term (Raft §5.4.2, figure 8).",
            defends="a committed entry is never replaced"),
    Setting("lease-step-down", "lease_step_down", "switch",
            "A leader whose lease has expired stops answering and steps down.",
            defends="lease reads are never stale"),
    Setting("idempotent-retries", "idempotent_retries", "switch",
            "A leader recognises an operation that's already in its log and doesn't append it again.",
            defends="a retried operation takes effect only once"),
    Setting("leader-epochs", "leader_epochs", "switch",
            "A follower asks its leader where their logs differ. Before Kafka 0.11 (KIP-101), it truncated "
            "to its own high watermark whenever it restarted or got a new leader.",
            defends="a follower never discards a committed entry that its leader has", protocols=("fetch",)),
    Setting("catch-up-first", "catch_up_first", "switch",
            "A new node counts towards majorities only once it has caught up (Raft thesis §4.2.1).",
            defends="a new node that never answers doesn't block writes", protocols=("votes",)),
    Setting("pre-vote", "pre_vote", "switch",
            "A node asks whether it could win before it starts an election and raises the term "
            "(Raft thesis §9.6). Basic Raft doesn't do this.",
            defends="a returning node doesn't depose a working leader"),
    Setting("quorum-check", "quorum_check", "switch",
            "With automatic failover, a leader steps down when no majority has answered it for the longest "
            "election timeout (Raft thesis §6.2). Turn it off to see basic Raft, where it keeps leading."),
    Setting("sticky-leader", "sticky_leader", "switch",
            "A node that still hears from its leader ignores candidates (Raft thesis §4.2.3).",
            protocols=("votes",)),
    Setting("startup-wait", "startup_wait", "switch",
            "A node that starts answers no reads until it has caught up with a leader that has a majority.",
            is_fixed=True, protocols=("votes",)),
    Setting("blocking-flush", "blocking_flush", "switch",
            "A node whose flush takes longer than a heartbeat sends other nodes nothing until it ends. A "
            "leader sends that flush's entries first. It's then replaced, and doesn't notice until the flush "
            "ends.", protocols=("votes",)),
    Setting("health-check", "health_check", "switch",
            "A leader refuses to add a node unless it can reach every voter.", protocols=("votes",)),
    Setting("replace-member", "replace_member", "switch",
            "A rebuilt node is removed and added again, so majorities don't count it meanwhile.",
            protocols=("votes",)),
    Setting("empty-entry", "empty_entry", "choice",
            "When a new leader appends an empty entry: at the start of every term (always), or only if it "
            "has entries of earlier terms to commit or members to change (when-needed).",
            choices=("always", "when-needed"), is_fixed=True, protocols=("votes",)),
    Setting("outstanding", "outstanding", "number",
            "The most unfinished background operations a client has at once. With none, it never waits for "
            "answers before it asks again.",
            minimum=1, maximum=LIMITS.operations_pending_max, zero="none"),
    Setting("arrivals", "arrivals", "choice",
            "How regular background operations are: about equally far apart (even), at random (poisson), or "
            "exactly equally far apart (regular).",
            choices=("even", "poisson", "regular")),
    Setting("keys", "keys", "number", "How many different keys background operations use.",
            minimum=1, maximum=100_000),
    Setting("key-order", "key_order", "choice",
            "How background operations choose among the keys: by chance (random), one after the other "
            "(in-turn), or so that the shards take turns (by-shard). Skewed traffic always chooses by "
            "chance.",
            choices=("random", "in-turn", "by-shard")),
)  # fmt: skip


def check_table(rows: Iterable[Setting]) -> None:
    """Raise `TypeError` unless each row has its field in `Settings`, and each field has its row."""
    named = {row.attribute: row.name for row in rows}
    stored = [each.name for each in fields(Settings)]
    for attribute, name in named.items():
        if attribute not in stored:
            raise TypeError(
                f"The setting {name} has no field. Add {attribute} with its default at the end of Settings."
            )
    for attribute in stored:
        if attribute not in named:
            raise TypeError(f"Settings.{attribute} has no row. Add a Setting for it to _TABLE.")


check_table(_TABLE)
SETTINGS: dict[str, Setting] = {row.name: row for row in _TABLE}
"""Every setting by its public name, in the order that help shows them."""


SAFETY_SWITCHES = tuple(row.name for row in _TABLE if row.defends and getattr(Settings(), row.attribute))
"""Switches that are on by default: a run with one of them off is labelled *modified*."""


def has_effect(name: str, protocol: str) -> bool:
    """Return whether a run with this protocol has a use for a setting."""
    family = PROTOCOLS.get(protocol)
    return SETTINGS[name].applies_to(protocol) and not (family and name in family.unused_settings)


def safety_switches(protocol: str) -> tuple[str, ...]:
    """Return the safety switches that a run with this protocol can turn off."""
    return tuple(name for name in SAFETY_SWITCHES if has_effect(name, protocol))


def check_value(name: str, value: str | int | bool) -> None:
    """Refuse an unknown setting or an invalid value, and say which values are valid."""
    row = SETTINGS.get(name)
    if row is None:
        raise CommandRefused(f"There is no setting called {name}. Settings: {', '.join(SETTINGS)}.")
    if row.kind == "switch":
        if not isinstance(value, bool):
            raise CommandRefused(f"{name} must be on or off.")
    elif row.kind == "choice":
        if value not in row.choices:
            raise CommandRefused(f"{name} must be one of {', '.join(row.choices)}, not {value}.")
    elif row.kind == "nodes":
        names = str(value).split(",")
        if value != "all" and (len(set(names)) < len(names) or not set(names) <= set(NODE_LETTERS)):
            raise CommandRefused(f"{name} must be all, or the letters of some nodes, such as B,C.")
    elif row.kind in ("logs", "terms"):
        if not isinstance(value, str):
            raise CommandRefused(f"{name} must be text, such as {EXAMPLES[row.kind][1]}.")
        check_logs(logs_of(value)) if row.kind == "logs" else stated_terms(value)
    elif row.kind == "keys":
        _check_splits(str(value).split(","))
    elif isinstance(value, bool) or not isinstance(value, int):
        raise CommandRefused(f"{name} must be a {row.kind}.")
    elif not row.allows(value):
        unit = " µs" if row.kind == "time" else ""
        raise CommandRefused(
            f"{name} must be from {row.minimum:,}{unit} to {row.maximum:,}{unit}, not {value:,}{unit}."
        )


def _check_splits(keys: list[str]) -> None:
    if not all(
        re.fullmatch(r"[^\W\d_][\w.-]*", key) and key == key.lower() and len(key) <= LIMITS.key_characters_max
        for key in keys
    ):
        raise CommandRefused("splits must be even, or some keys with commas between them, such as g,p.")
    if len(keys) >= LIMITS.shards_max:
        raise CommandRefused(f"That makes {len(keys) + 1} shards. The limit is {LIMITS.shards_max}.")
    if list(map(alphabetical, keys)) != sorted(set(map(alphabetical, keys))):
        raise CommandRefused("These ranges would overlap. Name each split once, in alphabetical order.")
