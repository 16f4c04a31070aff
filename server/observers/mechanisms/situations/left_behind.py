"""A follower is pointed at a replaced leader, or at no node."""

from __future__ import annotations

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.mechanisms.upstreams import has_replaced, old_upstream, upstream
from server.observers.narration.operation_words import verb_for
from server.simulator.cluster import events

KIND = SituationKind(Mechanism("follower-left-behind", "a follower left behind", "interview/pros-and-cons"))


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the nodes are in it."""
    names, leader, is_now = at.names, at.leader, at.sequence == NOW
    if (old := old_upstream(run, at.node, leader, at.sequence)) is not None:
        if has_replaced(run, old, leader, at.sequence):
            return None
        fact = f"{names} still {verb_for('follow', at.nodes) if is_now else 'followed'} {old}, the old leader"
    elif _has_no_upstream(run, at):
        are = verb_for("are", at.nodes) if is_now else at.either("was", "were")
        fact = f"{names} {are}n't pointed at {leader} yet"
    else:
        return None
    them = at.either("it", "them")
    outlook = f"That isn't lag: waiting won't help until you point {them} at {leader} with rejoin."
    # An agent or a Sentinel points it at the new leader as soon as it can.
    is_manual = run.chooser == "manual"
    return KIND(
        run,
        at,
        short=f"{fact}, so {at.it_does('get')} none of {leader}'s writes.",
        card=fact,
        long=[
            f"A follower only copies the node that it's pointed at, and nothing has told {names} otherwise."
        ],
        outlook=outlook if is_manual else "",
        repair=[f"rejoin {node}" for node in at.nodes if is_manual],
        reason=old or "",
    )


def _has_no_upstream(run: Context, at: Subject) -> bool:
    """Return whether a node has led, and was pointed at no other since, as after a rewind."""
    has_led = run.timeline.last(events.LeaderStarted, before=at.sequence, node=at.node) is not None
    return has_led and run.account.rules.has_upstreams and upstream(run, at.node, at.sequence) is None
