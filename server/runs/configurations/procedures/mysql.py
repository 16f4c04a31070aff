"""The procedures for MySQL and MariaDB, which have other words for the same two roles."""

from __future__ import annotations

from typing import NamedTuple

from server.runs.configurations.procedures.procedure import (
    RESTORE_FILE,
    Edit,
    Procedure,
    ProcedureStep,
    SomeSteps,
    StepPlace,
)
from server.runs.configurations.procedures.rehearsal import write_hangs
from server.runs.configurations.servers.mysql import LOAD_PLUGIN

_DAY_MS = 86_400_000
_LONG_MS = 600_000
"""A timeout of this length was chosen to outlast a failover."""
_IN_FILE = "Put that under [mysqld] too, so that a restart keeps it."
_RECONNECT = "STOP REPLICA IO_THREAD;\nSTART REPLICA IO_THREAD;"
_RELAY_LOG = (
    "A confirmed commit may only be in the replica's relay log. At a failover, let the replica apply all of "
    "that before you stop, reset or restart it, or the commit can be lost."
)
_AT_FAILOVER = "At each failover, turn on {0} and {1} where you promote. Turn off {0} where you demote."
_UNFLUSHED = "Unless sync_relay_log is 1, a replica that loses power can lose commits that it has confirmed."


class _Dialect(NamedTuple):
    """The differences between the two servers."""

    leader: str
    follower: str
    versions: str
    source: str
    position: ProcedureStep
    wanted: str
    """The number of replicas that a commit waits for, in SQL."""
    install: tuple[ProcedureStep, ...] = ()
    overrides: tuple[ProcedureStep, ...] = ()
    """Checks for stored values that win over the file at a restart."""

    @property
    def waits(self) -> str:
        """The setting with which a server's commits wait."""
        return f"rpl_semi_sync_{self.leader}_enabled"

    @property
    def waits_alone(self) -> str:
        """The setting with which they still wait once the replicas have disconnected."""
        return f"rpl_semi_sync_{self.leader}_wait_no_{self.follower}"

    @property
    def timeout(self) -> str:
        """The setting for how long they wait."""
        return f"rpl_semi_sync_{self.leader}_timeout"

    @property
    def clients(self) -> str:
        """The status variable that counts a server's semi-sync replicas."""
        return f"Rpl_semi_sync_{self.leader}_clients"

    def runs(self, thread: str) -> str:
        """Return the line of a replica's status that says that a thread works."""
        return f"{self.follower.title()}_{thread}_Running: Yes"


def _health(dialect: _Dialect) -> SomeSteps:
    return dialect.position, ProcedureStep(
        StepPlace.FOLLOWERS,
        "Check that it's connected, and reaches that position within 5 seconds.",
        f"SELECT {dialect.leader.upper()}_POS_WAIT('<file>', <position>, 5) >= 0 AS caught_up\\G\n"
        "SHOW REPLICA STATUS\\G",
        ("caught_up: 1", dialect.runs("IO"), dialect.runs("SQL")),
    )


def _has_replicas(dialect: _Dialect) -> ProcedureStep:
    """Ask the source. A replica's own status is ON as soon as its receiver runs, even if it can't log in."""
    return ProcedureStep(
        StepPlace.LEADER,
        "Check that enough replicas confirm what they receive. The result is empty if they don't.",
        f"SHOW GLOBAL STATUS WHERE Variable_name = '{dialect.clients}' AND Value >= {dialect.wanted};",
        (dialect.clients,),
    )


def _rehearsal(how_long: str) -> SomeSteps:
    create = (
        "CREATE DATABASE IF NOT EXISTS rehearsal;\n"
        "CREATE TABLE IF NOT EXISTS rehearsal.writes (id SERIAL KEY);"
    )
    return ProcedureStep(StepPlace.LEADER, "Create a table for this test.", create), *write_hangs(
        ProcedureStep(StepPlace.LEADER, "Insert a row.", "INSERT INTO rehearsal.writes VALUES ();"),
        how_long,
        ProcedureStep(StepPlace.FOLLOWERS, "Disconnect it.", "STOP REPLICA IO_THREAD;"),
        ProcedureStep(StepPlace.FOLLOWERS, "Reconnect it.", "START REPLICA IO_THREAD;"),
    )


