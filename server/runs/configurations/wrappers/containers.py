"""Turns a container's variables and flags into settings, as the usual images do."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from server.runs.configurations import syntax
from server.runs.configurations.servers import kafka, postgresql
from server.runs.configurations.syntax import SettingLine
from server.runs.configurations.wrappers import redis
from server.runs.configurations.wrappers.source import OTHER_FILE, Source, names_a_replica, unmodelled
from server.work import Work

VARIABLE = re.compile(
    rf"(?:KAFKA|PATRONI|SPILO|POSTGRES(?:QL)?|MYSQL|MARIADB|REPMGR)_[A-Z0-9_]+|{redis.VARIABLES}"
)
"""The variables that the images read."""

_WORD = re.compile(r"""(?>[^\s'"\\]|\\[^\n]|'[^']*+'|"(?>[^"\\]|\\.)*+")++""", re.DOTALL)
_QUOTED = re.compile(r"""'([^']*+)'|"((?>[^"\\]|\\.)*+)"|\\(.)""", re.DOTALL)
_ASSIGNMENT = re.compile(
    r"""^[ \t]*+(?>export |ENV |- )?+([A-Z][A-Z0-9_]*+)=(?:('[^']*+'|"(?>[^"\\]|\\.)*+")|(.*))""",
    re.MULTILINE,
)
_RUN = re.compile(r"^[ \t]*+(?:sudo )?(?:docker|podman) run (?>\\\n|.)*+", re.MULTILINE)
_IMAGES = {
    "patroni": re.compile(r".*(?:patroni|spilo)"),
    "postgresql": re.compile(r"(?:.*[-_])?(?:postgres(?:ql)?|postgis|timescaledb|pgvector)$"),
    "mariadb": re.compile(r"(?:.*[-_])?mariadbd?$"),
    "mysql": re.compile(r"(?:.*[-_])?(?:mysql|percona)(?:-server)?$"),
    "options": re.compile(r"mysqld$"),
    "kafka": re.compile(r"(?:cp-(?:enterprise-)?)?kafka(?:-native)?$|cp-server$"),
}
"""The last part of an image's name, or the program in a command."""
_UNMODELLED = (
    ("mariadb", "Galera", re.compile(r"galera", re.IGNORECASE)),
    ("mysql", "Galera", re.compile(r"xtradb-cluster|^PXC_")),
    ("mysql", "NDB Cluster", re.compile(r"^mysql-cluster$")),
    ("postgresql", "a cluster that repmgr manages", re.compile(r"repmgr", re.IGNORECASE)),
    ("postgresql", "a cluster that pg_auto_failover manages", re.compile(r"pg.auto.failover|^PG_AUTOCTL_")),
    ("postgresql", "a cluster that Stolon manages", re.compile(r"stolon|^STKEEPER_")),
    ("kafka", "Redpanda", re.compile(r"^redpanda$")),
    ("redis", "Redis Cluster", re.compile(r"^(?:redis|valkey)-cluster$")),
)
"""Other kinds of cluster, by a pattern for the name of an image or a variable."""
_BROKER = re.compile(
    r"KAFKA_(?:CFG_)?(?:(?:BROKER|NODE)_ID|PROCESS_ROLES|ADVERTISED_|LISTENERS|DEFAULT_REPLICATION|MIN_IN_?SYNC|UNCLEAN_)"
)
_BITNAMI_ALIASES = (kafka.REPLICAS, kafka.FLUSH)
"""Bitnami's image also takes these without `CFG_`."""
_NEEDS_PREFIX = "Bitnami's image ignores this variable. It must begin with KAFKA_CFG_."
_NEEDS_NO_PREFIX = "Only Bitnami's image reads KAFKA_CFG_…. For this one, leave out CFG_."
_KNOWN_IMAGE = re.compile(
    r"(?:^|/)(?:library|bitnami\w*|confluentinc|apache|wurstmeister|mysql|percona|postgis|timescale|pgvector)/"
    r"|^(?:docker\.io/)?(?:postgres|mysql|mariadb|percona|redis)(?:[:@]|$)|spilo"
)
"""Images that leave replication at the server's defaults, or whose differences we know."""
_SETTINGS_FILE = re.compile(
    r"conf(?!luent)|cnf|\.properties|\.ya?ml|/etc/(?:mysql|postgres|patroni|kafka(?!/))(?!\S*(?:ssl|cert))"
)
_SCRIPT = re.compile(r"initdb|entrypoint|scripts?\b|\.(?:sql|sh|bash|py)\b")
_OWN_SCRIPT = re.compile(
    r"docker-entrypoint\.sh|/opt/bitnami/scripts/\S*|kafka-[\w-]+\.sh|start-kafka\.sh|/launch\.sh"
)
_HELPER = re.compile(r"init|setup|configur|client|backup|migrat|\bjob")
_SPILO_DEFAULTS = (
    ("maximum_lag_on_failover", "33554432", "bootstrap.dcs"),
    ("use_pg_rewind", "true", "bootstrap.dcs.postgresql"),
)


