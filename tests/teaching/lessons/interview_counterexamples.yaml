# Runs that refute a tempting sentence. Each names the words with which an interview question avoids it.

keep-consistent/one-log:
  refutes: The same log in the same order makes every copy the same.
  condition: deterministic
  set: {log_format: "statements"}
  do: >-
    compute id uuid(); wait 3s
  shows: "log(A) == log(B) and store(A) != store(B)"

keep-consistent/quorum:
  refutes: With a majority, one dead node holds nobody up.
  condition: dead follower
  set: {replication: "quorum"}
  do: >-
    kill A; write x 1; wait 3s
  shows: "not last_write.ok"

keep-consistent/applied:
  refutes: A read from the leader is fresh.
  condition: confirms its leadership
  set: {failover: "manual"}
  do: >-
    partition A client 1 | B C client 2; promote B; wait 1s; write x 1 by 2 to B; wait until last_write.ok;
    read x by 1; wait until not last_read.pending within 60s
  shows: "last_read.stale and node(A).role == leader"

handle-failover/forgotten:
  refutes: Only luck keeps a cut-off leader from taking writes.
  condition: no lease or quorum check
  set: {system: "postgresql", patroni: "on"}
  do: >-
    partition A; wait 60s
  shows: "node(A).up and node(A).role != leader"

replica-or-backup/durable:
  refutes: With replicas, one dead disk never has the only copy.
  condition: has been copied
  set: {failover: "manual"}
  do: >-
    cut A followers; write x 1; wait until last_write.ok; wipe A; promote B
  shows: "lost == 1"

sync-or-async/payments:
  refutes: A write that waited for a majority survives a crash.
  condition: most up-to-date follower
  set: {failover: "manual", replication: "quorum"}
  do: >-
    cut A C; write x 1; wait until last_write.ok; kill A; promote C; wait 3s
  shows: "lost == 1"

sync-or-async/risk:
  refutes: A crash loses only the last few writes.
  condition: no follower has yet
  set: {failover: "manual"}
  do: >-
    cut A followers; load writes 2/s; wait 30s; kill A; load stop; promote B
  shows: "lost > 40"

sync-or-async/p99:
  refutes: One distant node slows writes only in sync mode.
  condition: one follower is far away
  set: {nodes: 5}
  do: >-
    latency client 1 A 2s; write x 1; wait until last_write.ok
  shows: "last_write.latency > 3s"

diagnose-lag/relief:
  refutes: A slow link gives a flat lag, so only a faster follower ends a growing one.
  condition: can also be the link
  set: {failover: "manual", window: 2, batch: 1}
  do: >-
    latency A C 2s; load writes 4/s; wait 10s; expect lag(C) < 45; wait 10s; expect lag(C) > 55; latency A C
    10ms; wait 20s
  shows: "lag(C) < 5"

give-read-your-writes/leader:
  refutes: The leader has every write.
  condition: took their writes
  set: {failover: "manual"}
  do: >-
    cut A followers; write x 1; wait until last_write.ok; kill A; promote B; wait 1s; read x from B; wait
    until not last_read.pending within 60s
  shows: "last_read.ok and last_read.value == none"

give-read-your-writes/token:
  refutes: With a token, you always read your own write.
  condition: failover loses
  set: {failover: "manual", session: "read-your-writes"}
  do: >-
    cut A followers; write x 1; wait until last_write.ok; kill A; promote B; wait 1s; write y 1 by 2 to B;
    wait 3s; read x from C; wait until not last_read.pending within 60s
  shows: "last_read.value == none"

comment-vanishes/leader:
  refutes: Reads from the leader never go backwards.
  condition: or is replaced
  set: {failover: "manual"}
  do: >-
    cut A followers; write x 1 by 2; wait until last_write.ok; read x; wait until not last_read.pending within
    60s; expect last_read.value == 1; kill A; promote B; wait 1s; read x from B; wait until not
    last_read.pending within 60s
  shows: "last_read.ok and last_read.value == none"

survive-two/safe:
  refutes: Losing the majority loses no confirmed write.
  condition: with their disks
  set: {replication: "quorum", nodes: 5}
  do: >-
    cut A D; cut A E; write x 1; wait until last_write.ok; wipe A,B,C; wait 10s
  shows: "lost == 1"

