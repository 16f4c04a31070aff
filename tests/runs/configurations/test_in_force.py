"""A value that the server ignores gets no verdict, and the output that we ask for brings one."""

from __future__ import annotations

import pytest

from tests.runs.configurations.reading import check, chosen, setup_of

MINIMUM, UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"
TWO_OF_THREE = f"default.replication.factor=3\n{MINIMUM}=2\n"
BROKER, CONTROLLER = (f"process.roles={role}\n{TWO_OF_THREE}" for role in ("broker", "controller"))
COMBINED = f"process.roles=broker,controller\n{TWO_OF_THREE}"
ASKS = {"no_verdict": "--describe --topic <topic>"}
FROM_FILE, FROM_TOPIC = (
    f"All configs for topic t are:\n  {UNCLEAN}=true sensitive=false synonyms={{{origin}:{UNCLEAN}=true}}\n"
    for origin in ("STATIC_BROKER_CONFIG", "DYNAMIC_TOPIC_CONFIG")
)
ALTER = "kafka-configs.sh --bootstrap-server b:9092 --alter --add-config"
SEMI_SYNC = "[mysqld]\nloose-rpl_semi_sync_source_enabled = ON\n"
VARIABLES = "| Variable_name | Value |\n| rpl_semi_sync_source_enabled | OFF |\n"
MEMBER = "scope: a\nbootstrap:\n  dcs: {ttl: 30, synchronous_mode: true}\n"


def described(configs: str) -> str:
    """Return a topic's description as Kafka 4.1 prints it."""
    return (
        f"Topic: t\tTopicId: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: {configs}\n"
        "\tTopic: t\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\tElr: \tLastKnownElr: \n"
    )


def compose(brokers: str, *controllers: str) -> str:
    """Return a compose file with three brokers, and a service for each controller's settings."""
    rows = ["services:"]
    for number, text in enumerate((brokers, *controllers)):
        pairs = (line.split("=") for line in text.split())
        rows.append(f"  node{number}:\n    image: apache/kafka\n    scale: 3\n    environment:")
        rows += [f"      KAFKA_{name.upper().replace('.', '_')}: {value}" for name, value in pairs]
    return "\n".join([*rows, ""])


def services(image: str, leader: str, replica: str) -> str:
    """Return a compose file with a leader's command and a replica's."""
    service = "  {}:\n    image: {}\n    command: {}\n"
    return "services:\n" + service.format("main", image, leader) + service.format("replica", image, replica)


