"""The procedures for PostgreSQL without Patroni. Their commands are for psql."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from server.runs.configurations.procedures import rehearsal
from server.runs.configurations.procedures.procedure import (
    RESTORE_FILE,
    Edit,
    Procedure,
    ProcedureStep,
    StepPlace,
)
from server.runs.configurations.servers.postgresql import STANDBYS, read_standbys

_VERSIONS = "PostgreSQL 13 or later"
_RELOAD = "SELECT pg_reload_conf();"
_IN_FILE = "Make your file say the same. ALTER SYSTEM overrides postgresql.conf until you RESET the setting."
_FLAG = "If a flag of the server sets it, that takes a restart."
_CONNECTION = "FROM pg_settings WHERE name = 'primary_conninfo'"
_UNSAFE_TO_CHANGE = "'password|://'"
"""A reload logs the whole of a changed value, and a name can't be appended to a URI."""
FROM_STANDBYS = f"FROM pg_settings WHERE name = '{STANDBYS}';"
WANTED = r"coalesce(substring(setting FROM '(\d+)\s*\(')::int, 1)"
"""The number of standbys that a commit waits for, if the list isn't empty."""


def verdict(condition: str) -> str:
    """Return a column that says `ready` if a condition is true, and otherwise `stop`."""
    return f"CASE WHEN {condition} THEN 'ready' ELSE 'stop' END"


HEALTH = (
    ProcedureStep(StepPlace.LEADER, "Note its position, in psql.", "SELECT pg_current_wal_flush_lsn();"),
    ProcedureStep(
        StepPlace.FOLLOWERS,
        "Check that it's connected, and reaches that position within seconds.",
        f"""SELECT {verdict("status = 'streaming' AND pg_last_wal_replay_lsn() >= '<position>'")} """
        "FROM pg_stat_wal_receiver;",
        ("ready",),
    ),
)
_CONFIRMING = "(SELECT count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum'))"
_OVERRIDES = "SELECT name FROM pg_file_settings WHERE sourcefile LIKE '%.auto.conf';"
_NOTE_OVERRIDES = "Also note the names that the second line lists: ALTER SYSTEM has set those."
COMMITS_WAIT = ProcedureStep(
    StepPlace.ALL,
    "Check that commits will wait for a synchronous standby at all.",
    "SHOW synchronous_commit;",
    lacks=("off", "local"),
)
CREATE_TABLE = ProcedureStep(
    StepPlace.LEADER,
    "Create an empty table. Use your application's role and database throughout: each can have its own "
    "settings.",
    "DROP TABLE IF EXISTS rehearsal_writes;\nCREATE TABLE rehearsal_writes (result text);",
)
INSERT = ProcedureStep(StepPlace.LEADER, "Insert a row.", "INSERT INTO rehearsal_writes VALUES ('kept');")
FREEZE_WAL_WRITER = ProcedureStep(
    StepPlace.LEADER,
    "Stop all other clients, and freeze the process walwriter with kill -STOP. Otherwise they'd flush your "
    "commit before you could cause a crash.",
)
WAITS_FOR_STANDBY = (
    CREATE_TABLE,
    *rehearsal.write_hangs(INSERT, "for 20 seconds", rehearsal.CUT, rehearsal.HEAL),
)


def _reset(name: str, place: StepPlace = StepPlace.ALL) -> ProcedureStep:
    says = f"Let the file count again. Skip this if ALTER SYSTEM had set {name} before you began."
    return ProcedureStep(place, says, f"ALTER SYSTEM RESET {name};\n{_RELOAD}")


COMMIT = Procedure(
    "synchronous-commit",
    "Let commits wait",
    is_missing=lambda values: values["synchronous_commit"] in ("off", "local"),
    promise="A commit survives a crash and restart of the primary. It also waits for a synchronous standby, "
    "once you have one.",
    versions=_VERSIONS,
    health=(
        *HEALTH,
        ProcedureStep(
            StepPlace.LEADER,
            f"Check that any standbys in {STANDBYS} are there. Without them, every commit would hang.",
            f"""SELECT {verdict(f"setting = '' OR {WANTED} <= {_CONFIRMING}")} {FROM_STANDBYS}""",
            ("ready",),
        ),
    ),
    baseline=ProcedureStep(
        StepPlace.ALL,
        f"Note the old value, and check that it isn't stricter than on. {_NOTE_OVERRIDES}",
        f"SHOW synchronous_commit;\n{_OVERRIDES}",
        lacks=("remote_apply",),
    ),
    steps=(
        ProcedureStep(StepPlace.ALL, "Set it.", f"ALTER SYSTEM SET synchronous_commit = on;\n{_RELOAD}"),
        ProcedureStep(StepPlace.ALL, _IN_FILE, edits=(Edit("synchronous_commit", "on"),)),
        ProcedureStep(
            StepPlace.ALL, f"Check that it's in effect. {_FLAG}", "SHOW synchronous_commit;", ("on",)
        ),
    ),
    rehearsal=(
        CREATE_TABLE,
        rehearsal.RESTART_ALL,
        FREEZE_WAL_WRITER,
        INSERT,
        rehearsal.CRASH,
        rehearsal.START_CRASHED,
        ProcedureStep(StepPlace.LEADER, "Look for the row.", "TABLE rehearsal_writes;", ("kept",)),
    ),
    undo=(
        ProcedureStep(
            StepPlace.ALL,
            "Set the old value. New commits then don't wait.",
            f"ALTER SYSTEM SET synchronous_commit = '<old value>';\n{_RELOAD}",
        ),
        RESTORE_FILE,
        _reset("synchronous_commit"),
    ),
    costs=("Every commit waits for the disk, unless its role, database or session has a value of its own.",),
    source="PostgreSQL manual, Asynchronous Commit",
)


