"""A cluster that wouldn't replicate or fail over gets no table, and an unread chart no false explanation."""

from __future__ import annotations

import json
import re

import pytest

from server.hosts.real_servers.problems import comes_true, wait_for
from server.runs.configurations import answers, hazards
from server.work import finish
from tests.runs.configurations.reading import check, setup_of
from tests.support.real_servers import installed, tell

WATCHED = "sentinel monitor m 10.0.0.1 6379 2\n"
LOCKED = f"{WATCHED}requirepass passw0rd\nappendonly no\n"
REPLICAS_LOGIN, SENTINELS_LOGIN = "masterauth passw0rd\n", "sentinel auth-pass m passw0rd\n"
KNOWN = "sentinel known-{} m 10.0.0.{} 6379\n".format
BROKER = "Topic: t ReplicationFactor: 3 Configs: min.insync.replicas=2\nnode.id=1\n"
COMBINED = f"{BROKER}process.roles=broker,controller\ncontroller.quorum.voters=1@a:9093"
LOGICAL = "wal_level = logical\nsynchronous_standby_names = "
MYSQL = "[mysqld]\nserver_id = 7\n"
PAIR = (
    "services:\n  a: {{image: redis, command: {}}}\n  b: {{image: redis, command: --replicaof a 1 {}}}".format
)
FINE = {"cautions": "", "no_power_verdict": ""}


@pytest.mark.parametrize(
    ("text", "right"),
    [
        (
            f'{WATCHED}rename-command CONFIG ""',
            {"no_verdict": "line 2 can keep", "cautions": "without CONFIG"},
        ),
        (f"{WATCHED}rename-command slaveof passw0rd", {"no_verdict": "failing over"}),
        (f"{WATCHED}rename-command CONFIG passw0rd\nsentinel rename-command m config passw0rd", FINE),
        (f'{WATCHED}rename-command FLUSHALL ""', FINE),
        ('replicaof a 1\nrename-command PSYNC ""', {"no_verdict": "replicating"}),
        (LOCKED + SENTINELS_LOGIN, {"no_verdict": "replicating", "cautions": "no masterauth"}),
        (LOCKED + REPLICAS_LOGIN, {"no_verdict": "failing over", "cautions": "no sentinel auth-pass"}),
        (LOCKED + REPLICAS_LOGIN + SENTINELS_LOGIN, FINE),
        (f'{LOCKED}requirepass ""', FINE),
        (f"{WATCHED}requirepass passw0rd", {"no_verdict": "failing over", "cautions": "a Sentinel's own"}),
        (f"{WATCHED}requirepass passw0rd\n{SENTINELS_LOGIN}", {"cautions": "no masterauth"}),
        ("requirepass\npassw0rd\nmasterauth\npassw0rd\nquorum\n2\nnum-slaves\n2", FINE),
        (PAIR("--requirepass passw0rd", ""), {"no_verdict": "replicating"}),
        (PAIR("--requirepass passw0rd", "--masterauth passw0rd"), {"cautions": "an old master"}),
        (PAIR("--port 1", "--replica-read-only no"), {"cautions": "3: A replica acknowledges"}),
        (f"{WATCHED}port 0\ntls-port 6379", {"no_verdict": "replicating"}),
        (f"{WATCHED}port 0\ntls-port 6379\ntls-replication yes", FINE),
        (f"{WATCHED}user default on nopass ~* &* +@all", FINE),
        (f"{WATCHED}user default on >passw0rd ~* +@all", {"cautions": "users' rights"}),
        (f"{WATCHED}protected-mode yes", {"cautions": "turns away"}),
        (f"{WATCHED}bind 127.0.0.1 -::1", {"cautions": "can't reach"}),
        (f"{WATCHED}bind 127.0.0.1 10.0.0.1\nclient-output-buffer-limit replica 256mb 64mb 60", FINE),
        (
            f"{WATCHED}client-output-buffer-limit slave 1mb 0 0\nclient-output-buffer-limit normal 0 0 0",
            {"cautions": "2: With so small"},
        ),
        (WATCHED + KNOWN("replica", 2), {"chosen": "nodes=2", "cautions": "only this replica"}),
        (WATCHED + KNOWN("sentinel", 2), {"no_verdict": "2 Sentinels in all"}),
        (WATCHED + "".join(KNOWN(role, at) for role in ("replica", "sentinel") for at in "23"), FINE),
        ("replicaof a 1", {"chosen": "sentinel=off"}),
        (f"{LOGICAL}'ANY 1 (*)'", {"cautions": "2: With wal_level = logical, * also matches"}),
        (f"{LOGICAL}'east, *'", {"cautions": "logical consumers"}),
        (f"{LOGICAL}'ANY 1 (east, west)'", FINE),
        ("hot_standby = on\nrecovery_target_timeline = current", {"no_verdict": "failing over"}),
        ("hot_standby = on\nrecovery_target_timeline = latest\nrecovery_target = ''", FINE),
        ("hot_standby = on\ndefault_transaction_read_only = {{ flag }}", FINE),
        ("ttl: 30\npostgresql: {use_slots: false}", {"cautions": "2: Without slots"}),
        (
            "synchronous_mode: 1\nsynchronous_mode_strict: 1\npostgresql: {parameters: {wal_level: logical}}",
            {"cautions": "2: With no standby left"},
        ),
        (COMBINED, {"no_verdict": "line 4 can keep", "cautions": "fewer than three controllers"}),
        (f"{COMBINED},2@b:9093", {"no_verdict": "failing over"}),
        (f"{COMBINED},2@b:9093,3@c:9093", FINE),
        (COMBINED.replace(",controller", ""), {"cautions": "fewer than three controllers"}),
        (f"{BROKER}offsets.topic.replication.factor=1", {"cautions": "one copy of consumers' offsets"}),
        (f"{BROKER}offsets.topic.replication.factor=3\nlog.retention.bytes=-1", FINE),
        *(
            (MYSQL + line, {"cautions": "3: With this value, a power cut", "no_power_verdict": "doublewrite"})
            for line in ("skip-innodb-doublewrite", "innodb_doublewrite=0", "innodb-doublewrite=DETECT_ONLY")
        ),
        (f"{MYSQL}skip-innodb-doublewrite\ninnodb_doublewrite", FINE),
        (f"{MYSQL}skip-networking", {"no_verdict": "replicating"}),
        (f"{MYSQL}skip_networking = OFF\nslave_skip_errors = OFF\nreplicate_do_db =", FINE),
        (f"{MYSQL}default-storage-engine = MyISAM", {"no_verdict": "keeping its data"}),
    ],
    ids=lambda value: str(value)[-40:],
)
def test_a_harmful_line_gets_a_warning_or_no_verdict(text: str, right: dict[str, str]) -> None:
    check(text, right)


