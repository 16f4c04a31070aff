"""The servers' own kinds of file: how to recognize each, and who reads it."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial

from server.runs.configurations import syntax
from server.runs.configurations.meaning import Meaning
from server.runs.configurations.servers import kafka, mysql, patroni, postgresql, redis
from server.runs.configurations.syntax import Reading, SettingLine
from server.simulator.systems import SYSTEMS, System
from server.simulator.systems.parameters import Values
from server.work import Work


@dataclass(frozen=True)
class FileFormat:
    """One kind of file."""

    title: str
    server: str
    """The program that reads it."""
    system: System
    read: Callable[[str], Reading]
    interpret: Callable[[list[SettingLine]], Work[Meaning]]
    signs: str
    """A pattern for the start of lines that are typical of it."""
    decisive: str
    """A pattern for the settings and tools that decide a verdict, in any tool's spelling."""
    settings: Values = field(default_factory=dict)
    """The first values of a run, before any line changes them."""
    show_command: str = ""
    """The command that prints a running server's settings in a form that we read."""
    overrides: str = ""
    """The things that win over the file without showing in it."""


_SYNCHRONOUS = (
    r"synchronous|num.?sync|(?<!a)sync.?(?:standby|commit|mode|repl)|fsync|full.?page.?writes|apply.?delay"
)
_SEMI_SYNC = (
    r"semi.?sync|wsrep|group.?replication|sync.?binlog|flush.?log.?at|(?:master|source)_delay"
    r"|orchestrator|maxscale|\bmha\b|mysql.?(?:router|failover)|createCluster"
)
_OPTION_SIGNS = (
    r"\[(?:mysql|mariadb|client|server\]|galera)|!include|(?:loose[-_])?(?:(?:skip|enable|disable)[-_])?"
    r"(?:rpl[-_]semi|innodb[-_]|server[-_]id|log[-_]bin|binlog[-_]|sync[-_]binlog|gtid[-_]|relay[-_]log|wsrep[-_]"
    r"|group[-_]replication|(?-i:datadir))"
)

FORMATS = {
    "postgresql": FileFormat(
        "postgresql.conf",
        "PostgreSQL",
        SYSTEMS["postgresql"],
        syntax.read_postgresql,
        postgresql.read,
        r"(?:listen_addresses|data_directory|shared_buffers|wal_\w+|m(?:ax|in)_wal_\w+|work_mem|fsync"
        r"|archive_mode|full_page_writes|shared_preload_libraries|max_replication_slots"
        r"|synchronous_(?:commit|standby_names?)|hot_standby|primary_conninfo|recovery_\w+)[ \t=]",
        f"{_SYNCHRONOUS}|wal.?level|failover|pgpool|repmgr|patroni",
        show_command="psql -c 'SHOW ALL'",
        overrides="ALTER SYSTEM, ALTER ROLE or a flag",
    ),
    "patroni": FileFormat(
        "patroni.yml",
        "Patroni",
        SYSTEMS["postgresql"],
        syntax.read_yaml,
        patroni.read,
        r"(?:bootstrap|scope|restapi|dcs|ttl|loop_wait|retry_timeout|synchronous_(?:mode|commit|standby)\w*"
        r"|failsafe_mode|maximum_lag_on_failover|use_pg_rewind|use_slots|data_dir|pg_hba)[ ]*:(?:\s|$)",
        f"{_SYNCHRONOUS}|loop.?wait|retry.?timeout|maximum.?lag|failsafe|standby.?(?:cluster|host)",
        {"patroni": "on"},
        "patronictl show-config",
        "a member's own postgresql section, ALTER SYSTEM or ALTER ROLE",
    ),
    "mysql": FileFormat(
        "my.cnf for MySQL",
        "MySQL",
        SYSTEMS["mysql"],
        syntax.read_options,
        partial(mysql.read, "mysql"),
        _OPTION_SIGNS,
        _SEMI_SYNC,
        show_command="mysql -t -e 'SHOW GLOBAL VARIABLES'",
        overrides="SET PERSIST, SET GLOBAL, a flag or a later option file",
    ),
    "mariadb": FileFormat(
        "my.cnf for MariaDB",
        "MariaDB",
        SYSTEMS["mariadb"],
        syntax.read_options,
        partial(mysql.read, "mariadb"),
        _OPTION_SIGNS,
        _SEMI_SYNC,
        show_command="mariadb -t -e 'SHOW GLOBAL VARIABLES'",
        overrides="SET GLOBAL, a flag or a later option file",
    ),
    "kafka": FileFormat(
        "server.properties",
        "Kafka",
        SYSTEMS["kafka"],
        syntax.read_properties,
        kafka.read,
        r"(?:broker\.|node\.id|process\.roles|(?:advertised\.)?listeners[ =]|log\.(?:dirs?|retention|flush)"
        r"|zookeeper\.connect|num\.partitions|min\.in\.?sync|default\.replication|unclean\.leader"
        r"|replica\.|offsets\.topic|acks[ =:])",
        r"min.?in.?sync|unclean.?leader|(?:--|default.?)replication.?factor|kafka_create_topics"
        r"|flush.?(?:interval.?)?messages|(?<![a-z])acks\b|\breplicationFactor:",
        {"replication-factor": 1, "flush": 30_000_000},
        kafka.DESCRIBE_TOPIC,
        "a topic's own value or a default that the cluster has stored",
    ),
    "redis": FileFormat(
        "redis.conf and sentinel.conf",
        "Redis",
        SYSTEMS["redis"],
        syntax.read_redis,
        redis.read,
        r" ?(?:sentinel +[a-z]+[a-z-]*|append(?:only|fsync)|(?:replica|slave)of|requirepass|masterauth"
        r"|dbfilename|(?:repl|replica|slave|min-replicas?|min-slaves?)-[a-z-]+|cluster-enabled|maxmemory"
        r"""|protected-mode|save(?= +["'\d]))[ \t=]""",
        r"append(?:only|fsync)|min.?(?:replicas|slaves).?(?:to|max)|(?:replica|slave).?priority|cluster.?enabled"
        r"|down.?after|failover.?timeout|sentinel.?(?:monitor|quorum)",
        show_command="redis-cli CONFIG GET '*'",
        overrides="CONFIG SET or a flag",
    ),
}
"""Every format, by its name in requests."""

_SIGNS = {name: re.compile(rf"[ \t]*+(#?)(?:{each.signs})", re.I) for name, each in FORMATS.items()}
_SETTING_WEIGHT = 100
"""How many commented-out settings count as much as one that's set. A shipped file may have only comments."""


def recognize(text: str) -> Work[str]:
    """Return the name of a text's format, or an empty string, pausing after every line.

    Every option file counts as `mysql` here: only its options can tell that it's MariaDB's."""
    scores = dict.fromkeys(FORMATS, 0)
    for line in text.split("\n"):
        for name, signs in _SIGNS.items():
            if found := signs.match(line):
                scores[name] += 1 if found[1] else _SETTING_WEIGHT
        yield
    best = max(scores, key=scores.__getitem__)
    return best if scores[best] else ""
