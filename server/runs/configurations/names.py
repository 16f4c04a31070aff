"""Decides which of a file's names an answer may repeat.

A password can end up where a name belongs, as on a wrapped line, and nothing about its shape gives it
away. So a name only comes back if each of its words is one that real settings use.
"""

from __future__ import annotations

import re

_VOCABULARY = """
abbreviations abort above abs access accounts accuracy acks acl acllog acls action activate activation
active activedefrag activerehashing activities activity actors adaptive addr address addresses addrs adj
adjust admin advertise advertised after age aggregate ahead aio alarm algorithm algorithms aliases all alloc
allow allowed allowlist alter always analyze and annotate announce announced aof api append appenddirname
appendfilename appendfsync appendonly application applier apply archive arg args aria array as assignment
async at atomic attrs auth authentication authorizer auto autocommit autoextend autoinc autoincrement
automatic autorejoin autovacuum aux avg aware back backend backlog backslash backup basebackup basedir
basename batch batching behavior being bgsave bgwriter bias big bin bind binlog bitmapscan bits bk blackhole
blob block blocks bodies bonjour boolean boot bootstrap broker buf buff buffer buffering buffers builtin
bulk bundle busy bypass bytea bytes ca cacert cache caching cafile callbacks capacity capath case caseins
causal cert certfile certificates certification certifier certs cfg change character check checkpoint
checkpoints checks checksum checksums chroot chunk cipher ciphers ciphersuites citus class classes cleaner
cleaners cleanup clear client clients clone clonefrom cluster cmd cmp cmpmem codes collapse collate
collation collection collector cols column columns command commands comment comments commit commits
communication compat compile completion compliant component components compress compressed compression
compute concat concurrency concurrent cond condition config conflict conflicts confluent conforming conn
connect connected connection connections connectstring conninfo consistency console constraint constraints
consul consumer container control controldata controlled controller conversion conversions coordinator copy
copying core corrupt corrupted cost costs count counter counts cpu crash create creators crl crlpath cte ctl
current cursor curve daemonize data database databases datadir date dateformat datestyle datetime days db
dbfilename dbug dc dcs ddl deadlock deadlocks debug decode decoding dedicated deduplicate default defaults
defer deferrable deferred definition deflate defrag defragment degree del delay delayed delete deleted
delivery deny dependency depth des destdir destination desync detach detect device dh diag digest digests
digits dir direct directories directory dirs dirty disable disabled disconnect disconnections disk diskless
dist distribution div dive division do document domain donor doublewrite down drupal dump duplicates
duration dynamic ecdh effective effort election empty enable enabled encoding encrypt encryption end
endpoint endpoints enforce enforced engine engines entries epoch epochs eq equals error errors escape etcd
event eventbuffer events everyone everywhere eviction exact examined exclusion exclusive exec executed
execution executor exhibitor exit expansion expel expensive expire expired expiry explain explicit extend
extension external extra facility factor fail failover failsafe failure failures fast fatal fdatasync
features federated feedback fetch fetchers fields file filename files filesystem fill filter fips fk flags
flashback float flow flush flushing follower for force forced foreign format found fraction fragment free
freeze frequency frm from fsync ft full fulltext fully function functions fuzzy garbage gather gathermerge
gdb general generate generated generation generations geometry geqo get getopt gin gipk global globals grant
group groups gtid gtids handles handling handshake hash hashagg hashjoin hba headers heap heartbeat hello
help heuristic hex hidden high hints histogram histograms history hit hll hold home host hostname hostnames
hosts hot hours http https huge hwm hz id idempotence ident identification identified identifiers idle if
ignore image imbalance immediate in include inclusive incoming increment incremental index indexes
indexonlyscan indexscan infile info information init initdb initial initialize inline innodb insecure insert
instances instant instrument instrumentation insync inter interactive interleave internal interval
intervalstyle into intset invalidate invisible io iops ip is isam isolation isr isready iterations jaas
jemalloc jit jmx jobs join json kafka keep keepalive keepalives key keyfile keyring keys keyspace keystore
kickup kill known krb kubernetes label labels lag large latency launch lazy lazyfree lc leader len length
level lfu libraries library lifetime limit limits line linger link links linux list listen listener
listeners listpack lo load loadmodule local locale location lock locking locks log logfile logger loggers
logging logical login loglevel logo logs long loop loops loose low lower lru lsn lua lwm machine maintenance
majority malloc mandatory map margin mariadb marked markers mask master matching material maturity max
maxclients maximum maxmemory maxpages mdl mechanism mechanisms mem member members memlock memoize memory
merge mergejoin message messages metadata meter method methods metric metrics mgm mgmd migration
milliseconds min minimal minutes miss mmap mock mode modified monetary monitor mrr ms multiplier multixact
mutex myid myisam mysql mysqlx n name names namespace naptime native ndb ndbcluster ndbinfo neighbors
neighbour nestloop net network networking networks new ngram nice no node nodeid nodeids nodelay nofailover
noloadbalance non nostream nosync not note notice notification notify now null nulls num numa numbers
numeric objects observe offline offset offsets old on online only oom open operations operator optimization
optimize optimized optimizer option options opts order orig os output oversubscribe packet pad page
pagecache pages pairs parallel parameter parameters params parse parser partial participation partition
partitions partitionwise partner parts passphrase password passwords patch path paths patroni pause paxos
pct pending per percent percentage performance period permissions persist persisted persistent pg phase pid
pidfile ping plaintext plan planner pll plugin plugins pod point pointer points policy poll pool port ports
pos position postgres postgresql prealloc preamble precision pred predicate preemptive pref prefer prefetch
prefix preload prepare prepared preserve pretty previous primary print prio priority priv private privilege
privileges probes proc process processes processlist profiling program progress promote protected proto
protocol provider proxy prune pruning public pubsub purge pushdown pxc queries query queue queued queues
quick quorum quota quote rack raft ram random range rate ratio raw rbr rdb rdbchecksum rdbcompression read
readonly reads rebalance reboot recalc receive receiver reconfig reconnect recover recovery recs recursion
recursive recv recycle redo regex regexp register reject rejects relation relay release reload rename repair
repl replica replicaof replicas replicate replicated replicatefrom replication report reporters repository
request requests require res reserve reserved reset resolve restapi restart restore restrict result
retention retriable retries retrieve retry reuse revision revokes rewind rewrite rewritten rnd role roles
roll rollback rotate rotation rounds row rowid rowlock rows rpl rsa rseg rules run rwlock safe safety same
sample samples sampling sasl save scale scan scheduler scheduling schema scheme scope score script scripts
scrub search secondary seconds secure security seed seeds seeks segment segments sel select selection
selectivity selector self semaphore semi send sender senders sensitive sentinel seq seqscan seqscans
sequence serve server servers service services session set sets setup share shared short show shutdown
siblings silent simple single size skip slave slaveof slaves sleep slice slip slot slots slow slower slowlog
small snapshot socket sort source sp space sparse speed spin split splitting sporadic sql srv ssl sst stack
stage stages stale stall standard standby start startup stat state statement statements static statistics
stats status stmt stop stopword storage stored strategy stream streaming strict string strings strip style
subgraph subject subquery subscription suffix super superuser supervised support supports suppression
suspicious switch symbolic sync synchronize synchronous syncnode syncs syntax sys sysdate syslog system sz
table tables tablespace tablespaces tablestats tags target tc tcp temp template temporal temporary temptable
terminate terminology text than thp thread threads thresh threshold throttle tickets tidscan time timeline
timeout timer timestamp timestamps timezone timing title tls tmp tmpdir to toast token tokens topic topics
total trace traceback track tracking traditional transaction transactional transactions transform transid
transient transport tries trigger triggers truncate truncated trust truststore trx ttl tuple two type udfs
uid unclean uncompressed undo unique unit unix unixsocket unixsocketperm unreachable unsafe updatable update
updated updates upgrade url usage use usec used user username users userstat using uuid vacuum validate
validation value variables verbose verbosity verify version versioning view views virtual voters wait waits
wal warning warnings watchdog week weight windowing with wlock word work workaround worker workers worktable
wrap write writer writes ws wsrep xa xid xlog xmlbinary xmloption zero ziplist zlib zone zookeeper zset zstd
"""
"""The words in the names of the settings of PostgreSQL, Patroni, MySQL, MariaDB, Kafka and Redis."""
_WORDS = frozenset(_VOCABULARY.split())


def harmless(name: str) -> str:
    """Return a name if it can't be a secret, and otherwise an empty string."""
    return name if len(name) <= 80 and _WORDS.issuperset(re.split(r"[-_.]", name.lower())) else ""
