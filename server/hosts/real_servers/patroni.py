"""Real Patroni: an agent beside each PostgreSQL server, and one etcd member as their store.

Each node advertises one address to all the others, so its proxy has to find out who's calling. Every agent
logs in under a name of its own, which is in the first bytes that it sends to a server or to another agent.

Other users of the machine can reach loopback, and the servers, the agents and the store could each run a
command for them. So all three need the cluster's random password.
"""

from __future__ import annotations

import importlib.metadata
import json
import os
import signal
import sys
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, ClassVar

import psutil

from server import paths
from server.hosts.real_servers import etcd, guard
from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.links import CHUNK_BYTES_MAX, LOOPBACK, Streams, free_ports
from server.hosts.real_servers.postgresql import CONFIGURATION, RETENTION, PostgresqlCluster
from server.hosts.real_servers.problems import NotHere, NotInstalled, ServerProblem, Unanswered, wait_for
from server.hosts.real_servers.programs import find_program
from server.hosts.real_servers.scratch import ServerProcess
from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command, refuse
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.systems import SYSTEMS

STORE = "store"
SCOPE = "cluster"
ROOT = "root"
"""The one account of the store, and of each agent's API."""
BY_ITSELF = "Patroni does that by itself."
TAGS = ("nofailover", "nosync", "failover_priority")
"""The parameters in each agent's own file. The others are in the store."""


class _ManagedServer(ServerProcess):
    """An agent and its server. Patroni detaches the server, so it's found by the folder that it works in."""

    def __init__(self, agent: ServerProcess, folder: Path) -> None:
        super().__init__(agent.process, agent.log)
        self._folder = folder

    def family(self) -> list[psutil.Process]:
        """Return the processes of both."""
        return [*super().family(), *guard.working_in(self._folder)]

    def stop(self, number: signal.Signals = signal.SIGTERM) -> None:
        """Stop the agent. A paused one leaves its server running, so stop that as `pg_ctl` does."""
        super().stop(number)
        with suppress(FileNotFoundError, psutil.NoSuchProcess):
            lock_file = self._folder / "postmaster.pid"
            psutil.Process(int(lock_file.read_text("utf-8").split()[0])).send_signal(signal.SIGINT)
            wait_for(lambda: not self.family(), "a server to shut down")