survive-two/kafka:
  refutes: Three Kafka replicas keep their data through two failures.
  condition: three in-sync replicas
  set: {system: "kafka", min_insync_replicas: 2}
  do: >-
    cut A C; write x 1; wait 60s; write x 2; wait until last_write.ok; wipe A,B; wait 20s
  shows: "lost > 0"

ten-times/ceiling:
  refutes: Followers don't help with writes at all.
  condition: take the reads off
  set: {failover: "manual", capacity: "10/s", outstanding: "none", queue: 3, latency: "20ms", client_latency: "20ms", flush: "0ms", apply: "0ms"}
  do: >-
    load writes 6/s; load reads 12/s from leader by 2; wait 8s; expect throughput(writes) < 4.5; load reads
    3/s from B by 2; wait 8s
  shows: "throughput(writes) > 5"

walk-through-failover/elect:
  refutes: An up-to-date follower is chosen.
  condition: ideally
  set: {system: "kafka", acks: 1}
  do: >-
    cut A B; write x 1; wait 1s; kill A; wait until leader == B
  shows: "lost == 1"

walk-through-failover/return:
  refutes: An old leader can't rejoin with writes of its own.
  condition: I make sure
  set: {system: "mysql"}
  do: >-
    cut A followers; write x 1; wait until last_write.ok; kill A; heal; promote B; restart A; rejoin A; write
    y 2 to B; wait 5s
  shows: "store(A).y == 2 and store(A).x == 1 and store(B).x == none"

walk-through-failover/planned:
  refutes: A planned change of leader loses nothing.
  condition: first stops taking writes
  set: {system: "redis", sentinel: "on"}
  do: >-
    wait 12s; sentinel failover; wait until leader == B; write x 1 to A; wait until last_write.ok
  shows: "lost == 1"

walk-through-failover/whom:
  refutes: The longer log is the one to promote.
  condition: B has its log up to
  set: {replication: "quorum", failover: "manual"}
  do: >-
    partition A client 1 | B C client 2; write x 1; write x 2; write x 3; wait 1s; promote B; wait 1s; write y
    1 by 2 to B; wait until last_write.ok; kill B; expect log(A).last > log(C).last; kill A; heal; restart A;
    promote A; wait 5s
  shows: "lost == 1"

estimate-loss/limit:
  refutes: Patroni promotes no standby that's over the lag limit.
  condition: last published position
  set: {system: "postgresql", patroni: "on", maximum_lag_on_failover: 256}
  do: >-
    wait 1s; cut A B; cut A C; load writes 20/s; wait 1s; load stop; kill A; wait 45s
  shows: "leader != none and lost > 10"

estimate-loss/split:
  refutes: A cut-off leader takes writes until the network heals.
  condition: until it steps down
  set: {}
  do: >-
    partition A; wait 20s
  shows: "node(A).up and node(A).role != leader"

prevent-split-brain/cost:
  refutes: When the network heals, one leader steps down and drops its writes.
  condition: have to be thrown away
  set: {system: "postgresql"}
  do: >-
    partition A client 1 | B C client 2; promote B; wait 1s; write x 1 by 1; write x 2 by 2 to B; wait 1s;
    heal; wait 2min
  shows: "leaders == 2 and store(A).x == 1 and store(B).x == 2"

lease-not-enough/lands:
  refutes: A leader that wakes up overwrites its successor's data.
  condition: unless something refuses
  set: {leader_reads: "lease"}
  do: >-
    wait 3s; write x 1; wait until log(A).last == 1; pause A; wait until leaders == 2 within 60s; write x 2 by
    2 to leader; wait until last_write.ok; resume A; wait 5s
  shows: "all n in nodes: store(n).x == 2"

extra-entries/survive:
  refutes: Extra entries survive only if they had reached a follower.
  condition: the old leader itself
  set: {replication: "quorum"}
  do: >-
    set election-timeout-max 3s on A; cut A followers; write x 1; wait 1s; kill A,B,C; heal; set
    election-timeout-min 6s on B; restart A; restart B; wait 20s
  shows: "store(B).x == 1"

