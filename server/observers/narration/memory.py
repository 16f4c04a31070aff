"""The account as the narrator reads it, before an event, with what has already been said."""

from __future__ import annotations

from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.history import majority_of
from server.observers.guarantees import Judges
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import SenderRow
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import Members, NodeId
from server.simulator.cluster.settings import SECOND

HEAVY_PAUSE_US = 2_500_000
"""Under heavy traffic, the same trouble happens all the time. It gets one caption in this long."""
_HEAVY_ABOVE_PER_SECOND = 20
"""Writes and reads together, from all clients."""


class Memory(Account):
    """The state of the run before the event being told. `observe` brings it up to date afterwards."""

    def __init__(self, judges: Judges) -> None:
        super().__init__(judges)
        self.is_real = False
        """True if the events come from real servers, which don't say why they do something."""
        self.quiet: dict[int, None] = {}
        """The operations that belong to dense background traffic."""
        self.trouble_us = -HEAVY_PAUSE_US
        """When a caption last told of trouble with one of them."""
        self.strained: dict[str, bool] = {}
        """By node: true if the last caption about its workload was a warning."""
        self.is_traffic_heavy = False
        """True if a client sends more than an eye can follow."""
        self.regions: list[str] = []
        self.switched: events.RegionSwitched | None = None
        """The last command's effect on a region's machines."""
        self.shard = 0
        """The shard of the event being told."""
        self.leaving: set[NodeId] = set()
        """The nodes that a leader has removed from its shard."""
        self.members: Members | None = None
        """The members according to the last entry about them, if there has been one."""
        self.votes: dict[tuple[NodeId, int], tuple[int, NodeId | None]] = {}
        """The term of each replica, by node and shard, and its vote in that term. Missing until the first
        one: a new replica is in term 1 and hasn't voted."""
        self.candidates: dict[tuple[NodeId, int], None] = {}
        self.said: dict[tuple[Any, ...], None] = {}
        """Captions not to repeat, such as that nothing gets through a cut link."""
        self.senders: dict[NodeId, dict[NodeId, SenderRow]] = {}
        """The standbys that are connected to each streaming primary."""
        self.failed_standby: NodeId | None = None
        """The standby whose connection is just ending, because the entries that it needs are gone."""
        self.slots: dict[NodeId, dict[NodeId, int | None]] = {}
        """The slots on each streaming server, as in `LogRetained`."""
        self.snapshots_us: dict[tuple[NodeId, int], int] = {}
        """When each replica last installed a snapshot."""

    # --- questions ---

    @property
    def voters(self) -> dict[NodeId, bool]:
        """The nodes of the event's shard, each with whether it can vote."""
        return self.placed[self.shard]

    @property
    def voter_count(self) -> int:
        """The number of nodes that can vote."""
        return sum(self.voters.values())

    @property
    def majority(self) -> int:
        """The smallest number of voters that is more than half."""
        return majority_of(self.voter_count)

    def is_told_by_region(self, event: Event) -> bool:
        """Return whether the caption about a whole region has covered an event of a node or message."""
        if self.switched is None or event.at_us != self.switched.at_us:
            return False
        return isinstance(
            event,
            events.NodeKilled
            | events.NodeRestarted
            | events.NodePaused
            | events.NodeResumed
            | events.MessageDropped,
        )

    def has_left(self, node: NodeId) -> bool:
        """Return whether a node is no longer a member, so its machine is about to be taken away."""
        return self.members is not None and node not in (*self.members.voters, *self.members.learners)

    # --- the fold ---

    def _note(self, event: Any) -> None:
        super()._note(event)
        self._note_commands(event)
        self._note_roles(event)
        self._note_replication(event)

    def _note_commands(self, event: Event) -> None:
        match event:
            case events.CommandAccepted():
                self.switched = None
            case events.RegionSwitched():
                self.switched = event
            case events.RegionAdded():
                self.regions.append(event.region)
            case events.RegionRemoved():
                self.regions.remove(event.region)
            case events.LoadChanged():
                rate = sum(SECOND / each for each in self.loads.values() if each is not None)
                self.is_traffic_heavy = rate > _HEAVY_ABOVE_PER_SECOND

    def _note_roles(self, event: Event) -> None:
        match event:
            case events.NodeRestarted():
                self.candidates = {each: None for each in self.candidates if each[0] != event.node}
            case events.TermAdvanced():
                self.votes[event.node, event.shard] = event.term, None
            case events.ElectionStarted():
                self.votes[event.node, event.shard] = event.term, event.node
                self.candidates[event.node, event.shard] = None
            case events.VoteGranted():
                self.votes[event.node, event.shard] = event.term, event.candidate
            case events.LeaderStarted():
                # The run opens as if everyone had voted for the first leader.
                for node in self.voters if event.how == "initial" else (event.node,):
                    self.votes[node, event.shard] = event.term, event.node
                self.candidates.pop((event.node, event.shard), None)
            case events.LeaderStepped():
                self.candidates.pop((event.node, event.shard), None)

    def _note_replication(self, event: Event) -> None:
        match event:
            case events.SnapshotInstalled():
                self.snapshots_us[event.node, event.shard] = event.at_us
            case events.LogRetained():
                self.slots[event.node] = dict(event.slots)
            case events.SenderFailed():
                self.failed_standby = event.standby
            case events.SendersChanged():
                self.failed_standby = None
                self.senders[event.node] = {row.standby: row for row in event.senders}
            case events.LeaderStarted() | events.NodeRestarted() | events.LeaderStepped():
                self.senders.pop(event.node, None)
            case events.EntryAppended():
                self.members = event.entry.members
            case events.NodeDismissed(is_leaving=True):
                self.leaving.add(event.node)
            case events.ReplicaRemoved():
                self.leaving.discard(event.node)