_HAS_NO_PASSWORD = ProcedureStep(
    StepPlace.FOLLOWERS,
    "Unless it has a name of its own, check that primary_conninfo isn't a URI and has no "
    "password. Naming it would write that password to its log, so move it to ~/.pgpass first.",
    f"SELECT {verdict(f'setting !~ {_UNSAFE_TO_CHANGE}')} {_CONNECTION};",
    ("ready",),
)
_IS_WEAKER = f"setting = '' OR (strpos(setting, '*') > 0 AND {WANTED} = 1)"
_NAMES_NOBODY = ProcedureStep(
    StepPlace.ALL,
    "Note the old value, and check that it doesn't name standbys or wait for several already. "
    + _NOTE_OVERRIDES,
    f"SELECT setting, {verdict(_IS_WEAKER)} {FROM_STANDBYS}\n{_OVERRIDES}",
    ("ready",),
)


def _lacks_standbys(values: Mapping[str, str]) -> bool:
    standbys = read_standbys(values[STANDBYS])
    return standbys is None or (standbys.wanted == 1 and "*" in standbys.names)


def _set_connection(value: str) -> str:
    return (
        f"SELECT format('ALTER SYSTEM SET %s = %L', name, {value}) {_CONNECTION} "
        f"AND setting !~ {_UNSAFE_TO_CHANGE} \\gexec\n{_RELOAD}"
    )


def procedures(standby_count: int, has_list: bool = False) -> tuple[Procedure, ...]:
    """Return the list for a primary with so many standbys. `has_list` is true if some are synchronous."""
    names = tuple(f"standby{number + 1}" for number in range(max(1, standby_count)))
    quorum = f"ANY 1 ({', '.join(names)})"
    commit = replace(COMMIT, rehearsal=WAITS_FOR_STANDBY) if has_list else COMMIT
    return commit, Procedure(
        "named-standbys",
        "Wait for one of your standbys, by name",
        is_missing=_lacks_standbys,
        promise="A commit gets its OK only once a standby has it. It survives the loss of the primary, if "
        "you promote the standby with the most WAL.",
        versions=_VERSIONS,
        health=(*HEALTH, _HAS_NO_PASSWORD, COMMITS_WAIT),
        baseline=_NAMES_NOBODY,
        steps=(
            ProcedureStep(
                StepPlace.FOLLOWERS,
                "Give it a name: standby1, standby2 and so on. If each has its own already, skip this and "
                "use yours below. It has to log in again, so see it stream in the next step before you "
                "touch another.",
                _set_connection("setting || ' application_name=<name>'"),
            ),
            ProcedureStep(
                StepPlace.LEADER,
                "Check that they stream under those names.",
                "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming';",
                names,
            ),
            ProcedureStep(
                StepPlace.ALL,
                "List them. A standby needs the list once it's promoted.",
                f"ALTER SYSTEM SET {STANDBYS} = '{quorum}';\n{_RELOAD}",
            ),
            ProcedureStep(StepPlace.ALL, _IN_FILE, edits=(Edit(STANDBYS, quorum),)),
            ProcedureStep(
                StepPlace.LEADER,
                f"Check that it's in effect. {_FLAG}",
                "SELECT sync_state FROM pg_stat_replication;",
                ("quorum",),
            ),
        ),
        rehearsal=WAITS_FOR_STANDBY,
        undo=(
            ProcedureStep(
                StepPlace.ALL,
                "Set the old value, on the primary first. If that's empty, hanging commits get their OK.",
                f"ALTER SYSTEM SET {STANDBYS} = '<old value>';\n{_RELOAD}",
            ),
            RESTORE_FILE,
            ProcedureStep(
                StepPlace.FOLLOWERS,
                "If you gave it a name, remove that.",
                _set_connection("replace(setting, ' application_name=<name>', '')"),
            ),
            _reset(STANDBYS),
            _reset("primary_conninfo", StepPlace.FOLLOWERS),
        ),
        costs=(
            "Commits hang while no listed standby is connected. A new standby, or an old primary that "
            "rejoins, only counts under a name from the list.",
            "A failover script that changes primary_conninfo must keep the name, and use ALTER SYSTEM too.",
        ),
        source="PostgreSQL manual, Synchronous Replication",
        warning="Don't write * for the names. It also matches logical consumers and backup tools, which you "
        "can't promote.",
    )
