"""Works out how an acknowledged write was lost, and in which order, from recorded facts only."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal, NamedTuple

from server.observers.guarantees.findings import seconds
from server.observers.guarantees.observed import Copy, ObservedCluster, ObservedMachine, ObservedShard, Record
from server.simulator.cluster.messages import NodeId

if TYPE_CHECKING:
    from server.observers.guarantees.ledger import Life

LossReason = Literal[
    "forgotten", "never logged", "disks gone", "leader wiped", "errant", "own loss", "already replaced",
    "failover",
]  # fmt: skip


class Loss(NamedTuple):
    """The circumstances of a loss, at the moment that it became one."""

    reason: LossReason
    node: NodeId
    """The node that said OK."""
    leader: NodeId
    """The leader whose log counts, and lacks the write."""
    earlier: tuple[NodeId, ...] = ()
    """The other nodes that had the write before its OK."""
    dropped: Copy | None = None
    """The copy that the leader once had."""
    fate: str = ""
    """The state that the first node was in: `dead`, `paused`, `removed`, `cut off`, or empty."""
    fate_us: int = 0


def loss_of(cluster: ObservedCluster, shard: ObservedShard, life: Life) -> Loss:
    """Return the circumstances of a write that has just been lost."""
    record, node = _record_of(life), life.confirmed_by or life.answered_by or ""
    leader = shard.authority.node if shard.authority else ""
    if record is not None and leader and not record.created_by:
        return Loss("forgotten", node, leader)
    if record is None or not leader or not node:
        return Loss("never logged", node, leader)
    dropped, told_us = record.copies.get(leader), _told_us(life)
    reason: LossReason = "already replaced" if shard.authority_us <= told_us else "failover"
    if dropped is not None and dropped.gone_because == "wipe":
        reason = "leader wiped" if record.is_held() else "disks gone"
    elif record.entry.index == 0:
        reason = "errant"
    elif leader == node:
        reason = "own loss"
    earlier = sorted(
        name for name, copy in record.copies.items() if name != node and copy.received_us <= told_us
    )
    return Loss(reason, node, leader, tuple(earlier), dropped, *_fate(cluster, record, node, leader))


def _record_of(life: Life) -> Record | None:
    return life.confirmed or (life.records[-1] if life.records else None)


def _told_us(life: Life) -> int:
    return life.confirmed_us if life.confirmed_us is not None else life.returned_us or 0


def _fate(cluster: ObservedCluster, record: Record, node: NodeId, leader: NodeId) -> tuple[str, int]:
    machine, copy = cluster.machines.get(node, ObservedMachine()), record.copies.get(node)
    if machine.state != "dead" and copy is not None and copy.gone_because == "crash":
        return "dead", copy.gone_us or 0
    if machine.state != "up":
        return machine.state, machine.since_us
    times_us = [cluster.cuts[link] for link in ((node, leader), (leader, node)) if link in cluster.cuts]
    return ("cut off", min(times_us)) if times_us else ("", 0)


# --- the judge's evidence, with its times ---

_HOW = {
    "elected": "elected at {time}",
    "promoted": "promoted by the operator at {time}",
    "took key": "promoted by its agent at {time}",
    "chosen": "promoted by a Sentinel at {time}",
    "appointed": "elected by the controller at {time}",
    "initial": "the leader from the start",
    "resumed": "leading again since {time}",
}
_FATES = {"dead": "died", "paused": "was paused", "removed": "was removed", "cut off": "was cut off from {}"}


def evidence(loss: Loss, shard: ObservedShard, life: Life) -> str:
    """Return a sentence such as `x=3 was acknowledged at 4.10 s by A, which died at 4.21 s; B, elected at
    4.82 s, never received it.`"""
    node, leader, record = loss.node, loss.leader, _record_of(life)
    start = f"{life.label} was acknowledged at {seconds(_told_us(life))}" + (f" by {node}" if node else "")
    if record is None or loss.reason == "never logged":
        return f"{start}, but it was never in any log."
    how = _HOW.get(shard.authority_how, "leading since {time}").format(time=seconds(shard.authority_us))
    successor = f"{leader}, {how}, {_what_leader_had(loss.dropped)}"
    match loss.reason:
        case "forgotten":
            return f"{start}, but the leader, {leader}, doesn't have it."
        case "disks gone":
            wiped = [name for name, copy in record.copies.items() if copy.gone_because == "wipe"]
            return f"{start}, but every disk that had it is gone: {', '.join(wiped)}."
        case "leader wiped":
            return f"{start}, but {leader} has lost its disk, and leads without it."
        case "errant":
            return f"{start}, a follower. Followers send nothing back, so {leader} doesn't have it."
        case "own loss":
            return f"{start}, {_own_crash(record, node, shard)}"
        case "already replaced":
            return f"{start}, which {leader} had already replaced: {successor}."
    fate = loss.fate and f", which {_FATES[loss.fate].format(leader)} at {seconds(loss.fate_us)}"
    return f"{start}{fate}; {successor}."


def _own_crash(record: Record, node: NodeId, shard: ObservedShard) -> str:
    copy = record.copies.get(node)
    if copy is None or copy.gone_us is None:
        return "which never had it."
    if copy.gone_because != "crash":
        return f"which discarded it at {seconds(copy.gone_us)}."
    crash = f"which died at {seconds(copy.gone_us)} before the entry was on its disk"
    if copy.was_ignored:
        crash = "which restarted without reading the file that had it"
    elif len(record.copies) == 1:  # Whether a disk would have saved it depends on who leads next.
        return f"which died at {seconds(copy.gone_us)} before any other node had it, and lost its own copy."
    holders = [name for name, held in record.copies.items() if held.gone_us is None]
    if holders:
        return (
            f"{crash}; {node}, leading again since {seconds(shard.authority_us)}, no longer has "
            f"what only {' and '.join(holders)} received."
        )
    return f"{crash}; no other node has it."


def _what_leader_had(copy: Copy | None) -> str:
    if copy is None:
        return "never received it"
    if copy.gone_us is None:
        return "no longer has it"
    if copy.was_ignored:
        return "had it in a file that it didn't read when it restarted"
    if copy.gone_because == "crash":
        return f"had it only in memory when it died at {seconds(copy.gone_us)}"
    return f"had received it but discarded it at {seconds(copy.gone_us)}"
