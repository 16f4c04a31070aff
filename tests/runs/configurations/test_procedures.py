"""Every procedure, carried out as printed on real servers that hold data."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from server.hosts.real_servers.problems import PATIENCE_SECONDS, NotInstalled, comes_true, wait_for
from server.runs.configurations.formats import FORMATS
from server.runs.configurations.procedures import patroni, postgresql, procedures_for
from server.runs.configurations.procedures.procedure import RESTORE_FILE, Procedure
from tests.runs.configurations.operators import OPERATORS, KafkaOperator, Operator
from tests.runs.configurations.rehearsing import Rehearsal
from tests.support.real_servers import answer, tell

DATA = {"apples": "3", "pears": "5"}
CUT_OFF = ("cut A B", "cut A C")


def holds(operator: Operator, node: str, **more: str) -> bool:
    return (DATA | more).items() <= operator.cluster.store(node).items()


def write(operator: Operator, key: str, value: str = "1") -> None:
    wait_for(lambda: answer(operator.cluster, f"write {key} {value} to A").outcome == "ok", "a write's OK")


def gets_ok(operator: Operator, seconds: float) -> bool:
    tell(operator.cluster, "write late 1 to A")
    return comes_true(lambda: operator.cluster.clients.operations[-1].outcome == "ok", seconds)


def successor_holds(operator: Operator, **more: str) -> bool:
    operator.fail_over()
    cluster = operator.cluster
    return comes_true(lambda: cluster.leader() and holds(operator, cluster.leader(), **more), 60)


# --- the promises ----------------------------------------------------------------------------------


def survives_a_restart(operator: Operator) -> bool:
    write(operator, "late")
    tell(operator.cluster, "kill A", "restart A")
    return holds(operator, "A", late="1")


def waits_for_a_follower(operator: Operator) -> bool:
    """No OK comes while the followers are out of reach. After the OK, the leader can lose its disk."""
    cluster = operator.cluster
    tell(cluster, *CUT_OFF)
    if gets_ok(operator, 3):
        return False
    tell(cluster, "heal" if cluster.others else "heal A B")
    wait_for(lambda: cluster.clients.operations[-1].outcome == "ok", "the OK")
    tell(cluster, "wipe A")
    return successor_holds(operator, late="1")


def refuses_when_cut_off(operator: Operator) -> bool:
    tell(operator.cluster, *CUT_OFF)
    refuses = comes_true(lambda: "NOREPLICAS" in answer(operator.cluster, "write late 1 to A").says, 30)
    return refuses and successor_holds(operator)


def never_goes_on_alone(operator: Operator) -> bool:
    cluster = operator.cluster
    tell(cluster, "shutdown B,C")
    wait_for(lambda: cluster.in_sync() == ["A"], "A to be alone")
    return not gets_ok(operator, 15)


def fails_over(operator: Operator) -> bool:
    tell(operator.cluster, "kill A")
    return successor_holds(operator)


def rejoins_after_diverging(operator: Operator) -> bool:
    tell(operator.cluster, *CUT_OFF)
    assert answer(operator.cluster, "write stray 1 to A as async").outcome == "ok"
    assert fails_over(operator)
    tell(operator.cluster, "heal", "restart A")
    assert answer(operator.cluster, f"write late 1 to {operator.cluster.leader()}").outcome == "ok"
    return comes_true(lambda: holds(operator, "A", late="1"), 45)


def survives_two_disks(operator: Operator) -> bool:
    """A new topic has three replicas, too."""
    assert isinstance(operator, KafkaOperator)
    operator.create_topic("new")
    is_copied = "ReplicationFactor: 3" in operator.describe("new")
    tell(operator.cluster, "wipe A,B")
    assert successor_holds(operator) == is_copied
    return is_copied


def elects_no_stale_replica(operator: Operator) -> bool:
    cluster = operator.cluster
    tell(cluster, "shutdown C")
    write(operator, "late")
    tell(cluster, "shutdown B", "shutdown A", "restart C")
    if comes_true(cluster.leader, 15):
        return False
    tell(cluster, "restart A,B")
    return successor_holds(operator, late="1")


REDIS = {"sentinel": "off", "repl-diskless-sync-delay": "0", "appendonly": "no", "appendfsync": "everysec"}
AOF = REDIS | {"appendonly": "yes"}
UNFLUSHED = {"synchronous_commit": "off", "wal_writer_delay": "10000"}
PATRONI = {"patroni": "on", "ttl": "20", "loop_wait": "2", "retry_timeout": "8"}
SYNCHRONOUS = PATRONI | {"synchronous_mode": "true"}
KAFKA = {"default.replication.factor": "3"}


def impatient(leader: str, follower: str) -> dict[str, str]:
    """Return semi-sync with both sides on everywhere, which only a short timeout makes bearable."""
    switches = {f"loose-rpl_semi_sync_{role}_enabled": "ON" for role in (leader, follower)}
    return switches | {f"loose-rpl_semi_sync_{leader}_timeout": "500"}


CASES = {
    "redis append-only": (REDIS, survives_a_restart),
    "redis min-replicas": (AOF | {"min-replicas-max-lag": "2"}, refuses_when_cut_off),
    "redis wait": (AOF | {"min-replicas-to-write": "1", "min-replicas-max-lag": "60"}, waits_for_a_follower),
    "postgresql synchronous-commit": (UNFLUSHED, survives_a_restart),
    "postgresql named-standbys": ({}, waits_for_a_follower),
    "mariadb semi-sync": ({"rpl_semi_sync_master_timeout": "100000"}, waits_for_a_follower),
    "mariadb long-timeout": (impatient("master", "slave"), waits_for_a_follower),
    "postgresql named-standbys from-star": ({"synchronous_standby_names": "ANY 1 (*)"}, waits_for_a_follower),
    "mysql semi-sync": ({}, waits_for_a_follower),
    "mysql semi-sync old-plugins": ({"plugin_load_add": "semisync_master.so"}, waits_for_a_follower),
    "mysql long-timeout": (
        {"plugin_load_add": "semisync_source.so;semisync_replica.so"} | impatient("source", "replica"),
        waits_for_a_follower,
    ),
    "patroni resume": (PATRONI | {"pause": "true"}, fails_over),
    "patroni synchronous-commit": (SYNCHRONOUS | {"synchronous_commit": "local"}, waits_for_a_follower),
    "patroni synchronous-mode": (PATRONI, waits_for_a_follower),
    "patroni strict-mode": (SYNCHRONOUS, never_goes_on_alone),
    "patroni rewind": (SYNCHRONOUS | {"synchronous_mode_strict": "true"}, rejoins_after_diverging),
    "kafka acks": (KAFKA | {"acks": "1"}, waits_for_a_follower),
    "kafka three-replicas": ({"default.replication.factor": "2"}, survives_two_disks),
    "kafka min-insync": (KAFKA, never_goes_on_alone),
    "kafka clean-elections": (
        KAFKA | {"min.insync.replicas": "2", "unclean.leader.election.enable": "true"},
        elects_no_stale_replica,
    ),
}
"""The settings to start from and the promise, by the kind of file and the procedure."""


@contextmanager
def with_data(case: str, more: dict[str, str] | None = None) -> Iterator[Operator]:
    kind = case.split()[0]
    try:
        operator = OPERATORS[kind](kind, CASES[case][0] | (more or {}))
    except NotInstalled as problem:
        pytest.skip(f"Not tested on real {kind}. {problem}")
    if "old-plugins" in case and not operator.cluster.version.startswith("8."):
        pytest.skip("The old plugins are only tested on MySQL 8.")
    with operator.cluster:
        operator.prepare()
        for key, value in DATA.items():
            write(operator, key, value)
        yield operator


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", CASES)
def test_a_procedure_keeps_the_data_and_its_promise(case: str) -> None:
    """The running server and the edited file both show the change, and it outlasts a restart."""
    with with_data(case) as operator:
        procedure, *later = operator.missing(operator.pasted())
        assert procedure.name == case.split()[1]
        operator.follow(procedure)
        assert operator.missing(operator.pasted()) == later
        if any(step.commands for step in procedure.steps):
            assert procedure not in operator.missing(operator.shown())
        operator.restart()
        write(operator, "after")
        wait_for(lambda: all(holds(operator, node, after="1") for node in "ABC"), "the data on every node")
        assert CASES[case][1](operator)


def first_missing(operator: Operator) -> Procedure:
    return operator.missing(operator.pasted())[0]


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", CASES)
def test_undoing_a_procedure_keeps_the_data_and_ends_its_promise(case: str) -> None:
    with with_data(case) as operator:
        procedure = first_missing(operator)
        operator.follow(procedure)
        operator.undo(procedure)
        if any(step.commands for step in procedure.undo):
            wait_for(lambda: procedure in operator.missing(operator.shown()), "the old settings")
        if not operator.cluster.others:
            operator.restart()
        wait_for(lambda: holds(operator, "B"), "the data on B")
        assert not CASES[case][1](operator)


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", ["patroni synchronous-commit", "patroni synchronous-mode"])
def test_an_undo_only_ends_once_patroni_has_applied_it(case: str) -> None:
    """`patronictl` returns at once, but a member only acts in its next loop."""
    query = "SHOW synchronous_commit; SHOW synchronous_standby_names;"
    with with_data(case, {"ttl": "30", "loop_wait": "10"}) as operator:
        before = operator.run("A", query)
        operator.follow(procedure := first_missing(operator))
        assert operator.run("A", query) != before
        operator.undo(procedure)
        assert operator.run("A", query) == before


HANGING = [
    "postgresql named-standbys", "mariadb semi-sync", "mariadb long-timeout", "mysql semi-sync",
    "mysql long-timeout", "patroni synchronous-mode",
]  # fmt: skip


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", HANGING)
def test_the_first_step_of_the_undo_frees_a_hanging_commit(case: str) -> None:
    with with_data(case) as operator:
        procedure = first_missing(operator)
        operator.follow(procedure)
        tell(operator.cluster, *CUT_OFF, "set operation-timeout 100s")
        assert not gets_ok(operator, 2)
        operator.undo(procedure, step_count=1)
        assert comes_true(lambda: operator.cluster.clients.operations[-1].outcome == "ok", 6)


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", CASES)
def test_the_rehearsal_fails_without_the_change(case: str) -> None:
    with with_data(case) as operator:
        failed = Rehearsal(operator).first_failure(first_missing(operator), seconds=45)
        assert failed is not None
        assert failed.hangs or failed.shows or failed.lacks or failed is patroni.FAILOVER


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", CASES)
def test_the_rehearsal_passes_with_a_server_built_from_the_edited_file(case: str) -> None:
    with with_data(case) as operator:
        operator.follow(procedure := first_missing(operator))
        operator.build_new_server()
        write(operator, "after")
        wait_for(lambda: holds(operator, "C", after="1"), "the data on the new server")
        assert Rehearsal(operator).first_failure(procedure) is None


# --- other starting states -------------------------------------------------------------------------

HEALTH_CHECKS = {
    "redis append-only": 0, "postgresql named-standbys": 1, "mariadb semi-sync": 1, "mysql semi-sync": 1,
    "patroni synchronous-mode": 1, "kafka acks": 0,
}  # fmt: skip
"""A cluster of each kind, and the position of the check that looks at its followers."""


@pytest.mark.job("servers")
@pytest.mark.parametrize("state", ["disconnected", "lagging"])
@pytest.mark.parametrize("case", HEALTH_CHECKS)
def test_every_procedure_stops_at_an_unhealthy_follower(case: str, state: str) -> None:
    more = {"replica.lag.time.max.ms": "5000"} if case.startswith("kafka") else {}
    with with_data(case, more) as operator:
        wait_for(lambda: holds(operator, "C"), "the data on C")
        assert operator.stops_at(first_missing(operator), PATIENCE_SECONDS) is None
        if state == "disconnected":
            operator.disconnect()
        else:
            operator.hold_back()
            write(operator, "more")
            if more:
                wait_for(lambda: "C" not in operator.cluster.in_sync(), "C to leave the ISR")
        form = FORMATS[operator.kind]
        stops = {operator.stops_at(each, 1) for each in procedures_for(form.system, form.settings)}
        assert stops == {HEALTH_CHECKS[case]}


@pytest.mark.job("servers")
@pytest.mark.parametrize("kind", ["mysql", "mariadb"])
def test_the_timeout_is_not_raised_while_no_replica_confirms(kind: str) -> None:
    """The replicas are connected and up to date, but without semi-sync."""
    with with_data(f"{kind} long-timeout") as operator:
        procedure = first_missing(operator)
        for node in "BC":
            operator.run(node, f"SET GLOBAL rpl_semi_sync_{operator.cluster.replica}_enabled = OFF")
            operator.run(node, "STOP REPLICA IO_THREAD; START REPLICA IO_THREAD")
        write(operator, "more")
        wait_for(lambda: operator.stops_at(procedure) == 2, "the count of replicas to stop it")


RELOAD = "SELECT pg_reload_conf();"
KAFKA_DEFAULT = "kafka-configs.sh --bootstrap-server <broker> --alter --entity-type brokers --entity-default"
STRICTER = {
    "redis min-replicas": ("B", "CONFIG SET min-replicas-to-write 2"),
    "postgresql synchronous-commit": ("B", f"ALTER SYSTEM SET synchronous_commit = remote_apply; {RELOAD}"),
    "postgresql named-standbys": ("A", f"ALTER SYSTEM SET synchronous_standby_names = 'ANY 2 (*)'; {RELOAD}"),
    "mariadb long-timeout": ("B", "SET GLOBAL rpl_semi_sync_master_timeout = 1000000000"),
    "mysql long-timeout": ("A", "SET GLOBAL rpl_semi_sync_source_timeout = 1000000000"),
    "patroni synchronous-mode": (
        "A",
        "patronictl edit-config --force --pg 'synchronous_standby_names=ANY 2 (*)'",
    ),
    "kafka min-insync": ("A", f"{KAFKA_DEFAULT} --add-config min.insync.replicas=3"),
}
"""A node and a command that make the running cluster stricter than its file."""


@pytest.mark.job("servers")
@pytest.mark.parametrize("case", STRICTER)
def test_a_procedure_stops_before_it_weakens_a_running_server(case: str) -> None:
    with with_data(case) as operator:
        procedure, (node, command) = first_missing(operator), STRICTER[case]
        assert operator.stops_at(procedure, PATIENCE_SECONDS) is None
        operator.run(node, operator.filled(command))
        wait_for(lambda: operator.stops_at(procedure) == len(procedure.health), "the last check to stop it")


DEFEATING = [
    ("mariadb long-timeout", "SET GLOBAL rpl_semi_sync_master_enabled = OFF", 4),
    ("mariadb long-timeout", "SET GLOBAL rpl_semi_sync_master_wait_no_slave = OFF", 4),
    ("mysql long-timeout", "SET GLOBAL rpl_semi_sync_source_enabled = OFF", 4),
    ("mysql long-timeout", "SET PERSIST rpl_semi_sync_source_timeout = 1000", 5),
    ("postgresql named-standbys", f"ALTER SYSTEM SET synchronous_commit = local; {RELOAD}", 3),
    ("patroni synchronous-mode", f"ALTER SYSTEM SET synchronous_commit = local; {RELOAD}", 4),
    ("redis min-replicas", "CONFIG SET min-replicas-max-lag 0", 1),
]
"""Commands on the leader after which a procedure would have no effect, and the check that notices."""


@pytest.mark.job("servers")
@pytest.mark.parametrize(("case", "command", "position"), DEFEATING)
def test_a_procedure_stops_at_a_setting_that_would_defeat_it(case: str, command: str, position: int) -> None:
    with with_data(case) as operator:
        procedure = first_missing(operator)
        assert operator.stops_at(procedure, PATIENCE_SECONDS) is None
        operator.run("A", command)
        wait_for(lambda: operator.stops_at(procedure) == position, "the check to stop it")


@pytest.mark.job("servers")
@pytest.mark.parametrize(
    ("case", "command"),
    [
        ("mysql long-timeout", "SET PERSIST_ONLY rpl_semi_sync_source_timeout = 1000"),
        ("postgresql named-standbys", "ALTER ROLE CURRENT_USER SET synchronous_commit = local;"),
    ],
)
def test_the_rehearsal_notices_an_override_that_no_check_saw(case: str, command: str) -> None:
    with with_data(case) as operator:
        operator.follow(procedure := first_missing(operator))
        operator.run("A", command)
        assert Rehearsal(operator).first_failure(procedure).hangs


@pytest.mark.job("servers")
@pytest.mark.parametrize(
    ("case", "more"),
    [
        ("mariadb semi-sync", {"rpl_semi_sync_master_wait_no_slave": "OFF"}),
        ("mysql semi-sync", {"loose-rpl_semi_sync_source_wait_no_replica": "OFF"}),
        ("patroni synchronous-mode", {"synchronous_commit": "off"}),
    ],
)
def test_the_rehearsal_passes_from_a_weaker_file(case: str, more: dict[str, str]) -> None:
    with with_data(case, more) as operator:
        operator.follow(procedure := first_missing(operator))
        assert Rehearsal(operator).first_failure(procedure) is None


@pytest.mark.job("servers")
def test_redis_flushes_during_a_rewrite_afterwards() -> None:
    with with_data("redis append-only") as operator:
        operator.edit("A", "no-appendfsync-on-rewrite yes", [])
        operator.restart()
        operator.follow(first_missing(operator))
        for _ in range(2):
            assert operator.run("A", "CONFIG GET no-appendfsync-on-rewrite").split()[1] == "no"
            operator.restart()


@pytest.mark.job("servers")
@pytest.mark.parametrize("earlier", ["work_mem = 5000", "synchronous_commit = local"])
def test_undoing_leaves_only_the_overrides_that_postgresql_had(earlier: str) -> None:
    with with_data("postgresql synchronous-commit") as operator:
        operator.run("A", f"ALTER SYSTEM SET {earlier}; {RELOAD}")
        query = "SELECT name, setting FROM pg_file_settings WHERE sourcefile LIKE '%auto.conf' ORDER BY 1;"
        for procedure in operator.missing(operator.pasted()):
            before = [operator.run(node, query) for node in "ABC"]
            operator.follow(procedure)
            operator.undo(procedure)
            assert [operator.run(node, query) for node in "ABC"] == before
            operator.follow(procedure)


@pytest.mark.job("servers")
@pytest.mark.parametrize("is_undone", [False, True])
def test_patroni_keeps_waiting_where_a_list_of_standbys_did(is_undone: bool) -> None:
    """Synchronous mode replaces the list, and goes on alone unless it's strict."""
    with with_data("patroni synchronous-mode") as operator:
        without_list = first_missing(operator)
        operator.run("A", "patronictl edit-config --force --pg 'synchronous_standby_names=ANY 1 (*)'")
        wait_for(lambda: "ANY" in operator.run("A", "SHOW synchronous_standby_names;"), "the list")
        stop = operator.stops_at(without_list)
        operator.edit("A", f"bootstrap: {{dcs: {json.dumps(yaml.safe_load(operator.shown()))}}}", [])
        procedure, *later = operator.missing(operator.pasted())
        operator.follow(procedure)
        assert operator.missing(operator.shown()) == later
        if is_undone:
            operator.undo(procedure)
            wait_for(lambda: "ANY" in operator.run("A", "SHOW synchronous_standby_names;"), "the old list")
        assert never_goes_on_alone(operator)
        assert stop == len(without_list.health)