def _semi_sync(dialect: _Dialect) -> Procedure:
    waits, confirms = dialect.waits, f"rpl_semi_sync_{dialect.follower}_enabled"
    alone = dialect.waits_alone
    return Procedure(
        "semi-sync",
        "Turn on semi-sync",
        is_missing=lambda values: "OFF" in (values[waits], values[confirms]),
        promise="A commit waits until a replica has it. It survives a crash, if you promote the replica that "
        "has received the most, once it has applied all of that.",
        versions=dialect.versions,
        health=(*_health(dialect), *dialect.overrides),
        baseline=ProcedureStep(
            StepPlace.ALL,
            "Note the old values. For one that isn't listed, note DEFAULT. These steps only turn them on.",
            "SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE 'semi_sync.*(enabled|wait_no)';",
        ),
        steps=(
            *dialect.install,
            ProcedureStep(StepPlace.ALL, "Turn on the replica's side.", f"SET GLOBAL {confirms} = ON;"),
            ProcedureStep(StepPlace.ALL, _IN_FILE, edits=(Edit(confirms, "ON"),)),
            ProcedureStep(
                StepPlace.FOLLOWERS,
                "Reconnect it, and repeat the last line if need be. It has to log in again, so finish one "
                "replica before you touch the next.",
                f"{_RECONNECT}\nSHOW REPLICA STATUS\\G",
                (dialect.runs("IO"),),
            ),
            _has_replicas(dialect),
            ProcedureStep(
                StepPlace.LEADER,
                "Let commits wait, even when no replica is connected.",
                f"SET GLOBAL {alone} = ON;\nSET GLOBAL {waits} = ON;",
            ),
            ProcedureStep(StepPlace.LEADER, _IN_FILE, edits=(Edit(waits, "ON"), Edit(alone, "ON"))),
        ),
        rehearsal=_rehearsal("until semi-sync's timeout, which is 10 seconds by default"),
        undo=(
            ProcedureStep(
                StepPlace.LEADER,
                "Set the old values. If the first is OFF or DEFAULT, hanging commits get their OK.",
                f"SET GLOBAL {waits} = <old value>;\nSET GLOBAL {alone} = <old value>;",
            ),
            ProcedureStep(StepPlace.ALL, "Set the old value.", f"SET GLOBAL {confirms} = <old value>;"),
            ProcedureStep(StepPlace.FOLLOWERS, "Reconnect it.", _RECONNECT),
            RESTORE_FILE,
        ),
        costs=(
            f"After {dialect.timeout} without an answer, commits stop waiting, and no client is told.",
            _AT_FAILOVER.format(waits, alone),
            _UNFLUSHED,
        ),
        source=dialect.source,
        warning=_RELAY_LOG,
    )


