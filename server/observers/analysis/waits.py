"""Follows writes from their call to their OK, so that `wait_parts.py` can say where the time went.

It follows every write that a command started, but only a sample of the background traffic. It sees events
after the account and the judges.
"""

from __future__ import annotations

from collections import Counter, deque
from itertools import islice
from typing import TYPE_CHECKING, Any, NamedTuple

from server.observers.analysis.answers import Grounds, Trouble
from server.observers.analysis.wait_parts import Cause, Hop, Scale, Trail, Wait, largest, split
from server.observers.guarantees import Life
from server.simulator.cluster import events
from server.simulator.cluster.commands import OPERATIONS
from server.simulator.cluster.messages import ClientReply, ClientRequest, NodeId
from server.simulator.cluster.settings import SECOND, Settings
from server.work import BoundedCache

if TYPE_CHECKING:
    from server.observers.analysis.account import Account

SAMPLE_US = SECOND
"""The least time between two samples of the traffic, and between two updates of the `trend`."""
SAMPLES_PER_SHARD = 5
SAMPLES_KEPT = 15
FOLLOWED_MAX = 12
WAITS_KEPT = 60
OWN_WAITS_KEPT = 2
PATIENCE_US = 60 * SECOND
"""After this long, a write that's still pending makes room for another."""
NEVER_US = 2**62
WHILE_FOLLOWING = frozenset({
    events.MessageDelivered, events.MessageDropped, events.EntryAppended, events.EntryReceived,
    events.CopiesQueued, events.WriteBlocked, events.WriteAcknowledged, events.OperationEnded,
})  # fmt: skip
"""The events that it needs from `due_us` on."""


class Trend(NamedTuple):
    """The reason why the background writes are slow or hang at present."""

    example: Wait
    causes: tuple[Cause, ...]
    mean_us: int
    """The mean wait of the slow samples at the example's leader. The `causes` are theirs too."""
    is_general: bool
    """False if some samples weren't slow, or went to another leader."""