leader-reads/index:
  refutes: A read index makes reads linearizable.
  condition: If writes need a majority
  set: {failover: "manual", leader_reads: "read-index"}
  do: >-
    cut A C; write x 1; wait until last_write.ok; kill A; promote C; wait 2s; read x from C; wait until not
    last_read.pending within 60s
  shows: "last_read.ok and not linearizable"

explain-cap/whole:
  refutes: On a healthy network, every read sees the latest write.
  condition: go through the leader
  set: {replication: "quorum", nodes: 5}
  do: >-
    latency A E 1s; set apply 1s on E; write x 1; wait until last_write.ok; read x from E; wait until not
    last_read.pending within 60s
  shows: "last_read.stale"

synchronous-commit/spare:
  refutes: Waiting for any one of two standbys survives a crash.
  condition: the one that's ahead
  set: {system: "postgresql", synchronous_standby_names: "ANY 1 (b, c)"}
  do: >-
    cut A C; write x 1; wait until last_write.ok; kill A; promote C; wait 1s
  shows: "lost == 1"

semi-sync-loss/fix:
  refutes: Before the timeout, nobody reads a write that no replica has.
  condition: until the source restarts
  set: {system: "mysql", rpl_semi_sync_source_enabled: "ON", rpl_semi_sync_source_timeout: 86400000}
  do: >-
    wait 1s; partition A | B C; write x 1; wait 1s; kill A; restart A; wait 1s; read x from A; wait until not
    last_read.pending within 60s
  shows: "last_read.value == 1 and log(B).last == 0"

how-many-leaders/one:
  refutes: With one leader, a seat can't be sold twice.
  condition: failover loses
  set: {failover: "manual"}
  do: >-
    cut A followers; cas seat none ann; wait until last_write.ok; kill A; promote B; wait 1s; cas seat none
    bob by 2 to B; wait until last_write.ok
  shows: "op(1).ok and op(2).ok"

pg-stat-replication/safe:
  refutes: A failover to a standby that's only slow to replay loses nothing.
  condition: everything it has flushed
  set: {system: "postgresql"}
  do: >-
    set apply 2s on C; write x 1; wait 1s; expect log(C).flushed == log(A).last; latency A C 20ms; write y 1;
    wait until last_write.ok; cut A C; kill A; promote C; wait 5s
  shows: "lost == 1"

index-in-step/missing:
  refutes: Nothing ever repairs a missed dual write.
  condition: written again
  set: {system: "postgresql", search_index: "dual-writes"}
  do: >-
    cut client 1 index; write hat 20; wait 1s; heal; write hat 30; wait 1s
  shows: "indexed(hat) == 30"

redis-loses-writes/minimum:
  refutes: min-replicas-to-write bounds the loss.
  condition: together with a replica
  set: {system: "redis", sentinel: "on", min_replicas_to_write: 1, min_replicas_max_lag: 2}
  do: >-
    wait 12s; partition A B client 1 | C S1 S2 S3; load writes 1/s; wait 90s
  shows: "lost > 60"

estimate-loss/can-discard:
  refutes: Rejoining discards the extra writes.
  condition: can discard
  set: {system: "mysql"}
  do: >-
    cut A followers; write x 1; wait 1s; kill A; heal; promote B; wait 2s; restart A; rejoin A; write y 1 to
    B; wait 5s
  shows: "store(A).y == 1 and store(A).x == 1 and store(B).x == none"

explain-leader-follower/deterministic:
  refutes: The same writes in the same order give the same data.
  condition: deterministic
  set: {log_format: "statements"}
  do: >-
    compute id uuid(); wait 3s
  shows: "log(A) == log(B) and store(A) != store(B)"

explain-leader-follower/has-that-part:
  refutes: A follower picks up where it left off.
  condition: still has that part
  set: {system: "postgresql", wal_keep_size: 2}
  do: >-
    kill C; load writes 5/s; wait 2s; restart C; wait 6s
  shows: "node(C).wal_gone"