class CommandWord(NamedTuple):
    """A part of a command, or a volume."""

    number: int
    text: str


@dataclass
class Container:
    """One container, as a file describes it."""

    number: int
    where: str
    name: str = ""
    image: str = ""
    variables: dict[str, SettingLine] = field(default_factory=dict)
    """A value begins on its `number`. `is_text` is false if the file doesn't keep the value's own lines."""
    words: list[CommandWord] = field(default_factory=list)
    mounts: list[CommandWord] = field(default_factory=list)
    outside: dict[str, int] = field(default_factory=dict)
    """The line of each thing that brings in settings from elsewhere, such as `a file`."""
    is_mapping: bool = False
    """True if its variables are written `NAME: value`."""
    understood: set[int] = field(default_factory=set)
    """The lines that only name a variable whose value is on another."""
    rows: Sequence[str] = ()
    """The whole text, if YAML may have folded the lines of its command."""

    @property
    def may_be_bitnamis(self) -> bool:
        """True unless it names another publisher's image."""
        return "bitnami" in self.image or not self.image

    @property
    def program(self) -> str:
        """The image's name, without its registry and version."""
        return re.split("[:@]", self.image.rpartition("/")[2])[0].lower()


def words_of(text: str, number: int) -> Work[list[CommandWord]]:
    """Split a command that begins on a line as a shell does."""
    words, position = [], 0
    for found in _WORD.finditer(text):
        yield
        number += text.count("\n", position, found.start())
        position = found.start()
        words.append(CommandWord(number, _unquoted(found[0])))
    return words


def _unquoted(text: str) -> str:
    return _QUOTED.sub(lambda found: found[1] or found[3] or (found[2] or "").replace('\\"', '"'), text)


def containers_in(text: str) -> Work[list[Container]]:
    """Return the containers of `docker run` commands, or else the one that a file of variables describes."""
    containers, number, position = [], 1, 0
    for run in _RUN.finditer(text):
        number, position = number + text.count("\n", position, run.start()), run.start()
        container, before = Container(number, "a docker run command"), "run"
        for word in (yield from words_of(run[0], number))[2:]:
            name, _, value = word.text.removeprefix("--env=").partition("=")
            if container.image:
                container.words.append(word)
            elif before in ("-e", "--env") or word.text.startswith("--env="):
                container.variables[name] = SettingLine(word.number, name, value)
            elif before in ("-v", "--volume", "--mount") or name in ("--volume", "--mount"):
                container.mounts.append(word)
            elif "--env-file" in (before, name):
                container.outside["a file"] = word.number
            elif before == "--name" or name == "--name":
                container.name = word.text
            elif not re.fullmatch(r"-.*|run", word.text) and re.fullmatch(
                r"-[dit]+|--(?:rm|detach|privileged|.*=.*)|[^-].*", before
            ):
                container.image, container.number = word.text, word.number
            before = word.text
        containers.append(container)
    if containers:
        return containers
    container = Container(1, "environment variables")
    for found in _ASSIGNMENT.finditer(text):
        yield
        number, position = number + text.count("\n", position, found.start()), found.start()
        value = _unquoted(found[2]) if found[2] else found[3].partition(" #")[0].strip()
        container.variables[found[1]] = SettingLine(number, found[1], value)
    return [container] if any(map(VARIABLE.fullmatch, container.variables)) else []


def source_of(container: Container) -> Work[Source | None]:
    """Return the settings of a container, or None if it doesn't run one of our servers."""
    kind = _kind_of(container)
    for family, what, pattern in _UNMODELLED:
        if pattern.search(container.program) or (
            (kind or not container.image) and any(map(pattern.search, container.variables))
        ):
            return unmodelled(family, what, container.where)
    if not kind:
        return None
    source = Source(kind, [], container.where, is_replica=names_a_replica(container.name))
    if kind == "kafka":
        _read_kafka(container, source)
    elif kind == "patroni":
        yield from _read_patroni(container, source)
    elif kind == "postgresql":
        yield from _read_postgresql(container, source)
    elif kind == "redis":
        words = yield from _flags(container, container.variables.get("REDIS_EXTRA_FLAGS"))
        yield from redis.read_container(container, words, source)
    else:
        yield from _read_options(container, source)
    used = source.accounted
    source.understood |= {number for number in container.understood if {number - 1, number + 1} & used}
    _note_unseen(container, source)
    is_controller = kind == "kafka" and source.is_replica
    is_run = container.image or "an image" in container.outside
    source.copies = int(bool(is_run and not is_controller and not _HELPER.search(container.name)))
    numbers = [line.number for line in container.variables.values()]
    source.inserted_in = range(min(numbers) - 2, max(numbers) + 3) if numbers else range(0)
    return source


