"""Real etcd: three members, asked through the JSON gateway.

Members call each other, so a proxy in front of one wouldn't cut it off. Instead, each member sends all its
calls through a SOCKS proxy of its own. Go never uses a proxy for loopback, so the members advertise addresses
that are reserved for documentation (RFC 5737). No packet ever goes there.
"""

from __future__ import annotations

import json
import threading
import time
from base64 import b64decode, b64encode
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException
from typing import Any

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.links import LOOPBACK, Streams, free_ports
from server.hosts.real_servers.problems import PATIENCE_SECONDS, NotHere, Unanswered, wait_for
from server.hosts.real_servers.programs import find_program, program_version
from server.hosts.real_servers.scratch import ServerProcess
from server.hosts.real_servers.slow_disk import check_tracing, delay_flushes
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.settings import MILLISECOND

ADVICE = "Install etcd 3.4 or later with apt install etcd-server or brew install etcd."
PEER_URL = "http://192.0.2.1:{}"
CONSISTENCY = "consistency"
LEARNER = "learner"
CLIENT_OPTIONS = (CONSISTENCY, LEARNER)
"""The parameters that belong to the client, as in `etcdctl get --consistency=s`."""
HEALTHY_SECONDS = 7.0
"""etcd adds a member only if all others have been connected for 5 s. A new cluster needs that long."""
PROMOTION_SECONDS = 1.0
"""How often to ask whether a learner can get its vote."""
QUESTION_SECONDS = 3.0
"""How long a member may take to answer from its own memory."""