explain-leader-follower/usually-takes:
  refutes: Failover takes seconds.
  condition: usually takes
  set: {system: "raft", election_timeout: 150, heartbeat_interval: 30}
  do: >-
    kill A; wait 600ms
  shows: "leader != none"

keep-consistent/two-of-three:
  refutes: With a majority, a dead follower holds nobody up.
  condition: say two of three
  set: {replication: "quorum", nodes: 2}
  do: >-
    kill B; write x 1; wait 9s
  shows: "not op(1).ok"

keep-consistent/you-have-two:
  refutes: A dead replica doesn't hold up semi-sync.
  condition: if you have two
  set: {system: "mysql", rpl_semi_sync_source_enabled: "ON", nodes: 2}
  do: >-
    kill B; write x 1; wait 9s
  shows: "op(1).pending"

keep-consistent/its-own-changes:
  refutes: A token makes reads fresh.
  condition: its own changes
  set: {session: "read-your-writes"}
  do: >-
    latency A C 2s; write x 1; wait until op(1).ok; read x from C by 2; wait 1s
  shows: "op(2).stale"

keep-consistent/each-write-to:
  refutes: A write is durable on the replica that confirmed it.
  condition: gets each write to
  set: {system: "mariadb", rpl_semi_sync_master_enabled: "ON"}
  do: >-
    set apply 5s on B; cut A C; write x 1; wait until op(1).ok; kill A,B; restart B; wait 1s; promote
    freshest; wait 9s
  shows: "op(1).latency < 1s and lost == 1"

handle-failover/can-carry-on:
  refutes: A cut-off leader carries on unless somebody fences it.
  condition: can carry on
  set: {}
  do: >-
    partition A; wait 20s
  shows: "node(A).up and node(A).role != leader"

handle-failover/it-on-disk:
  refutes: A write that a majority has received is never lost.
  condition: has it on disk
  set: {replication: "quorum", level: "received"}
  do: >-
    set flush 5s on B; cut A C; write x 1; wait until op(1).ok; kill A,B; restart B; wait 20s
  shows: "lost == 1"

estimate-loss/a-majoritys-disks:
  refutes: Waiting for a majority loses nothing.
  condition: a majority's disks
  set: {replication: "quorum", level: "received"}
  do: >-
    set flush 5s on B; cut A C; write x 1; wait until op(1).ok; kill A,B; restart B; wait 20s
  shows: "lost == 1"

handle-failover/only-helps-if:
  refutes: Refusing its term keeps an old leader from accepting writes.
  condition: only helps if
  set: {failover: "manual", fencing: "on"}
  do: >-
    partition A client 1 | B C client 2; promote B; wait 2s; write x 1 to A; wait 2s
  shows: "op(1).ok and lost == 1"

handle-failover/reach-each-other:
  refutes: Patroni only promotes the standby that is furthest ahead.
  condition: that can reach each other
  set: {system: "postgresql", patroni: "on"}
  do: >-
    cut A B; write x 1; wait 1s; partition C; kill A; wait 60s
  shows: "leader == B and log(C).writes > log(B).writes"

handle-failover/successor-catch-up:
  refutes: Stopping the old leader first loses nothing.
  condition: lets its successor catch up
  set: {system: "mysql"}
  do: >-
    cut A B; write x 1; wait 1s; shutdown A; wait 5s; promote B; wait 1s
  shows: "lost == 1"

real-system/as-in-sync:
  refutes: With a minimum of two in sync, Kafka never hangs.
  condition: Once only one replica counts as in sync
  set: {system: "kafka", min_insync_replicas: 2}
  do: >-
    cut A followers; write x 1; wait 20s
  shows: "op(1).pending"

pros-and-cons/every-write:
  refutes: Each new follower helps less. At a fixed rate of writes, each has the same time left for reads.
  condition: the rest of its time for reads
  set: {nodes: 6, capacity: "10/s", arrivals: "regular", outstanding: "none"}
  do: >-
    load writes 6/s; wait 8s
  shows: "all n in nodes: n.busy > 0.5 and n.busy < 0.7"

write-heavy/the-same-row:
  refutes: Waiting for a follower never limits throughput.
  condition: unless they lock the same row
  set: {system: "postgresql", synchronous_standby_names: "b", latency: "50ms", outstanding: "none"}
  do: >-
    load writes 40/s on x; wait 3s
  shows: "throughput(writes) < 12"

