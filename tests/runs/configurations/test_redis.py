"""Redis's files and their wrappers. The real server is the judge of each spelling."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import closing
from typing import TYPE_CHECKING

import pytest

from server.hosts.real_servers.problems import ServerProblem
from server.hosts.real_servers.scratch import Scratch
from server.runs.configurations import answers
from server.runs.configurations.servers import redis
from server.runs.configurations.verdict import play_row
from server.runs.explore.ordinary_faults import FAULTS
from server.work import finish
from tests.runs.configurations.reading import check, setup_of
from tests.runs.configurations.real_programs import REFUSED, ours
from tests.support.real_servers import installed

if TYPE_CHECKING:
    from server.hosts.real_servers.redis import RedisCluster

SECRET = "passw0rd"
"""`check` looks for this in every result."""
SHARES = 16
MONITOR = "sentinel monitor m 127.0.0.1 0"
"""Nothing can listen on port 0, so this Sentinel calls nobody."""
WORDS = [
    *str.split(
        'yes YES no No y on true 1 0 always EverySec ye"s" \'yes\' "no" "no \'no\'x =yes yes; yes#why'
    ),
    *["", '""', '" yes"', "yes # why", "= yes", "yes no", r'"\x79es"', r"'\x79es'", r'"ye\s"', "\tyes\t"],
]
NUMBERS = [
    *str.split("0 1 5 +5 -1 -0 010 0x10 1e3 1.5 1,000 10s 10ms 1k 1KB 16kb 2m 2Mb 1g 1gb 1b 1t kb 1bk soon"),
    *str.split(
        "2147483647 2147483648 4294967297 9223372036854775807 9223372036854775808 99999999999999999999"
    ),
    *["", '""', '"5"', "' 5'", "'5 '", "1 mb", "5 # why"],
]
SAVES = [
    *[
        "",
        '""',
        "''",
        '" "',
        "60",
        "60 1",
        "60 0",
        "0 1",
        "60 -1",
        "+60 01",
        "60 1 300",
        "60s 1",
        "60 1 # why",
    ],
    *[
        '"60 1"',
        '"60" "1"',
        '"60 1" "300 10"',
        '60 ""',
        "900 1\nsave 300 10",
        '60 1\nsave ""',
        '""\nsave 60 1',
    ],
]
FILES = [
    *(f"{name} {word}" for name in ("appendonly", "appendfsync", "slave-serve-stale-data") for word in WORDS),
    *(
        f"{name} {number}"
        for name in ("repl-timeout", "repl-backlog-size", "min-slaves-to-write", "replica-priority")
        for number in NUMBERS
    ),
    *(f"{name} {number}" for name in redis.NAMES if name != "save" for number in ("0", "-1", "2147483648")),
    *(f"save {rules}" for rules in SAVES),
    *(f"slaveof {master}" for master in ("no one", "NO ONE", "127.0.0.1 0", "'127.0.0.1 0'", "127.0.0.1:0")),
    *(f"replicaof 127.0.0.1 {port}" for port in ("65536", "-1", "port", "0 # why")),
    *["APPENDONLY yes", '"appendonly" yes', "  appendonly yes\r", "appendonly=yes", "appendonly: yes"],
    *["append-only yes", "min_replicas_to_write 1", "min-replica-to-write 1", "repl-ping-slave-period 3"],
    *[
        "appendonly yes\nappendonly no",
        "appendonly on\nappendonly no",
        "replica-priority 1\nslave-priority 2",
    ],
    *["min-slaves-max-lag 3", "#appendonly yes", "; appendonly yes", "[redis]", "failover-timeout m 5"],
    *(f"{MONITOR} {number}" for number in NUMBERS),
    *(f"{MONITOR} 2\nsentinel {name} m {number}" for name in redis.SENTINEL_TIMES[:2] for number in NUMBERS),
    *(f"{MONITOR} 2\nsentinel master-reboot-down-after-period m {number}" for number in ("0", "-1")),
    f"SENTINEL Failover-Timeout 'm' 5\n{MONITOR} 1\nsentinel failover-timeout m 6",
    f"{MONITOR} 2\nsentinel failover-timeout M 5",
    f"{MONITOR} 2\nsentinel failover-timeout 5",
    f"{MONITOR} 2\nsentinel down-after-millisecond m 5",
    f"{MONITOR} 2\n{MONITOR} 2",
    f"{MONITOR} 2\nsentinel monitor other 127.0.0.1 0 1\nsentinel failover-timeout other 5",
    f"{MONITOR} 2\nsentinel resolve-hostnames on",
    "sentinel monitor m 127.0.0.1 65536 2",
    "sentinel monitor m localhost 0 2",
    "sentinel monitor m localhost 0 2\nsentinel resolve-hostnames YES",
]


@pytest.fixture
def cluster() -> Iterator[RedisCluster]:
    found = installed("redis")
    with closing(Scratch()) as found.scratch:
        yield found


def theirs(cluster: RedisCluster, text: str) -> dict[str, str] | str:
    try:
        return cluster.settings_from(text, is_sentinel="sentinel" in text.lower())
    except ServerProblem:
        return REFUSED


@pytest.mark.job("servers")
@pytest.mark.parametrize("share", range(SHARES))
def test_we_refuse_what_redis_refuses_and_read_the_rest_alike(cluster: RedisCluster, share: int) -> None:
    differences = []
    for text in FILES[share::SHARES]:
        real, meaning = theirs(cluster, text), ours(text, "redis")
        if isinstance(real, dict) and not isinstance(meaning, str):
            names = redis.PARAMETERS.keys() & real.keys()
            real = {name: real[name] for name in names}
            meaning = {name: meaning.value(name, redis.PARAMETERS[name].default) for name in names}
        if real != meaning:
            differences.append((text, real, meaning))
    assert differences == []


@pytest.mark.job("servers")
def test_every_setting_of_the_real_server_is_accepted_in_each_form(cluster: RedisCluster) -> None:
    """So no real name is taken for a misspelling."""
    real = cluster.settings_from(f"appendonly yes\nsave 60 1\nmasterauth {SECRET}")
    pairs = [(json.dumps(name), json.dumps(value)) for name, value in real.items()]
    forms = (
        [f"{at}) {item}" for at, item in enumerate((item for pair in pairs for item in pair), 1)],
        [f"{at}# {name} => {value}" for at, (name, value) in enumerate(pairs, 1)],
        [item for pair in real.items() for item in pair],
    )
    for rows in forms:
        check("\n".join(["127.0.0.1:6379> CONFIG GET *", *rows, ""]), {"chosen": "appendonly=yes"})


def compose(*services: str) -> str:
    return "services:\n" + "".join(f"  {each}\n" for each in services)


MASTER = f"main: {{image: 'redis:8', command: redis-server --appendonly yes --requirepass {SECRET}}}"
REPLICA = "other: {image: 'redis:8', command: [--slaveof, main, '6379', --masterauth, passw0rd], scale: 2}"
SCRIPT = f"""watcher:
    image: redis:8
    deploy: {{replicas: 3}}
    command: >
      sh -c 'echo "sentinel resolve-hostnames yes" > /etc/sentinel.conf &&
      echo "sentinel monitor m main 6379 2" >> /etc/sentinel.conf &&
      echo "sentinel auth-pass m {SECRET}" >> /etc/sentinel.conf &&
      echo "sentinel down-after-milliseconds m 1000" >> /etc/sentinel.conf &&
      redis-server /etc/sentinel.conf --sentinel'"""
