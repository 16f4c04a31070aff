"""The procedures for Kafka. A broker's file doesn't change the topics that exist."""

from __future__ import annotations

from server.runs.configurations.procedures import rehearsal
from server.runs.configurations.procedures.procedure import (
    RESTORE_FILE,
    Edit,
    Procedure,
    ProcedureStep,
    SomeSteps,
    StepPlace,
)
from server.runs.configurations.servers.kafka import REPLICAS

_VERSIONS = "Kafka 4"
_DESIGN = "Apache Kafka documentation, Design: Replication"
_TOPICS = "kafka-topics.sh --bootstrap-server <broker> --describe"
_CONFIGS = "kafka-configs.sh --bootstrap-server <broker>"
_REASSIGN = "kafka-reassign-partitions.sh --bootstrap-server <broker>"
_PLAN = '{"version": 1, "partitions": [{"topic": "<topic>", "partition": 0, "replicas": [<ids>]}]}'
_MINIMUM, _UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"

_IN_SYNC = ProcedureStep(
    StepPlace.ONCE,
    "Check that every replica is in sync. These list the partitions that have a problem.",
    f"{_TOPICS} --under-replicated-partitions\n{_TOPICS} --unavailable-partitions",
    lacks=("Partition:",),
)
RESTART = ProcedureStep(
    StepPlace.ALL,
    "Restart it, one node at a time and the controllers too. Only then do new topics follow the file. "
    "Run this after each restart.",
    f"{_TOPICS} --under-replicated-partitions",
    lacks=("Partition:",),
)
_CHOOSE = ProcedureStep(
    StepPlace.CLIENTS,
    "Choose a partition to write to. The leader and followers below are its brokers. The controllers must "
    "stay up, so run them apart from the brokers.",
)
STOP_ONE = ProcedureStep(StepPlace.ONCE, "Shut down one follower.")
STOP_LEADER = ProcedureStep(StepPlace.LEADER, "Shut it down.")
SWAP = ProcedureStep(StepPlace.ONCE, "Shut down the partition's other brokers, and then start that follower.")
_OFFLINE = ProcedureStep(
    StepPlace.ONCE,
    "Wait a minute, and ask a running broker for the partitions that have no leader.",
    f"{_TOPICS} --topic <topic> --unavailable-partitions",
)


def _each_broker(name: str, columns: str) -> str:
    """Return the command that prints awk's columns for each broker's value of a setting, which is `$3`."""
    program = f'$2 == "{name}" {{print {columns}}}'
    return f"{_CONFIGS} --describe --all --entity-type brokers | awk -F '[ =]+' '{program}'"


def _at_most(name: str, number: int) -> ProcedureStep:
    return ProcedureStep(
        StepPlace.ONCE,
        f"Note the brokers' old value, and check that it isn't above {number} already.",
        _each_broker(name, f'$3, ($3 > {number} ? "stop" : "ready")'),
        ("ready",),
        ("stop",),
    )


def _set_default(name: str, value: str) -> ProcedureStep:
    return ProcedureStep(
        StepPlace.ONCE,
        "Change the running cluster's default. From now on, it overrides the brokers' files.",
        f"{_CONFIGS} --alter --add-config {name}={value} --entity-type brokers --entity-default",
    )


def _set_topics(name: str, value: str) -> ProcedureStep:
    alter = f"{_CONFIGS} --alter --add-config {name}={value} --entity-type topics --entity-name {{}}"
    return ProcedureStep(
        StepPlace.ONCE, "Change the topics in that list.", f"cat {name}.txt | xargs -I {{}} {alter}"
    )


def _tighten(name: str, weak: str, strict: str) -> SomeSteps:
    program = f'/configs for topic/ {{topic = $5}} tolower($1) == "{name}={weak}" {{print topic}}'
    return (
        ProcedureStep(
            StepPlace.ONCE,
            f"List the topics whose own value is {weak}. Any other topic keeps its own. Keep this file, to "
            "undo the change.",
            f"{_CONFIGS} --describe --entity-type topics | awk '{program}' > {name}.txt",
        ),
        _set_topics(name, strict),
        _set_default(name, strict),
        ProcedureStep(
            StepPlace.ONCE,
            "Check that no broker has a value of its own, which would override that default.",
            _each_broker(name, "$3"),
            lacks=(weak,),
        ),
        ProcedureStep(StepPlace.ALL, "Make your file say the same.", edits=(Edit(name, strict),)),
    )


def _loosen(name: str, weak: str) -> SomeSteps:
    topics = _set_topics(name, weak)._replace(says="Change the topics that you listed.")
    return _set_default(name, "<old value>"), topics, RESTORE_FILE


def _reassign(file: str, says: str) -> tuple[ProcedureStep, ProcedureStep]:
    command = f"{_REASSIGN} --reassignment-json-file {file}"
    return (
        ProcedureStep(StepPlace.ONCE, says, f"{command} --execute --throttle 50000000"),
        ProcedureStep(
            StepPlace.ONCE,
            "Let every partition finish. This then lifts the limit.",
            f"{command} --verify",
            ("is completed", "Clearing broker-level throttles"),
        ),
    )


