"""Settings that the simulator lacks, but that can defeat replication, failover or durability.

They come from each server's own list of settings. Those that depend on a second line are in `servers/`.
The selection is model-labelled.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from server.runs.configurations.meaning import Harm, Meaning
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.syntax import SettingLine


class Hazard(NamedTuple):
    """Some settings, and the values with which they do harm."""

    names: str
    """Their names, with spaces between them."""
    values: str
    """A pattern for the whole value, in lower case."""
    says: str
    harm: Harm = Harm.POSSIBLE


class Hazards:
    """One server's hazards, by name."""

    def __init__(self, *hazards: Hazard) -> None:
        self.by_name = {name: each for each in hazards for name in each.names.split()}

    def check(self, meaning: Meaning, values: Iterable[tuple[SettingLine, str, str]]) -> None:
        """Warn of each harmful one among the lines that count, given with their plain names and values."""
        for line, name, value in values:
            hazard, text = self.by_name.get(name), value[:500].strip().lower()
            if hazard and UNFILLED.lower() not in text and re.fullmatch(hazard.values, text):
                meaning.endanger(line, hazard.says, hazard.harm, name)


_ON, _OFF = "on|t|tr|tru|true|y|ye|yes|1", "of|off|f|fa|fal|fals|false|n|no|0"
_POSITIVE = r"[1-9]\w*"
_LOOPBACK = r"(?:localhost|127\.[\d.]++|\[?::1\]?)"
_ONLY_LOOPBACK = rf"(?>-?{_LOOPBACK}(?::\d++)?[ ,]*+)++"
_TEMPORARY = r"(?:.*,)?/(?:tmp|dev/shm)(?:[/,].*)?"
_UNREACHABLE = "Other machines can't reach this address, so nothing replicates or fails over between them."
_ERASED = "Many systems empty this folder when they start, so a power cut can erase all the data."
_READ_ONLY = "With this value, clients can't write, even after a promotion."
TORN = (
    "With this value, a power cut can leave half-written pages that corrupt the data. The simulator "
    "doesn't model that."
)

REDIS = Hazards(
    Hazard("bind replica-announce-ip", _ONLY_LOOPBACK, _UNREACHABLE),
    Hazard("replica-read-only", "no", "A replica acknowledges writes of its own, and a resync erases them."),
    Hazard("replica-ignore-maxmemory", "no", "A replica can evict keys that its master still has."),
    Hazard("replica-ignore-disk-write-errors", "yes", "A replica confirms writes that it can't store."),
    Hazard("stop-writes-on-bgsave-error", "no", "Redis goes on taking writes while its snapshots fail."),
    Hazard("aof-load-truncated", "no", "After a power cut, Redis may not start until you repair its AOF."),
    Hazard("aof-load-corrupt-tail-max-size", _POSITIVE, "Redis drops a damaged end of its AOF at a start."),
    Hazard("repl-diskless-load", "flushdb", "A replica is left empty if its master fails during a resync."),
    Hazard("propagation-error-behavior", "panic.*", "One command that fails on the replicas stops them all."),
    Hazard("shutdown-timeout", "0", "A master that's shut down doesn't wait for replicas that are behind."),
    Hazard(
        "shutdown-on-sigterm shutdown-on-sigint",
        ".*(?:nosave|now|force).*",
        "A clean shutdown can lose writes: it may not save them, or wait for the replicas.",
    ),
    Hazard(
        "client-output-buffer-limit",
        r"(?:.* )?(?:replica|slave) [1-9](?:\d{0,6}b?|\d{0,3}kb?|mb?) .*",
        "With so small a buffer, a busy master drops its replicas, and a resync may never finish.",
    ),
    Hazard(
        "aclfile",
        ".+",
        "We can't see these users. Replicas and Sentinels need one that allows their commands.",
    ),
    Hazard("dir", _TEMPORARY, "If a server keeps its data here, restarting the machine may erase it."),
)

