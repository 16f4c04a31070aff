"""Files to start from, for somebody who has none to paste. Some are good, and some are risky."""

from __future__ import annotations

EXAMPLES = {
    "PostgreSQL with two standbys": """\
# postgresql.conf
listen_addresses = '*'
wal_level = replica
max_wal_senders = 10
hot_standby = on
synchronous_commit = on
""",
    "PostgreSQL that waits for either standby": """\
# postgresql.conf
listen_addresses = '*'
wal_level = replica
synchronous_commit = on
synchronous_standby_names = 'ANY 1 (east, west)'
wal_sender_timeout = 30s
""",
    "Patroni with its usual settings": """\
# patroni.yml
scope: shop
name: db1
bootstrap:
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 1048576
    postgresql:
      use_pg_rewind: true
""",
    "Patroni in strict synchronous mode": """\
$ patronictl show-config
loop_wait: 10
postgresql:
  use_pg_rewind: true
retry_timeout: 10
synchronous_mode: true
synchronous_mode_strict: true
ttl: 30
""",
    "MySQL with semi-sync": """\
# my.cnf
[mysqld]
server_id = 1
gtid_mode = ON
enforce_gtid_consistency = ON
plugin_load_add = semisync_source.so
plugin_load_add = semisync_replica.so
rpl_semi_sync_source_enabled = ON
rpl_semi_sync_source_timeout = 1000
rpl_semi_sync_replica_enabled = ON
""",
    "MariaDB with semi-sync set to yes": """\
# my.cnf
[mariadb]
server_id = 1
log_bin
sync_binlog = 1
rpl_semi_sync_master_enabled = yes
rpl_semi_sync_slave_enabled = ON
""",
    "Kafka with three replicas": """\
# server.properties
process.roles=broker,controller
node.id=1
default.replication.factor=3
unclean.leader.election.enable=true
""",
    "Kafka in a compose file": """\
# compose.yaml
x-settings: &settings
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
services:
  kafka1: {image: apache/kafka, environment: {<<: *settings, KAFKA_NODE_ID: 1}}
  kafka2: {image: apache/kafka, environment: {<<: *settings, KAFKA_NODE_ID: 2}}
  kafka3: {image: apache/kafka, environment: {<<: *settings, KAFKA_NODE_ID: 3}}
""",
    "Redis with Sentinel and no persistence": """\
# redis.conf
save ""
appendonly no
min-replicas-to-write 1

# sentinel.conf
sentinel monitor mymaster 10.0.0.1 6379 2
sentinel down-after-milliseconds mymaster 5000
sentinel failover-timeout mymaster 60000
""",
}
"""Each file's text, by its title."""
