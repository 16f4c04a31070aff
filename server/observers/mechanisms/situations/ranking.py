"""Ranks the present situations, so that the summary, the card and *Why?* are about the same one."""

from __future__ import annotations

from collections.abc import Iterable
from operator import itemgetter

from server.observers.analysis.timeline import NOW
from server.observers.guarantees import Life
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations import (
    blocked_applier,
    catch_up,
    comparison,
    detour,
    failover_wait,
    forked_log,
    full_disk,
    left_behind,
    other_state,
    recycled_log,
    stopped_applier,
    waiting_promotion,
)
from server.observers.mechanisms.situations.situation import Situation, Subject
from server.observers.mechanisms.upstreams import acts_as_leader, stoppage
from server.observers.mechanisms.waits import wait_of
from server.simulator.cluster import events
from server.simulator.cluster.messages import NodeId

OF_FOLLOWERS = (
    stopped_applier.find, forked_log.find, recycled_log.find, left_behind.find, blocked_applier.find,
    other_state.find,
)  # fmt: skip
"""The gravest comes first. A follower in several situations is told by the one to repair first."""
_OF_REPLICATION = (
    events.ReplicationStopped, events.StandbyDiverged, events.ApplierBlocked, events.RelayLogAwaited,
    events.PromotionDeferred, events.ReplicationStarted, events.LeaderRecognised, events.LogTruncated,
)  # fmt: skip
OF_WRITES = (failover_wait.of_write, detour.of_write, comparison.of_write)


def of_followers(
    run: Context, nodes: Iterable[NodeId], leader: NodeId, write: Life | None = None, sequence: int = NOW
) -> list[Situation]:
    """Return the situations of some running followers. Nodes with the same reason share one."""
    at, groups = Subject((), leader, write, sequence), dict[tuple[int, str], list[NodeId]]()
    if not run.account.family.has_log:
        return []
    for node in nodes:
        if node == leader or run.state_at(node, sequence) != "up" or acts_as_leader(run, node, sequence):
            continue
        for rank, find in enumerate(OF_FOLLOWERS):
            if found := find(run, at._replace(nodes=(node,))):
                groups.setdefault((rank, found.reason), []).append(node)
                break
    ranked = (
        OF_FOLLOWERS[rank](run, at._replace(nodes=(*nodes,))) for (rank, _), nodes in sorted(groups.items())
    )
    return [each for each in ranked if each]


def of_gap(
    run: Context, nodes: Iterable[NodeId], leader: NodeId, write: Life, sequence: int
) -> list[Situation]:
    """Return the situations that kept a write from some followers, or from their readers."""
    copies = write.records[-1].copies if write.records else {}

    def is_reason(found: Situation) -> bool:
        node, mechanism = found.subject.node, found.long.mechanism
        if mechanism is stopped_applier.KIND.mechanism or mechanism is blocked_applier.KIND.mechanism:
            return node in copies  # An applier's trouble doesn't stop copies from arriving.
        is_cut_off = run.is_apart(leader, node, sequence) and not stoppage(run, node, sequence)
        return node not in copies and not is_cut_off and mechanism is not other_state.KIND.mechanism

    return [*filter(is_reason, of_followers(run, nodes, leader, write, sequence))]


def around_write(run: Context, write: Life) -> list[Situation]:
    """Return the situations of the followers that a person should hear of after a write."""
    if (leader := run.account.leader(run.shard)) is None or leader not in run.account.having(write):
        return []
    copies = write.records[-1].copies if write.records else {}
    shown = {node for node, copy in copies.items() if copy.applied_us is not None} - run.account.fenced
    return lasting(
        run, of_followers(run, (node for node in run.others(leader) if node not in shown), leader, write)
    )


def in_the_way(run: Context, write: Life) -> list[Situation]:
    """Return the situations that keep a write from its OK, or did when it ended."""
    if (obstacle := run.account.obstacle(write)) is None:
        return []
    if obstacle.wait is not None:
        silent = (node for node in obstacle.wait.silent if node in run.account.placed[run.shard])
        return lasting(run, of_gap(run, silent, obstacle.node, write, write.returned_sequence or NOW))
    found = (
        of_vacancy(run) if obstacle.vacancy else full_disk.find(run, Subject((obstacle.node,), obstacle.node))
    )
    return [found] if found else []


def of_event(run: Context, event: events.Event) -> Situation | None:
    """Return the situation that an event has put a node in."""
    if isinstance(event, events.RelayLogAwaited | events.PromotionDeferred):
        return waiting_promotion.find(run, Subject((event.node,), ""))
    if not isinstance(event, events.ReplicationStopped | events.StandbyDiverged | events.ApplierBlocked):
        return None
    leader = run.newest_leader(event.sequence) or ""
    sequence = NOW if stoppage(run, event.node) is event else event.sequence + 1
    return next(iter(of_followers(run, [event.node], leader, sequence=sequence)), None)


def after_event(run: Context, event: events.Event) -> Situation | None:
    """Return the present situation of the node that an event has stopped, repaired or pointed elsewhere."""
    if not isinstance(event, _OF_REPLICATION) or run.account.is_sharded:
        return None
    found = next((each for each in of_cluster(run) if event.node in each.subject.nodes), None)
    return found if found is None or found.card or not isinstance(event, events.LogTruncated) else None


def of_vacancy(run: Context) -> Situation | None:
    """Return the situation that keeps a shard without a leader, beyond the usual wait for a failover."""
    last = run.account.leadership.newest.get(run.shard, ("", 0))[0]
    if promotion := run.account.promotion(run.shard):
        return waiting_promotion.find(run, Subject((promotion.node,), last))
    return full_disk.find(run, Subject((last,), last))


def of_write(run: Context, write: Life) -> Situation | None:
    """Return the measured result of a write that got its OK, unless it was slow and has its own words."""
    if not write.is_acknowledged or not write.records or write.operation in run.account.judges.lost:
        return None
    if wait_of(run, write) is not None:
        return None
    return next(filter(None, (find(run, write) for find in OF_WRITES)), None)


def of_cluster(run: Context) -> list[Situation]:
    """Return what matters in a shard after a fault or a repair: its measured result, and then any trouble."""
    account = run.account
    if account.promotion(run.shard) or (leader := account.leader(run.shard)) is None:
        return [each for each in [of_vacancy(run)] if each]
    troubles = lasting(run, of_followers(run, run.others(leader), leader))
    troubled = {node for each in troubles for node in each.subject.nodes}
    others = (node for node in run.others(leader) if node not in troubled)
    result, started = failover_wait.of_traffic(run), account.newest(events.LeaderStarted, leader, run.shard)
    if result is None and started and started.sequence < account.command_sequence:  # A takeover matters more.
        result = of_return(run, others, leader, account.command_sequence)
    return [*filter(None, [result]), *troubles]


def of_return(run: Context, nodes: Iterable[NodeId], leader: NodeId, since: int) -> Situation | None:
    """Return the longest catch-up among the followers that have come back since an event."""
    found = ((run.account.measures.catch_ups.get((node, run.shard)), node) for node in nodes)
    returns = [(each.write_count, node) for each, node in found if each and each.back.sequence >= since]
    return catch_up.find(run, Subject((max(returns, key=itemgetter(0))[1],), leader)) if returns else None


def lasting(run: Context, situations: list[Situation]) -> list[Situation]:
    """Leave out the followers that an agent or a Sentinel is about to point at the new leader."""
    passing = left_behind.KIND.mechanism if run.chooser != "manual" else None
    return [each for each in situations if each.long.mechanism is not passing]
