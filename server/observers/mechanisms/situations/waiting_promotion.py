"""A follower has been promoted, but has to wait before it leads."""

from __future__ import annotations

from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.narration.operation_words import writes_of
from server.observers.narration.words import opening
from server.simulator.cluster import events
from server.simulator.cluster.phrases import counted, duration, them

KIND = SituationKind(Mechanism("waiting-promotion", "a promotion that waits", "lessons/failover"))


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the node is in it."""
    node = at.node
    if (promotion := run.account.promotion(run.shard)) is None or promotion.node != node:
        return None
    if isinstance(promotion, events.PromotionDeferred):
        wait = duration(promotion.until_us - promotion.at_us)
        fact = f"{node} has to wait {wait} for the old leader's lease to run out before it can take over"
        why = f"{node} had promised not to help replace the old leader, which answers reads on that promise."
        risk = "Taking over at once could make those reads stale"
    else:
        replica = run.account.replica(node, run.shard)
        count = replica.last_index - replica.applied_index
        fact = f"{node} has to apply {counted(count, 'more write')} before it can take over"
        writes = run.account.writes_from(node, replica.applied_index + 1, run.shard)
        why, risk = f"{node} has received entries that are still only in its relay log.", ""
        if told := [each.noun for each in writes if each.is_acknowledged]:
            why = opening(f"{writes_of(told)} got an OK, but {node} only has {them(told)} in its relay log.")
            risk = f"Taking over at once would lose {them(told)}"
    ends = f"{node} waits, and then takes over by itself."
    return KIND(run, at, short=f"{fact}.", card=fact, long=(why, f"{risk}, so {ends}" if risk else ends))
