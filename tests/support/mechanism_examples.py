"""A run for each known mechanism: a script, or a moment of a shipped lesson."""

import json
from typing import NamedTuple

from server.runs.playground.play import PlaygroundRun
from server.runs.run.scenario_reader import read_scenario


def scripted(system: str, script: str, settings: dict) -> PlaygroundRun:
    """Return a run at the end of a script, whose lines are separated by `; `."""
    document = {"system": system, "seed": 1, "settings": settings, "script": script.split("; ")}
    run = PlaygroundRun(read_scenario(json.dumps(document), "example"))
    while not run.script.is_done:
        run.step()
    return run


class Example(NamedTuple):
    mechanism: str
    system: str
    script: str
    says: str
    """A pattern that the answer to *Why?* has."""
    settings: dict = {}  # noqa: RUF012


class Moment(NamedTuple):
    page: str
    act: str
    mechanism: str
    about: str = ""
    """A condition, or `election` for the last takeover. By default, it's the summary."""


PATRONI, SEMI_SYNC = {"patroni": "on"}, {"rpl_semi_sync_source_enabled": "ON"}
UNCLEAN = {"unclean.leader.election.enable": "true", "replica.lag.time.max.ms": 8000}
PEERS = {"protocol": "primary", "failover": "manual"}
LAST_WRITE_WINS = {**PEERS, "program": "last-write-wins"}
OK = "wait until last_write.ok"
SYNCHRONOUS = {"synchronous_standby_names": "FIRST 1 (b)"}