HEREDOC = """watcher:
    image: redis:8
    scale: 3
    command:
      - sh
      - -c
      - |
        cat > s.conf <<EOF
        sentinel monitor m 10.0.0.1 6379 3
        sentinel auth-pass m passw0rd
        EOF
        exec redis-sentinel s.conf"""
BITNAMI = (
    "main: {image: bitnami/redis, environment: [REDIS_REPLICATION_MODE=master, REDIS_RDB_POLICY=60#1]}",
    "copy: {image: bitnami/redis, scale: 2, environment: [REDIS_REPLICATION_MODE=slave]}",
    "watcher: {image: bitnami/redis-sentinel, scale: 3, environment: {REDIS_SENTINEL_QUORUM: 1}}",
)
DATABASE = "db: {image: postgres, command: postgres -c wal_level=replica, scale: 2}"


@pytest.mark.parametrize(
    ("text", "right"),
    [
        ("slave-priority 5\nAPPENDONLY 'Yes'", {"chosen": "appendonly=yes; replica-priority=5"}),
        ("repl-backlog-size 1m", {"chosen": "repl-backlog-size=1000000"}),
        ("appendonly true", {"refused": "1: Redis wouldn't start: appendonly must be yes or no."}),
        ("appendonly yes # why", {"refused": "a comment needs a line of its own"}),
        ("repl-timeout 60s", {"refused": "without a unit"}),
        ("min-replica-to-write 1", {"refused": "Did you mean min-replicas-to-write?"}),
        (f'masterauth "{SECRET}', {"refused": "1: Redis wouldn't start: a quote"}),
        ("sentinel monitor m db 6379 2", {"refused": "1: Sentinel wouldn't start: since version 6.2"}),
        (f"{MONITOR} 2\nsentinel failover-timeout m 600s", {"problems": "2: Sentinel reads this as 600 ms"}),
        (f"{MONITOR} 4", {"no_verdict": "more Sentinels"}),
        (f"{MONITOR} 2\nsentinel master-reboot-down-after-period m 9", {"no_verdict": "master-reboot"}),
        ("sentinel monitor {{ name }} {{ host }} {{ port }} 1", {"chosen": "quorum=1", "title": "template"}),
        ("sentinel monitor m 10.0.0.1 6379 {{ quorum }}", {"no_verdict": "leaves quorum open"}),
        ("replicaof a 1\nappendonly {{ aof }}", {"no_verdict": "line 2 leaves appendonly open"}),
        ("replicaof a 1\n{{ name }} {{ value }}", {"no_verdict": "can insert any setting"}),
        ("cluster-enabled yes", {"no_verdict": "Redis Cluster"}),
        ("cluster-enabled yes\ncluster-enabled no\nreplicaof a 1", {"chosen": "sentinel=off"}),
        ("appendonly yes", {"no_verdict": "nothing here sets up replication"}),
        ("replicaof a 1\nmaxmemory 1gb\nmaxmemory-policy allkeys-lru", {"cautions": "3: With this policy"}),
        ("replicaof a 1\nWAIT 1 0", {"chosen": "numreplicas=1; sentinel=off; wait-timeout=0"}),
        ("replicaof a 1\nWAIT 1", {"refused": "2: WAIT takes"}),
        (compose(MASTER, REPLICA), {"chosen": "appendonly=yes; sentinel=off"}),
        (compose(MASTER, REPLICA, SCRIPT), {"chosen": "appendonly=yes; down-after-milliseconds=1000"}),
        (compose(MASTER, REPLICA, "sentinel: {build: .}"), {"no_verdict": "what line 4 does"}),
        (compose(MASTER, REPLICA, HEREDOC), {"chosen": "appendonly=yes; quorum=3"}),
        (compose(MASTER, REPLICA, SCRIPT.replace("3}", "1}")), {"no_verdict": "we found 1"}),
        (
            compose(MASTER, REPLICA, "w: {image: redis, scale: 3, command: redis-sentinel /s.conf}"),
            {"no_verdict": "a file"},
        ),
        (
            compose(MASTER.replace("--app", "/r.conf --app"), REPLICA),
            {"no_verdict": "line 2 brings in a file"},
        ),
        (compose(MASTER.replace("--appendonly yes", "--save"), REPLICA), {"chosen": "save=; sentinel=off"}),
        (compose(MASTER.replace("ly yes", "ly=yes"), REPLICA), {"refused": "2: Redis wouldn't start"}),
        (compose(MASTER, "tool: {image: redis, command: redis-cli ping}"), {"no_verdict": "only one server"}),
        (
            compose(*BITNAMI),
            {"chosen": "appendonly=yes; down-after-milliseconds=60000; failover-timeout=180000"},
        ),
        (compose(*BITNAMI), {"chosen": "quorum=1; save=60 1"}),
        (compose("a: {image: bitnami/redis-cluster}"), {"no_verdict": "Redis Cluster"}),
        (compose(DATABASE, MASTER.replace("yes", "on")), {"kind": "postgresql"}),
        (compose(DATABASE, MASTER, REPLICA), {"kind": "postgresql"}),
        ("docker run redis redis-server --min-replicas-to-write 1", {"chosen": "min-replicas-to-write=1"}),
        ("REDIS_REPLICATION_MODE=master\nREDIS_AOF_ENABLED=no", {"chosen": "appendonly=no"}),
        ("sentinel: {enabled: true, quorum: 2}", {"no_verdict": "own scripts"}),
        ("apiVersion: databases.spotahome.com/v1\nkind: RedisFailover\nspec: {}", {"no_verdict": "operator"}),
        (
            f"apiVersion: v1\nkind: ConfigMap\ndata:\n  redis.conf: |\n    appendonly yes\n"
            f"  sentinel.conf: |\n    {MONITOR} 1",
            {"chosen": "appendonly=yes; quorum=1"},
        ),
        (
            '1) "quorum"\n2) "3"\n3) "num-slaves"\n4) "1"\n5) "num-other-sentinels"\n6) "2"',
            {"chosen": "nodes=2; quorum=3"},
        ),
    ],
    ids=lambda value: str(value)[-40:],
)
def test_a_file_or_a_wrapper_gives_its_settings(text: str, right: dict[str, str]) -> None:
    check(text, right)


