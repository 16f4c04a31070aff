"""Says whether the leader's writes still reach a node, so that the page never says "not yet" for never."""

from __future__ import annotations

from server.observers.mechanisms.context import Context
from server.observers.mechanisms.upstreams import stoppage
from server.observers.schema.cluster import ClusterState


def is_stranded(state: ClusterState, node: str, shard: int, run: Context) -> bool:
    """Return whether a node gets none of its leader's writes until something is repaired.

    In some families, a follower copies the node that it's pointed at, which may be another follower or a
    leader that has been replaced. Every node and link on the way from the leader has to work."""
    leader, has_upstreams = state["leaders"][shard], run.account.rules.has_upstreams
    current: str | None = node
    for _ in state["nodes"]:  # Followers can be pointed at each other.
        if current is None or (machine := state["nodes"].get(current)) is None:
            break
        replica = machine["replicas"][shard]
        if replica is None or machine["state"] != "up" or machine["fenced"]:
            break
        if current == leader:
            return False
        source = replica["leader"] if has_upstreams else leader
        has_stopped = replica["role"] == "leader" or (has_upstreams and stoppage(run, current) is not None)
        links = (state["links"].get(ends) for ends in (f"{source}>{current}", f"{current}>{source}"))
        if has_stopped or any(link and (link["cut"] or link["loss_percent"] == 100) for link in links):
            break
        current = source
    return True
