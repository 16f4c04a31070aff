"""The visible state of a cluster with a backlog and Sentinels."""

from __future__ import annotations

from operator import itemgetter
from typing import Any

from server.observers.view.document import Document, StateDocument
from server.observers.view.fold import Fold, on
from server.observers.view.logs import SNAPSHOT_SHOWN, shown_entry
from server.observers.view.messages import operations_of, show_confirmation
from server.simulator.cluster import events
from server.simulator.cluster.messages import LogEntry
from server.simulator.cluster.protocols.backlog.messages import (
    ConnectionSignal,
    DownAnswer,
    OffsetReport,
    Resync,
    StreamedWrites,
)

_BLANK_INFO = {"link": "down", "connected": [], "good": [], "needed": 0, "sync_full": 0, "sync_partial_ok": 0}
_BESIDE_FAILOVER = ("silent", "answered", "sdown", "odown", "up", "votes")
_IN_FAILOVER = ("asks", "elected", "forced", "selects")


class BacklogFold(Fold):
    """Adds `sentinels`, each replica's `info`, and the offsets that a master knows."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._reports: dict[int, OffsetReport] = {}
        """The replicas' reports in flight, by message."""
        self._saved: dict[str, list[Document]] = {}
        """The newest entries on each node's disk."""

    def _info(self, node: str) -> Document:
        info: Document = self.state["nodes"][node]["replicas"][0]["info"]
        return info

    def _show_info(self, node: str, **fields: Any) -> None:
        self.document.set(["nodes", node, "replicas", 0, "info"], self._info(node) | fields)

    @on(events.NodeAdded, events.NodeKilled)
    def _on_process(self, event: events.NodeAdded | events.NodeKilled) -> None:
        self.document.set(["nodes", event.node, "replicas", 0, "info"], dict(_BLANK_INFO))

    @on(events.LeaderStarted)
    def _on_leader_started(self, event: events.LeaderStarted) -> None:
        self._show_info(event.node, link="down")

    @on(events.LogFlushed)
    def _on_saved(self, event: events.LogFlushed) -> None:
        self._saved[event.node] = self.state["nodes"][event.node]["replicas"][0]["log"][-SNAPSHOT_SHOWN:]

    @on(events.LogTruncated)
    def _on_truncated(self, event: events.LogTruncated) -> None:
        """Show the log's new end, even if it lies before all the entries that were shown."""
        replica = self.state["nodes"][event.node]["replicas"][0]
        if not replica["log"] and event.from_index > 1:
            master = self.document.replica(replica["leader"], 0) if event.reason == "conflict" else None
            known = master["log"] if master else self._saved.get(event.node, [])
            kept = [entry for entry in known if entry["index"] < event.from_index]
            self.document.set_replica(event.node, 0, "log", kept[-SNAPSHOT_SHOWN:])

    @on(events.StoreRebuilt)
    def _on_loaded(self, event: events.StoreRebuilt) -> None:
        """Show the end of a dump that no event told of, because it was saved beside an append-only file."""
        if event.applied_index and not self.state["nodes"][event.node]["replicas"][0]["log"]:
            key, value, index, term = max(event.store, key=itemgetter(2), default=("", "", 0, 1))
            entry = LogEntry(index, term, "write", key, value, None, None)
            if index < event.applied_index:  # Its last write left no value.
                entry = LogEntry(event.applied_index, term, "noop", None, None, None, None)
            self.document.set_replica(event.node, 0, "log", [shown_entry(entry)])

    @on(events.MasterLinkChanged)
    def _on_link(self, event: events.MasterLinkChanged) -> None:
        self._show_info(event.node, link=event.status)

    @on(events.ResyncStarted)
    def _on_resync(self, event: events.ResyncStarted) -> None:
        counter = "sync_partial_ok" if event.reason == "backlog" else "sync_full"
        self._show_info(event.node, **{counter: self._info(event.node)[counter] + 1})
        if counter == "sync_full" and event.replica in self.state["nodes"]:
            if self.state["nodes"][event.replica]["replicas"][0]["leader"] == event.node:
                self._show_info(event.replica, link="sync")
            self._show_progress(event.node, event.replica, 0, 0)

    @on(events.ReplicasCounted)
    def _on_counted(self, event: events.ReplicasCounted) -> None:
        self._show_info(
            event.node, connected=list(event.connected), good=list(event.good), needed=event.needed
        )

    @on(events.SentinelChanged)
    def _on_sentinel(self, event: events.SentinelChanged) -> None:
        before = self.state.get("sentinels", {})
        was_failing_over = event.step in _BESIDE_FAILOVER and before[event.sentinel]["failover"]
        sentinel = {
            "state": "dead" if event.step == "killed" else "up",
            "master": event.master,
            "opinion": event.opinion,
            "failover": event.step if event.step in _IN_FAILOVER else was_failing_over or None,
        }
        self.document.set(["sentinels"], before | {event.sentinel: sentinel})

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        message, document, name = event.message, self.document, str(event.message_id)
        if type(message) is OffsetReport:
            self._reports[event.message_id] = message
            if document.is_drawn:
                show_confirmation(document, event, message.applied_index)
        if not document.is_drawn or getattr(message, "is_routine", True):
            return
        if type(message) not in (StreamedWrites, OffsetReport):
            document.set_field("messages", name, "count", 1)
        if isinstance(message, ConnectionSignal):
            speaker = document.replica(
                event.source if type(message) in (StreamedWrites, Resync) else event.target, 0
            )
            document.set_field("messages", name, "lane", speaker["lane"] if speaker else None)
        if type(message) is StreamedWrites:
            document.set_field("messages", name, "term", message.entries[0].term)
        elif type(message) is Resync:
            document.set_field("messages", name, "term", message.history)
            if rest := message.rest:
                several = {"first": rest[0].label, "more": len(rest) - 1} if rest[1:] else {}
                carried = {
                    "count": len(rest),
                    "last_index": rest[-1].index,
                    "operations": operations_of(rest),
                }
                document.update("messages", name, carried | several)
        elif type(message) is DownAnswer and message.vote:
            document.set_field("messages", name, "success", message.vote[1] == event.target)

    @on(events.MessageDelivered, events.MessageDropped)
    def _on_arrived(self, event: events.MessageDelivered | events.MessageDropped) -> None:
        report = self._reports.pop(event.message_id, None)
        if report is not None and type(event) is events.MessageDelivered:
            self._show_progress(event.target, event.source, report.applied_index, report.flushed_index)

    def _show_progress(self, master: str, replica: str, applied_index: int, flushed_index: int) -> None:
        """Show `next` one past a replica's append-only file, which is all that `WAITAOF` counts."""
        for field, index in (("next", flushed_index + 1), ("match", applied_index), ("held", applied_index)):
            self.document.set_progress(master, 0, replica, field, index)


FOLDS = (BacklogFold,)