@pytest.mark.job("servers")
def test_a_stricter_topic_keeps_its_minimum() -> None:
    with with_data("kafka min-insync") as operator:
        assert isinstance(operator, KafkaOperator)
        operator.create_topic("strict", "--replication-factor 3 --config min.insync.replicas=3")
        operator.create_topic("lax", "--replication-factor 3 --config min.insync.replicas=1")

        def minimums() -> list[str]:
            described = "".join(map(operator.describe, ("strict", "lax", "store")))
            return re.findall(r"min.insync.replicas=(\d)", described)

        procedure = first_missing(operator)
        operator.follow(procedure)
        assert minimums() == ["3", "2", "2"]
        operator.undo(procedure)
        assert minimums() == ["3", "1", "1"]
        operator.create_topic("thin", "--replication-factor 2")
        assert operator.stops_at(procedure) == 1


@pytest.mark.job("servers")
def test_commits_are_not_told_to_wait_for_a_standby_that_is_missing() -> None:
    with with_data(
        "postgresql synchronous-commit", {"synchronous_standby_names": "ANY 2 (b, gone)"}
    ) as operator:
        wait_for(lambda: operator.stops_at(first_missing(operator)) == 2, "the list's check to stop it")


@pytest.mark.job("servers")
def test_a_standbys_password_stays_out_of_its_log() -> None:
    """The check stops the reader, and the step does nothing for one who goes on."""
    with with_data("postgresql named-standbys") as operator:
        procedure = first_missing(operator)
        connection = operator.run("C", "SHOW primary_conninfo;").strip().replace("'", "''")
        operator.run("C", f"ALTER SYSTEM SET primary_conninfo = '{connection} password=sesame';")
        tell(operator.cluster, "shutdown C", "restart C")
        wait_for(lambda: operator.stops_at(procedure) == 2, "the password to stop it")
        operator.run("C", operator.filled(procedure.steps[0].commands))
        tell(operator.cluster, "shutdown C")
        assert "sesame" not in operator.cluster.processes["C"].log.read_text("utf-8")