_POSTGRESQL_ANYWHERE = (
    Hazard("default_transaction_read_only", _ON, _READ_ONLY, Harm.WRITES),
    Hazard("data_sync_retry", _ON, "On Linux, retrying a failed flush can lose commits without an error."),
    Hazard(
        "zero_damaged_pages ignore_checksum_failure ignore_invalid_pages",
        _ON,
        "This is for rescuing a damaged database. It can lose rows, or spread the damage.",
    ),
    Hazard(
        "max_standby_streaming_delay max_standby_archive_delay",
        "-1",
        "One long query on a standby can hold up its replay, and so its promotion.",
    ),
    Hazard(
        "max_slot_wal_keep_size",
        r"\d.*",
        "A standby that falls further behind than this needs an archive or a new base backup.",
    ),
    Hazard(
        "archive_command",
        r"(?:\S*/)?true|:|cd \.|exit 0",
        "This archives nothing, so a standby can't catch up from an archive.",
    ),
    Hazard("data_directory data_dir", _TEMPORARY, _ERASED, Harm.POWER),
)
POSTGRESQL = Hazards(
    *_POSTGRESQL_ANYWHERE,
    Hazard("listen_addresses", f"|{_ONLY_LOOPBACK}", _UNREACHABLE),
    Hazard(
        "max_wal_senders",
        "1",
        "Only one standby can connect, and none during a base backup.",
        Harm.REPLICATION,
    ),
    Hazard("max_replication_slots", "0", "A standby that asks for a slot can't stream."),
    Hazard(
        "primary_slot_name",
        ".+",
        "Slots aren't copied. After a failover, create this one on the new primary.",
    ),
    Hazard("hot_standby", _OFF, "Standbys take no queries, so you can't ask them which has the most WAL."),
    Hazard("restart_after_crash", _OFF, "If one session crashes, the server stays down until it's started."),
    Hazard(
        "recovery_target recovery_target_lsn recovery_target_name recovery_target_time recovery_target_xid",
        ".+",
        "A standby stops replaying when it reaches this target.",
        Harm.REPLICATION,
    ),
    Hazard(
        "recovery_target_timeline",
        r"current|\d.*",
        "A standby won't follow a promoted one onto its new timeline.",
        Harm.FAILOVER,
    ),
)
PATRONI = Hazards(
    *_POSTGRESQL_ANYWHERE,
    Hazard("listen connect_address", _ONLY_LOOPBACK, _UNREACHABLE),
    Hazard("use_slots", _OFF, "Without slots, the primary can remove WAL that a standby still needs."),
    Hazard(
        "primary_start_timeout master_start_timeout",
        _POSITIVE,
        "If only PostgreSQL crashes, a failover can wait this long. In our tries, the whole machine fails.",
    ),
    Hazard(
        "remove_data_directory_on_rewind_failure remove_data_directory_on_diverged_timelines",
        _ON,
        "Patroni may erase an old primary, with any commits that only it has.",
    ),
    Hazard("pre_promote", ".+", "If this script fails, Patroni doesn't promote. We assume that it succeeds."),
    Hazard(
        "mode",
        "required?",
        "A member without a working watchdog is never promoted. We assume that each has one.",
    ),
)

