"""Settings inside other things: containers, manifests, charts, templates and a terminal's output."""

from __future__ import annotations

import pytest

from tests.runs.configurations.files import WRAPPED
from tests.runs.configurations.reading import check, chosen, setup_of

KAFKA = "services:\n  broker:\n    image: {}\n    scale: 3\n    environment:\n      {}"
THREE = "KAFKA_DEFAULT_REPLICATION_FACTOR: 3"
POSTGRES = "services:\n  db:\n    <<: {image: postgres, scale: 3}\n    "
POD = "apiVersion: v1\nreplicas: 3\ncontainers:\n- image: mysql\n  args: [--server-id=1]\n"
POD += "  volumeMounts: [{mountPath: /etc/mysql/conf.d}]"
WAITS = "command: -c synchronous_standby_names=*\n    "
PAIR = "services:\n  a:\n    image: mysql\n    command: {}\n  replica:\n    image: mysql\n    command: {}"
SET = "apiVersion: apps/v1\nkind: StatefulSet\nspec:\n  replicas: 5\n  containers:\n"
SET += "  - {image: mysql, args: [--server-id=1]}\n  - {image: mysql, name: sidecar}\n"
TOPIC = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {replicas: 3}"
MAP = "apiVersion: v1\nkind: ConfigMap\ndata:\n  my.cnf: |\n    [mysqld]\n"


@pytest.mark.parametrize("name", WRAPPED)
def test_wrapped_settings_are_found_on_their_own_lines(name: str) -> None:
    """A used value is listed with its line in the outer file."""
    text, settings, lines = WRAPPED[name]
    setup = setup_of(text)
    assert (chosen(setup), setup.no_verdict, setup.problems) == (settings, "", [])
    assert sorted({each.line for each in setup.used}) == lines


