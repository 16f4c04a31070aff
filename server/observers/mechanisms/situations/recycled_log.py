"""A follower needs entries that its leader has deleted, in a system that sends no snapshot by itself."""

from __future__ import annotations

from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.mechanisms.upstreams import stoppage
from server.simulator.cluster import events
from server.simulator.cluster.phrases import counted

KIND = SituationKind(Mechanism("log-recycled", "a follower that fell off the log", "lessons/new-replica"))


def kept(run: Context, node: str) -> str:
    """Return `its newest 20 entries (wal_keep_size)`."""
    return run.with_name(f"its newest {counted(run.account.setting('keep-log', node), 'entry')}", "keep-log")


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the nodes are in it."""
    stopped = stoppage(run, at.node, at.sequence)
    if not isinstance(stopped, events.ReplicationStopped) or stopped.reason != "purged":
        return None
    names, leader = at.names, at.leader
    why = f"{leader} only keeps {kept(run, leader)}, and {names} fell further behind than that."
    if is_empty := not run.account.replica(at.node, run.shard).last_index:
        why = (
            f"{names} had no data, and needed the log from its very beginning, which {leader} no longer has."
        )
    result = f"{names} {at.either('stays', 'stay')} behind"
    if run.account.family.followers_judge_writes:
        result = f"{names} stopped with a position error"
    return KIND(
        run,
        at,
        short=f"{leader} no longer has the writes that {names} missed, so {result}.",
        card=f"{leader} had already deleted the older entries that {names} needed first",
        long=(why, f"A follower can't skip the missing part, and {leader} sends no snapshot by itself."),
        outlook=f"Waiting won't help: you have to rebuild {names} from a whole new copy.",
        repair=[f"rebuild {node}" for node in at.nodes],
        reason="empty" if is_empty else "",
    )
