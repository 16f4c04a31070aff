"""Splits one write's wait into parts that add up to it, and picks those that made it slow.

A write reaches its leader, and then takes one *lane* to each follower: out, onto the disk, through replay,
and back as a report. The lanes run side by side, so the wait is the one lane that the OK needed last.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from server.observers.guarantees import Life
from server.observers.guarantees.observed import Record
from server.simulator.cluster.acknowledge import Condition
from server.simulator.cluster.messages import NodeId, entries_of
from server.simulator.cluster.settings import MILLISECOND, SECOND, Settings

if TYPE_CHECKING:
    from server.observers.analysis.account import Account
    from server.observers.analysis.answers import Trouble

Stage = Literal[
    "search", "client", "queue", "lock", "delay", "network", "disk", "replay", "outage", "timeout",
    "detection", "operator", "election", "promotion", "discovery", "write",
]  # fmt: skip
"""`search` is the time to reach the leader, `client` the client's link, and `delay` our `send-delay`. The
second row has the steps of a failover."""
Cause = tuple[Stage, NodeId]
Mark = tuple[int | None, Stage, NodeId]
"""The time at which a stage ends, or None if it hasn't."""

MINOR_SHARE = 0.25
"""A cause is only named if it adds at least this share of what the largest one does."""


class Part(NamedTuple):
    """The time that a write spent at one stage."""

    stage: Stage
    node: NodeId
    time_us: int


class Lane(NamedTuple):
    """A write's progress at one follower, from the call until the leader had its report, or said OK."""

    node: NodeId
    parts: tuple[Part, ...]
    ready_us: int | None
    """How long after the call it had the write at the level that counts; None if not by the OK."""
    counts: bool
    """True if the OK could use its confirmation."""


class Wait(NamedTuple):
    """One write's wait, so far or in all."""

    write: Life
    leader: NodeId
    total_us: int
    parts: tuple[Part, ...]
    """In order. They add up to `total_us`."""
    lanes: tuple[Lane, ...]
    level: str
    causes: tuple[Cause, ...]
    """The stages that made it slow, largest first, including any that tie. Empty if it isn't slow."""
    excess_us: int
    """How much longer than usual those stages took."""
    needs_all: bool
    """False if any one of the followers among the causes would have done."""
    troubles: Mapping[NodeId, Trouble]
    """Why each node had last been away, by the end of this wait. It may have had other troubles since."""

    @property
    def is_given_up(self) -> bool:
        """True if the leader has stopped waiting for some followers. Its OK may still be on the way."""
        return any(stage == "timeout" for stage, _ in self.causes)


class Hop(NamedTuple):
    """The times of one message."""

    sent_us: int
    due_us: int
    handled_us: int | None


@dataclass(slots=True)
class Trail:
    """The messages and decisions behind one write's wait. The judges' model has the times of its copies."""

    write: Life
    leader: NodeId = ""
    record: Record | None = None
    level: str = "flushed"
    first: Condition = field(default=Condition(0, ()))
    """The confirmations that the write needed when the leader logged it."""
    condition: Condition = field(default=Condition(0, ()))
    released_us: int = 0
    """When the `condition` last changed, or the leader said OK although it wasn't met."""
    leaves_us: int = 0
    is_locked: bool = False
    request: Hop | None = None
    copies: dict[NodeId, Hop] = field(default_factory=dict)
    reports: dict[NodeId, Hop] = field(default_factory=dict)

    def ready_us(self, node: NodeId) -> int | None:
        """Return when a follower had the write at the level that counts."""
        return getattr(self.record and self.record.copies.get(node), f"{self.level}_us", None)


