"""Captions for regions. What happens to all machines of one gets a single caption."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from server.observers.narration.memory import Memory
from server.observers.narration.words import Telling, bad, info, listed, named
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import EXACT, capital, conjugated, duration, mention

_CHANGES = {
    "killed": ("goes dark", "dead"),
    "restarted": ("has power again", "back"),
    "paused": ("freezes", "paused"),
    "resumed": ("wakes up", "running again"),
}


def switch(event: events.RegionSwitched) -> str:
    """Return `West goes dark: A and B are dead.`"""
    happens, condition = _CHANGES[event.change]
    nodes = f"{listed(event.nodes)} {conjugated(len(event.nodes), 'are')}"
    return f"{mention(event.region)} {happens}: {nodes} {condition}."


def move(event: events.RegionEntered) -> str:
    """Return `A and client 1 are now in West.`"""
    who = listed([named(each) for each in event.addresses])
    return f"{capital(who)} {conjugated(len(event.addresses), 'are')} now in {mention(event.region)}."


def distance(event: events.RegionDistanced) -> str:
    """Return `Messages between West and East now take 32 ms.`"""
    one, other = mention(event.region), mention(event.other)
    where = f"from {one} to {other}" if event.one_way else f"between {one} and {other}"
    return f"Messages {where} now take {duration(event.latency_us, EXACT)}."


def cut_off(command: commands.Command | None, names: Sequence[str]) -> str | None:
    """Return `West is cut off` if a command does just that. `names` are those of the run's regions."""
    if not isinstance(command, commands.Partition) or [len(group) for group in command.groups] != [1]:
        return None
    name = (commands.region_named(command.groups[0][0]) or "").casefold()
    return next((f"{mention(each)} is cut off" for each in names if each.casefold() == name), None)


def _switched(memory: Memory, event: events.RegionSwitched) -> Telling:
    if event.change in ("restarted", "resumed"):
        return info(switch(event))
    leader = None if memory.is_sharded else memory.leader()
    return bad(switch(event) + (f" {leader} was the leader." if leader in event.nodes else ""))


def _added(memory: Memory, event: events.RegionAdded) -> Telling | None:
    is_asked = isinstance(memory.command, commands.AddRegion)
    return info(f"{mention(event.region)} is a new region, and still empty.") if is_asked else None


TELLERS: dict[type[Event], Callable[[Memory, Any], Telling | None]] = {
    events.RegionAdded: _added,
    events.RegionRemoved: lambda memory, event: info(f"{mention(event.region)} is no longer a region."),
    events.RegionEntered: lambda memory, event: info(move(event)),
    events.RegionDistanced: lambda memory, event: info(distance(event)),
    events.RegionSwitched: _switched,
}