def _note_unseen(container: Container, source: Source) -> None:
    """Note everything that can set what the container's own lines don't."""
    for each in container.mounts:
        if _SETTINGS_FILE.search(each.text) and not OTHER_FILE.search(each.text):
            source.cannot_see(each.number, "a file")
    for what, number in container.outside.items():
        source.cannot_see(number, what)
    commands = [word._replace(text=_OWN_SCRIPT.sub("", word.text)) for word in container.words]
    for each in container.mounts + commands:
        if _SCRIPT.search(each.text):
            source.cannot_see(each.number, "a script")
    if container.image and not _KNOWN_IMAGE.search(container.image):
        source.cannot_see(container.number, "an image")


def _kind_of(container: Container) -> str:
    names = container.variables
    programs = [container.program, *(word.text.rpartition("/")[2] for word in container.words[:4])]
    # Patroni's images also bring its store and a proxy.
    is_helper = any(
        re.search(r"\b(?:etcd|haproxy)\d*\b(?![:.])", each) for each in (container.name, *programs[1:])
    )
    if any(map(_BROKER.match, names)):
        return "kafka"
    if redis.runs_redis(container):
        return "redis"
    if names.keys() & {"SPILO_CONFIGURATION", "PATRONI_CONFIGURATION", "PATRONI_NAME", "PATRONI_SCOPE"}:
        return "" if is_helper else "patroni"
    if (
        "kafka" in container.program
        and container.words
        and not any("server-start" in word.text for word in container.words)
    ):
        return ""  # Kafka's images also bring its clients and tools.
    servers = [each for each in programs if each in (container.program, "postgres", "mysqld", "mariadbd")]
    for program in servers:
        for kind, pattern in _IMAGES.items():
            if pattern.match(program[:200]):
                return "" if kind == "patroni" and is_helper else kind
    for prefix, kind in {"POSTGRES": "postgresql", "MARIADB_": "mariadb", "MYSQL_": "mysql"}.items():
        if any(
            name.startswith(prefix) and re.search("REPLICATION_MODE|EXTRA_FLAGS|SYNCHRONOUS", name)
            for name in names
        ):
            return kind
    if any(
        re.match(r"(?:-c ?)?(?:config_file|wal_level|synchronous_\w+)=", word.text)
        for word in container.words
    ):
        return "postgresql"
    return "options" if any(re.match(r"--server[-_]id", word.text) for word in container.words) else ""


def _read_kafka(container: Container, source: Source) -> None:
    """Read `KAFKA_A_B` as the images of Apache and Confluent do, and `KAFKA_CFG_A_B` as Bitnami's does."""
    has_prefix = any(name.startswith("KAFKA_CFG_") for name in container.variables)
    is_others = re.search("confluent|apache/|wurstmeister", container.image)
    is_bitnami = "bitnami" in container.image or (has_prefix and not is_others)
    source.style = ("KAFKA_CFG_" if is_bitnami else "KAFKA_") + (": " if container.is_mapping else "=")
    for variable, line in container.variables.items():
        if not variable.startswith("KAFKA_") or not line.value:
            continue
        name = variable.removeprefix("KAFKA_").removeprefix("CFG_").lower().replace("_", ".")
        line = line._replace(name=name)
        if name == "create.topics":  # The image's own script reads this one, and it can name any settings.
            continue
        if name == "process.roles":
            source.is_replica = "broker" not in (line.value or "")
        is_alias = is_bitnami and name in _BITNAMI_ALIASES
        if variable.startswith("KAFKA_CFG_") == is_bitnami or name not in kafka.NAMES or is_alias:
            source.lines.append(line)
        else:
            source.skipped.append((line, _NEEDS_PREFIX if is_bitnami else _NEEDS_NO_PREFIX))
    for before, word in pairwise(container.words):
        if before.text == "--override":
            source.lines.append(SettingLine(word.number, *word.text.partition("=")[::2]))


def _read_patroni(container: Container, source: Source) -> Work[None]:
    given = container.variables.get("SPILO_CONFIGURATION") or container.variables.get("PATRONI_CONFIGURATION")
    is_spilo = "spilo" in container.program or "SPILO_CONFIGURATION" in container.variables
    source.is_replica = False  # Every member has the same settings.
    if given and given.value:
        source.lines = yield from syntax.embedded(syntax.read_yaml, given.value, given.number, given.is_text)
        source.understood.add(given.number - given.is_text)
    elif not is_spilo:
        source.unseen = (
            "No verdict: Patroni's variables don't hold its replication settings. Paste patroni.yml, or the "
            "output of patronictl show-config."
        )
    source.lines.append(SettingLine(container.number, "bootstrap", ""))  # It's a node's whole file.
    if is_spilo:
        add_spilo_defaults(source.lines, container.number, "")