def test_a_script_that_yaml_has_folded_keeps_its_lines() -> None:
    used = setup_of(compose(MASTER, REPLICA, SCRIPT)).used
    assert {each.name: each.line for each in used} == {
        "appendonly": 2,
        "quorum": 9,
        "down-after-milliseconds": 11,
    }


def test_lines_with_passwords_and_users_come_back_as_numbers_only() -> None:
    """These secrets are words that real settings use, so only their place protects them."""
    lines = [
        "requirepass vacuum",
        "masterauth vacuum",
        "masteruser vacuum",
        "user vacuum on >vacuum ~* +@all",
    ]
    lines += ["sentinel auth-pass m vacuum", "sentinel sentinel-pass vacuum", "requirepass", "vacuum"]
    answer = finish(answers.read("\n".join([*lines, f"{MONITOR} 2"]).encode()))
    assert [each["name"] for each in answer["ignored"]] == [""] * len(lines)
    assert "vacuum" not in json.dumps(answer)


@pytest.mark.slow
def test_the_longest_row_finishes_with_the_default_timers() -> None:
    """Three Sentinels make far more messages than one store or controller."""
    setup = setup_of(f"{MONITOR} 2\nappendonly yes\nappendfsync always\nWAIT 1 0")
    system = setup.format.system
    two_down = next(each for each in FAULTS if each.name == "two-down")
    assert finish(play_row(two_down, system, system.configure(setup.settings))).is_complete


@pytest.mark.parametrize(
    ("lines", "used", "overridden"),
    [
        (["save 600 1", "save 30 500"], [2, 3], []),
        (["save 600 1", "save 30 500", 'save ""', "save 60 1"], [4, 5], [2, 3]),
    ],
)
def test_save_lines_count_until_an_empty_one(
    lines: list[str], used: list[int], overridden: list[int]
) -> None:
    setup = setup_of("\n".join(["replicaof 192.0.2.1 6379", *lines]), "redis")
    assert sorted(each.line for each in setup.used if each.name == "save") == used
    assert sorted(each.line for each in setup.ignored if each.name == "save") == overridden
