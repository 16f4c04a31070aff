"""Operators that follow a procedure on real servers. They read it from the page's answer."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
from functools import partial
from pathlib import Path
from typing import Any, ClassVar

import yaml

from server.hosts.real_servers import mariadb, mysql
from server.hosts.real_servers.binlog import OPTIONS
from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.kafka.driver import CONTROLLER
from server.hosts.real_servers.problems import PATIENCE_SECONDS, comes_true, wait_for
from server.hosts.real_servers.programs import cache_folder
from server.runs.configurations import answers
from server.runs.configurations.formats import FORMATS
from server.runs.configurations.procedures import kafka, missing_procedures
from server.runs.configurations.procedures.procedure import RESTORE_FILE, Procedure, ProcedureStep, StepPlace
from server.runs.configurations.servers import kafka as kafka_reader
from tests.runs.configurations.reading import setup_of
from tests.support.real_servers import tell

NODES = {StepPlace.ALL: "ABC", StepPlace.FOLLOWERS: "BC"}


def merged(old: Any, new: Any) -> Any:
    """Return a YAML document with another's values put in."""
    if not isinstance(new, dict):
        return new
    return old | {key: merged(old.get(key, {}), value) for key, value in new.items()}


def with_lines(text: str, code: str, replaces: list[int]) -> str:
    """Put the new lines where the first old one was, so that any that's left over wins."""
    lines = text.split("\n")
    for number in replaces:
        lines[number - 1] = code if number == replaces[0] else ""
    return "\n".join([*lines, "" if replaces else code, ""])