def add_spilo_defaults(lines: list[SettingLine], number: int, without: str) -> None:
    """Add the defaults in which Spilo's image differs from Patroni, with a prefix off their sections."""
    given = {line.name for line in lines}
    for name, value, section in _SPILO_DEFAULTS:
        if name not in given:
            place = section.removeprefix(without).lstrip(".")
            lines.append(SettingLine(number, name, value, place, False, "This is Spilo's default."))


def _flags(container: Container, variable: SettingLine | None) -> Work[list[CommandWord]]:
    """Return a container's arguments, with the words of a script or a variable that holds more."""
    words = []
    if variable and container.may_be_bitnamis:
        words = yield from words_of(variable.value or "", variable.number)
    for before, word in pairwise([CommandWord(0, ""), *container.words]):
        is_script = re.fullmatch(r"-\w*c", before.text) and not re.match(r"\s*[\w.-]+=", word.text)
        is_several = re.match(r"-c |.*\s--\w", word.text[:1000], re.DOTALL)
        words += (yield from words_of(word.text, word.number)) if is_script or is_several else [word]
    return words


def _read_postgresql(container: Container, source: Source) -> Work[None]:
    """Read `-c name=value`, and the variables of Bitnami's image."""
    own = {re.sub("^POSTGRES(?:QL)?_", "", name): line for name, line in container.variables.items()}
    source.style = "-c "
    if container.may_be_bitnamis:
        source.replicates = "REPLICATION_MODE" in own
        source.is_replica |= source.replicates and own["REPLICATION_MODE"].value in ("slave", "replica")
        source.lines += [
            own[name]._replace(name=name.lower()) for name in ("WAL_LEVEL", "FSYNC") if name in own
        ]
        order = own.get("SYNCHRONOUS_REPLICAS_MODE")
        add_bitnami_standbys(
            source, own.get("NUM_SYNCHRONOUS_REPLICAS"), own.get("SYNCHRONOUS_COMMIT_MODE"), order
        )
        if source.replicates or source.understood:
            source.style = "POSTGRESQL_" + (": " if container.is_mapping else "=")
    words = yield from _flags(container, own.get("EXTRA_FLAGS"))
    for before, word in pairwise([CommandWord(0, ""), *words]):
        flag = re.fullmatch(r"(-c ?|--)?([\w.-]+)=(.*)", word.text, re.DOTALL)
        if flag and (flag[1] or before.text == "-c"):
            source.lines.append(SettingLine(word.number, flag[2].replace("-", "_"), flag[3], postgresql.FLAG))
            if source.lines[-1].name == "config_file":
                source.cannot_see(word.number, "a file")


def add_bitnami_standbys(
    source: Source, count: SettingLine | None, commit: SettingLine | None, order: SettingLine | None = None
) -> None:
    """Add the settings that Bitnami's image writes. Its standbys all have the same name."""
    source.understood |= {line.number for line in (count, commit, order) if line}
    if count and count.value not in (None, "", "0"):
        standbys = f"{(order and order.value) or ''} {count.value} (*)".strip()
        note = "Bitnami's image gives all its standbys one name, and lists that."
        source.lines.append(SettingLine(count.number, "synchronous_standby_names", standbys, note=note))
        if commit and commit.value:
            source.lines.append(SettingLine(commit.number, "synchronous_commit", commit.value))
    elif commit and (commit.value or "off").lower() not in ("off", "local"):
        says = "Bitnami's image only uses this if the number of synchronous replicas is above 0."
        source.skipped.append((commit._replace(name="synchronous_commit"), says))


def _read_options(container: Container, source: Source) -> Work[None]:
    own = {re.sub("^(?:MYSQL|MARIADB)_", "", name): line for name, line in container.variables.items()}
    source.style = "--"
    if container.may_be_bitnamis or source.kind == "mariadb":
        source.replicates = "REPLICATION_MODE" in own or "REPLICATION_USER" in own
    source.is_replica |= source.replicates and "MASTER_HOST" in own
    source.lines = options_in((yield from _flags(container, own.get("EXTRA_FLAGS"))))
    for line in source.lines:
        if re.match("defaults-|init.file", line.name):
            source.cannot_see(line.number, "a file")


def options_in(words: list[CommandWord]) -> list[SettingLine]:
    """Return the options among the arguments of MySQL or MariaDB."""
    flags = ((word.number, re.fullmatch(r"--(\w[\w.-]*)(?:=(.*))?", word.text.strip())) for word in words)
    return [SettingLine(number, flag[1], flag[2], "mysqld") for number, flag in flags if flag]