_DRIFTS = "With this value, a replica's data can come to differ without an error."
MYSQL = Hazards(
    Hazard("innodb_doublewrite", f"{_OFF}|detect_only", TORN, Harm.POWER),
    Hazard(
        "innodb_flush_method",
        "nosync|littlesync|o_direct_no_fsync",
        "This leaves out some flushes, so a power cut can lose commits.",
        Harm.POWER,
    ),
    Hazard("debug_no_sync", _ON, "This leaves out flushes, so a power cut can lose commits.", Harm.POWER),
    Hazard("innodb_log_checksums", _OFF, "Recovery can't tell if the redo log is half written.", Harm.POWER),
    Hazard("datadir innodb_log_group_home_dir log_bin relay_log", _TEMPORARY, _ERASED, Harm.POWER),
    Hazard(
        "super_read_only", _ON, "After a restart, no server takes writes until you turn this off.", Harm.POWER
    ),
    Hazard(
        "default_storage_engine enforce_storage_engine",
        "myisam|aria|memory|heap|blackhole|csv|archive",
        "This engine has no transactions, so a crash can lose rows. The simulator models InnoDB.",
        Harm.DURABILITY,
    ),
    Hazard("innodb_read_only transaction_read_only offline_mode", _ON, _READ_ONLY, Harm.WRITES),
    Hazard(
        "innodb_force_recovery",
        _POSITIVE,
        "This is for rescuing a damaged database, not for running one.",
        Harm.WRITES,
    ),
    Hazard("server_id", "0", "A server with this id can neither have replicas nor be one.", Harm.REPLICATION),
    Hazard("skip_networking", _ON, "Replicas need TCP, so none can connect.", Harm.REPLICATION),
    Hazard(
        "init_connect",
        ".*sql_log_bin.*",
        "Writes that skip the binary log reach no replica.",
        Harm.REPLICATION,
    ),
    Hazard("bind_address", _ONLY_LOOPBACK, _UNREACHABLE),
    Hazard(
        "skip_replica_start skip_slave_start",
        _ON,
        "After a restart, a replica copies and confirms nothing until you run START REPLICA.",
        Harm.POWER,
    ),
    Hazard(
        "log_replica_updates log_slave_updates",
        _OFF,
        "A promoted replica can't send the others what they've missed.",
    ),
    Hazard(
        "gtid_mode", "off.*|0|1", "Without GTIDs, you have to work out each replica's position at a failover."
    ),
    Hazard(
        "binlog_error_action", "ignore_error", "If the binary log fails, commits go on and reach no replica."
    ),
    Hazard(
        "binlog_expire_logs_seconds",
        r"[1-9]\d{0,3}",
        "A replica that's away for longer may have to be rebuilt.",
    ),
    Hazard("master_retry_count", "[1-9]", "A replica gives up after this many attempts to reconnect."),
    Hazard("sync_relay_log", "0", "A replica that loses power can lose commits that it has confirmed."),
    Hazard(
        "replica_preserve_commit_order slave_preserve_commit_order",
        _OFF,
        "A replica that crashes can have gaps among its transactions.",
    ),
    Hazard("replica_skip_errors slave_skip_errors", "(?!off).+", _DRIFTS),
    Hazard("replica_exec_mode slave_exec_mode", "idempotent", _DRIFTS),
    Hazard("replica_type_conversions slave_type_conversions", ".*all_lossy.*", _DRIFTS),
    Hazard("replicate_events_marked_for_skip", "filter.*", _DRIFTS),
    Hazard("replicate_rewrite_db", ".+", _DRIFTS),
)

_ONE_COPY = "There's only one copy of {}. One crash makes it unavailable, and one lost disk erases it."
_EXPIRES = "Kafka deletes records beyond this limit, even if nobody has read them."
KAFKA = Hazards(
    Hazard("offsets.topic.replication.factor", "1", _ONE_COPY.format("consumers' offsets")),
    Hazard("transaction.state.log.replication.factor", "1", _ONE_COPY.format("transactions' state")),
    Hazard("share.coordinator.state.topic.replication.factor", "1", _ONE_COPY.format("share groups' state")),
    Hazard(
        "transaction.state.log.min.isr share.coordinator.state.topic.min.isr",
        "1",
        "This internal topic acknowledges writes that only one broker has.",
    ),
    Hazard("log.dir log.dirs metadata.log.dir", _TEMPORARY, _ERASED),
    Hazard("advertised.listeners", rf"(?>\w++://{_LOOPBACK}:\d++[ ,]*+)++", _UNREACHABLE),
    Hazard(
        "controlled.shutdown.enable",
        "false",
        "A broker that's shut down doesn't hand over its partitions first.",
    ),
    Hazard("log.retention.bytes", r"\d+", _EXPIRES),
    Hazard("log.retention.ms", r"\d{1,6}", _EXPIRES),
    Hazard("log.retention.minutes", r"1?\d", _EXPIRES),
    Hazard(
        "enable.idempotence", "false", "A producer's retries after a failover can repeat or reorder records."
    ),
)