class Operator:
    """Has a cluster that starts with some settings, and a file for each node."""

    suffix = "conf"
    notes: tuple[str, ...] = ()
    """Patterns for the parts of an output that fill later blanks."""

    def __init__(self, kind: str, settings: dict[str, str]) -> None:
        self.kind, self.settings = kind, settings
        self.blanks: dict[str, str] = {}
        self.noted: dict[str, str] = {}
        """The output of the step that shows each node's old values."""
        self.clients = ""
        """The application's own line."""
        self.cluster: Any = self.make_cluster()

    def make_cluster(self) -> Any:
        return driver(FORMATS[self.kind].system.name).variant(self.settings)(self.settings)

    def prepare(self) -> None:
        """Get ready, once the cluster runs."""

    def run(self, node: str, command: str) -> str:
        """Run one command, and return its output. Raises `ServerProblem` if it fails."""
        raise NotImplementedError

    def file(self, node: str) -> Path:
        return self.cluster.scratch.root / f"{node}.{self.suffix}"

    def pasted(self, node: str = "A") -> str:
        return f"{self.file(node).read_text('utf-8')}\n{self.clients}"

    def shown(self) -> str:
        """Return the output of the command that the page asks for in place of a chart."""
        return self.run("A", self.filled(FORMATS[self.kind].show_command))

    def missing(self, text: str) -> list[Procedure]:
        setup = setup_of(text, self.kind)
        return missing_procedures(setup.format.system, setup.settings)

    def filled(self, command: str) -> str:
        return re.sub(r"<([a-z ]+)>", lambda found: self.blanks[found[1]], command)

    def page(self, procedure: Procedure, node: str = "A") -> dict[str, Any]:
        return answers.printed(procedure, setup_of(self.pasted(node), self.kind))

    def stops_at(self, procedure: Procedure, seconds: float = 3) -> int | None:
        """Make the opening checks, and return the position of one that doesn't pass within this time."""
        page = self.page(procedure)
        for number, printed in enumerate(page["steps"][: page["check_count"]]):
            step = procedure.checks[number]
            for node in NODES.get(step.place, "A"):
                if not comes_true(partial(self._passes, node, printed, self._lines(node, printed)), seconds):
                    return number
                if step is procedure.baseline:
                    self.noted[node] = self._output
        return None

    def follow(self, procedure: Procedure) -> None:
        assert self.stops_at(procedure, PATIENCE_SECONDS) is None, self._output
        self._old_clients = self.clients
        self._old_files = {file: file.read_text("utf-8") for node in "ABC" for file in self.files(node)}
        pages = {node: self.page(procedure, node) for node in "ABC"}
        for number, step in enumerate(procedure.steps, len(procedure.checks)):
            for node in NODES.get(step.place, "A"):
                self._take(node, step, pages[node]["steps"][number])

    def undo(self, procedure: Procedure, step_count: int | None = None) -> None:
        for step, printed in list(zip(procedure.undo, self.page(procedure)["undo"], strict=True))[
            :step_count
        ]:
            for node in NODES.get(step.place, "A"):
                self._take(node, step, printed)

    def _take(self, node: str, step: ProcedureStep, printed: dict[str, Any]) -> None:
        if step is RESTORE_FILE:
            for file in self.files(node):
                file.write_text(self._old_files[file], "utf-8")
        elif step.place is StepPlace.CLIENTS:
            self.change_clients(printed["code"] or self._old_clients)
        elif (reset := re.match(r"ALTER SYSTEM RESET (\w+)", step.commands)) and reset[1] in self.noted[node]:
            pass  # As the step says.
        elif step.edits:
            self.edit(node, printed["code"], printed["replaces"])
        else:
            if step is kafka.RESTART:
                self.restart_node(node)
            lines = self._lines(node, printed)
            if not self._passes(node, printed, lines):
                wait_for(partial(self._passes, node, printed, lines[-1:]), f"{node} to pass {printed}")

    def _lines(self, node: str, step: dict[str, Any]) -> list[str]:
        self.blanks["name"] = f"standby{'ABC'.index(node)}"
        lines = []
        for line in step["code"].splitlines():
            if "<old value>" in line:
                self.blanks["old value"] = self.old_value(self.noted.get(node) or self.noted["A"], line)
            lines.append(self.filled(line))
        return lines

    def _passes(self, node: str, step: dict[str, Any], lines: list[str]) -> bool:
        self._output = self.run_all(node, lines) if lines else ""
        for pattern in () if step["shows"] else self.notes:
            if found := re.search(pattern, self._output):
                self.blanks |= found.groupdict()

        def has(text: str) -> bool:
            return bool(re.search(rf"(?<!\w){re.escape(self.filled(text))}(?!\w)", self._output))

        return all(map(has, step["shows"])) and not any(map(has, step["lacks"]))

    def run_all(self, node: str, commands: list[str]) -> str:
        return "\n".join(self.run(node, each) for each in commands)

    def old_value(self, noted: str, command: str) -> str:
        """Return the value that a command has to put back, from the output that was noted."""
        raise NotImplementedError

    def files(self, node: str) -> list[Path]:
        return [self.file(node)]

    def restart_node(self, node: str) -> None:
        raise NotImplementedError

    def disconnect(self) -> None:
        """Leave C running without a connection to A. It has every write."""
        tell(self.cluster, "cut A C")
        self.cluster.links.reset("C")

    def hold_back(self) -> None:
        """Keep C from getting new writes, while both ends still count it as connected."""
        tell(self.cluster, "cut A C")

    def build_new_server(self) -> None:
        """Replace C with an empty server that starts from the edited file."""
        tell(self.cluster, "rebuild C")

    def edit(self, node: str, code: str, replaces: list[int]) -> None:
        self.file(node).write_text(with_lines(self.file(node).read_text("utf-8"), code, replaces), "utf-8")

    def change_clients(self, code: str) -> None:
        raise NotImplementedError

    def restart(self) -> None:
        """Start every server again from its file."""
        tell(self.cluster, "shutdown B,C", "shutdown A", "restart A", "restart B,C")

    def fail_over(self) -> None:
        tell(self.cluster, "promote B")


