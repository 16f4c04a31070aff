"""The part that the drivers of MySQL and MariaDB share: a source and two replicas with GTIDs.

The servers listen only on Unix sockets in the scratch folder. Replicas need TCP, so the proxies listen on
loopback. Other users of the machine can reach those, so every account that can write has a random password.
"""

from __future__ import annotations

import os
import socket
from abc import abstractmethod
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import permutations
from pathlib import Path
from typing import Any, ClassVar

import pymysql
from pymysql.constants import CLIENT, CR, ER
from pymysql.cursors import Cursor

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.links import LOOPBACK
from server.hosts.real_servers.problems import NotHere, Rejected, Unanswered, wait_for
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.functions import INPUTS, FunctionCall
from server.simulator.cluster.messages import NodeId

OPTIONS = (
    "--skip-networking", "--performance-schema=OFF", "--innodb-buffer-pool-size=16M",
    "--innodb-use-native-aio=OFF", "--max-connections=250", "--log-bin=binlog", "--relay-log=relay",
)  # fmt: skip
SETUP = """set sql_log_bin = 0;
create database if not exists app;
create table if not exists app.store (name varbinary(64) primary key, value varbinary(128));
create table if not exists app.writes (operation integer primary key);
create user if not exists replicator@localhost, app@localhost identified by '{password}';
grant replication slave on *.* to replicator@localhost;
grant select, insert, update, delete on app.* to app@localhost;
alter user root@localhost identified by '{password}';
"""
"""Runs at each start. Clients have their own account, because `read_only` doesn't stop root."""
TRANSACTION = "begin; insert into writes values (%(number)s); {}; commit"
STATEMENTS = {
    "read": "select value from store where name = %(key)s",
    "delete": TRANSACTION.format("delete from store where name = %(key)s"),
    "write": TRANSACTION.format(
        "insert into store values (%(key)s, %(value)s) on duplicate key update value = %(value)s"
    ),
}
FUNCTIONS = {
    call: TRANSACTION.format(
        f"insert into store values (%(key)s, {call}) on duplicate key update value = values(value)"
    )
    for call in INPUTS
}
"""The write for each function that `compute` can name. It calls the function once, with or without a row."""
CONNECTION_ERRORS = (CR.CR_SERVER_GONE_ERROR, CR.CR_SERVER_LOST, 1927)
"""The last one is MariaDB's "Connection was killed"."""


