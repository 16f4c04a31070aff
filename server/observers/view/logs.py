"""The replicas' logs and stores in the visible state."""

from __future__ import annotations

from functools import cache

from server.observers.view.document import Document
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.families import family_of
from server.simulator.cluster.functions import Computed
from server.simulator.cluster.messages import (
    LogEntry,
)

SNAPSHOT_SHOWN = 50
"""How many entries behind a snapshot the log of a replica shows that has just installed it."""
DISCARDED_SHOWN = 50
"""How many discarded entries a replica shows."""
SHARD_ENTRIES_SHOWN = 40
"""Shards divide the shown entries among them, but each log shows up to this many in any case."""


class LogFold(Fold):
    """Keeps each replica's log, its marks and its store up to date."""

    @on(events.EntryAppended, events.EntryReceived)
    def _on_entry(self, event: events.EntryAppended | events.EntryReceived) -> None:
        path = ["nodes", event.node, "replicas", event.shard, "log"]
        log = self.document.append(path, shown_entry(event.entry))
        most = _entries_per_log(self.document.entries_shown, len(self.state["leaders"]))
        if len(log) > most:
            self.document.drop_first(path, most // 2)

    def _inside(self, entry: LogEntry, value: Computed) -> Document:
        as_result = "bytes" if family_of(self.state["settings"]).logs_bytes else "row"
        return {
            "operation": entry.operation, "key": entry.key, "text": str(value), "carried": value.carried,
            "form": "statement" if value.is_statement else as_result,
        }  # fmt: skip

    @on(events.EntryAppended)
    def _on_appended(self, event: events.EntryAppended) -> None:
        entry = event.entry
        if (name := str(entry.operation)) in self.state["operations"]:
            self.document.update("operations", name, {"index": entry.index, "term": entry.term})
            if type(entry.value) is Computed:
                self.document.set(["operations", name, "logged"], entry.label)
        if type(entry.value) is Computed:
            self.document.set(["computed"], self._inside(entry, entry.value))

    @on(events.LogFlushed)
    def _on_flushed(self, event: events.LogFlushed) -> None:
        self.document.set_replica(event.node, event.shard, "flushed_index", event.index)

    @on(events.CommitAdvanced)
    def _on_commit(self, event: events.CommitAdvanced) -> None:
        self.document.set_replica(event.node, event.shard, "commit_index", event.index)

    @on(events.EntryApplied, events.EntryRevealed)
    def _on_applied(self, event: events.EntryApplied | events.EntryRevealed) -> None:
        if type(event) is events.EntryApplied:
            self.document.set_replica(event.node, event.shard, "applied_index", event.index)
        if event.changed and event.key is not None:
            path = ["nodes", event.node, "replicas", event.shard, "store", event.key]
            if event.value is None:
                self.document.delete(path)
            else:
                self.document.set(path, {"value": event.value, "index": event.index, "term": event.term})

    @on(events.LogTruncated)
    def _on_truncated(self, event: events.LogTruncated) -> None:
        path = ["nodes", event.node, "replicas", event.shard]
        replica = self.document.at(path)
        log = replica["log"]
        first_index = log[0]["index"] if log else event.from_index
        self.document.keep_first([*path, "log"], max(0, event.from_index - first_index))
        if event.reason in events.ERASED:
            self.document.set([*path, "discarded"], [])
        for entry in event.entries[-DISCARDED_SHOWN:] if event.reason not in ("errant", "rebuild") else ():
            self.document.append([*path, "discarded"], {**shown_entry(entry), "reason": event.reason})
        if len(replica["discarded"]) > DISCARDED_SHOWN:
            self.document.drop_first([*path, "discarded"], len(replica["discarded"]) - DISCARDED_SHOWN)
        end = event.from_index - 1
        for mark in ("flushed_index", "commit_index"):
            self.document.set_replica(event.node, event.shard, mark, min(replica[mark], end))
        for mark in ("recycled_index", "snapshot_index"):
            if replica.get(mark, 0) > end:
                self.document.delete([*path, mark])

    @on(events.SnapshotInstalled)
    def _on_snapshot(self, event: events.SnapshotInstalled) -> None:
        """Show the newest entries behind the snapshot, which the node's own log no longer lists."""
        leader = self.state["nodes"][event.leader]["replicas"][event.shard]
        behind = [entry for entry in leader["log"] if entry["index"] <= event.index]
        self.document.set_replica(event.node, event.shard, "log", behind[-SNAPSHOT_SHOWN:])
        for mark in ("flushed_index", "commit_index", "applied_index"):
            self.document.set_replica(event.node, event.shard, mark, event.index)
        for mark in ("recycled_index", "snapshot_index"):
            self.document.set(["nodes", event.node, "replicas", event.shard, mark], event.index)

    @on(events.StoreRebuilt)
    def _on_rebuilt(self, event: events.StoreRebuilt) -> None:
        self.document.set_replica(event.node, event.shard, "applied_index", event.applied_index)
        self.document.set_replica(event.node, event.shard, "commit_index", event.commit_index)
        store = {
            key: {"value": value, "index": index, "term": term} for key, value, index, term in event.store
        }
        self.document.set_replica(event.node, event.shard, "store", store)


@cache
def _entries_per_log(entries_shown: int, shard_count: int) -> int:
    return max(entries_shown // shard_count, min(entries_shown, SHARD_ENTRIES_SHOWN))


def shown_entry(entry: LogEntry) -> Document:
    """Return an entry without its members: the nodes show who belongs to the cluster."""
    return {
        "index": entry.index, "term": entry.term, "kind": entry.kind, "key": entry.key, "value": entry.value,
        "expected": entry.expected, "operation": entry.operation, "label": entry.label,
    }  # fmt: skip
