"""The story of *Share the reads*: what the columns show about followers, and what to try next.

It keeps no position. Each step follows from the measured cluster, so the dials, the plain buttons, *Undo*
and links can all lead to any of them.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from server.account.account import Account
from server.cluster.commands import StartLoad
from server.cluster.phrases import capital
from server.cluster.settings import SECOND
from server.language import print_command
from server.schema import ClusterState, DemandState, GuideState, OfferState
from server.view.remedies import more_followers, offer, repair
from server.view.shortfalls import Shortfall, idle_follower, readers

TOO_MANY_WRITES = 1.5
"""In capacities of a node: too many for one shard, but not for two."""


def guide(
    state: ClusterState,
    account: Account,
    demand: DemandState,
    shortfall: Shortfall | None,
    loads: Sequence[StartLoad],
) -> GuideState | None:
    """Return the diagnosis or, if all gets through, the present step. None if there's nothing to say."""
    capacity, has_shards = state["settings"]["capacity"], state["settings"]["shards"] > 1
    writes = sum(SECOND / each.interval_us for each in loads if each.operation_kind == "write")
    if shortfall is not None:
        is_full_of_writes = shortfall.cause == "capacity" and writes >= capacity and not has_shards
        if is_full_of_writes and (revival := repair(account, state["nodes"])):
            return step("The leader can't take this many writes. Would one more follower help?", revival)
        return step(shortfall.advice or capital(shortfall.because), shortfall.remedy)
    if not capacity or not account.family.has_log or account.rivals():
        return None
    if idle := idle_follower(state, account, account.running(0)):
        return step(idle.because, idle.remedy)
    if demand["served"] is None or account.cuts:
        return None
    if has_shards:
        says = "Each shard takes only part of the writes. Followers share the reads; shards share the writes."
        return step(says) if writes > capacity else None
    return None if "story" in demand else _shared(state, account, loads)


def step(says: str, action: OfferState | None = None) -> GuideState:
    """Return a sentence with its button."""
    return {"says": says, "action": action}


def _shared(state: ClusterState, account: Account, loads: Sequence[StartLoad]) -> GuideState | None:
    running, leader = account.running(0), account.leader()
    if len(running) < 2 or set(running) != readers(state) or not loads or leader is None:
        return None
    if dead := next((name for name in state["nodes"] if account.state(name) == "dead"), None):
        interval_us = round(SECOND / (TOO_MANY_WRITES * state["settings"]["capacity"]))
        writes = replace(loads[0], operation_kind="write", interval_us=interval_us, route=None)
        says = f"{dead} is dead, and the others have taken over its reads. Can followers share writes, too?"
        return step(says, offer("Swap reads for writes", "load stop", print_command(writes)))
    if len(running) <= state["settings"]["nodes"]:
        says = f"Now {len(running)} nodes share the reads. What would one more change?"
        return step(says, more_followers(state, account))
    victim = [name for name in running if name != leader][-2:][0]
    says = f"With {len(running)} nodes, each answers fewer reads. But each still applies every write."
    return step(says, offer(f"Kill {victim}", f"kill {victim}"))