replica-or-backup/can-survive:
  refutes: A copied write survives a dead disk.
  condition: can survive
  set: {system: "redis"}
  do: >-
    write x 1; wait 3s; expect store(B).x == 1; wipe A; restart A; wait 20s
  shows: "all n in nodes: store(n).x == none"

replica-or-backup/some-replicas:
  refutes: Replicas copy an empty leader.
  condition: Some replicas
  set: {system: "kafka"}
  do: >-
    write x 1; wait 3s; wipe A; restart A; wait 20s
  shows: "store(B).x == 1"

diagnose-lag/writes-come-in:
  refutes: A flat lag means that every write is equally late.
  condition: while writes come in
  set: {system: "postgresql"}
  do: >-
    cut A C; write x 1; wait 30s
  shows: "held(lag(C) == 1, 25s)"

diagnose-lag/can-look:
  refutes: Without writes, every follower looks up to date.
  condition: can look
  set: {system: "postgresql"}
  do: >-
    cut A C; write x 1; wait 30s
  shows: "held(lag(C) == 1, 25s)"

give-read-your-writes/crash-or-failover:
  refutes: Only a failover can defeat a token.
  condition: a crash or failover
  set: {system: "postgresql", synchronous_commit: "off", session: "both"}
  do: >-
    set flush 1s on A; write x 1; wait until op(1).ok; kill A; restart A; wait 1s; write y 1 by 2; wait 9s;
    read x from B; wait 2s
  shows: "leader == A and op(3).ok and op(3).value == none"

give-read-your-writes/write-is-lost:
  refutes: A token for writes and reads keeps both promises.
  condition: as long as no write is lost
  set: {failover: "manual", session: "both"}
  do: >-
    cut A followers; write x 1; wait 1s; kill A; heal; promote B; wait 2s; write y 1 by 2 to B; wait 2s; read
    x from B; wait 9s
  shows: "not read_your_writes"

give-read-your-writes/only-moves-forward:
  refutes: Each follower moves forward.
  condition: only moves forward
  set: {system: "redis", sentinel: "off"}
  do: >-
    write x 1; wait 3s; read x from C; wait 1s; kill C; restart C; read x from C; wait 1s
  shows: "always(leader == A) and not monotonic_reads"

comment-vanishes/or-is-replaced:
  refutes: A leader's answers only go backwards in a failover.
  condition: until it crashes or is replaced
  set: {system: "redis", sentinel: "off"}
  do: >-
    write x 1; wait 1s; read x from A; wait 1s; kill A; restart A; read x from A; wait 1s
  shows: "leader == A and not monotonic_reads"

comment-vanishes/a-node-fails:
  refutes: A token or a sticky session keeps values from going backwards.
  condition: until a node fails
  set: {failover: "manual", session: "both"}
  do: >-
    cut A B; write x 1 by 2; wait 2s; read x from C; wait 1s; kill A; promote B; wait 3s; read x from C; wait
    3s
  shows: "not monotonic_reads"

pick-a-timeout/writes-and-elections:
  refutes: Majority writes and fencing lose no data.
  condition: for writes and elections
  set: {replication: "quorum"}
  do: >-
    cut A C; write x 1; wait until op(1).ok; kill A; promote C; wait 3s
  shows: "lost == 1"

pick-a-timeout/with-equal-timeouts:
  refutes: Without random timeouts, all nodes run at once.
  condition: With equal timeouts
  set: {election_timeout_min: "3s", election_timeout_max: "3s"}
  do: >-
    set election-timeout-max 5s on C; set election-timeout-min 5s on C; wait 2s; kill A; wait 9s
  shows: "leader == B and term == 2"

retry-a-write/value-is-back:
  refutes: Compare-and-set prevents a duplicate.
  condition: unless the old value is back
  set: {retries: 1, idempotent_retries: "off"}
  do: >-
    cut A -> client 1; cas x none 1; wait 2s; delete x by 2; wait 2s; expect store(A).x == none; heal; wait 9s
  shows: "op(1).ok and store(A).x == 1"

