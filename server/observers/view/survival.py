"""The write that has outlived its leader, in the visible state."""

from __future__ import annotations

from server.observers.view.document import Document, StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events


class SurvivalFold(Fold):
    """Sets `survived_on` for the newest write. An older one would distract from that write's fate."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._newest: str | None = None
        """The newest write, unless it's the data that the run starts with."""
        self.has_begun = False
        """True if a write at time 0 is no longer such data: a lesson's experiment may begin then."""

    @on(events.OperationStarted)
    def _on_started(self, event: events.OperationStarted) -> None:
        if event.operation_kind == "read":
            return
        if "survived_on" in self.state["operations"].get(self._newest, ()):
            self.document.delete(["operations", self._newest, "survived_on"])
        self._newest = str(event.operation) if event.at_us > 0 or self.has_begun else None

    @on(events.OperationEnded, events.LeaderStarted, events.LeaderStepped, events.NodeKilled,
        events.NodeRemoved, events.ReplicaRemoved, events.LogTruncated)  # fmt: skip
    def _judge(self, event: events.Event) -> None:
        write = self.state["operations"].get(self._newest)
        if write is None or write["outcome"] != "ok":
            return
        path, successor = ["operations", self._newest, "survived_on"], self._successor_with(write)
        if write.get("survived_on", successor) != successor:
            self.document.delete(path)
        if successor is None or "survived_on" in write:
            return
        has_traffic = any(client["load"]["write"] for client in self.state["clients"].values())
        if not has_traffic and self.state["nodes"].get(write["node"], {}).get("state") == "dead":
            self.document.set(path, successor)

    def _successor_with(self, write: Document) -> str | None:
        """Return the leader, if it has a write that an earlier leader acknowledged."""
        leader: str | None = self.state["leaders"][write["shard"]]
        replica = self.document.replica(leader or "", write["shard"])
        if replica is None or leader == write["node"]:
            return None
        return leader if any(entry["operation"] == write["id"] for entry in replica["log"]) else None
