"""Writes a setting the way a person's file has its others.

A style is empty for the server's own file. Otherwise it's what stands before a name (`--`, `-c `), what
stands after it (`: `), both for a variable (`KAFKA_CFG_=`), `dynamic` or `json` for Patroni's cluster-wide
settings, or `chart` for Bitnami's values.
"""

from __future__ import annotations

import json
import re
from collections.abc import Sequence

from server.runs.configurations.servers import kafka, patroni, postgresql, redis


def spell(kind: str, style: str, settings: Sequence[tuple[str, str]]) -> str:
    """Return the lines that give some parameters their values."""
    if kind == "redis":
        return _for_redis(style, settings)
    return "\n".join(_spell_one(kind, style, name, value) for name, value in settings)


def _spell_one(kind: str, style: str, name: str, value: str) -> str:
    if kind == "patroni":
        return _for_patroni(style, name, value)
    if kind == "kafka":
        return _for_kafka(style, name, value)
    if kind == "mysql" and name.startswith("rpl_semi_sync_"):
        name = f"loose-{name}"  # mysqld --initialize loads no plugin, and aborts at an unknown option.
    if kind != "postgresql":
        return f"--{name.replace('_', '-')}={value}" if style else f"{name} = {value}"
    is_word = re.fullmatch(r"\w+", value)
    if style == "-c ":
        return f"-c {name}={value}" if is_word else f"-c {name}='{value}'"
    if style and (standbys := postgresql.read_standbys(value)) and name == postgresql.STANDBYS:
        if style == "chart":
            return f"replication:\n  numSynchronousReplicas: {standbys.wanted}"
        sign = style.removeprefix("POSTGRESQL_")
        return (
            f"POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS{sign}{standbys.wanted}\n"
            f"POSTGRESQL_SYNCHRONOUS_REPLICAS_MODE{sign}{standbys.order}"
        )
    if style == "chart" and name == "synchronous_commit":
        return f'replication:\n  synchronousCommit: "{value}"'
    if style and name == "synchronous_commit":
        return (
            f'POSTGRESQL_SYNCHRONOUS_COMMIT_MODE: "{value}"'
            if ":" in style
            else f"POSTGRESQL_SYNCHRONOUS_COMMIT_MODE={value}"
        )
    return f"{name} = {value}" if is_word else f"{name} = '{value}'"


def _for_redis(style: str, settings: Sequence[tuple[str, str]]) -> str:
    lines = [f"{name} {value}" for name, value in settings]
    if not style or redis.WAIT in dict(settings):
        return "\n".join(lines)
    return style.removesuffix("--") + " ".join(f"--{line}" for line in lines)


def _for_kafka(style: str, name: str, value: str) -> str:
    if not style or (name in kafka.PARAMETERS and kafka.PARAMETERS[name].file == "producer.properties"):
        return f"{name}={value}"
    prefix = style.rstrip("=: ")
    sign = style.removeprefix(prefix)
    quoted = f'"{value}"' if prefix and ":" in sign and not value.isdigit() else value
    return f"{prefix}{name.upper().replace('.', '_') if prefix else name}{sign}{quoted}"


def _for_patroni(style: str, name: str, value: str) -> str:
    places = patroni.PLACES[name]
    # In a node's file, its own section is the one that wins.
    place = places[0].removeprefix(patroni.DYNAMIC).lstrip(".") if style else places[-1]
    keys = [*filter(None, place.split(".")), "mode" if name == "watchdog" else name]
    text = value if re.fullmatch(r"\d+|true|false", value) else json.dumps(value)
    if style == "json":
        return ": {".join(map(json.dumps, keys)) + f": {text}" + "}" * (len(keys) - 1)
    return "\n".join(f"{'  ' * depth}{key}:" for depth, key in enumerate(keys)) + f" {text}"
