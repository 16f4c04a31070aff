"""Finds the settings of Redis and Sentinel in a container, and in the replies of `redis-cli`."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from server.runs.configurations import syntax
from server.runs.configurations.servers import redis
from server.runs.configurations.servers.redis_access import REPLICAS_LOG_IN, SENTINELS_LOG_IN
from server.runs.configurations.syntax import SENTINEL, SettingLine
from server.runs.configurations.wrappers.source import Source
from server.work import Work

if TYPE_CHECKING:
    from server.runs.configurations.wrappers.containers import CommandWord, Container

VARIABLES = "REDIS_(?:REPLICATION_MODE|AOF_ENABLED|RDB_POLICY(?:_DISABLED)?|EXTRA_FLAGS|SENTINEL_QUORUM)"
"""A pattern for variables that only a server has, and no client."""

_PROGRAM = re.compile(r"(?:\S*/)?(?:redis|valkey)-(?:server|sentinel)")
_IMAGE = re.compile("(?:redis|valkey)(?:-sentinel)?")
_SENTINEL_VARIABLES = {
    "REDIS_SENTINEL_QUORUM": ("monitor", "mymaster 127.0.0.1 6379", "2"),
    "REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS": ("down-after-milliseconds", "mymaster", "60000"),
    "REDIS_SENTINEL_FAILOVER_TIMEOUT": ("failover-timeout", "mymaster", "180000"),
}
"""The line that Bitnami's image writes for each variable, and its default."""
_BITNAMIS = "This is the default of Bitnami's image."
_WRITTEN = re.compile(
    r"""(?:^[ \t]*+|(?<=['"])|(?<=\\n)|(?<=echo ))(sentinel [^\n'"\\>;&|]++)""", re.M | re.I
)
"""A line of sentinel.conf in a script."""
_ITEM = re.compile(r'(?>\d{1,6}\) ++)++(".*")')
_PAIR = re.compile(r'(?:\d{1,6}\) ++)?\d{1,6}# ++"([^"]*+)" => (".*")')
_ROWS_AHEAD = 40


def runs_redis(container: Container) -> bool:
    """Return whether a container runs a server or a Sentinel. The image also brings `redis-cli`."""
    command = " ".join(word.text for word in container.words)
    if re.search("(?:redis|valkey)-(?:server|sentinel)(?![\\w:.-])", command):
        return bool(container.image) or command.startswith(("redis", "valkey"))
    if _IMAGE.fullmatch(container.program):
        return "-cli" not in command
    return not container.image and any(re.fullmatch(VARIABLES, name) for name in container.variables)


def read_container(container: Container, words: list[CommandWord], source: Source) -> Work[None]:
    """Read the arguments in `words`, Bitnami's variables, and a script that writes sentinel.conf."""
    texts = [word.text for word in words]
    start = max((at + 1 for at, text in enumerate(texts) if _PROGRAM.fullmatch(text[-200:])), default=0)
    end = next((at for at in range(start, len(texts)) if texts[at] in ("&&", ";", "&", "|")), len(texts))
    source.style = "--"
    source.is_sentinel = (
        container.program.endswith(SENTINEL)
        or any(text.endswith("-sentinel") for text in texts[max(0, start - 1) : end] if text != "--name")
        or (not container.image and "REDIS_SENTINEL_QUORUM" in container.variables)
    )
    if container.may_be_bitnamis and not start:
        _read_variables(container, source)
    script = " ".join(word.text for word in container.words)
    programs = [word for word in words if _PROGRAM.fullmatch(word.text[-200:])]
    if len(programs) > 1 or (not source.is_sentinel and re.search(r"-sentinel(?!\S)", script)):
        source.cannot_see((programs or container.words)[0].number, "a script")  # We only read one server.
    if start < end and texts[start].endswith(".conf"):
        is_written = re.search(rf"(?<!>)> *{re.escape(texts[start])}", script)
        if not (is_written and source.is_sentinel and _WRITTEN.search(script)):
            source.cannot_see(words[start].number, "a file")
    for word in container.words if source.is_sentinel else ():
        for found in _WRITTEN.finditer(word.text):
            lines = yield from syntax.embedded(syntax.read_redis, found[1], word.number, False)
            source.lines += _located(lines, container.rows)
    for number, text in _options(words[start:end]):
        lines = yield from syntax.embedded(syntax.read_redis, text, number, False)
        source.lines += _located(lines, container.rows)
    source.is_replica |= any(line.name in ("replicaof", "slaveof") for line in source.lines)