class RedisOperator(Operator):
    notes = (r"^(?P<number>\d+)\n$",)

    def prepare(self) -> None:
        self.blanks["replicas"] = "2"

    def run(self, node: str, command: str) -> str:
        return self.run_all(node, [command.removeprefix("redis-cli ")])

    def run_all(self, node: str, commands: list[str]) -> str:
        """Use one session."""
        program = self.cluster.program.with_name("redis-cli")
        login = ("-s", self.cluster.socket(node), "--no-auth-warning", "-a", self.cluster.password)
        output = self.cluster.scratch.run([program, *login], "\n".join(commands))
        assert not re.search("(?m)^ERR", output), output
        return output

    def old_value(self, noted: str, command: str) -> str:
        words = noted.split()
        return words[words.index(command.split()[2]) + 1]

    def change_clients(self, code: str) -> None:
        self.clients = code
        self.cluster._usual_wait = code.split

    def restart(self) -> None:
        """Redis refuses to shut down while it writes its first append-only file, as after a resync."""
        wait_for(lambda: not any(map(self._is_rewriting, "ABC")), "the append-only files")
        super().restart()
        wait_for(self.cluster._is_streaming, "the replicas to sync")

    def _is_rewriting(self, node: str) -> bool:
        return bool(re.search("aof_rewrite_(in_progress|scheduled):1", self.run(node, "INFO persistence")))


class PsqlOperator(Operator):
    notes = (r"^(?P<position>[0-9A-F]+/[0-9A-F]+)\n",)

    def old_value(self, noted: str, command: str) -> str:
        return noted.split("\n")[0].partition("|")[0]

    def run(self, node: str, command: str) -> str:
        options = shlex.split(command)[1:] if command.startswith("psql") else ["-At", "-vON_ERROR_STOP=1"]
        psql = [self.cluster.programs / "psql", "-X", "-d", self.cluster._address(node)]
        return self.cluster.scratch.run([*psql, *options], command)


class PostgresqlOperator(PsqlOperator):
    def prepare(self) -> None:
        self.cluster._write_configuration = self.file  # From now on, the driver leaves the files alone.

    def hold_back(self) -> None:
        self.run("C", "SELECT pg_wal_replay_pause();")
        wait_for(lambda: "paused" in self.run("C", "SELECT pg_get_wal_replay_pause_state();"), "the pause")

    def restart(self) -> None:
        """Also start a logical consumer, which confirms each commit within a second."""
        super().restart()
        cluster = self.cluster
        options = ("--slot=capture", "--create-slot", "--start", "-F1", "-s1", "--file=captured")
        cluster.scratch.spawn(
            "capture", [cluster.programs / "pg_recvlogical", "-d", cluster._address("A"), *options]
        )
        streams = "select 1 from pg_stat_replication where state = 'streaming'"
        wait_for(lambda: len(cluster.query("A", streams)) == 3, "the standbys and the consumer")


