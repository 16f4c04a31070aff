"""Watches Kafka by polls. A broker tells more than other servers: its whole log, and its high watermark."""

from __future__ import annotations

from functools import partial

from server.hosts.real_servers.kafka.driver import BrokerView, KafkaCluster
from server.hosts.real_servers.live.journal import Report
from server.hosts.real_servers.live.mirror import MirroredNode
from server.hosts.real_servers.live.watcher import PollWatcher
from server.simulator.cluster.events import AssignmentChanged
from server.simulator.cluster.messages import NodeId


class KafkaWatcher(PollWatcher):
    """An entry is a record. It counts as applied below a broker's own high watermark."""

    seen = (
        PollWatcher.seen[0],
        "Each broker's log, high watermark and metadata: we ask up to 20 times a second.",
    )
    inferred = (
        "When a record arrived: by the next poll at the latest.",
        "The controller's view, from the brokers that can reach it.",
        "The leader epochs, which count the leaders we've seen.",
    )
    unseen = ("Fetch requests, and messages to and from the controller.", "The eligible leader replicas.")
    shows_all_written = False

    cluster: KafkaCluster
    _assigned: tuple[NodeId | None, int, tuple[NodeId, ...]] | None = None

    def poll(self, node: MirroredNode) -> Report:
        """Ask a broker. Its log comes last, so that it reaches the high watermark."""
        answers = self.cluster.leads(node.name), self.cluster.view(node.name), self.cluster.written(node.name)
        return partial(self._on_broker_polled, node, *answers)

    def _on_broker_polled(self, node: MirroredNode, leads: bool, view: BrokerView, written: set[int]) -> None:
        if leads:
            self.note_leader(node, written)
        else:
            self.note_written(node, written)
            self.mirror.follow(node, None if view.leader == node.name else view.leader, "unseen")
        self.mirror.apply(node, min(view.high_watermark, len(node.log)))
        peers = [name for name in view.in_sync if name != node.name]
        self.mirror.believe(node, node.leader, peers, "The others in sync: {peers}.")
        assigned = view.leader, self.mirror.newest.term, view.in_sync
        if view.speaks_for_controller and assigned != self._assigned:
            reason, self._assigned = "unseen" if self._assigned else "created", assigned
            self.journal.record(
                AssignmentChanged(0, *assigned[:2], self.cluster.nodes, view.in_sync, (), reason),
                is_inferred=True,
            )