class Waits:
    """The waits of one run's writes."""

    def __init__(self) -> None:
        self.scale = Scale.of(Settings())
        self.due_us = 0
        """When it next needs one of `WHILE_FOLLOWING`; 0 while it needs them all."""
        self.trend: Trend | None = None
        self.samples: deque[Life] = deque(maxlen=SAMPLES_KEPT)
        """The newest samples that have ended, of those that began since a command last changed anything."""
        self.absences: dict[NodeId, tuple[int, int, Trouble]] = {}
        """From when until when each node last couldn't confirm writes, and why."""
        self.grounds: BoundedCache[int, Grounds] = BoundedCache(WAITS_KEPT)
        """The grounds for the OK of each write that was followed."""
        self.own: BoundedCache[int, Wait] = BoundedCache(OWN_WAITS_KEPT)
        """The waits of the newest writes that a command started, slow or not."""
        self._slow: BoundedCache[int, Wait] = BoundedCache(WAITS_KEPT)
        self._trails: dict[int, Trail] = {}
        self._sampled: set[int] = set()
        self._sample_us = self._update_us = self._ok_us = 0

    def of(self, write: Life, account: Account, now_us: int) -> Wait | None:
        """Return a write's wait if it was followed, and was slow or already is."""
        if (trail := self._trails.get(write.operation)) is None:
            return self._slow.get(write.operation)
        links_us = account.setting("client-latency")
        if trail.first.needed:
            links_us += account.setting("latency")
        if now_us - write.called_us < self.scale.slow_us + 2 * min(links_us, self.scale.links_us):
            return None  # Splitting every sample would slow the run down.
        wait = split(trail, account, now_us)
        return wait if wait and wait.causes else None

    def was_away(self, node: NodeId, from_us: int, until_us: int) -> bool:
        """Return whether a node was away for much of a stretch. It may take a while to get back in touch."""
        left_us, back_us, _ = self.absences.get(node, (0, 0, ""))
        return 4 * (min(until_us, back_us) - max(from_us, left_us)) > min(until_us - from_us, 2 * SECOND)

    def start(self, event: events.OperationStarted, account: Account) -> bool:
        """Follow a new operation if it's a command's write, or due as a sample. Return whether it is."""
        number, at_us = event.operation, event.at_us
        is_asked = number in account.asked
        if (at_us < self._sample_us and not is_asked) or event.operation_kind == "read":
            return False
        if event.replication == "nobody" or not account.family.has_log:
            return False
        if len(self._trails) >= FOLLOWED_MAX:
            if not is_asked and at_us - next(iter(self._trails.values())).write.called_us < PATIENCE_US:
                return False
            self._drop(next(iter(self._trails)))
        if not is_asked:
            self._sampled.add(number)
            self._sample_us = at_us + SAMPLE_US
        self._trails[number], self.due_us = Trail(account.operations[number]), 0
        return is_asked

    def review(self, event: events.Event, account: Account) -> None:
        """Take in a command, or one of `CHANGES_WAITS`."""
        at_us, rules = event.at_us, account.rules
        if isinstance(event, events.CommandAccepted) and not isinstance(event.command, OPERATIONS):
            self.samples.clear()
            self._sampled.clear()
            self._sample_us = 0
        troubles: dict[NodeId, Trouble | None] = {}
        for shard, (leader, _) in account.leadership.newest.items():
            for node in account.placed[shard]:
                found = account.trouble(node, node) if node == leader else rules.trouble(leader, node, shard)
                troubles[node] = troubles.get(node) or found
        for node, trouble in troubles.items():
            left_us, back_us, last = self.absences.get(node, (0, 0, "dead"))
            if trouble or back_us == NEVER_US:
                left_us = left_us if back_us == NEVER_US else at_us
                self.absences[node] = left_us, NEVER_US if trouble else at_us, trouble or last
        for number, trail in list(self._trails.items()):
            write = trail.write
            if trail.record is None or write.confirmed_us:
                continue
            if trail.leader not in (account.leader(write.shard), *account.rivals(write.shard)):
                self._drop(number)  # The failover explains this wait.
            elif (now := rules.condition(trail.leader, write.replication, write.shard)[0]) != trail.condition:
                trail.condition, trail.released_us = now, at_us
        self._update(at_us, account)

    def observe(self, event: Any, account: Account) -> bool:
        """Take in one of `WHILE_FOLLOWING`. Return whether there may be something new to say."""
        kind, trails = type(event), self._trails
        if kind is events.MessageDelivered:
            self._on_delivered(event.at_us, account.delivered)
        elif kind is events.CopiesQueued:
            for trail in trails.values():
                if trail.record and (trail.record.index, trail.write.shard) == (event.index, event.shard):
                    trail.leaves_us = event.leaves_at_us
        elif kind is not events.MessageDropped:
            is_of_entry = kind is events.EntryReceived or kind is events.EntryAppended
            if kind is events.WriteAcknowledged:
                self._ok_us = event.at_us
            if found := trails.get(event.entry.operation if is_of_entry else event.operation):
                return self._on_step(event, found, account)
            if kind is events.WriteAcknowledged and account.fallbacks and len(event.held_by) == 1:
                return True  # One more OK without a copy.
        if event.at_us < self._update_us:
            return False
        before = self.trend
        self._update(event.at_us, account)
        return self.trend != before or bool(account.asked)

    def _on_delivered(self, at_us: int, sent: Any) -> None:
        for trail in self._trails.values() if sent else ():
            if trail.record is None:
                kind = type(sent.message)
                if kind is ClientRequest and sent.message.operation == trail.write.operation:
                    trail.leader, trail.request = sent.target, Hop(sent.at_us, sent.arrives_at_us, at_us)
                elif kind is ClientReply and sent.message.operation == trail.write.operation:
                    trail.leader, trail.request = "", None  # It was turned away, so it's in nobody's queue.
            elif sent.target == trail.leader and sent.source not in trail.reports:
                ready_us = trail.ready_us(sent.source)
                if ready_us is not None and ready_us <= sent.at_us and sent.shard == trail.write.shard:
                    trail.reports[sent.source] = Hop(sent.at_us, sent.arrives_at_us, at_us)

    def _on_step(self, event: Any, trail: Trail, account: Account) -> bool:
        kind, write = type(event), trail.write
        if kind is events.EntryAppended and write.records:
            self._log(trail, account)
        elif kind is events.EntryReceived and (sent := account.caused_by_delivery(event)):
            trail.copies[event.node] = Hop(sent.at_us, sent.arrives_at_us, event.at_us)
        elif kind is events.WriteBlocked:
            trail.is_locked = True
            # Only the wait of the write that has the lock can explain this one's.
            record = account.replica(event.node, event.shard).log.get(event.locked_by or 0)
            self._adopt(account.operations.get((record and record.entry.operation) or 0), account)
        elif kind is events.WriteAcknowledged:
            self.grounds.put(write.operation, account.confirmation(event))
            if len(event.held_by) <= trail.condition.needed:
                trail.released_us = event.at_us
        elif kind is events.OperationEnded:
            if write.outcome != "failed" and (wait := self.of(write, account, event.at_us)):
                self._slow.put(write.operation, wait)
            if write.operation in self._sampled:
                self.samples.append(write)
            elif write.operation == account.last_write and (wait := split(trail, account, event.at_us)):
                self.own.put(write.operation, wait)
            self._drop(write.operation)
            self._update(event.at_us, account)
            return True
        return False

    def _log(self, trail: Trail, account: Account) -> None:
        write = trail.write
        record = trail.record = write.records[-1]
        trail.leader, trail.copies, trail.reports = record.created_by, {}, {}
        trail.first, level = account.rules.condition(trail.leader, write.replication, write.shard)
        trail.condition, trail.level = trail.first, account.rules.counted_level(level)

    def _adopt(self, write: Life | None, account: Account) -> None:
        """Follow a pending write that's already in its leader's log."""
        if write is None or write.outcome != "pending" or write.operation in self._trails:
            return
        record = write.records[-1]
        if record.created_by != account.leader(write.shard) or len(self._trails) >= 2 * FOLLOWED_MAX:
            return
        self._log(trail := self._trails.setdefault(write.operation, Trail(write)), account)
        trail.request = Hop(record.created_us, record.created_us, record.created_us)
        for node in record.copies:
            ready_us = trail.ready_us(node)
            if (
                ready_us is not None
                and account.reported_us.get((node, trail.leader, write.shard), -1) >= ready_us
            ):
                trail.reports[node] = Hop(ready_us, ready_us, ready_us)

    def _drop(self, number: int) -> None:
        del self._trails[number]
        self._sampled.discard(number)

    def _update(self, now_us: int, account: Account) -> None:
        if not self._trails:
            # Clients stop sending once enough writes hang, which can happen between two samples.
            for write in islice(account.pending(), FOLLOWED_MAX):
                if write.records and write.called_us < now_us - SAMPLE_US and not self._trails:
                    self._adopt(write, account)
        self._update_us = now_us + SAMPLE_US
        is_alone = any(not each.concession.needed for each in account.fallbacks.values())
        self.due_us = 0 if self._trails or is_alone else self._update_us
        slow, hanging = self._slowness(account), self._hanging(now_us, account)
        # If every write takes 8 s, one that has waited for 3 s doesn't hang.
        self.trend = hanging if hanging and not (slow and hanging.mean_us < 2 * slow.mean_us) else slow

    def _hanging(self, now_us: int, account: Account) -> Trend | None:
        before_us = now_us - self.scale.overdue_us
        if self._ok_us > before_us and account.cluster.shard_count == 1:
            return None
        pending = (each for number, each in self._trails.items() if number not in account.asked)
        overdue = (each for each in pending if each.write.called_us < before_us)
        oldest = min(overdue, key=lambda each: (each.record is None, each.write.called_us), default=None)
        wait = oldest and self.of(oldest.write, account, now_us)
        return Trend(wait, wait.causes, wait.total_us, self._ok_us <= before_us) if wait else None

    def _slowness(self, account: Account) -> Trend | None:
        samples = list(self.samples)[-SAMPLES_PER_SHARD * account.cluster.shard_count :]
        slow = [self._slow[each.operation] for each in samples if each.operation in self._slow]
        if not slow or (len(slow) == 1 and slow[0].total_us < self.scale.overdue_us):
            return None  # One slow sample may be an outlier.
        alike = _slowest_leaders_waits(slow)
        causes = largest(Counter(cause for each in alike for cause in each.causes))
        return Trend(alike[-1], causes, _mean_us(alike), len(alike) == len(samples))


def _slowest_leaders_waits(waits: list[Wait]) -> list[Wait]:
    """Return the waits at the leader where they're longest. Each leader has its own links and its own disk.

    If several leaders are about as slow, choose the first by name, so that the sentence doesn't flicker."""
    groups = [[each for each in waits if each.leader == name] for name in sorted({it.leader for it in waits})]
    longest_us = max(map(_mean_us, groups))
    return next(each for each in groups if 2 * _mean_us(each) > longest_us)


def _mean_us(waits: list[Wait]) -> int:
    return sum(each.total_us for each in waits) // len(waits)
