"""The messages in flight in the visible state, and what leaders learn from them."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterable
from typing import Any, NamedTuple

from server.observers.view.document import Document, StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import policy_and_level
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    CancelRequest,
    ClientReply,
    ClientRequest,
    ImportKeys,
    InstallSnapshot,
    LogEntry,
    RequestVote,
    RequestVoteReply,
    Signal,
    entries_of,
)

Way = tuple[str, str, int]
"""A message's source, target and shard."""
DROPPED_SHOWN_US = 2_000_000
"""How long a message that died stays in the state, so that its end can be seen."""
MESSAGES_SHOWN = 300
"""With this many messages in flight, further requests of background traffic and their answers are left
out."""
_OF_CLIENTS = frozenset({ClientRequest, CancelRequest, ClientReply})
_ANSWERS = frozenset({AppendEntriesReply, RequestVoteReply})


class Confirmation(NamedTuple):
    """The contents of a follower's answer that agrees with its leader."""

    shard: int
    term: int
    match_index: int
    """Up to here, its log equals the leader's …"""
    held_index: int
    """… and up to here, it holds it at the level that counts towards an OK."""


class MessageFold(Fold):
    """Keeps `messages`, the nodes' queues and the leaders' `progress` up to date."""

    __slots__ = ("_carrying", "_confirming", "_level", "_lost", "_queued", "_ways", "dropped")

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self.dropped: deque[tuple[int, str]] = deque()
        """The dropped messages that are still shown, oldest first, with the time of each drop."""
        self._lost: dict[Way, tuple[int, int]] = {}
        """Term and index of the last entry that was lost on each way."""
        self._carrying: defaultdict[Way, dict[int, tuple[int, int]]] = defaultdict(dict)
        """For each message with entries on its way: its last entry's term and index."""
        self._confirming: defaultdict[Way, dict[int, Confirmation]] = defaultdict(dict)
        """The followers' agreeing answers on their way to a leader, by message."""
        self._ways: dict[int, Way] = {}
        """The way of each of those messages."""
        self._queued: dict[int, str] = {}
        """The busy node that each waiting message is at."""
        self._level = ""
        """The level at which a follower's copy counts; empty until it's needed."""

    @on(events.SettingChanged)
    def _on_setting(self, event: events.SettingChanged) -> None:
        self._level = ""

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        message: Any = event.message
        is_of_client = type(message) in _OF_CLIENTS
        if is_of_client:
            if not self.document.is_drawn:
                return
            if len(self.state["messages"]) >= MESSAGES_SHOWN and message.operation not in self.document.asked:
                return
        shown: Document = {
            "id": event.message_id, "kind": message.kind, "source": event.source, "target": event.target,
            "sent_us": event.at_us, "arrives_us": event.arrives_at_us, "label": message.label,
            "lane": None, "term": None, "count": 0, "operation": message.operation if is_of_client else None,
            "success": None, "dropped_us": None, "reason": None, "shard": event.shard,
        }  # fmt: skip
        if not is_of_client:
            self._describe_between_nodes(event, shown)
        elif type(message) is ClientReply:
            shown["success"] = shown["kind"] == "ok"
            if message.outcome == "ok" and message.value is not None:
                shown["value"], shown["version"] = message.value, message.version
            elif not shown["success"]:
                shown["refusal"] = message.outcome
        elif type(message) is ClientRequest and message.kind == "read" and message.token.index:
            shown["token"] = message.token.index
        links = self.state["links"]
        if links and (link := links.get(f"{event.source}>{event.target}")) and link["cut"]:
            shown["is_sent_into_cut"] = True
        self.document.add("messages", str(event.message_id), shown)

    def _describe_between_nodes(self, event: events.MessageSent, shown: Document) -> None:
        message: Any = event.message
        kind = type(message)
        if entries := entries_of(message):
            if len(entries) > 1:
                shown["first"], shown["more"] = entries[0].label, len(entries) - 1
            if self.document.is_drawn:
                shown["operations"] = operations_of(entries)
                if event.target in self.state["nodes"]:
                    shown["count"], shown["last_index"] = self._news(event, entries), entries[-1].index
        if isinstance(message, Signal):
            shown["routine"] = message.is_routine
        elif kind is not ImportKeys:
            speaker = self.document.replica(event.target if kind in _ANSWERS else event.source, event.shard)
            shown["lane"] = speaker["lane"] if speaker else None
            shown["term"] = message.term
        if kind is AppendEntries:
            next_index = message.previous_index + len(entries) + 1
            self.document.set_progress(event.source, event.shard, event.target, "next", next_index)
        elif kind is AppendEntriesReply:
            shown["success"] = message.success
            if message.success:
                self._confirm(event, message, shown)
        elif kind is InstallSnapshot:
            shown["count"], shown["snapshot_index"] = 1, message.last_index
        elif kind is RequestVoteReply:
            shown["success"] = message.granted
        if kind in (RequestVote, RequestVoteReply) and message.is_trial:
            shown["is_trial"] = True

    def _confirm(self, event: events.MessageSent, message: AppendEntriesReply, shown: Document) -> None:
        """Note a follower's agreeing answer, and show which entries it's the first to confirm."""
        self._level = self._level or policy_and_level(self.state["settings"])[1]
        held = {"received": message.received_index, "flushed": message.flushed_index}
        held_index = held.get(self._level, message.applied_index)
        way = self._ways[event.message_id] = (event.source, event.target, event.shard)
        if self.document.is_drawn and (count := held_index - self._told_index(*way)) > 0:
            shown |= _confirmed(self.document.replica(event.target, event.shard), held_index, count)
        told = Confirmation(event.shard, message.term, message.received_index, held_index)
        self._confirming[way][event.message_id] = told

    @on(events.MessageQueued)
    def _on_queued(self, event: events.MessageQueued) -> None:
        node = self._queued[event.message_id] = event.target
        self.document.remove("messages", str(event.message_id))
        self.document.set_field("nodes", node, "queue", self.state["nodes"][node]["queue"] + 1)

    def _leave_queue(self, message_id: int) -> bool:
        """Take a message out of its target's queue. Return False if it isn't in one."""
        node = self._queued.pop(message_id, None)
        if node is not None and node in self.state["nodes"]:
            self.document.set_field("nodes", node, "queue", self.state["nodes"][node]["queue"] - 1)
        return node is not None

    @on(events.MessageDelivered)
    def _on_delivered(self, event: events.MessageDelivered) -> None:
        if event.message_id in self._queued:
            self._leave_queue(event.message_id)
        else:
            self.document.remove("messages", str(event.message_id))
        told = self._end_way(event.message_id) if event.message_id in self._ways else None
        if told is None or event.target not in self.state["nodes"]:
            return
        leader = self.state["nodes"][event.target]["replicas"][told.shard]
        if leader["role"] == "leader" and leader["term"] == told.term:
            known = leader["progress"].get(event.source, {"match": -1, "held": -1})
            for field, index in (("match", told.match_index), ("held", told.held_index)):
                if index > known[field]:
                    self.document.set_progress(event.target, told.shard, event.source, field, index)

    def _end_way(self, message_id: int) -> Confirmation | None:
        """Forget a message between nodes, and return what it confirms, if anything."""
        way = self._ways.pop(message_id, None)
        if way is None:
            return None
        self._carrying[way].pop(message_id, None)
        return self._confirming[way].pop(message_id, None)

    def _news(self, event: events.MessageSent, entries: tuple[LogEntry, ...]) -> int:
        """Return how many of a message's entries its target neither has nor is about to get.

        Entries that were lost on the way only count again once they can get through."""
        replica, message = self.state["nodes"][event.target]["replicas"][event.shard], event.message
        first_index = replica["log"][0]["index"] if replica["log"] else 1
        way = (event.source, event.target, event.shard)
        coming = max(self._carrying[way].values(), default=(0, 0))
        link = self.state["links"].get(f"{event.source}>{event.target}")
        if self.state["nodes"][event.target]["state"] == "dead" or (link and link["cut"]):
            coming = max(coming, self._lost.get(way, (0, 0)))

        def lacks(term: int, index: int) -> bool:
            position = index - first_index
            # The document drops a log's oldest entries, but the node still has them.
            has_it = position < 0 or (
                position < len(replica["log"]) and replica["log"][position]["term"] == term
            )
            return not has_it and (term, index) > coming

        fresh = sum(lacks(entry.term, entry.index) for entry in entries)
        # After a gap, the target will refuse these entries.
        if type(message) is not AppendEntries or not lacks(message.previous_term, message.previous_index):
            last = entries[-1]
            self._ways[event.message_id] = way
            self._carrying[way][event.message_id] = (last.term, last.index)
        return fresh

    def _told_index(self, follower: str, leader: str, shard: int) -> int:
        """Return up to where a follower has told a leader that it holds the log.

        This includes answers that are still on their way. A leader that has left knows nothing."""
        if (replica := self.document.replica(leader, shard)) is None:
            return 0
        progress = replica["progress"].get(follower)
        index: int = progress["held"] if progress else 0
        for each in self._confirming[follower, leader, shard].values():
            if each.held_index > index:
                index = each.held_index
        return index

    @on(events.MessageDropped)
    def _on_dropped(self, event: events.MessageDropped) -> None:
        if (way := self._ways.get(event.message_id)) and (last := self._carrying[way].get(event.message_id)):
            self._lost[way] = last
        self._end_way(event.message_id)
        name = str(event.message_id)
        if self._leave_queue(event.message_id) or name not in self.state["messages"]:
            return
        self.document.set(["messages", name, "dropped_us"], event.at_us)
        self.document.set(["messages", name, "reason"], event.reason)
        self.dropped.append((event.at_us, name))

    def forget_dropped(self, now_us: int) -> None:
        """Remove the dropped messages that have been shown long enough."""
        while self.dropped and self.dropped[0][0] + DROPPED_SHOWN_US < now_us:
            self.document.delete(["messages", self.dropped.popleft()[1]])

    @on(events.MessageDelayed)
    def _on_delayed(self, event: events.MessageDelayed) -> None:
        if str(event.message_id) in self.state["messages"]:
            self.document.set(["messages", str(event.message_id), "arrives_us"], event.arrives_at_us)


