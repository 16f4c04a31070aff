# The words that lessons use: what each means here, and what products call it.
# The page sorts them. A term's name is its anchor, so don't rename one.
# `also` lists a term's other names. `near` lists words that aren't the same thing, but that people use for it: they
# aren't shown. The search and the marks on a candidate's answer accept both.

# --- roles ---
leader:
  says: The node that accepts writes and decides their order. There's only meant to be one at a time.
  also: [master, primary]
  near: [source]
  aliases: { postgresql: primary, mysql: "source (once: master)", mariadb: "master or primary", kafka: partition leader, mongodb: primary, redis: master, raft: leader }
follower:
  says: A node that copies the leader's log and can answer reads. It doesn't accept writes itself.
  also: [slave, standby, secondary]
  near: [replica]
  aliases: { postgresql: standby, mysql: "replica (once: slave)", mariadb: "replica or slave", kafka: follower replica, mongodb: secondary, redis: replica, raft: follower }
replica:
  says: Any node that holds a copy of the data, the leader included. MySQL, MariaDB and Redis use the word for followers only.
candidate:
  says: A node that wants to become the leader and asks the others for their votes.
  aliases: { raft: candidate }
node:
  says: One machine in the cluster, with its own disk and its own clock.
  also: [server]
  near: [machine, broker, instance, member, host]
  aliases: { kafka: broker }
role:
  says: What a node is at the moment, such as leader or follower. The role can change, but the node's name doesn't.
client:
  says: A program that writes and reads data. It remembers the last leader it heard of.
  aliases: { kafka: producer or consumer }
redirect:
  says: "A follower's answer to a write: I'm not the leader, ask that node instead."
  aliases: { kafka: "NOT_LEADER_OR_FOLLOWER; the client then looks up the leader", redis: "READONLY, without naming the leader" }

# --- the log ---
log:
  says: The list of all changes, in a single order. Replay it from the start and you get the data.
  also: [replication log]
  near: [WAL, write-ahead log, binlog, binary log, oplog, journal]
  aliases: { postgresql: WAL, mysql: "binary log, and relay log on the replica", mariadb: "binlog, and relay log on the replica", kafka: partition log, mongodb: oplog, redis: replication stream, raft: log }
entry:
  says: One change in the log. It's identified by its index and its term.
  aliases: { postgresql: WAL record, kafka: record, raft: log entry }
index:
  says: An entry's position in the log, counted from 1.
  also: [log position]
  aliases: { postgresql: LSN, mysql: "GTID uuid:n", mariadb: GTID domain-server-seq, kafka: offset, mongodb: "OpTime (term, timestamp)", redis: "replication ID and offset", raft: index }
replay:
  says: Carrying out the entries of a log one by one, in order.
prefix:
  says: The beginning of a log, up to a certain entry. As long as the leader doesn't change, a follower's log is a prefix of the leader's.
received:
  says: The replica has the entry in memory. A power cut would wipe it out.
  aliases: { postgresql: remote_write }
flushed:
  says: The replica has the entry on disk, so it survives a power cut. That takes an fsync.
  near: [fsync, fdatasync, durability]
  aliases: { postgresql: flush }
applied:
  says: The replica has carried out the entry, so reads show it.
  aliases: { postgresql: replay }
apply:
  says: To carry out a log entry, so that reads show what it changed.
  aliases: { postgresql: replay, mysql: applier or SQL thread }
catch-up:
  says: Sending a follower the entries it missed while it was away.
  aliases: { postgresql: catchup, redis: partial or full resync }
snapshot:
  says: A copy of all the data as it was at one position in the log. A new follower starts from it, and replays the log from there.
  near: [base backup, pg_basebackup]
  aliases: { postgresql: base backup, mysql: clone, redis: RDB file }
replication slot:
  says: A leader's promise to keep its log until a particular follower has it. Without a limit, a dead follower's slot fills the leader's disk.
delayed replica:
  says: A follower that applies each entry a set time late, so that you can still get at the data from before a mistake.
  aliases: { postgresql: recovery_min_apply_delay, mysql: SOURCE_DELAY }
