"""The controller's rules for one shard, as functions of its record (`PartitionChangeBuilder`)."""

from __future__ import annotations

from collections.abc import Container

from server.simulator.cluster.messages import NodeId, without
from server.simulator.cluster.protocols.fetch.messages import Assignment
from server.simulator.cluster.settings import Settings


def tracks_eligible(settings: Settings) -> bool:
    """Return whether replicas stay eligible. That's only safe if too few replicas can't commit."""
    return settings.eligible_leaders and settings.strict_minimum


def with_in_sync(before: Assignment, in_sync: tuple[NodeId, ...], settings: Settings) -> Assignment:
    """Return the record with another in-sync set.

    Below the minimum, the high watermark stands still, so replicas that drop out stay eligible. Without that
    rule, the last one stays in the set, dead or alive."""
    if not tracks_eligible(settings):
        return before._replace(in_sync=in_sync or before.in_sync)
    after = before._replace(in_sync=in_sync, eligible=())
    if not after.has_too_few:
        return after
    return after._replace(eligible=tuple(sorted({*before.in_sync, *before.eligible} - {*in_sync})))


def choose_leader(assignment: Assignment, active: Container[NodeId], is_unclean: bool) -> NodeId | None:
    """Return who should lead. The controller doesn't compare logs: it takes the first replica that fits."""
    safe = assignment.in_sync or assignment.eligible
    candidates = [node for node in (assignment.leader, *assignment.replicas) if node in safe]
    if not safe and assignment.last_leader is not None:
        candidates.append(assignment.last_leader)
    if is_unclean:
        candidates += assignment.replicas
    return next((node for node in candidates if node is not None and node in active), None)


def with_leader(before: Assignment, leader: NodeId | None) -> Assignment:
    """Return the record with this leader. One from outside the in-sync set becomes its only member."""
    if leader == before.leader:
        return before
    after = before._replace(
        leader=leader, term=before.term + 1, last_leader=None if leader else before.leader
    )
    if leader is None or leader in before.in_sync:
        return after
    # After an unclean election, no other log is known to agree with the leader's.
    eligible = without(before.eligible, leader) if leader in before.eligible else ()
    return after._replace(in_sync=(leader,), eligible=eligible)
