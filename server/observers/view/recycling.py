"""How much of each log is recycled. An event for that would shift the positions in older links."""

from __future__ import annotations

from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.log import recyclable_index


class RecyclingFold(Fold):
    """Keeps `recycled_index` up to date in a run with a short `keep-log`, by the replicas' own rule."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._commits: dict[tuple[str, int], tuple[int, int]] = {}
        """By node and shard: when it last committed, and what it had recycled until then."""

    @on(events.CommitAdvanced)
    def _on_commit(self, event: events.CommitAdvanced) -> None:
        if replica := self.document.replica(event.node, event.shard):
            self._commits[event.node, event.shard] = event.at_us, replica.get("recycled_index", 0)
            self._recycle(event)

    @on(events.EntryApplied)
    def _recycle(self, event: events.CommitAdvanced | events.EntryApplied) -> None:
        """Shorten a log after a commit, and after the entries that it applies at once."""
        at_us, before = self._commits.get((event.node, event.shard), (None, 0))
        replica = self.document.replica(event.node, event.shard)
        if at_us != event.at_us or not replica or not replica["log"]:
            return
        # A real server follows its own rules, and one with slots reports what it keeps.
        if "real" in self.state or replica.get("retention", {}).get("slots"):
            return
        settled = min(replica["applied_index"], replica["commit_index"], replica["flushed_index"])
        kept = self.state["settings"]["keep-log"]
        index = recyclable_index(before, settled, replica["log"][-1]["index"], kept)
        if index > replica.get("recycled_index", 0):
            self.document.set(["nodes", event.node, "replicas", event.shard, "recycled_index"], index)
