"""Answers the questions that are asked about a run's writes and leaders."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from server.observers.analysis.answers import (
    AwaitedFollowers,
    Grounds,
    Obstacle,
    Takeover,
    UnsentWrite,
    Vacancy,
)
from server.observers.analysis.fallbacks import Fallbacks
from server.observers.analysis.history import History
from server.observers.analysis.measures import Measures
from server.observers.analysis.rules import Rules
from server.observers.analysis.timeline import KEPT, KEPT_IF_ASKED, Timeline
from server.observers.analysis.waits import Waits
from server.observers.guarantees import Judges, Life
from server.observers.guarantees.observed import Record
from server.simulator.cluster import commands, events
from server.simulator.cluster.families import load_part
from server.simulator.cluster.messages import Address, ClientReply, ClientRequest, LogEntry, NodeId
from server.work import BoundedCache

KEPT_MAX = 200
"""How many past answers of each kind it remembers."""
CHANGES_WAITS = frozenset({
    events.SettingChanged, events.SendersChanged, events.SemiSyncAdjusted, events.InSyncLearned,
    events.NodeKilled, events.NodePaused, events.NodeFenced, events.NodeRemoved, events.NodeRestarted,
    events.NodeResumed, events.NodeAdmitted, events.NodeDismissed, events.LinkCut, events.LinkHealed,
    events.LeaderStarted, events.LeaderStepped, events.LeaderRecognised, events.StandbyDiverged,
    events.ReplicationStopped, events.ReplicationStarted, events.LogTruncated, events.SnapshotInstalled,
    events.AssignmentChanged, events.KeyDeclined, events.SyncStandbyNoted, *events.ACTOR_STEPS,
    events.PreVoteStarted, events.ElectionStarted, events.AgentDecided, events.PreVoteEnded, events.LogsGiven,
    events.RelayLogAwaited, events.PromotionDeferred,
})  # fmt: skip
"""The rare events after which a write or a shard may wait for something else than before."""
_STOPS = frozenset({events.NodeKilled, events.NodePaused, events.NodeRemoved, events.LeaderStepped})
"""The events that can end a leader's work."""
_STRANDS = frozenset({events.NodeKilled, events.NodePaused, events.LinkCut})
"""The events that can keep waiting copies from ever leaving."""
_DROPS = {"dead": "dead", "cut": "cut off", "fenced": "fenced"}


