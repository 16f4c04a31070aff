"""The facts that the account works from: the judges' model of the cluster, and what no judge needs."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any, TypeVar, cast

from server.observers.analysis.answers import Tie, Trouble
from server.observers.guarantees import Judges
from server.observers.guarantees.observed import ObservedReplica
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import Condition
from server.simulator.cluster.commands import Command, Rebalance, TimeOut
from server.simulator.cluster.events import Event, MessageDelivered, MessageSent
from server.simulator.cluster.families import family_of
from server.simulator.cluster.leadership import DECISIVE, Leadership
from server.simulator.cluster.messages import Address, AppendEntries, InstallSnapshot, NodeId
from server.simulator.cluster.settings import Settings

Kind = TypeVar("Kind", bound=Event)

_FROM_LEADERS = frozenset({AppendEntries, InstallSnapshot})
_DEFAULTS = Settings()


def majority_of(voter_count: int) -> int:
    """Return the smallest number of voters that is more than half."""
    return voter_count // 2 + 1


class History:
    """One run so far. It sees every event before the judges do."""

    is_sharded = False
    """True if there are several shards, or machines that may hold none."""

    def __init__(self, judges: Judges) -> None:
        self.judges = judges
        self.cluster = judges.cluster
        self.settings = judges.cluster.settings
        self.family = family_of(self.settings)
        self.cuts = judges.cluster.cuts
        self.operations = judges.ledger.lives
        self.command: Command | None = None
        """The last command."""
        self.command_sequence = -1
        """The sequence number of the last command's event."""
        self.messages: dict[int, MessageSent] = {}
        """The messages in flight."""
        self.delivered: MessageSent | None = None
        """The last message that arrived."""
        self.delivered_sequence = -1
        self.placed: defaultdict[int, dict[NodeId, bool]] = defaultdict(dict)
        """By shard: its nodes in the order they joined, each with whether it counts as a full member."""
        self.heard_us: dict[tuple[NodeId, int], int] = {}
        """When each replica last received an append or a heartbeat, or last led, since it started."""
        self.semi_sync: dict[tuple[NodeId, int], Condition | None] = {}
        """The followers that a leader's semi-sync waits for, unless its settings say it."""
        self.assignments: dict[int, events.AssignmentChanged] = {}
        """The controller's last decision about each shard; empty if there's no controller."""
        self.in_sync: dict[tuple[NodeId, int], events.InSyncLearned] = {}
        """Each leader's view of the in-sync set, by node and shard."""
        self.actors: dict[Address, str] = {}
        """`up` or `dead`, for each actor besides nodes and clients."""
        self.appointments: dict[int, tuple[events.AssignmentChanged, events.AssignmentChanged]] = {}
        """The controller's record of each shard before and after it last chose a leader."""
        self.candidacies_us: dict[tuple[NodeId, int], int] = {}
        """When each replica first stood for election after it last heard from a leader."""
        self.timeouts_us: dict[tuple[NodeId, int], int] = {}
        """The same for its first request for votes, which may be a pre-vote."""
        self.ordered_elections: dict[int, int] = {}
        """By shard: the event of the last election that a leader or an operator's `rebalance` asked for."""
        self.timed_out: events.ElectionStarted | events.PreVoteStarted | None = None
        """The last election or pre-vote that `timeout` started."""
        self._polling: set[tuple[NodeId, int]] = set()
        """The replicas whose pre-vote will end with an event, because no timer repeats it."""
        self.key_freed: events.LeaderKeyChanged | None = None
        """The event at which the leader key last expired, or was released."""
        self.loads: dict[tuple[str, str], int | None] = {}
        """The interval of background traffic, by client and kind."""
        self.demotions: dict[tuple[NodeId, int], int] = {}
        """The event at which a command last made each replica step down."""
        self.step_downs: dict[tuple[NodeId, int], events.LeaderStepped] = {}
        """The end of each replica's last time as a leader, if it stepped down."""
        self.fenced: set[NodeId] = set()
        self.leadership = Leadership()
        self.reported_us: dict[tuple[Address, Address, int], int] = {}
        """When the last message that arrived was sent, by source, target and shard; not for a leader's."""
        self.candidacy_counts: Counter[int] = Counter()
        """How often each shard's nodes have asked for votes since its last leader, or the last command."""
        self.indexed: dict[Address, int] = {}
        """The position that the search index has last confirmed to each leader."""
        self.queued: dict[tuple[NodeId, int], range] = {}
        """The indexes of the entries whose copies wait at each leader, by node and shard."""
        self.workloads: dict[NodeId, events.NodeMeasured] = {}
        """The last workload of each node that has a limited capacity."""
        self._newest: dict[tuple[type[Event], str | None, int], Event] = {}

    # --- facts ---

    def state(self, node: Address) -> str:
        """Return whether a node or another actor is `up`, `paused`, `dead` or `removed`."""
        if (machine := self.cluster.machines.get(node)) is not None:
            return machine.state
        return self.actors.get(node, "up")

    def replica(self, node: NodeId, shard: int = 0) -> ObservedReplica:
        """Return a node's replica of a shard."""
        return self.cluster.shard(shard).replica(node)

    def leader(self, shard: int = 0) -> NodeId | None:
        """Return the node that leads a shard, or None."""
        return self.leadership.leader(shard)

    def full_members(self, shard: int) -> list[NodeId]:
        """Return a shard's nodes, except those that are still joining or already leaving."""
        return [node for node, is_voter in self.placed[shard].items() if is_voter]

    def votes_needed(self, shard: int, voter_count: int | None = None) -> int:
        """Return how many votes elect a shard's leader: a majority, unless that safety switch is off.

        `voter_count` is for a candidate that counts other members than the shard has now."""
        if not self.setting("majority"):
            return 1
        return majority_of(voter_count or len(self.full_members(shard)))

    def running(self, shard: int) -> list[NodeId]:
        """Return a shard's nodes that are neither dead nor paused."""
        return [node for node in self.placed[shard] if self.state(node) == "up"]

    def is_stopping(self, node: NodeId) -> bool:
        """Return whether a node is in the middle of a clean shutdown."""
        last = self.newest_of((events.ShutdownStarted, events.NodeKilled), node)
        return isinstance(last, events.ShutdownStarted)

    def is_rebuilding(self, node: NodeId, shard: int) -> bool:
        """Return whether an erased replica still waits for a leader's data. It can't vote until then."""
        kinds = events.RebuildStarted, events.SnapshotInstalled, events.LeaderRecognised, events.LeaderStarted
        return isinstance(self.newest_of(kinds, node, shard), events.RebuildStarted)

    def promotion(self, shard: int) -> events.RelayLogAwaited | events.PromotionDeferred | None:
        """Return the event at which a promoted node began to wait, if it still does."""
        waits = self.newest(events.RelayLogAwaited) or self.newest(events.PromotionDeferred, None, shard)
        if waits is None:
            return None
        kinds = type(waits), events.LeaderStarted, events.NodeKilled, _CALLED_OFF_BY[type(waits)]
        return waits if self.newest_of(kinds, waits.node, shard) is waits else None

    def shared_index(self, node: NodeId, other: NodeId, shard: int) -> int:
        """Return the last entry of a node's log that another node's log has too."""
        logs, replica = self.cluster.shard(shard), self.replica(node, shard)
        index = min(replica.last_index, logs.replica(other).last_index)
        while (record := logs.entry_at(replica, index)) and not logs.holds(logs.replica(other), record):
            index -= 1
        return index

    def has_forked(self, node: NodeId, leader: NodeId, shard: int) -> bool:
        """Return whether a standby needs a rewind to copy a leader. It only notices once it connects."""
        last_index = self.replica(node, shard).last_index
        return self.family.rewinds_offline and self.shared_index(node, leader, shard) < last_index

    def fullest_slot(self, node: NodeId) -> tuple[Address, int] | None:
        """Return the owner of the slot that keeps most of a node's log, and how many entries that is."""
        retained = self.newest(events.LogRetained, node)
        slots = [(index, name) for name, index in (retained.slots if retained else ()) if index is not None]
        return (min(slots)[1], self.replica(node).last_index - min(slots)[0]) if slots else None

    @property
    def has_write_traffic(self) -> bool:
        """True if any client writes in the background."""
        return any(us for (_, kind), us in self.loads.items() if kind == "write")

    def setting(self, name: str, node: NodeId = "") -> Any:
        """Return the value of a setting for the cluster, or on one node."""
        value = self.cluster.own_settings.get(node, self.settings).get(name, self.settings.get(name))
        return _DEFAULTS.value(name) if value is None else value

    def trouble(self, asker: Address, node: Address) -> Trouble | None:
        """Return why a node can't answer somebody, or None if it can."""
        if (state := self.state(node)) != "up":
            return "paused" if state == "paused" else "dead"
        if asker == node:
            return None
        if node in self.fenced:
            return "fenced"
        is_cut = (asker, node) in self.cuts or (node, asker) in self.cuts or asker in self.fenced
        return "cut off" if is_cut else None

    def newest(self, kind: type[Kind], node: str | None = None, shard: int = 0) -> Kind | None:
        """Return the last event of a rare kind: at one node, or anywhere. An actor's goes by its step."""
        return cast("Kind | None", self._newest.get((kind, node, shard)))

    def newest_of(self, kinds: tuple[type[Event], ...], node: NodeId, shard: int = 0) -> Event | None:
        """Return a node's last event of any of these kinds."""
        found = (
            event
            for kind in kinds
            if (event := self.newest(kind, node, 0 if kind is events.NodeKilled else shard))
        )
        return max(found, key=lambda event: event.sequence, default=None)

    @property
    def has_election_timers(self) -> bool:
        """False if only a command starts an election."""
        return bool(self.setting("failover") == "automatic" == self.setting("elections"))

    def standing(self, shard: int) -> tuple[NodeId, ...]:
        """Return the running nodes that are asking for votes. A pre-vote that a timer repeats is left out."""
        last = {node: type(self.newest_of(_OF_CANDIDACY, node, shard)) for node in self.running(shard)}
        return tuple(
            node
            for node, kind in last.items()
            if kind is events.ElectionStarted
            or (kind is events.PreVoteStarted and (node, shard) in self._polling)
        )

    def tie(self, shard: int) -> Tie | None:
        """Return the tie that the newest election has ended in, for as long as its candidates stand."""
        started = self.newest(events.ElectionStarted, None, shard)
        led = self.newest(events.LeaderStarted, None, shard)
        if started is None or (led and led.term >= started.term):
            return None
        voters, standing = self.full_members(shard), self.standing(shard)
        ballots = {node: self._vote_of(node, shard, started.term) for node in voters}
        counts = Counter(candidate for candidate in ballots.values() if candidate is not None)
        most, needed = max(counts.values(), default=0), self.votes_needed(shard)
        level = tuple(node for node in standing if counts[node] == most)
        if len(level) < 2 or not most < needed <= counts.total():
            return None
        is_open = any(not self.trouble(each, node) for each in counts for node in voters if not ballots[node])
        is_split = any(self.trouble(one, other) for one in level for other in level)
        return None if is_open or is_split else Tie(level, most, needed)

    def _vote_of(self, node: NodeId, shard: int, term: int) -> NodeId | None:
        vote = self.newest_of((events.ElectionStarted, events.VoteGranted), node, shard)
        return getattr(vote, "candidate", node) if getattr(vote, "term", None) == term else None

    def was_timed_out(self, election: events.ElectionStarted) -> bool:
        """Return whether `timeout` started an election, or the pre-vote before it."""
        return self.timed_out is not None and (
            self.timed_out is election
            or (
                self.timed_out is self.newest(events.PreVoteStarted, election.node, election.shard)
                and self.timed_out.term == election.term
            )
        )

    def has_reported(self, node: NodeId, leader: NodeId, shard: int, since_us: int) -> bool:
        """Return whether anything that a node has sent its leader since then has arrived, or will."""
        if self.reported_us.get(link := (node, leader, shard), -1) >= since_us:
            return True
        return (node, leader) not in self.cuts and any(
            (each.source, each.target, each.shard) == link and each.at_us >= since_us
            for each in self.messages.values()
        )

    def caused_by_command(self, event: Event, *kinds: type[Command]) -> bool:
        """Return whether the last command caused the event and is of one of these kinds."""
        return event.cause == self.command_sequence and isinstance(self.command, kinds)

    def caused_by_delivery(self, event: Event) -> MessageSent | None:
        """Return the message whose arrival caused the event, if it was the last to arrive."""
        return self.delivered if event.cause == self.delivered_sequence else None

    def overwriter(self, event: events.LogTruncated) -> Address | None:
        """Return the old leader whose late message replaced newer entries. That takes `fencing` off."""
        sent = self.caused_by_delivery(event)
        if sent is None or not isinstance(sent.message, AppendEntries) or not event.entries:
            return None
        return sent.source if sent.message.term < event.entries[-1].term else None

    # --- the fold ---

    def observe(self, event: Any) -> None:
        """Take in an event. This is a hot path."""
        kind = type(event)
        if kind is MessageSent:
            self.messages[event.message_id] = event
        elif kind is MessageDelivered:
            sent = self.delivered = self.messages.pop(event.message_id, None)
            self.delivered_sequence = event.sequence
            if sent is None:
                return
            if type(sent.message) in _FROM_LEADERS:
                self.heard_us[event.target, sent.shard] = event.at_us
            elif event.source in self.actors and sent.message.kind == "position":
                self.indexed[event.target] = cast("Any", sent.message).position
            else:
                self.reported_us[event.source, event.target, sent.shard] = sent.at_us
        elif kind in _OF_OPERATIONS:
            self._note_operation(event)
        elif kind is events.CopiesQueued:
            waiting = self.queued.get(key := (event.node, event.shard))
            self.queued[key] = range(waiting.start if waiting else event.index, event.index + 1)
        elif kind is events.CopiesReleased:
            if rest := range(event.index + 1, self.queued.pop(key := (event.node, event.shard)).stop):
                self.queued[key] = rest
        elif kind is events.NodeMeasured:
            self.workloads[event.node] = event
        elif kind is events.ReadAnswered and self.queued:
            self._note_read(event)
        elif kind not in _SKIPPED or (kind is events.EntryAppended and event.entry.members):
            self._note(event)

    def _note_operation(self, event: Any) -> None:
        """Take in an event that every request or lost message has."""
        raise NotImplementedError

    def _note_read(self, event: events.ReadAnswered) -> None:
        """Take in a read that's answered while copies wait."""
        raise NotImplementedError

    def _note(self, event: Any) -> None:
        """Take in a rare event."""
        kind, shard = type(event), getattr(event, "shard", 0)
        self._newest[kind, None, shard] = event
        self._newest[kind, getattr(event, "node", None) or getattr(event, "step", None), shard] = event
        if kind in DECISIVE:
            self.leadership.observe(event)
        self._note_members(event)
        self._note_elections(event)
        self._note_leaders(event)
        self._note_queues(event)
        self._note_environment(event)

    def _note_elections(self, event: Event) -> None:
        if not isinstance(event, events.PreVoteStarted | events.ElectionStarted):
            return
        replica = event.node, event.shard
        self.candidacy_counts[event.shard] += 1
        if self.caused_by_command(event, TimeOut):
            self.timed_out = event
        if self.has_election_timers:
            self._polling.discard(replica)
        else:
            self._polling.add(replica)
        if self.timeouts_us.get(replica, -1) <= self.heard_us.get(replica, -1):
            self.timeouts_us[replica] = event.at_us
        if isinstance(event, events.ElectionStarted):
            if self.candidacies_us.get(replica, -1) <= self.heard_us.get(replica, -1):
                self.candidacies_us[replica] = event.at_us
            if (sent := self.caused_by_delivery(event)) and sent.message.kind == "hand-over":
                self.ordered_elections[event.shard] = event.sequence

    def _note_leaders(self, event: Event) -> None:
        match event:
            case events.LeaderStepped(was="leader", node=node, shard=shard):
                self.heard_us[node, shard] = event.at_us
                self.step_downs[node, shard] = event
                if event.cause == self.command_sequence:
                    self.demotions[node, shard] = event.sequence
            case events.LeaderStarted(node=node, shard=shard):
                self.candidacy_counts[shard] = 0
                self.candidacies_us = {key: us for key, us in self.candidacies_us.items() if key[1] != shard}
                self.timeouts_us = {key: us for key, us in self.timeouts_us.items() if key[1] != shard}
                self.step_downs.pop((node, shard), None)
                self.semi_sync.pop((node, shard), None)
            case events.SemiSyncAdjusted():
                self.semi_sync[event.node, event.shard] = event.condition
            case events.AssignmentChanged(shard=shard):
                if (before := self.assignments.get(shard)) and event.leader not in (None, before.leader):
                    self.appointments[shard] = before, event
                    if self.caused_by_command(event, Rebalance):
                        self.ordered_elections[shard] = event.sequence
                self.assignments[shard] = event
            case events.LeaderKeyChanged(until_us=None):
                self.key_freed = event
            case events.InSyncLearned():
                self.in_sync[event.node, event.shard] = event

    def _note_queues(self, event: Event) -> None:
        """Forget the waiting copies of a node that can no longer send them."""
        match event:
            case events.NodeKilled() | events.NodeRemoved():
                self.queued = {key: each for key, each in self.queued.items() if key[0] != event.node}
            case events.LeaderStarted(how="kept"):
                pass  # This master never stopped leading, so its copies still leave.
            case events.LeaderStepped() | events.LeaderStarted() | events.ReplicaRemoved():
                self.queued.pop((event.node, event.shard), None)

    def _note_environment(self, event: Event) -> None:
        match event:
            case events.CommandAccepted():
                self.command, self.command_sequence = event.command, event.sequence
                self.candidacy_counts.clear()
            case events.SettingChanged(node=None):
                self.family = family_of({**self.settings, **event.values})
                self.is_sharded |= bool(event.values.get("replication-factor"))
            case events.LoadChanged():
                self.loads[event.client, event.operation_kind] = event.interval_us
            case events.NodeFenced():
                self.fenced.add(event.node)
            case events.NodeRestarted():
                self.fenced.discard(event.node)
                self.heard_us = {key: at_us for key, at_us in self.heard_us.items() if key[0] != event.node}
            case events.ActorAdded():
                self.actors[event.address] = "up"
            case events.ActorStep(new_state=str() as state):
                self.actors[event.actor] = state

    def _note_members(self, event: Event) -> None:
        match event:
            case events.NodeAdded():
                for shard in event.shards:
                    self.placed[shard][event.node] = event.is_voter
            case events.ReplicaAdded():
                self.placed[event.shard][event.node] = event.is_voter
            case events.ReplicaRemoved():
                del self.placed[event.shard][event.node]
            case events.NodeAdmitted() | events.NodeDismissed():
                self.placed[event.shard][event.node] = isinstance(event, events.NodeAdmitted)
            case events.NodeRemoved():
                for nodes in self.placed.values():
                    nodes.pop(event.node, None)
        self.is_sharded |= len(self.placed) > 1


_CALLED_OFF_BY: dict[type[Event], type[Event]] = {
    events.RelayLogAwaited: events.ReplicationStarted,
    events.PromotionDeferred: events.TermAdvanced,
}
_OF_CANDIDACY = (
    events.PreVoteStarted, events.PreVoteEnded, events.ElectionStarted, events.LeaderStarted,
    events.LeaderStepped, events.NodeKilled,
)  # fmt: skip
_SKIPPED = frozenset({
    events.ElectionTimerSet, events.EntryReceived, events.LogFlushed, events.CommitAdvanced,
    events.EntryApplied, events.MessageQueued, events.ReadAnswered, events.EntryAppended,
})  # fmt: skip
"""Frequent events that the judges' model covers."""
_OF_OPERATIONS = frozenset({
    events.OperationStarted, events.OperationRetried, events.OperationEnded, events.WriteAcknowledged,
    events.RequestRefused, events.ReadDeferred, events.WriteBlocked, events.MessageDropped,
})  # fmt: skip
