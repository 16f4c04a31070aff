"""Splits one write's wait into parts that add up to it, and picks those that made it slow.

A write reaches its leader, and then takes one *lane* to each follower: out, onto the disk, through replay,
and back as a report. The lanes run side by side, so the wait is the one lane that the OK needed last.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from server.cluster.acknowledge import Condition
from server.cluster.messages import NodeId, entries_of
from server.cluster.settings import MILLISECOND, SECOND, Settings
from server.guarantees import Life
from server.guarantees.observed import Record

if TYPE_CHECKING:
    from server.account.account import Account

Stage = Literal[
    "search", "client", "queue", "lock", "delay", "network", "disk", "replay", "outage", "timeout"
]
"""`search` is the time to reach the leader, `client` the client's link, and `delay` our `send-delay`."""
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


def split(trail: Trail, account: Account, now_us: int) -> Wait | None:
    """Return a write's wait up to its end, or up to now. Return None if no leader has its request."""
    write, leader, record = trail.write, trail.leader, trail.record
    request = trail.request
    if request is None and record is None:
        leader = account.leader(write.shard) or ""
        request = _under_way(
            account, leader, lambda it: getattr(it.message, "operation", 0) == write.operation
        )
        if request is None:
            return None
    ok_us = write.confirmed_us or now_us

    def parts(marks: Iterable[Mark], until_us: int = ok_us) -> tuple[Part, ...]:
        return _parts(marks, write, until_us, account)

    head: list[Mark] = [(request.sent_us, "search", leader)] if request else []
    head += _hop(request, "client", leader, leader, account) if request else []
    head.append((record.created_us if record else None, "lock" if trail.is_locked else "queue", leader))
    own = record.copies.get(leader) if record else None
    is_saving = own is not None and not account.rules.sends_from_memory
    is_saving &= not write.confirmed_us or (getattr(own, "flushed_us", None) or now_us + 1) <= ok_us
    routes = {node: head + _route(trail, node, account) for node in account.placed[write.shard] if record}
    routes[leader] = [*head, (own.flushed_us, "disk", leader)] if own and is_saving else head
    ends_us = {node: _end_us(marks, now_us + 1) for node, marks in routes.items()}

    counted = sorted((node for node in trail.condition.nodes if node in routes), key=ends_us.__getitem__)
    needed = [leader, *counted[: trail.condition.needed]]
    last = max(needed, key=ends_us.__getitem__)
    path = routes[last]
    # Another lane ties if it ends nearly as late: to cure only the last would gain little.
    tied = [node for node in needed if ends_us[node] >= ends_us[last] - (ends_us[last] - write.called_us) / 2]
    spares = [node for node in counted if node not in needed and last != leader]
    given_up = [node for node in trail.first.nodes if ends_us.get(node, 0) > trail.released_us]
    is_unmet = write.confirmed_us is not None and ends_us[last] > ok_us
    if given_up and trail.first.needed and (is_unmet or trail.released_us > ends_us[last]):
        path = [*routes[leader], (trail.released_us, "timeout", given_up[0])]
        routes |= {node: [*routes[leader], (trail.released_us, "timeout", node)] for node in given_up}
        tied, spares = given_up, []
    tail: list[Mark] = [
        (own.applied_us if own else None, "replay", leader),
        (write.confirmed_us, "queue", leader),
    ]
    whole = (*parts([*path, *tail]), Part("client", leader, now_us - ok_us))

    causes = _excess(whole, account)
    # If most of the time went into finding a leader, the failover explains the wait.
    if (excess_us := causes.total()) < max(account.waits.scale.slow_us, _spent_us(whole, "search")):
        causes.clear()
    elif any(node != leader for _, node in largest(causes)):
        for node in (*tied, *spares):
            causes |= _excess(parts(routes[node]), account)
    # Some leaders apply a write while they wait for its copies, which hides that stage.
    apply_us = account.setting("apply", leader)
    if causes and own and own.applied_us and 2 * apply_us > excess_us and own.applied_us <= ok_us:
        causes |= _excess([Part("replay", leader, apply_us)], account)
    if causes and (delay_us := _spent_us(whole, "delay")):  # Only named beside another cause.
        causes["delay", leader] = delay_us
    lanes = []
    for node in (each for each in routes if each != leader):
        ready_us, counts = trail.ready_us(node), node in trail.first.nodes and trail.first.needed > 0
        took_us = ready_us - write.called_us if ready_us is not None and ready_us <= ok_us else None
        lanes.append(Lane(node, parts(head + _route(trail, node, account)), took_us, counts))
    total_us, whole = now_us - write.called_us, tuple(each for each in whole if each.time_us)
    named = largest(causes)
    needs_all = not spares or len({node for _, node in named if node != leader and node in needed}) > 1
    return Wait(write, leader, total_us, whole, tuple(lanes), trail.level, named, excess_us, needs_all)


def largest(added_us: Counter[Cause]) -> tuple[Cause, ...]:
    """Return the causes that are worth naming. A lock passes another write's wait on, so it hides none."""
    most_us = max((us for (stage, _), us in added_us.items() if stage != "lock"), default=0)
    named = (cause for cause, us in added_us.most_common() if us >= MINOR_SHARE * most_us)
    return tuple(sorted(named, key=lambda cause: cause[0] == "lock"))


def _spent_us(parts: Iterable[Part], stage: Stage) -> int:
    return sum(each.time_us for each in parts if each.stage == stage)


def _excess(parts: Iterable[Part], account: Account) -> Counter[Cause]:
    """Return how much longer than usual each stage took. Leave out `search` and `delay`."""
    capacity, usual_us = account.setting("capacity"), account.waits.scale.usual_us
    turns_us = 4 * SECOND // capacity if capacity else 0  # A short queue is usual where work takes time.
    spent_us: Counter[Cause] = Counter()
    for stage, node, time_us in parts:
        spent_us[stage, node] += time_us * (stage not in ("search", "delay"))
    for stage, node in spent_us:
        spent_us[stage, node] -= usual_us.get(stage, 0) + turns_us * (stage in ("queue", "replay"))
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