PROCEDURES = (
    Procedure(
        "acks",
        "Let producers wait for the in-sync replicas",
        is_missing=lambda values: values["acks"] in ("0", "1"),
        promise="A record gets its OK only once every in-sync replica has it, so it survives the leader's "
        "crash.",
        versions=_VERSIONS,
        health=(_IN_SYNC,),
        baseline=ProcedureStep(
            StepPlace.CLIENTS, "Note each producer's acks. No value is stricter than all."
        ),
        steps=(
            ProcedureStep(
                StepPlace.CLIENTS,
                "Set this for every producer, and restart it. On a broker, it does nothing.",
                edits=(Edit("acks", "all"),),
            ),
        ),
        rehearsal=(
            _CHOOSE,
            *rehearsal.write_hangs(
                rehearsal.WRITE, "while the followers are in the ISR", rehearsal.CUT, rehearsal.HEAL
            ),
        ),
        undo=(ProcedureStep(StepPlace.CLIENTS, "Give each producer its old acks, and restart it."),),
        costs=("A slow follower holds up every write until it drops out of the ISR.",),
        source=_DESIGN,
    ),
    Procedure(
        "three-replicas",
        "Keep three replicas",
        is_missing=lambda values: int(values.get("replication-factor") or 3) < 3,
        promise="A record that has reached all three survives the loss of two disks.",
        versions=_VERSIONS,
        health=(
            _IN_SYNC,
            ProcedureStep(
                StepPlace.ONCE,
                "Check that no partition is being moved.",
                f"{_REASSIGN} --list",
                ("No partition reassignments found",),
            ),
        ),
        baseline=_at_most(REPLICAS, 3),
        steps=(
            ProcedureStep(StepPlace.ONCE, "See which brokers have each partition.", _TOPICS),
            ProcedureStep(
                StepPlace.ONCE,
                "Write a plan with an entry for each partition that has fewer than three replicas, and for "
                "no other. List the ids of its present brokers first, and add others to make three.",
                f"echo '{_PLAN}' > plan.json",
            ),
            *_reassign(
                "plan.json",
                "Start copying, at up to 50 MB a second. It prints the current assignment: save that as "
                "old.json.",
            ),
            ProcedureStep(
                StepPlace.ALL,
                "Change the file for new topics, the controllers' too.",
                edits=(Edit(REPLICAS, "3"),),
            ),
            RESTART,
        ),
        rehearsal=(
            _CHOOSE,
            rehearsal.RESTART_ALL,
            STOP_ONE,
            STOP_LEADER,
            _OFFLINE._replace(lacks=("Leader: none",)),
        ),
        undo=(
            RESTORE_FILE,
            RESTART,  # While the added copies can still take over.
            *_reassign("old.json", "Go back to the old assignment. This deletes the added copies."),
        ),
        costs=(
            "It needs three brokers, and disk space and bandwidth for the new copies.",
            "It takes a rolling restart, and removes any replication throttle that you had set.",
        ),
        source="Apache Kafka documentation, Operations: Increasing replication factor",
        warning=f"During each restart, a topic whose {_MINIMUM} equals its number of replicas refuses "
        "writes with acks=all.",
    ),
    Procedure(
        "min-insync",
        "Require two in-sync replicas",
        is_missing=lambda values: values[_MINIMUM] == "1",
        promise="A leader that's alone in the ISR refuses writes with acks=all, so every OK stands for two "
        "copies.",
        versions=_VERSIONS,
        health=(
            _IN_SYNC,
            ProcedureStep(
                StepPlace.ONCE,
                "Check that every topic has at least three replicas.",
                _TOPICS,
                lacks=("ReplicationFactor: 1", "ReplicationFactor: 2"),
            ),
        ),
        baseline=_at_most(_MINIMUM, 2),
        steps=_tighten(_MINIMUM, "1", "2"),
        rehearsal=(
            _CHOOSE,
            *rehearsal.write_hangs(
                rehearsal.WRITE, "for a minute", rehearsal.STOP_FOLLOWERS, rehearsal.START_FOLLOWERS
            ),
        ),
        undo=_loosen(_MINIMUM, "1"),
        costs=("Producers get NOT_ENOUGH_REPLICAS while only one replica is in sync.",),
        source=_DESIGN,
        warning="This applies to every topic, __consumer_offsets too. One with two replicas stops taking "
        "writes whenever either broker is down, and one with a single replica still keeps one copy.",
    ),
    Procedure(
        "clean-elections",
        "Turn off unclean elections",
        is_missing=lambda values: values[_UNCLEAN] == "true",
        promise="A replica that has fallen behind isn't elected, so it can't erase what the others "
        "acknowledged.",
        versions=_VERSIONS,
        health=(_IN_SYNC,),
        baseline=ProcedureStep(
            StepPlace.ONCE,
            "Note the brokers' old value. No value is stricter than false.",
            _each_broker(_UNCLEAN, "$3"),
        ),
        steps=_tighten(_UNCLEAN, "true", "false"),
        rehearsal=(
            _CHOOSE,
            rehearsal.RESTART_ALL,
            STOP_ONE,
            rehearsal.WRITE,
            SWAP,
            _OFFLINE._replace(shows=("Partition: <partition>",)),
        ),
        undo=_loosen(_UNCLEAN, "true"),
        costs=("A partition stays offline until a replica that was in sync is back.",),
        source=_DESIGN,
    ),
)