@pytest.mark.parametrize(
    ("text", "right"),
    [
        (
            KAFKA.format("bitnami/kafka", f"{THREE}\n      KAFKA_MIN_INSYNC_REPLICAS: 2"),
            {"chosen": "replication-factor=3", "problems": "7: Bitnami's image ignores"},
        ),
        (
            KAFKA.format("apache/kafka", f"{THREE}\n      KAFKA_CFG_MIN_INSYNC_REPLICAS: 2"),
            {"problems": "7: Only Bitnami's image"},
        ),
        (KAFKA.format("apache/kafka", THREE.replace("3", "${COUNT:-3}")), {"chosen": "replication-factor=3"}),
        (KAFKA.format("apache/kafka", THREE.replace("3", "${COUNT}")), {"no_verdict": "line 6 leaves"}),
        (KAFKA.format("apache/kafka", THREE.replace("3", "three")), {"refused": "6: Kafka wouldn't start"}),
        (
            KAFKA.format(
                "apache/kafka", f"{THREE}\n  init:\n    command: make --config min.insync.replicas=2"
            ),
            {"no_verdict": "what line 8 does"},
        ),
        (f"{POSTGRES}volumes: [./postgresql.conf:/etc/pg.conf]", {"no_verdict": "line 4 brings in"}),
        (f"{POSTGRES}{WAITS}volumes: [./data:/var/lib/postgresql, ./pg_hba.conf:/a]", {"chosen": "FIRST 1"}),
        (
            f"{POSTGRES}{WAITS}volumes: [./a:/docker-entrypoint-initdb.d]",
            {"no_verdict": "5 brings in a script"},
        ),
        (f"{POSTGRES}{WAITS}entrypoint: /start.sh", {"no_verdict": "5 brings in a script"}),
        (f"{POSTGRES}{WAITS}entrypoint: docker-entrypoint.sh", {"chosen": "FIRST 1"}),
        (f"{POSTGRES}{WAITS}build: .", {"no_verdict": "5 brings in an image"}),
        (f"{POSTGRES}{WAITS}environment: [PG_SYNC_MODE=off]", {"no_verdict": "what line 5 does"}),
        (f"{POSTGRES}environment: [POSTGRES_REPLICATION_MODE=master]", {"no_verdict": "nothing here"}),
        (KAFKA.format("apache/kafka", THREE).replace("scale", "a"), {"no_verdict": "only one server"}),
        (KAFKA.format("shop/kafka", THREE), {"no_verdict": "3 brings in an image"}),
        (KAFKA.format("wurstmeister/kafka", "KAFKA_CREATE_TOPICS: a:1:3"), {"no_verdict": "line 6 does"}),
        (KAFKA.format("apache/kafka", THREE).replace("scale: 3", "scale: 2"), {"no_verdict": "only found 2"}),
        ("docker run --env-file a postgres -c wal_level=replica", {"no_verdict": "brings in a file"}),
        (PAIR.format("--rpl-semi-sync-source-enabled", "--server-id=2"), {"no_verdict": "no replica here"}),
        (PAIR.format("--log-bin", "--log-bin") + "\n  b: {image: maxscale}", {"no_verdict": "line 8 does"}),
        (PAIR.format("--log-bin", "--log-bin") + "\n  setup: {image: mysql}", {"chosen": "nodes=2"}),
        ("MYSQL_REPLICATION_MODE=slave\nMYSQL_MASTER_HOST=a", {"no_verdict": "only found a replica's"}),
        (TOPIC, {"no_verdict": "from its brokers"}),
        (
            f"{TOPIC}\n---\napiVersion: kafka.strimzi.io/v1\nconfig: {{min.insync.replicas: 2}}",
            {"chosen": "replicas=2; replication-factor=3"},
        ),
        ("kraft: {}\nlisteners: {}", {"no_verdict": "a chart's values"}),
        (
            "controller: {replicaCount: 3}\nbroker: {replicaCount: 2}\ndefaultReplicationFactor: 3",
            {"chosen": "nodes=5"},
        ),
        ("services:\n  mysql: {build: .}", {"refused": "no database image that we know"}),
        ("node.id=1\ndefault.replication.factor=3\nrequest.timeout.ms=x", {"chosen": "replication-factor=3"}),
        ("architecture: Replication\nsecondary: {}", {"no_verdict": "must be standalone or replication"}),
        ("defaultReplicationFactor: 3\nlogFlushIntervalMessages: _10000", {"chosen": "replication-factor=3"}),
        ("primary: {}\nimage: {repository: bitnami/postgresql}", {"no_verdict": "only one server"}),
        (SET, {"chosen": "nodes=5"}),
        ("kafka: {replicas: 4, config: {default.replication.factor: 3}}", {"chosen": "nodes=4"}),
        ("architecture: replication\nsecondary: {existingConfigmap: a}", {"no_verdict": "line 2 does"}),
        ("scope: a\npostgresql: {use_pg_rewind: true}", {"no_verdict": "no bootstrap section"}),
        (
            "apiVersion: a.b/v1\nkind: PostgresCluster\nspec: {instances: [{replicas: 2}]}",
            {"chosen": "rewind=true"},
        ),
        (f"{POSTGRES}restart: always", {"no_verdict": "nothing here sets up replication"}),
        ("services:\n  db:\n    image: bitnami/postgresql-repmgr:16", {"no_verdict": "repmgr"}),
        ("services:\n  db:\n    image: bitnami/mariadb-galera", {"no_verdict": "Galera"}),
        (
            "services:\n  db:\n    build: .\n    command: -c config_file=x",
            {"no_verdict": "line 4 brings in"},
        ),
        (
            "ttl: 30\n{% if a %}\nstandby_cluster: {host: b}\n{% endif %}",
            {"no_verdict": "this is a template"},
        ),
        (
            "kind: ConfigMap\napiVersion: v1\ndata:\n{{ files }}\n  a.cnf: server_id=1",
            {"no_verdict": "line 4 can"},
        ),
        ("replication: {enabled: true}\nmaster: {}\nslave: {replicas: 3}", {"chosen": "nodes=4"}),
        ("image: kafka\nenv: {A: 1}\nconfig: {default.replication.factor: 3}", {"chosen": "factor=3"}),
        ("configOverrides: {server: [default.replication.factor=3]}", {"chosen": "factor=3"}),
        ("services: {a: {image: spilo}, b: {image: spilo}, etcd: {image: spilo}}", {"chosen": "nodes=2"}),
        ("services: {tool: {image: apache/kafka, command: sleep 9}}", {"refused": "doesn't look like"}),
        ("bootstrap.servers=a\nacks=1", {"no_verdict": "a client's file"}),
        ("a: " + "[" * 30 + "]" * 30, {"refused": "nested too deeply"}),
        (POD, {"no_verdict": "line 6 brings in"}),
        (f"{POD}\n---\n{MAP}    rpl_semi_sync_source_enabled=1", {"chosen": "enabled=ON"}),
        ("services:\n  web:\n    image: nginx", {"refused": "doesn't look like"}),
        ("PATRONI_SCOPE=a\nPATRONI_SYNCHRONOUS_MODE=true", {"no_verdict": "Patroni's variables don't hold"}),
        (
            "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nspec: {instances: 3}",
            {"no_verdict": "CloudNativePG"},
        ),
        ("apiVersion: example.org/v1\nkind: MySQLCluster\nspec: {}", {"no_verdict": "another operator"}),
        ("architecture: standalone\nsecondary: {}", {"no_verdict": "only one server"}),
        (f"{MAP}    rpl_semi_sync_source_timeout=1s", {"refused": "6: MySQL wouldn't start"}),
        (f"{MAP}    server_id=1\n  more.cnf: |\n    [mysqld]\n    wsrep_on=1", {"no_verdict": "Galera"}),
        (
            "synchronous_commit = {{ level }}",
            {"title": "template", "no_verdict": "leaves synchronous_commit"},
        ),
        ("{% if a %}\nsynchronous_commit = off\n{% endif %}", {"no_verdict": "decide whether line 2"}),
        (
            "scope: a\nbootstrap:\n  dcs:\n%{ if waits ~}\n    synchronous_mode: true\n%{ endif ~}",
            {
                "no_verdict": "its branches decide whether line 5 sets synchronous_mode. Paste the finished "
                "file, or the output of patronictl show-config."
            },
        ),
        (
            "wal_level = replica\n%{ for k, v in more }\n${k} = ${v}\n%{ endfor }",
            {"no_verdict": "3 can insert"},
        ),
        ("scope: ${a}\nbootstrap: {dcs: {ttl: 40}}\nlog: ${jsonencode({b = 1})}", {"chosen": "ttl=40"}),
        *(
            (f"synchronous_commit = {blank}", {"no_verdict": "line 1 leaves synchronous_commit open"})
            for blank in ("$a", "$(cat a | b)", "`a`", "{a}", "#{a}", "%{a}", "%(a)s", "[[ .a ]]", "${A:?b}")
        ),
        ("dynamic_library_path = '$libdir/a'\nsynchronous_commit = off #{old}", {"chosen": "commit=off"}),
        ('resource "a" "b" {\n  synchronous_commit = var.level\n}', {"refused": "this is Terraform code"}),
        ("{% if a %}\nport = 1\n{% endif %}\nsynchronous_commit = off", {"chosen": "synchronous_commit=off"}),
        ("wal_level = replica\n<%= more %>", {"no_verdict": "line 2 can insert"}),
        ("# {{ ansible_managed }}\nscope: {{ a }}\nbootstrap: {dcs: {ttl: 40}}", {"chosen": "ttl=40"}),
        ("scope: a\n{{- if .A }}\n b: [\n{{- end }}", {"refused": "this is a template"}),
    ],
    ids=lambda value: str(value)[-40:],
)
def test_what_a_wrapper_hides_or_drops_is_said(text: str, right: dict[str, str]) -> None:
    """A setting that we can't see, or that never reaches the server, isn't passed over."""
    check(text, right)


