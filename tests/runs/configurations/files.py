"""Configuration files as people have them. Every ignored value has `SECRET` in it."""

SECRET = "hunter2"

POSTGRESQL = f"""# PostgreSQL configuration file
#synchronous_commit = off		# synchronization level;
listen_addresses = '{SECRET}.example, it''s # not a comment'	# what to listen on
primary_conninfo = 'host=db1 password={SECRET}'
synchronous_commit = local
Synchronous_Commit remote_write   # The equals sign is optional.
synchronous_standby_names = 'any 1 ("{SECRET}-east", {SECRET}_west, third)'
wal_sender_timeout = 1min
wal_keep_size = 1GB
fsync = off
include_dir '{SECRET}.d'
"""

PATRONI = f"""scope: {SECRET}
etcd: {{host: "{SECRET}:2379", ttl: 5}}
postgresql:
  authentication:
    superuser: &login {{username: postgres, password: {SECRET}}}
    rewind: *login
  parameters:
    synchronous_commit: "remote_apply"
bootstrap:
  dcs:
    ttl: 40  # seconds
    <<: {{loop_wait: 5, ttl: 90}}
    synchronous_mode: on
    postgresql:
      use_pg_rewind: yes
      parameters:
        synchronous_commit: off
        synchronous_standby_names: {SECRET}
  pg_hba:
    - host all {SECRET} 0.0.0.0/0 md5
failsafe_mode: true
watchdog:
  mode: off
"""

MYSQL = f"""[client]
password = "{SECRET}#1"
read_only = 1
{SECRET}

[MySQLd]
; The old names, as MySQL 5.7 has them.
plugin-load = "{SECRET}=semisync_master.so;rpl_semi_sync_slave=semisync_slave.so"
loose-rpl-semi-sync-master-enabled
loose_rpl_semi_sync_master_timeout = 1000000000000000000  # never
rpl_semi_sync_master_wait_for_slave_count='1'
relay-log-recovery = 1
skip-relay-log-recovery
sync_binlog=0
!includedir /etc/{SECRET}/
"""

MARIADB = f"""[server]
[mariadb-10.11]
rpl_semi_sync_master_enabled = ON
rpl_semi_sync_master_timeout = 2K
wsrep_sst_auth = root:{SECRET}
[mysqldump]
rpl_semi_sync_master_wait_point = AFTER_SYNC
"""

KAFKA = f"""! Broker 1
sasl.jaas.config=PlainLoginModule required \\
    password="{SECRET}" \\
    acks=0;
log.dirs=C:\\\\{SECRET}\\\\
default.replication.factor : 3
min.insync.replicas \\
    2
num.partitions=48
unclean.leader.election.enable=TRUE
{SECRET}
"""

REDIS = f"""# redis.conf
requirepass "{SECRET}"
masterauth {SECRET}
user {SECRET} on >{SECRET} ~* +@all
replicaof {SECRET}.example 6379
appendonly yes
sentinel monitor {SECRET} 10.0.0.1 6379 2
sentinel auth-pass {SECRET} {SECRET}
"""

ALL = (POSTGRESQL, PATRONI, MYSQL, MARIADB, KAFKA, REDIS)

