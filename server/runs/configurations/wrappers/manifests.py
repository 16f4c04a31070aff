"""Finds settings in YAML or JSON: compose files, Kubernetes manifests, Helm values, and Patroni's own."""

from __future__ import annotations

import re
from typing import Any

from server.runs.configurations import syntax
from server.runs.configurations.formats import FORMATS, recognize
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.servers import kafka, kafka_nodes, patroni
from server.runs.configurations.syntax import SettingLine, flattened, line_of, merged
from server.runs.configurations.wrappers import containers
from server.runs.configurations.wrappers.containers import CommandWord, Container
from server.runs.configurations.wrappers.source import OTHER_FILE, VALUES, Source, names_a_replica, unmodelled
from server.simulator.files.yaml_reader import Entries, Lines, as_written
from server.work import Work

Finding = Work[None]

_PATRONI_KEYS = re.compile(
    rf"{'|'.join(patroni.CLUSTER_SETTINGS)}|postgresql|slots|ignore_slots|standby_cluster|check_timeline|tags|watchdog"
    r"|citus|(?:primary|master)_st(?:art|op)_timeout|max(?:imum)?_\w+|member_slots_ttl|use_\w+|pg_hba|synchronous_\w+"
)
_PATRONI_SERVER_KEYS = {
    "parameters", "use_pg_rewind", "use_slots", "data_dir", "authentication", "connect_address",
}  # fmt: skip
_OPERATORS = {
    "cnpg.io": "CloudNativePG",
    "pxc.percona.com": "Galera",
    "mysql.oracle.com": "Group Replication",
    "stackgres.io": "StackGres",
    "kubedb.com": "KubeDB",
}
"""Well-known operators that decide on replication by themselves, by their API group."""
_DATABASE = re.compile(
    r"postgres|stackgres|kubegres|cnpg|mysql|mariadb|percona|vitess|planetscale|moco|redis", re.IGNORECASE
)
_FILE_KEY = re.compile(
    r".*(?:\.(?:conf|cnf|properties|ya?ml)|conf(?:ig(?:uration)?)?|cnf|content|overrides?)", re.I
)
_CHART_KAFKA = {"defaultReplicationFactor": kafka.REPLICAS, "logFlushIntervalMessages": kafka.FLUSH}
_CHART_KAFKA_KEYS = {"kraft", "zookeeper", "broker", "controller", "listeners", "externalAccess"}
_OUTSIDE = {"build": "an image"} | dict.fromkeys(("env_file", "envFrom", "extends", "configs"), "a file")
"""A container's keys that bring in settings from elsewhere."""
_COUNTS = (("replicas",), ("replicaCount",), ("scale",), ("deploy", "replicas"))
_BLOCK = re.compile(r"\|[-+\d]*+\s*+(?:#.*)?$")


def sources_in(text: str) -> Work[list[Source]]:
    """Return every server's settings in a text. Raises `UnreadableFile`."""
    finder = _Finder(text)
    for document in (yield from syntax.read_documents(text)):
        yield from finder.search(document)
    return finder.sources


def _at(value: Any, *keys: str) -> Any:
    """Return what's under some keys. A missing one gives an empty mapping."""
    for key in keys:
        value = merged(value).get(key, Entries()) if isinstance(value, Entries) else Entries()
    return value


def _line_at(value: Any, *keys: str) -> SettingLine | None:
    entries = _at(value, *keys[:-1])
    return line_of(entries, keys[-1]) if isinstance(entries, Entries) and keys[-1] in entries else None


def _count(value: Any) -> int:
    return value if type(value) is int else 0