estimate-loss/all-of-them:
  refutes: min-replicas-to-write limits the loss.
  condition: cut off from all of them
  set: {system: "redis", min_replicas_to_write: 1, min_replicas_max_lag: 2}
  do: >-
    wait 12s; partition A B client 1 | C S1 S2 S3; load writes 1/s; wait 90s
  shows: "lost > 60"

prevent-split-brain/on-its-own:
  refutes: With two of three, an old leader can't confirm writes.
  condition: a leader on its own
  set: {system: "postgresql", synchronous_standby_names: "ANY 1 (b,c)"}
  do: >-
    partition A C | B; promote B; wait 1s; write x 1 to A; wait 2s
  shows: "op(1).ok and leaders == 2"

prevent-split-brain/checking-a-lease:
  refutes: A lease stops stale reads, even if they don't check it.
  condition: Checking a lease
  set: {system: "postgresql", patroni: "on"}
  do: >-
    partition A | B C store; wait 50s; write x 1 by 2 to leader; wait 1s; read x from A; wait 1s
  shows: "op(2).stale"

prevent-split-brain/quorum-theres-no:
  refutes: In an even split, no write is acknowledged.
  condition: With a quorum, there's no
  set: {system: "postgresql", nodes: 4}
  do: >-
    partition A B | C D; write x 1; wait 1s
  shows: "op(1).ok"

extra-entries/old-leader-first:
  refutes: A planned switchover leaves no extra entries.
  condition: if the old leader first
  set: {system: "kafka", acks: 1}
  do: >-
    cut A B; write x 1; wait 1s; switchover B; wait 90s
  shows: "lost == 1"

leader-reads/this-leaders:
  refutes: Without faults, every leader's reads are up to date.
  condition: this leader's
  set: {system: "kafka", acks: 1}
  do: >-
    latency A C 1s; write x 1; wait until op(1).ok; read x from A; wait 100ms
  shows: "op(2).stale"

explain-cap/writes-and-elections:
  refutes: Majority writes and checked reads are linearizable.
  condition: writes and elections
  set: {replication: "quorum", leader_reads: "read-index"}
  do: >-
    cut A C; write x 1; wait until op(1).ok; kill A; promote C; wait 3s; read x from C; wait 3s
  shows: "op(2).ok and not linearizable"

explain-cap/and-the-controller:
  refutes: A cut-off Kafka leader can't acknowledge acks=all.
  condition: and the controller
  set: {system: "kafka"}
  do: >-
    cut A followers; wait 50s; write x 1; wait 1s
  shows: "op(1).ok"

explain-cap/can-take-writes:
  refutes: Redis takes writes on both sides of a split.
  condition: can take writes
  set: {system: "redis"}
  do: >-
    wait 12s; partition A S1 S2 | B C S3; wait 60s; write x 1 to B; wait 1s
  shows: "leader == A and op(1).failed"

semi-sync-loss/someone-steps-in:
  refutes: With a long timeout, no write gets its OK without a second copy.
  condition: or someone steps in
  set: {system: "mysql", rpl_semi_sync_source_enabled: "ON", rpl_semi_sync_source_timeout: 86400000}
  do: >-
    cut A followers; write x 1; wait 1s; shutdown A; wait 9s
  shows: "op(1).ok"

semi-sync-loss/stayed-up:
  refutes: Without a timeout, some replica has every acknowledged write.
  condition: stayed up
  set: {system: "mariadb", rpl_semi_sync_master_enabled: "ON"}
  do: >-
    set apply 5s on B; cut A C; write x 1; wait until op(1).ok; kill A,B; restart B; wait 1s; promote
    freshest; wait 9s
  shows: "op(1).latency < 1s and lost == 1"

how-many-leaders/crash-or-failover:
  refutes: Only a failover lets one leader sell a seat twice.
  condition: a crash or failover
  set: {system: "redis", sentinel: "off"}
  do: >-
    cas seat none Ann; wait 1s; kill A; restart A; cas seat none Bob by 2; wait 1s
  shows: "leader == A and op(1).ok and op(2).ok"

