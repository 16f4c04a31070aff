"""Files that were once misread. Each one's first line states the right result."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.runs.configurations.examples import EXAMPLES
from server.runs.configurations.formats import FORMATS
from tests.runs.configurations.reading import check, setup_of

FOLDER = Path(__file__).with_name("cases")
SEMI_SYNC = "rpl_semi_sync_source_enabled=ON; rpl_semi_sync_source_timeout=3600000"
WAITS_FOR = f"{SEMI_SYNC}; rpl_semi_sync_source_wait_for_replica_count="
RIGHT = {
    "galera-unnamed.cnf": {"no_verdict": "Galera"},
    "galera-gets-a-verdict.cnf": {"no_verdict": "Galera"},
    "comment-picks-the-system.cnf": {"kind": "mysql", "chosen": f"{WAITS_FOR}2"},
    "kafka-variables.env": {"chosen": "min.insync.replicas=2; replication-factor=3"},
    "helm-values.yaml": {"chosen": "synchronous_mode=true; synchronous_mode_strict=true"},
    "other-operator.yaml": {"no_verdict": "CloudNativePG"},
    "short-timers.yml": {"chosen": "synchronous_mode=true; ttl=20", "problems": "5: Patroni raises ttl"},
    "three-acknowledgements.cnf": {"chosen": f"nodes=4; {WAITS_FOR}3"},
    "filter-drops-writes.cnf": {"cautions": "7: Writes that this filters out reach no replica"},
    "torn-pages.conf": {
        "cautions": "3: With this value, a power cut",
        "no_power_verdict": "full_page_writes",
    },
    "no-replication.conf": {"no_verdict": "no standby can connect"},
    "paused.yml": {"cautions": "3: A paused Patroni promotes nobody", "chosen": "pause=true"},
    "template.conf.j2": {"title": "template", "chosen": "ANY 1 (b, c)"},
    "config-map.yaml": {"title": "ConfigMap", "chosen": "ANY 1 (b, c)"},
    "with-prompt.txt": {"kind": "patroni", "chosen": "synchronous_mode=true"},
    "rest-answer.json": {"kind": "patroni", "chosen": "synchronous_mode=true"},
    "wrapped-password.cnf": {"kind": "mysql"},
}
ON = "[mysqld]\nrpl_semi_sync_source_enabled"


@pytest.mark.parametrize("path", sorted(FOLDER.iterdir()), ids=lambda path: path.stem)
def test_a_case_gives_its_stated_result(path: Path) -> None:
    """The result is the same without the line that states it."""
    right, text = RIGHT[path.stem if path.stem in RIGHT else path.name], path.read_text("utf-8")
    check(text, right)
    check("\n" + text.partition("\n")[2], right)


@pytest.mark.parametrize(
    ("text", "right"),
    [
        (f"{ON}=yes", {"chosen": "enabled=OFF", "problems": "2: MySQL reads this value as OFF"}),
        ("[mariadb]\nrpl_semi_sync_master_enabled=yes", {"chosen": "enabled=OFF", "problems": "2: MariaDB"}),
        (
            "[mysqld]\nloose-rpl_semi_sync_master_enabled=1\nplugin-load-add=semisync_source.so",
            {"chosen": "", "problems": "2: MySQL ignores this line: the plugin semisync_source"},
        ),
        ("[mysqld-5.7]\nrpl_semi_sync_master_enabled=1", {"chosen": "", "problems": "2: Only version 5.7"}),
        ("[mariadb-5.5]\nrpl_semi_sync_master_enabled=1", {"chosen": "", "problems": "2: Only version 5.5"}),
        (f"{ON.upper()}=1", {"refused": "2: MySQL wouldn't start: it only knows option names in lower case"}),
        ("[mysqld]\nloose-RPL_SEMI_SYNC_SOURCE_ENABLED=1", {"chosen": "", "problems": "2: MySQL ignores"}),
        ("[mariadb]\nRPL_SEMI_SYNC_MASTER_ENABLED=1", {"chosen": "enabled=ON"}),
        ("[mariadb]\nenable-rpl_semi_sync_master_enabled=0", {"chosen": "enabled=OFF"}),
        ("[mariadb]\nskip-rpl_semi_sync_master_enabled=0", {"chosen": "enabled=ON"}),
        ("[mysqld]\nrpl_semi_sync_source_timeout=10s", {"refused": "2: MySQL wouldn't start"}),
        ("rpl_semi_sync_source_timeout=1min", {"chosen": "=1048576", "problems": "as 1048576"}),
        (f"{ON}=1\nrpl_semi_sync_source_wait_no_replica=OFF", {"no_verdict": "stops waiting"}),
        ("[mysqld]\nrpl_semi_sync_replica_enabled=1", {"no_verdict": "replica's side"}),
        ("[mysqld]\nloose-group_replication_group_name=x", {"no_verdict": "Group Replication"}),
        ("[mysqld]\nserver_id=1\nskip-log-bin", {"no_verdict": "binary log is off"}),
        ("[mysqld]\ninnodb_buffer_pool_size=1G", {"no_verdict": "nothing here sets up replication"}),
        ("[mariadb]\nlog_bin\nwsrep_on=OFF\nwsrep_provider=x", {"no_power_verdict": "sync_binlog"}),
        ("[mariadb]\nlog_bin\nsync_binlog=1", {"no_power_verdict": ""}),
        ("[mysqld1]\nserver_id=1", {"no_verdict": "several servers"}),
        ("postgresql: {parameters: {Synchronous_Commit: off}}", {"chosen": "synchronous_commit=off"}),
        ("ttl: 45s", {"problems": "1: Patroni needs a plain number", "no_verdict": "reject"}),
        (
            "ttl: 20",
            {"chosen": "loop_wait=1; retry_timeout=9; ttl=20", "problems": "lowers loop_wait to 1 s"},
        ),
        ("scope: a\ncitus: {group: 0, database: b}", {"problems": "quorum", "no_verdict": "quorum mode"}),
        (
            "scope: shop\nbootstrap:\n  dcs:\n    synchronous_mode: true\n    synchronous_mode_strict: true",
            {"cautions": "4: Patroni reads bootstrap.dcs only when it creates the cluster"},
        ),
        ("synchronous_mode: true\nsynchronous_mode_strict: true", {"cautions": ""}),
        ("bootstrap:\ntags: {nofailover: true}", {"cautions": "2: This member is never promoted"}),
        ("bootstrap:\ntags: {failover_priority: 0}", {"cautions": "2: This member is never promoted"}),
        ("bootstrap:\ntags: {nosync: true}", {"cautions": "2: This member is never a synchronous"}),
        ("bootstrap:\ntags: {nofailover: false, nosync: false}", {"cautions": ""}),
        ("synchronous_mode: on\nsynchronous_node_count: 2", {"no_verdict": "synchronous_node_count"}),
        ("synchronous_mode_strict: on", {"problems": "unless synchronous_mode is on"}),
        ("ttl: 30\nstandby_cluster: {host: a}", {"no_verdict": "standby cluster"}),
        ("synchronous_standby_names = *", {"refused": "1: PostgreSQL wouldn't start"}),
        ("synchronous_standby_names = s1,s2", {"refused": "1: PostgreSQL wouldn't start"}),
        ("wal_sender_timeout = 1.5s", {"refused": "1: PostgreSQL wouldn't start"}),
        *(
            (f"wal_level = replica\nfsync = {each}", {"cautions": "2: With this"})
            for each in ("f", "n", "of")
        ),
        (r"""synchronous_standby_names = 'ANY 1 (\"a\", b)'""", {"chosen": "ANY 1 (b, c)"}),
        ("wal_sender_timeout = 010", {"problems": "reads this as 8 ms"}),
        ("shared_buffers = 1GB", {"no_verdict": "nothing here sets up replication"}),
        ("wal_level = replica\nshared_preload_libraries = 'repmgr'", {"no_verdict": "repmgr"}),
        ("unclean.leader.election.enable=yes", {"refused": "1: Kafka wouldn't start"}),
        ("replica.lag.time.max.ms=30s", {"refused": "1: Kafka wouldn't start"}),
        ("default.replication.factor=3\nmin.in.sync.replicas=2", {"problems": "Did you mean min.insync"}),
        ("[mysqld]\nserver_id = #ID", {"refused": "2: MySQL wouldn't start: server_id must"}),
        ("[mysqld]\nserver_id = 1\nbinlog_format =", {"refused": "3: MySQL wouldn't start: binlog_format"}),
        ("max_wal_senders = N", {"refused": "1: PostgreSQL wouldn't start"}),
        ("broker.id=1", {"no_verdict": "only one replica"}),
    ],
    ids=lambda value: str(value)[-40:],
)
def test_each_server_reads_in_its_own_way(text: str, right: dict[str, str]) -> None:
    """The page says so where a line doesn't do what it seems to, and withholds what it can't judge."""
    check(text, right)


@pytest.mark.parametrize("title", EXAMPLES)
def test_an_example_is_recognized_and_gets_a_verdict(title: str) -> None:
    """Its title begins with its server, and each server has one."""
    setup = setup_of(EXAMPLES[title])
    assert (setup.format.server, setup.no_verdict) == (title.split()[0], "")
    assert {each.split()[0] for each in EXAMPLES} == {each.server for each in FORMATS.values()}