def test_only_tags_among_the_settings_make_a_template() -> None:
    """A manifest may have a script with tags of its own."""
    assert "template" not in setup_of(MAP + "    server_id=1\n  run.sh: echo {{ .Zone }}").title
    assert "template" in setup_of(MAP + "    server_id={{ .Id }}").title


def test_the_chosen_kind_picks_among_several_servers() -> None:
    """One compose file can have a database and a broker."""
    text = KAFKA.format("apache/kafka", THREE) + "\n  db:\n    image: mysql\n    command: --server-id=1"
    assert (setup_of(text).kind, setup_of(text, "mariadb").kind) == ("kafka", "mariadb")
    assert "MySQL" in " ".join(setup_of(text).assumed)


@pytest.mark.parametrize(
    ("text", "name", "value", "line"),
    [
        (
            "wal_level = replica\n@",
            "synchronous_standby_names",
            "ANY 1 (*)",
            "synchronous_standby_names = 'ANY 1 (*)'",
        ),
        ("[mysqld]\n@", "rpl_semi_sync_source_enabled", "ON", "loose-rpl_semi_sync_source_enabled = ON"),
        (
            "docker run mysql @",
            "rpl_semi_sync_source_enabled",
            "ON",
            "--loose-rpl-semi-sync-source-enabled=ON",
        ),
        (
            "docker run postgres @",
            "synchronous_standby_names",
            "ANY 1 (*)",
            "-c synchronous_standby_names='ANY 1 (*)'",
        ),
        ("node.id=1\n@", "min.insync.replicas", "2", "min.insync.replicas=2"),
        ("KAFKA_NODE_ID=1\n@", "min.insync.replicas", "2", "KAFKA_MIN_INSYNC_REPLICAS=2"),
        ("KAFKA_CFG_NODE_ID: 1\n@", "replication-factor", 3, "KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: 3"),
        ("scope: a\n@", "synchronous_mode", "true", "bootstrap:\n  dcs:\n    synchronous_mode: true"),
        (
            "scope: a\n@",
            "synchronous_commit",
            "on",
            'postgresql:\n  parameters:\n    synchronous_commit: "on"',
        ),
        ("ttl: 30\n@", "synchronous_mode", "true", "synchronous_mode: true"),
        (
            '{"ttl": 30, @}',
            "synchronous_commit",
            "on",
            '"postgresql": {"parameters": {"synchronous_commit": "on"}}',
        ),
        (
            "POSTGRESQL_REPLICATION_MODE=master\n@",
            "synchronous_standby_names",
            "ANY 2 (b, c)",
            "POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS=2\nPOSTGRESQL_SYNCHRONOUS_REPLICAS_MODE=ANY",
        ),
    ],
)
def test_a_change_is_spelled_as_the_file_would_have_it(text: str, name: str, value: str, line: str) -> None:
    """Put into the file, the line makes that change."""
    assert setup_of(text.replace("@", "")).spell(name, value) == line
    assert setup_of(text.replace("@", line)).settings[name] == value
