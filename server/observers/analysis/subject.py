"""The read or write that a person last made. The captions, the summary, the card and *Why?* are about it."""

from __future__ import annotations

from typing import NamedTuple

from server.observers.analysis.account import Account
from server.observers.guarantees import Life
from server.simulator.cluster import events
from server.simulator.cluster.messages import NodeId


class Orphan(NamedTuple):
    """A write whose leader has gone."""

    write: Life
    old: NodeId
    """The leader that logged it."""
    successor: events.LeaderStarted | None
    """The start of the next leader, which may be the same node again; None while nobody leads."""


def own_write(account: Account) -> Life | None:
    """Return the last write that a command started, unless it's the data that the run began with."""
    write = account.operations.get(account.last_write or 0)
    return write if write and write.called_us > 0 else None


def orphan(account: Account) -> Orphan | None:
    """Return that write if the present failover decides its fate. After the next one, it's old news."""
    write = own_write(account)
    if write is None or not write.records or write.operation in account.judges.lost:
        return None
    if write.outcome == "failed" or write.replication == "nobody" or write.shard not in account.placed:
        return None
    record = write.records[-1]
    starts = account.timeline.all(events.LeaderStarted, record.created_sequence, shard=write.shard)
    # A replaced leader that restarts in its old role succeeds nobody.
    starts = [each for each in starts if each.how != "resumed" or each.node == record.created_by]
    if starts and starts[-1].node != account.leader(write.shard):
        return None
    if not record.index or len(starts) != (0 if account.leader(write.shard) is None else 1):
        return None
    return Orphan(write, record.created_by, starts[0] if starts else None)


def is_held_up(account: Account) -> bool:
    """Return whether the last operation is waiting for followers that can't answer."""
    operation = account.operations.get(account.last_operation or 0)
    wait = account.awaited(operation) if operation else None
    return wait is not None and wait.shortfall > 0
