"""Follows the leaders that say OK on fewer copies than they were set up to wait for."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from server.observers.analysis.answers import Concession
from server.observers.guarantees import Life
from server.simulator.cluster import events
from server.simulator.cluster.messages import NodeId

if TYPE_CHECKING:
    from server.observers.analysis.account import Account


@dataclass(slots=True)
class Fallback:
    """A stretch of time in which one leader makes the same concession."""

    leader: NodeId
    concession: Concession
    since_us: int
    ok_count: int = 0
    uncopied_count: int = 0
    """How many of those OKs it gave while no other node had the write."""


def copies_at_ok(write: Life) -> list[NodeId]:
    """Return the other nodes that had received a write when its leader said OK, confirmed or not."""
    at_us = write.confirmed_us or write.returned_us or write.called_us
    leader = write.confirmed_by or write.answered_by
    copies = (each for record in write.records for each in record.copies.items())
    return sorted({node for node, copy in copies if node != leader and copy.received_us <= at_us})


class Fallbacks(dict[int, Fallback]):
    """The present fallback of each shard that has one. It sees events after the account and the judges."""

    def review(self, at_us: int, account: Account) -> None:
        """Take in one of `CHANGES_WAITS`."""
        for shard in account.leadership.newest:
            leader = account.leader(shard) if shard < account.cluster.shard_count else None
            known = self.get(shard)
            if not (known and known.leader == leader and account.family.writes_choose_wait):
                self._set(shard, leader, account.rules.concession(leader, shard) if leader else None, at_us)

    def count(self, ok: events.WriteAcknowledged, account: Account) -> None:
        """Take in an OK. Redis has no state to fall back to: only an OK shows that its `WAIT` timed out."""
        if (write := account.operations.get(ok.operation)) is None or ok.node != account.leader(ok.shard):
            return
        if account.family.writes_choose_wait:
            self._set(ok.shard, ok.node, _unmet_wait(ok, write, account), ok.at_us)
        if (fallback := self.get(ok.shard)) is not None:
            fallback.ok_count += 1
            fallback.uncopied_count += len(ok.held_by) == 1 and not copies_at_ok(write)

    def _set(self, shard: int, leader: Any, concession: Concession | None, at_us: int) -> None:
        known = self.get(shard)
        if concession is None:
            self.pop(shard, None)
        elif known is None or (known.leader, known.concession) != (leader, concession):
            self[shard] = Fallback(leader, concession, at_us)


def _unmet_wait(ok: events.WriteAcknowledged, write: Life, account: Account) -> Concession | None:
    if write.replication is None and account.setting("replication", ok.node) == "async":
        return None
    rules, followers = account.rules, ok.held_by[1:]
    condition, _ = rules.condition(ok.node, write.replication, ok.shard)
    if not (timeout_us := rules.timeout_us(ok.node, write.replication)) or len(followers) >= condition.needed:
        return None
    absent = tuple(node for node in condition.nodes if node not in followers)
    return Concession("timeout", len(followers), absent, timeout_us)
