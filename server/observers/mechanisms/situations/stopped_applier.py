"""A follower has stopped applying, because an entry didn't fit its own data."""

from __future__ import annotations

from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.mechanisms.upstreams import stoppage
from server.observers.narration.words import entry_text
from server.simulator.cluster import events

KIND = SituationKind(
    Mechanism(
        "apply-error", "replication stopped by a conflict", "interview/statement-or-row", ("standby-writes",)
    )
)
_ERRORS = {
    "duplicate key": "a duplicate-key error",
    "missing row": "a missing-row error",
    "out of order": "an out-of-order error",
}
"""A preset's `[phrases]` give these their numbers."""


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the nodes are in it."""
    stopped = stoppage(run, at.node, at.sequence)
    if not isinstance(stopped, events.ReplicationStopped) or stopped.entry is None:
        return None
    entry, error = entry_text(stopped.entry), _ERRORS[stopped.reason]
    errant = run.timeline.all(events.ErrantWritten, before=stopped.sequence, node=at.node)
    culprit = next((each for each in reversed(errant) if each.entry.key == stopped.entry.key), None)
    why = f"{at.names} no longer had the same data as {at.leader}"
    if culprit := culprit or (errant[-1] if errant else None):
        why = f"{at.names} had accepted {entry_text(culprit.entry)} by {at.either('itself', 'themselves')}"
    does = at.either("receives", "receive")
    if run.account.rules.condition(at.leader, None, run.shard)[0].needed:
        does += f" and {at.either('confirms', 'confirm')}"
    is_receiving = not any(run.account.rules.trouble(at.leader, node, run.shard) for node in at.nodes)
    receives = f"{at.names} still {does} writes, but only into the relay log, so {at.unseen}."
    return KIND(
        run,
        at,
        short=f"{at.names} stopped applying at {entry} with {error}, so {at.unseen}.",
        card=f"{at.names} had stopped applying at {entry} with {error}",
        long=(
            f"{why}, so {entry} didn't fit, and {at.either('it', 'they')} stopped applying with {error}.",
            receives if is_receiving else "",
        ),
        outlook=f"Nothing more is applied there until you rebuild {at.names}.",
        repair=[f"rebuild {node}" for node in at.nodes],
        reason=f"{entry}: {error}: {culprit and entry_text(culprit.entry)}",
    )