@pytest.mark.job("servers")
@pytest.mark.parametrize("applies_first", [True, False])
@pytest.mark.parametrize("kind", ["mysql", "mariadb"])
def test_a_confirmed_commit_only_survives_if_the_relay_log_is_applied(kind: str, applies_first: bool) -> None:
    """That's what the procedure warns of."""
    with with_data(f"{kind} semi-sync") as operator:
        operator.follow(first_missing(operator))
        cluster = operator.cluster
        operator.run("B", "STOP REPLICA SQL_THREAD")
        tell(cluster, "shutdown C")
        write(operator, "late")
        tell(cluster, "kill A")
        if applies_first:
            operator.run("B", "START REPLICA SQL_THREAD")
            wait_for(lambda: cluster.has_applied("B", cluster.retrieved("B")), "B to apply its relay log")
        operator.run("B", "STOP REPLICA; RESET REPLICA ALL")
        assert holds(operator, "B", late="1") == applies_first


@pytest.mark.job("servers")
def test_redis_starts_empty_if_only_its_file_is_edited() -> None:
    """That's what the procedure warns of."""
    with with_data("redis append-only") as operator:
        operator.edit("A", "appendonly yes", [])
        operator.restart()
        assert [operator.cluster.store(node) for node in "ABC"] == [{}] * 3


@pytest.mark.parametrize(
    "part", [{"versions": ""}, {"health": ()}, {"undo": ()}, {"rehearsal": ()}, {"health": (RESTORE_FILE,)}]
)
def test_a_procedure_can_not_lack_a_part(part: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match="needs its versions"):
        replace(postgresql.COMMIT, **part)


def test_every_procedure_has_a_case_and_a_row_in_the_manual() -> None:
    every = [
        (kind, each) for kind, form in FORMATS.items() for each in procedures_for(form.system, form.settings)
    ]
    assert {(kind, each.name) for kind, each in every} == {tuple(case.split()[:2]) for case in CASES}
    manual = (Path(__file__).parents[3] / "docs/configuration.md").read_text("utf-8")
    rows = re.findall(r"(?m)^\| (\w+) \| \d\. (.+?) \|", manual)
    assert rows == [(FORMATS[kind].server, each.title) for kind, each in every]
