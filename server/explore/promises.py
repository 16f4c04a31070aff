"""The promises of each replication policy. `explore`, the pages and the tests all read this table.

A promise depends on all settings of a run (`row_of`), because a policy's name alone means little. Semi-sync
with too few followers may lose acknowledged writes, and so may any policy with manual failover. That's not a
bug in the program.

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
- With the protocol `fetch`, every replica that can win a clean election has every committed entry. That only
  holds if no crash takes an entry away: replicas confirm entries before they flush them.
"""

from __future__ import annotations

from server.cluster import Settings

POLICIES = ("async", "semi-sync", "quorum", "sync")
"""Values of the `replication` setting that can be explored, in the order of reports."""

_ALWAYS = {
    "one_leader_per_term": "No term ever has two leaders.",
    "log_matching": "Two logs that share an entry are identical up to it.",
    "runs_on": "The program itself never fails, whatever people and the network do.",
    "available": "Once all faults are over, the cluster answers writes again.",
    "copies_agree": "Once all faults are over, all replicas have the same log and the same values.",
}
_COMMITTED = {
    **_ALWAYS,
    "committed_never_lost": "Every new leader has every committed entry.",
    "state_machine_agreement": "No two nodes treat different entries at one index as committed.",
}
_DURABLE = {
    **_COMMITTED,
    "durable": "No acknowledged write is ever lost, whatever crashes or is cut off.",
}
_COMMITTED_FIRST = {"acknowledged_is_committed": "A client is told OK only once its write is committed."}
_QUORUM = {
    **_DURABLE,
    **_COMMITTED_FIRST,
    "writes_linearizable": "One order of all writes, cas and deletes explains all their answers.",
}

PROMISES: dict[str, dict[str, str]] = {
    "manual": _ALWAYS,
    "promoted": _ALWAYS,
    "received": _ALWAYS,
    "async": _COMMITTED,
    "semi-sync": _COMMITTED,
    "semi-sync majority": _DURABLE,
    "sync": {**_DURABLE, **_COMMITTED_FIRST},
    "unclean": _ALWAYS,
    "in-sync": _QUORUM,
    "quorum": _QUORUM,
    "quorum proven reads": {
        **_QUORUM,
        "linearizable": "One order of all operations, reads included, explains every answer.",
    },
}
"""The promises of each row: a key (usually one of `Judges.verdicts()`) and a sentence that states it."""

_OWN_WRITES = {"read_your_writes": "No read misses a write that its client was told had succeeded."}
_BACKWARDS = {"monotonic_reads": "No client reads an older value of a key after a newer one."}
_BOUND = {"bounded_staleness": "No read misses a write acknowledged longer ago than the bound allows."}

SESSION_PROMISES: dict[str, dict[str, str]] = {
    "none": {},
    "read-your-writes": _OWN_WRITES,
    "monotonic-reads": _BACKWARDS,
    "both": {**_OWN_WRITES, **_BACKWARDS},
    "bounded-staleness": _BOUND,
}
"""Additional promises in the rows of `quorum`, by value of the `session` setting."""

SENTENCES: dict[str, str] = {
    key: says for rows in (PROMISES, SESSION_PROMISES) for row in rows.values() for key, says in row.items()
}
"""The sentence that states each promise."""

ROWS: dict[str, str] = {
    "manual": "an operator promotes leaders, perhaps one that's behind",
    "promoted": "nodes elect their leaders, but an operator has promoted one too",
    "received": "followers count once they have an entry in memory",
    "async": "the leader's own disk is enough",
    "semi-sync": "fewer nodes than a majority are enough",
    "semi-sync majority": "the leader and enough followers to make a majority",
    "sync": "every node has all acknowledged writes",
    "unclean": "the controller may elect a replica that is out of sync",
    "in-sync": "every replica in sync has all acknowledged writes",
    "quorum": "a majority has all acknowledged writes",
    "quorum proven reads": "the same, and a leader proves that it leads before it answers a read",
}
"""Each row of `PROMISES` in a few words."""


def row_of(settings: Settings, nodes_max: int, has_promotion: bool = False) -> str:
    """Return the row of `PROMISES` for a run that never has more than `nodes_max` nodes."""
    if settings.failover == "manual":
        return "manual"
    if has_promotion:
        return "promoted"
    if settings.protocol == "fetch":
        if settings.unclean_election or settings.flush_us:
            return "unclean" if settings.unclean_election else "received"
        return "in-sync" if settings.wait_for == "in-sync" else "async"
    if settings.level == "received":
        return "received"
    if settings.replication == "semi-sync" and settings.semi_sync_timeout_us:
        return "async"  # After the timeout, nothing else is needed.
    if settings.replication == "semi-sync":
        is_majority = settings.semi_sync_followers >= nodes_max // 2
        return "semi-sync majority" if is_majority else "semi-sync"
    if settings.replication == "quorum" and proves_reads(settings):
        return "quorum proven reads"
    return settings.replication


def promises_of(settings: Settings, nodes_max: int, has_promotion: bool = False) -> dict[str, str]:
    """Return all promises that apply to a run: those of its row and, under `quorum`, of its session
    setting."""
    row = row_of(settings, nodes_max, has_promotion)
    sessions = SESSION_PROMISES[settings.session] if PROMISES[row].items() >= _QUORUM.items() else {}
    return {**PROMISES[row], **sessions}


def proves_reads(settings: Settings) -> bool:
    """Return whether every read goes to a leader that first proves its leadership, or has a lease."""
    if settings.leader_reads == "read-index-everywhere":
        return True
    return settings.reads == "leader" and settings.leader_reads in ("read-index", "lease")