class _Finder:
    """Walks the documents of one text."""

    def __init__(self, text: str) -> None:
        self.rows = text.split("\n")
        self.is_json = text.lstrip().startswith("{")
        self.sources: list[Source] = []
        self.where = ""

    def search(self, document: Any) -> Finding:
        """Add the sources in one document."""
        first = len(self.sources)
        self.where = VALUES
        if _at(document, "apiVersion"):
            self.where = "a ConfigMap" if _at(document, "kind") == "ConfigMap" else "a Kubernetes manifest"
        elif _at(document, "services"):
            self.where = "a compose file"
        if isinstance(document, Entries) and self._is_patroni(merged(document), ""):
            is_local = bool(patroni.LOCAL_KEYS & document.keys())
            style = "" if is_local else "json" if self.is_json else "dynamic"
            self.sources.append(Source("patroni", (yield from flattened(document)), style=style))
            return
        yield from self._walk(document, "", False)
        found = self.sources[first:]
        for each in found if "strimzi" in str(_at(document, "apiVersion")) else ():
            each.lines = [
                line._replace(section=line.section or kafka_nodes.EVERY_NODE) for line in each.lines
            ]
        for each in found if self.where == "a ConfigMap" else ():  # A template can add whole files to it.
            each.inserted_in = range(document.lines.get("data", document.line), each.inserted_in.stop + 2)
        if _at(document, "kind") in ("Deployment", "StatefulSet", "Pod", "Job", "CronJob"):
            # Its other containers may use the server's image too.
            count = 0 if "Job" in document["kind"] else _count(_at(document, "spec", "replicas")) or 1
            server = next((each for each in found if each.copies), None)
            for each in found:
                each.copies = count * (each is server)

    def _walk(self, value: Any, key: str, is_replica: bool) -> Finding:
        yield
        if isinstance(value, Lines):
            if any(isinstance(each, str) and containers.VARIABLE.match(each) for each in value) or any(
                containers.VARIABLE.fullmatch(str(_at(each, "name"))) for each in value
            ):
                yield from self._add_container(Container(value.line, self.where), value, is_replica)
            if key == "server" and (lines := _properties_in(value)):  # Confluent's configOverrides.
                self.sources.append(Source("kafka", lines, self.where))
            for each in value:
                yield from self._walk(each, key, is_replica)
        elif isinstance(value, Entries) and not (key.startswith("x-") and self.where == "a compose file"):
            entries, first = merged(value), len(self.sources)
            if not (yield from self._read_whole(entries, key, is_replica)):
                yield from self._read_parts(entries, key, is_replica)
            count = next(filter(None, (_count(_at(entries, *keys)) for keys in _COUNTS)), 0)
            for each in self.sources[first : first + 1] if count else ():
                # In a chart for a database, such a number may leave out the leader.
                if each.copies == 1 or (
                    each.kind in ("kafka", "patroni") and not (each.copies or each.is_replica)
                ):
                    each.copies = count

    def _read_whole(self, entries: Entries, key: str, is_replica: bool) -> Work[bool]:
        """Read a mapping that describes one server or cluster. Return whether it does."""
        group = str(entries.get("apiVersion", "")).partition("/")[0]
        if "." in group and "spec" in entries:
            return (yield from self._read_resource(entries, group))
        if (
            "synchronous" in _keys(_at(entries, "postgresql"))
            or {"minSyncReplicas", "maxSyncReplicas"} & entries.keys()
            or ("instances" in entries and {"storage", "postgresql", "imageName"} & entries.keys())
        ):
            self.sources.append(unmodelled("postgresql", "a cluster of CloudNativePG", self.where))
        elif {"pgpool", "repmgrUsername"} & entries.keys():
            self.sources.append(unmodelled("postgresql", "a cluster behind Pgpool or repmgr", self.where))
        elif {"galera", "pxc"} & entries.keys() and _at(entries, "galera", "enabled") is not False:
            self.sources.append(unmodelled("mariadb", "Galera", self.where))
        elif _at(entries, "sentinel", "enabled") is True:
            what = "a chart whose own scripts choose the master"
            self.sources.append(unmodelled("redis", what, self.where))
        elif key and self._is_patroni(entries, key):
            style = "" if patroni.LOCAL_KEYS & entries.keys() else "dynamic"
            self.sources.append(Source("patroni", (yield from flattened(entries)), self.where, style))
        elif (
            isinstance(entries.get("image"), str)
            or {"environment", "build", "container_name"} & entries.keys()
        ):
            return (yield from self._read_container(entries, key, is_replica))
        elif any(map(containers.VARIABLE.fullmatch, entries)):
            return (yield from self._add_container(Container(entries.line, self.where), entries, is_replica))
        else:
            return False
        return True

    def _is_patroni(self, entries: Entries, key: str) -> bool:
        if "dcs" in _keys(_at(entries, "bootstrap")) or {"scope", "restapi"} <= entries.keys():
            return True
        has_own = bool(entries.keys() & patroni.CLUSTER_SETTINGS)
        if key:
            return has_own and key in ("patroni", "dcs", "dynamicConfiguration")
        server = _keys(_at(entries, "postgresql"))
        if "synchronous" in server or "apiVersion" in entries:
            return False
        if patroni.LOCAL_KEYS & entries.keys():
            return "instances" not in entries
        # Another tool's variables may have a few of the same names.
        is_mostly_known = 2 * sum(bool(_PATRONI_KEYS.fullmatch(each)) for each in entries) >= len(entries)
        return is_mostly_known and (
            has_own or bool(server & _PATRONI_SERVER_KEYS or {"tags", "watchdog"} & entries.keys())
        )

    def _read_resource(self, entries: Entries, group: str) -> Work[bool]:
        """Read an operator's resource. Those of Zalando and Crunchy only pass their settings to Patroni."""
        spec, kind = entries["spec"], str(entries.get("kind"))
        if group == "acid.zalan.do" and kind == "postgresql":
            lines = yield from _flattened_at(spec, "", "patroni")
            lines += yield from _flattened_at(spec, "postgresql.parameters", "postgresql", "parameters")
            containers.add_spilo_defaults(lines, entries.lines["spec"], patroni.DYNAMIC)
            source = Source("patroni", lines, self.where, "dynamic", _count(_at(spec, "numberOfInstances")))
        elif kind in ("PostgresCluster", "PerconaPGCluster") and isinstance(_at(spec, "instances"), Lines):
            lines = yield from _flattened_at(spec, "postgresql.parameters", "config", "parameters")
            lines += yield from _flattened_at(spec, "", "patroni", "dynamicConfiguration")
            for name, own in {"leaderLeaseDurationSeconds": "ttl", "syncPeriodSeconds": "loop_wait"}.items():
                # The operator sets it.
                lines = [line for line in lines if (line.name, line.section) != (own, "")]
                lines += [line._replace(name=own) for line in [_line_at(spec, "patroni", name)] if line]
            says = "The operator turns this on."
            lines.append(
                SettingLine(entries.lines["spec"], "use_pg_rewind", "true", "postgresql", False, says)
            )
            nodes = sum(_count(_at(each, "replicas")) or 1 for each in _at(spec, "instances"))
            source = Source("patroni", lines, self.where, "dynamic", nodes)
        elif kind == "KafkaTopic":
            lines = yield from _flattened_at(spec, "", "configs" if _at(spec, "configs") else "config")
            lines += [line._replace(name=kafka.REPLICAS) for line in [_line_at(spec, "replicas")] if line]
            source = Source("kafka", kafka.of_topic(lines), self.where, ": ", is_topic=True)
        elif kind == "KafkaNodePool":
            count = _count(_at(spec, "replicas")) * ("broker" in str(_at(spec, "roles")))
            source = Source("kafka", [], self.where, ": ", copies=count)
            source.unseen = (
                "No verdict: a node pool has no settings of its own. Paste the Kafka resource too."
            )
        elif _DATABASE.search(f"{group} {kind}"):
            name = next(
                (name for ending, name in _OPERATORS.items() if group.endswith(ending)), "another operator"
            )
            family = "postgresql" if re.search("gres|cnpg", f"{group} {kind}") else "mysql"
            family = "mariadb" if "mariadb" in group else family
            family = "redis" if "redis" in f"{group} {kind}".lower() else family
            source = unmodelled(family, f"a cluster of {name}", self.where)
        else:
            return False
        if source.kind == "patroni" and _at(spec, "standby") and _at(spec, "standby", "enabled") is not False:
            source.no_verdict = patroni.STANDBY_CLUSTER
        self.sources.append(source)
        return True

    def _read_container(self, entries: Entries, key: str, is_replica: bool) -> Work[bool]:
        image = entries.get("image")
        container = Container(
            entries.lines.get("image", entries.line), self.where, f"{key} {entries.get('name', '')}"
        )
        container.image, container.rows = image if isinstance(image, str) else "", self.rows
        for name in ("entrypoint", "command", "args"):
            if isinstance(command := entries.get(name), Lines):
                container.words += [
                    CommandWord(number + self._is_block(number), str(as_written(command, at)))
                    for at, number in enumerate(command.lines)
                ]
            elif isinstance(command, str):
                words = yield from containers.words_of(command, 0)
                container.words += self._located(words, entries.lines[name])
        if isinstance(volumes := entries.get("volumes") or entries.get("volumeMounts"), Lines):
            container.mounts = [
                CommandWord(number, str(each)[:1000])
                for number, each in zip(volumes.lines, volumes, strict=True)
            ]
        container.outside = {
            what: entries.lines[name] for name, what in _OUTSIDE.items() if entries.get(name)
        }
        variables = entries.get("environment") or entries.get("env")
        is_server = yield from self._add_container(container, variables, is_replica)
        # A chart's values may name an image too, and keep their settings beside it.
        return self.where == "a compose file" or (is_server and self.where != VALUES)

    def _located(self, words: list[CommandWord], number: int) -> list[CommandWord]:
        """Give each word of a command its line, which YAML forgets when it folds the lines."""
        located = []
        for word in words:
            start = re.split(r"[\s=]", word.text.strip())[0]
            ahead = enumerate(self.rows[number - 1 : number + 4], number)
            number = next((at for at, row in ahead if start in row[:2000]), number)
            located.append(CommandWord(number, word.text))
        return located

    def _is_block(self, number: int) -> bool:
        return bool(_BLOCK.search(self.rows[min(number, len(self.rows)) - 1][-200:]))

    def _add_container(self, container: Container, variables: Any, is_replica: bool) -> Work[bool]:
        """Add a container with its variables, in any of their three forms. Return whether it's a server."""
        lines = []
        if isinstance(variables, Entries):
            variables = merged(variables)
            lines, container.is_mapping = [line_of(variables, name) for name in variables], True
        elif isinstance(variables, Lines):
            for number, each in zip(variables.lines, variables, strict=True):
                if isinstance(each, Entries):
                    given = _line_at(each, "value") or SettingLine(number, "", UNFILLED)
                    lines.append(given._replace(name=str(each.get("name"))))
                    container.understood.add(each.lines.get("name", number))
                else:
                    name, sign, value = str(each).partition("=")
                    lines.append(SettingLine(number, name, value if sign else UNFILLED))
        for line in lines:
            yield
            is_block = self._is_block(line.number)
            container.variables[line.name] = line._replace(number=line.number + is_block, is_text=is_block)
        if source := (yield from containers.source_of(container)):
            source.is_replica |= is_replica
            source.copies *= self.where != VALUES  # A chart names an image once for all its servers.
            self.sources.append(source)
        return source is not None

    def _read_parts(self, entries: Entries, key: str, is_replica: bool) -> Finding:
        """Read the files and settings directly in a mapping, and walk the rest."""
        if entries.keys() & {*kafka.NAMES, "offsets.topic.replication.factor"} and not OTHER_FILE.search(key):
            self.sources.append(
                Source("kafka", [line_of(entries, name) for name in entries], self.where, ": ")
            )
            return
        self._read_kafka_chart(entries)
        self._read_chart(entries, key)
        for name, value in entries.items():
            is_replicas = is_replica or names_a_replica(name)
            if isinstance(value, str) and name == "extraFlags":
                words = self._located((yield from containers.words_of(value, 0)), entries.lines[name])
                if lines := containers.options_in(words):
                    self.sources.append(
                        Source("options", lines, self.where, "--", 0, is_replicas, is_part=True)
                    )
            elif isinstance(value, str) and _FILE_KEY.fullmatch(name[-80:]) and not OTHER_FILE.search(name):
                yield from self._read_file(name, value, entries.lines[name], is_replicas)
            else:
                yield from self._walk(value, name, is_replicas)

    def _read_kafka_chart(self, entries: Entries) -> None:
        """Read the keys of Bitnami's chart for Kafka. Its controllers are brokers too, by default."""
        given = {own: line_of(entries, name) for name, own in _CHART_KAFKA.items() if name in entries}
        # The chart drops the underscore that keeps Helm from making a float of a large number.
        lines = [
            line._replace(name=own, value=line.value and line.value.lstrip("_"))
            for own, line in given.items()
        ]
        if not lines and len(_CHART_KAFKA_KEYS & entries.keys()) < 2:
            return
        nodes = _count(entries.get("replicaCount"))
        if type(count := _at(entries, "controller", "replicaCount")) is int:
            nodes = count * (_at(entries, "controller", "controllerOnly") is not True)
            nodes += _count(_at(entries, "broker", "replicaCount"))
        self.sources.append(Source("kafka", lines, self.where, nodes=nodes, is_part=True))

    def _read_chart(self, entries: Entries, key: str) -> None:
        """Read the keys of Bitnami's charts for PostgreSQL, MySQL and MariaDB."""
        count = _line_at(entries, "replication", "numSynchronousReplicas")
        commit = _line_at(entries, "replication", "synchronousCommit")
        image = str(_at(entries, "image", "repository")) * ("primary" in entries)
        if (
            count
            or commit
            or re.search("bitnami.*/postgresql$", image)
            or ("architecture" in entries and ("readReplicas" in entries or key == "postgresql"))
        ):
            source = Source("postgresql", [], self.where, "chart", is_part=True)
            containers.add_bitnami_standbys(source, count, commit)
        elif (
            re.search("bitnami.*/(?:mysql|mariadb)$", image)
            or {"replication", "master", "slave"} <= entries.keys()
            or ("architecture" in entries and ("secondary" in entries or key in ("mysql", "mariadb")))
        ):
            is_mariadb = "mariadb" in f"{key} {_at(entries, 'image', 'repository')}"
            source = Source("mariadb" if is_mariadb else "options", [], self.where, is_part=True)
        else:
            return
        source.replicates = (
            entries.get("architecture") == "replication" or _at(entries, "replication", "enabled") is True
        )
        if entries.get("architecture") not in (None, "standalone", "replication"):
            number = entries.lines["architecture"]
            source.no_verdict = (
                f"No verdict: on line {number}, architecture must be standalone or replication."
            )
        counts = [_at(entries, name, "replicaCount") for name in ("readReplicas", "secondary")]
        counts += [_at(entries, "replication", name) for name in ("readReplicas", "slaveReplicas")]
        counts.append(_at(entries, "slave", "replicas"))
        source.nodes = 1 + next((each for each in counts if type(each) is int), 1) * source.replicates
        self.sources.append(source)

    def _read_file(self, name: str, text: str, number: int, is_replica: bool) -> Finding:
        kind = yield from recognize(text)
        if not kind:
            return
        is_block = self._is_block(number)
        lines = yield from syntax.embedded(FORMATS[kind].read, text, number + is_block, is_block)
        if kind == "patroni" and not any(
            line.name in (*patroni.CLUSTER_SETTINGS, "use_pg_rewind") or line.section.startswith("restapi")
            for line in lines
        ):
            return
        source = Source(
            "options" if kind == "mysql" else kind, lines, self.where, is_replica=is_replica, is_part=True
        )
        source.inserted_in = range(number, number + 2 + len(text.rstrip().split("\n")) * is_block)
        self.sources.append(source)


def _properties_in(items: Lines) -> list[SettingLine]:
    """Return a list's `name=value` items, if one of them is a setting of Kafka that we use."""
    pairs = zip(items.lines, items, strict=True)
    lines = [
        SettingLine(number, *each.partition("=")[::2]) for number, each in pairs if isinstance(each, str)
    ]
    return lines if any(line.name in kafka.NAMES for line in lines) else []


def _keys(value: Any) -> set[str]:
    return set(value) if isinstance(value, Entries) else set()


def _flattened_at(value: Any, section: str, *keys: str) -> syntax.Reading:
    entries = _at(value, *keys)
    return (yield from flattened(entries, section)) if isinstance(entries, Entries) else []
