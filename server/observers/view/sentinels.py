"""The words in a Sentinel's box."""

from __future__ import annotations

import math

from server.observers.schema.cluster import ClusterState
from server.observers.schema.nodes import ActorStatus
from server.simulator.cluster.actor_profiles import sentinel_votes_needed
from server.simulator.cluster.phrases import EXACT, duration


def sentinel_status(state: ClusterState, address: str) -> ActorStatus:
    """Say what a Sentinel believes, with the count that it needs next."""
    if "sentinels" not in state or address not in state["sentinels"]:
        return {"says": "starting", "is_needed": False}
    sentinel, quorum = state["sentinels"][address], int(state["settings"]["watcher-quorum"])
    master, opinion = sentinel["master"], sentinel["opinion"]
    if sentinel["failover"] == "asks":
        return {"says": f"needs {sentinel_votes_needed(quorum)} votes", "is_needed": True}
    if sentinel["failover"]:
        return {"says": "failing over", "is_needed": True}
    if opinion in ("sdown", "odown"):
        count = "agreed" if opinion == "odown" else f"1 of {quorum}"
        return {"says": f"{master} down · {count}", "is_needed": True}
    if opinion == "silent":
        wait = duration(int(state["settings"]["down-after"]), EXACT)
        return {"says": f"{master} silent · waits {wait}", "brief": f"{master} is silent", "is_needed": False}
    news, watches = _cuts(state, address) or _preference(state, master), f"watches {master}"
    return {"says": f"{watches} · {news or f'quorum {quorum}'}", "brief": news or watches, "is_needed": False}


def _cuts(state: ClusterState, address: str) -> str:
    cut = {name for name, link in state["links"].items() if link["cut"]}
    ends = [
        end for end in (*state["nodes"], *state["actors"]) if {f"{address}>{end}", f"{end}>{address}"} & cut
    ]
    return f"cut: {' '.join(ends)}" if ends else ""


def _preference(state: ClusterState, master: str) -> str:
    """Name the replica whose priority beats all others', if there is one."""
    ranks = sorted(
        ((state["settings"] | node["settings"])["promotion-rank"] or math.inf, name)
        for name, node in state["nodes"].items()
        if name != master
    )
    return f"prefers {ranks[0][1]}" if len(ranks) > 1 and ranks[0][0] < ranks[1][0] else ""