backlog:
  says: Work that has arrived but isn't done yet, such as entries that were received but not applied.

# --- what OK means ---
acknowledged:
  says: The client was told OK. What that promises depends on the replication mode.
acknowledgement:
  says: The OK that a client gets for a write.
  also: [ack]
  near: [confirm, acknowledgment]
  aliases: { kafka: acks }
committed:
  says: No later election can undo the entry. In Raft, a majority must have stored it, or a later entry, during the term in which that entry was written. Counting copies isn't enough.
  aliases: { kafka: below the high watermark, mongodb: majority-committed, raft: committed }
asynchronous:
  says: The leader says OK without waiting for any follower. In some products, the write may then be only in the leader's memory.
  also: [async]
  aliases: { postgresql: empty synchronous_standby_names, kafka: acks=1, mongodb: "w:1", redis: always }
semi-synchronous:
  says: The leader says OK once a certain number of followers have the entry.
  also: [semi-sync]
  near: [semisync]
  aliases: { postgresql: "ANY n (...)", mysql: "semi-sync, until it times out", mariadb: "semi-sync, until it times out", redis: "WAIT n, afterwards" }
quorum:
  says: The number of nodes it takes to decide, usually a majority. In quorum mode, the leader says OK once a majority has the entry.
  near: [majority]
  aliases: { mongodb: "w:majority", raft: majority }
synchronous:
  says: The leader says OK only once every follower has the entry. Most products that use the word wait for fewer.
  also: [sync]
  aliases: { kafka: "acks=all: every in-sync replica, which may be the leader alone" }
majority:
  says: More than half of all nodes, including dead ones. Any two majorities have at least one node in common.
in-sync replica:
  says: A replica that keeps up with the leader. Synchronous writes wait for it, unless it falls too far behind.
  also: [ISR]
  aliases: { kafka: ISR, postgresql: sync_state sync or quorum }
unknown outcome:
  says: The client got no answer in time. The write may or may not have happened.
idempotent retry:
  says: Sending a write again without the risk that it happens twice.
  also: [idempotent, exactly once]
  near: [deduplicate, dedup, safe retry, idempotency]
  aliases: { kafka: enable.idempotence }
idempotency key:
  says: An ID that the client attaches to a write, so that the server can recognise a retry.
  also: [request ID]

# --- reading ---
replication lag:
  says: How far a follower is behind the leader, in entries or in time. If you measure it as the age of the last applied write, it also grows while the leader is idle.
  also: [replica lag]
  near: [lag, behind, delay]
  aliases: { postgresql: write_lag flush_lag replay_lag, mysql: Seconds_Behind_Source }
stale read:
  says: A read that returns an old value, even though a newer one was acknowledged before the read began.
  near: [stale, outdated, old data, old value, out of date]
read-your-writes:
  says: A client always sees its own writes. Other people's writes may still come and go.
  also: [read-after-write, read your own writes]
  near: [read own write]
  aliases: { mysql: WAIT_FOR_EXECUTED_GTID_SET, mariadb: MASTER_GTID_WAIT, mongodb: causal session }
monotonic reads:
  says: Once a client has read a value, it never reads an older one. It may still miss its own writes.
consistent prefix:
  says: Every read shows the data as it really was at some moment, even if that moment has passed.
sticky session:
  says: All of a client's reads go to the same node.
  also: [session affinity]
session token:
  says: "A version that the client sends with each read: the newest one it has written or read. A node that's behind makes the read wait."
round-robin:
  says: One node after another, in turn.
load balancing:
  says: Choosing a node for each request, so that none gets more than it can handle.
read-write splitting:
  says: Sending writes to the leader and reads to the followers. The application, its driver or a proxy that understands the queries has to do it. An ordinary load balancer only spreads connections.
  aliases: { postgresql: Pgpool-II, mysql: ProxySQL }
capacity:
  says: The most reads and writes that a node can handle in a second.
