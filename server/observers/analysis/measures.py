"""Measures what a person's experiment has changed: a stop of the writes, a catch-up, a second write's wait.

`News` feeds it, so a run without a summary measures nothing. `mechanisms/situations/` has the words.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

from server.observers.guarantees import Life
from server.simulator.cluster import events
from server.simulator.cluster.messages import NodeId

if TYPE_CHECKING:
    from server.observers.analysis.account import Account


class WriteStop(NamedTuple):
    """The time without an OK for steady traffic, up to the first OK from a new leader."""

    from_us: int
    started: events.LeaderStarted
    write: Life
    """The first to get an OK again."""
    earlier_us: int = 0
    """The length of the stop before it, if there was one."""

    @property
    def length_us(self) -> int:
        """How long it lasted."""
        return (self.write.returned_us or 0) - self.from_us


@dataclass(slots=True)
class CatchUp:
    """A follower that can copy its leader again, and the writes that it has missed."""

    leader: NodeId
    back: events.Event
    from_index: int
    """The last entry that both logs had."""
    target_index: int
    """The end of the leader's log at that moment. Under traffic, a follower never reaches the present end."""
    write_count: int
    done_us: int | None = None


class Conditions(NamedTuple):
    """Everything that can affect a write's wait, in the groups that a comparison can name."""

    settings: dict[str, Any]
    followers: dict[NodeId, tuple[object, ...]]
    """Each one's trouble, own settings and links to the leader; empty for a follower with none."""
    rest: tuple[object, ...]


class TimedWrite(NamedTuple):
    """A person's write that got its OK under conditions which didn't change meanwhile."""

    write: Life
    conditions: Conditions


class Measures:
    """The measures of one run. It sees events after the account and the judges."""

    def __init__(self) -> None:
        self.stop: WriteStop | None = None
        self.catch_ups: dict[tuple[NodeId, int], CatchUp] = {}
        """The last one of each follower, by node and shard, until it's away again or the leader changes."""
        self.timed: list[TimedWrite] = []
        """The person's last two writes."""
        self.behind_other: set[tuple[NodeId, int]] = set()
        """The followers that lacked writes while they still copied another node, which may pass them on."""
        self._away: set[tuple[NodeId, int]] = set()
        self._started: events.LeaderStarted | None = None
        """The last takeover under steady writes, until that leader's first OK."""
        self._called: Conditions | None = None
        self._pending: set[int] = set()
        self._unanswered_us: int | None = None

    # --- writes ---

    def start(self, event: events.OperationStarted, account: Account) -> None:
        """Take in a new operation."""
        if event.operation_kind == "read" or event.replication == "nobody":
            return
        if self._unanswered_us is None:
            self._unanswered_us = event.at_us
        self._pending.add(event.operation)
        if event.operation == account.last_write:
            is_plain = getattr(account.command, "replication", None) is None
            self._called = conditions_of(account, account.operations[event.operation]) if is_plain else None

    def end(self, event: events.OperationEnded, account: Account) -> bool:
        """Take in the end of an operation, and return whether that has ended a `stop`."""
        if event.operation not in self._pending:
            return False
        self._pending.remove(event.operation)
        if event.outcome != "ok" or (write := account.operations.get(event.operation)) is None:
            self.review_traffic(account)
            return False
        if write.operation == account.last_write:
            called = self._called
            is_steady = called is not None and called == conditions_of(account, write)
            self.timed = [*self.timed[-1:], TimedWrite(write, called)] if called and is_steady else []
        # The stop is counted as in `view/costs.py`, so that the sentence and the chart have one figure.
        from_us, self._unanswered_us = self._unanswered_us, event.at_us if self._pending else None
        if (started := self._started) is None or started.node != write.confirmed_by:
            return False
        self._started = None
        if from_us is None or account.is_sharded or not account.has_write_traffic:
            return False
        self.stop = WriteStop(from_us, started, write, self.stop.length_us if self.stop else 0)
        return True

    def review_traffic(self, account: Account) -> None:
        """End the count of a stop if nobody wants to write any more."""
        if not self._pending and not account.has_write_traffic:
            self._unanswered_us = None

    # --- followers ---

    @property
    def is_catching_up(self) -> bool:
        """True while it needs the events in which followers apply entries."""
        return any(each.done_us is None for each in self.catch_ups.values())

    def review(self, event: events.Event, account: Account) -> None:
        """Take in one of `CHANGES_WAITS`."""
        if isinstance(event, events.LeaderStarted):
            self._started = event if account.has_write_traffic or self._pending else None
        rules = account.rules
        for shard, (leader, _) in account.leadership.newest.items():
            for node in account.placed[shard]:
                key = node, shard
                is_away = bool(trouble := rules.trouble(leader, node, shard) if node != leader else None)
                if trouble == "not replicating" and _catch_up(account, event, node, leader, shard):
                    self.behind_other.add(key)
                elif is_away:
                    self.behind_other.discard(key)
                if key in self.catch_ups and (is_away or self.catch_ups[key].leader != account.leader(shard)):
                    del self.catch_ups[key]
                if is_away:
                    self._away.add(key)
                elif key in self._away:
                    self._away.remove(key)
                    if found := _catch_up(account, event, node, leader, shard):
                        self.catch_ups[key] = found
        self.progress(event, account)

    def progress(self, event: Any, account: Account) -> bool:
        """Take in an event that may have moved a follower on, and return whether that has caught up."""
        node, shard = getattr(event, "node", ""), getattr(event, "shard", 0)
        if (found := self.catch_ups.get((node, shard))) is None or found.done_us is not None:
            return False
        logs, replica = account.cluster.shard(shard), account.replica(node, shard)
        # A follower that fetches only applies up to the high watermark, which can wait for another one.
        index = replica.last_index if account.family.followers_fetch else replica.applied_index
        target = logs.entry_at(logs.replica(found.leader), found.target_index)
        if index < found.target_index or target is None or not logs.holds(replica, target):
            return False
        found.done_us = event.at_us
        return True


def _catch_up(
    account: Account, back: events.Event, node: NodeId, leader: NodeId, shard: int
) -> CatchUp | None:
    source, index = account.replica(leader, shard), account.shared_index(node, leader, shard)
    count = source.writes_up_to(source.last_index) - source.writes_up_to(index)
    return CatchUp(leader, back, index, source.last_index, count) if count > 0 else None


def conditions_of(account: Account, write: Life) -> Conditions:
    """Return the present conditions for a write."""
    leader, own = account.leader(write.shard) or "", account.cluster.own_settings
    last = {(each.source, each.target): each for each in account.timeline.all(events.LinkChanged)}
    links = {ends: (each.latency_us, each.loss_percent) for ends, each in last.items()}
    links = {ends: link for ends, link in links.items() if any(link)}
    followers: dict[NodeId, tuple[object, ...]] = {}
    for node in (each for each in account.full_members(write.shard) if each != leader):
        differences = {name: it for name, it in own.get(node, {}).items() if it != account.setting(name)}
        ways = links.pop((leader, node), None), links.pop((node, leader), None)
        found = account.rules.trouble(leader, node, write.shard), differences, *ways
        followers[node] = found if any(found) else ()
    places = account.newest(events.RegionEntered), account.newest(events.RegionDistanced)
    request = write.client, write.kind, write.shard, account.trouble(write.client, leader)
    differences = {name: it for name, it in own.get(leader, {}).items() if it != account.setting(name)}
    loads = {key: us for key, us in account.loads.items() if us}
    return Conditions(dict(account.settings), followers, (leader, differences, links, loads, places, request))
