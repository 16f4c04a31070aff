"""Global transaction IDs (GTIDs), errant transactions and stopped replicas, for the visible state.

MySQL numbers each server's transactions separately, and a node has a set of them: `A:1-3,B:1`, with letters
in place of UUIDs. MariaDB numbers them all in one sequence, and a node has a position: `0-2-4` is domain 0,
server 2, number 4.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.observers.view.logs import shown_entry
from server.observers.view.messages import SignalFold
from server.simulator.cluster import events
from server.simulator.cluster.messages import LogEntry, NodeId
from server.simulator.cluster.settings import NODE_LETTERS

ERRANT_SHOWN = 50


class GtidRange(NamedTuple):
    """Transactions that one server wrote, with consecutive numbers."""

    origin: NodeId
    first: int
    last: int


@dataclass(slots=True)
class GtidLog:
    """The IDs of a log's entries, in order."""

    ranges: list[GtidRange] = field(default_factory=list)

    def add(self, gtid: GtidRange) -> None:
        """Add IDs at the end."""
        if self.ranges and (self.ranges[-1].origin, self.ranges[-1].last + 1) == (gtid.origin, gtid.first):
            gtid = self.ranges.pop()._replace(last=gtid.last)
        self.ranges.append(gtid)

    def up_to(self, index: int) -> GtidLog:
        """Return the IDs of the first `index` entries."""
        kept = GtidLog()
        for origin, first, last in self.ranges:
            if index > 0:
                kept.add(GtidRange(origin, first, min(last, first + index - 1)))
            index -= last - first + 1
        return kept

    def at(self, index: int) -> list[GtidRange]:
        """Return the ID of one entry, if there is one."""
        return [each._replace(first=each.last) for each in self.up_to(index).ranges[-1:]]


@dataclass(slots=True)
class NodeGtids:
    """The transactions of one node."""

    log: GtidLog = field(default_factory=GtidLog)
    applied_index: int = 0
    errant: dict[int | None, tuple[GtidRange, LogEntry]] = field(default_factory=dict)
    """By operation."""
    errant_ranges: list[GtidRange] = field(default_factory=list)
    newest: list[GtidRange] = field(default_factory=list)
    """The last transaction that it applied, if any."""


class Gtids:
    """Gives each transaction its ID, from events alone."""

    def __init__(self, style: str) -> None:
        self._is_sets = style == "sets"
        self._nodes: defaultdict[NodeId, NodeGtids] = defaultdict(NodeGtids)
        self._terms: defaultdict[int, GtidLog] = defaultdict(GtidLog)
        """The log of each term's leader, as it was at its last write."""

    def observe(self, event: Any) -> dict[str, Any]:
        """Take in one of `GTID_EVENTS`. Return fields of its node's replica; `errant` lists entries."""
        match event:
            case events.ReplicationStopped():
                return {"stopped": event.reason}
            case events.StandbyDiverged():
                return {"stopped": "diverged"}
            case events.ReplicationStarted() | events.LeaderStarted():
                return {"stopped": None}
            case events.NodeAdded():
                return {"gtids": {"retrieved": "", "executed": ""}, "errant": [], "stopped": None}
        node, fields = self._nodes[event.node], dict[str, Any]()
        errant_count = len(node.errant)
        self._fold(node, event)
        if len(node.errant) != errant_count:
            node.errant_ranges = _merged(gtid for gtid, _ in node.errant.values())
            fields["errant"] = [entry for _, entry in node.errant.values()][-ERRANT_SHOWN:]
        if self._is_sets:
            executed = _as_set([*node.log.up_to(node.applied_index).ranges, *node.errant_ranges])
            return fields | {"gtids": {"retrieved": _as_set(node.log.ranges), "executed": executed}}
        retrieved = _as_position(node.log.ranges)
        return fields | {"gtids": {"retrieved": retrieved, "executed": _as_position(node.newest)}}

    def _fold(self, node: NodeGtids, event: events.Event) -> None:
        match event:
            case events.EntryAppended():
                known = node.errant.get(event.entry.operation)
                node.log.add(known[0] if known else self._issue(event.node, node, event.entry.index))
                self._terms[event.entry.term] = node.log.up_to(event.entry.index)
            case events.EntryReceived():
                node.log = self._terms[event.entry.term].up_to(event.entry.index)
            case events.SnapshotInstalled():
                node.log, node.applied_index = self._terms[event.term].up_to(event.index), event.index
                node.newest = node.log.at(event.index)
            case events.EntryApplied():
                node.applied_index, node.newest = event.index, node.log.at(event.index)
                if any(_includes(each, gtid) for each in node.errant_ranges for gtid in node.newest):
                    node.errant = {key: row for key, row in node.errant.items() if row[0] not in node.newest}
            case events.ErrantWritten():
                node.newest = [self._issue(event.node, node, node.applied_index)]
                node.errant[event.entry.operation] = node.newest[0], event.entry
            case events.LogTruncated():
                if event.reason == "errant":
                    aside = {each.operation: (node.log.at(each.index)[0], each) for each in event.entries}
                    node.errant = aside | node.errant
                elif event.reason in events.ERASED:
                    node.errant, node.newest = {}, []
                node.log = node.log.up_to(event.from_index - 1)
                node.applied_index = min(node.applied_index, event.from_index - 1)

    def _issue(self, name: NodeId, node: NodeGtids, index: int) -> GtidRange:
        """Return the ID of a transaction that a node writes after the entry at `index`."""
        known = (*node.log.up_to(index).ranges, *node.errant_ranges)
        number = 1 + max((each.last for each in known if each.origin == name or not self._is_sets), default=0)
        return GtidRange(name, number, number)


GTID_EVENTS = frozenset({
    events.NodeAdded, events.LeaderStarted, events.StandbyDiverged, events.ReplicationStarted,
    events.ReplicationStopped, events.EntryAppended, events.EntryReceived, events.EntryApplied,
    events.ErrantWritten, events.LogTruncated, events.SnapshotInstalled,
})  # fmt: skip


class GtidFold(Fold):
    """Keeps each replica's `gtids`, `errant` and `stopped` up to date."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._gtids = Gtids(self.state["settings"]["transaction-ids"])

    @on(*GTID_EVENTS)
    def _on_event(self, event: Any) -> None:
        for name, value in self._gtids.observe(event).items():
            shown = list(map(shown_entry, value)) if name == "errant" else value
            self.document.set(["nodes", event.node, "replicas", 0, name], shown)


FOLDS = (SignalFold, GtidFold)


def _includes(outer: GtidRange, inner: GtidRange) -> bool:
    return outer.origin == inner.origin and outer.first <= inner.first <= outer.last


def _merged(ranges: Iterable[GtidRange]) -> list[GtidRange]:
    ordered = GtidLog()
    for each in sorted(ranges):
        ordered.add(each)
    return ordered.ranges


def _as_set(ranges: Iterable[GtidRange]) -> str:
    texts: dict[NodeId, str] = {}
    for origin, first, last in _merged(ranges):
        texts[origin] = texts.get(origin, origin) + (f":{first}" if first == last else f":{first}-{last}")
    return ",".join(texts.values())


def _as_position(ranges: list[GtidRange]) -> str:
    return f"0-{NODE_LETTERS.index(ranges[-1].origin) + 1}-{ranges[-1].last}" if ranges else ""
