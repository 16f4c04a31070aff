"""Real Redis: a master, two replicas and three Sentinels.

Each process announces one address to all the others: that of the proxy in front of it. It makes its own
calls from a loopback address of its own, which tells the proxy who's calling. Other users of the machine
can reach those proxies, so every process needs the cluster's random password.
"""

from __future__ import annotations

import json
import os
import shutil
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, ClassVar

import redis

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.links import LOOPBACK, Streams
from server.hosts.real_servers.problems import (
    PATIENCE_SECONDS,
    NotHere,
    NotInstalled,
    Rejected,
    Unanswered,
    comes_true,
    wait_for,
)
from server.hosts.real_servers.programs import find_program, program_version
from server.simulator.cluster import commands
from server.simulator.cluster.acknowledge import wait_of
from server.simulator.cluster.actor_profiles import SENTINELS
from server.simulator.cluster.commands import Command, refuse
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.systems import SYSTEMS

PROGRAM = "redis-server"
ADVICE = "Install Redis 7.0 or later with apt install redis-server."
MASTER = "mymaster"
"""The name under which the Sentinels know the cluster."""
QUESTION_SECONDS = 3.0
PADDING = "." * 900
"""Brings a write to about 1 kB of the backlog, which is its size in the simulator."""
STALE_DATA = "replica-serve-stale-data"
PARAMETERS = SYSTEMS["redis"].parameters
SOURCES = {name: f"127.0.0.{number}" for number, name in enumerate((*RealCluster.nodes, *SENTINELS), 11)}
"""The address from which each process calls the others."""

Request = Sequence[str | int]