class EtcdCluster(RealCluster):
    """The driver of etcd."""

    title = "etcd"
    can_add = True

    @classmethod
    def preset(cls) -> str:
        """Return `raft`: the preset is named after the protocol."""
        return "raft"

    def find(self) -> str:
        self.program = find_program("etcd", ADVICE)
        return program_version(self.program)

    def start(self) -> None:
        """Start the members, let them vote, and move the leadership to A."""
        ports = free_ports(self.cleanup)
        self._client_ports = {node: next(ports) for node in self.nodes}
        self._peer_ports = {node: next(ports) for node in self.nodes}
        self._proxy_ports = {node: self.links.gateway(node, self._route) for node in self.nodes}
        self._tracers: dict[NodeId, ServerProcess] = {}
        self._flushes_us: dict[NodeId, int] = {}
        self._added: set[NodeId] = set()
        self.boot(*self.nodes)
        self.switchover(self.nodes[0])
        wait_for(lambda: all(self._call(node, "kv/range", key="AA==") for node in self.nodes), "a first read")

    async def _route(self, streams: Streams) -> tuple[NodeId, int]:
        """Answer the handshake of SOCKS 5 (RFC 1928), whose request ends with the port to connect to."""
        reader, writer = streams
        _, method_count = await reader.readexactly(2)
        await reader.readexactly(method_count)
        writer.write(b"\5\0")
        port = int.from_bytes((await reader.readexactly(10))[-2:])
        writer.write(b"\5\0\0\1" + bytes(6))
        for node in self.nodes:
            if self._peer_ports[node] == port:
                return node, port
        raise ConnectionRefusedError

    def launch(self, node: NodeId) -> None:
        """Start a member."""
        peers = {name: PEER_URL.format(port) for name, port in self._peer_ports.items()}
        client_url = f"http://{LOOPBACK}:{self._client_ports[node]}"
        flags = {
            "name": node,
            "data-dir": node,
            "listen-client-urls": client_url,
            "advertise-client-urls": client_url,
            "listen-peer-urls": f"http://{LOOPBACK}:{self._peer_ports[node]}",
            "initial-advertise-peer-urls": peers[node],
            "initial-cluster": ",".join(f"{name}={url}" for name, url in peers.items()),
        }
        if node in self._added:
            flags["initial-cluster-state"] = "existing"
        if self.version.startswith("3.4."):
            flags["pre-vote"] = "true"  # It's the default since 3.5.
        flags |= {name: text for name, text in self.parameters.items() if name not in CLIENT_OPTIONS}
        arguments = [f"--{name}={text}" for name, text in flags.items()]
        environment = {"HTTP_PROXY": f"socks5://{LOOPBACK}:{self._proxy_ports[node]}"}
        self.processes[node] = self.scratch.spawn(node, [self.program, *arguments], environment)

    def boot(self, *nodes: NodeId) -> None:
        """Start members. A slow disk is still slow after a restart."""
        super().boot(*nodes)
        for node in nodes:
            if node in self._flushes_us:
                self.slow_down_disk(node, self._flushes_us[node])

    def is_ready(self, node: NodeId) -> bool:
        """Return whether a member talks to its peers. It serves clients only once it has found a majority."""
        return bool(request(self._peer_ports[node], "/version", None, QUESTION_SECONDS))

    def _call(self, node: NodeId, path: str, seconds: float = QUESTION_SECONDS, **fields: Any) -> Any:
        return request(self._client_ports[node], f"/v3/{path}", json.dumps(fields), seconds)

    def attempt(self, node: NodeId, operation: RealOperation) -> str | None:
        """Read a key, or change it and note the operation's number in one transaction."""
        key = encoded(f"store/{operation.key}")
        if operation.kind == "read":
            is_local = self.parameters.get(CONSISTENCY) == "s"
            try:
                found = self._call(node, "kv/range", PATIENCE_SECONDS, key=key, serializable=is_local)
            except Unanswered as problem:
                if "leader changed" not in str(problem):
                    raise
                return self.attempt(node, operation)  # As a simulated client would.
            return decoded(found["kvs"][0].get("value", "")) if "kvs" in found else None
        if operation.value is None:
            change = {"request_delete_range": {"key": key}}
        else:
            change = {"request_put": {"key": key, "value": encoded(operation.value)}}
        note = {"request_put": {"key": encoded(f"writes/{operation.number}")}}
        self._call(node, "kv/txn", PATIENCE_SECONDS, success=[change, note])
        return None

    def leads(self, node: NodeId) -> bool:
        """Return whether a member names itself as the leader."""
        status = self._call(node, "maintenance/status")
        return bool(status.get("leader") == status["header"]["member_id"])

    def term(self, node: NodeId) -> int:
        """Return a member's Raft term."""
        return int(self._call(node, "maintenance/status")["raftTerm"])

    def store(self, node: NodeId) -> dict[str, str]:
        """Return what a serializable read sees."""
        return self._below(node, "store")

    def written(self, node: NodeId) -> set[int]:
        """Return the writes that a member has applied."""
        return set(map(int, self._below(node, "writes")))

    def _below(self, node: NodeId, prefix: str) -> dict[str, str]:
        first, end = encoded(f"{prefix}/"), encoded(f"{prefix}0")  # In ASCII, 0 follows the slash.
        found = self._call(node, "kv/range", key=first, range_end=end, serializable=True).get("kvs", ())
        return {decoded(each["key"]).partition("/")[2]: decoded(each.get("value", "")) for each in found}

    def switchover(self, node: NodeId) -> None:
        """Transfer the leadership, as `etcdctl move-leader` does."""

        def has_moved() -> bool:
            if (leader := self.leader()) is not None and leader != node:
                member = self._call(node, "maintenance/status")["header"]["member_id"]
                self._call(leader, "maintenance/transfer-leadership", targetID=member)
            return leader == node

        wait_for(has_moved, f"{node} to become the leader")

    def add(self, node: NodeId) -> None:
        """Run `etcdctl member add`, and start the member. A learner is promoted once etcd allows it."""
        ports, leader = free_ports(self.cleanup), self.one("leader", must_run=True)
        peer_port, is_learner = next(ports), self.parameters.get(LEARNER, "true") == "true"
        fields: dict[str, Any] = {"peerURLs": [PEER_URL.format(peer_port)], "isLearner": is_learner}
        deadline = time.monotonic() + HEALTHY_SECONDS
        while True:
            try:
                member = self._call(leader, "cluster/member/add", **fields)["member"]["ID"]
                break
            except Unanswered as problem:
                if time.monotonic() > deadline:
                    refuse(f"{leader} won't add {node}: {problem}.")
                time.sleep(PROMOTION_SECONDS)
        self._client_ports[node], self._peer_ports[node] = next(ports), peer_port
        self._proxy_ports[node] = self.links.gateway(node, self._route)
        self.states[node], self.nodes = "dead", tuple(dict.fromkeys((*self.nodes, node)))
        self._added.add(node)
        self.boot(node)
        if is_learner:
            threading.Thread(target=self._promote_learner, args=(member,), daemon=True).start()

    def rebuild(self, node: NodeId) -> None:
        """Replace a member, as etcd's manual says: remove it, and add a new one."""
        leader, url = self.one("leader"), PEER_URL.format(self._peer_ports[node])
        members = self._call(leader, "cluster/member/list")["members"]
        member = next(each["ID"] for each in members if url in each["peerURLs"])
        wait_for(lambda: self._call(leader, "cluster/member/remove", ID=member), f"the removal of {node}")
        self.add(node)

    def _promote_learner(self, member: str) -> None:
        while True:
            time.sleep(PROMOTION_SECONDS)
            if self.clients.is_closed:
                return
            for node in self.running():
                with suppress(NotHere, Unanswered):
                    self._call(node, "cluster/member/promote", ID=member)
                    return

    @classmethod
    def check_slow_disks(cls) -> None:
        """Refuse unless strace can delay a member's flushes."""
        check_tracing()

    def slow_down_disk(self, node: NodeId, flush_us: int) -> None:
        """Delay the flushes of a member's WAL. A millisecond or less means the disk's own speed."""
        self._flushes_us[node] = flush_us
        if (tracer := self._tracers.pop(node, None)) is not None:
            tracer.stop()
        if flush_us > MILLISECOND:
            files = list((self.scratch.root / node / "member" / "wal").glob("*.wal"))
            self._tracers[node] = delay_flushes(self.scratch, self.processes[node], files, flush_us)

    def configure(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Change an option of the client. The members' own settings are flags."""
        if name not in CLIENT_OPTIONS:
            refuse(f"etcd reads --{name} only when it starts. Start a new cluster to change it.")
        self.parameters[name] = text


def request(
    port: int, path: str, body: str | None, seconds: float, method: str = "POST", login: str = ""
) -> Any:
    """Return a member's answer. After an error, a proposal may still commit, so its outcome is unknown."""
    try:
        with closing(HTTPConnection(LOOPBACK, port, timeout=seconds)) as connection:
            connection.request(
                "GET" if body is None else method, path, body, {"Authorization": login} if login else {}
            )
            response = connection.getresponse()
            answer = json.load(response)
    except ConnectionRefusedError:
        raise NotHere("connection refused") from None
    except (OSError, HTTPException, ValueError) as problem:
        raise Unanswered(str(problem)) from None
    if response.status != 200:
        raise Unanswered(answer.get("message", response.reason))
    return answer


def encoded(text: str) -> str:
    """Return a key or a value as the gateway wants it."""
    return b64encode(text.encode()).decode()


def decoded(text: str) -> str:
    """Return the text of a key or a value from the gateway."""
    return b64decode(text).decode()
