"""Streaming's part of the visible state: senders, slots, the leader key and the watchdogs."""

from __future__ import annotations

from typing import Any

from server.observers.schema.cluster import ClusterState
from server.observers.schema.nodes import ActorStatus
from server.observers.view.actors import show_statuses
from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.observers.view.messages import SignalFold
from server.observers.view.search_index import SearchIndexFold
from server.simulator.cluster import events
from server.simulator.cluster.messages import AppendEntries, AppendEntriesReply
from server.simulator.cluster.protocols.primary.agents.watchdog import watchdog_timeout_us
from server.simulator.cluster.search_index.signals import ConfirmPosition, DecodedChanges
from server.simulator.cluster.versions import implied_settings

_IMPLIED = implied_settings("primary")
"""The values of the settings that a run's state leaves out."""


class SenderFold(Fold):
    """Keeps `senders` and `leader_key` up to date. Streaming has only one shard."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._replies: dict[int, tuple[int, int, int]] = {}
        """The received, flushed and applied positions in the reports on their way, by message."""

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        match event.message:
            case AppendEntries(entries=[*_, last]):
                self._advance(event.source, event.target, sent=last.index)
            case AppendEntriesReply(success=True) as reply:
                self._replies[event.message_id] = (
                    reply.received_index,
                    reply.flushed_index,
                    reply.applied_index,
                )
            case DecodedChanges(position=position):
                self._advance(event.source, event.target, sent=position)
            case ConfirmPosition(position=position):
                self._replies[event.message_id] = position, position, position

    @on(events.MessageDelivered)
    def _on_delivered(self, event: events.MessageDelivered) -> None:
        if reply := self._replies.pop(event.message_id, None):
            write, flush, replay = reply
            self._advance(event.target, event.source, sent=write, write=write, flush=flush, replay=replay)

    @on(events.MessageDropped)
    def _on_dropped(self, event: events.MessageDropped) -> None:
        self._replies.pop(event.message_id, None)

    @on(events.LeaderKeyChanged)
    def _on_key(self, event: events.LeaderKeyChanged) -> None:
        holder = event.node if event.until_us else None
        key = {**self.state.get("leader_key", {}), "holder": holder, "until_us": event.until_us}
        key["changed_us"] = event.at_us
        if holder:
            key.pop("failsafe", None)
        self.document.set(["leader_key"], key)
        show_statuses(self.document)

    @on(events.SyncStandbyNoted)
    def _on_noted(self, event: events.SyncStandbyNoted) -> None:
        self.document.set(["leader_key", "sync_standby"], event.standby)
        show_statuses(self.document)

    @on(events.AgentDecided)
    def _on_decided(self, event: events.AgentDecided) -> None:
        if event.reason == "failsafe":
            self.document.set(["leader_key", "failsafe"], event.node)
            show_statuses(self.document)

    @on(events.SendersChanged)
    def _on_senders(self, event: events.SendersChanged) -> None:
        rows = [row._asdict() for row in event.senders]
        self.document.set(_path(event.node), {row.pop("standby"): row for row in rows})

    @on(events.NodeKilled, events.LeaderStepped)
    def _on_primary_gone(self, event: events.NodeKilled | events.LeaderStepped) -> None:
        if self.state.get("leader_key", {}).get("failsafe") == event.node:
            self.document.delete(["leader_key", "failsafe"])
            show_statuses(self.document)
        if self._rows(event.node):
            self.document.set(_path(event.node), {})

    def _rows(self, primary: str) -> dict[str, Any]:
        rows: dict[str, Any] = (self.document.replica(primary, 0) or {}).get("senders", {})
        return rows

    def _advance(self, primary: str, standby: str, **positions: int) -> None:
        row = self._rows(primary).get(standby)
        for name, index in positions.items():
            if row is not None and index > row[name]:
                self.document.set([*_path(primary), standby, name], index)


class RetentionFold(Fold):
    """Keeps `retention` and `stopped` up to date."""

    @on(events.LogRetained)
    def _on_retained(self, event: events.LogRetained) -> None:
        retention = {"recycled_index": event.recycled_index, "slots": dict(event.slots)}
        path = ["nodes", event.node, "replicas", 0]
        replica = self.document.at(path)
        self.document.set([*path, "retention"], retention)
        self.document.set([*path, "recycled_index"], event.recycled_index)
        # Only the end of a base backup takes more from a log than `keep-log` allows.
        kept = (_IMPLIED | self.state["settings"])["keep-log"]
        if replica["log"] and event.recycled_index > max(0, replica["log"][-1]["index"] - kept):
            self.document.set([*path, "snapshot_index"], event.recycled_index)

    @on(events.ReplicationStopped, events.ReplicationStarted, events.LeaderStarted)
    def _on_stopped(self, event: Any) -> None:
        reason = event.reason if isinstance(event, events.ReplicationStopped) else None
        if reason != (self.document.replica(event.node, 0) or {}).get("stopped"):
            self.document.set(["nodes", event.node, "replicas", 0, "stopped"], reason)


class WatchdogFold(Fold):
    """Keeps each node's `watchdog` up to date.

    No event says that an agent has restarted the countdown, because one would shift the positions in older
    links. It does so when its node begins to lead, and whenever the store confirms its key.
    """

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._renewals: dict[str, int] = {}
        """The number of each agent's newest request, if that's for the key."""
        self._confirmations: dict[int, int] = {}
        """The store's answers that name their target as the holder: the request's number, by message."""

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        message: Any = event.message
        if message.kind != "lease":
            return
        if message.is_answer:
            if message.holder == event.target:
                self._confirmations[event.message_id] = message.number
        else:
            self._renewals[event.source] = message.number if message.action in ("renew", "take") else -1

    @on(events.MessageDelivered, events.MessageDropped)
    def _on_arrived(self, event: events.MessageDelivered | events.MessageDropped) -> None:
        number = self._confirmations.pop(event.message_id, None)
        if isinstance(event, events.MessageDelivered) and number == self._renewals.get(event.target, -1):
            self._restart(event.target, event.at_us)

    @on(events.LeaderStarted)
    def _on_started(self, event: events.LeaderStarted) -> None:
        self._restart(event.node, event.at_us)

    @on(events.AgentDecided)
    def _on_decided(self, event: events.AgentDecided) -> None:
        if event.reason == "watchdog":
            self._set(event.node, {"until_us": event.at_us, "has_fired": True})
        elif event.reason == "failsafe":  # From now on, the other agents' answers restart it.
            self._set(event.node, None)

    @on(events.LeaderStepped, events.NodeKilled, events.NodeRestarted)
    def _on_ended(self, event: events.LeaderStepped | events.NodeKilled | events.NodeRestarted) -> None:
        watchdog = self.state["nodes"].get(event.node, {}).get("watchdog")
        if watchdog and (not watchdog["has_fired"] or isinstance(event, events.NodeRestarted)):
            self._set(event.node, None)

    def _restart(self, node: str, at_us: int) -> None:
        replica = self.document.replica(node, 0)
        if not self.state["settings"].get("agents") or replica is None or replica["role"] != "leader":
            return
        settings = _IMPLIED | self.state["settings"] | self.state["nodes"][node]["settings"]
        timeout_us = watchdog_timeout_us(settings["key-lifetime"], settings["agent-interval"])
        is_on = settings["agent-watchdog"] and not settings["agent-pause"]
        self._set(
            node, {"until_us": at_us + timeout_us, "has_fired": False} if is_on and timeout_us else None
        )

    def _set(self, node: str, watchdog: dict[str, Any] | None) -> None:
        if watchdog is not None:
            self.document.set(["nodes", node, "watchdog"], watchdog)
        elif "watchdog" in self.state["nodes"][node]:
            self.document.delete(["nodes", node, "watchdog"])


def _path(primary: str) -> list[Any]:
    return ["nodes", primary, "replicas", 0, "senders"]


def store_status(state: ClusterState, address: str) -> ActorStatus:
    """Say who holds the leader key, and which standby the store names as synchronous."""
    key = state.get("leader_key")
    if key and "failsafe" in key:
        return {"says": f"failsafe: {key['failsafe']} leads", "is_needed": False}
    holder, standby = (key["holder"], key.get("sync_standby")) if key else (None, None)
    if state["settings"].get("agent-sync"):
        return {"says": f"key: {holder or 'free'}, sync: {standby or 'none'}", "is_needed": not holder}
    return {"says": f"{holder} holds the key" if holder else "the key is free", "is_needed": not holder}


FOLDS = (SignalFold, SenderFold, RetentionFold, WatchdogFold, SearchIndexFold)