EXAMPLES = [
    Example("slow-write", "mysql", "wait 1s; set flush 90ms on A; write x 1; wait 1s", "waited for A's disk"),
    Example("rebalancing", "kafka", "kill B; wait 15s; rebalance; wait 1s", "B leads none", {"shards": 3}),
    Example(
        "unfenced-write",
        "textbook",
        f"write x old; {OK}; wait 2300ms; write x apple to A; wait until log(A).last == 2; pause A; "
        f"wait until leaders == 2 within 60s; write x banana by 2 to leader; {OK}; wait 2s; "
        "resume A; wait 3s",
        "With fencing off, . didn't check A's term",
        {"fencing": "off", "leader-reads": "lease", "operation-timeout": "30s"},
    ),
    Example(
        "deleted-relay-log",
        "mysql",
        "wait 1s; set source_delay 60; write x 2; wait 3s; kill A; reset replica B; promote B; wait 3s; "
        "read x; wait 3s",
        "B had received x=2 into its relay log, but hadn't applied it yet. The reset deleted",
    ),
    Example(
        "follower-left-behind",
        "postgresql",
        "kill A; promote B; write x 1; wait 10min; read x from C; wait 1s",
        "C still followed A.*isn't lag.*rejoin",
    ),
    Example(
        "semi-sync-fallback",
        "mysql",
        "wait 1s; partition A; write x 1; wait 15s; kill A; promote B; wait 1s",
        "10 s timeout.*fell back.*B took over without it",
        SEMI_SYNC,
    ),
    Example(
        "empty-master",
        "redis",
        "wait 2s; write x 1; wait 1s; kill A; wait 1s; restart A; wait 15s",
        "B and C had x=1.*before the Sentinels.*full resync",
    ),
    Example(
        "old-leader-returns",
        "textbook",
        "kill A; wait 10s; restart A; wait 5s",
        "elected while A was away.*newer term",
    ),
    Example("failure-timeout", "kafka", "wait 2s; partition A; wait 3s", "cut off from the controller.*9 s"),
    Example(
        "client-cut-off",
        "textbook",
        "partition C client 1 | A B; write x 1; wait 2s",
        "Client 1 can't reach A.*A itself is healthy",
    ),
    Example(
        "asynchronous-replication", "textbook", "write x 1; wait 3s", "^A logged x=1 and sent it to B and C"
    ),
    Example(
        "setting", "mysql", "wait 1s; set rpl_semi_sync_source_enabled ON; wait 1s", "B or C, for up to 10 s"
    ),
    Example("setting", "kafka", "set acks 1; wait 1s; set acks 1; wait 1s", "already had that value"),
    Example(
        "released-wait",
        "textbook",
        "set replication sync; kill C; write x 1; wait 3s; set replication async; wait 1s",
        "held back the OK for 3 s, because C was dead.*ended that wait",
    ),
    Example(
        "wait-timeout",
        "redis",
        "wait 2s; set numreplicas 1; partition A; write x 1; wait 3s",
        "at once.*WAIT timed out after 1 s and returned 0",
    ),
    Example(
        "split-brain",
        "postgresql",
        "wait 1s; promote B; kill B; write x 1; wait 2s",
        "^(?!.*lost).*A and C still have x=1, so it's only at risk",
    ),
    Example(
        "failover-called-off",
        "postgresql",
        "wait 2s; partition B; wait 2s; promote B; wait 60s",
        "58 s ago, and nothing is waiting",
        PATRONI,
    ),
    Example(
        "leader-key",
        "postgresql",
        "wait 2s; kill A; wait 2s; promote B; wait 45s",
        "^You killed A and promoted B.*expired.*you had asked for B",
        PATRONI,
    ),
    Example(
        "disruptive-node", "textbook", "partition C; wait 20s; heal; wait 10s", "raised its term.*healthy A"
    ),
    Example(
        "disruptive-node",
        "raft",
        "write k 1; wait 1s; partition B; write k 2; wait 7s; heal; wait 6s",
        "its higher term, 5",
        {"pre-vote": "false"},
    ),
    Example("read-index", "raft", "write x 1; wait 1s; read x from C; wait 1s", "C first asked the leader"),
    Example(
        "diverged-log",
        "postgresql",
        "wait 2s; pause A; wait until leader == B; wait 2s; write k 2 "
        "by 2 to B; wait 12s; pause B; wait 45s; "
        "resume A; wait 40s; resume B; wait 40s",
        "rewind B, which erases k=2 despite the OK",
        {**PATRONI, "nodes": 2},
    ),
    Example(
        "planned-move",
        "kafka",
        f"wait 1s; latency A -> B 4s; latency A -> C 4s; write k 2; {OK}; "
        "switchover C; wait until leader == C; "
        "heal; wait 20s",
        "switched over to C.*acks=1.*said OK to k=2",
        {"acks": "1"},
    ),
    Example(
        "unclean-election",
        "kafka",
        f"wait 1s; cut A B; cut A C; write k 2; {OK}; kill A; wait 20s",
        "left the ISR.*unclean.leader.election.enable",
        UNCLEAN,
    ),
    Example(
        "isr-wait",
        "kafka",
        "partition A B C | controller; wait 20s; kill B; wait 60s; write k 2; wait 35s",
        "ISR, and B was still in A's copy of it.*through the controller",
        {"min.insync.replicas": 2},
    ),
    Example(
        "lag-limit",
        "postgresql",
        "shutdown B; wait 3s; load writes 2/s for 4s; wait 25s; kill A; restart B; wait 80s",
        r"200 bytes \(maximum_lag_on_failover\)",
        {**PATRONI, "nodes": 2, "maximum_lag_on_failover": 200},
    ),
    Example(
        "errant-write",
        "mysql",
        "wait 1s; write stray 5 to C; wait 1s; switchover C; wait 10s",
        "errant.*A and B now have stray=5",
    ),
    Example("errant-write", "mysql", "write x 1 to B; wait 1s", "wasn't read-only.*A never got it"),
    Example(
        "apply-error",
        "mariadb",
        "wait 1s; write x 1 to B; wait 1s; write x 2; wait 1s",
        "B had accepted x=1 by itself",
        {"gtid_strict_mode": "ON"},
    ),
    Example("message-loss", "textbook", "loss A B 30%; wait 1s", "only delays a write"),
    Example(
        "cancelled-wait",
        "postgresql",
        "kill B; write x 1; wait 1s; cancel operation 1; wait 1s",
        "undoes nothing",
        SYNCHRONOUS,
    ),
    Example(
        "row-lock",
        "postgresql",
        "kill B; write x 1; wait 1s; write x 2 by 2; wait 1s",
        "locked x",
        SYNCHRONOUS,
    ),
    Example(
        "no-synchronous-standby",
        "postgresql",
        "wait 11s; kill B,C; wait 40s; write x 1; wait 1s",
        "synchronous_mode_strict",
        {**PATRONI, "synchronous_mode": "true"},
    ),
    Example(
        "synchronous-standby",
        "postgresql",
        "set synchronous_mode true; wait 15s",
        "Every commit now waits",
        PATRONI,
    ),
    Example(
        "wildcard-standby",
        "postgresql",
        "wait 2s; kill B,C; write x 1; wait 2s",
        "any consumer",
        {"search-index": "log", "synchronous_standby_names": "ANY 1 (*)"},
    ),
    Example(
        "multi-leader",
        "textbook",
        "write x 1; wait 3s",
        "Every node is a leader",
        LAST_WRITE_WINS,
    ),
    Example("promotion-undone", "redis", "wait 2s; kill A; wait 5s; promote B; wait 15s", "undid it"),
    Example("leader-restart", "postgresql", "kill A; wait 9s; restart A; wait 1s", "down for 9 s"),
    Example("short-outage", "textbook", "pause A; wait 1s; resume A; wait 9s", "away for 1 s.*3 s to 6 s"),
    Example("single-leader", "textbook", "wait 1s", "B and C copy its log"),
    Example("controller-failover", "kafka", "kill A; wait 15s", "no heartbeat from A for 9 s"),
    Example(
        "no-clean-replica",
        "kafka",
        "kill B,C; wait 15s; write x 1; wait 1s; kill A; restart B; wait 15s",
        "Only A is known.*rather than elect B",
    ),
    Example("fire-and-forget", "kafka", "write x 1; wait 1s", "asked for no answer", {"acks": "0"}),
    Example("request-to-silent-node", "textbook", "pause A; write x 1; wait 1s", "which was frozen"),
    Example(
        "unknown-outcome",
        "textbook",
        "cut A -> client 1; write x 1; wait 9s",
        "reply from A was lost.*so it has happened",
    ),
    Example(
        "min-replicas",
        "redis",
        "kill B,C; wait 15s; write x 1; wait 1s",
        "B and C were dead",
        {"min-replicas-to-write": 1},
    ),
    Example("write-to-follower", "postgresql", "write x 1 to B; wait 1s", "standby.*A is the primary"),
    Example(
        "read-without-leader", "raft", "wait 1s; cut A B; cut A C; read x from A; wait 500ms", "linearizable"
    ),
    Example("round-trip", "textbook", "write x 1; wait 100ms", "hasn't reached A yet.*300 ms"),
    Example(
        "lost-election",
        "raft",
        "wait 1s; timeout B; wait 1s",
        "B would need 2 votes.*A and C refused, because A was still leading",
    ),
    Example(
        "clean-shutdown", "postgresql", "pause B; write x 1; wait 1s; shutdown A; wait 1s", "B is frozen"
    ),
    Example(
        "blocked-applier",
        "mysql",
        "wait 1s; set rpl_semi_sync_source_enabled ON on C; write k 2; wait 2s",
        "C receives writes, but applies none for up to 10 s",
        SEMI_SYNC,
    ),
    Example(
        "split-brain",
        "raft",
        "wait 2s; set flush 25s on A; write k 2; wait 8s; cut B C; heal",
        "stuck waiting for its disk",
    ),
    Example("watcher-down", "redis", "kill S1; wait 1s", "2 Sentinels of the 3"),
    Example("membership-change", "raft", "remove C; wait 5s", "now takes 2 votes"),
    Example(
        "leaderless-quorum", "textbook", "partition C", "C only reaches 1", {**PEERS, "program": "quorums"}
    ),
    Example("multi-leader", "textbook", "kill B", "drift apart while B is dead", LAST_WRITE_WINS),
    Example(
        "lost-election", "raft", "partition B; wait 9s; timeout C; wait 1s", "^(?!.*either).*timed out C"
    ),
    Example("partition", "postgresql", "wait 1s; cut client 1 A", "renews the leader key", PATRONI),
    Example("nothing-to-heal", "mysql", "kill B; heal", "No link was cut.*B is dead"),
    Example("log-fills-disk", "postgresql", "load writes 4/s; wait 6s", "wal_keep_size", {"disk-size": 12}),
    Example(
        "waiting-promotion",
        "mysql",
        "set apply 4s on B; write a 1; wait 1s; kill A; promote B; wait 1s",
        "a=1 got an OK, but B only has it in its relay log",
    ),
    Example(
        "failover-wait", "raft", "load writes 9/s; wait 2s; kill A; wait 9s", "to notice that A was gone"
    ),
    Example("leader-discovery", "textbook", "write x 1 to B; wait 3s", "B turned x=1 away"),
    Example("other-state", "textbook", "fence C; write x 1; wait 3s", "C is fenced"),
    Example("catch-up", "mariadb", "kill C; wait 1s; switchover B; wait 3s; restart C; wait 2s", "B became"),
    Example("follower-down", "kafka", "wait 1s; kill B", "^(?!.*says OK).*no answer", {"acks": "0"}),
    Example("quorum-commit", "raft", "write x 1; wait 1s", "once (2 of .*|. and .) had", {"nodes": 5}),
    Example("setting", "redis", "set min-replicas-to-write 1; set min-replicas-to-write 1", "still refuses"),
    Example("controller-failover", "kafka", "wipe A; partition A client 1; wait 15s", "^You wiped A[.]"),
    Example("read-only-leader", "mysql", "set read_only ON on A; write x 1; wait 1s", "A was the source"),
    Example(
        "local-read",
        "kafka",
        f"write x 1; {OK}; pause B; write x 2; wait 1s; read x by 2; wait 1s",
        "x=2, was in A's log",
    ),
    Example("local-read", "raft", "set consistency s; read x from C; wait 1s", "setting consistency"),
    Example("lag", "kafka", "wait 1s; pause B; latency A C 1s", "would wait for B"),
    Example("lag", "postgresql", "wait 1s; promote B; latency A C 1s", "C is pointed at A"),
    Example("idle-link", "postgresql", "wait 1s; kill A,B; latency B C 1s", "while B is dead"),
    Example("partition", "mysql", "wait 1s; cut client 1 C", "client 1's requests to C"),
    Example("partition", "postgresql", "partition A; wait 1s; partition C client 1; wait 1s", "^You split C"),
    Example(
        "asynchronous-replication",
        "mariadb",
        "wait 1s; cut B C; switchover B; wait 9s; write x 1 to B; wait 9s",
        "by way of A",
    ),
    Example(
        "manual-failover", "mysql", "wait 1s; promote C; rejoin A; rejoin B; wait 1s", "operator told it"
    ),
    Example("manual-failover", "postgresql", "wait 1s; promote B; wait 1s; kill B", "Nothing told A"),
    Example(
        "manual-failover",
        "postgresql",
        "wait 1s; cut A B; switchover B; wait 1s",
        "didn't get the order",
    ),
    Example(
        "catch-up",
        "mysql",
        "wait 1s; kill A; promote B; write x 1; wait 1s; rejoin C; wait 1s",
        "that's now B.*only had to copy those",
    ),
    Example(
        "setting", "postgresql", 'kill A; set synchronous_standby_names "FIRST 1 (b)"', "confirmation from B"
    ),
]

