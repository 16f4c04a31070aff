"""The story of one write: who accepted it, which replicas got it, when its client was told OK and, if it was
lost, which leader carried on without it.

A chain of causes explains what happened. To explain a loss, you also need what did *not* happen.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.timeline import OF_MACHINES
from server.observers.narration.words import listed
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import ClientReply, ClientRequest, LogEntry, NodeId, entries_of
from server.simulator.cluster.phrases import counted


def course(
    trace: Iterable[Event], operation: int, shard: int, end: int, is_lost: bool, account: Account
) -> list[tuple[int, str]]:
    """Return the events that explain what happened to a write, up to the event `end`, in order.

    Each comes with a sentence about what it meant for the write, or an empty string.
    """
    following = _History(account, operation, shard, is_lost)
    for event in trace:
        if getattr(event, "shard", shard) != shard and getattr(event, "operation", None) != operation:
            continue
        if event.sequence <= end:
            fold = _FOLDS.get(type(event))
            if isinstance(event, events.Remark) and hasattr(event, "operation"):
                following.on_own(event)
            elif fold is not None:
                fold(following, event)
        elif not is_lost:
            break
        elif isinstance(event, events.LogTruncated):
            following.on_truncated(event)
    if is_lost:
        following.links.setdefault(end, "")
    return sorted(following.told().items())


@dataclass(slots=True)
class _History:
    """Picks the events that matter to the write. The account says who had it, and what was in its way."""

    account: Account
    operation: int
    shard: int
    is_lost: bool
    links: dict[int, str] = field(default_factory=dict)
    """The sentence to add to each event, by sequence number."""
    entry: LogEntry | None = None
    leader: NodeId = ""
    """The leader that appended it."""
    nodes: dict[NodeId, None] = field(default_factory=dict)
    own_messages: dict[int, str] = field(default_factory=dict)
    """The receiver of each of the operation's requests and replies that's on its way."""
    flights: dict[int, NodeId] = field(default_factory=dict)
    """The receiver of each message in flight that carries the write."""
    sent_to: dict[NodeId, None] = field(default_factory=dict)
    reached: set[NodeId] = field(default_factory=set)
    """The followers whose receipt of the write is already a link."""
    drops: dict[NodeId, list[int]] = field(default_factory=dict)
    """The dropped messages that carried the write, by follower."""
    is_committed: bool = False
    has_answer: bool = False
    """True once its leader has said OK or its client has given up."""
    has_ended: bool = False
    """True once the caption about the end of its leader has been added."""
    elections: dict[tuple[NodeId, int], list[int]] = field(default_factory=dict)
    successor: int | None = None
    """The event that started a later leader."""
    standing: list[int] = field(default_factory=list)

    def told(self) -> dict[int, str]:
        """Return the events picked so far, with the dropped copies and the election of the next leader."""
        for each in self.drops.values():
            more = f"{counted(len(each) - 1, 'later attempt')} failed too." if len(each) > 1 else ""
            self.links[each[0]] = more
        if self.successor is not None:
            for sequence in [*self.standing, self.successor]:
                self.links.setdefault(sequence, "")
        return self.links

    def _is_it(self, entry: LogEntry) -> bool:
        mine = self.entry
        return mine is not None and (entry.index, entry.term) == (mine.index, mine.term)

    # --- the cluster ---------------------------------------------------------------------------------

    def on_added(self, event: events.NodeAdded | events.ReplicaAdded) -> None:
        if isinstance(event, events.ReplicaAdded) or self.shard in event.shards:
            self.nodes[event.node] = None

    def on_removed(self, event: events.NodeRemoved) -> None:
        self.nodes.pop(event.node, None)
        self.on_leader_gone(event)

    def on_stopped(self, event: events.NodeKilled | events.NodePaused) -> None:
        if event.node in self.own_messages.values():
            self.links.setdefault(event.sequence, "")
        self.on_leader_gone(event)

    # --- the write -----------------------------------------------------------------------------------

    def on_own(self, event: Any) -> None:
        """Note an event that names the operation."""
        if event.operation == self.operation:
            self.links[event.sequence] = ""
            self.has_answer |= isinstance(event, events.OperationEnded)

    def on_appended(self, event: events.EntryAppended) -> None:
        if event.entry.operation == self.operation:
            self.links[event.sequence] = ""
            self.entry, self.leader = event.entry, event.node
            self.flights, self.sent_to, self.reached, self.is_committed = {}, {}, set(), False

    def on_acknowledged(self, event: events.WriteAcknowledged) -> None:
        if event.operation == self.operation:
            self.links[event.sequence] = ""
            self.has_answer = True

    def on_commit(self, event: events.CommitAdvanced) -> None:
        if self.entry is None or self.is_committed or event.node != self.leader:
            return
        if event.index >= self.entry.index:
            self.is_committed = True
            self.links[event.sequence] = ""

    # --- replication ---------------------------------------------------------------------------------

    def on_sent(self, event: events.MessageSent) -> None:
        message = event.message
        if isinstance(message, ClientRequest | ClientReply) and message.operation == self.operation:
            self.own_messages[event.message_id] = event.target
            change = self.account.timeline.last_of(OF_MACHINES, event.sequence, node=event.target)
            if isinstance(change, events.NodeKilled | events.NodePaused):
                self.links.setdefault(change.sequence, "")
        if event.source != self.leader:
            return
        if any(self._is_it(entry) for entry in entries_of(message)):
            self.flights[event.message_id] = event.target
            self.sent_to[event.target] = None
            ends = {"source": event.source, "target": event.target}
            link = self.account.timeline.last(events.LinkChanged, -1, event.sequence, **ends)
            if link is not None and (link.latency_us is not None or link.loss_percent > 0):
                self.links.setdefault(link.sequence, "")

    def on_delivered(self, event: events.MessageDelivered) -> None:
        self.flights.pop(event.message_id, None)
        self.own_messages.pop(event.message_id, None)

    def on_dropped(self, event: events.MessageDropped) -> None:
        if self.own_messages.pop(event.message_id, None) is not None:
            self.links[event.sequence] = ""
        target = self.flights.pop(event.message_id, None)
        if target is None or self.is_committed or target in self.reached:
            return
        self.drops.setdefault(target, []).append(event.sequence)
        timeline = self.account.timeline
        cut = timeline.last(events.LinkCut, before=event.sequence, source=self.leader, target=target)
        if event.reason == "cut" and cut is not None:
            split = timeline.last(events.NetworkPartitioned, cause=cut.cause, at_us=cut.at_us)
            self.links.setdefault((split or cut).sequence, "")

    def on_received(self, event: events.EntryReceived) -> None:
        if self._is_it(event.entry) and event.node not in self.reached:
            self.reached.add(event.node)
            self.links[event.sequence] = ""

    def on_truncated(self, event: events.LogTruncated) -> None:
        if any(self._is_it(entry) for entry in event.entries):
            self.reached.discard(event.node)
            self.links.setdefault(event.sequence, "")

    # --- the next leader -----------------------------------------------------------------------------

    def on_leader_gone(self, event: Any) -> None:
        """Note that the write's leader died, froze, left the cluster or stepped down.

        That explains a loss, or why there was no answer."""
        if self.entry is None or event.node != self.leader or (self.has_answer and not self.is_lost):
            return
        self.links[event.sequence] = "" if self.has_ended else self._replication(event)
        self.has_ended = True

    def _replication(self, stop: Event) -> str:
        """Say how far replication has got, leaving out messages that arrived or were dropped."""
        assert self.entry is not None
        if (having := self.account.had_at(stop, self.entry, self.shard)) is None:
            return ""
        holders = {*having} - {self.leader}
        flying = [node for node in dict.fromkeys(self.flights.values()) if node not in holders]
        unsent = [node for node in self.nodes if node not in {self.leader, *self.sent_to, *holders}]
        label = self.entry.label
        said = []
        if flying:
            said.append(f"{label} is still on the way to {listed(flying)}.")
        if unsent:
            said.append(f"{label} hasn't been sent to {listed(unsent)}.")
        if not holders and not flying and not unsent:
            said.append(f"No other node has {label}.")
        return " ".join(said)

    def on_standing(self, event: events.ElectionStarted) -> None:
        self.elections[event.node, event.term] = [event.sequence]

    def on_vote(self, event: events.VoteGranted) -> None:
        self.elections.setdefault((event.candidate, event.term), []).append(event.sequence)

    def on_assignment(self, event: events.AssignmentChanged) -> None:
        self.elections.setdefault((event.leader or "", event.term), [event.sequence])

    def on_leader(self, event: events.LeaderStarted) -> None:
        explains = self.is_lost or (self.has_ended and self.successor is None)
        if not explains or event.how == "initial" or not self.account.family.has_log:
            return
        self.successor = event.sequence
        self.standing = self.elections.get((event.node, event.term), [])


_FOLDS: dict[type[Event], Any] = {
    events.AssignmentChanged: _History.on_assignment,
    events.NodeAdded: _History.on_added,
    events.ReplicaAdded: _History.on_added,
    events.NodeRemoved: _History.on_removed,
    events.OperationStarted: _History.on_own,
    events.OperationRetried: _History.on_own,
    events.OperationEnded: _History.on_own,
    events.ReadDeferred: _History.on_own,
    events.ReadAnswered: _History.on_own,
    events.RequestRefused: _History.on_own,
    events.RequestDeduplicated: _History.on_own,
    events.EntryAppended: _History.on_appended,
    events.WriteAcknowledged: _History.on_acknowledged,
    events.CommitAdvanced: _History.on_commit,
    events.MessageSent: _History.on_sent,
    events.MessageDelivered: _History.on_delivered,
    events.MessageDropped: _History.on_dropped,
    events.EntryReceived: _History.on_received,
    events.LogTruncated: _History.on_truncated,
    events.NodeKilled: _History.on_stopped,
    events.NodePaused: _History.on_stopped,
    events.LeaderStepped: _History.on_leader_gone,
    events.ElectionStarted: _History.on_standing,
    events.VoteGranted: _History.on_vote,
    events.LeaderStarted: _History.on_leader,
}
