"""The state of the run before an event, so that a caption can say who, why and how many.

Nodes, logs and operations come from the judges' model. `Memory` adds what no judge needs: the last command,
messages in flight, votes, and what was already said.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from server.cluster import events
from server.cluster.acknowledge import Condition, SenderRow
from server.cluster.commands import Command
from server.cluster.events import Event, MessageDelivered, MessageSent
from server.cluster.families import family_of
from server.cluster.leadership import DECISIVE, Leadership
from server.cluster.messages import AppendEntries, InstallSnapshot, Members, NodeId
from server.cluster.settings import SECOND
from server.guarantees import Judges
from server.guarantees.observed import ObservedReplica

_NOTHING_TO_REMEMBER = frozenset({
    events.ElectionTimerSet, events.EntryReceived, events.LogFlushed, events.CommitAdvanced,
    events.EntryApplied, events.WriteAcknowledged, events.OperationStarted, events.OperationRetried,
    events.OperationEnded, events.RequestRefused, events.MessageQueued, events.ReadDeferred,
    events.ReadAnswered, events.NodeMeasured,
})  # fmt: skip
"""Frequent events that `observe` skips to save time."""
_FROM_LEADERS = frozenset({AppendEntries, InstallSnapshot})

HEAVY_PAUSE_US = 2_500_000
"""Under heavy traffic, the same trouble happens all the time. It gets one caption in this long."""
_HEAVY_BELOW_US = SECOND // 20


class Memory:
    """The state of the run before the event being told. `observe` brings it up to date afterwards."""

    is_sharded = False
    """True if there are several shards, or machines that may hold none."""

    def __init__(self, judges: Judges) -> None:
        self.cluster = judges.cluster
        self.settings = judges.cluster.settings
        self.family = family_of(self.settings)
        self.cuts = judges.cluster.cuts
        self.operations = judges.ledger.lives
        self.is_real = False
        """True if the events come from real servers, which don't say why they do something."""
        self.quiet: dict[int, None] = {}
        """The operations that belong to dense background traffic."""
        self.trouble_us = -HEAVY_PAUSE_US
        """When a caption last told of trouble with one of them."""
        self.strained: dict[str, bool] = {}
        """By node: true if the last caption about its workload was a warning."""
        self.loads: dict[tuple[str, str], int | None] = {}
        """The interval of background traffic, by client and kind."""
        self.is_traffic_heavy = False
        """True if a client sends more than an eye can follow."""
        self.regions: list[str] = []
        self.switched: events.RegionSwitched | None = None
        """The last command's effect on a region's machines."""
        self.command: Command | None = None
        """The last command."""
        self.command_sequence = -1
        """The sequence number of the last command's event."""
        self.messages: dict[int, MessageSent] = {}
        """The messages in flight."""
        self.delivered: MessageSent | None = None
        """The last message that arrived."""
        self.delivered_sequence = -1
        self.shard = 0
        """The shard of the event being told."""
        self.placed: defaultdict[int, dict[NodeId, bool]] = defaultdict(dict)
        """By shard: its nodes in the order they joined, each with whether it can vote."""
        self.leaving: set[NodeId] = set()
        """The nodes that a leader has removed from its shard."""
        self.members: Members | None = None
        """The members according to the last entry about them, if there has been one."""
        self.votes: dict[tuple[NodeId, int], tuple[int, NodeId | None]] = {}
        """The term of each replica, by node and shard, and its vote in that term. Missing until the first
        one: a new replica is in term 1 and hasn't voted."""
        self.candidates: dict[tuple[NodeId, int], None] = {}
        self.heard_us: dict[tuple[NodeId, int], int] = {}
        """When each replica last received an append or a heartbeat, or last led, since it started."""
        self.semi_sync: dict[tuple[NodeId, int], Condition | None] = {}
        """The followers that a leader's semi-sync waits for, by node and shard, unless its settings say
        it."""
        self.assignments: dict[int, events.AssignmentChanged] = {}
        """The controller's last decision about each shard; empty if there's no controller."""
        self.in_sync: dict[tuple[NodeId, int], events.InSyncLearned] = {}
        """Each leader's view of the in-sync set, by node and shard."""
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
        self._leadership = Leadership()

    # --- questions ---

    def state(self, node: NodeId) -> str:
        """Return whether a node is `up`, `paused` or `dead`."""
        return self.cluster.machine(node).state

    def replica(self, node: NodeId, shard: int = 0) -> ObservedReplica:
        """Return a node's replica of a shard."""
        return self.cluster.shard(shard).replica(node)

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
        return self.voter_count // 2 + 1

    def leader(self, shard: int = 0) -> NodeId | None:
        """Return the node that leads a shard, or None."""
        return self._leadership.leader(shard)

    def holders(self, index: int, term: int, shard: int) -> list[NodeId]:
        """Return the voters that have an entry: on disk, or just in memory at level `received`."""
        is_memory_enough = self.settings.get("level") == "received" or self.family.followers_fetch
        found = []
        for node, is_voter in self.placed[shard].items():
            replica = self.replica(node, shard)
            end = replica.last_index if is_memory_enough else replica.flushed_index
            if is_voter and index <= end and replica.term_at(index) == term:
                found.append(node)
        return found

    def caused_by_command(self, event: Event, *kinds: type[Command]) -> bool:
        """Return whether the last command caused the event and is of one of these kinds."""
        return event.cause == self.command_sequence and isinstance(self.command, kinds)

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

    def caused_by_delivery(self, event: Event) -> MessageSent | None:
        """Return the message whose arrival caused the event, if it was the last to arrive."""
        return self.delivered if event.cause == self.delivered_sequence else None

    def has_left(self, node: NodeId) -> bool:
        """Return whether a node is no longer a member, so its machine is about to be taken away."""
        return self.members is not None and node not in (*self.members.voters, *self.members.learners)

    # --- the fold ---

    def observe(self, event: Any) -> None:
        """Remember what the judges don't."""
        kind = type(event)
        if kind is MessageSent:
            self.messages[event.message_id] = event
        elif kind is MessageDelivered:
            sent = self.delivered = self.messages.pop(event.message_id, None)
            self.delivered_sequence = event.sequence
            if sent is not None and type(sent.message) in _FROM_LEADERS:
                self.heard_us[event.target, sent.shard] = event.at_us
        elif kind in _NOTHING_TO_REMEMBER:
            return
        elif kind is events.EntryAppended:
            self.members = event.entry.members or self.members
        elif kind is events.MessageDropped:
            self.messages.pop(event.message_id, None)
        else:
            self._note_commands(event)
            self._note_roles(event)
            self._note_replication(event)
            self._note_members(event)
            self._note_settings(event)

    def _note_commands(self, event: Event) -> None:
        match event:
            case events.CommandAccepted():
                self.command, self.command_sequence = event.command, event.sequence
                self.switched = None
            case events.RegionSwitched():
                self.switched = event
            case events.RegionAdded():
                self.regions.append(event.region)
            case events.RegionRemoved():
                self.regions.remove(event.region)
            case events.LoadChanged():
                self.loads[event.client, event.operation_kind] = event.interval_us
                intervals_us = (each for each in self.loads.values() if each is not None)
                self.is_traffic_heavy = any(each < _HEAVY_BELOW_US for each in intervals_us)

    def _note_roles(self, event: Event) -> None:
        match event:
            case events.NodeRestarted():
                self.heard_us = {
                    each: at_us for each, at_us in self.heard_us.items() if each[0] != event.node
                }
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
                if event.was == "leader":
                    self.heard_us[event.node, event.shard] = event.at_us
                self.candidates.pop((event.node, event.shard), None)
        if type(event) in DECISIVE:
            self._leadership.observe(event)

    def _note_replication(self, event: Event) -> None:
        match event:
            case events.SemiSyncAdjusted():
                self.semi_sync[event.node, event.shard] = event.condition
            case events.SnapshotInstalled():
                self.snapshots_us[event.node, event.shard] = event.at_us
            case events.LogRetained():
                self.slots[event.node] = dict(event.slots)
            case events.SenderFailed():
                self.failed_standby = event.standby
            case events.SendersChanged():
                self.failed_standby = None
                self.senders[event.node] = {row.standby: row for row in event.senders}
            case events.LeaderStarted():
                self.senders.pop(event.node, None)
                self.semi_sync.pop((event.node, event.shard), None)
            case events.NodeRestarted() | events.LeaderStepped():
                self.senders.pop(event.node, None)

    def _note_settings(self, event: Event) -> None:
        settings = self.settings
        if isinstance(event, events.SettingChanged) and event.node is None:
            settings = {**settings, **event.values}  # The judges see the event after the narrator.
            self.family = family_of(settings)
        self.is_sharded = len(self.placed) > 1 or bool(settings.get("replication-factor"))

    def _note_members(self, event: Event) -> None:
        match event:
            case events.NodeAdded():
                for shard in event.shards:
                    self.placed[shard][event.node] = event.is_voter
            case events.ReplicaAdded():
                self.placed[event.shard][event.node] = event.is_voter
            case events.ReplicaRemoved():
                del self.placed[event.shard][event.node]
                self.leaving.discard(event.node)
            case events.AssignmentChanged():
                self.assignments[event.shard] = event
            case events.InSyncLearned():
                self.in_sync[event.node, event.shard] = event
            case events.NodeAdmitted():
                self.placed[event.shard][event.node] = True
            case events.NodeDismissed():
                self.placed[event.shard][event.node] = False
                if event.is_leaving:
                    self.leaving.add(event.node)
            case events.NodeRemoved():
                for nodes in self.placed.values():
                    nodes.pop(event.node, None)
