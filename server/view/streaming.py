"""Streaming's part of the visible state: each primary's `pg_stat_replication`, and the agents' leader key."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from server.cluster import events
from server.cluster.messages import AppendEntries, AppendEntriesReply, Signal

Change = tuple[list[Any], Any]
"""A path in the visible state, and its new value."""


class SenderSurvey:
    """Keeps `senders` and `leader_key` up to date in a visible state. Streaming has only one shard."""

    def __init__(self, state: dict[str, Any]) -> None:
        self._state = state
        self._replies: dict[int, AppendEntriesReply] = {}
        """The standbys' reports on their way, by message."""

    def observe(self, event: events.Event) -> Iterator[Change]:
        """Yield what an event changes."""
        match event:
            case events.MessageSent(message=AppendEntries(entries=[*_, last])):
                yield from self._advance(event.source, event.target, sent=last.index)
            case events.MessageSent(message=AppendEntriesReply(success=True) as sent):
                self._replies[event.message_id] = sent
            case events.MessageDelivered() if reply := self._replies.pop(event.message_id, None):
                yield from self._advance(
                    event.target, event.source, sent=reply.received_index,
                    write=reply.received_index, flush=reply.flushed_index, replay=reply.applied_index,
                )  # fmt: skip
            case events.MessageDropped():
                self._replies.pop(event.message_id, None)
            case events.MessageSent(message=Signal(is_routine=False)):
                yield ["messages", str(event.message_id), "count"], 1
            case events.LeaderKeyChanged(until_us=until_us):
                yield ["leader_key"], {"holder": event.node if until_us else None, "until_us": until_us}
            case events.SendersChanged():
                rows = [row._asdict() for row in event.senders]
                yield _path(event.node), {row.pop("standby"): row for row in rows}
            case events.NodeKilled() | events.LeaderStepped() if self._rows(event.node):
                yield _path(event.node), {}

    def _rows(self, primary: str) -> dict[str, Any]:
        node = self._state["nodes"].get(primary)
        return (node["replicas"][0] or {}).get("senders", {}) if node else {}

    def _advance(self, primary: str, standby: str, **positions: int) -> Iterator[Change]:
        row = self._rows(primary).get(standby)
        for name, index in positions.items():
            if row is not None and index > row[name]:
                yield [*_path(primary), standby, name], index


def _path(primary: str) -> list[Any]:
    return ["nodes", primary, "replicas", 0, "senders"]
