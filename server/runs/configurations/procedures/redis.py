"""The procedures for Redis. Their commands are for redis-cli."""

from __future__ import annotations

from server.runs.configurations.procedures import rehearsal
from server.runs.configurations.procedures.procedure import (
    RESTORE_FILE,
    Edit,
    Procedure,
    ProcedureStep,
    StepPlace,
)
from server.runs.configurations.servers.redis import WAIT

_VERSIONS = "Redis 7.0 or later, without Redis Cluster"
# A replica that has stopped answering still counts as online, so it has to confirm a message.
_KEEPING_UP = ProcedureStep(
    StepPlace.LEADER,
    "Check that every replica keeps up. Send both lines in one session of redis-cli, with the number of "
    "replicas that you should have. The first changes no data.",
    "PUBLISH replication-check hello\nWAIT <replicas> 2000",
    ("<replicas>",),
)
_SKIPS_FLUSHES = "no-appendfsync-on-rewrite"
_NO_SENTINELS = ProcedureStep(StepPlace.ALL, "Stop any Sentinel, so that no failover hides the result.")

PROCEDURES = (
    Procedure(
        "append-only",
        "Turn on the append-only file",
        is_missing=lambda values: values["appendonly"] == "no",
        promise="A master that crashes and restarts comes back with its writes. Without this file, it loses "
        "everything since its last snapshot, and its replicas copy that loss.",
        versions=_VERSIONS,
        health=(
            _KEEPING_UP,
            ProcedureStep(
                StepPlace.ALL,
                "Check that its last snapshot didn't fail.",
                "INFO persistence",
                ("rdb_last_bgsave_status:ok",),
            ),
        ),
        baseline=ProcedureStep(
            StepPlace.ALL,
            "Note the old values. None is stricter than the new ones.",
            f"CONFIG GET appendonly appendfsync {_SKIPS_FLUSHES}",
        ),
        steps=(
            ProcedureStep(
                StepPlace.ALL,
                "Turn it on while the server runs. Redis then writes out all its data.",
                f"CONFIG SET appendonly yes\nCONFIG SET appendfsync always\nCONFIG SET {_SKIPS_FLUSHES} no",
            ),
            ProcedureStep(
                StepPlace.ALL,
                "Let that finish.",
                "INFO persistence",
                (
                    "aof_enabled:1",
                    "aof_rewrite_in_progress:0",
                    "aof_rewrite_scheduled:0",
                    "aof_last_bgrewrite_status:ok",
                ),
            ),
            ProcedureStep(
                StepPlace.ALL,
                "Only now, change the file. A container must keep its data folder on a volume.",
                edits=(Edit("appendonly", "yes"), Edit("appendfsync", "always"), Edit(_SKIPS_FLUSHES, "no")),
            ),
        ),
        rehearsal=(
            _NO_SENTINELS,
            rehearsal.RESTART_ALL,
            ProcedureStep(StepPlace.LEADER, "Make a write, and note the number.", "INCR rehearsal"),
            rehearsal.CRASH,
            rehearsal.START_CRASHED,
            ProcedureStep(StepPlace.LEADER, "Read it back.", "GET rehearsal", ("<number>",)),
        ),
        undo=(
            ProcedureStep(
                StepPlace.ALL,
                "Set the old values, and take a snapshot: a restart will load that instead. Repeat the "
                "last line if need be.",
                f"CONFIG SET {_SKIPS_FLUSHES} <old value>\n"
                "CONFIG SET appendfsync <old value>\nCONFIG SET appendonly <old value>\nBGSAVE\n"
                "INFO persistence",
                ("rdb_bgsave_in_progress:0", "rdb_last_bgsave_status:ok"),
            ),
            RESTORE_FILE,
        ),
        costs=(
            "Writing the file takes a fork, spare memory, and disk space for all your data.",
            "With appendfsync always, every write waits for the disk, which can cost much throughput. With "
            "everysec it doesn't, but a power cut can lose the last second or two.",
        ),
        source="Redis documentation, Redis persistence",
        warning="Don't just edit the file and restart: Redis would ignore its snapshot and start empty, and "
        "its replicas would copy that. Take a backup, and run CONFIG SET appendonly yes first.",
    ),
    Procedure(
        "min-replicas",
        "Refuse writes without a replica",
        is_missing=lambda values: (
            values["min-replicas-to-write"] == "0" and values["min-replicas-max-lag"] != "0"
        ),
        promise="A master that's cut off from its replicas refuses writes after min-replicas-max-lag. You "
        "can still lose the writes of those seconds.",
        versions=_VERSIONS,
        health=(
            _KEEPING_UP,
            ProcedureStep(
                StepPlace.ALL,
                "Check that this isn't zero, which turns the whole rule off.",
                "CONFIG GET min-replicas-max-lag",
                lacks=("0",),
            ),
        ),
        baseline=ProcedureStep(
            StepPlace.ALL,
            "Check that it doesn't require any replicas yet.",
            "CONFIG GET min-replicas-to-write",
            ("0",),
        ),
        steps=(
            ProcedureStep(
                StepPlace.ALL,
                "Set it. A replica needs it once it's promoted.",
                "CONFIG SET min-replicas-to-write 1",
            ),
            ProcedureStep(
                StepPlace.ALL,
                "Change the file too, so that a restart keeps it.",
                edits=(Edit("min-replicas-to-write", "1"),),
            ),
        ),
        rehearsal=(
            _NO_SENTINELS,
            rehearsal.RESTART_ALL,
            rehearsal.CUT,
            ProcedureStep(
                StepPlace.LEADER,
                "Wait a few seconds longer than min-replicas-max-lag, and make a write.",
                "INCR rehearsal",
                ("NOREPLICAS",),
            ),
            rehearsal.HEAL,
        ),
        undo=(
            ProcedureStep(
                StepPlace.ALL, "Take writes without a replica.", "CONFIG SET min-replicas-to-write 0"
            ),
            RESTORE_FILE,
        ),
        costs=("If you have only one replica, writes get NOREPLICAS whenever either server is down.",),
        source="Redis documentation, Redis replication",
    ),
    Procedure(
        "wait",
        "Wait for a replica after each write",
        is_missing=lambda values: values["numreplicas"] == "0",
        promise="A write only counts once a replica has it, so it survives the loss of the master's disk.",
        versions=_VERSIONS,
        health=(_KEEPING_UP,),
        baseline=ProcedureStep(
            StepPlace.CLIENTS, "Find any WAIT or WAITAOF that it sends already, and leave those as they are."
        ),
        steps=(
            ProcedureStep(
                StepPlace.CLIENTS,
                "Send this after each write, on the same connection, and await its answer. It's a command: "
                "Redis won't start with it in redis.conf.",
                edits=(Edit(WAIT, "1 0"),),
            ),
        ),
        rehearsal=(
            _NO_SENTINELS,
            *rehearsal.write_hangs(
                rehearsal.WRITE._replace(says="Make a write at once, before min-replicas-max-lag runs out."),
                "while the rule is there",
                rehearsal.CUT,
                rehearsal.HEAL,
            ),
        ),
        undo=(ProcedureStep(StepPlace.CLIENTS, "Remove the WAIT that you added, and restart it."),),
        costs=(
            "Without a replica, WAIT blocks until your client gives up. That write may or may not survive.",
            "A failover can still promote a replica that lacks the write.",
        ),
        source="Redis documentation, WAIT",
    ),
)
