"""The search index in the visible state."""

from __future__ import annotations

from server.observers.schema.cluster import ClusterState
from server.observers.schema.nodes import ActorStatus
from server.observers.view.actors import show_statuses
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.actor_profiles import INDEX

CHANGES_KEPT = 8
"""As many as a row of the diagram can show."""


class SearchIndexFold(Fold):
    """Keeps `search_index` up to date."""

    @on(events.ActorAdded)
    def _on_added(self, event: events.ActorAdded) -> None:
        if event.address == INDEX:
            self.document.set(
                ["search_index"],
                {"store": {}, "changes": [], "snapshot_index": 0, "source": None, "problem": None},
            )

    @on(events.IndexChanged)
    def _on_changed(self, event: events.IndexChanged) -> None:
        changes = list(self.state["search_index"]["changes"])
        for entry in event.entries:
            last = changes[-1]["index"] if changes else self.state["search_index"]["snapshot_index"]
            changes.append(
                {"index": entry.index or last + 1, "label": entry.label, "operation": entry.operation}
            )
            if entry.kind != "delete":
                self.document.set(["search_index", "store", entry.key], entry.value)
            elif entry.key in self.state["search_index"]["store"]:
                self.document.delete(["search_index", "store", entry.key])
        self.document.set(["search_index", "changes"], changes[-CHANGES_KEPT:])

    @on(events.IndexRebuilt)
    def _on_rebuilt(self, event: events.IndexRebuilt) -> None:
        self.document.set(["search_index", "store"], dict(event.rows))
        self.document.set(["search_index", "changes"], [])
        self.document.set(["search_index", "snapshot_index"], event.position)

    @on(events.IndexConnected)
    def _on_connected(self, event: events.IndexConnected) -> None:
        self.document.set(["search_index", "source"], event.source)
        self.document.set(["search_index", "problem"], event.problem)
        show_statuses(self.document)


def index_status(state: ClusterState, address: str) -> ActorStatus:
    """Say how the index gets its changes, and from whom."""
    source, problem = state["search_index"]["source"], state["search_index"]["problem"]
    says = (
        f"{problem} on {source}" if problem else f"reads {source}’s log" if source else "clients write to it"
    )
    if state["settings"]["search-index"] != "log":
        return {"says": says, "is_needed": False, "ends": list(state["clients"])}
    ends = [node for node in state["nodes"] if node == (state["leaders"][0] or source)]
    return {"says": says, "is_needed": False, "ends": ends}