def _long_timeout(dialect: _Dialect) -> Procedure:
    waits, timeout, clients = dialect.waits, dialect.timeout, dialect.clients
    return Procedure(
        "long-timeout",
        "Keep waiting when no replica answers",
        is_missing=lambda values: int(values[timeout]) < _LONG_MS,
        promise="A server that's cut off from its replicas acknowledges no commit for a day.",
        versions=dialect.versions,
        health=(
            *_health(dialect),
            _has_replicas(dialect),
            ProcedureStep(
                StepPlace.FOLLOWERS,
                "Check that it has no semi-sync replicas of its own. These steps aren't for a chain.",
                f"SHOW GLOBAL STATUS WHERE Variable_name = '{clients}' AND Value > 0;",
                lacks=(clients,),
            ),
            ProcedureStep(
                StepPlace.LEADER,
                "Check that its commits wait now, and would still wait without a replica.",
                f"SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_{dialect.leader}_status';\n"
                f"SHOW GLOBAL VARIABLES LIKE '{dialect.waits_alone}';",
                lacks=("OFF",),
            ),
            *dialect.overrides,
        ),
        baseline=ProcedureStep(
            StepPlace.ALL,
            "Note the old values, and check that the timeout isn't longer than a day already.",
            f"SELECT @@{waits}, @@{timeout}, @@{timeout} <= {_DAY_MS} AS ready\\G",
            ("ready: 1",),
        ),
        steps=(
            ProcedureStep(
                StepPlace.FOLLOWERS,
                "Keep it from waiting for replicas of its own.",
                f"SET GLOBAL {waits} = OFF;",
            ),
            ProcedureStep(StepPlace.FOLLOWERS, _IN_FILE, edits=(Edit(waits, "OFF"),)),
            ProcedureStep(StepPlace.ALL, "Raise the timeout to a day.", f"SET GLOBAL {timeout} = {_DAY_MS};"),
            ProcedureStep(StepPlace.ALL, _IN_FILE, edits=(Edit(timeout, str(_DAY_MS)),)),
        ),
        rehearsal=_rehearsal("for a minute more than the old timeout"),
        undo=(
            ProcedureStep(
                StepPlace.ALL,
                "Set the old values. Begin where commits hang: the first line gives them their OK.",
                f"SET GLOBAL {waits} = OFF;\nSET GLOBAL {timeout} = <old value>;\n"
                f"SET GLOBAL {waits} = <old value>;",
            ),
            RESTORE_FILE,
        ),
        costs=(
            "Commits hang while no replica answers, and their connections pile up.",
            _AT_FAILOVER.format(waits, dialect.waits_alone),
        ),
        source=dialect.source,
        warning=f"A replica with {waits} on can stop applying for as long as this timeout. {_RELAY_LOG}",
    )


def _procedures(dialect: _Dialect) -> tuple[Procedure, ...]:
    return _semi_sync(dialect), _long_timeout(dialect)


FOR_MYSQL = _procedures(
    _Dialect(
        "source",
        "replica",
        "MySQL 8.0.26 or later",
        "MySQL 8.4 manual, Semisynchronous Replication",
        ProcedureStep(
            StepPlace.LEADER,
            "Note its file and position, in mysql. Before version 8.2, the command is SHOW MASTER STATUS.",
            "SHOW BINARY LOG STATUS\\G",
        ),
        "@@rpl_semi_sync_source_wait_for_replica_count",
        (
            ProcedureStep(
                StepPlace.ALL,
                "Install whichever of these SHOW PLUGINS doesn't list. If super_read_only is on, turn it off "
                "for this step, and on again straight afterwards.",
                "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so';\n"
                "INSTALL PLUGIN rpl_semi_sync_replica SONAME 'semisync_replica.so';",
            ),
            ProcedureStep(
                StepPlace.ALL,
                "Add these under [mysqld] if they're missing, so that a new server built from this file has "
                "the plugins too. This one may log that they exist already.",
                edits=(Edit(LOAD_PLUGIN, "semisync_source.so"), Edit(LOAD_PLUGIN, "semisync_replica.so")),
            ),
        ),
        (
            ProcedureStep(
                StepPlace.ALL,
                "Check that no SET PERSIST will override the file at a restart. If this lists a setting, "
                "move its value to the file, and run RESET PERSIST with its name.",
                "SELECT variable_name AS persisted, variable_value "
                "FROM performance_schema.persisted_variables "
                "WHERE variable_name RLIKE 'semi_sync.*(enabled|wait_no|timeout)'\\G",
                lacks=("persisted:",),
            ),
        ),
    )
)
FOR_MARIADB = _procedures(
    _Dialect(
        "master",
        "slave",
        # In earlier releases, the replica's line in the primary's file lets a crash cut its binary log.
        "MariaDB 10.6.19, 10.11.9 and 11.4.3, later releases of those series, and 11.8 or later",
        "MariaDB documentation, Semisynchronous Replication",
        ProcedureStep(StepPlace.LEADER, "Note its file and position, in mariadb.", "SHOW MASTER STATUS\\G"),
        "1",
    )
)