@pytest.mark.parametrize(
    ("text", "right"),
    [
        (BROKER, ASKS),
        (BROKER.replace("=2", "=1"), ASKS),
        (CONTROLLER, ASKS),
        (TWO_OF_THREE, ASKS),
        (BROKER + CONTROLLER, {"no_verdict": "which lines are the brokers'"}),
        (compose(BROKER), ASKS),
        (compose(BROKER, CONTROLLER.replace(f"{MINIMUM}=2", "")), ASKS),
        (compose(BROKER, CONTROLLER.replace("=3", "=1")), {"no_verdict": "which default.replication.factor"}),
        (compose(BROKER, CONTROLLER, CONTROLLER.replace("=2", "=1")), {"no_verdict": "settings differ"}),
        (compose(BROKER, CONTROLLER), {"chosen": f"{MINIMUM}=2", "cautions": "when it creates the cluster"}),
        (COMBINED, {"chosen": f"{MINIMUM}=2", "cautions": "3: Since 4.1"}),
        (f"zookeeper.connect=z\n{TWO_OF_THREE}", {"chosen": f"{MINIMUM}=2"}),
        (f"{COMBINED}{ALTER} {MINIMUM}=3 --broker-defaults", {"chosen": f"{MINIMUM}=3", "cautions": ""}),
        (f"{COMBINED}{ALTER} {MINIMUM}=3 --broker 1", {"no_verdict": "what line 4 does"}),
        (
            f"{COMBINED}{ALTER} default.replication.factor=5 --broker-defaults",
            {"no_verdict": "what line 4 does"},
        ),
        (
            f"{BROKER}{UNCLEAN}=true\n{described(f'{UNCLEAN}=true')}",
            {"no_verdict": "--all", "problems": "4:"},
        ),
        (f"{CONTROLLER}{described(f'{UNCLEAN}=true')}", {"no_verdict": "--all"}),
        (f"{CONTROLLER}{UNCLEAN}=true\n{described(f'{UNCLEAN}=false')}", {"no_verdict": "--all"}),
        (described(f"{UNCLEAN}=true"), {"chosen": f"{UNCLEAN}=true", "cautions": "only in a broker's file"}),
        (SEMI_SYNC, {"no_verdict": "ignores line 2 unless the semi-sync plugin is installed"}),
        (f"{SEMI_SYNC}plugin_load_add = semisync_source.so", {"chosen": "enabled=ON"}),
        (f"{SEMI_SYNC}{VARIABLES}", {"chosen": "enabled=OFF"}),
        (f"{VARIABLES}| read_only | ON |", {"no_verdict": "only found a replica's"}),
        (
            "rpl_semi_sync_source_enabled = 0\nSET GLOBAL rpl_semi_sync_source_enabled = ON;",
            {"no_verdict": "line 1 counts again"},
        ),
        (
            "rpl_semi_sync_source_enabled = 1\nSET GLOBAL rpl_semi_sync_source_enabled = ON;",
            {"chosen": "enabled=ON"},
        ),
        (f"{VARIABLES}SET GLOBAL rpl_semi_sync_source_enabled = ON;", {"chosen": "enabled=ON"}),
        (
            "[mariadb]\nlog_bin\nSET PERSIST rpl_semi_sync_master_enabled = 1;",
            {"refused": "3: MariaDB has no"},
        ),
        (
            services(
                "mariadb", "--rpl-semi-sync-master-enabled --rpl-semi-sync-slave-enabled", "--server-id=2"
            ),
            {"no_verdict": "no replica here does"},
        ),
        (
            services("postgres", "-c wal_level=replica -c synchronous_commit=off", "-c hot_standby=on")
            + "ALTER SYSTEM SET synchronous_commit = on;",
            {"chosen": "synchronous_commit=off"},
        ),
        ("include 'postgresql.base.conf'\nsynchronous_standby_names = 'b'", {"no_verdict": "show-config"}),
        (
            "name | setting\nin_hot_standby | on\nwal_level | replica",
            {"no_verdict": "only found a replica's"},
        ),
        ("scope: a\nsynchronous_mode: true", {"no_verdict": "show-config", "problems": "2: Patroni"}),
        (
            f"{MEMBER}loop_wait: 10\nretry_timeout: 10\nttl: 30",
            {"no_verdict": "show-config", "problems": "4:"},
        ),
        ("replicaof a 1\nappendonly no\nCONFIG SET appendonly yes", {"no_verdict": "line 2 counts again"}),
        (
            "replicaof a 1\nappendonly no\nCONFIG SET appendonly yes\nCONFIG REWRITE",
            {"chosen": "appendonly=yes"},
        ),
        (
            services("redis", "redis-server --appendonly no", "redis-server --replicaof main 6379")
            + "CONFIG SET appendonly yes\nCONFIG REWRITE",
            {"no_verdict": "line 4 counts again"},
        ),
        ('1) "replicaof"\n2) "a 1"\n3) "appendonly"\n4) "no"', {"no_verdict": "only found a replica's"}),
        (
            services("redis", "redis-server", "redis-server --replicaof main 6379 --replica-priority 0")
            + "  sentinel: {image: bitnami/redis-sentinel, scale: 3}",
            {"no_verdict": "every replica here has replica-priority 0"},
        ),
    ],
    ids=lambda value: str(value)[-30:],
)
def test_only_a_value_in_force_gets_a_verdict(text: str, right: dict[str, str]) -> None:
    check(text, right)


@pytest.mark.parametrize(
    "file", ["", BROKER, CONTROLLER, COMBINED, TWO_OF_THREE, compose(BROKER, CONTROLLER)]
)
@pytest.mark.parametrize(("configs", "minimum"), [("", 1), (f"{MINIMUM}=1", 1), (f"{MINIMUM}=3", 3)])
def test_a_description_decides_whatever_file_comes_with_it(file: str, configs: str, minimum: int) -> None:
    command = "kafka-topics.sh --bootstrap-server b:9092 --describe --topic t\n"
    for text in (file + command + described(configs), described(configs) + file):
        check(text, {"cautions": "", "chosen": f"{MINIMUM}={minimum}; replication-factor=3"})


@pytest.mark.parametrize(
    ("text", "is_unclean"),
    [
        (compose(f"{BROKER}{UNCLEAN}=true", CONTROLLER), False),
        (compose(BROKER, f"{CONTROLLER}{UNCLEAN}=true"), True),
        (f"{CONTROLLER}{UNCLEAN}=true\n{described('')}", True),
        (CONTROLLER + described(f"{UNCLEAN}=true") + FROM_FILE, False),
        (CONTROLLER + described(f"{UNCLEAN}=true") + FROM_TOPIC, True),
    ],
)
def test_a_brokers_file_does_not_decide_on_unclean_elections(text: str, is_unclean: bool) -> None:
    setup = setup_of(text)
    assert (setup.no_verdict, f"{UNCLEAN}=true" in chosen(setup)) == ("", is_unclean)


def test_each_kind_of_node_ignores_the_others_settings() -> None:
    for file, line in (
        (CONTROLLER, "log.flush.interval.messages=1"),
        (BROKER, "broker.session.timeout.ms=3000"),
    ):
        check(f"{file}{line}\n{described('')}", {"problems": "4: This only counts in"})
        assert setup_of(f"{file}{line}\n{described('')}").settings == setup_of(described("")).settings