class BinlogCluster(RealCluster):
    """Does by SQL what an operator or a failover tool would do."""

    refusals: ClassVar[Mapping[str, str]] = {
        "rewind": "This system has no tool to rewind a server. It has to be rebuilt from a fresh copy."
    }
    can_compute = True
    source: ClassVar[str]
    replica: ClassVar[str]
    """The words for the two roles in the names of settings."""
    change_source: ClassVar[str]
    """The statement that tells a replica to follow by GTID, before its other options."""
    options: ClassVar[tuple[str, ...]]
    read_at_start: ClassVar[str]
    """The parameter that a running server can't change."""
    server: Path

    @abstractmethod
    def create_database(self, folder: Path) -> None:
        """Create an empty data folder."""

    @abstractmethod
    def executed(self, node: NodeId) -> str:
        """Return the GTIDs that a node has committed."""

    @abstractmethod
    def retrieved(self, node: NodeId) -> str:
        """Return the GTIDs that a replica has received."""

    @abstractmethod
    def has_applied(self, node: NodeId, gtids: str) -> bool:
        """Return whether a replica has applied these GTIDs."""

    # --- starting -----------------------------------------------------------------------------------

    def start(self) -> None:
        """Copy an empty database three times, and point two of the servers at the first."""
        source, *replicas = self.nodes
        self.upstreams: dict[NodeId, NodeId | None] = dict.fromkeys(replicas)
        """The source of each node that isn't one itself."""
        self._waits = f"rpl_semi_sync_{self.source}_enabled"
        self._confirms = f"rpl_semi_sync_{self.replica}_enabled"
        self._delay = f"{self.source}_delay"
        usual = {self._waits: "OFF", self._confirms: "ON", self._delay: "0", "read_only": "OFF"}
        self.settings = {node: usual | self.parameters for node in self.nodes}
        self._named: set[tuple[NodeId, str]] = set()
        """The settings that a node got by name, as in `set read_only ON on B`."""
        self._opened = {source}
        """The sources that were opened for writes, and haven't restarted since."""
        self._sessions: dict[int, int] = {}
        """The connection that serves each unanswered operation."""
        self._password = os.urandom(16).hex()
        self._setup = self.scratch.write("setup.sql", SETUP.format(password=self._password))
        name = f"{self.preset()}-{self.version}"
        template = self._template = self.scratch.template(name, repr(self.options), self.create_database)
        for node in self.nodes:
            self.scratch.copy(template, node)
        self._ports = {
            pair: self.links.proxy(pair[0], pair[1], self._socket(pair[1]))
            for pair in permutations(self.nodes, 2)
        }
        self.boot(*self.nodes)
        self.query(source, "set global read_only = OFF")
        for node in replicas:
            self._follow(node, source)
        wait_for(lambda: len(self._threads(source, "command like 'Binlog Dump%'")) == 2, "the replicas")

    def launch(self, node: NodeId) -> None:
        """Start a server. A replica remembers its source, and connects to it by itself."""
        if self.states[node] == "dead":
            self._opened.discard(node)
        own = {
            "datadir": self.scratch.root / node, "socket": self._socket(node), "init-file": self._setup,
            "tmpdir": self.scratch.root / node, "server-id": self.nodes.index(node) + 1,
        }  # fmt: skip
        own |= {name: self._value(node, name) for name in self.settings[node] if name != self._delay}
        flags = (f"--{name}={value}" for name, value in own.items())
        arguments = ("--no-defaults", *OPTIONS, *self.options, *flags)
        self.processes[node] = self.scratch.spawn(node, [self.server, *arguments])

    def is_ready(self, node: NodeId) -> bool:
        """Return whether the node accepts queries."""
        return bool(self.query(node, "select 1"))

    def _socket(self, node: NodeId) -> Path:
        return self.scratch.root / f"{node}.socket"

    # --- queries ------------------------------------------------------------------------------------

    @contextmanager
    def _session(self, node: NodeId, user: str = "root") -> Iterator[Cursor]:
        """Open a connection that no cut affects, and turn the server's errors into ours."""
        connection = pymysql.connect(
            user=user, password=self._password, database="app", autocommit=True, ssl_disabled=True,
            client_flag=CLIENT.MULTI_STATEMENTS, defer_connect=True,
        )  # fmt: skip
        # PyMySQL leaks its own Unix socket if nobody listens. It has to be told that ours is as safe.
        channel, vars(connection)["_secure"] = socket.socket(socket.AF_UNIX), True
        try:
            channel.connect(str(self._socket(node)))
            connection.connect(channel)
        except (OSError, pymysql.Error):
            channel.close()
            raise NotHere(f"Can't connect to {self.title} on {node}") from None
        try:
            yield connection.cursor()
        except pymysql.Error as problem:
            number, says = problem.args[0], f"ERROR {problem.args[0]}: {problem.args[-1]}"
            if number == ER.OPTION_PREVENTS_STATEMENT:
                raise NotHere(says) from None
            raise (Unanswered if number in CONNECTION_ERRORS else Rejected)(says) from None
        finally:
            connection.close()

    def query(self, node: NodeId, statement: str, *values: object) -> list[tuple[Any, ...]]:
        """Run one or more statements as root, and return the rows of the first."""
        with self._session(node) as cursor:
            return _rows(cursor, statement, values or None)

    def status(self, node: NodeId) -> dict[str, Any]:
        """Return `SHOW REPLICA STATUS` with lowercase names. It's empty on a source."""
        with self._session(node) as cursor:
            cursor.execute("show replica status")
            names = (column[0].lower() for column in cursor.description)
            return dict(zip(names, cursor.fetchone() or (), strict=False))

    def _runs(self, node: NodeId, thread: str) -> bool:
        return bool(self.status(node).get(f"{self.replica}_{thread}_running", "No") != "No")

    def _threads(self, node: NodeId, condition: str) -> list[int]:
        rows = self.query(node, f"select id from information_schema.processlist where {condition}")
        return [number for (number,) in rows]

    def attempt(self, node: NodeId, operation: RealOperation) -> str | None:
        """Run an operation as one transaction. A client that looks for the source skips replicas."""
        if operation.is_routed and not self.leads(node):
            raise NotHere(f"{node} is a replica")
        values = {"number": operation.number, "key": operation.key, "value": operation.value}
        is_call = isinstance(operation.value, FunctionCall)
        statement = FUNCTIONS[str(operation.value)] if is_call else STATEMENTS[operation.kind]
        with self._session(node, "app") as cursor:
            self._sessions[operation.number] = _rows(cursor, "select connection_id()", None)[0][0]
            try:
                rows = _rows(cursor, statement, values)
            finally:
                del self._sessions[operation.number]
        return str(rows[0][0], "utf-8") if rows else None

    def cancel(self, operation: RealOperation) -> None:
        """End the operation's session with `KILL`."""
        node, session = operation.node, self._sessions.get(operation.number)
        if session is None or self.states[node] != "up" or self.links.is_cut(operation.client, node):
            super().cancel(operation)
        else:
            self._end_session(node, session)

    def _end_session(self, node: NodeId, session: int) -> None:
        with suppress(Rejected):  # It has just ended by itself.
            self.query(node, f"kill {session}")

    def leads(self, node: NodeId) -> bool:
        """Return whether the node was set up as a source. The server itself has no such role."""
        return node not in self.upstreams

    def store(self, node: NodeId) -> dict[str, str]:
        """Return the rows that a new session sees."""
        return {key.decode(): value.decode() for key, value in self.query(node, "select * from store")}

    def written(self, node: NodeId) -> set[int]:
        """Return the writes whose transactions a new session sees."""
        return {number for (number,) in self.query(node, "select operation from writes")}

    # --- failover -----------------------------------------------------------------------------------

    def promote(self, node: NodeId) -> None:
        """Stop the receiver, let the applier finish the relay log, and open the server for writes."""
        if self.upstreams.get(node):
            self._stop_receiving(node)
            self._await_applier(node, self.retrieved(node))
            self.query(node, "stop replica; reset replica all")
        self.upstreams.pop(node, None)
        self._use(node, self._waits)
        self._opened.add(node)
        if (node, "read_only") in self._named:
            self.settings[node]["read_only"] = "OFF"
        self.query(node, "set global read_only = OFF")

    def reset_replica(self, node: NodeId) -> None:
        """Run `RESET REPLICA ALL` without waiting for the applier."""
        if not self.upstreams.get(node):
            refuse(f"{node} doesn't copy any node, so there's nothing to reset.")
        self._stop_receiving(node)
        self.query(node, "stop replica; reset replica all")
        self.upstreams[node] = None

    def switchover(self, node: NodeId) -> None:
        """Make the source read-only, wait until the replica has everything, and swap their roles."""
        source = self.one("leader")
        if not self._follows(node, source):
            refuse(f"{node} isn't replicating from {source}, so a switchover could lose writes.")
        self.query(source, "set global read_only = ON")
        self._await_applier(node, self.executed(source))
        self.promote(node)
        self._follow(source, node)

    def rejoin(self, node: NodeId) -> None:
        """Point a node at the newest source, or start its threads again after an error."""
        source = self.one("leader")
        if self._follows(node, source):
            refuse(f"{node} already follows {source}.")
        self._follow(node, source)

    def rebuild(self, node: NodeId) -> None:
        """Start an empty server, and let it replay the source's whole binary log."""
        source = self.one("leader")
        (self.scratch.root / node).rmdir()
        self.scratch.copy(self._template, node)
        self.upstreams[node] = None
        self.boot(node)
        self._follow(node, source)

    def _follows(self, node: NodeId, source: NodeId) -> bool:
        return self.upstreams.get(node) == source and self._runs(node, "io") and self._runs(node, "sql")

    def _await_applier(self, node: NodeId, gtids: str) -> None:
        wait_for(lambda: self.has_applied(node, gtids) or not self._runs(node, "sql"), f"{node}'s applier")

    def _stop_receiving(self, node: NodeId) -> None:
        source = self.upstreams[node]
        if source and not self.are_linked(source, node):
            self.links.reset(node)  # Otherwise the statement waits for the silent source.
        self.query(node, "stop replica io_thread")

    def demote(self, node: NodeId) -> None:
        """End a source's sessions, and give it a replica's settings."""
        self.upstreams[node] = None
        self._opened.discard(node)
        for session in self._threads(node, "user = 'app'"):
            self._end_session(node, session)
        self._use(node, self._waits)
        self._use(node, "read_only")

    def _follow(self, node: NodeId, source: NodeId) -> None:
        if self.upstreams.get(node):
            self._stop_receiving(node)
        else:
            self.demote(node)
        self.upstreams[node] = source
        options = {
            "host": LOOPBACK, "port": self._ports[node, source], "user": "replicator", "ssl": 0,
            "connect_retry": 1, "heartbeat_period": 1, "delay": int(self.settings[node][self._delay]),
        }  # fmt: skip
        listed = ", ".join(f"{self.source}_{name} = %s" for name in options)
        self.query(node, f"stop replica; {self.change_source}, {listed}; start replica", *options.values())

    # --- settings -----------------------------------------------------------------------------------

    def configure(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Change a setting of the whole cluster. As in the simulator, `read_only` leaves the source open,
        and only the source gets the source's side of semi-sync."""
        self._change_setting(nodes, name, text, is_named=False)

    def configure_named(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Send exactly this value to these servers."""
        self._change_setting(nodes, name, text, is_named=True)

    def _change_setting(self, nodes: list[NodeId], name: str, text: str, is_named: bool) -> None:
        """Change a setting on the running servers, and for their next start."""
        for node in nodes:
            if self.states[node] == "paused" or (self.states[node] == "dead" and name == self._delay):
                self.one(node, must_run=True)
        for node in nodes:
            self.settings[node][name] = text
            if is_named:
                self._named.add((node, name))
            else:
                self._named.discard((node, name))
            stays_open = (name, text) == ("read_only", "ON") and not is_named and node in self._opened
            if self.states[node] != "up" or name == self.read_at_start or stays_open:
                continue
            if name == "binlog_format" and self._runs(node, "sql"):
                self.query(node, "stop replica sql_thread")  # MySQL refuses while the applier runs.
                self._use(node, name)
                self.query(node, "start replica sql_thread")
            elif name != self._delay:
                self._use(node, name)
            if name == self._delay and self.upstreams.get(node):
                self.change_delay(node, int(text))
            elif name == self._confirms and self.upstreams.get(node) and self._runs(node, "io"):
                self._stop_receiving(node)  # It only counts from the next connection on.
                self.query(node, "start replica io_thread")

    def change_delay(self, node: NodeId, seconds: int) -> None:
        """Give a replica another delay. Its receiver keeps running, so its relay log stays."""
        start = "; start replica sql_thread" if self._runs(node, "sql") else ""
        change = "change replication source to source_delay = %s"
        self.query(node, f"stop replica sql_thread; {change}{start}", seconds)

    def _value(self, node: NodeId, name: str) -> str:
        if name == self._waits and not self.leads(node) and (node, name) not in self._named:
            return "OFF"  # The whole cluster's value is meant for whichever server is the source.
        return self.settings[node][name]

    def _use(self, node: NodeId, name: str) -> None:
        text = self._value(node, name)
        self.query(node, f"set global {name} = %s", int(text) if text.isdigit() else text)


def _rows(cursor: Cursor, statements: str, values: Any) -> list[tuple[Any, ...]]:
    cursor.execute(statements, values)
    rows = list(cursor.fetchall())
    while cursor.nextset():
        pass
    return rows
