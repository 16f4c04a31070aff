"""Puts together what a text says about one Kafka cluster: its brokers, its controllers and a topic."""

from __future__ import annotations

from server.runs.configurations.servers import kafka_nodes as nodes
from server.runs.configurations.wrappers.source import Source

_DECIDED = {
    nodes.MINIMUM,
    nodes.REPLICAS,
    *(name for name, by in nodes.READERS.items() if by == nodes.CONTROLLER),
}
_DISAGREE = (
    "No verdict: the controllers' settings differ, and any of them can be the active one. Paste the output "
    f"of: {nodes.DESCRIBE_TOPIC}"
)


def joined(sources: list[Source]) -> list[Source]:
    """Give each broker its controller's lines. A running cluster's output then takes the files' place."""
    outputs = [each for each in sources if each.kind == "kafka" and each.is_output]
    files = [each for each in sources if each.kind == "kafka" and each.lines and not each.is_output]
    controllers = [
        [
            line._replace(section=line.section or nodes.CONTROLLER)
            for line in each.lines
            if line.name in {*_DECIDED, nodes.ROLES}
        ]
        for each in files
        if nodes.files_of(each.lines) & {nodes.CONTROLLER, nodes.EVERY_NODE} and not each.is_topic
    ]
    decided = {frozenset(line[1:3] for line in lines if line.name in _DECIDED) for lines in controllers}
    for each in files:
        each.no_verdict = each.no_verdict or _DISAGREE * (len(decided) > 1)
        if controllers and nodes.files_of(each.lines) == {nodes.BROKER}:
            each.lines = [line for line in controllers[0] if line.number not in each.commands] + each.lines
    if not outputs or not files:
        return sources
    first = min(files, key=lambda each: each.is_replica)
    for each in outputs:
        each.lines = [line for line in first.lines if line.number not in each.commands] + each.lines
    return outputs
