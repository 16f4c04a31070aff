"""A follower has semi-sync on for its own commits, so its applier waits for followers in vain."""

from __future__ import annotations

from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.simulator.cluster import events

KIND = SituationKind(
    Mechanism("blocked-applier", "a replica that waits for its own semi-sync", "interview/semi-sync-loss")
)
_ENDS = events.ApplierFellBack, events.NodeKilled, events.LeaderStarted


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the node is in it. Each node has its own timeout, so none shares it."""
    node = at.node
    blocked = run.timeline.last(events.ApplierBlocked, before=at.sequence, node=node)
    if blocked is None or run.setting_at("replication", node, at.sequence) != "semi-sync":
        return None
    if any(run.timeline.first(kind, blocked.sequence, at.sequence, node=node) for kind in _ENDS):
        return None
    name = run.switch("replication")
    return KIND(
        run,
        at,
        short=f"With semi-sync on, {node} waits for a follower of its own, and applies nothing meanwhile.",
        card=f"{name} was on at {node} too, and its applier was waiting for a follower of its own",
        long=(
            f"{name} was on at {node} too, so its applier began to wait for a follower of its own, "
            "and it has none.",
        ),
        outlook=f"{node} receives writes, but applies none for up to {run.time('semi-sync-timeout', node)}.",
        repair=[f"set {name} {'OFF' if run.name_of('replication') else 'async'} on {node}"],
        reason=node,
    )
