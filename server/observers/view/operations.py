"""The clients' operations in the visible state."""

from __future__ import annotations

from collections import deque
from itertools import islice

from server.observers.view.document import Document, StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import commands, events
from server.simulator.cluster.functions import FunctionCall
from server.simulator.cluster.shards.routing import Routing, ring_position

_LOOKED_AHEAD = 200


class OperationFold(Fold):
    """Keeps `operations`, and what each client knows, up to date."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._asked_for: int | None = None
        """Sequence number of the newest command, if it asked a client for an operation."""
        self._oldest: deque[str] = deque()
        """The first operations. A dictionary finds its first item only after all that were deleted."""
        self._last_own: dict[tuple[str, bool], int] = {}
        """The last read and the last write that a command asked of each client."""

    @on(events.CommandAccepted)
    def _on_command(self, event: events.CommandAccepted) -> None:
        self._asked_for = event.sequence if isinstance(event.command, commands.OPERATIONS) else None

    @on(events.OperationStarted)
    def _on_operation_started(self, event: events.OperationStarted) -> None:
        operations = self.state["operations"]
        if len(operations) >= self.document.operations_shown:
            self.document.remove("operations", self._spare_operation())
        name = str(event.operation)
        operation: Document = {
            "id": event.operation, "client": event.client, "kind": event.operation_kind, "key": event.key,
            "value": event.value, "expected": event.expected, "target": event.target, "attempts": 1,
            "replication": event.replication, "background": event.cause != self._asked_for,
            "called_us": event.at_us, "returned_us": None, "outcome": "pending", "result": None,
            "version": 0, "node": None, "index": None, "term": None, "acknowledged_us": None,
            "lost": False, "lost_because": None, "stale": None, "staleness": None, "waits_for": None,
            "shard": event.shard,
        }  # fmt: skip
        if type(event.value) is FunctionCall:
            operation["is_call"] = True
        if not operation["background"] and self.state["settings"].get("shards", 1) > 1:
            rule = Routing.of(self.state["settings"])
            if rule.shard_of(event.key) == event.shard:  # While keys move, a client may have the old rule.
                position = round(ring_position(event.key), 2)
                operation["routing"] = {
                    "sharding": rule.sharding,
                    "shards": rule.shards,
                    "position": position,
                }
        self.document.add("operations", name, operation)
        if not operation["background"]:
            self.document.asked.add(event.operation)
            self._last_own[event.client, event.operation_kind == "read"] = event.operation
        self.document.set_field("clients", event.client, "last", event.operation)

    def _spare_operation(self) -> str:
        """Return the oldest operation, except for those that a person is waiting for or has made last."""
        operations, kept = self.state["operations"], self.document.asked.union(self._last_own.values())
        if len(self._oldest) <= len(kept):
            self._oldest = deque(islice(operations, len(kept) + _LOOKED_AHEAD))
        for name in self._oldest:
            if operations[name]["id"] not in kept:
                self._oldest.remove(name)
                return name
        return self._oldest.popleft()

    @on(events.NodeKilled)
    def _on_killed(self, event: events.NodeKilled) -> None:
        """Forget the way of the reads that the node has answered, so that a restart doesn't bring it back."""
        for (_, is_read), number in self._last_own.items():
            read = self.state["operations"].get(str(number), {})
            if is_read and "routing" in read and read["node"] == event.node:
                self.document.delete(["operations", str(number), "routing"])

    @on(events.LeaderLearned)
    def _on_learned(self, event: events.LeaderLearned) -> None:
        self.document.set(["clients", event.client, "knows", event.shard], event.leader)
        if event.cached_until_us is not None:
            self.document.set(
                ["clients", event.client, "cached_until_us", event.shard], event.cached_until_us
            )
        path = ["clients", event.client, "noticed_us", event.shard]
        if event.after_us is not None and self.document.at(path) is None:
            self.document.set(path, event.after_us)

    @on(events.OperationRetried)
    def _on_retried(self, event: events.OperationRetried) -> None:
        name = str(event.operation)
        if operation := self.state["operations"].get(name):
            if event.reason == "redirected" and not operation["background"]:
                self.document.set(["operations", name, "redirected_by"], operation["target"])
            self.document.set(["operations", name, "attempts"], event.attempt)
            self.document.set(["operations", name, "target"], event.target)
            self.document.set(["operations", name, "shard"], event.shard)

    @on(events.RequestRefused)
    def _on_refused(self, event: events.RequestRefused) -> None:
        if event.reason == "queue full":
            self.document.set(
                ["nodes", event.node, "refused"], self.state["nodes"][event.node]["refused"] + 1
            )

    @on(events.OperationEnded)
    def _on_operation_ended(self, event: events.OperationEnded) -> None:
        self.document.asked.discard(event.operation)
        if event.outcome != "ok":
            self.document.set(["failed_count"], self.state.get("failed_count", 0) + 1)
        name = str(event.operation)
        operation = self.state["operations"].get(name)
        if operation is None:
            return
        ending = {
            "outcome": event.outcome, "returned_us": event.at_us, "result": event.value,
            "version": event.version, "node": event.node,
        }  # fmt: skip
        if event.outcome == "ok" and operation["kind"] != "read":
            ending["acknowledged_us"] = event.at_us
        self.document.update("operations", name, ending)