def _options(words: list[CommandWord]) -> list[tuple[int, str]]:
    """Turn arguments into the lines of a file, as `redis-server` does."""
    options: list[tuple[int, list[str]]] = []
    for number, text in words:
        if text.startswith("--"):
            options.append((number, [text[2:]]))
        elif options:
            options[-1][1].append(_quoted(text.strip()))
    return [(number, 'save ""' if each == ["save"] else " ".join(each)) for number, each in options]


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def _located(lines: list[SettingLine], rows: Sequence[str]) -> list[SettingLine]:
    """Move each setting to the row that has its name: YAML folds a script's lines into one."""

    def row_of(line: SettingLine) -> int:
        ahead = enumerate(rows[line.number - 1 : line.number + _ROWS_AHEAD], line.number)
        name = f"{line.section} {line.name}" if line.section else f"--{line.name}"
        return next((at for at, row in ahead if name in row[:2000].lower()), line.number)

    return [line._replace(number=row_of(line)) for line in lines]


def _read_variables(container: Container, source: Source) -> None:
    def add(variable: str, name: str, before: str, default: str) -> None:
        section, given = SENTINEL * source.is_sentinel, container.variables.get(variable)
        number, value = (given.number, given.value) if given else (container.number, "")
        text = f"{before} {_quoted(value or default)}"
        source.lines.append(SettingLine(number, name, text, section, note="" if value else _BITNAMIS))

    source.style = "REDIS_EXTRA_FLAGS" + (": " if container.is_mapping else "=")
    if source.is_sentinel:
        for variable, line in _SENTINEL_VARIABLES.items():
            add(variable, *line)
        if any(name.startswith("REDIS_MASTER_PASSWORD") for name in container.variables):
            source.lines.append(SettingLine(container.number, SENTINELS_LOG_IN, "yes"))
        return
    add("REDIS_AOF_ENABLED", "appendonly", "", "yes")
    off, policy, mode = (
        container.variables.get(f"REDIS_{name}")
        for name in ("RDB_POLICY_DISABLED", "RDB_POLICY", "REPLICATION_MODE")
    )
    if policy and policy.value:
        source.lines.append(SettingLine(policy.number, "save", policy.value.replace("#", " ")))
    elif off and (off.value or "").lower() in ("yes", "true", "1"):
        source.lines.append(SettingLine(off.number, "save", '""'))
    source.replicates = mode is not None
    source.is_replica |= mode is not None and mode.value in ("slave", "replica")


