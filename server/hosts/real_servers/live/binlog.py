"""Watches MariaDB and MySQL: polls, and the binary log as it passes each link."""

from __future__ import annotations

from functools import partial
from typing import Any

from server.hosts.real_servers.binlog import BinlogCluster
from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.live.journal import Journal, Report
from server.hosts.real_servers.live.mirror import MirroredNode
from server.hosts.real_servers.live.streams import MERGED, Passing, Stream
from server.hosts.real_servers.live.watcher import PollWatcher
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import Condition
from server.simulator.cluster.messages import Address, AppendEntries, AppendEntriesReply, LogEntry, NodeId

SEMI_SYNC = b"\xef"
"""The first byte of a semi-sync acknowledgement, and of the header that asks for one."""
XID, TABLE_MAP, WRITE_ROWS, HEARTBEATS = 16, 19, (23, 30), (27, 41)
"""Types of binary log events."""
HEADER_BYTES = 19


class BinlogWatcher(PollWatcher):
    """An entry is a transaction. A replica's log includes its relay log."""

    seen = (
        PollWatcher.seen[0],
        "Transactions, heartbeats and semi-sync acknowledgements: every link has a proxy that reads them.",
        "Which writes each node shows, and SHOW REPLICA STATUS: we ask up to 20 times a second.",
    )
    inferred = (
        "When a transaction went into the binary log: before it was sent, shown or answered.",
        "That a running replica stores what has reached it.",
        "The GTIDs, which are counted from the entries.",
    )
    unseen = (
        "When a replica flushes its relay log.",
        "A commit that waits while no replica is connected.",
        MERGED,
    )

    cluster: BinlogCluster

    def __init__(self, journal: Journal, *, has_elections: bool) -> None:
        super().__init__(journal, has_elections=has_elections)
        self.indexes: dict[tuple[NodeId, bytes], int] = {}
        """The entry that ends at each position of a source's binary log."""
        self._errors: dict[NodeId, str] = {}
        self._fallen_back: set[NodeId] = set()

    def tap(self, source: Address, target: Address, is_from_caller: bool) -> Stream:
        """Read every connection: only replicas call other nodes."""
        return (AcknowledgementStream if is_from_caller else BinlogStream)(self, source, target)

    def poll(self, node: MirroredNode) -> Report:
        """Ask a node for its writes and the state of its replication."""
        cluster, name = self.cluster, node.name
        if not cluster.leads(name):
            answers = cluster.upstreams.get(name), cluster.written(name), cluster.status(name)
            return partial(self._on_replica_polled, node, *answers)
        prefix, status = f"rpl_semi_sync_{cluster.source}_", None
        if cluster.settings[name][f"{prefix}enabled"] == "ON":
            ((_, status),) = cluster.query(name, "show status like %s", f"{prefix}status")
        return partial(self._on_source_polled, node, cluster.written(name), status)

    def _on_source_polled(self, node: MirroredNode, written: set[int], semi_sync: str | None) -> None:
        if not node.is_leader:
            self.note_written(node, written)
            self._drop_unapplied(node)
        self.note_leader(node, written)
        if (semi_sync == "OFF") != (node.name in self._fallen_back):
            self._fallen_back ^= {node.name}
            condition = Condition(0, ()) if semi_sync == "OFF" else None
            self.journal.record(events.SemiSyncAdjusted(node.name, 0, condition))
        self.mirror.believe(node, node.name, (), f"Semi-sync is {(semi_sync or 'off').lower()}.")

    def _on_replica_polled(
        self, node: MirroredNode, source: NodeId | None, written: set[int], status: dict[str, Any]
    ) -> None:
        self.note_written(node, written)
        if source != node.leader:
            self._drop_unapplied(node)
            self.mirror.follow(node, source)
        self.mirror.receive(node, node.offered_index, is_inferred=True)
        error = str(status.get("last_sql_error") or "")
        receiving = status.get(f"{self.cluster.replica}_io_running")
        if receiving == "No":
            error = error or str(status["last_io_error"])
        if error and error != self._errors.get(node.name):
            self.journal.record(events.Remark(f"{node.name} stops replicating: “{error}”"))
        self._errors[node.name] = error
        peers = [source] if source and receiving == "Yes" else []
        more = "An error has stopped me." if error else "I'm connected to {peers}."
        self.mirror.believe(node, source if peers else None, peers, more)

    def _drop_unapplied(self, node: MirroredNode) -> None:
        """Forget a relay log, as a restart or a change of source does."""
        node.offered_index = 0
        self.mirror.truncate(node, node.applied_index, "unapplied")

    def holders(self, leader: MirroredNode, entry: LogEntry) -> list[NodeId]:
        """Return the replicas that have acknowledged an entry."""
        return leader.confirming(entry)

    def on_acknowledged(self, node: MirroredNode, entry: LogEntry, operation: RealOperation) -> None:
        """Make the write visible. A source commits in the order of its binary log."""
        self.reach(node, node.log, entry.index, is_inferred=True)


class PacketStream(Stream):
    """One direction of the client/server protocol."""

    watcher: BinlogWatcher

    def take_packet(self) -> bytes | None:
        """Return a packet without its length and number."""
        packet = self.take(4 + int.from_bytes(self.buffer[:3], "little"))
        return packet and packet[4:]


class BinlogStream(PacketStream):
    """The events that a source sends a replica."""

    _is_note = False
    """True if the next row belongs to the table in which the driver notes each write's number."""
    _operation: int | None = None

    def read(self, packet: bytes) -> Passing | None:
        """Return a message for each heartbeat, and for each transaction once it's complete."""
        event = packet[3:] if packet[1:2] == SEMI_SYNC and not _is_event(packet[1:]) else packet[1:]
        if packet[:1] != b"\0" or not _is_event(event):
            return None
        kind = event[4]
        if kind == TABLE_MAP:
            self._is_note = b"\x06writes\0" in event
        elif kind in WRITE_ROWS and self._is_note:
            self._operation = int.from_bytes(event[-8:-4], "little")  # A checksum follows.
        elif kind in HEARTBEATS:
            return self.carrying(len(self.source.log), 0)
        elif kind == XID and self._operation is not None and self.source.is_leader:
            entry = self.watcher.exchanges.entry(self.source, self._operation)
            self.watcher.indexes[self.source.name, event[13:17]] = entry.index
            return self.carrying(entry.index - 1, entry.index)
        return None

    def arrive(self, message: Passing) -> None:
        """Put the entries into the relay log of a replica that's running."""
        super().arrive(message)
        if isinstance(message, AppendEntries) and self.target.state == "up":
            self.mirror.receive(self.target, self.target.offered_index, is_inferred=True)


class AcknowledgementStream(PacketStream):
    """A replica's answers to its source."""

    def read(self, packet: bytes) -> Passing | None:
        """Return a message for each semi-sync acknowledgement."""
        node, index = self.source, self.watcher.indexes.get((self.target.name, packet[1:5]))
        if packet[:1] != SEMI_SYNC or index is None:
            return None
        self.mirror.receive(node, index)
        self.journal.cause = node.offered_by
        return AppendEntriesReply(self.target.term, True, index, index, min(index, node.applied_index), 0)


def _is_event(data: bytes) -> bool:
    """Return whether bytes begin with an event header that states their length."""
    return len(data) >= HEADER_BYTES and int.from_bytes(data[9:13], "little") == len(data)
