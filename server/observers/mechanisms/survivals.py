"""Why does the next leader have an acknowledged write: by a rule, or by luck?"""

from __future__ import annotations

from server.observers.analysis.history import majority_of
from server.observers.analysis.subject import Orphan
from server.observers.mechanisms.acknowledgements import ASYNCHRONOUS, QUORUM, SYNCHRONOUS
from server.observers.mechanisms.catalogue import Diagnosis, story
from server.observers.mechanisms.clauses import declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.faults import CLEAN_SHUTDOWN
from server.observers.mechanisms.takeovers import HAND_OVER, RESTART
from server.observers.narration.words import opening
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration

SURVIVAL = declare("survival", "fate")


def survival(run: Context, orphan: Orphan) -> Diagnosis | None:
    """Return the reason in one sentence, or None if the write hasn't survived. Luck is `ASYNCHRONOUS`."""
    write, old, started = orphan
    if started is None or not write.is_acknowledged or started.node not in run.account.having(write):
        return None
    new, noun, record = started.node, write.noun, write.records[-1]
    grounds = run.account.confirmations.get(write.operation)
    confirmers = grounds.followers if grounds else ()
    end = run.timeline.first(events.NodeKilled, record.created_sequence, started.sequence, node=old)
    reason = run.account.takeovers[started.sequence].reason
    policy = write.replication or run.setting_at("replication", old, record.created_sequence)
    if new == old:
        mechanism, how, says = RESTART, "restart", f"{noun} was still in {old}'s log, so it survived."
    elif reason == "handed over":
        mechanism, how = HAND_OVER, "hand-over"
        says = f"The handover waited for {new} to catch up, so {noun} survived."
    elif policy == "sync" and started.how == "elected" and {*confirmers} >= {*run.others(old)}:
        mechanism, how = SYNCHRONOUS, "all"
        says = f"Every follower had {noun} at the OK, so it didn't matter which one won."
    elif started.how == "elected" and _bars_other_winners(run, 1 + len(confirmers)):
        mechanism, how = QUORUM if policy == "quorum" else SYNCHRONOUS, "majority"
        says = f"A majority had {noun} and wouldn't vote for a log without it, so {new} needed it to win."
    elif new in confirmers and started.how == "appointed" and reason != "unclean":
        mechanism, how = SYNCHRONOUS, "in sync"
        says = f"The next leader had to come from the ISR, so {new} had {noun}."
    elif new in confirmers:
        mechanism, how = SYNCHRONOUS, "confirmed"
        says = f"{new} already had {noun} at the OK, and took over with it."
    elif end is not None and end.reason == "shutdown":
        mechanism, how = CLEAN_SHUTDOWN, "shutdown"
        says = f"{old} had passed {noun} on to {new} before it stopped, so it survived."
    elif (copy := record.copies.get(new)) is None:
        return None
    else:
        # With confirmers, the OK did wait, though for another follower than the new leader.
        mechanism, how = SYNCHRONOUS if confirmers else ASYNCHRONOUS, "luck"
        then = f"{old} died" if end else f"{new} took over"
        says = f"{noun} was already on its way to {new} when {then}, so it survived."
        if (ahead_us := (end or started).at_us - copy.received_us) > 0:
            says = f"{noun} reached {new} {duration(ahead_us)} before {then}, so it survived."
    fields = {"other": old, "operation": write.operation, "sequence": started.sequence, "reason": how}
    return Diagnosis(mechanism, story(run.clause(SURVIVAL, opening(says), new, **fields)))


def _bars_other_winners(run: Context, holder_count: int) -> bool:
    """Return whether so many nodes with a write can keep any node without it from winning (Raft §5.4.1)."""
    is_checked = run.account.setting("vote-check") and run.account.setting("majority")
    return bool(is_checked) and holder_count >= majority_of(len(run.account.full_members(run.shard)))