region-fails/this-majority:
  refutes: A majority only waits for the nearest other region.
  condition: This majority
  set: {replication: "quorum", nodes: 5, client_latency: "1ms"}
  do: >-
    place A, B, client 1 in West; place C in Central; place D, E in East; place B in South; latency region
    West region Central 20ms; write x 1; wait 2s
  shows: "op(1).latency > 500ms"

region-fails/the-five-nodes:
  refutes: While a region is down, one more failure stops writes.
  condition: with two of the five nodes
  set: {replication: "quorum", nodes: 5}
  do: >-
    place A, B, client 1 in West; place C in Central; place D, E in East; kill region Central; kill E; write x
    1; wait 3s
  shows: "op(1).ok"

shard-key/of-the-writes:
  refutes: More shards only help with more machines.
  condition: fewer of the writes
  set: {capacity: "20/s", outstanding: "none", queue: 5, keys: 500, latency: "5ms", client_latency: "5ms", apply: "0ms", nodes: 4, replication_factor: 2, placement: "even"}
  do: >-
    load writes 36/s; wait 2s; expect throughput(writes) <= 20; load stop; add shard; wait 20s; load writes
    36/s; wait 3s
  shows: "throughput(writes) > 28"

answer-before-question/and-nothing-fails:
  refutes: One replica never shows an answer and then lacks its question.
  condition: and nothing fails
  set: {failover: "manual"}
  do: >-
    cut A B; write question 1; wait 1s; write answer 1; wait 2s; read answer from C; wait 1s; kill A; promote
    B; wait 3s; read question from C; wait 1s
  shows: "op(3).value == 1 and op(4).ok and op(4).value == none"

redis-loses-writes/an-automatic-failover:
  refutes: Every failover takes a majority of the Sentinels.
  condition: An automatic failover
  set: {system: "redis"}
  do: >-
    wait 12s; kill S2; kill S3; sentinel failover on S1; wait 5s
  shows: "leader in (B, C)"

synchronous-commit/linearizable:
  refutes: With remote_apply on every standby, reads are linearizable.
  condition: they apply it at different moments
  set: {system: "postgresql", synchronous_standby_names: "FIRST 2 (b, c)", synchronous_commit: "remote_apply"}
  do: >-
    wait 3s; write x 1; wait 1s; set apply 2s on C; write x 2; wait 500ms; read x by 2 from B; wait 100ms;
    read x by 2 from C; wait 100ms; read x by 2 from A; wait 5s
  shows: "op(3).value == 2 and op(4).value == 1 and op(5).value == 1 and not linearizable"

explain-raft/votes:
  refutes: A majority's votes mean that there's only one leader at a time.
  condition: a term has at most one leader
  set: {replication: "quorum", quorum_check: "off"}
  do: >-
    partition A | B C; wait until leaders == 2 within 60s
  shows: "leaders == 2 and one_leader_per_term"

explain-raft/overlap:
  refutes: A committed write survives whatever happens to the nodes.
  condition: as long as nodes keep their disks
  set: {replication: "quorum"}
  do: >-
    cut A C; write x 1; wait until last_write.ok; wipe A,B
  shows: "lost == 1"

explain-raft/old:
  refutes: A leader that's cut off from some followers can't commit.
  condition: cut off from the majority
  set: {replication: "quorum", nodes: 5}
  do: >-
    partition A B C | D E; write x 1; wait 3s
  shows: "last_write.ok"

upgrade-without-downtime/pause:
  refutes: Clients don't notice a switchover.
  condition: writes pause during the switchover
  set: {system: "postgresql", patroni: "on"}
  do: >-
    wait 5s; write x 1; wait 1s; switchover B; write x 2; wait until last_write.ok
  shows: "last_write.attempts > 1 and last_write.latency > 100 * op(1).latency"

upgrade-without-downtime/switchover:
  refutes: A planned change of leader loses nothing.
  condition: lets an upgraded follower catch up
  set: {failover: "manual"}
  do: >-
    latency A -> B 3s; write x 1; wait until last_write.ok; promote B; wait 6s
  shows: "lost == 1"