BOTH = "services:\n  a:\n    image: redis\n    scale: 3\n    command: sh -c '{} & {}'".format
SENTINEL, SERVER = "redis-server s.conf --sentinel", "redis-server --replicaof a 1"
KAFKA_CHART = "controller:\n  extraConfig: |\n    num.partitions=6\n"


@pytest.mark.parametrize("is_chosen", [False, True])
@pytest.mark.parametrize(
    ("kind", "text"),
    [
        ("redis", "# Try {{ .Chart.Name }}\nredis:\n  config:\n    min-replicas-to-write: 1"),
        ("redis", "replica:\n  replicaCount: 4\nsentinel:\n  enabled: false"),
        ("redis", "sentinel:\n  enabled: true"),
        ("redis", BOTH(SENTINEL, SERVER)),
        ("redis", BOTH(SERVER, SENTINEL)),
        ("kafka", KAFKA_CHART),
        ("kafka", f"{KAFKA_CHART}topics:\n  - replicationFactor: 3"),
    ],
)
def test_an_unread_wrapper_gets_the_command_to_run(kind: str, text: str, is_chosen: bool) -> None:
    answer = json.dumps(finish(answers.read(text.encode(), kind * is_chosen)))
    assert {"redis": "CONFIG GET", "kafka": "--describe"}[kind] in answer
    for claim in ("template", "wouldn't start", "No container", "only one replica", "row.json"):
        assert claim not in answer


@pytest.mark.job("servers")
def test_the_replies_that_we_ask_of_redis_and_sentinel_get_a_verdict() -> None:
    with installed("redis", parameters={"quorum": "3"}) as cluster:
        questions = {"A": ("CONFIG", "GET", "*"), cluster.others[0]: ("SENTINEL", "MASTER", "mymaster")}
        for form in ("--raw", "--no-raw"):
            client = (
                cluster.program.with_name("redis-cli"),
                form,
                "--no-auth-warning",
                "-a",
                cluster.password,
                "-s",
            )
            replies = [
                cluster.scratch.run([*client, cluster.socket(name), *words])
                for name, words in questions.items()
            ]
            check("".join(replies), {"chosen": "quorum=3"})


def test_no_value_is_harmful_just_for_being_empty() -> None:
    """Servers print an unset setting that way."""
    tables = (hazards.REDIS, hazards.POSTGRESQL, hazards.PATRONI, hazards.MYSQL, hazards.KAFKA)
    found = [
        name for table in tables for name, each in table.by_name.items() if re.fullmatch(each.values, "")
    ]
    assert found == ["listen_addresses"]


@pytest.mark.job("servers")
@pytest.mark.parametrize("command", ["FLUSHALL", "REPLICAOF", "CONFIG", "SLAVEOF", "CLIENT", "EXEC"])
def test_a_renamed_command_gets_a_table_only_if_sentinel_really_fails_over(command: str) -> None:
    line = f'rename-command {command} ""\n'
    timers = {"down-after-milliseconds": "2000", "failover-timeout": "4000", "repl-diskless-sync-delay": "0"}
    with installed("redis", parameters=timers) as cluster:
        tell(cluster, "shutdown B,C")
        for node in "BC":
            file = cluster.scratch.root / f"{node}.conf"
            file.write_text(line + file.read_text("utf-8"), "utf-8")
        tell(cluster, "restart B,C")
        wait_for(lambda: all(cluster.details(node)["info"]["link"] == "up" for node in "BC"), "the replicas")
        tell(cluster, "kill A")
        assert comes_true(cluster.leader, 25) == (not setup_of(WATCHED + line).no_verdict)