class Scale(NamedTuple):
    """The times that are usual in a system: those of its defaults, with room for jitter and group commit."""

    usual_us: Mapping[Stage, int]
    slow_us: int
    """A write is slow if its stages take this much longer than usual."""
    overdue_us: int
    """Writes hang if none gets an OK for this long."""
    links_us: int
    """From a client to a follower, by way of the leader."""

    @classmethod
    def of(cls, defaults: Settings) -> Scale:
        """Return the scale of a system."""
        usual_us: dict[Stage, int] = {
            "client": defaults.client_latency_us * 9 // 4, "network": defaults.latency_us * 9 // 4,
            "disk": 2 * defaults.flush_us, "replay": 2 * defaults.apply_us,
        }  # fmt: skip
        trip_us = sum(usual_us.values())
        links_us = defaults.client_latency_us + defaults.latency_us
        return cls(usual_us, max(20 * MILLISECOND, trip_us // 6), 2 * SECOND + trip_us, links_us)


class Bottleneck(NamedTuple):
    """The route that decided when the OK could be given, and the nodes that share the blame."""

    marks: list[Mark]
    needed: list[NodeId]
    """The leader and the quickest followers, as many as the OK needs."""
    tied: list[NodeId]
    """Those of them that were nearly as late as the last. Speeding up only the last would gain little."""
    spares: list[NodeId]
    """The slower followers, any of which could have stood in for a needed one."""


def split(trail: Trail, account: Account, now_us: int) -> Wait | None:
    """Return a write's wait up to its end, or up to now. Return None if no leader has its request."""
    write = trail.write
    if trail.request is None and trail.record is None:
        trail = _with_request_under_way(trail, account)
        if trail.request is None:
            return None
    leader, ok_us = trail.leader, write.confirmed_us or now_us
    routes = _routes(trail, account, now_us)
    lanes = tuple(_lane(trail, node, routes[node], ok_us, account) for node in routes if node != leader)
    bottleneck = _bottleneck(trail, routes, now_us)
    own = trail.record.copies.get(leader) if trail.record else None
    last_steps: list[Mark] = [
        (own.applied_us if own else None, "replay", leader),
        (write.confirmed_us, "queue", leader),
    ]
    reply = Part("client", leader, now_us - ok_us)
    parts = (*_parts([*bottleneck.marks, *last_steps], write, ok_us, account), reply)
    causes = _causes(trail, parts, routes, bottleneck, ok_us, account)
    blamed = {node for _, node in causes if node != leader and node in bottleneck.needed}
    return Wait(
        write=write,
        leader=leader,
        total_us=now_us - write.called_us,
        parts=tuple(each for each in parts if each.time_us),
        lanes=lanes,
        level=trail.level,
        causes=causes,
        excess_us=_excess(parts, account).total(),
        needs_all=not bottleneck.spares or len(blamed) > 1,
        troubles={node: trouble for node, (_, _, trouble) in account.waits.absences.items()},
    )


def _with_request_under_way(trail: Trail, account: Account) -> Trail:
    """Return a trail with the request that's on its way to the leader, if there's one."""
    leader, number = account.leader(trail.write.shard) or "", trail.write.operation
    request = _under_way(account, leader, lambda sent: getattr(sent.message, "operation", 0) == number)
    return replace(trail, leader=leader, request=request)


def _routes(trail: Trail, account: Account, now_us: int) -> dict[NodeId, list[Mark]]:
    """Return each node's stages, from the client's call until that node has done its part for the OK."""
    write, leader, record = trail.write, trail.leader, trail.record
    to_log: list[Mark] = []
    if trail.request is not None:
        to_log.append((trail.request.sent_us, "search", leader))
        to_log += _hop(trail.request, "client", leader, leader, account)
    to_log.append((record.created_us if record else None, "lock" if trail.is_locked else "queue", leader))
    if record is None:
        return {leader: to_log}
    routes = {node: to_log + _route(trail, node, account) for node in account.placed[write.shard]}
    routes[leader] = to_log
    if (own := record.copies.get(leader)) is not None and not account.rules.sends_from_memory:
        is_ok_before_flush = write.confirmed_us and (own.flushed_us or now_us + 1) > write.confirmed_us
        if not is_ok_before_flush:
            routes[leader] = [*to_log, (own.flushed_us, "disk", leader)]
    return routes


def _lane(trail: Trail, node: NodeId, route: list[Mark], ok_us: int, account: Account) -> Lane:
    ready_us = trail.ready_us(node)
    took_us = ready_us - trail.write.called_us if ready_us is not None and ready_us <= ok_us else None
    counts = node in trail.first.nodes and trail.first.needed > 0
    return Lane(node, _parts(route, trail.write, ok_us, account), took_us, counts)


def _bottleneck(trail: Trail, routes: Mapping[NodeId, list[Mark]], now_us: int) -> Bottleneck:
    """Return the route that the OK needed last, or the leader's timeout if it stopped waiting."""
    write, leader = trail.write, trail.leader
    ends_us = {node: _end_us(marks, now_us + 1) for node, marks in routes.items()}
    counted = sorted((node for node in trail.condition.nodes if node in routes), key=ends_us.__getitem__)
    needed = [leader, *counted[: trail.condition.needed]]
    last = max(needed, key=ends_us.__getitem__)
    given_up = [node for node in trail.first.nodes if ends_us.get(node, 0) > trail.released_us]
    is_ok_early = write.confirmed_us is not None and ends_us[last] > write.confirmed_us
    if given_up and trail.first.needed and (is_ok_early or trail.released_us > ends_us[last]):
        return Bottleneck(
            [*routes[leader], (trail.released_us, "timeout", given_up[0])], needed, given_up, []
        )
    halfway_us = (write.called_us + ends_us[last]) / 2
    tied = [node for node in needed if ends_us[node] >= halfway_us]
    spares = [] if last == leader else [node for node in counted if node not in needed]
    return Bottleneck(routes[last], needed, tied, spares)


def _causes(
    trail: Trail,
    parts: Sequence[Part],
    routes: Mapping[NodeId, list[Mark]],
    bottleneck: Bottleneck,
    ok_us: int,
    account: Account,
) -> tuple[Cause, ...]:
    """Return the stages that made a wait slow, or none if it wasn't."""
    leader, added_us = trail.leader, _excess(parts, account)
    excess_us = added_us.total()
    # If most of the time went into finding a leader, the failover explains the wait.
    if excess_us < max(account.waits.scale.slow_us, _spent_us(parts, "search")):
        return ()
    if any(node != leader for _, node in largest(added_us)):
        *before, (end_us, last_stage, _) = bottleneck.marks
        for node in (*bottleneck.tied, *bottleneck.spares):
            route = [*before, (end_us, last_stage, node)] if last_stage == "timeout" else routes[node]
            added_us |= _excess(_parts(route, trail.write, ok_us, account), account)
    # Some leaders apply a write while they wait for its copies, which hides that stage.
    own, apply_us = trail.record and trail.record.copies.get(leader), account.setting("apply", leader)
    if own and own.applied_us and own.applied_us <= ok_us and 2 * apply_us > excess_us:
        added_us |= _excess([Part("replay", leader, apply_us)], account)
    if delay_us := _spent_us(parts, "delay"):  # Our own delay is only named beside another cause.
        added_us["delay", leader] = delay_us
    return largest(added_us)


def largest(added_us: Counter[Cause]) -> tuple[Cause, ...]:
    """Return the causes that are worth naming. A lock passes another write's wait on, so it hides none."""
    most_us = max((us for (stage, _), us in added_us.items() if stage != "lock"), default=0)
    named = (cause for cause, us in added_us.most_common() if us >= MINOR_SHARE * most_us)
    return tuple(sorted(named, key=lambda cause: cause[0] == "lock"))


def _spent_us(parts: Iterable[Part], stage: Stage) -> int:
    return sum(each.time_us for each in parts if each.stage == stage)


def _excess(parts: Sequence[Part], account: Account) -> Counter[Cause]:
    """Return how much longer than usual each stage took. Leave out `search` and `delay`."""
    capacity, usual_us = account.setting("capacity"), account.waits.scale.usual_us
    turns_us = 4 * SECOND // capacity if capacity else 0  # A short queue is usual where work takes time.
    spent_us: Counter[Cause] = Counter()
    for stage, node, time_us in parts:
        if stage not in ("search", "delay"):
            spent_us[stage, node] += time_us
    for stage, node in spent_us:
        if stage == "lock":  # The write that holds the lock takes its turns in the same queue.
            spent_us[stage, node] -= max(0, turns_us - _spent_us(parts, "queue"))
    for stage, node in spent_us:
        spent_us[stage, node] -= usual_us.get(stage, 0)
        if stage in ("queue", "replay"):
            spent_us[stage, node] -= turns_us
    return +spent_us


def _route(trail: Trail, node: NodeId, account: Account) -> list[Mark]:
    """Return the stages from the leader's log to a follower, and back."""
    assert trail.record is not None
    leader, entry, copies = trail.leader, trail.record.entry, trail.record.copies
    copy, out = copies.get(node), trail.copies.get(node)
    if out is None and copy is not None:  # It came in a snapshot, or before the trail began.
        out = Hop(copy.received_us, copy.received_us, copy.received_us)
    out = out or _under_way(account, node, lambda it: entry in entries_of(it.message))
    before: list[Mark] = [(trail.leaves_us, "delay", leader)]
    if not account.rules.sends_from_memory:
        before.insert(0, (copies[leader].flushed_us, "disk", leader))
    if out is None:
        return [*before, (None, "network", node)]
    marks: list[Mark] = [
        (min(out.sent_us if us is None else us, out.sent_us), at, leader) for us, at, _ in before
    ]
    # Until it left, it waited for the batch before it, which the same thing held up.
    is_queued = account.setting("capacity", node) and (out.handled_us or 0) > 2 * out.due_us - out.sent_us
    marks += [
        (out.sent_us, "queue" if is_queued else "network", node),
        *_hop(out, "network", node, node, account),
    ]
    if trail.level == "flushed" or (trail.level == "applied" and not account.rules.sends_from_memory):
        marks.append((copy.flushed_us if copy else None, "disk", node))
    marks.append((ready_us := trail.ready_us(node), "replay", node))
    back = trail.reports.get(node)
    if back is None and ready_us is not None:
        back = _under_way(account, leader, lambda it: it.source == node and it.at_us >= ready_us)
    return [*marks, *(_hop(back, "network", node, leader, account) if back else [(None, "network", node)])]


def _hop(hop: Hop, stage: Stage, end: NodeId, target: NodeId, account: Account) -> list[Mark]:
    """Return a message's time on the link to or from `end`, and then in its target's queue."""
    can_queue = account.setting("capacity", target) or account.state(target) == "paused"
    can_queue = can_queue or account.waits.was_away(target, hop.due_us, hop.handled_us or hop.due_us)
    if not can_queue:  # If it arrived late, someone delayed it on the link.
        return [(hop.handled_us, stage, end)]
    return [(min(hop.due_us, hop.handled_us or hop.due_us), stage, end), (hop.handled_us, "queue", target)]


def _under_way(account: Account, target: NodeId, is_meant: Callable[[Any], bool]) -> Hop | None:
    sent = (each for each in account.messages.values() if each.target == target and is_meant(each))
    return next((Hop(each.at_us, each.arrives_at_us, None) for each in sent), None)


def _end_us(marks: Sequence[Mark], never_us: int) -> int:
    return max(never_us if at_us is None else at_us for at_us, _, _ in marks)


def _parts(marks: Iterable[Mark], write: Life, until_us: int, account: Account) -> tuple[Part, ...]:
    """Return the time between the marks. A stage that ended before the one ahead of it gets none."""
    parts: list[Part] = []
    from_us = write.called_us
    for at_us, stage, node in marks:
        to_us = until_us if at_us is None else min(at_us, until_us)
        if to_us <= from_us:
            continue
        if stage not in ("search", "lock", "timeout") and account.waits.was_away(node, from_us, to_us):
            stage = "outage"
        # A busy machine only notices that a flush has ended when it gets around to it.
        is_busy = stage == "disk" and account.setting("capacity", node)
        if is_busy and (flushed_us := from_us + 2 * account.setting("flush", node)) < to_us:
            parts.append(Part(stage, node, flushed_us - from_us))
            stage, from_us = "queue", flushed_us
        before_us = parts.pop().time_us if parts and parts[-1][:2] == (stage, node) else 0
        parts.append(Part(stage, node, before_us + to_us - from_us))
        from_us = to_us
    return tuple(parts)
