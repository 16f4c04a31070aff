"""A person's write first went to a node that doesn't lead."""

from __future__ import annotations

from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration

KIND = SituationKind(Mechanism("leader-discovery", "finding the leader", "lessons/outage", ("discovery",)))
_NOT_LEADING = ("not leader", "read only", "follower")


def refusal(run: Context, write: Life) -> str:
    """Return the clause `A refused x=3, because it no longer leads`, if its first node did."""
    sent = run.timeline.last(events.OperationStarted, operation=write.operation)
    refused = sent and run.timeline.first(events.RequestRefused, operation=write.operation, node=sent.target)
    if not refused or refused.reason not in _NOT_LEADING or refused.node == run.account.leader(run.shard):
        return ""
    has_led = run.timeline.last(
        events.LeaderStarted, -1, refused.sequence, node=refused.node, shard=run.shard
    )
    if not has_led and getattr(run.account.command, "to", None) != refused.node:
        return ""  # A client that's looking for the leader tries any node.
    why = "no longer leads" if has_led else "isn't the leader"
    return f"{refused.node} refused {write.noun}, because it {why}"


def of_write(run: Context, write: Life) -> Situation | None:
    """Return the situation if another node than the first has said OK to a write."""
    sent = run.timeline.last(events.OperationStarted, operation=write.operation)
    retries = run.timeline.all(events.OperationRetried, operation=write.operation)
    if sent is None or not retries or (leader := write.confirmed_by) in (None, sent.target):
        return None
    first, end_us, lost_us = sent.target, write.returned_us or 0, retries[-1].at_us - write.called_us
    if refused := refusal(run, write):
        short = f"{refused}. {leader} took it."
    elif (
        away := run.out_of_reach(write.client, [first], sent.sequence)
    ) and lost_us > run.account.waits.scale.slow_us:
        took, usual = duration(end_us - write.called_us), duration(end_us - retries[-1].at_us)
        short = f"The OK took {took} instead of {usual}: {write.noun} first went to {first}, but {away}."
    else:
        return None
    found = f"and the client tried the others until it found {leader}"
    if retries[0].reason == "redirected" and retries[0].target == leader:
        found = f"but it named {leader}, and the client went there"
    elif not refused or retries[0].target == leader:
        found = f"and the client then tried {leader}"
    rule = f"Only the leader takes writes, so {first} turned {write.noun} away" if refused else ""
    long = f"{rule or f'{first} gave no answer'}, {found}.", f"That detour cost {duration(lost_us)}."
    return KIND(
        run, Subject((first,), leader or "", write), short=short, long=long, reason=rule and "refused"
    )