_THREE_AND_TWO = "min.insync.replicas=2; replication-factor=3"
WRAPPED = {
    "compose with an anchor": (
        f"""x-common: &common
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: "2"
  KAFKA_PROCESS_ROLES: broker,controller
services:
  one: {{image: "confluentinc/cp-kafka:7.7", environment: {{<<: *common, KAFKA_SSL_KEY_PASSWORD: {SECRET}}}}}
  two: {{image: "confluentinc/cp-kafka:7.7", environment: *common}}
  three: {{image: "confluentinc/cp-kafka:7.7", environment: *common}}
  shop: {{image: {SECRET}, environment: [KAFKA_BOOTSTRAP_SERVERS=one]}}
""",
        _THREE_AND_TWO,
        [2, 3],
    ),
    "compose with flags": (
        f"""services:
  replica:
    image: mariadb:11
    command: --server-id=2 --read-only=1 --rpl-semi-sync-slave-enabled
  main:
    image: mariadb:11
    environment:
      - MARIADB_ROOT_PASSWORD={SECRET}
    command: >
      --server-id=1 --log-bin
      --rpl-semi-sync-master-enabled=ON
""",
        "nodes=2; rpl_semi_sync_master_enabled=ON",
        [11],
    ),
    "docker run": (
        f"""$ docker run -d --name db -e POSTGRES_PASSWORD={SECRET} postgres:17 \\
  -c synchronous_standby_names='ANY 1 ({SECRET}, b)'
""",
        "synchronous_standby_names=ANY 1 (b, c)",
        [2],
    ),
    "Bitnami's variables": (
        f"""export POSTGRESQL_REPLICATION_MODE=master
export POSTGRESQL_REPLICATION_PASSWORD='{SECRET}'
export POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS=1
export POSTGRESQL_SYNCHRONOUS_COMMIT_MODE="remote_apply"
""",
        "synchronous_commit=remote_apply; synchronous_standby_names=FIRST 1 (b, c)",
        [3, 4],
    ),
    "Spilo in a StatefulSet": (
        f"""apiVersion: v1
kind: Secret
stringData: {{password: {SECRET}}}
---
apiVersion: apps/v1
kind: StatefulSet
spec:
  replicas: 3
  containers:
    - image: spilo-17
      env:
        - name: SPILO_CONFIGURATION
          value: |
            bootstrap:
              dcs:
                synchronous_mode: true
""",
        "maximum_lag_on_failover=33554432; synchronous_mode=true; use_pg_rewind=true",
        [10, 16],
    ),
    "Zalando's operator": (
        f"""apiVersion: acid.zalan.do/v1
kind: postgresql
spec:
  teamId: {SECRET}
  numberOfInstances: 2
  patroni: {{synchronous_mode: true, maximum_lag_on_failover: 5}}
""",
        "maximum_lag_on_failover=5; nodes=2; synchronous_mode=true; use_pg_rewind=true",
        [3, 6],
    ),
    "Strimzi": (
        f"""apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {{name: {SECRET}}}
spec:
  kafka:
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
""",
        _THREE_AND_TWO,
        [7, 8],
    ),
    "Bitnami's chart": (
        f"""architecture: replication
auth: {{password: {SECRET}}}
replication: {{synchronousCommit: "on", numSynchronousReplicas: 1}}
readReplicas: {{replicaCount: 2}}
primary:
  extendedConfiguration: |
    wal_sender_timeout = 5s
""",
        "synchronous_commit=on; synchronous_standby_names=FIRST 1 (b, c); wal_sender_timeout=5000",
        [3, 7],
    ),
    "curl": (
        f"""[admin@db1 ~]$ curl -u admin:{SECRET} \\
  localhost:8008/config
{{"ttl": 40, "synchronous_mode": true}}[admin@db1 ~]$
""",
        "synchronous_mode=true; ttl=40",
        [3],
    ),
    "SHOW VARIABLES": (
        f"""mysql> SHOW VARIABLES;
+------------------------------+---------+
| Variable_name                | Value   |
+------------------------------+---------+
| report_password              | {SECRET} |
| rpl_semi_sync_source_enabled | ON      |
+------------------------------+---------+
2 rows in set (0.00 sec)
""",
        "rpl_semi_sync_source_enabled=ON",
        [6],
    ),
    "Redis in a compose file": (
        f"""services:
  main: {{image: redis, command: redis-server --requirepass {SECRET} --appendonly yes}}
  other: {{image: redis, command: redis-server --masterauth {SECRET} --replicaof main 6379}}
""",
        "appendonly=yes; nodes=2; sentinel=off",
        [2],
    ),
    "CONFIG GET": (
        f'db:6379> AUTH {SECRET}\n1) "masterauth"\n2) "{SECRET}"\n3) "repl-timeout"\n4) "5"\n',
        "repl-timeout=5; sentinel=off",
        [2, 4],
    ),
    "kafka-topics": (
        f"Topic: {SECRET}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2,segment.ms=9\n",
        _THREE_AND_TWO,
        [1],
    ),
}
"""Settings inside other things: the text, what it chooses, and the lines that are used."""
