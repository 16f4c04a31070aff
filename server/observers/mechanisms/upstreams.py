"""Whom a node copied just before an event, or why it had stopped."""

from __future__ import annotations

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms.context import Context
from server.simulator.cluster import events
from server.simulator.cluster.messages import NodeId


def acts_as_leader(run: Context, node: NodeId, sequence: int = NOW) -> bool:
    """Return whether a node took itself for a leader just before an event."""
    if sequence == NOW:
        return run.account.replica(node, run.shard).is_leader
    started = run.timeline.last(events.LeaderStarted, before=sequence, node=node, shard=run.shard)
    if started is None:
        return False
    stepped = run.timeline.first(events.LeaderStepped, started.sequence, sequence, node=node, shard=run.shard)
    return not stepped and not run.timeline.first(events.NodeKilled, started.sequence, sequence, node=node)


def has_replaced(run: Context, node: NodeId, other: NodeId, sequence: int) -> bool:
    """Return whether a node had taken over later than another."""
    starts = run.timeline.all(events.LeaderStarted, before=sequence, shard=run.shard)
    order = [each.node for each in starts if each.node in (node, other) and each.how != "resumed"]
    return order[-1:] == [node]


def stoppage(run: Context, node: NodeId, sequence: int = NOW) -> events.Event | None:
    """Return the event at which a follower stopped copying, unless it has started again."""
    kinds = events.StandbyDiverged, events.ReplicationStopped, events.ReplicationStarted
    repairs = events.LeaderRecognised, events.LogTruncated, events.SnapshotInstalled
    last = run.timeline.last_of((*kinds, *repairs), sequence, node=node)
    return last if isinstance(last, events.StandbyDiverged | events.ReplicationStopped) else None


def upstream(run: Context, node: NodeId, sequence: int = NOW) -> NodeId | None:
    """Return the node that a follower was pointed at; None if there was none, or the leader connects."""
    if not run.account.rules.has_upstreams:
        return None
    kinds = events.LeaderRecognised, events.LeaderStarted
    known = run.account.newest_of(kinds, node)
    if known is not None and known.sequence >= sequence:
        known = run.timeline.last_of(kinds, sequence, node=node)
    return getattr(known, "leader", None)


def old_upstream(run: Context, node: NodeId, leader: NodeId, sequence: int = NOW) -> NodeId | None:
    """Return the node that a follower was still pointed at, unless that has the leader's writes."""
    source = upstream(run, node, sequence)
    if source is None or source in (leader, node):
        return None
    is_relay = not run.condition(source, sequence) and not acts_as_leader(run, source, sequence)
    return None if is_relay else source
