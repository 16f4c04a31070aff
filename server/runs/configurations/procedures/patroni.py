"""The procedures for Patroni. A running cluster has its settings in the store, and not in a file."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from server.runs.configurations.procedures import rehearsal
from server.runs.configurations.procedures.postgresql import (
    COMMIT,
    COMMITS_WAIT,
    CREATE_TABLE,
    FROM_STANDBYS,
    HEALTH,
    INSERT,
    WAITS_FOR_STANDBY,
    WANTED,
    verdict,
)
from server.runs.configurations.procedures.procedure import (
    RESTORE_FILE,
    Edit,
    Procedure,
    ProcedureStep,
    StepPlace,
)
from server.runs.configurations.servers.patroni import STRICT_STAR
from server.runs.configurations.servers.postgresql import STANDBYS, read_standbys
from server.simulator.systems.parameters import Values

_VERSIONS = "Patroni 4.0 or 4.1, with PostgreSQL 13 or later"
_MODES = "Patroni documentation, Replication modes"
_HEALTH = (
    *HEALTH,
    ProcedureStep(StepPlace.ONCE, "Check that a member has the leader key.", "patronictl list", ("Leader",)),
)
_HAS_STANDBY = ProcedureStep(
    StepPlace.ONCE,
    "Check that Patroni has chosen a synchronous standby.",
    "patronictl list",
    ("Sync Standby",),
)
_RELOAD = ProcedureStep(
    StepPlace.ONCE,
    "Reload the files: a member's own postgresql section overrides the cluster's.",
    "patronictl reload --force <cluster>",
)
FAILOVER = ProcedureStep(
    StepPlace.LEADER,
    "Kill Patroni and PostgreSQL with kill -9. Soon after ttl, patronictl list must show another leader.",
)
_INSERT_ON_NEW = INSERT._replace(says="Insert a row on the new one. This must get its OK.")


def _in_store(option: str) -> ProcedureStep:
    return ProcedureStep(
        StepPlace.ONCE, "Change the running cluster's settings.", f"patronictl edit-config --force {option}"
    )


def _in_file(name: str, value: str) -> ProcedureStep:
    says = "Make your file say the same. Its bootstrap section only counts for a new cluster."
    return ProcedureStep(StepPlace.ALL, says, edits=(Edit(name, value),))


def _is_off(name: str, *other_values: str) -> ProcedureStep:
    return ProcedureStep(
        StepPlace.ONCE,
        "Check that the running cluster doesn't have it already.",
        "patronictl show-config",
        lacks=tuple(f"{name}: {value}" for value in ("true", *other_values)),
    )


def _does_not_wait(standbys: str, condition: str) -> ProcedureStep:
    return ProcedureStep(
        StepPlace.LEADER,
        f"Check that commits don't wait for {standbys} already. Patroni will replace {STANDBYS}.",
        f"SELECT {verdict(condition)} {FROM_STANDBYS}",
        ("ready",),
    )


def _is_back(query: str, shows: str) -> ProcedureStep:
    says = "Check that the old value is in effect. Patroni can take loop_wait seconds to apply it."
    return ProcedureStep(StepPlace.LEADER, says, query, (shows,))


def _lacks_mode(values: Mapping[str, str]) -> bool:
    """Return False beside a list that waits for several standbys: the mode would replace it with one."""
    standbys = read_standbys(values[STANDBYS])
    return values["synchronous_mode"] == "false" and (standbys is None or standbys.wanted == 1)


def _lacks_strict_mode(values: Mapping[str, str]) -> bool:
    """Return False beside a list of standbys: that gets both modes at once, or neither."""
    gets_mode = values["synchronous_mode"] != "false" or not values[STANDBYS]
    return gets_mode and values["synchronous_mode_strict"] == "false"


_RESUME = Procedure(
    "resume",
    "End the pause",
    is_missing=lambda values: values["pause"] == "true",
    promise="Patroni promotes a standby when the primary fails.",
    versions=_VERSIONS,
    health=_HEALTH,
    baseline=ProcedureStep(
        StepPlace.ONCE, "Check that it's still paused.", "patronictl show-config", ("pause: true",)
    ),
    steps=(
        ProcedureStep(StepPlace.ONCE, "Resume the cluster.", "patronictl resume --wait"),
        _in_file("pause", "false"),
    ),
    rehearsal=(CREATE_TABLE, rehearsal.RESTART_ALL, FAILOVER, _INSERT_ON_NEW),
    undo=(ProcedureStep(StepPlace.ONCE, "Pause it again.", "patronictl pause --wait"), RESTORE_FILE),
    costs=("Patroni starts any server that's stopped, and demotes a primary without the leader key.",),
    source="Patroni documentation, Pause/Resume mode for the cluster",
    warning="Find out first why the cluster was paused. Somebody may still be working on it.",
)
_COMMIT = replace(
    COMMIT,
    versions=_VERSIONS,
    steps=(
        _in_store("--pg synchronous_commit=on"),
        _in_file("synchronous_commit", "on"),
        _RELOAD,
        COMMITS_WAIT._replace(says="Check that it's in effect. If ALTER SYSTEM has set it, RESET it there."),
    ),
    undo=(
        _in_store("--pg synchronous_commit=<old value>"),
        RESTORE_FILE,
        _RELOAD,
        _is_back(COMMITS_WAIT.commands, "<old value>"),
    ),
)
_WAITS_FOR_NONE = _does_not_wait("a standby", "setting = ''")
_MODE = Procedure(
    "synchronous-mode",
    "Turn on synchronous mode",
    is_missing=_lacks_mode,
    promise="Commits wait for one standby, and Patroni only promotes that one, so they survive the failover.",
    versions=_VERSIONS,
    health=(*_HEALTH, _is_off("synchronous_mode", "quorum"), COMMITS_WAIT),
    baseline=_WAITS_FOR_NONE,
    steps=(_in_store("--set synchronous_mode=true"), _HAS_STANDBY, _in_file("synchronous_mode", "true")),
    rehearsal=WAITS_FOR_STANDBY,
    undo=(
        _in_store("--set synchronous_mode=false"),
        RESTORE_FILE,
        _is_back(_WAITS_FOR_NONE.commands, "ready"),
    ),
    costs=("If the primary and that standby fail together, Patroni promotes nobody.",),
    source=_MODES,
)
_MODE_FOR_LIST = replace(
    _MODE,
    baseline=_does_not_wait("several standbys", f"{WANTED} = 1"),
    steps=(
        _in_store("--set synchronous_mode=true --set synchronous_mode_strict=true"),
        *_MODE.steps[1:],
        _in_file("synchronous_mode_strict", "true"),
    ),
    undo=(_in_store("--set synchronous_mode=false --set synchronous_mode_strict=false"), RESTORE_FILE),
    warning=f"Patroni will replace your {STANDBYS}, and may choose a standby that you haven't listed. "
    f"These steps also turn on strict mode, so that commits still wait without one. {STRICT_STAR}",
)
_AFTER_MODE = (
    Procedure(
        "strict-mode",
        "Keep waiting when no standby is left",
        is_missing=_lacks_strict_mode,
        promise="A primary that nothing streams from acknowledges no commit.",
        versions=_VERSIONS,
        health=(*_HEALTH, _HAS_STANDBY, COMMITS_WAIT),
        baseline=_is_off("synchronous_mode_strict"),
        steps=(_in_store("--set synchronous_mode_strict=true"), _in_file("synchronous_mode_strict", "true")),
        rehearsal=(
            CREATE_TABLE,
            *rehearsal.write_hangs(
                INSERT, "for twice ttl", rehearsal.STOP_FOLLOWERS, rehearsal.START_FOLLOWERS
            ),
        ),
        undo=(_in_store("--set synchronous_mode_strict=false"), RESTORE_FILE),
        costs=("Commits hang until a standby is back, during maintenance too.",),
        source=_MODES,
        warning=STRICT_STAR,
    ),
    Procedure(
        "rewind",
        "Let an old primary rejoin",
        is_missing=lambda values: values["use_pg_rewind"] == "false",
        promise="After a failover, the old primary becomes a standby by itself, even if its WAL has "
        "diverged.",
        versions=_VERSIONS,
        health=_HEALTH,
        baseline=_is_off("use_pg_rewind"),
        steps=(_in_store("--set postgresql.use_pg_rewind=true"), _in_file("use_pg_rewind", "true"), _RELOAD),
        rehearsal=(
            CREATE_TABLE,
            rehearsal.RESTART_ALL,
            rehearsal.CUT,
            ProcedureStep(
                StepPlace.LEADER,
                "Commit a row that no standby gets.",
                f"SET synchronous_commit = local; {INSERT.commands}",
            ),
            FAILOVER,
            rehearsal.HEAL,
            rehearsal.START_CRASHED,
            _INSERT_ON_NEW,
            HEALTH[0],
            HEALTH[1]._replace(
                says="Check that it reaches that position. Give the old primary a few minutes."
            ),
        ),
        undo=(_in_store("--set postgresql.use_pg_rewind=false"), RESTORE_FILE, _RELOAD),
        costs=(
            "pg_rewind discards whatever only the old primary had, so you can't recover that by hand.",
            "It needs data checksums or wal_log_hints, which Patroni turns on by default.",
        ),
        source=_MODES,
    ),
)


def procedures(values: Values) -> tuple[Procedure, ...]:
    """Return the list for a cluster with these first values."""
    has_standby = values.get(STANDBYS) or values.get("synchronous_mode") == "true"
    commit = replace(_COMMIT, rehearsal=WAITS_FOR_STANDBY) if has_standby else _COMMIT
    return _RESUME, commit, _MODE_FOR_LIST if values.get(STANDBYS) else _MODE, *_AFTER_MODE