def operations_of(entries: Iterable[LogEntry]) -> list[int]:
    """Return the writes that some entries record."""
    return [entry.operation for entry in entries if entry.operation is not None]


def _confirmed(leader: Document | None, index: int, count: int) -> Document:
    """Return the fields of an answer that's the first to confirm `count` entries, up to `index`."""
    fields: Document = {"count": count, "confirms_index": index}
    if leader and (log := leader["log"]):
        end = max(0, index + 1 - log[0]["index"])
        own = [each for each in log[max(0, end - count) : end] if each["term"] == leader["term"]]
        if operations := [each["operation"] for each in own if each["operation"] is not None]:
            fields["operations"] = operations
    return fields


def show_confirmation(document: StateDocument, event: events.MessageSent, index: int) -> None:
    """Show which entries a signal is the first to confirm, given how far it says that its sender has got."""
    leader = document.replica(event.target, event.shard)
    if leader is None or leader["role"] != "leader":
        return
    progress = leader["progress"].get(event.source)
    if index <= (told := progress["held"] if progress else 0):
        return
    way = event.source, event.target, event.shard
    for each in document.state["messages"].values():
        if (each["source"], each["target"], each["shard"]) == way and each["dropped_us"] is None:
            told = max(told, each.get("confirms_index", 0))
    if index > told:
        document.update("messages", str(event.message_id), _confirmed(leader, index, index - told))


class SignalFold(Fold):
    """For families whose signals open and close connections: draws those that aren't routine as news."""

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        if isinstance(event.message, Signal) and not event.message.is_routine:
            self.document.set(["messages", str(event.message_id), "count"], 1)