MOMENTS = [Moment(*row.split(maxsplit=3)) for row in """
whole-pattern run:after unsent-copy
one-writer do:alone last-copy-erased
the-log run:resume catch-up
what-ok-promises run:night blocked-write
lag run:lookup lag
lost-after-ok run:crash failover-loss
my-own-write run:mine lag
dead-or-quiet run:night frozen-leader
dead-or-quiet run:half partial-partition
failover run:dark manual-failover
failover run:to-c stale-promotion
outage run:crash election
who-wins run:eager election-restriction
elections run:outage no-majority
elections run:again split-vote
split-brain run:sale split-brain
make-sure-its-dead run:cut leader-key
old-leader-returns do:task switchover
partitions run:dig split-brain
safe-retries run:tunnel duplicate-write
safe-retries run:crash idempotent-retry
real-systems run:night semi-sync-fallback
real-systems run:refuses min-in-sync
real-systems run:consume high-watermark
new-replica run:add new-replica
new-replica run:slow log-recycled
new-replica run:fill slot-fills-disk leader == none
new-replica run:oops apply-lag
scaling-reads run:checkout overload
sharding run:modulo resharding
fresh-reads run:plain deposed-leader-read
whole-region run:dark no-majority
one-many-none run:likes last-write-wins
one-many-none run:overlap leaderless-quorum
what-travels run:buy nondeterministic-statement
search-index run:race dual-writes
github-2018 run:back split-brain
gitlab-2017 run:load log-recycled
gitlab-2017 item:erase last-copy-erased lost > 0
cloudflare-2020 run:again partial-partition election
kafka-2013 run:shrink shrunken-isr
kafka-2013 run:back unclean-election
kafka-truncation run:back watermark-truncation
stale-standby run:down total-outage
stale-standby item:start stale-promotion
stale-standby item:mode no-candidate
empty-master run:down sentinel-failover
empty-master item:start empty-master
explain-leader-follower run:five leader-discovery
keep-consistent run:at-once apply-lag
handle-failover run:crash failover-loss
pros-and-cons item:complexity follower-left-behind
real-system item:binary-log manual-failover
write-heavy item:queue overload
sync-or-async run:wait-for-all synchronous-replication
diagnose-lag run:apply lag
give-read-your-writes item:token session-guarantee
comment-vanishes item:cause lag
comment-vanishes item:leader local-read
survive-two item:formula follower-down
survive-two item:in-memory unflushed-write
ten-times item:ceiling overload
pick-a-timeout run:short election
retry-a-write item:twice duplicate-write
estimate-loss item:silent unsent-copy
prevent-split-brain item:what split-brain
extra-entries run:return old-leader-returns
leader-reads item:not deposed-leader-read
leader-reads item:index read-index
explain-cap run:open split-brain
synchronous-commit item:hang blocked-write
semi-sync-loss item:loss semi-sync-fallback
acks-all item:one shrunken-isr
acks-all item:unclean unclean-election
how-many-leaders run:likes last-write-wins
add-a-replica run:chase new-replica
shard-key run:modulo resharding
statement-or-row run:three nondeterministic-statement
index-in-step run:race dual-writes
redis-loses-writes run:alone wait-timeout
redis-loses-writes run:priority promotion-priority
answer-before-question run:majority lag
count-nines run:both synchronous-replication
explain-raft item:votes election
lease-not-enough item:lands unfenced-write
lease-not-enough item:network unfenced-write
pg-stat-replication run:disk synchronous-replication
region-fails run:order quorum-commit
replica-or-backup item:rights apply-lag
size-a-cluster run:four overload
upgrade-without-downtime run:both catch-up
walk-through-failover run:patient election election
find-the-leader item:dns failover-wait
writes-in-flight item:survives duplicate-write
what-to-monitor item:loss failover-loss
kafka-replication run:other shrunken-isr
""".strip().splitlines()]  # fmt: skip
