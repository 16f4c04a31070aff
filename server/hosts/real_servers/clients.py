"""The clients of a real cluster. Each operation has its own thread, since a commit can hang for good.

Outcomes mean the same as in the simulator. Clients talk to the servers directly, so they apply the cuts and
latencies of their own links themselves.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from server.hosts.real_servers.problems import NotHere, Rejected, Unanswered
from server.simulator.cluster.client import READ_RETRIES
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.messages import ClientId, NodeId
from server.simulator.cluster.settings import LIMITS, SECOND

if TYPE_CHECKING:
    from server.hosts.real_servers.cluster import RealCluster

RETRY_SECONDS = 0.05
"""How long a client waits before it asks the next node."""


@dataclass(slots=True)
class RealOperation:
    """A write, delete or read on real servers."""

    number: int
    client: ClientId
    kind: str
    key: str
    value: str | None
    node: NodeId
    """The node that was asked last."""
    is_routed: bool = False
    """True if the command named no node, so the client looks for the leader."""
    replication: str | None = None
    """The acknowledge policy of this write alone."""
    outcome: str = "pending"
    result: str | None = None
    """The value that was read."""
    says: str = ""
    """The server's error or warning, in its own words."""
    is_in_doubt: bool = True
    """True while a request has no answer."""


class RealClients:
    """Starts operations and keeps their outcomes."""

    def __init__(self, cluster: RealCluster, on_operation: Callable[[RealOperation], None] | None) -> None:
        self.cluster = cluster
        self.on_operation = on_operation or (lambda operation: None)
        self.operations: list[RealOperation] = []
        self.believed: dict[ClientId, NodeId] = {}
        """The node that each client takes for the leader."""
        self._room = threading.Semaphore(LIMITS.operations_pending_max)
        self._lock = threading.Lock()
        self.is_closed = False

    def start(
        self, client: ClientId, kind: str, key: str, value: str | None, node: NodeId | None,
        replication: str | None = None,
    ) -> RealOperation:  # fmt: skip
        """Start an operation at a node, or at whichever node leads. Raises `CommandRefused`."""
        if not self._room.acquire(blocking=False):
            raise CommandRefused(
                f"The servers haven't answered {LIMITS.operations_pending_max} operations: "
                "wait until some have ended."
            )
        first = node or self.believed.get(client, self.cluster.nodes[0])
        with self._lock:
            number = len(self.operations) + 1
            operation = RealOperation(number, client, kind, key, value, first, node is None, replication)
            self.operations.append(operation)
        self.on_operation(operation)
        # A simulated client repeats an unanswered read, so it waits that many times as long.
        patience_us = self.cluster.operation_timeout_us * (1 + READ_RETRIES * (kind == "read"))
        self.cluster.links.later(patience_us / SECOND, lambda: self.give_up(operation))
        threading.Thread(target=self._carry_out, args=(operation,), daemon=True).start()
        return operation

    def give_up(self, operation: RealOperation) -> None:
        """Stop waiting for an operation. The server isn't told."""
        if self._end(operation, "unknown" if operation.is_in_doubt else "failed") and operation.is_routed:
            self.believed[operation.client] = self._after(operation.node)

    def close(self) -> None:
        """Leave the unfinished operations as they are."""
        self.is_closed = True

    def _carry_out(self, operation: RealOperation) -> None:
        try:
            while self._needs_another_attempt(operation):
                time.sleep(RETRY_SECONDS)
                with self._lock:
                    if operation.outcome != "pending" or self.is_closed:
                        return
                    operation.node, operation.is_in_doubt = self._after(operation.node), True
        finally:
            self._room.release()

    def _needs_another_attempt(self, operation: RealOperation) -> bool:
        """Ask one node, and return True if the client should ask the next one."""
        links, node = self.cluster.links, operation.node
        if not links.carry(operation.client, node):
            return False
        outcome, result, is_elsewhere, operation.says = "ok", None, False, ""
        try:
            result = self.cluster.attempt(node, operation)
        except (NotHere, Rejected, Unanswered) as problem:
            outcome = "unknown" if isinstance(problem, Unanswered) else "failed"
            is_elsewhere, operation.says = isinstance(problem, NotHere), str(problem)
        if not links.carry(node, operation.client):
            return False
        if is_elsewhere and operation.is_routed:
            operation.is_in_doubt = False
            return True
        if outcome == "ok" and (operation.is_routed or operation.kind != "read"):
            self.believed[operation.client] = node
        self._end(operation, outcome, result)
        return False

    def _after(self, node: NodeId) -> NodeId:
        nodes = self.cluster.nodes
        return nodes[(nodes.index(node) + 1) % len(nodes)]

    def _end(self, operation: RealOperation, outcome: str, result: str | None = None) -> bool:
        with self._lock:
            if operation.outcome != "pending" or self.is_closed:
                return False
            operation.result, operation.outcome = result, outcome
        self.on_operation(operation)
        return True