def with_sentinels(sources: list[Source]) -> list[Source]:
    """Give each Redis server the lines of the first Sentinel, and the number of Sentinels."""
    sentinels = [each for each in sources if each.is_sentinel]
    servers = [each for each in sources if each.kind == "redis" and not each.is_sentinel]
    others = [each for each in sources if each.kind != "redis"]
    if others and len(servers) == 1 and servers[0].copies == 1 and not sentinels:
        return others  # It's only a cache beside the database that the file is about.
    count, is_complete = sum(each.copies for each in sentinels), any(each.copies for each in servers)
    if sentinels and not servers:
        servers = [Source("redis", [], sentinels[0].where)]
    first = next((each.lines for each in sentinels if each.lines), [])
    known = {(line.name, line.value) for line in first}
    logins = [line for each in servers if each.is_replica for line in each.lines if line.name == "masterauth"]
    is_complete &= not any(each.unseen for each in servers)  # A script may start Sentinels too.
    for server in servers:
        server.replicates |= bool(sentinels) or any(each.is_replica for each in servers)
        server.lines = server.lines + first
        if logins and not server.is_replica:
            server.lines.append(logins[0]._replace(name=REPLICAS_LOG_IN))
        if count > 1 or (is_complete and server.where == "a compose file"):
            number = min((line.number for line in server.lines), default=server.inserted_in.start)
            server.lines.append(SettingLine(max(1, number), redis.SENTINELS, str(count)))
        for sentinel in sentinels:
            server.unseen = server.unseen or sentinel.unseen
            # A Sentinel whose settings differ from the first one's has lines that we haven't read.
            server.understood |= sentinel.understood
            server.understood |= {line.number for line in sentinel.lines if (line.name, line.value) in known}
    return [*others, *servers]


def replies_in(text: str) -> Work[list[Source]]:
    """Return the settings that `CONFIG GET` and `SENTINEL MASTER` have printed, in any of three forms."""
    items, is_raw, rows = list[tuple[int, str]](), False, enumerate(map(str.strip, text.split("\n")), 1)
    for number, row in rows:
        yield
        if pair := _PAIR.fullmatch(row):
            items += [(number, pair[1]), (number, pair[2])]
        elif item := _ITEM.fullmatch(row):
            items.append((number, item[1] if len(items) % 2 else item[1][1:-1]))
        elif (is_raw or not items) and re.fullmatch(r"[a-z][a-z\d._-]{1,80}", row):  # It went into a pipe.
            items += [(number, row), (number, _quoted(next(rows, (0, ""))[1]))]
            is_raw = True
        elif row and not row.startswith("#") and (is_raw or not items):
            return []
    pairs = zip(items[::2], items[1::2], strict=False)
    found = {name: SettingLine(number, name, value) for (number, name), (_, value) in pairs}
    lines = _of_sentinel(found)
    if not lines and not found.keys() & redis.NAMES:
        return []
    for name, line in found.items():
        is_unset = name in ("replicaof", "slaveof") and line.value == '""'
        is_alias = "slave" in name and name.replace("slave", "replica") in found
        if not (is_unset or is_alias or name in ("quorum", "parallel-syncs", *redis.SENTINEL_TIMES)):
            lines.append(line)
    source = Source("redis", lines, "a reply of redis-cli", is_output=True)
    source.is_replica = any(line.name in ("replicaof", "slaveof") for line in lines)
    source.understood = {number + step for number, _ in items for step in (0, is_raw)}
    if (replicas := _count(found, "num-slaves")) is not None:
        source.nodes = 1 + replicas
    return [source]


def _count(found: Mapping[str, SettingLine], name: str) -> int | None:
    digits = re.fullmatch(r'"([0-9]{1,4})"', found[name].value or "") if name in found else None
    return int(digits[1]) if digits else None


def _of_sentinel(found: Mapping[str, SettingLine]) -> list[SettingLine]:
    """Return the lines of sentinel.conf that would give this reply."""
    if "quorum" not in found:
        return []
    lines = [
        SettingLine(found["quorum"].number, "monitor", f"m 127.0.0.1 1 {found['quorum'].value}", SENTINEL)
    ]
    times = (found[name] for name in redis.SENTINEL_TIMES if name in found)
    lines += [line._replace(value=f"m {line.value}", section=SENTINEL) for line in times]
    if _count(found, "num-slaves"):  # The reply leaves out auth-pass, but only the master names its replicas.
        lines.append(SettingLine(found["num-slaves"].number, SENTINELS_LOG_IN, "yes"))
    if (others := _count(found, "num-other-sentinels")) is not None:
        lines.append(SettingLine(found["num-other-sentinels"].number, redis.SENTINELS, str(1 + others)))
    return lines
