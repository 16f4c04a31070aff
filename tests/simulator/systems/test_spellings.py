"""Scenarios and typed commands take what the real servers take."""

from __future__ import annotations

import pytest

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster.commands import CommandRefused

SEMI_SYNC = "rpl_semi_sync_source_"
WAITS = "kill B,C", "write x 1", "wait 15s", "expect last_write.pending"


def values_after(system: str, *lines: str) -> dict[str, str]:
    run = Run(settings={"system": system})
    for line in lines:
        run.command(line)
    return run.state["run"]["configuration"]["all"]["values"]


@pytest.mark.parametrize(
    ("system", "line", "name", "value"),
    [
        ("mysql", "SET GLOBAL rpl_semi_sync_master_enabled = 1;", f"{SEMI_SYNC}enabled", "ON"),
        ("mysql", "loose-rpl-semi-sync-master-timeout=5", f"{SEMI_SYNC}timeout", "5"),
        (
            "mysql",
            "set rpl_semi_sync_master_wait_for_slave_count 2",
            f"{SEMI_SYNC}wait_for_replica_count",
            "2",
        ),
        ("mysql", "set rpl_semi_sync_slave_enabled OFF", "rpl_semi_sync_replica_enabled", "OFF"),
        ("mysql", "CHANGE MASTER TO MASTER_DELAY = 5;", "source_delay", "5"),
        ("mysql", "set log_slave_updates ON", f"{SEMI_SYNC}enabled", "OFF"),
        ("mysql", f"set {SEMI_SYNC}timeout 18446744073709551615", f"{SEMI_SYNC}timeout", "86400000"),
        (
            "mariadb",
            "set rpl_semi_sync_master_timeout 4294967295",
            "rpl_semi_sync_master_timeout",
            "86400000",
        ),
        ("postgresql", "set recovery_min_apply_delay 7d", "recovery_min_apply_delay", "86400000"),
        ("postgresql", "set wal_sender_timeout 2147483647", "wal_sender_timeout", "0"),
    ],
)
def test_an_old_name_or_an_endless_time_is_taken(system: str, line: str, name: str, value: str) -> None:
    """It sets today's parameter, to a value that lasts as long as any run."""
    assert values_after(system, line)[name] == value


@pytest.mark.parametrize(
    ("system", "line"),
    [
        ("mariadb", f"set {SEMI_SYNC}enabled ON"),
        ("mariadb", "set rpl_semi_sync_master_wait_for_slave_count 2"),
        ("postgresql", "set wal_sender_timeout 2147483648"),
        ("postgresql", "set wal_writer_delay 7d"),
    ],
)
def test_what_the_real_server_refuses_stays_refused(system: str, line: str) -> None:
    """MariaDB has neither the new names nor the count, and PostgreSQL's ranges still apply."""
    with pytest.raises(CommandRefused):
        values_after(system, line)


def test_a_reset_brings_back_the_default() -> None:
    """It's the other half of ALTER SYSTEM SET."""
    lines = "set synchronous_commit off", "ALTER SYSTEM RESET synchronous_commit;"
    assert values_after("postgresql", *lines)["synchronous_commit"] == "on"


@pytest.mark.parametrize(
    ("head", "lines"),
    [
        ("mysql\nsettings: {rpl_semi_sync_master_enabled: ON, rpl_semi_sync_master_timeout: 4294967295}", ()),
        *(
            ("postgresql", ("ALTER SYSTEM SET synchronous_standby_names = 'b';", reload))
            for reload in ("SELECT pg_reload_conf();", "pg_ctl -D data reload", "systemctl reload postgresql")
        ),
    ],
)
def test_a_scenario_takes_them_too(head: str, lines: tuple[str, ...]) -> None:
    """The write waits, as it would on the real server."""
    script = "".join(f"  - {line}\n" for line in (*lines, *WAITS))
    run = Run(scenario=read_scenario(f"system: {head}\nscript:\n{script}", "report.yaml"))
    run.play_script()
    assert [each.held for each in run.script.expectations] == [True]
