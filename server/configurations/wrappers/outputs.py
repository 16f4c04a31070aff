"""Finds settings in what the servers' tools print: tables of variables, and Kafka's descriptions."""

from __future__ import annotations

import re

from server.configurations.formats import recognize
from server.configurations.servers import kafka
from server.configurations.syntax import SettingLine
from server.configurations.wrappers.source import Source
from server.work import Work

_HEADER = re.compile(
    r"\|?\s*+(?:name|variable_name)\s*+\|\s*+(?:setting|(?:variable_)?value)\b", re.IGNORECASE
)
_ROW = re.compile(r"\|?\s*+([\w.]++)\s*+\|([^|]*+)")
_TOPIC = re.compile(r"Topic:.{1,400}?\sReplicationFactor:\s*+(\d++)\s*+(?:Configs:(.*))?")
_CONFIG = re.compile(r"([\w.]++)=(\S*+) sensitive=")


def sources_in(text: str) -> Work[list[Source]]:
    """Return the settings printed by `SHOW ALL`, `SHOW VARIABLES`, `kafka-topics` or `kafka-configs`."""
    sources, rows, configs, has_header = [], [], [], False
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
            lines.append(SettingLine(number, kafka.REPLICAS, topic[1]))
            sources.append(Source("kafka", kafka.of_topic(lines), "a topic's description"))
        elif config := _CONFIG.match(line):
            configs.append(SettingLine(number, config[1], config[2]))
    if configs:
        sources.append(Source("kafka", kafka.of_topic(configs), "the output of kafka-configs"))
    if kind := (yield from recognize("\n".join(f"{row.name} = " for row in rows))):
        sources.append(Source("options" if kind == "mysql" else kind, rows, "a query's result"))
    return sources
