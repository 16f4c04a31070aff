"""The visible state of a cluster whose followers fetch."""

from __future__ import annotations

from server.observers.schema.cluster import ClusterState
from server.observers.schema.nodes import ActorStatus
from server.observers.view.actors import show_statuses
from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.observers.view.messages import show_confirmation
from server.simulator.cluster import events
from server.simulator.cluster.protocols.fetch.messages import Fetch, Records


class FetchFold(Fold):
    """Adds the controller's assignments, and what each leader knows from fetches."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._fetches: dict[int, tuple[int, Fetch]] = {}
        """The fetches in flight with their shards, by message."""

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        match event.message:
            case Fetch() as fetch:
                self._fetches[event.message_id] = event.shard, fetch
                self._show_on_lane(event, event.target, fetch.term)
                if self.document.is_drawn and self._agrees(event.target, event.shard, fetch):
                    show_confirmation(self.document, event, fetch.last_index)
            case Records() as records:
                self._show_on_lane(event, event.source, records.term)
                if records.snapshot:
                    fields = {"count": 1, "snapshot_index": records.snapshot.last_index}
                    self.document.update("messages", str(event.message_id), fields)
                if records.is_refused or records.diverging:
                    self.document.set(["messages", str(event.message_id), "success"], False)

    @on(events.MessageDelivered)
    def _on_delivered(self, event: events.MessageDelivered) -> None:
        if event.message_id in self._fetches:
            self._on_fetch(event, *self._fetches.pop(event.message_id))

    @on(events.MessageDropped)
    def _on_dropped(self, event: events.MessageDropped) -> None:
        self._fetches.pop(event.message_id, None)

    @on(events.AssignmentChanged)
    def _on_assignment(self, event: events.AssignmentChanged) -> None:
        shown = {name: list(getattr(event, name)) for name in ("replicas", "in_sync", "eligible")}
        assignments = list(self.state["assignments"])
        assignments[event.shard : event.shard + 1] = [{"leader": event.leader, "term": event.term, **shown}]
        self.document.set(["assignments"], assignments)
        show_statuses(self.document)

    @on(events.InSyncLearned)
    def _on_in_sync(self, event: events.InSyncLearned) -> None:
        self.document.set(["nodes", event.node, "replicas", event.shard, "in_sync"], list(event.in_sync))

    def _show_on_lane(self, event: events.MessageSent, leader: str, term: int) -> None:
        lane = self.state["nodes"][leader]["replicas"][event.shard]["lane"]
        self.document.update("messages", str(event.message_id), {"lane": lane, "term": term})

    def _on_fetch(self, event: events.MessageDelivered, shard: int, fetch: Fetch) -> None:
        """Note how much a follower has, if its log agrees with the leader's."""
        if self._agrees(event.target, shard, fetch):
            index = fetch.last_index
            for field, value in (("next", index + 1), ("match", index), ("held", index)):
                self.document.set_progress(event.target, shard, event.source, field, value)

    def _agrees(self, leader: str, shard: int, fetch: Fetch) -> bool:
        """Return whether a node leads the term that a fetch names, and has the entry that it comes after."""
        replica = self.state["nodes"][leader]["replicas"][shard]
        log = replica["log"]
        position = fetch.last_index - (log[0]["index"] if log else 1)
        agrees = position < 0 or (position < len(log) and log[position]["term"] == fetch.last_term)
        return replica["role"] == "leader" and replica["term"] == fetch.term and bool(agrees)


def controller_status(state: ClusterState, address: str) -> ActorStatus:
    """Say which replicas the controller counts as in sync. The lab's controller keeps no such list."""
    statuses: list[ActorStatus] = [
        {"says": "in sync", "is_needed": each["leader"] is None, "marked": list(each["in_sync"])}
        for each in state["assignments"]
    ]
    if not statuses:
        return {"says": "picks leaders", "is_needed": state["leaders"][0] is None}
    return {**statuses[0], "by_shard": statuses} if len(statuses) > 1 else statuses[0]


FOLDS = (FetchFold,)
