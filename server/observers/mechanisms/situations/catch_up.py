"""A follower is back, and copies the writes that it has missed."""

from __future__ import annotations

from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.recycled_log import kept
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.simulator.cluster import events
from server.simulator.cluster.phrases import counted, duration

KIND = SituationKind(Mechanism("catch-up", "catch-up recovery", "lessons/the-log", is_ordinary=True))


def find(run: Context, at: Subject) -> Situation | None:
    """Return the node's last catch-up, if it had missed any write."""
    node, leader = at.node, at.leader
    if (found := run.account.measures.catch_ups.get((node, run.shard))) is None:
        return None
    since, missed = found.back.sequence, counted(found.write_count, "write")
    resync = run.timeline.last(events.ResyncStarted, since, replica=node)
    snapshot = run.timeline.last(events.SnapshotInstalled, since - 1, node=node, shard=run.shard)
    why = f"{leader} only keeps {kept(run, leader)}, and {node} had missed {missed}"
    brief = f"{leader} no longer had the writes that {node} missed"
    if not found.from_index:
        why = brief = f"{node} came back empty"
    elif resync is not None:
        why = f"{node} couldn't continue from {leader}'s backlog"
        brief = brief if resync.reason == "behind" else why
    elif run.account.rules.has_upstreams:
        why = brief = f"{node} was rebuilt"
    if found.done_us is None and resync is not None and resync.reason != "backlog":
        short, reason = f"{brief}, so {node} is waiting for a full resync.", "resync"
        long = f"{why}, and is waiting for a full resync from {leader}."
    elif found.done_us is None:
        short, reason = f"{node} is catching up from {leader}: it missed {missed}.", "behind"
        long = f"{node} has yet to get and apply the last of the entries that {leader} logged meanwhile."
    elif snapshot is not None:
        took, reason = duration(found.done_us - found.back.at_us), "snapshot"
        copy = "a full resync" if resync else "a snapshot"
        short = f"{brief}, so {node} caught up from {copy}, in {took}."
        long = f"{why}, so it took a whole new copy of {leader}'s data, and goes on from there."
    else:
        took, reason = duration(found.done_us - found.back.at_us), "log"
        short = f"{node} caught up from {leader}'s log: {missed} in {took}."
        long = f"{leader} still had every entry after {node}'s last one, so {node} only had to copy those."
    return KIND(run, at, short=short, long=(long,), reason=reason)