class BinlogOperator(Operator):
    suffix = "cnf"
    notes = (r"(?m)^File: (?P<file>\S+)\nPosition: (?P<position>\d+)",)

    def make_cluster(self) -> Any:
        """Return servers that have semi-sync only if their files or the procedure give it to them."""
        cluster: Any = driver(self.kind)()
        cluster.launch, cluster._use = self._launch, lambda node, name: None
        return cluster

    def _launch(self, node: str) -> None:
        cluster, file = self.cluster, self.file(node)
        if not file.exists():
            lines = map("=".join, (self.settings | {"server_id": str(ord(node))}).items())
            cluster.scratch.write(file, "\n".join(["[mysqld]", *lines, ""]))
        folder = cluster.scratch.root / node
        places = {
            "datadir": folder,
            "tmpdir": folder,
            "socket": cluster._socket(node),
            "init-file": cluster._setup,
        }
        flags = [each for each in (*OPTIONS, *cluster.options) if "plugin-load" not in each]
        flags += [f"--{name}={path}" for name, path in places.items()]
        cluster.processes[node] = cluster.scratch.spawn(
            node, [cluster.server, f"--defaults-file={file}", *flags]
        )

    def run(self, node: str, command: str) -> str:
        if command.startswith("INSTALL") and f"| {command.split()[2]} |" in self.run(node, "SHOW PLUGINS"):
            return ""
        if self.cluster.version.startswith("8.0."):
            command = command.replace("SHOW BINARY LOG STATUS", "SHOW MASTER STATUS")  # As its step says.
        if command.endswith("\\G"):
            with self.cluster._session(node) as cursor:
                cursor.execute(command.removesuffix("\\G"))
                names = [column[0] for column in cursor.description]
                return "\n".join(
                    f"{name}: {each}" for row in cursor for name, each in zip(names, row, strict=True)
                )
        return "\n".join(f"| {' | '.join(map(str, row))} |" for row in self.cluster.query(node, command))

    def old_value(self, noted: str, command: str) -> str:
        found = re.search(rf"{command.split()[2]}(?::| \|) (\w+)", noted)
        return found[1] if found else "DEFAULT"

    def disconnect(self) -> None:
        """Give C an outdated password. Its receiver keeps running, and keeps trying to log in."""
        source = self.cluster.source
        change = f"{self.cluster.change_source}, {source}_password = 'outdated'"
        self.cluster.query("C", f"stop replica; {change}; start replica")

    def hold_back(self) -> None:
        """Delay C's applier. Both its threads keep running."""
        self.cluster.change_delay("C", 3600)

    def build_new_server(self) -> None:
        """Create its data folder with A's file, which has every new line."""
        cluster = self.cluster
        folder, file = cluster.scratch.root / "new", f"--defaults-file={self.file('A')}"
        if self.kind == "mysql":
            command = [cluster.server, file, "--initialize-insecure", *mysql.SMALL_FILES]
        else:
            accounts = ("--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve")
            command = [cluster._installer, file, *accounts, *mariadb.SMALL_FILES]
        cluster.scratch.run([*command, f"--datadir={folder}"])
        cluster._template = folder
        super().build_new_server()
        status = "SHOW GLOBAL STATUS WHERE Variable_name RLIKE 'semi_sync_(replica|slave)_status'"
        wait_for(lambda: "| ON |" in self.run("C", status), "the new server to confirm commits")

    def shown(self) -> str:
        """Draw the table here, because MySQL's server comes without its client."""
        return "| Variable_name | Value |\n" + self.run("A", shlex.split(FORMATS[self.kind].show_command)[-1])


class ManagedOperator(Operator):
    """The operator of a cluster that fails over by itself."""

    def restart(self) -> None:
        """Restart only the last node, so that A stays the leader."""
        tell(self.cluster, "shutdown C", "restart C")
        wait_for(lambda: self.cluster.has_rejoined("C"), "C to rejoin")

    def fail_over(self) -> None:
        pass


class PatroniOperator(ManagedOperator, PsqlOperator):
    suffix = "yml"

    def prepare(self) -> None:
        """Give the files the section from which such a cluster is made."""
        self.blanks = {"cluster": "cluster"}
        for node in "ABC":
            self.edit(node, json.dumps({"bootstrap": {"dcs": self.cluster._dynamic()}}), [])

    def run(self, node: str, command: str) -> str:
        if not command.startswith("patronictl"):
            return super().run(node, command)
        program, *words = shlex.split(command)
        return self.cluster.scratch.run(
            [Path(sys.executable).with_name(program), "-c", self.file(node), *words]
        )

    def edit(self, node: str, code: str, replaces: list[int]) -> None:
        old = yaml.safe_load(self.file(node).read_text("utf-8"))
        self.file(node).write_text(yaml.safe_dump(merged(old, yaml.safe_load(code))), "utf-8")

    def follow(self, procedure: Procedure) -> None:
        super().follow(procedure)
        self.cluster.parameters.pop("pause", None)  # The driver starts a paused member in another way.

    def disconnect(self) -> None:
        super().disconnect()
        wait_for(lambda: "C" not in self.cluster.streaming("A"), "C's connection to end")


