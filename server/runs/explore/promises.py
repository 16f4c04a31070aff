"""The promises that a run can make, and the rows of them that several families share.

A promise depends on all settings of a run, because a policy's name alone means little. Semi-sync
with too few followers may lose acknowledged writes, and so may any policy with manual failover. That's not a
bug in the program. Each module in `families/` says which row a run is in, and why its promises hold.
"""

from __future__ import annotations

from typing import NamedTuple

from server.simulator.cluster import Settings

POLICIES = ("async", "semi-sync", "quorum", "sync")
"""Values of the `replication` setting that can be explored, in the order of reports."""


class PromiseRow(NamedTuple):
    """The runs that make the same promises."""

    name: str
    about: str
    """The row in a few words."""
    promises: dict[str, str]
    """For each promise: a key (usually one of `Judges.verdicts()`) and a sentence that states it."""


class Breach(NamedTuple):
    """A broken promise."""

    promise: str
    """Its key in a row."""
    at_us: int
    says: str
    operations: tuple[int, ...] = ()
    """The client operations involved."""
    nodes: tuple[str, ...] = ()
    """For replicas that differ: two of them."""
    shown_by: tuple[str, ...] = ()
    """If it was found once all faults were over: expressions that describe it, the plainest first."""


ALWAYS = {
    "one_leader_per_term": "No term ever has two leaders.",
    "log_matching": "Two logs that share an entry are identical up to it.",
    "runs_on": "The program itself never fails, whatever people and the network do.",
    "available": "Once all faults are over, the cluster answers writes again.",
    "copies_agree": "Once all faults are over, all replicas have the same log and the same values.",
}
COMMITTED = {
    **ALWAYS,
    "committed_never_lost": "Every new leader has every committed entry.",
    "state_machine_agreement": "No two nodes treat different entries at one index as committed.",
}
DURABLE = {
    **COMMITTED,
    "durable": "No acknowledged write is ever lost, whatever crashes or is cut off.",
}
COMMITTED_FIRST = {"acknowledged_is_committed": "A client is told OK only once its write is committed."}
ORDERED = {
    **DURABLE,
    **COMMITTED_FIRST,
    "writes_linearizable": "One order of all writes, cas and deletes explains all their answers.",
}

MANUAL = PromiseRow("manual", "an operator promotes leaders, perhaps one that's behind", ALWAYS)
PROMOTED = PromiseRow("promoted", "nodes elect their leaders, but an operator has promoted one too", ALWAYS)
RECEIVED = PromiseRow("received", "followers count once they have an entry in memory", ALWAYS)
ASYNC = PromiseRow("async", "the leader's own disk is enough", COMMITTED)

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
"""Additional promises in the rows with all of `ORDERED`, by value of the `session` setting."""

MOVES_END = {"moves_end": "Once all faults are over, keys and replicas that were moving arrive."}
"""An additional promise with several shards."""
KEYS_IN_PLACE = {"keys_in_place": "Once keys have moved, no shard has a key that belongs to another."}
"""An additional promise with several shards, in the rows with all of `COMMITTED`."""


def proves_reads(settings: Settings) -> bool:
    """Return whether every read goes to a leader that first proves its leadership, or has a lease."""
    if settings.leader_reads == "read-index-everywhere":
        return True
    return settings.reads == "leader" and settings.leader_reads in ("read-index", "lease")