class Account(History):
    """The account of one run. Its answers are about the present, once the judges have seen an event too."""

    def __init__(self, judges: Judges) -> None:
        super().__init__(judges)
        self.timeline = Timeline()
        self.fallbacks = Fallbacks()
        self.waits = Waits()
        self.measures = Measures()
        self.asked: dict[int, None] = {}
        """The pending operations that a command started, rather than background traffic."""
        self.last_operation: int | None = None
        """The newest that a command started, pending or not. See `subject.py`."""
        self.last_write: int | None = None
        """The newest of those that wasn't a read."""
        self.takeovers: BoundedCache[int, Takeover] = BoundedCache(KEPT_MAX)
        """How each leader took over, by its first event."""
        self.confirmations: BoundedCache[int, Grounds] = BoundedCache(KEPT_MAX)
        """The grounds for the OK of each write that a command started."""
        self.unsent_during: BoundedCache[int, dict[int, UnsentWrite]] = BoundedCache(KEPT_MAX)
        """For each fault, by its event: the writes whose copies were still waiting."""
        self.missed_unsent: BoundedCache[int, UnsentWrite] = BoundedCache(KEPT_MAX)
        """For a read that a command started: the acknowledged write that it missed as unsent."""
        self.resets: BoundedCache[int, NodeId] = BoundedCache(KEPT_MAX)
        """The node whose relay log `reset replica` deleted, by the event of that truncation."""
        self._log_ends: BoundedCache[int, dict[tuple[NodeId, int], Record]] = BoundedCache(KEPT_MAX)
        """For each event that stopped a node or a leader: every log's last entry, by node and shard."""
        self._targets: dict[int, NodeId] = {}
        """The node to which each pending operation was last sent."""
        self._setbacks: dict[int, Obstacle] = {}
        """The last thing that went wrong for each pending operation."""
        self._turned_away: set[int] = set()
        """The pending operations that a node couldn't take, because they need a leader."""
        self.refusers: dict[int, NodeId] = {}
        """The leader that has refused each pending request, as read-only or during its shutdown."""
        self._locks: dict[int, int] = {}
        """The index of the entry whose lock each blocked write waits for."""
        self._failures: BoundedCache[int, Obstacle] = BoundedCache(KEPT_MAX)
        self._last: dict[Address, int] = {}
        """Each client's newest operation."""
        self._can_hang: dict[tuple[NodeId, str | None, int], bool] = {}
        """By leader, policy and shard, until the next rare event: true if a new write would be stuck."""

    @property
    def rules(self) -> Rules:
        """The rules of the run's family."""
        rules: Rules = load_part(self.family.account)(self)
        return rules

    # --- who has a write ---

    def having(self, write: Life) -> list[NodeId]:
        """Return the nodes that have a write, in their logs or beside them, whether they run or not."""
        return [node for node in self.placed[write.shard] if self._record_on(node, write) is not None]

    def lacking(self, write: Life) -> list[NodeId]:
        """Return the other nodes of its shard."""
        return [node for node in self.placed[write.shard] if self._record_on(node, write) is None]

    def holders(self, index: int, term: int, shard: int) -> list[NodeId]:
        """Return the voters that have an entry: on disk, or just in memory at level `received`."""
        if (record := self.cluster.shard(shard).records.get((index, term))) is None:
            return []
        having = [node for node in self.full_members(shard) if self._has_entry(node, record, shard)]
        if self.setting("level") == "received" or self.family.followers_fetch:
            return having
        return [node for node in having if index <= self.replica(node, shard).flushed_index]

    def had_at(self, stop: events.Event, entry: LogEntry, shard: int) -> list[NodeId] | None:
        """Return the nodes whose logs had an entry when a node died, froze, left or stepped down.

        Return None if that was too long ago."""
        logs = self.cluster.shard(shard)
        ends, record = self._log_ends.get(stop.sequence), logs.records.get((entry.index, entry.term))
        if ends is None or record is None:
            return None
        return [node for (node, each), end in ends.items() if each == shard and logs.follows(end, record)]

    def _has_entry(self, node: NodeId, record: Record, shard: int) -> bool:
        logs = self.cluster.shard(shard)
        return logs.holds(logs.replica(node), record)

    def _record_on(self, node: NodeId, write: Life) -> Record | None:
        for record in reversed(write.records):
            if self._has_entry(node, record, write.shard):
                return record
        return self.replica(node, write.shard).errant.get(write.operation)

    def writes_from(self, node: NodeId, index: int, shard: int) -> list[Life]:
        """Return the writes in a node's log from an index on."""
        records = (record for at, record in self.replica(node, shard).log.items() if at >= index)
        writes = (self.operations.get(record.entry.operation or 0) for record in records)
        return [each for each in writes if each is not None]

    def unsent_at(self, write: Life) -> NodeId | None:
        """Return the leader at which a write's copies are waiting, if they are."""
        if not self.queued or not write.records:
            return None
        record = write.records[-1]
        node = record.created_by
        if record.index not in self.queued.get((node, write.shard), ()):
            return None
        return node if self.having(write) == [node] else None  # A snapshot may have taken it along.

    def unsent(self, node: NodeId) -> list[Life]:
        """Return the writes whose copies are waiting at a node, oldest first."""
        records = (
            self.replica(node, shard).log.get(index)
            for (leader, shard), indexes in self.queued.items()
            if leader == node
            for index in indexes
        )
        writes = (self.operations.get(each.entry.operation or 0) for each in records if each)
        return [each for each in writes if each and self.unsent_at(each) == node]

    def unsent_for(self, read: events.ReadAnswered) -> UnsentWrite | None:
        """Return the newest acknowledged write that a command's read misses because its copies wait."""
        leader = self.leader(read.shard)
        if read.operation not in self.asked or leader is None:
            return None
        if leader == read.node or self.rules.trouble(leader, read.node, read.shard):
            return None  # A high watermark or a lasting obstacle is the reason.
        missed = [each for each in self.unsent(leader) if each.key == read.key and each.is_acknowledged]
        return UnsentWrite(missed[-1].noun, leader) if missed else None

    # --- what it waits for ---

    def wait(self, leader: NodeId, entry: LogEntry, shard: int) -> AwaitedFollowers | None:
        """Return what a leader needs before it says OK to an entry, or None if that's no follower."""
        rules, life = self.rules, self.operations.get(entry.operation or 0)
        own = life.replication if life else None
        condition, level = rules.condition(leader, own, shard)
        if not condition.needed:
            return None
        record = self.cluster.shard(shard).records.get((entry.index, entry.term))
        copies = record.copies if record and record.entry == entry else {}
        missing = {}
        for node in condition.nodes:
            if node in self.actors and copies and self.indexed.get(leader, 0) >= entry.index:
                continue
            trouble = rules.trouble(leader, node, shard)
            since_us = getattr(copies.get(node), f"{level}_us", None)
            if since_us is None or (trouble and not self.has_reported(node, leader, shard, since_us)):
                missing[node] = trouble
        if (more := condition.needed - len(condition.nodes) + len(missing)) <= 0:
            return None
        is_listed = leader in self.setting("semi-sync-nodes", leader).split(",")
        is_for_itself = is_listed and condition.needed > len(condition.nodes)
        counts = condition.needed, len(condition.nodes), more
        return AwaitedFollowers(leader, *counts, missing, is_for_itself, rules.timeout_us(leader, own))

    def pending(self) -> Iterator[Life]:
        """Return the operations that haven't ended, oldest first."""
        return filter(None, map(self.operations.get, self._targets))

    def awaited(self, write: Life) -> AwaitedFollowers | None:
        """Return the confirmations that keep a pending write from its OK; None if something else does."""
        obstacle = self.obstacle(write) if write.outcome == "pending" else None
        return obstacle.wait if obstacle and obstacle.reason == "waiting" else None

    def hanging(self, known: Life | None) -> int | None:
        """Return a write that its leader has saved but can't confirm: `known`, or a client's newest."""
        for write in (known, *map(self.operations.get, self._last.values())):
            if not write or not write.records or write.outcome != "pending" or write.confirmed_by:
                continue
            record, shard = write.records[-1], write.shard
            if (leader := self.leader(shard)) is None or leader != self._targets.get(write.operation):
                continue
            if (key := (leader, write.replication, shard)) not in self._can_hang:
                wait = self.wait(leader, record.entry._replace(index=0), shard)
                self._can_hang[key] = wait is not None and wait.shortfall > 0
            if self._can_hang[key] and self.is_saved(leader, write):
                wait = self.wait(leader, record.entry, shard)
                if wait is not None and wait.shortfall:
                    return write.operation
        return None

    def is_saved(self, leader: NodeId, write: Life) -> bool:
        """Return whether a leader has done its own part for a write's OK."""
        if (record := self._record_on(leader, write)) is None:
            return False
        is_flushed = record.index <= self.replica(leader, write.shard).flushed_index
        return is_flushed or self.rules.condition(leader, write.replication, write.shard)[1] == "received"

    def obstacle(self, operation: Life) -> Obstacle | None:
        """Return what keeps a pending operation from its result, or what did when it ended without one."""
        if (node := self._targets.get(operation.operation)) is None:
            return self._failures.get(operation.operation)
        setback = self._setbacks.get(operation.operation)
        if operation.replication == "nobody":
            return Obstacle("unasked", node)
        is_searching = (
            operation.operation in self._turned_away and not operation.records and not operation.answers
        )
        if is_searching and (vacancy := self.vacancy(operation.shard)):
            return Obstacle("no leader", node, vacancy=vacancy)
        refuser = self.refusers.get(operation.operation)
        if is_searching and refuser is not None and refuser == self.leader(operation.shard):
            why = "shutting down" if self.is_stopping(refuser) else "read only"
            return Obstacle("refused", refuser, why, is_by_leader=True)
        if setback and setback.reason in ("request lost", "reply lost", "unreachable"):
            return setback
        if operation.confirmed_by == node or any(each.node == node for each in operation.answers or ()):
            return Obstacle("late", node)
        own = next((each for each in reversed(operation.records) if each.created_by == node), None)
        if own is not None and (found := self._at_leader(node, operation, own)) is not None:
            return found
        if setback is None or setback.node == node or self.state(node) == "paused":
            trouble = self.trouble(operation.client, node)
            if trouble == "dead" and setback and setback.reason == "deferred":
                return Obstacle("died", node)  # It was running when the request came.
            if trouble and not (trouble == "dead" and setback and setback.reason == "refused"):
                return Obstacle("unreachable", node, trouble)
        if setback and setback.reason == "locked":
            lock = self.replica(node, operation.shard).log.get(self._locks[operation.operation])
            return setback._replace(wait=self.wait(node, lock.entry, operation.shard) if lock else None)
        if self.rules.lacks_answers(node, operation):
            return Obstacle("too few answers", node)
        if setback and setback.node == node:
            return setback
        return self._at_successor(node, operation) or setback

    def _at_leader(self, node: NodeId, write: Life, record: Record) -> Obstacle | None:
        """Return the obstacle of a write that a node has appended."""
        if (killed := self.newest(events.NodeKilled, node)) and killed.sequence > record.created_sequence:
            return Obstacle("shut down" if killed.reason == "shutdown" else "died", node)
        if self.state(node) == "paused":
            return Obstacle("froze", node)
        wait = self.wait(node, record.entry, write.shard)
        stepped = self.newest(events.LeaderStepped, node, write.shard)
        is_unsaved = self.replica(node, write.shard).flushed_index < record.index
        if is_unsaved and self.setting("blocking-flush"):
            return Obstacle("disk", node)
        if stepped and stepped.sequence > record.created_sequence:
            return Obstacle("deposed", node, stepped.reason)
        if not self.is_saved(node, write) and not (wait and wait.shortfall):
            return Obstacle("disk", node)
        return Obstacle("waiting", node, wait=wait)

    def _at_successor(self, node: NodeId, write: Life) -> Obstacle | None:
        """Return the obstacle of a retried write whose entry a new leader already has in its log."""
        if not write.records or node != self.leader(write.shard):
            return None
        record = self._record_on(node, write)
        if record and (wait := self.wait(node, record.entry, write.shard)):
            return Obstacle("waiting", node, wait=wait)
        return None

    # --- who leads ---

    def vacancy(self, shard: int = 0) -> Vacancy | None:
        """Return why a shard has no leader; None if it has one, or needs none."""
        if self.leader(shard) is not None or not self.family.has_log:
            return None
        if not self.running(shard):
            running = tuple(node for node in self.cluster.machines if self.state(node) == "up")
            return Vacancy("nobody runs", tuple(self.placed[shard]), bystanders=running)
        if promotion := self.promotion(shard):
            return Vacancy("promotion", (promotion.node,))
        return self.rules.vacancy(shard)

    def rivals(self, shard: int = 0) -> list[NodeId]:
        """Return the running nodes that act as leaders, although they've been replaced."""
        if not self.family.has_log:
            return []
        others = (node for node in self.running(shard) if node != self.leader(shard))
        return [node for node in others if self.replica(node, shard).is_leader]

    def has_slow_disk(self, node: NodeId) -> bool:
        """Return whether a node's flush outlasts a heartbeat. A quicker one only stalls under overload."""
        return bool(self.setting("flush", node) > self.setting("heartbeat", node))

    def is_healthy(self) -> bool:
        """Return whether everything runs, and every follower copies the one leader of its shard."""
        if self.cuts or "dead" in self.actors.values():
            return False
        for shard in range(self.cluster.shard_count):
            leader, rules = self.leader(shard), self.rules
            others = (node for node in self.placed[shard] if node != leader)
            if (
                leader is None
                or self.state(leader) != "up"
                or any(rules.trouble(leader, each, shard) for each in others)
            ):
                return False
        return True

    # --- the fold ---

    def _note(self, event: Any) -> None:
        self._can_hang.clear()
        if type(event) in KEPT:
            self.timeline.add(event)
        if type(event) is events.SettingChanged and event.cause is not None:
            self.timeline.earlier_values[event.setting] = self.setting(event.setting, event.node or "")
        if type(event) in (events.SettingChanged, events.LeaderStarted):
            self.refusers.clear()
        if type(event) in _STOPS and getattr(event, "was", "leader") == "leader":
            self._note_log_ends(event)
        if self.queued and type(event) in _STRANDS:
            waiting = ((write, node) for node, _ in self.queued for write in self.unsent(node))
            unsent = {write.operation: UnsentWrite(write.noun, node) for write, node in waiting}
            self.unsent_during.put(event.sequence, unsent)
        if type(event) is events.LeaderStarted:
            takeover = self.rules.takeover(event, self.leadership.newest.get(event.shard, (None,))[0])
            self.takeovers.put(event.sequence, takeover._replace(was_vacant=self.leader(event.shard) is None))
        elif type(event) is events.LogTruncated and self.caused_by_command(event, commands.ResetReplica):
            self.resets.put(event.sequence, event.node)
        elif type(event) is events.WaitCancelled:
            self.confirmations.put(event.operation, Grounds(event.node, (), reason="cancelled"))
        elif type(event) is events.ErrantWritten and event.entry.operation is not None:
            self.confirmations.put(event.entry.operation, Grounds(event.node, (), reason="errant"))
        super()._note(event)

    def _note_log_ends(self, event: events.Event) -> None:
        ends = {}
        for shard, nodes in self.placed.items():
            for node in nodes:
                replica = self.replica(node, shard)
                if (end := self.cluster.shard(shard).entry_at(replica, replica.last_index)) is not None:
                    ends[node, shard] = end
        self._log_ends.put(event.sequence, ends)

    def _note_operation(self, event: Any) -> None:
        kind = type(event)
        if self.asked and kind in KEPT_IF_ASKED and event.operation in self.asked:
            self.timeline.add(event)
        if kind is events.OperationStarted:
            self._targets[event.operation], self._last[event.client] = event.target, event.operation
            if event.cause == self.command_sequence and isinstance(self.command, commands.OPERATIONS):
                self.asked[event.operation] = None
                self.last_operation = event.operation
                if event.operation_kind != "read":
                    self.last_write = event.operation
                self.timeline.add(event)
        elif kind is events.OperationEnded:
            self._on_ended(event)
        elif kind is events.WriteAcknowledged:
            if event.operation in self.asked and event.operation not in self.confirmations:
                self.confirmations.put(event.operation, self.confirmation(event))
        elif kind is events.MessageDropped:
            self._on_dropped(event)
        elif event.operation not in self._targets:
            return
        elif kind is events.OperationRetried:
            self._targets[event.operation] = event.target
            if (setback := self._setbacks.get(event.operation)) and setback.reason != "refused":
                del self._setbacks[event.operation]
        elif kind is events.RequestRefused:
            self._on_refused(event)
        elif kind is events.WriteBlocked and event.locked_by is not None:
            self._setbacks[event.operation] = Obstacle("locked", event.node)
            self._locks[event.operation] = event.locked_by
        else:
            self._setbacks[event.operation] = Obstacle(
                "deferred", event.node, getattr(event, "reason", "apply")
            )

    def _note_read(self, event: events.ReadAnswered) -> None:
        if missed := self.unsent_for(event):
            self.missed_unsent.put(event.operation, missed)

    def confirmation(self, event: events.WriteAcknowledged) -> Grounds:
        """Return the grounds for an OK that a node is giving."""
        rules, node, life = self.rules, event.node, self.operations.get(event.operation)
        own = life.replication if life else None
        others = tuple(each for each in event.held_by if each != node)
        if not self.family.has_log:
            return Grounds(node, tuple(sorted(others)))
        condition, timeout_us = rules.condition(node, own, event.shard)[0], rules.timeout_us(node, own)
        followers = tuple(each for each in others if each in condition.nodes and condition.needed)
        if timeout_us and len(followers) < max(1, condition.needed):
            adjusted = self.newest(events.SemiSyncAdjusted, node, event.shard)
            if condition.needed or adjusted:
                followers = tuple(each for each in others if each in condition.nodes)  # Some, but too few.
                return Grounds(node, followers, (adjusted and adjusted.waited_us) or timeout_us, "timeout")
        if not followers and rules.is_alone(node, own):
            return Grounds(node, (), reason="alone")
        return Grounds(node, followers)

    def _on_refused(self, event: events.RequestRefused) -> None:
        self._setbacks[event.operation] = Obstacle("refused", event.node, event.reason)
        life = self.operations.get(event.operation)
        if event.reason in _NOT_LEADER or (event.reason == "down" and life and life.is_on_leader_path):
            self._turned_away.add(event.operation)
        is_closing = event.reason == "down" and self.is_stopping(event.node)
        if (event.reason == "read only" or is_closing) and event.node == self.leader(event.shard):
            self.refusers[event.operation] = event.node
            self._turned_away.add(event.operation)

    def _on_dropped(self, event: events.MessageDropped) -> None:
        sent = self.messages.pop(event.message_id, None)
        if sent is None or not isinstance(message := sent.message, ClientRequest | ClientReply):
            return
        if self._targets.get(message.operation) == event.source:
            self._setbacks[message.operation] = Obstacle("reply lost", event.source)
        elif self._targets.get(message.operation) == event.target:
            trouble = _DROPS.get(event.reason, "")
            lost = Obstacle("unreachable" if trouble else "request lost", event.target, trouble)
            self._setbacks[message.operation] = lost

    def _on_ended(self, event: events.OperationEnded) -> None:
        number = event.operation
        if event.outcome != "ok" and number in self._targets and (life := self.operations.get(number)):
            reply = self.caused_by_delivery(event)
            if self.caused_by_command(event, commands.CancelOperation):
                found = self.obstacle(life)
                is_cause = found is not None and (found.is_stuck or found.reason == "refused")
                self._failures.put(
                    number, found if found and is_cause else Obstacle("given up", self._targets[number])
                )
            elif reply and getattr(reply.message, "outcome", "") == "failed":
                self._failures.put(number, Obstacle("refused", reply.source, "failed"))
            elif reply and event.outcome == "unknown" and life.records and self.is_stopping(reply.source):
                self._failures.put(number, Obstacle("shut down", reply.source))
            elif (obstacle := self.obstacle(life)) is not None:
                self._failures.put(number, obstacle)
        self._targets.pop(number, None)
        if number in self._turned_away:
            self._turned_away.remove(number)
            self.refusers.pop(number, None)
        if self.asked:
            self.asked.pop(number, None)
        if self._setbacks and self._setbacks.pop(number, None) is not None:
            self._locks.pop(number, None)


_NOT_LEADER = ("not leader", "read only", "follower")
"""The reasons for a refusal that a leader wouldn't have."""