class PatroniCluster(PostgresqlCluster):
    """The driver of PostgreSQL under Patroni."""

    title = "Patroni"
    others = (STORE,)
    stop_signal = signal.SIGTERM
    refusals: ClassVar[Mapping[str, str]] = {
        "rejoin": BY_ITSELF,
        "rewind": "Patroni runs pg_rewind by itself. Set use_pg_rewind instead.",
        "watchdog": "A real watchdog would reset this machine.",
    }

    @classmethod
    def preset(cls) -> str:
        """Return `postgresql`: Patroni is one of its settings."""
        return "postgresql"

    @classmethod
    def check(cls, command: Command) -> None:
        """Refuse a watchdog, and what goes behind Patroni's back."""
        if isinstance(command, commands.SetSetting):
            if command.setting in ("watchdog", "disk-size", "flush", *RETENTION):
                cls.cannot(command.setting)
        elif isinstance(command, commands.SetUpstream | commands.CreateSlot | commands.DropSlot):
            refuse(BY_ITSELF)
        super().check(command)

    # --- starting -----------------------------------------------------------------------------------

    def find(self) -> str:
        """Find PostgreSQL, etcd and the Python package, and return Patroni's version."""
        self.server_version = super().find()
        self._etcd = find_program("etcd", etcd.ADVICE)
        try:
            return importlib.metadata.version("patroni")
        except importlib.metadata.PackageNotFoundError:
            raise NotInstalled(paths.missing_library("patroni", "patroni")) from None

    def start(self) -> None:
        """Start the nodes one by one, so that A gets the key and B is the first choice as a standby."""
        later = {name: self.parameters.pop(name) for name in (*TAGS, "pause") if name in self.parameters}
        self._tags: dict[NodeId, dict[str, Any]] = {node: {} for node in self.nodes}
        ports = free_ports(self.cleanup)
        self._ports = {node: next(ports) for node in self.nodes}
        self._api_ports = {node: next(ports) for node in self.nodes}
        self._password = os.urandom(16).hex()
        self._start_store(next(ports))
        self._publish_settings()
        self.copy_databases(self.server_version)
        password = f"password '{self._password}'\n"
        roles = f"set password_encryption = 'scram-sha-256'\nalter role postgres {password}"
        roles += "".join(f"create role {_user(node)} superuser login {password}" for node in self.nodes)
        for node in self.nodes:
            self._write_agent_file(node)
        primary, *standbys = self.nodes
        self.scratch.run([self.programs / "postgres", "--single", "-D", primary, "postgres"], roles)
        for node in self.nodes:
            self.boot(node)
            wait_for(lambda: self._wake() and self._has_settled(), f"Patroni to take charge of {node}")
        wait_for(lambda: self.streaming(primary) == standbys, "the standbys to stream")
        for name, text in later.items():  # They would have kept A from getting the key.
            self.configure(list(self.nodes), name, text)
        if later.get("nosync") == "true":
            wait_for(lambda: self._wake() and self.sync_standby() is None, "nosync to take effect")
        self._wake()  # As in the simulator, every agent's loop begins now.

    def _start_store(self, port: int) -> None:
        self._store_port, url = port, f"http://{LOOPBACK}:{port}"
        peer_url = "unix://peers:0"  # Peers need no password, so this is a socket in the scratch folder.
        flags = {
            "data-dir": STORE,
            "listen-client-urls": url,
            "advertise-client-urls": url,
            "listen-peer-urls": peer_url,
            "initial-advertise-peer-urls": peer_url,
            "initial-cluster": f"default={peer_url}",
            "bcrypt-cost": "4",  # The cheapest, because the driver logs in for every request.
        }
        arguments = [f"--{name}={text}" for name, text in flags.items()]
        self.processes[STORE] = self.scratch.spawn(STORE, [self._etcd, *arguments])
        wait_for(lambda: self._ask_store("auth/role/list"), "etcd to start")
        self._ask_store("auth/user/add", name=ROOT, password=self._password)
        self._ask_store("auth/role/add", name=ROOT)
        self._ask_store("auth/user/grant", user=ROOT, role=ROOT)
        self._ask_store("auth/enable")

    def _account(self, user: str) -> dict[str, str]:
        return {"username": user, "password": self._password}

    def _basic(self, user: str) -> str:
        """Return the HTTP header's value with which a user logs in to an agent."""
        return f"Basic {etcd.encoded(f'{user}:{self._password}')}"

    def _write_agent_file(self, node: NodeId) -> None:
        login = self._account(_user(node)) | {"sslmode": "disable", "gssencmode": "disable"}
        server_proxy = self.links.proxy(self._caller, node, self._ports[node])
        api_proxy = self.links.proxy(self._caller, node, self._api_ports[node])
        store_proxy = self.links.proxy(node, STORE, self._store_port)
        settings = {
            "scope": SCOPE,
            "name": node,
            "etcd3": {"hosts": f"{LOOPBACK}:{store_proxy}", "use_proxies": True, **self._account(ROOT)},
            "restapi": {
                "listen": f"{LOOPBACK}:{self._api_ports[node]}",
                "connect_address": f"{LOOPBACK}:{api_proxy}",
                "authentication": self._account(ROOT),
            },
            "ctl": {"authentication": self._account(_user(node))},
            "watchdog": {"mode": "off"},  # By default, Patroni would use this machine's.
            "postgresql": {
                "listen": f"{LOOPBACK}:{self._ports[node]}",
                "connect_address": f"{LOOPBACK}:{server_proxy}",
                "data_dir": str(self.scratch.root / node),
                "bin_dir": str(self.programs),
                "pgpass": str(self.scratch.root / f"{node}.pgpass"),
                "authentication": {
                    "superuser": self._account("postgres"),
                    "replication": login,
                    "rewind": login,
                },
                "parameters": {"unix_socket_directories": f'"{self.scratch.root}"'},
            },
        }
        self.scratch.write(f"{node}.yml", json.dumps(settings))

    async def _caller(self, streams: Streams) -> Address:
        """Return the node whose name is in a connection's first bytes, and leave them for the callee.

        An agent's API has only one account, so the caller's own login is replaced with it."""
        reader = streams[0]
        data = await reader.read(CHUNK_BYTES_MAX)
        if reader.at_eof():
            raise EOFError
        for node in self.nodes:
            login = self._basic(_user(node)).encode()
            if _user(node).encode() in data or login in data:
                reader.feed_data(data.replace(login, self._basic(ROOT).encode()))
                return node
        reader.feed_data(data)
        return "operator"

    def launch(self, node: NodeId) -> None:
        """Start the agent, which starts its server. A paused one doesn't, so use `pg_ctl` first."""
        self._close_idle(node)
        if self._is_paused and any((self.scratch.root / node).iterdir()):
            self.scratch.run([self.programs / "pg_ctl", "start", "-D", node, "-l", f"{node}.server.log"])
        agent = self.scratch.spawn(node, [sys.executable, "-m", "patroni", f"{node}.yml"])
        self.processes[node] = _ManagedServer(agent, self.scratch.root / node)

    @property
    def _is_paused(self) -> bool:
        return self.parameters.get("pause") == "true"

    def _port(self, node: NodeId, caller: NodeId | None = None) -> int:
        return self._ports[node]

    def _wake(self) -> bool:
        """Begin a loop in every agent, by a change of the configuration that changes nothing."""
        for node in self.processes.keys() & self.nodes:
            with suppress(NotHere, Unanswered):
                port, login = self._api_ports[node], self._basic(ROOT)
                etcd.request(port, "/config", '{"unset": null}', etcd.QUESTION_SECONDS, "PATCH", login)
        return True

    def _has_settled(self) -> bool:
        """Return whether A leads, and the standbys that have been started follow it."""
        primary, *standbys = (node for node in self.nodes if node in self.processes)
        if not self.leads(primary) or self.streaming(primary) != standbys:
            return False
        return not (standbys and self._dynamic().get("synchronous_mode")) or self.sync_standby() is not None

    # --- the store ----------------------------------------------------------------------------------

    def _ask_store(self, path: str, token: str = "", **fields: str) -> Any:
        body = json.dumps(fields)
        return etcd.request(self._store_port, f"/v3/{path}", body, etcd.QUESTION_SECONDS, login=token)

    def _call_store(self, path: str, name: str, **fields: str) -> Any:
        token = self._ask_store("auth/authenticate", name=ROOT, password=self._password)["token"]
        return self._ask_store(f"kv/{path}", token, key=etcd.encoded(f"/service/{SCOPE}/{name}"), **fields)

    def _read_key(self, name: str) -> str | None:
        found = self._call_store("range", name).get("kvs")
        return etcd.decoded(found[0].get("value", "")) if found else None

    def sync_standby(self) -> NodeId | None:
        """Return the standby that the store's key `sync` names."""
        return json.loads(self._read_key("sync") or "{}").get("sync_standby") or None

    def _dynamic(self) -> dict[str, Any]:
        """Return Patroni's dynamic configuration. What isn't set keeps Patroni's own default."""
        server: dict[str, Any] = {"parameters": dict(CONFIGURATION)}
        settings: dict[str, Any] = {"postgresql": server}
        for name, text in self.parameters.items():
            if SYSTEMS[self.preset()].parameters[name].file != "patroni.yml":
                server["parameters"][name] = text
            elif name != "patroni":
                (server if name == "use_pg_rewind" else settings)[name] = json.loads(text)
        return settings

    def _publish_settings(self) -> None:
        self._call_store("put", "config", value=etcd.encoded(json.dumps(self._dynamic())))

    def configure(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Change the nodes' tags, or the configuration in the store, as `patronictl edit-config` does."""
        if name in TAGS:
            for node in nodes:
                self._tag(node, name, text)
            return
        if name == "patroni" or len(nodes) < len(self.nodes):
            refuse("With real Patroni, a setting applies to every node, and Patroni stays on.")
        self.parameters[name] = text
        self._publish_settings()
        if name == "pause":  # As with `patronictl pause --wait`.
            self._await_members(nodes, lambda member: member.get("pause", False) == self._is_paused)

    def _tag(self, node: NodeId, name: str, text: str) -> None:
        """Change an agent's file and reload it. Leave a default out: `nofailover: false` would overrule a
        priority of 0."""
        tags = self._tags[node]
        tags[name] = json.loads(text)
        if text == SYSTEMS[self.preset()].parameters[name].default:
            del tags[name]
        file = self.scratch.root / f"{node}.yml"
        self.scratch.write(file, json.dumps(json.loads(file.read_text("utf-8")) | {"tags": tags}))
        self.processes[node].process.send_signal(signal.SIGHUP)
        self._await_members([node], lambda member: member.get("tags", {}) == tags)

    def _await_members(self, nodes: Iterable[NodeId], has_news: Callable[[dict[str, Any]], bool]) -> None:
        """Wait until each agent that can has written a change into its member key."""

        def has_written(node: NodeId) -> bool:
            return self._wake() and has_news(json.loads(self._read_key(f"members/{node}") or "{}"))

        for node in nodes:
            if self.states[node] == "up" and self.are_linked(node, STORE):
                wait_for(partial(has_written, node), f"{node}'s agent to learn of the change")

    # --- queries and failover -----------------------------------------------------------------------

    def attempt(self, node: NodeId, operation: RealOperation) -> str | None:
        """Use a new connection: the agent may have restarted its server since the last one."""
        self._close_idle(node)
        return super().attempt(node, operation)

    def leads(self, node: NodeId) -> bool:
        """Return whether the node is a primary. One that its agent is restarting isn't."""
        try:
            return super().leads(node)
        except NotHere:
            return False

    def term(self, node: NodeId) -> int:
        """Return a primary's timeline, less the one that Patroni's first promotion took."""
        return int(self.query(node, "select pg_walfile_name(pg_current_wal_lsn())")[0][0][:8], 16) - 1

    def promote(self, node: NodeId) -> None:
        """Run `patronictl failover`. Whether the agents went along shows in who leads."""
        self._patronictl("failover", node)

    def switchover(self, node: NodeId) -> None:
        """Run `patronictl switchover`."""
        _, has_failed, says = self._patronictl("switchover", node).partition("failed, details: ")
        if has_failed:
            refuse(f"Patroni says: {says.splitlines()[0]}.")

    def rebuild(self, node: NodeId) -> None:
        """Start the agent, which makes a base backup by itself."""
        if self._is_paused:
            refuse("A paused Patroni makes no base backup. Set pause to false first.")
        self.start_copying(node)

    def has_rejoined(self, node: NodeId) -> bool:
        """In synchronous mode, also wait until the store names a standby that could take over."""
        is_due = self._dynamic().get("synchronous_mode") and not self._tags[node].get("nosync")
        return super().has_rejoined(node) and not (is_due and self.sync_standby() is None)

    def _patronictl(self, action: str, candidate: NodeId) -> str:
        store = {"hosts": f"{LOOPBACK}:{self._store_port}", **self._account(ROOT)}
        settings = {"scope": SCOPE, "etcd3": store, "ctl": {"authentication": self._account(ROOT)}}
        file = self.scratch.write("patronictl.yml", json.dumps(settings))
        program = (sys.executable, "-c", "from patroni.ctl import ctl; ctl()")
        try:
            return self.scratch.run([*program, "-c", file, action, "--candidate", candidate, "--force"])
        except ServerProblem as problem:
            refuse(f"Patroni says: {str(problem).rpartition('Error: ')[2]}")


def _user(node: NodeId) -> str:
    return f"agent_{node.lower()}"