find-the-leader/short:
  refutes: A short TTL is enough to get clients to the new leader quickly.
  condition: a short timeout as well as a short TTL
  set: {discovery: "names", name_cache: "1s", operation_timeout: "20s", retries: 1, failover: "manual"}
  do: >-
    kill A; write x 1; wait 1s; promote B; wait until last_write.ok
  shows: "last_write.latency > 20s"

find-the-leader/alive:
  refutes: Once the name points to the new leader, nobody writes to the old one.
  condition: I still need fencing
  set: {discovery: "names", failover: "manual"}
  do: >-
    partition A client 1 | B C; promote B; wait 1s; write x 1; wait until last_write.ok
  shows: "last_write.node == A and leader == B"

find-the-leader/compare:
  refutes: A proxy is always quicker than a driver that asks the nodes.
  condition: Whichever way I choose, it waits for a timer
  set: {discovery: "proxy", heartbeat: "10s", operation_timeout: "1s", retries: 10, failover: "manual"}
  do: >-
    wait 1s; kill A; promote B; wait until believes(1) == B
  shows: "noticed(1) > 8s"

writes-in-flight/leader:
  refutes: A write that only the leader had when it died never takes effect.
  condition: comes back before anyone replaces it
  set: {replication: "quorum", failover: "manual"}
  do: >-
    cut A followers; write x 1; wait 1s; kill A; wait until last_write.unknown; heal; restart A; wait 5s
  shows: "last_write.unknown and store(B).x == 1"

writes-in-flight/majority:
  refutes: A write that waited for a majority survives any failover.
  condition: promote the most up-to-date follower
  set: {replication: "quorum", failover: "manual"}
  do: >-
    cut A C; write x 1; wait until last_write.ok; kill A; promote C; wait 3s
  shows: "lost == 1"

writes-in-flight/retry:
  refutes: A client that retries with a key never loses a write.
  condition: no reason to retry
  set: {retries: 10, failover: "manual"}
  do: >-
    cut A followers; write x 1; wait until last_write.ok; kill A; promote B; wait 30s
  shows: "lost == 1 and last_write.attempts == 1"

what-to-monitor/loss:
  refutes: A failover loses as many writes as the follower lags.
  condition: hasn't applied only make its reads stale
  set: {failover: "manual"}
  do: >-
    set apply 5s on B; write x 1; wait 2s; expect log(B).applied == 0; kill A; promote B; wait 15s
  shows: "lost == 0 and store(B).x == 1"

what-to-monitor/spare:
  refutes: Every cluster hides its first failure.
  condition: can hide its first failure
  set: {replication: "sync"}
  do: >-
    kill C; write x 1; wait 4s
  shows: "last_write.pending"

what-to-monitor/outage:
  refutes: Writes stop once both followers are dead.
  condition: If writes need a *majority*
  set: {failover: "manual"}
  do: >-
    kill B,C; write x 1; wait 2s
  shows: "last_write.ok"

what-to-monitor/full:
  refutes: A dead follower's slot always fills the disk.
  condition: Without a limit
  set: {system: "postgresql", disk_size: 12, max_slot_wal_keep_size: 6, wal_keep_size: 4}
  do: >-
    wait 1s; create slot C; kill C; load writes 4/s; wait 10s
  shows: "node(A).up and acknowledged > 30"

kafka-replication/watermark:
  refutes: A record that every in-sync replica has is always committed.
  condition: the high watermark stops
  set: {system: "kafka", min.insync.replicas: 2}
  do: >-
    kill B,C; wait until count(in_sync) == 1; write x 1 as 1; wait 5s
  shows: "last_write.ok and high_watermark == 0"

kafka-replication/minimum:
  refutes: With min.insync.replicas at 2, a leader on its own refuses every write.
  condition: I'd use acks=all and set
  set: {system: "kafka", min.insync.replicas: 2}
  do: >-
    kill B,C; wait until count(in_sync) == 1; write x 1 as 1; wait 1s
  shows: "last_write.ok"

kafka-replication/controller:
  refutes: The controller always finds a new leader while a replica is running.
  condition: stays offline by default
  set: {system: "kafka"}
  do: >-
    cut A C; write x 1; wait until count(in_sync) == 2; kill A,B; wait 30s
  shows: "leader == none and node(C).up"