class KafkaOperator(ManagedOperator):
    suffix = "properties"
    tools: ClassVar = {
        "kafka-configs.sh": "kafka.admin.ConfigCommand",
        "kafka-topics.sh": "org.apache.kafka.tools.TopicCommand",
        "kafka-reassign-partitions.sh": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
    }
    """The class that each of Kafka's scripts runs."""

    def prepare(self) -> None:
        cluster = self.cluster
        folder = cache_folder() / f"kafka-tools-{cluster.version}"
        if not any(cluster._jars.glob("kafka-tools-4*")):
            if not any(folder.glob("*.jar")):
                artifact = f"-Dartifact=org.apache.kafka:kafka-tools:{cluster.version}"
                maven = ["mvn", "-q", "-B", "dependency:copy", artifact, f"-DoutputDirectory={folder}"]
                subprocess.run(maven, cwd=cluster.scratch.root, check=True)
            cluster.scratch.copy(folder, "tools")
        self.blanks = {
            "broker": f"127.0.0.1:{cluster._brokers['A'].port}",
            "topic": "store",
            "partition": "0",
            "ids": "0, 1, 2",
        }
        self.clients = f"acks={self.settings.get('acks', 'all')}"
        for node in "ABC":
            self.edit(
                node, "\n".join("=".join(each) for each in self.settings.items() if each[0] != "acks"), []
            )
        options = "-XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dorg.slf4j.simpleLogger.defaultLogLevel=off"
        java = f"{shlex.quote(str(cluster._java))} {options} -cp 'jars/*:tools/*'"
        for name, main in self.tools.items():
            cluster.scratch.write(name, f'#!/bin/sh\nexec {java} {main} "$@"\n').chmod(0o755)
        if self.settings["default.replication.factor"] == "2":
            cluster._brokers["A"].reorder([0, 1])
            wait_for(lambda: cluster.in_sync() == ["A", "B"], "a topic with two replicas")

    def run(self, node: str, command: str) -> str:
        scratch = self.cluster.scratch
        output = scratch.run(["bash", "-o", "pipefail", "-c", f"PATH=.:$PATH; {command}"])
        if "plan.json --execute" in command:
            scratch.write("old.json", next(line for line in output.split("\n") if line.startswith("{")))
        return output

    def old_value(self, noted: str, command: str) -> str:
        return noted.split()[0]

    def pasted(self, node: str = "A") -> str:
        """The controller's file has the same lines, so they stand for both roles."""
        return super().pasted(node).replace("process.roles=broker", "process.roles=broker,controller")

    def files(self, node: str) -> list[Path]:
        """The controller goes with A."""
        return [self.file(each) for each in (node, *[CONTROLLER] * (node == "A"))]

    def edit(self, node: str, code: str, replaces: list[int]) -> None:
        super().edit(node, code, replaces)
        if node == "A":
            super().edit(CONTROLLER, code, [])

    def restart_node(self, node: str) -> None:
        cluster = self.cluster
        if node == "A":
            cluster.processes[CONTROLLER].stop()
            cluster.boot(CONTROLLER)
        tell(cluster, f"shutdown {node}", f"restart {node}")

    def disconnect(self) -> None:
        """Stop C. Without new records, a follower that only can't fetch stays in the ISR."""
        tell(self.cluster, "shutdown C")
        wait_for(lambda: "C" not in self.cluster.in_sync(), "C to leave the ISR")

    def hold_back(self) -> None:
        """The tools use the links of the broker that they first ask, so they need B's."""
        self.blanks["broker"] = f"127.0.0.1:{self.cluster._brokers['B'].port}"
        super().hold_back()

    def create_topic(self, name: str, options: str = "") -> None:
        self.run(
            "A", self.filled(f"kafka-topics.sh --bootstrap-server <broker> --create --topic {name} {options}")
        )

    def describe(self, topic: str) -> str:
        return self.run("A", self.filled(kafka_reader.DESCRIBE_TOPIC.replace("<topic>", topic)))

    def change_clients(self, code: str) -> None:
        self.clients = code
        tell(self.cluster, f"set {code.replace('=', ' ')}")


OPERATORS = {
    "redis": RedisOperator,
    "postgresql": PostgresqlOperator,
    "patroni": PatroniOperator,
    "mysql": BinlogOperator,
    "mariadb": BinlogOperator,
    "kafka": KafkaOperator,
}
