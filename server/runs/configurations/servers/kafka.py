"""Kafka's rules for values, from ConfigDef.parseType: Java's integers, and only true and false."""

from __future__ import annotations

import re

from server.observers.narration.words import listed
from server.runs.configurations import hazards
from server.runs.configurations.meaning import Harm, Meaning, Misspellings
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.servers.kafka_nodes import DESCRIBE_TOPIC as DESCRIBE_TOPIC
from server.runs.configurations.servers.kafka_nodes import FLUSH as FLUSH
from server.runs.configurations.servers.kafka_nodes import REPLICAS as REPLICAS
from server.runs.configurations.servers.kafka_nodes import STORED, in_force
from server.runs.configurations.syntax import SettingLine, fault
from server.simulator.systems import SYSTEMS
from server.simulator.systems.parameters import AmountParameter
from server.work import Work

PARAMETERS = {
    name: each for name, each in SYSTEMS["kafka"].parameters.items() if each.file.endswith(".properties")
}
NAMES = (*PARAMETERS, REPLICAS, FLUSH)

_MAXIMA = {FLUSH: 2**63 - 1, "replica.lag.time.max.ms": 2**63 - 1}
_MISSPELLINGS = Misspellings(NAMES)
_TOPIC_NAMES = {"replication.factor": REPLICAS, "flush.messages": FLUSH}
_BROKERS = {"broker.id", "node.id", "listeners", "advertised.listeners", "log.dirs"}
_PRODUCER = (
    "This is a producer's setting, so we assume that your producers have it. On a broker, it doesn't "
    "affect them."
)
_IF_ABSENT = {
    "acks": "The producer uses acks=all, its default. To try another, add a line such as acks=1.",
    FLUSH: "Kafka doesn't flush each record, so a node that loses power loses its newest ones.",
}


def of_topic(lines: list[SettingLine]) -> list[SettingLine]:
    """Return a topic's settings under the names of the broker's defaults for them."""
    return [
        line._replace(name=_TOPIC_NAMES.get(line.name, line.name), section=line.section or STORED)
        for line in lines
    ]


def read(lines: list[SettingLine]) -> Work[Meaning]:
    """Read the lines of `server.properties`, and perhaps a producer's."""
    meaning = Meaning("Kafka", assumed=["The cluster runs a current Kafka with KRaft."])
    lines = in_force(meaning, lines)
    last = {line.name: line for line in lines}
    for line in lines:
        yield
        if line.name == "num.partitions":
            meaning.ignore(line, "The search uses one partition, because each fails in the same way.")
        elif line.name == "request.timeout.ms" and last.keys() & _BROKERS and "acks" not in last:
            meaning.ignore(line, "A broker has a setting of this name too. It doesn't affect producers.")
        elif line.name in NAMES and line is not last[line.name]:
            meaning.use(line, line.name, "")  # Kafka never sees this value, and the next one replaces it.
        elif line.name in NAMES:
            meaning.drop(line.name)
            if not meaning.is_unfilled(line, line.name):
                is_producers = line.name in PARAMETERS and PARAMETERS[line.name].file == "producer.properties"
                meaning.use(line, line.name, _value(meaning, line), _PRODUCER * is_producers)
        elif meant := _TOPIC_NAMES.get(line.name) or _MISSPELLINGS.meant(line.name):
            meaning.skip(line, f"A broker ignores this name. Did you mean {meant}?")
        else:
            meaning.ignore(line)
            if line.name == "zookeeper.connect":
                meaning.warn(
                    line, "The simulator models Kafka 4 with KRaft. With ZooKeeper, failovers differ."
                )
    hazards.KAFKA.check(meaning, ((line, name, line.value or "") for name, line in last.items()))
    _check_controllers(meaning, last)
    if meaning.value(FLUSH, "1") != "1":
        meaning.drop(FLUSH, "Only a value of 1 puts every record on disk before its OK.")
    meaning.assumed += [says for name, says in _IF_ABSENT.items() if name not in meaning.values]
    if "bootstrap.servers" in last and REPLICAS not in last:
        meaning.unreplicated = (
            f"No verdict: this is a client's file. Add the broker's {REPLICAS} and min.insync.replicas."
        )
    elif meaning.value(REPLICAS, "1") == "1":
        why = "" if REPLICAS in meaning.values else " unless you set it"
        meaning.unreplicated = (
            f"No verdict: a topic gets only one replica, because {REPLICAS} is 1{why}. If you create your "
            f"topics with more, set it to that number, or paste the output of: {DESCRIBE_TOPIC}"
        )
    return meaning


def _check_controllers(meaning: Meaning, last: dict[str, SettingLine]) -> None:
    """Warn of a quorum that one crash ends. If a broker is part of it, the table's own faults do that."""
    roles = (last["process.roles"].value or "") if "process.roles" in last else ""
    for name in ("controller.quorum.voters", "controller.quorum.bootstrap.servers"):
        line = last.get(name)
        if not line or not line.value or UNFILLED in line.value or line.value.strip(", ").count(",") > 1:
            continue
        says = "With fewer than three controllers, one crash can end all elections of leaders."
        if not name.endswith("voters"):
            meaning.endanger(line, f"{says} We assume that you have more than this line names.")
        elif "broker" in roles and "controller" in roles:
            meaning.endanger(line, f"{says} This broker is one of them.", Harm.FAILOVER)
        else:
            meaning.endanger(line, f"{says} We assume that they aren't brokers, and never fail.")


def _value(meaning: Meaning, line: SettingLine) -> str:
    name, text, parameter = line.name, (line.value or "").strip(), PARAMETERS.get(line.name)
    hint = " Leave out the quotes." * text.startswith(("'", '"'))
    hint = " In this file, a comment needs a line of its own." if "#" in text else hint
    if name == "acks":
        if text not in ("all", "-1", "0", "1"):
            raise fault(f"the producer wouldn't start: acks must be all, -1, 0 or 1.{hint}", line.number)
        if text == "0":
            meaning.warn(
                line, "With acks=0, no write is ever acknowledged, so any of them can vanish unnoticed."
            )
        return text
    if parameter is not None and not isinstance(parameter, AmountParameter):
        if text.lower() not in parameter.examples:
            raise meaning.refusal(line, f"{name} must be {listed(parameter.examples, 'or')}.{hint}")
        return text.lower()
    if not re.fullmatch(r"[-+]?[0-9]{1,30}", text):
        unit = " of milliseconds, without a unit" * name.endswith(".ms")
        example = parameter.default if parameter else 3
        raise meaning.refusal(line, f"{name} must be a whole number{unit}, such as {example}.{hint}")
    minimum, maximum = parameter.minimum if parameter else 1, _MAXIMA.get(name, 2**31 - 1)
    if not minimum <= int(text) <= maximum:
        limit = f"least {minimum}" if int(text) < minimum else f"most {maximum:,}"
        raise fault(f"{name} must be at {limit}.", line.number)
    return str(int(text))
