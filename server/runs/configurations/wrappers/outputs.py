"""Finds settings in what the servers' tools print: tables of variables, and Kafka's descriptions."""

from __future__ import annotations

import re

from server.runs.configurations.formats import recognize
from server.runs.configurations.servers import kafka, kafka_nodes
from server.runs.configurations.syntax import SettingLine
from server.runs.configurations.wrappers.source import Source
from server.work import Work

QUERY = "a query's result"

_HEADER = re.compile(
    r"\|?\s*+(?:name|variable_name)\s*+\|\s*+(?:setting|(?:variable_)?value)\b", re.IGNORECASE
)
_ROW = re.compile(r"\|?\s*+([\w.]++)\s*+\|([^|]*+)")
_TOPIC = re.compile(r"Topic:.{1,400}?\sReplicationFactor:\s*+(\d++)\s*+(?:Configs:(.*))?")
_CONFIG = re.compile(r"([\w.]++)=(\S*+) sensitive=(.*?\{(?:STATIC_BROKER|DYNAMIC_BROKER|DEFAULT)_CONFIG:)?")
"""The last group matches if the value is only one broker's own."""
_AROUND = re.compile(
    r"Topic:.{1,400}?\sPartition:|\w++ configs for |\S{0,100}?kafka-(?:topics|configs)\b.{0,400}?--describe"
)
_ON_REPLICAS = {("in_hot_standby", "on"), ("read_only", "ON")}


def sources_in(text: str) -> Work[list[Source]]:
    """Return the settings printed by `SHOW ALL`, `SHOW VARIABLES`, `kafka-topics` or `kafka-configs`."""
    sources, rows, configs, around, has_header = [], [], [], set[int](), False
    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        yield
        if _HEADER.match(line):
            has_header = True
        elif has_header and (row := _ROW.match(line)):
            name, value = row[1].lower(), row[2].strip()
            is_off = (name, value) == ("log_bin", "OFF")  # As an option, that would name the log's files.
            rows.append(
                SettingLine(number, "skip_log_bin", None) if is_off else SettingLine(number, name, value)
            )
        elif topic := _TOPIC.match(line):
            pairs = (each.strip().partition("=") for each in (topic[2] or "").split(",")[:100] if "=" in each)
            lines = [SettingLine(number, name, value) for name, _, value in pairs]
            if all(each.name != kafka_nodes.MINIMUM for each in lines):
                note = "A description leaves out Kafka's defaults."
                lines.append(SettingLine(number, kafka_nodes.MINIMUM, "1", note=note))
            lines.append(SettingLine(number, kafka.REPLICAS, topic[1]))
            sources.append(Source("kafka", kafka.of_topic(lines), "a topic's description", is_output=True))
        elif config := _CONFIG.match(line):
            is_own = (
                config[3] and config[1] != kafka_nodes.MINIMUM
            )  # A broker enforces the one that it shows.
            configs.append(SettingLine(number, config[1], config[2], kafka_nodes.BROKER * bool(is_own)))
        elif _AROUND.match(line):
            around.add(number)
    if configs and not sources:
        sources.append(Source("kafka", [], "the output of kafka-configs", is_output=True))
    for source in sources:
        source.lines, source.understood = _with_origins(source.lines, kafka.of_topic(configs)), around
    if kind := (yield from recognize("\n".join(f"{row.name} = " for row in rows))):
        source = Source("options" if kind == "mysql" else kind, rows, QUERY, is_output=True)
        source.is_replica = any((row.name, row.value) in _ON_REPLICAS for row in rows)
        sources.append(source)
    return sources


def _with_origins(described: list[SettingLine], configs: list[SettingLine]) -> list[SettingLine]:
    """Join Kafka's two outputs. Only `kafka-configs` says where an unclean election is turned on or off."""
    if any(line.name == kafka_nodes.ROLES for line in configs):  # That node may be a controller too.
        configs = [line._replace(section=line.section.removeprefix(kafka_nodes.BROKER)) for line in configs]
    traced = {line[1:3] for line in configs}
    return configs + [
        line._replace(section=kafka_nodes.DESCRIBED) if line.name == kafka_nodes.UNCLEAN else line
        for line in described
        if line.name != kafka_nodes.UNCLEAN or line[1:3] not in traced
    ]
