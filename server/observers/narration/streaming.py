"""Captions for streaming replication. They replace the general ones."""

from __future__ import annotations

from server.observers.narration import agents, replication, search_index
from server.observers.narration.memory import Memory
from server.observers.narration.replication import Teller
from server.observers.narration.words import Telling, bad, good, info, listed, named, with_more
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event

_TOOL = " with the rewind tool"


def _recognised(memory: Memory, event: events.LeaderRecognised) -> Telling | None:
    if memory.caused_by_command(event, commands.SetUpstream):
        return info(f"{event.node} is told to stream from {event.leader}.")
    telling = replication.TELLERS[type(event)](memory, event)
    if telling is None or not memory.settings.get("agents"):
        return telling
    plain = f"{event.node}'s agent points it at {event.leader}, which has the leader key."
    return info(plain, telling.precise)


def _appended(memory: Memory, event: events.EntryAppended) -> Telling | None:
    telling = replication.TELLERS[type(event)](memory, event)
    if telling is None or event.entry.kind != "noop":
        return telling
    plain = f"{event.node} marks the point in its log where term {event.entry.term} branches off."
    return info(plain, telling.precise)


def _truncated(memory: Memory, event: events.LogTruncated) -> Telling:
    return replication.truncated(memory, event, _TOOL if event.reason == "rewind" else "")


def _replaying(memory: Memory, event: events.StandbyReplaying) -> Telling:
    return info(
        f"{event.node} won't connect to {event.upstream} until it has replayed its own log, "
        "and its delay holds that up."
    )


def _stopped(memory: Memory, event: events.ReplicationStopped) -> Telling:
    node = event.node
    return bad(f"{node} needs log entries that have been recycled. It stays behind until you rebuild it.")


def _snapshot(memory: Memory, event: events.SnapshotInstalled) -> Telling | None:
    telling = replication.TELLERS[type(event)](memory, event)
    if telling is None or memory.settings.get("agents"):
        return telling
    return info(
        f"{event.node} gets a base backup of {event.leader}, and streams from there.", telling.precise
    )


def _retained(memory: Memory, event: events.LogRetained) -> Telling | None:
    node, before, now = event.node, memory.slots.get(event.node, {}), dict(event.slots)
    if new := [named(name) for name in now if name not in before]:
        return info(f"{node} has a slot for {new[0]}: from now on, it keeps its log until {new[0]} has it.")
    if dropped := [named(name) for name in before if name not in now]:
        return info(f"{node} no longer keeps its log for {listed(dropped)}.")
    if lost := [named(name) for name in now if now[name] is None and before[name] is not None]:
        return bad(f"{node} gives up the slot for {listed(lost)}, which needs more log than a slot may keep.")
    return None


def _filled(memory: Memory, event: events.DiskFilled) -> Telling:
    standby, held = memory.fullest_slot(event.node) or ("", 0)
    is_held = held > int(memory.settings["keep-log"])
    why = f"The slot for {named(standby)} holds {held} of its {event.size} MB." if is_held else ""
    return bad(with_more(f"{event.node}'s disk is full, so it can't write its log and stops.", why))


TELLERS: dict[type[Event], Teller] = {
    **agents.TELLERS,
    **search_index.TELLERS,
    events.LeaderRecognised: _recognised,
    events.StandbyDiverged: lambda memory, event: replication.diverged(memory, event, _TOOL),
    events.SemiSyncAdjusted: lambda memory, event: None,  # The caption about its connections says it.
    events.EntryAppended: _appended,
    events.CommitAdvanced: lambda memory, event: None,
    events.LogTruncated: _truncated,
    events.StandbyReplaying: _replaying,
    events.ReplicationStopped: _stopped,
    events.ReplicationStarted: lambda memory, event: good(f"{event.node} can copy {event.leader} again."),
    events.SnapshotInstalled: _snapshot,
    events.LogRetained: _retained,
    events.DiskFilled: _filled,
}
