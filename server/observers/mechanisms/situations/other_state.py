"""A running follower is in a state that has no words of its own, so we name the state and stop."""

from __future__ import annotations

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.narration.operation_words import verb_for

KIND = SituationKind(Mechanism("other-state", "", ""))


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the nodes are in it."""
    if at.sequence != NOW:
        return None
    if at.node in run.account.fenced:
        state = "fenced"
    elif run.account.is_rebuilding(at.node, run.shard):
        state = "being rebuilt"
    else:
        return None
    fact = f"{at.names} {verb_for('are', at.nodes)} {state}"
    return KIND(run, at, short=f"{fact}.", card=fact, long=[f"{fact} at present."], reason=state)
