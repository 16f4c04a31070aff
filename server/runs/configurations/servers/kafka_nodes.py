"""Whose value Kafka follows: a broker's, a controller's, or one that the cluster has stored.

The rules are those of ConfigurationControlManager, ControllerServer and ConfigHelper in Kafka 4.1. A line's
`section` says where it stands. Any other section than those below is the name of a topic that stores it.
"""

from __future__ import annotations

import re

from server.runs.configurations.meaning import Meaning
from server.runs.configurations.syntax import SettingLine
from server.simulator.systems import SYSTEMS

BROKER, CONTROLLER, EVERY_NODE = "a broker's file", "a controller's file", "every node's file"
STORED = "the cluster's metadata"
DESCRIBED = "a description"
"""A broker's answer, which doesn't say whether the value is stored or only in that broker's file."""
ROLES, REPLICAS = "process.roles", "default.replication.factor"
MINIMUM, UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"
FLUSH = "log.flush.interval.messages"
READERS = {
    **dict.fromkeys((UNCLEAN, "broker.session.timeout.ms", "auto.leader.rebalance.enable"), CONTROLLER),
    **dict.fromkeys((FLUSH, "replica.lag.time.max.ms", "replica.fetch.wait.max.ms"), BROKER),
    "broker.heartbeat.interval.ms": BROKER,
}
"""The settings that count in only one kind of file."""
DESCRIBE_TOPIC = "kafka-topics.sh --bootstrap-server <broker> --describe --topic <topic>"

_FILES = ("", BROKER, CONTROLLER, EVERY_NODE)
_BY_ROLES = {("broker",): BROKER, ("controller",): CONTROLLER, ("broker", "controller"): EVERY_NODE}
_DEFAULTS = {name: each.default for name, each in SYSTEMS["kafka"].parameters.items()} | {REPLICAS: "1"}
_WHY_UNKNOWN = {
    MINIMUM: "Since Kafka 4.1, a new cluster stores its controller's value at the first start, and ignores "
    "the brokers' files.",
    REPLICAS: "A topic gets the controller's value, unless a broker creates it on first use.",
}
_SEVERAL_FILES = (
    "No verdict: we can't tell which lines are the brokers' and which are the controllers'. Paste only a "
    f"controller's file, with the output of: {DESCRIBE_TOPIC}"
)
_WHOSE_UNCLEAN = (
    f"No verdict: this doesn't show whether {UNCLEAN} is in force. In a broker's file, it does nothing. "
    "Paste a controller's file instead, with the topic's description and the output of: kafka-configs.sh "
    "--bootstrap-server <broker> --describe --all --topic <topic>"
)
_FIRST_START = (
    "Since 4.1, Kafka stores this value when it creates the cluster, so this line does nothing if it was "
    f"added later. To see what counts, paste the output of: {DESCRIBE_TOPIC}"
)
_ECHOED = "A description also shows this if it's only in a broker's file, where it does nothing."


def files_of(lines: list[SettingLine]) -> set[str]:
    """Return the kinds of file that the `process.roles` among some lines stand for."""
    given = (line.value or "" for line in lines if line.name == ROLES and not line.section)
    return {_BY_ROLES.get(tuple(sorted(re.findall("broker|controller", each))), "") for each in given}


def in_force(meaning: Meaning, lines: list[SettingLine]) -> list[SettingLine]:
    """Return the lines that Kafka may follow. Give no verdict if the deciding ones aren't here."""
    files, has_zookeeper = files_of(lines), any(line.name == "zookeeper.connect" for line in lines)
    if len(files) > 1:
        meaning.withhold(_SEVERAL_FILES)
    own = EVERY_NODE if has_zookeeper else max(files, default="")
    lines = [line._replace(section=line.section or own) for line in lines]
    places, last = {line.section for line in lines}, {line.name: line for line in lines}
    given = {(line.name, line.section): (line.value or "").strip().lower() for line in lines}

    def value(name: str, place: str) -> str:
        return given.get((name, place)) or given.get((name, EVERY_NODE)) or _DEFAULTS.get(name, "")

    stored = {line.name for line in lines if line.section not in (*_FILES, DESCRIBED)}
    are_apart = bool(places & {BROKER, CONTROLLER}) and EVERY_NODE not in places
    for name in (each for each in _WHY_UNKNOWN if each not in stored):
        says = f"No verdict: this doesn't show which {name} is in force. {_WHY_UNKNOWN[name]}"
        ask = f"Paste the output of: {DESCRIBE_TOPIC}"
        if are_apart and (
            places < {*places, BROKER, CONTROLLER} or value(name, BROKER) != value(name, CONTROLLER)
        ):
            meaning.withhold(f"{says} {ask}")
        elif name == MINIMUM and name in last and value(name, last[name].section) != "1":
            if not last[name].section:
                meaning.withhold(f"{says} If your brokers are also the controllers, add their {ROLES}. {ask}")
            elif not has_zookeeper:
                meaning.warn(last[name], _FIRST_START)
    if UNCLEAN not in stored:
        seen = given.get((UNCLEAN, DESCRIBED)) or (CONTROLLER not in places and given.get((UNCLEAN, BROKER)))
        if are_apart and seen and seen != value(UNCLEAN, CONTROLLER):
            meaning.withhold(_WHOSE_UNCLEAN)
        elif seen == "true" != value(UNCLEAN, CONTROLLER) and last[UNCLEAN].section == DESCRIBED:
            meaning.warn(last[UNCLEAN], _ECHOED)
        if not places & {CONTROLLER, EVERY_NODE}:
            meaning.assumed.append(f"No controller's file has another value for {UNCLEAN}.")
    counting = []
    for line in lines:
        reader = READERS.get(line.name, line.section)
        if {reader, line.section} != {BROKER, CONTROLLER}:
            counting.append(line)
        else:
            is_harmless = value(line.name, line.section) == value(line.name, reader)
            (meaning.ignore if is_harmless else meaning.skip)(line, f"This only counts in {reader}.")
    return counting
