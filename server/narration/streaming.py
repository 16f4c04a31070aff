"""Captions for streaming replication. They replace the general ones."""

from __future__ import annotations

from server.cluster import events
from server.cluster.events import Event
from server.narration import agents, replication
from server.narration.memory import Memory
from server.narration.replication import Teller
from server.narration.words import Telling, info

_TOOL = " with the rewind tool"


def _recognised(memory: Memory, event: events.LeaderRecognised) -> Telling | None:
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


TELLERS: dict[type[Event], Teller] = {
    **agents.TELLERS,
    events.LeaderRecognised: _recognised,
    events.StandbyDiverged: lambda memory, event: replication.diverged(memory, event, _TOOL),
    events.SemiSyncAdjusted: lambda memory, event: None,  # The caption about its connections says it.
    events.EntryAppended: _appended,
    events.CommitAdvanced: lambda memory, event: None,
    events.LogTruncated: _truncated,
}
