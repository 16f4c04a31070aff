"""The machines in the visible state, and the replicas that they hold."""

from __future__ import annotations

from server.observers.analysis.history import majority_of
from server.observers.view.document import Document, StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.settings import NODE_LETTERS


class NodeFold(Fold):
    """Keeps `nodes` and `majorities` up to date, apart from roles and logs."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._retired: dict[tuple[str, int], Document] = {}
        """The replicas that have moved away, by node and shard. They keep their logs in case they return."""

    @on(events.NodeAdded)
    def _on_node_added(self, event: events.NodeAdded) -> None:
        self._make_room_for(self.state["settings"]["shards"])
        replicas = [
            _empty_replica(event.is_voter) if shard in event.shards else None
            for shard in range(len(self.state["leaders"]))
        ]
        node = {
            "state": "up", "settings": {}, "queue": 0, "busy_percent": 0, "refused": 0, "replicas": replicas,
            "write_percent": 0, "requests_waiting": 0, "strained": False, "fenced": False,
        }  # fmt: skip
        self.document.set(["nodes", event.node], node)
        later = NODE_LETTERS[NODE_LETTERS.index(event.node) + 1 :]
        if self.state["next_node"] is not None and event.node >= self.state["next_node"]:
            self.document.set(["next_node"], later[0] if later else None)

    @on(events.ReplicaAdded)
    def _on_replica_added(self, event: events.ReplicaAdded) -> None:
        self._make_room_for(event.shard + 1)
        replica = self._retired.pop((event.node, event.shard), None) or _empty_replica(event.is_voter)
        self.document.set(["nodes", event.node, "replicas", event.shard], replica)

    @on(events.ReplicaRemoved)
    def _on_replica_removed(self, event: events.ReplicaRemoved) -> None:
        self.document.clear_timer(event.node, event.shard)
        path = ["nodes", event.node, "replicas", event.shard]
        idle = {"role": "follower", "voter": False, "leaving": False, "votes": [], "follower_number": None}
        self._retired[event.node, event.shard] = self.document.at(path) | idle
        self.document.set(path, None)

    def _make_room_for(self, shard_count: int) -> None:
        """Extend every list that has a place for each shard."""
        for _ in range(len(self.state["leaders"]), shard_count):
            self.document.append(["leaders"], None)
            self.document.append(["led_terms"], 0)
            for name in self.state["nodes"]:
                self.document.append(["nodes", name, "replicas"], None)
            for name in self.state["clients"]:
                for field in ("knows", "noticed_us", "cached_until_us"):
                    self.document.append(["clients", name, field], None)

    def _shards_on(self, node: str) -> list[int]:
        return [shard for shard, replica in enumerate(self.state["nodes"][node]["replicas"]) if replica]

    @on(events.NodeAdmitted)
    def _on_node_admitted(self, event: events.NodeAdmitted) -> None:
        self.document.set_replica(event.node, event.shard, "voter", True)

    @on(events.NodeDismissed)
    def _on_node_dismissed(self, event: events.NodeDismissed) -> None:
        self.document.set_replica(event.node, event.shard, "voter", False)
        self.document.set_replica(event.node, event.shard, "leaving", event.is_leaving)

    @on(events.NodeRemoved)
    def _on_node_removed(self, event: events.NodeRemoved) -> None:
        self.document.delete(["nodes", event.node])

    @on(events.NodeAdded, events.NodeRemoved, events.ReplicaAdded, events.ReplicaRemoved, events.NodeAdmitted,
        events.NodeDismissed)  # fmt: skip
    def _count_voters(self, event: events.Event) -> None:
        shards = (self.replicas(shard) for shard in range(len(self.state["leaders"])))
        counts = (sum(each["voter"] for each in replicas.values()) for replicas in shards)
        majorities = [{"voters": count, "needed": majority_of(count)} for count in counts]
        if majorities != self.state["majorities"]:
            self.document.set(["majorities"], majorities)

    @on(events.NodeKilled)
    def _on_node_killed(self, event: events.NodeKilled) -> None:
        self.document.set(["nodes", event.node, "state"], "dead")
        self._set_condition(event.node, "stopped" if event.reason == "shutdown" else None)
        for shard in self._shards_on(event.node):
            self.document.clear_timer(event.node, shard)
            self.document.set_replica(event.node, shard, "handing_over_to", None)

    @on(events.NodeRestarted)
    def _on_node_restarted(self, event: events.NodeRestarted) -> None:
        self.document.set(["nodes", event.node, "fenced"], False)
        self._set_condition(event.node, None)
        self.document.set(["nodes", event.node, "state"], "up")
        for shard in self._shards_on(event.node):
            self.document.set_replica(event.node, shard, "role", "follower")
            self.document.set_replica(event.node, shard, "leader", None)
            self.document.set_replica(event.node, shard, "votes", [])
            self.document.set_replica(event.node, shard, "progress", {})

    @on(events.ShutdownStarted, events.DiskErased)
    def _on_condition(self, event: events.ShutdownStarted | events.DiskErased) -> None:
        self._set_condition(event.node, "wiped" if isinstance(event, events.DiskErased) else "stopping")

    def _set_condition(self, node: str, condition: str | None) -> None:
        if condition is not None:
            self.document.set(["nodes", node, "condition"], condition)
        elif "condition" in self.state["nodes"][node]:
            self.document.delete(["nodes", node, "condition"])

    @on(events.RebuildStarted, events.ReplicaRebuilt, events.LeaderStarted)
    def _on_rebuild(
        self, event: events.RebuildStarted | events.ReplicaRebuilt | events.LeaderStarted
    ) -> None:
        path = ["nodes", event.node, "replicas", event.shard]
        if isinstance(event, events.RebuildStarted):
            self.document.set([*path, "rebuilding"], True)
        elif "rebuilding" in self.document.at(path):
            self.document.delete([*path, "rebuilding"])

    @on(events.RollingRestartStarted, events.RollingRestartEnded)
    def _on_rolling(self, event: events.Event) -> None:
        self.document.set(["rolling"], isinstance(event, events.RollingRestartStarted))

    @on(events.NodeFenced)
    def _on_node_fenced(self, event: events.NodeFenced) -> None:
        self.document.set(["nodes", event.node, "fenced"], True)

    @on(events.NodePaused)
    def _on_node_paused(self, event: events.NodePaused) -> None:
        self.document.set(["nodes", event.node, "state"], "paused")

    @on(events.NodeResumed)
    def _on_node_resumed(self, event: events.NodeResumed) -> None:
        self.document.set(["nodes", event.node, "state"], "up")

    @on(events.NodeMeasured)
    def _on_measured(self, event: events.NodeMeasured) -> None:
        for name in ("busy_percent", "write_percent", "requests_waiting", "strained"):
            if self.state["nodes"][event.node][name] != getattr(event, name):
                self.document.set(["nodes", event.node, name], getattr(event, name))


def _empty_replica(is_voter: bool) -> Document:
    return {
        "role": "follower", "term": 1, "leader": None, "voter": is_voter, "leaving": False,
        "follower_number": None, "lane": None, "votes": [], "electorate": [], "ballots": {},
        "handing_over_to": None, "election_at_us": None, "election_set_us": None, "log": [],
        "flushed_index": 0, "commit_index": 0, "applied_index": 0, "store": {}, "discarded": [],
        "progress": {}, "semi_sync": None,
    }  # fmt: skip