utilisation:
  says: The percentage of time that a node is busy. Close to 100%, even a small burst makes requests wait.
throughput:
  says: How many operations succeed in a second.
percentile:
  says: The time within which a given share of requests is answered. At the 99th percentile, or p99, only one in a hundred takes longer.
load shedding:
  says: Refusing some requests right away, so that the others are still answered in time.
linearizability:
  says: Every operation takes effect at a single moment between its start and its end, and everyone agrees on the order.
  also: [strong consistency]
  near: [linearizable, strongly consistent]
  aliases: { mongodb: linearizable read concern }
read index:
  says: Before the leader answers a read, a majority confirms that it's still the leader. The leader must also have committed an entry in its own term.
  aliases: { raft: "ReadIndex; ReadOnlySafe in etcd" }
lease:
  says: A promise to the leader that no other node will be elected for a set time. It relies on clocks that run at the same speed.
  aliases: { raft: "ReadOnlyLeaseBased in etcd's Raft library", postgresql: Patroni's leader key }
clock drift:
  says: Two clocks run at different speeds. That can break a lease. It doesn't matter whether they show the same time.
  near: [clock skew]

# --- detecting, choosing, changing leaders ---
heartbeat:
  says: "A regular message that says: I'm still here."
  also: [keepalive]
  near: [health check]
failure detector:
  says: The part of a system that decides when to treat a node as dead. It can be wrong.
  also: [failure detection]
  aliases: { kafka: "the controller (broker session timeout)", redis: "Sentinel (SDOWN, ODOWN)", postgresql: "none of its own; Patroni's key expires", mysql: none of its own }
timeout:
  says: How long you wait for something before you act as if it will never come.
  near: [time out]
election timeout:
  says: How long a follower puts up with the leader's silence before it starts an election.
  aliases: { mongodb: electionTimeoutMillis, raft: election timeout }
mistaken suspicion:
  says: A node is alive, but it was silent for so long that the others treat it as dead.
  also: [false positive, false alarm]
  near: [spurious]
failover:
  says: Another node takes over from a leader that is dead, or seems to be.
  near: [fail over, promote, take over]
  aliases: { mongodb: election, redis: Sentinel failover }
switchover:
  says: A planned change of leader. The new leader catches up first, so nothing is lost.
  also: [planned failover]
  near: [handover]
  aliases: { kafka: controlled shutdown, mongodb: stepDown, redis: FAILOVER, raft: leadership transfer }
rolling upgrade:
  says: Upgrading one node at a time while the others keep working. The followers go first, and the leader last, after a switchover.
promotion:
  says: Making a follower the leader by hand. First make sure that the old leader is off.
  aliases: { postgresql: pg_promote }
outage:
  says: The time during which clients can't write.
  also: [downtime]
  near: [incident, postmortem]
availability:
  says: Every request to a running node gets an answer that isn't an error.
recovery point:
  says: "The moment that a failure takes you back to. The recovery point objective (RPO) is a time: how many seconds of writes you can afford to lose. Compare it with the lag."
recovery time:
  says: How long it takes to work again after a failure. The recovery time objective (RTO) is how long you can afford to be down.
election:
  says: The nodes vote on who becomes the leader.
  also: [leader election]
  near: [vote]
term:
  says: A number that goes up with every attempt to elect a leader. Each term has one leader or none.
  also: [epoch, generation]
  near: [timeline]
  aliases: { postgresql: "timeline, but two nodes can take the same one", kafka: leader epoch, mongodb: term, redis: config epoch, raft: term }
epoch:
  says: "Another word for term: a number that goes up with every change of leader."
  aliases: { kafka: leader epoch, redis: config epoch }
vote:
  says: A node's yes to a candidate. Each node may only vote once per term.
arbiter:
  says: A member that votes in elections, but holds no data and can't lead. It lets one of two data nodes win a majority, without adding a copy.
  also: [tiebreaker]
  near: [witness, tie breaker]
  aliases: { mongodb: arbiter }
witness:
  says: A member that helps to make a majority, but has no full copy of the data and can't lead. Unlike an arbiter, Spanner's witness also votes on writes.
vote check:
  says: A node refuses to vote for a candidate whose log is behind its own. A log is behind if its last entry has an older term, or if the terms are equal and it's shorter.
  also: [election restriction]
split vote:
  says: An election in which no candidate gets a majority. The nodes try again in a new term.
pre-vote:
  says: Before a node starts an election and raises the term, it asks the others whether it could win.
  aliases: { mongodb: dry run, raft: PreVote }

# --- when things come apart ---
partition:
  says: The network is split, so some nodes are running but can't reach each other. Kafka uses the same word for a shard.
  also: [network partition, netsplit]
  near: [network split]
minority:
  says: Half of the nodes or fewer. They can't elect a leader or commit a write.
split brain:
  says: Two nodes lead at the same time, and both accept writes.
  near: [splitbrain, two leaders, two masters, two primaries, dual primary]
fencing:
  says: Making sure that a replaced leader can't do any harm. Either switch it off before you promote another, or refuse everything that carries its old term.
  near: [STONITH]
  aliases: { postgresql: "STONITH, or Patroni's watchdog", mysql: "STONITH, or super_read_only", kafka: leader epoch }
watchdog:
  says: A timer that resets a machine unless a program keeps checking in. It's meant to stop a frozen leader before its lease runs out.
fencing token:
  says: A number that a leader sends with each request, so that requests from an older leader can be refused.
  aliases: { raft: term, kafka: leader epoch }
quorum check:
  says: A leader steps down by itself if it doesn't hear from a majority for an election timeout.
  aliases: { raft: CheckQuorum }
divergent tail:
  says: The entries at the end of a log that differ from the leader's.
  aliases: { mysql: errant transactions }
truncation:
  says: Discarding the divergent tail, back to the last entry that matches the leader's log.
  also: [log truncation]
  aliases: { postgresql: pg_rewind, kafka: truncation by leader epoch, mongodb: rollback, redis: full resync, raft: "overwriting of conflicting entries" }
rewind:
  says: Taking an old leader's data back to the point where it matches the new leader's.
  aliases: { postgresql: pg_rewind, mongodb: rollback }
rollback:
  says: Undoing entries that were written but didn't make it into the new leader's log.
  aliases: { mongodb: "rollback, with files of what was removed" }
data loss:
  says: A write was acknowledged, but it isn't in the current leader's log.
  near: [lost, lose, loss, lose data]
consistency:
  says: Here it means that clients get the same answers as if there were only one copy of the data.
CAP:
  says: While the network is split, a node that can't reach a majority either refuses to answer, or answers and may diverge.
PACELC:
  says: "CAP, plus what it leaves out: while the network is fine, you still choose between a fast answer and a consistent one."
shard:
  says: A subset of the keys, with its own leader, followers and log.
  aliases: { kafka: partition }
replication factor:
  says: How many nodes hold each shard.
hot key:
  says: A single key that gets a large share of all requests. More shards don't spread it out.
  near: [hot spot, hotspot, hot partition, hot shard]
resharding:
  says: Changing which keys belong to which shard, and moving them there.
  also: [rebalancing]
consistent hashing:
  says: A way to assign keys to shards. When you add a shard, it takes its share of the keys, and no other keys move.
region:
  says: A place with its own power and network, far enough from the others that they rarely fail together.
  near: [datacenter, data center, data centre, datacentre, geo]
multi-leader:
  says: Several leaders take writes to the same keys and exchange them later, so their writes can conflict.
  also: [multi-master, active-active]
  near: [multimaster, master-master, multi-primary]
last-write-wins:
  says: Of two conflicting writes, keep the one with the later timestamp and throw the other away.
  also: [LWW]
leaderless:
  says: No node leads. A write waits for W of the N replicas, and a read asks R of them. If W + R > N, the two overlap.
  also: [Dynamo-style]
  near: [Dynamo, Cassandra, masterless]
read repair:
  says: When a read finds that a replica has an older value than the others, that replica is sent the newest one.

# --- other names that people look for ---
primary:
  says: Another word for leader, used by PostgreSQL, MariaDB and MongoDB.
master:
  says: An older word for leader. Its followers were called slaves. Redis still says master, and MySQL now says source.
standby:
  says: PostgreSQL's word for follower. A hot standby answers reads, and a warm one doesn't.
secondary:
  says: MongoDB's word for follower.
replica set:
  says: MongoDB's name for a group of nodes with the same data. One primary takes the writes, the secondaries copy its oplog, and a majority elects a new primary if it fails.
  near: [replicaset]
write concern:
  says: MongoDB's setting for how many nodes must have a write before its OK. With w:1, that's only the primary, so a failover can lose it. With w:majority, it's a majority.
read preference:
  says: MongoDB's setting for which nodes a client reads from. The default is the primary. Reads from a secondary can be stale.
Patroni:
  says: A tool that gives PostgreSQL automatic failover. The primary has to keep renewing a leader key in a store such as etcd. If the key expires, a standby takes it and is promoted.
read replica:
  says: A follower that's there to answer reads. It's usually asynchronous, so its answers can be stale.
broker:
  says: Kafka's word for node. One broker leads some partitions and follows others.
controller:
  says: The part of Kafka that notices dead brokers, chooses each partition's leader and keeps the list of in-sync replicas.
Sentinel:
  says: A separate Redis process that watches a master, and promotes a replica if enough Sentinels agree that it's down and a majority of them approve. Plain Redis replicas never fail over by themselves.
remote_apply:
  says: The level of PostgreSQL's synchronous_commit at which a commit waits until the synchronous standbys show it. If it waits for all of them, reads there see every confirmed write. They still aren't linearizable, because each node shows a write at a different moment.
WAL:
  says: "The write-ahead log: a change goes into it before it goes into the tables. PostgreSQL sends its WAL to the standbys."
  also: [write-ahead log]
binlog:
  says: The binary log of MySQL and MariaDB. It lists the transactions that replicas copy.
  also: [binary log]
relay log:
  says: A MySQL or MariaDB replica's copy of the transactions that it has received. It applies them from there.
LSN:
  says: "A log sequence number: a position in PostgreSQL's WAL, counted in bytes."
  also: [log sequence number]
GTID:
  says: "A global transaction ID: a name that a transaction keeps on every MySQL or MariaDB server, so that a replica can say what it has."
offset:
  says: A record's position in a Kafka partition, counted from 0.
ISR:
  says: Kafka's list of a partition's in-sync replicas. With acks=all, a write waits for everybody on it, which may be the leader alone.
high watermark:
  says: In Kafka, the offset below which every in-sync replica has every record. Consumers can only read below it.
unclean election:
  says: Choosing a leader that wasn't in sync, because no other is left. Writes can go on, but acknowledged ones may be lost.
  also: [unclean leader election]
  aliases: { kafka: unclean.leader.election.enable }
timeline:
  says: One branch of PostgreSQL's history. Every promotion starts a new one.
RPO:
  says: "The recovery point objective: how many seconds of writes you can afford to lose."
  also: [recovery point objective]
  near: [recovery point]
RTO:
  says: "The recovery time objective: how long you can afford to be down."
  also: [recovery time objective]
  near: [recovery time]
STONITH:
  says: "“Shoot the other node in the head”: fencing an old leader by cutting its power."

# --- disks and backups ---
fsync:
  says: The system call that waits until a file's changes are on disk. Before it returns, a power cut can wipe them out, even though the program has written them.
  aliases: { postgresql: "fsync, synchronous_commit", mysql: "sync_binlog, innodb_flush_log_at_trx_commit", kafka: flush.messages, redis: appendfsync }
page cache:
  says: The memory in which the operating system holds written data until it goes to disk. It survives a program's crash, but not a power cut.
durability:
  says: The promise that an acknowledged write won't be lost. Always ask which failures it covers.
backup:
  says: A copy of the data as it was at an earlier time. Unlike a replica, it doesn't repeat your mistakes.
point-in-time recovery:
  says: Restoring a backup, and then replaying the saved log up to a moment that you choose.
  also: [PITR]

# --- the wider field ---
replication:
  says: Keeping copies of the same data on several machines, so that it survives a failure and more clients can read it.
consensus:
  says: Getting nodes to agree on one value, or on one order of entries, even though some of them fail. It needs a majority to make progress.
Raft:
  says: A consensus algorithm in which a majority elects the leader and must have every committed entry. etcd uses it, and so does this simulator's automatic failover.
  near: [etcd]
Paxos:
  says: A family of consensus algorithms that's older than Raft, and also rests on majorities. Any node can become the leader, and then has to fetch the entries that it lacks. This simulator doesn't model it.
Aurora:
  says: Amazon's version of MySQL and PostgreSQL that replicates in the storage layer. One writer and its read replicas share six copies in three zones, and a commit waits for four. This simulator doesn't model it.
Spanner:
  says: Google's sharded database. Each shard has a leader and replicates with Paxos, and a transaction across shards uses two-phase commit. This simulator doesn't model it.
learner:
  says: A node that copies the log but has no vote. A new node can catch up this way without changing the majority.
  also: [non-voting member]
statement-based replication:
  says: The log carries each request, and every node runs it again. A request that isn't deterministic leaves the nodes with different data.
  also: [SBR]
  near: [statement-based]
  aliases: { mysql: binlog_format = STATEMENT, mariadb: binlog_format = STATEMENT }
row-based replication:
  says: The log carries the rows that a write changed. Only the leader works anything out, and other programs can read the log too.
  also: [RBR, logical replication]
  near: [row-based]
  aliases: { postgresql: logical replication, mysql: binlog_format = ROW, mariadb: binlog_format = ROW }
physical replication:
  says: The log carries the bytes that changed on disk. The copy is exact, but it needs the same major version of the same database.
  also: [streaming replication]
  aliases: { postgresql: streaming replication }
deterministic:
  says: Always giving the same result for the same data and the same entry. A write that makes up an ID, or reads its node's clock, isn't.
state machine replication:
  says: Keeping nodes equal by giving them the same deterministic commands in the same order.
eventual consistency:
  says: If writes stop, all replicas end up with the same data. It doesn't say when, or what you'll read until then.
strong consistency:
  says: A loose name for reads that always see the latest acknowledged write. The exact term is linearizability.
high availability:
  says: Keeping a service running when a machine fails, usually with replicas and automatic failover.
  also: [HA]
  near: [highly available]
two-phase commit:
  says: A way to commit one transaction on several shards. Each first promises that it can, and then a coordinator tells them all to commit or abort. Unlike consensus, it needs a yes from all of them, and can block if the coordinator fails.
  also: [2PC]
search index:
  says: A copy of the data that's arranged for searching. Like a cache, it's derived from the database, so it can be rebuilt and never leads.
  near: [Elasticsearch, OpenSearch]
dual write:
  says: One change that an app sends to two systems, such as a database and a search index. They can end up with different orders, or with a write missing.
change data capture:
  says: Reading a database's log to keep another system up to date. PostgreSQL's form of it is logical decoding.
  also: [CDC]
  near: [logical decoding, Debezium]
outbox:
  says: A table of messages to send, written in the same transaction as the change that they describe. Another program passes them on.

# --- designing a system ---
single-leader replication:
  says: One node accepts all writes, and the others copy them. It's the pattern that this simulator shows.
  also: [leader-based replication, primary-backup, active-passive]
  near: [single-leader]
redundancy:
  says: Having more copies or machines than you need, so that one can fail. Replication is how the spare copies stay current.
fault tolerance:
  says: Carrying on although some parts have failed. Say which failures, and how many. High availability allows a short outage while another node takes over.
  near: [resilient]
single point of failure:
  says: A part whose failure stops the whole service, such as a leader that nothing can replace.
  also: [SPOF]
disaster recovery:
  says: Getting back to work after you lose a whole site or its data, from a distant replica or a backup. High availability handles everyday failures, such as one dead machine.
  also: [DR]
mean time to recovery:
  says: How long an outage lasts, on average.
  also: [MTTR]
SLO:
  says: A target for a service, such as 99.99% of requests answered. An SLA is a contract with a penalty for missing it.
  also: [service level objective]
read scalability:
  says: Answering more reads by adding followers. It doesn't help with writes, because each follower applies all of them.
  also: [read scaling]
  near: [read throughput, read capacity]
vertical scaling:
  says: Handling more load with a bigger machine. It's simpler than horizontal scaling, but ends with the biggest one that you can buy.
  also: [scale up]
  near: [scale vertically, bigger machine]
horizontal scaling:
  says: "Handling more load with more machines: replicas for reads, and shards for writes."
  also: [scale out]
  near: [scale horizontally]
bottleneck:
  says: The part that reaches its limit first, and so limits the whole system.
latency:
  says: How long one request takes. Throughput is how many finish in a second, and one can improve without the other.
headroom:
  says: Capacity that you leave unused, for peaks and failures.
unreplicated write:
  says: A write that only the leader has so far. A failover loses it, even if it was acknowledged.
process pause:
  says: A program stops for a while, and then carries on without knowing it. To the other nodes, it looks like a crash.
  also: [garbage collection pause, GC pause]
  near: [pause, stop-the-world]
service discovery:
  says: "How clients find the current leader: through DNS, a proxy, a virtual IP address, or by asking the nodes."
TTL:
  says: Time to live, which is how long a cached answer or a lease stays valid. After a failover, a client may use the old address from DNS for that long.
  also: [time to live]
proxy:
  says: A server between the clients and the nodes. Clients keep one address, and the proxy passes their connections on to whichever node leads.
  near: [HAProxy]
virtual IP:
  says: An IP address that belongs to whichever node leads, and moves in a failover. It normally can't leave its own network.
  also: [floating IP, VIP]
failover manager:
  says: A tool that notices a dead leader and promotes a follower, for databases that don't do that themselves.
  aliases: { postgresql: Patroni, mysql: Orchestrator, redis: Sentinel }
failback:
  says: Handing the lead back to the original leader after a failover. It first rejoins as a follower and catches up, and then you do a switchover.
  near: [fail back]
divergence:
  says: Replicas hold different data, and waiting won't fix it. A replica that only lags catches up by itself.
  also: [diverge]
convergence:
  says: Replicas end up with the same data once they've all received the same writes.
  also: [converge]
causal consistency:
  says: Nobody sees an effect before its cause, such as an answer before its question. Unlike with linearizability, unrelated writes may appear in different orders.
at-most-once:
  says: Sending a request without retries. It can't happen twice, but it may not happen at all.
at-least-once:
  says: Retrying a request until it's acknowledged. It may happen twice, unless it's idempotent.
recovery conflict:
  says: A query on a PostgreSQL standby needs rows or locks that replay is about to take away. Either replay waits, or the query is cancelled.
derived data:
  says: Data that can be rebuilt from another system's, such as a cache or a search index.
CP:
  says: "In a network partition, choosing consistency: the side without a quorum refuses requests."
AP:
  says: "In a network partition, choosing availability: both sides answer, and may disagree."

# --- shards and conflicts ---
sharding:
  says: Splitting the data, so that each part has its own leader. Replication copies the same data instead, and large systems do both.
  also: [partitioning]
shard key:
  says: The field that decides which shard a record belongs to.
  also: [partition key]
hash partitioning:
  says: Choosing a key's shard by its hash. That spreads the keys evenly, but a range scan has to ask every shard.
range partitioning:
  says: Giving each shard a range of keys. Scans are cheap, but keys that only grow, such as timestamps, all land on the last shard.
distributed transaction:
  says: A transaction that spans several shards or systems. It usually needs two-phase commit.
write conflict:
  says: Two nodes accept writes to the same key, and neither knows of the other's.
conflict resolution:
  says: "Deciding what to keep after a write conflict: the later timestamp, a merge of both, or whatever the application chooses."
CRDT:
  says: A data type, such as a counter or a set, whose replicas can be changed independently and merge to the same result in any order.
  also: [conflict-free replicated data type]
version vector:
  says: One counter for each replica, stored with a value. Comparing two shows whether one write came after the other, or whether they were concurrent and conflict. This simulator doesn't model it.
  near: [vector clock]
sloppy quorum:
  says: When a key's usual replicas can't be reached, other nodes take the write and count towards W. Unlike with a strict quorum, a read may then miss it. This simulator doesn't model it.
hinted handoff:
  says: A node keeps the writes for a replica that's down, and delivers them when it's back. This simulator doesn't model it.
anti-entropy:
  says: A background job that compares replicas, often with Merkle trees, and copies what's missing. Unlike read repair, it also reaches keys that nobody reads. This simulator doesn't model it.

# --- Raft's own words ---
RequestVote:
  says: Raft's message from a candidate to the other nodes. It carries the new term, and the index and term of the candidate's last entry.
AppendEntries:
  says: Raft's message from the leader to a follower, with new entries and the commit index. Without entries, it's a heartbeat.
  near: [append entries]
commit index:
  says: Raft's name for the highest entry that a node knows is committed. The node applies entries up to there, and lastApplied says how far it has got.
  also: [commitIndex]
matchIndex:
  says: Raft's name for the highest entry that the leader knows a follower has. It decides what's committed. nextIndex is only the leader's guess at what to send next.
log matching:
  says: Raft's guarantee that if two logs have an entry with the same index and term, they're identical up to that entry.
leader completeness:
  says: Raft's guarantee that the leaders of all later terms have every committed entry. It follows from the election restriction.
log compaction:
  says: Replacing the start of a log with a snapshot, so that it doesn't grow forever. A Raft follower that needs those entries gets InstallSnapshot instead. In Kafka, it means dropping old records, but keeping at least each key's latest.
membership change:
  says: Adding or removing a voter. Raft changes one at a time, or uses joint consensus, which needs a majority of both the old and the new members.
  also: [reconfiguration]

# --- other ways to replicate ---
cluster:
  says: A group of nodes that work as one service. Replication only copies the data; clustering usually adds membership and automatic failover.
  near: [ensemble]
mirroring:
  says: Keeping a complete copy of a database on a standby, for failover. It's one kind of replication, which can also copy single tables or serve reads.
log shipping:
  says: Copying finished log files to a standby. Streaming replication doesn't wait for a file to fill, so it lags less and loses less in a crash.
cascading replication:
  says: A follower passes the log on to other followers. That takes load off the leader, but each hop adds lag.
Group Replication:
  says: MySQL's mode in which a majority agrees on the order of transactions. Unlike classic replication, it replaces a failed primary by itself. InnoDB Cluster is built on it. This simulator doesn't model it.
Galera:
  says: A cluster for MariaDB and MySQL in which every node takes writes. Unlike classic replication, it checks for conflicts at commit, and only the side with a quorum carries on. This simulator doesn't model it.
ZooKeeper:
  says: A small replicated store that other systems use for leader election, locks and configuration, much like etcd. Its consensus protocol is called Zab.
KRaft:
  says: "Kafka's own version of Raft, with which its controllers replicate the cluster's metadata. It replaces ZooKeeper: since 4.0, Kafka only runs without it. Partitions still use in-sync replicas."
preferred leader:
  says: Kafka's name for the first replica in a partition's list. By default, the lead goes back to it once it's in sync again, which keeps the brokers balanced.
under-replicated partition:
  says: Kafka's name for a partition with fewer in-sync replicas than its replication factor. A broker is down or can't keep up, and rejoins the ISR once it has caught up.
TrueTime:
  says: Spanner's clock, which gives the earliest and the latest that the time could be. A commit waits out that uncertainty, so that timestamps follow the real order. This simulator doesn't model it.
