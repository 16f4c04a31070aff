"""The story of *Share the reads*: what the columns show about followers, and what to try next.

It keeps no position. Each step follows from the measured cluster, so the dials, the plain buttons, *Undo*
and links can all lead to any of them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from server.cluster.commands import StartLoad
from server.cluster.families import family_of
from server.cluster.phrases import counted
from server.cluster.settings import SECOND
from server.language import print_command
from server.language.facts import replicas_of
from server.schema import ClusterState, DemandState, GuideState, OfferState
from server.view.shortfalls import offer

BEHIND_FROM = 4
"""Fewer writes are just on their way."""
TOO_MANY_WRITES = 1.5
"""In capacities of a node: too many for one shard, but not for two."""


def guide(
    state: ClusterState, demand: DemandState, rates: Mapping[str, float], loads: Sequence[StartLoad]
) -> GuideState | None:
    """Return the present step, or None if there's nothing to say about followers."""
    settings, cause = state["settings"], demand["cause"]
    if not settings["capacity"] or not family_of(settings).has_log or len(state["nodes"]) == 1:
        return None
    is_served = demand["served"] == demand["offered"]
    if settings["shards"] > 1:
        is_split = is_served and rates["write"] > settings["capacity"]
        says = "Each shard takes only part of the writes. Followers share the reads; shards share the writes."
        return _step(says) if is_split else None
    if (leader := state["leaders"][0]) is None or _is_divided(state):
        return None
    if rates["write"] >= settings["capacity"]:
        return _too_many_writes(state, demand) if cause == "capacity" else None
    if cause == "reads-at-leader":
        says = f"{leader} answers every read, and it's full. Its followers have the data, and time to spare."
        return _step(says, demand["remedy"])
    if not rates["read"] or settings["reads"] == "leader":
        return None
    if (behind := _catching_up(state, leader)) is not None:
        return behind
    if cause == "capacity":
        return _step("There are too few running nodes for this many reads.", _more_followers(state))
    return _shared(state, leader, loads) if is_served else None


def _step(says: str, action: OfferState | None = None) -> GuideState:
    return {"says": says, "action": action}


def _is_divided(state: ClusterState) -> bool:
    """Return whether a cut link or a second leader may explain the columns better than the traffic does."""
    running = (each for name, each in replicas_of(state, 0).items() if state["nodes"][name]["state"] == "up")
    has_rivals = sum(each["role"] == "leader" for each in running) > 1
    return has_rivals or any(link["cut"] for link in state["links"].values())


def _dead(state: ClusterState) -> str | None:
    return next((name for name, node in state["nodes"].items() if node["state"] == "dead"), None)


def _more_followers(state: ClusterState) -> OfferState | None:
    if dead := _dead(state):
        return offer(f"Bring {dead} back", f"restart {dead}")
    settings = state["settings"]
    if state["next_node"] is None or settings["replication-factor"] or family_of(settings).followers_fetch:
        return None
    return offer("Add a follower", f"add {state['next_node']}")


def _readers(state: ClusterState) -> set[str]:
    """Return the nodes that have answered reads lately."""
    return {name for name, node in state["nodes"].items() if node["busy_percent"] > node["write_percent"]}


def _catching_up(state: ClusterState, leader: str) -> GuideState | None:
    replicas, readers = replicas_of(state, 0), _readers(state)
    for name, replica in replicas.items():
        count = replicas[leader]["applied_index"] - replica["applied_index"]
        if count >= BEHIND_FROM and state["nodes"][name]["state"] == "up" and name not in readers:
            return _step(f"{name} answers no reads yet. It still has {counted(count, 'write')} to apply.")
    return None


def _shared(state: ClusterState, leader: str, loads: Sequence[StartLoad]) -> GuideState | None:
    running = [name for name, node in state["nodes"].items() if node["state"] == "up"]
    if len(running) < 2 or set(running) != _readers(state) or not loads:
        return None
    if dead := _dead(state):
        interval_us = round(SECOND / (TOO_MANY_WRITES * state["settings"]["capacity"]))
        writes = replace(loads[0], operation_kind="write", interval_us=interval_us, route=None)
        says = f"{dead} is dead, and the others have taken over its reads. Can followers share writes, too?"
        return _step(says, offer("Swap reads for writes", "load stop", print_command(writes)))
    if len(running) <= state["settings"]["nodes"]:
        says = f"Now {len(running)} nodes share the reads. What would one more change?"
        return _step(says, _more_followers(state))
    victim = [name for name in running if name != leader][-2:][0]
    says = f"With {len(running)} nodes, each answers fewer reads. But each still applies every write."
    return _step(says, offer(f"Kill {victim}", f"kill {victim}"))


def _too_many_writes(state: ClusterState, demand: DemandState) -> GuideState:
    if _dead(state):
        says = "The leader can't take this many writes. Would one more follower help?"
        return _step(says, _more_followers(state))
    says = "No follower can help: each has to apply every write. For more writes, split the data into shards."
    return _step(says, demand["remedy"])
