"""Nodes elect their leaders, as in Raft. The general settings and faults are made for this family.

These are the reasons for the rows, with automatic failover at level `flushed` or `applied`:

- A new leader needs votes from a majority, and voters refuse a candidate whose log is behind their own. So
  every entry that a majority has on disk **in the leader's own term** is in every later leader's log (Raft
  §5.4).
- `quorum` acknowledges exactly those entries, and `sync` waits for more. `async` acknowledges earlier.
- `semi-sync` waits for *k* followers. With the leader, that's a majority if *k* is at least half of all
  nodes, rounded down. With fewer, a node can win an election without any vote from a node that has the entry.
- Replicas of an entry from an earlier term, which a retry may ask for, don't count until an entry of the
  leader's own term has committed it (Raft figure 8).
- A plain read is stale if the leader was deposed and hasn't noticed. Reads are linearizable together with
  writes only if the leader first proves that it still leads, or has a lease.
- A session's token names an entry, so it's reliable only if readable entries are never replaced. That's true
  under `quorum`, where nodes show only committed entries.
"""

from __future__ import annotations

from server.runs.explore.profile import Profile
from server.runs.explore.promises import (
    ASYNC,
    COMMITTED,
    COMMITTED_FIRST,
    DURABLE,
    MANUAL,
    ORDERED,
    PROMOTED,
    RECEIVED,
    PromiseRow,
    proves_reads,
)
from server.simulator.cluster import Settings
from server.simulator.cluster.settings import safety_switches

SEMI_SYNC = PromiseRow("semi-sync", "fewer nodes than a majority are enough", COMMITTED)
MAJORITY = PromiseRow("semi-sync majority", "the leader and enough followers to make a majority", DURABLE)
SYNC = PromiseRow("sync", "every node has all acknowledged writes", DURABLE | COMMITTED_FIRST)
QUORUM = PromiseRow("quorum", "a majority has all acknowledged writes", ORDERED)
PROVEN_READS = PromiseRow(
    "quorum proven reads",
    "the same, and a leader proves that it leads before it answers a read",
    ORDERED | {"linearizable": "One order of all operations, reads included, explains every answer."},
)


def _choose_row(settings: Settings, nodes_max: int, has_promotion: bool) -> PromiseRow:
    if settings.failover == "manual":
        return MANUAL
    if has_promotion:
        return PROMOTED
    if settings.level == "received":
        return RECEIVED
    if settings.replication == "semi-sync":
        if settings.semi_sync_timeout_us:
            return ASYNC  # After the timeout, nothing else is needed.
        # While a replica moves, its shard has one more.
        voters_max = (settings.replication_factor or nodes_max) + (settings.shards > 1)
        return MAJORITY if settings.semi_sync_followers >= voters_max // 2 else SEMI_SYNC
    if settings.replication == "quorum":
        return PROVEN_READS if proves_reads(settings) else QUORUM
    return SYNC if settings.replication == "sync" else ASYNC


PROFILE = Profile(
    draw=lambda policy, random, general: general,
    switches=safety_switches("votes"),
    rows=(MANUAL, PROMOTED, RECEIVED, ASYNC, SEMI_SYNC, MAJORITY, SYNC, QUORUM, PROVEN_READS),
    choose_row=_choose_row,
)