class RedisCluster(RealCluster):
    """The driver of Redis with Sentinel."""

    title = "Redis"
    others: ClassVar[tuple[Address, ...]] = SENTINELS
    password: str | None = None
    """None until the cluster starts. Before that, nothing listens outside the scratch folder."""

    @classmethod
    def variant(cls, parameters: Mapping[str, object]) -> type[RealCluster]:
        """Return the driver with or without Sentinels."""
        return UnwatchedRedisCluster if parameters.get("sentinel") == "off" else RedisCluster

    @classmethod
    def check(cls, command: Command) -> None:
        """Accept `sentinel failover`, and a write with any `WAIT` that this version has."""
        if isinstance(command, commands.ForceFailover) and cls.others:
            return
        if (wait := wait_of(getattr(command, "replication", None) or "")) is None:
            super().check(command)
            return
        super().check(replace(command, replication=None))  # type: ignore[call-arg]
        if wait.local is not None and cls().version.startswith("7.0."):
            refuse("WAITAOF needs Redis 7.2 or later.")

    # --- starting -----------------------------------------------------------------------------------

    def find(self) -> str:
        if sys.platform != "linux":
            raise NotInstalled("Real Redis needs Linux, because each process gets a loopback address.")
        self.program = find_program(PROGRAM, ADVICE).with_name(PROGRAM)  # Debian's is a link to another tool.
        version = program_version(self.program)
        if int(version.partition(".")[0]) < 7:
            raise NotInstalled(f"Redis {version} is too old. {ADVICE}")
        return version

    def start(self) -> None:
        """Let the replicas sync, then start the Sentinels and wait until each has heard from everybody."""
        names, (master, *replicas) = (*self.nodes, *self.others), self.nodes
        self.password = os.urandom(16).hex()
        self._ports = {name: self.links.proxy(self._caller, name, self.socket(name)) for name in names}
        self._promotions, self._masters = dict.fromkeys(self.nodes, 0), {master}
        for node in self.nodes:
            lines = [f"{name} {json.dumps(text)}" for name, text in self._parameters_in("redis.conf").items()]
            lines += [f"replica-announce-ip {LOOPBACK}", f"replica-announce-port {self._ports[node]}"]
            lines += [f"requirepass {self.password}", f"masterauth {self.password}"]
            lines.append(f"repl-diskless-sync-max-replicas {len(replicas)}")  # The first sync needn't wait.
            self._write_file(node, lines + [f"replicaof {self._address(master)}"] * (node != master))
        self.boot(master)
        self.boot(*replicas)
        wait_for(self._is_streaming, "the replicas to sync")
        for node in self.nodes:
            self._configure_node(node, "repl-diskless-sync-max-replicas", "0")
            self._ask(node, "CONFIG", "RESETSTAT")
        for name in self.others:
            self._write_file(name, self._sentinel_lines(name))
        self.boot(*self.others)
        wait_for(lambda: all(map(self._knows_everybody, self.others)), "the Sentinels to meet")

    def _parameters_in(self, file: str) -> dict[str, str]:
        given = self.parameters.items()
        return {name: text for name, text in given if PARAMETERS[name].file == file and name != "sentinel"}

    def _sentinel_lines(self, name: Address) -> list[str]:
        """Return a Sentinel's file, as it would have rewritten it after finding the others."""
        own = self._parameters_in("sentinel.conf")
        quorum = own.pop("quorum", PARAMETERS["quorum"].default)
        ids = {each: each.encode().hex().rjust(40, "0") for each in self.others}
        lines = [
            f"myid {ids.pop(name)}",
            f"announce-ip {LOOPBACK}",
            f"announce-port {self._ports[name]}",
            f"monitor {MASTER} {self._address(self.nodes[0])} {quorum}",
            f"auth-pass {MASTER} {self.password}",
            *(f"{setting} {MASTER} {text}" for setting, text in own.items()),
            *(f"known-replica {MASTER} {self._address(node)}" for node in self.nodes[1:]),
            *(f"known-sentinel {MASTER} {self._address(each)} {ids[each]}" for each in ids),
        ]
        return [f"requirepass {self.password}", *(f"sentinel {line}" for line in lines)]

    def _write_file(self, name: Address, lines: list[str]) -> None:
        places = {"dir": self.scratch.folder(name), "unixsocket": self.socket(name)}
        first = ["port 0", f"bind-source-addr {SOURCES[name]}"]
        first += [f"{setting} {json.dumps(str(path))}" for setting, path in places.items()]
        self.scratch.write(f"{name}.conf", "\n".join([*first, *lines, ""]))

    def socket(self, name: Address) -> Path:
        """Return where a process listens."""
        return self.scratch.root / f"{name}.socket"

    def _address(self, name: Address) -> str:
        return f"{LOOPBACK} {self._ports[name]}"

    def _named(self, port: str | int) -> Address:
        return next(name for name, each in self._ports.items() if each == int(port))

    async def _caller(self, streams: Streams) -> Address:
        source = streams[1].get_extra_info("peername")[0]
        for name, own in SOURCES.items():
            if own == source:
                return name
        raise ConnectionRefusedError

    def launch(self, node: NodeId) -> None:
        """Start a server or a Sentinel from its file, which Redis keeps up to date."""
        mode = ["--sentinel"] if node in self.others else []
        self.processes[node] = self.scratch.spawn(
            node, [self.program, self.scratch.root / f"{node}.conf", *mode]
        )

    def is_ready(self, node: NodeId) -> bool:
        """Return whether a process answers, and has loaded its data."""
        return self._info(node).get("loading", "0") == "0"

    def _is_streaming(self) -> bool:
        """Return whether a message gets through to both replicas. A link that's up may not carry any yet."""
        master, *replicas = self.nodes
        if any(self._info(node)["master_link_status"] != "up" for node in replicas):
            return False
        offset = int(self._info(master)["master_repl_offset"])
        self._ask(master, "PUBLISH", "start", "")
        return comes_true(
            lambda: all(int(self._info(node)["slave_repl_offset"]) > offset for node in replicas),
            QUESTION_SECONDS,
        )

    def _knows_everybody(self, name: Address) -> bool:
        replicas, sentinels = (
            self._ask(name, "SENTINEL", each, MASTER) for each in ("REPLICAS", "SENTINELS")
        )
        flags = {_fields(each)["flags"] for each in (self._watched(name), *replicas, *sentinels)}
        are_linked = all(_fields(each)["master-link-status"] == "ok" for each in replicas)
        return are_linked and flags == {"master", "slave", "sentinel"}

    def settings_from(self, text: str, *, is_sentinel: bool = False) -> dict[str, str]:
        """Start one process from a file, and return its settings or a Sentinel's for one master.

        Raises `ServerProblem` if it doesn't start. This needs only `scratch`, and no running cluster."""
        name = (self.others if is_sentinel else self.nodes)[0]
        self._write_file(name, [text])
        try:
            self.boot(name)
            if not is_sentinel:
                return _fields(self._ask(name, "CONFIG", "GET", "*"))
            return min(map(_fields, self._ask(name, "SENTINEL", "MASTERS")), key=lambda each: each["name"])
        finally:
            self.processes[name].kill()
            shutil.rmtree(self.scratch.root / name)

    # --- asking -------------------------------------------------------------------------------------

    def _send(
        self, name: Address, requests: Sequence[Request], seconds: float = QUESTION_SECONDS
    ) -> list[Any]:
        """Send requests in one piece, and return their replies. Raises `NotHere`, `Rejected` or `Unanswered`.

        Each call has a new connection: `WAIT` is about its own, and a failover closes them all."""
        connection = redis.UnixDomainSocketConnection(
            str(self.socket(name)),
            password=self.password,
            socket_timeout=seconds,
            protocol=2,
            decode_responses=True,
            driver_info=None,
        )
        is_sent = False
        try:
            connection.connect()
            is_sent = True
            connection.send_packed_command([b"".join(connection.pack_commands(requests))])
            return [connection.read_response() for _ in requests]
        except (redis.ReadOnlyError, redis.BusyLoadingError) as problem:
            raise NotHere(str(problem)) from None
        except redis.ResponseError as problem:
            raise Rejected(str(problem)) from None
        except (redis.RedisError, OSError) as problem:
            raise Unanswered(str(problem)) if is_sent else NotHere("connection refused") from None
        finally:
            connection.disconnect()

    def _ask(self, name: Address, *words: str | int) -> Any:
        return self._send(name, [words])[0]

    def _info(self, name: Address) -> dict[str, str]:
        return dict(line.partition(":")[::2] for line in self._ask(name, "INFO").splitlines())

    def _watched(self, sentinel: Address) -> Any:
        return self._ask(sentinel, "SENTINEL", "MASTER", MASTER)

    def attempt(self, node: NodeId, operation: RealOperation) -> str | None:
        """Read a key, or change it and note the operation's number in one transaction, and then wait."""
        if operation.is_routed and not self.leads(node):
            raise NotHere("not a master")
        if operation.kind == "read":
            value: str | None = self._send(node, [("HGET", "store", operation.key)], PATIENCE_SECONDS)[0]
            return value
        key, value = operation.key, operation.value
        change = ("HDEL", "store", key) if value is None else ("HSET", "store", key, value)
        requests: list[Request] = [
            ("MULTI",),
            change,
            ("HSET", "writes", operation.number, PADDING),
            ("EXEC",),
        ]
        wait = operation.replication.split() if operation.replication else self._usual_wait()
        if not wait:
            self._send(node, requests, PATIENCE_SECONDS)
            return None
        try:
            count = self._send(node, [*requests, wait], PATIENCE_SECONDS)[-1]
        except Rejected as problem:
            if wait[0] not in str(problem):
                raise
            return "ERR"  # The write itself has had its OK.
        return " ".join(map(str, count)) if isinstance(count, list) else str(count)

    def _usual_wait(self) -> list[str]:
        names = ("numreplicas", "wait-timeout")
        count, timeout_ms = (self.parameters.get(name, PARAMETERS[name].default) for name in names)
        return ["WAIT", count, timeout_ms] * (count != "0")

    def leads(self, node: NodeId) -> bool:
        """Return whether a node is a master, and take note if it has just become one."""
        is_master = self._ask(node, "ROLE")[0] == "master"
        if not is_master:
            self._masters.discard(node)
        elif node not in self._masters:
            self._masters.add(node)
            self._promotions[node] = max(self._promotions.values()) + 1
        return bool(is_master)

    def term(self, node: NodeId) -> int:
        """Return the number of the promotion that we last saw on a node."""
        return self._promotions[node]

    def store(self, node: NodeId) -> dict[str, str]:
        """Return a node's data, even if it refuses its readers."""
        return _fields(self._peek(node, "HGETALL", "store"))

    def written(self, node: NodeId) -> set[int]:
        """Return the writes that a node has in memory."""
        return set(map(int, self._peek(node, "HKEYS", "writes")))

    def _peek(self, node: NodeId, *words: str) -> Any:
        with suppress(Rejected):
            return self._ask(node, *words)
        # Redis carries out all that arrives in one piece before it serves anybody else.
        requests = [("CONFIG", "SET", STALE_DATA, "yes"), words, ("CONFIG", "SET", STALE_DATA, "no")]
        return self._send(node, requests)[1]

    def details(self, node: NodeId) -> dict[str, Any]:
        """Return a node's master, the state of its link, and its counts of resyncs."""
        info = self._info(node)
        link = (
            "sync" if info.get("master_sync_in_progress") == "1" else info.get("master_link_status", "down")
        )
        counts = {name: int(info[name]) for name in ("sync_full", "sync_partial_ok")}
        upstream = self._named(info["master_port"]) if "master_port" in info else node
        return {"leader": upstream, "info": {"link": link, **counts}}

    def sentinels(self) -> dict[Address, dict[str, Any]]:
        """Return each Sentinel's master, and its opinion of it."""
        found: dict[Address, dict[str, Any]] = {
            name: {"state": "dead", "opinion": "ok"} for name in self.others
        }
        for name in self._running_sentinels():
            flags = _fields(self._watched(name))["flags"]
            opinion = "odown" if "o_down" in flags else "sdown" if "s_down" in flags else "ok"
            port = self._ask(name, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER)[1]
            found[name] = {"state": "up", "master": self._named(port), "opinion": opinion}
        return found

    def _running_sentinels(self) -> list[Address]:
        return [name for name in self.others if self.processes[name].is_running]

    # --- commands -----------------------------------------------------------------------------------

    def execute(self, command: Command) -> None:
        """Carry out a command. Only `kill` and `restart` can name a Sentinel as they do a node."""
        self.check(command)
        if isinstance(command, commands.ForceFailover):
            try:
                self._ask(command.sentinel, "SENTINEL", "FAILOVER", MASTER)
            except (Rejected, NotHere) as problem:
                refuse(f"{command.sentinel} says: {problem}.")
        elif isinstance(command, commands.Kill | commands.Restart):
            names = command.node.split(",")
            for name in (each for each in names if each in self.others):
                self._kill_or_restart(name, is_kill=isinstance(command, commands.Kill))
            if nodes := [each for each in names if each not in self.others]:
                super().execute(replace(command, node=",".join(nodes)))
        else:
            super().execute(command)

    def _kill_or_restart(self, sentinel: Address, *, is_kill: bool) -> None:
        if self.processes[sentinel].is_running != is_kill:
            refuse(f"{sentinel} is already {'dead' if is_kill else 'up'}.")
        if is_kill:
            self.processes[sentinel].kill()
            self.links.lose_held(sentinel)
        else:
            self.boot(sentinel)

    def promote(self, node: NodeId) -> None:
        """Run `REPLICAOF NO ONE`."""
        self._send(node, [("REPLICAOF", "NO", "ONE"), ("CONFIG", "REWRITE")])
        self.leads(node)

    def rejoin(self, node: NodeId) -> None:
        """Run `REPLICAOF` with the newest master."""
        address = self._address(self.one("leader")).split()
        self._send(node, [("REPLICAOF", *address), ("CONFIG", "REWRITE")])

    def configure(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Run `CONFIG SET` or `SENTINEL SET`, edit a dead node's file, or change what clients wait for."""
        if name == "sentinel":
            refuse("Start a new cluster to add or remove the Sentinels.")
        if PARAMETERS[name].file == "redis.conf":
            for node in nodes:
                if self.states[node] == "dead":
                    with (self.scratch.root / f"{node}.conf").open("a", encoding="utf-8") as file:
                        file.write('save ""\n' * (name == "save") + f"{name} {json.dumps(text)}\n")
                else:
                    self._configure_node(self.one(node, must_run=True), name, text)
        elif PARAMETERS[name].file == "sentinel.conf":
            if dead := [each for each in self.others if each not in self._running_sentinels()]:
                refuse(f"{dead[0]} is dead, so it would miss {name}: restart it first.")
            for sentinel in self.others:
                self._ask(sentinel, "SENTINEL", "SET", MASTER, name, text)
        else:
            self.parameters[name] = text

    def _configure_node(self, node: NodeId, name: str, text: str) -> None:
        self._send(node, [("CONFIG", "SET", name, text), ("CONFIG", "REWRITE")])
        busy = ("aof_rewrite_in_progress", "aof_rewrite_scheduled")
        wait_for(lambda: "1" not in map(self._info(node).get, busy), f"{node} to write its first AOF")


class UnwatchedRedisCluster(RedisCluster):
    """The driver of Redis without Sentinels."""

    others = ()


def _fields(reply: list[str]) -> dict[str, str]:
    return dict(zip(reply[::2], reply[1::2], strict=True))
