"""Random commands that a person might type at any moment."""

from __future__ import annotations

from collections.abc import Sequence
from random import Random

from server.simulator.cluster.quoting import in_quotes

RANDOM_LINES = [
    "write {key} {value} by {client}",
    "write {key} {value} to {node}",
    "read {key} by {client} from any",
    "cas {key} 1 {value}",
    "delete {key}",
    "kill {node}",
    "restart {node}",
    "pause {node}",
    "resume {node}",
    "promote {node}",
    "partition {node} | {others}",
    "cut {node} -> {other}",
    "heal",
    "loss all 20%",
    "latency {node} {other} 900ms",
    "drop next append {node} -> {other}",
    "set replication quorum",
    "set reads any",
    "set flush 400ms on {node}",
    "load writes 4/s by {client}",
    "load stop",
    "add D",
    "remove D",
]


def random_line(random: Random, nodes: Sequence[str]) -> str:
    """Return a random command. The cluster may refuse it, which must change nothing."""
    node, other = random.sample(list(nodes), 2)
    others = " ".join(name for name in nodes if name != node)
    return random.choice(RANDOM_LINES).format(
        key=random.choice("xyz"),
        value=random.randint(1, 9),
        client=random.choice("12"),
        node=node,
        other=other,
        others=others,
    )


TEXT_PIECES = (
    *"aZ7_.:- ;~!%|,=#&+/\\\"'<>@*`{}", "->", "--", "%20", "é", "e\u0301", "ß", "İ", "कि", "น้ำ",
    "שׁ", "名", "🙂", "👩\u200d💻", "\u00a0", "\u2013", "\u2192", "\u201c", "\u2019", "by", "to", "none",
    "null", "2.000",
)  # fmt: skip
"""Scripts, and everything that means something to the language, a link, YAML or a page."""

ORDINARY_LINES = [
    "put {key} {value}", "write {key}={value} by client {client};", "WRITE {key} = {value} to the primary",
    "get {key} from replica", "cas {key} {value} {value}", "del {key}", "crash {node}",
    "kill {node}, {other}", "revive {node} and {other}", "freeze node {node}", "unpause standbys",
    "promote standby", "switch over to {node}", "isolate {node}",
    "partition {node}, {other} | client {client}", "reconnect", "cut {node} from {other}",
    "cut {node} \u2192 {other}", "slow network {node}", "slow disk {node}",
    "latency {node}\u2013{other} 0,5 s", "loss all 20 %", "set replication to quorum", "reads=any",
    "set flush 400 ms on {node}, {other}", "load writes 4/sec on {key}",
    "load reads 90 per minute hot {key} 50%", "stop the load",
]  # fmt: skip


def random_text(random: Random) -> str:
    """Return a key or value of any kind. It's short enough for a key."""
    return "".join(random.choices(TEXT_PIECES, k=random.randint(1, 3)))


def random_ordinary_line(random: Random, nodes: Sequence[str]) -> str:
    """Return a command that parses, in an everyday spelling and with any text. The cluster may refuse it."""
    node, other = random.sample(list(nodes), 2)
    key, value = in_quotes(random_text(random)), in_quotes(random_text(random))
    line = random.choice(ORDINARY_LINES)
    return line.format(key=key, value=value, client=random.choice("12"), node=node, other=other)
