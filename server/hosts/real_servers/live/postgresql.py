"""Watches PostgreSQL: commits in each primary's WAL files, the replication stream, and its own views."""

from __future__ import annotations

import struct
from bisect import bisect_right
from functools import partial
from pathlib import Path

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.live.journal import Report
from server.hosts.real_servers.live.mirror import MirroredNode
from server.hosts.real_servers.live.streams import MERGED, Passing, Stream
from server.hosts.real_servers.live.wal import WalCommit, WalReader, newest_timeline
from server.hosts.real_servers.live.watcher import PollWatcher, appointment
from server.hosts.real_servers.postgresql import PostgresqlCluster, Row
from server.simulator.cluster import commands
from server.simulator.cluster.acknowledge import Condition, SenderRow
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import SemiSyncAdjusted, SendersChanged, StandbyDiverged
from server.simulator.cluster.messages import Address, AppendEntriesReply, LogEntry, NodeId

LAST_POSITION = 2**64 - 1
SENDERS = """
select distinct on (1) upper(application_name), state, sync_state,
       sent_lsn - '0/0', write_lsn - '0/0', flush_lsn - '0/0', replay_lsn - '0/0'
from pg_stat_replication where state in ('catchup', 'streaming') and flush_lsn is not null
order by 1, backend_start desc
"""
RECEIVER = """
select pg_last_wal_receive_lsn() - '0/0', pg_last_wal_replay_lsn() - '0/0',
       (select received_tli from pg_stat_wal_receiver where status = 'streaming')
"""


class PostgresqlWatcher(PollWatcher):
    """An entry is a commit record. A node has it once its position (LSN) is past that record's end."""

    seen = (
        PollWatcher.seen[0],
        "Each commit and its time, in the primary's WAL files.",
        "WAL, keepalives and replies as they pass: every link has a proxy that reads the stream.",
        "How far each standby has written, flushed and replayed, from its replies and from polls.",
    )
    inferred = (
        "When a request arrived and its answer left.",
        "When the primary flushed a commit, and when its readers could see it.",
        "Which entries a crash or pg_rewind discarded.",
    )
    unseen = (
        "The bytes that wait in a paused node's socket.",
        "A power failure: kill ends the processes, and the operating system keeps what they wrote.",
        MERGED,
    )
    load_per_second_max = 1_000
    sees_order = True

    cluster: PostgresqlCluster

    def begin(self, cluster: RealCluster) -> None:
        """Start reading the primary's WAL at its present end."""
        assert isinstance(cluster, PostgresqlCluster)
        self.cluster, primary = cluster, cluster.nodes[0]
        ((position,),) = cluster.query(primary, "select pg_current_wal_insert_lsn() - '0/0'")
        self._readers = {primary: WalReader(self._folder(primary), 1, int(position))}
        """One for each primary, dead or alive."""
        self._ends: dict[LogEntry, int] = {}
        """The position after each entry's record."""
        self._committed_us = 0
        self._senders: dict[NodeId, list[Row]] = {}
        super().begin(cluster)

    def _folder(self, name: NodeId) -> Path:
        return self.cluster.scratch.root / name / "pg_wal"

    def index_at(self, log: list[LogEntry], position: int | None) -> int:
        """Return the last entry of a log that ends by a position."""
        return bisect_right(
            log, int(position or 0), key=lambda entry: self._ends.get(entry, LAST_POSITION + 1)
        )

    # --- the WAL ------------------------------------------------------------------------------------

    def report_files(self) -> None:
        """Report each primary's new commits, in the order of its WAL."""
        for name, reader in self._readers.items():
            node, end = self.mirror.nodes[name], None
            for commit in reader.commits():
                # A converted timestamp can be early, and an entry before its request would count as lost.
                earliest_us = max(self._committed_us, self.exchanges.started_us.get(commit.operation, 0))
                self._committed_us = max(earliest_us, self.journal.from_wall_us(commit.wall_us))
                self.journal.post(partial(self._on_commit, node, commit), self._committed_us)
                end = commit.end
            if end is not None:
                self.journal.post(partial(self._on_written, node, end))

    def _on_commit(self, node: MirroredNode, commit: WalCommit) -> None:
        self._ends[self.exchanges.entry(node, commit.operation, is_inferred=False)] = commit.end

    def _on_written(self, node: MirroredNode, position: int) -> None:
        self.mirror.flush(node, self.index_at(node.log, position), is_inferred=True)

    def on_acknowledged(self, node: MirroredNode, entry: LogEntry, operation: RealOperation) -> None:
        """Make the write visible. With `synchronous_commit = off`, it may not be in the files yet."""
        if entry in self._ends:
            self.mirror.flush(node, entry.index, is_inferred=True)
        self.mirror.reveal(node, entry)

    def on_killed(self, node: MirroredNode) -> None:
        """Lose the commits that never reached the files."""
        self._senders.pop(node.name, None)
        self._on_written(node, LAST_POSITION)
        self.mirror.truncate(node, node.flushed_index, "crash")

    def holders(self, leader: MirroredNode, entry: LogEntry) -> list[NodeId]:
        """Return the standbys whose replies have told the primary that they have an entry."""
        return leader.confirming(entry)

    # --- commands -----------------------------------------------------------------------------------

    def report_command(self, command: Command, began_us: int) -> None:
        """Report promotions, rewinds and new upstreams. Only commands cause those in PostgreSQL."""
        upstreams, nodes, at_us = self.cluster.upstreams, self.mirror.nodes, began_us
        rewound = self.cluster.one(command.node) if isinstance(command, commands.Rewind) else None
        self._readers.pop(rewound or "", None)  # Its files are now a copy of another node's.
        self.report_files()
        reason = "hand-over" if isinstance(command, commands.Switchover) else "operator"
        reports = [partial(self._on_upstream, nodes[name], each, reason) for name, each in upstreams.items()]
        for name, node in nodes.items():
            if name in upstreams:
                self._readers.pop(name, None)
            elif name not in self._readers:
                self._readers[name], wall_us = newest_timeline(self._folder(name))
                at_us = max(began_us, self.journal.from_wall_us(wall_us))
                reports.append(partial(self._on_promoted, node, self._readers[name].position, command))
            else:
                reports.append(partial(self._on_primary_running, node))
        if rewound is not None:
            reports.append(partial(self._on_rewound, nodes[rewound]))
            self.journal.post(reports[-1])  # Once more, for what the primary wrote in the meantime.
        for report in reports:
            self.journal.post(partial(self.as_effect, report), at_us)

    def _on_upstream(self, node: MirroredNode, upstream: NodeId | None, reason: str) -> None:
        is_new = upstream != node.leader
        self.mirror.follow(node, upstream, reason)
        if is_new and upstream is not None and self._has_diverged(node):
            index = node.shared_index(self.mirror.nodes[upstream].log) + 1
            self.journal.record(StandbyDiverged(node.name, 0, upstream, index), is_inferred=True)

    def _has_diverged(self, node: MirroredNode) -> bool:
        """Return whether a standby has entries from an older timeline that its primary lacks."""
        primary = self.mirror.nodes[node.leader or node.name]
        return node.term < primary.term and node.shared_index(primary.log) < len(node.log)

    def _on_promoted(self, node: MirroredNode, position: int, command: Command) -> None:
        self.note_positions(node, position, position, position)
        self._senders.pop(node.name, None)
        self.as_effect(partial(self.mirror.lead, node, appointment(command)))
        self._ends[self.mirror.mark_term(node)] = position + 1  # The end-of-recovery record begins there.
        self.reach(node, node.log, len(node.log), is_inferred=True)

    def _on_primary_running(self, node: MirroredNode) -> None:
        if node.state == "up" and not node.is_leader:
            self.mirror.apply(node, len(node.log), is_inferred=True)
            self.mirror.lead(node, "resumed")

    def _on_rewound(self, node: MirroredNode) -> None:
        self.mirror.truncate(node, node.shared_index(self.mirror.newest.log), "rewind")
        # pg_rewind copies the primary's WAL, so these entries don't pass the proxy.
        self.mirror.offer(node, self.mirror.newest.log, len(self.mirror.newest.log))

    # --- the stream and the polls -------------------------------------------------------------------

    def tap(self, source: Address, target: Address, is_from_caller: bool) -> WalStream:
        """Read every connection: only standbys call other nodes."""
        return WalStream(self, source, target, is_from_caller)

    def note_positions(self, node: MirroredNode, written: int, flushed: int, replayed: int) -> None:
        """Note how far a standby has come."""
        self.mirror.receive(node, self.index_at(node.source, max(written, replayed)))
        self.journal.cause = node.offered_by
        self.mirror.flush(node, self.index_at(node.log, max(flushed, replayed)))
        self.mirror.apply(node, self.index_at(node.log, replayed))

    def poll(self, node: MirroredNode) -> Report:
        """Ask a standby for its positions, or a primary for its standbys."""
        if node.name in self.cluster.upstreams:
            return partial(self._on_standby_polled, node, *self.cluster.query(node.name, RECEIVER)[0])
        # A commit can end without its client hearing of it.
        hidden = [each.operation for each in node.log[node.applied_index :]]
        if self.is_busy:
            hidden = [number for number in hidden if number not in self.exchanges.open]
        asking = "select operation from writes where operation = any(%s)"
        visible = self.cluster.query(node.name, asking, hidden) if hidden else []
        return partial(self._on_primary_polled, node, self.cluster.query(node.name, SENDERS), visible)

    def _on_standby_polled(
        self, node: MirroredNode, flushed: int | None, replayed: int | None, timeline: int | None
    ) -> None:
        self.note_positions(node, flushed or 0, flushed or 0, replayed or 0)
        self.journal.cause = None
        upstream = node.leader if timeline and not self._has_diverged(node) else None
        if upstream in self._readers and self._readers[upstream].timeline == timeline:
            self.mirror.enter_term(node, self.mirror.nodes[upstream].term)
        more = "I'm streaming from {peers}." if upstream else "I'm not streaming."
        self.mirror.believe(node, upstream, filter(None, [upstream]), more)

    def _on_primary_polled(self, node: MirroredNode, senders: list[Row], visible: list[Row]) -> None:
        for entry in sorted(self.mirror.entries[number][0] for (number,) in visible):
            self.mirror.reveal(node, entry)
        # A diverged standby is listed for a moment each time it tries again.
        senders = [row for row in senders if not self._has_diverged(self.mirror.nodes[row[0]])]
        # Drawn replies keep the positions up to date, but heavy traffic may end with one that wasn't drawn.
        if self._senders.get(node.name) != (states := [(*row[:3], self.is_busy) for row in senders]):
            self._senders[node.name] = states
            rows = [
                SenderRow._make((*row[:3], *(self.index_at(node.log, each) for each in row[3:])))
                for row in senders
            ]
            self.journal.record(SendersChanged(node.name, 0, tuple(rows)))
            chosen = tuple(row.standby for row in rows if row.sync_state == "sync")
            has_spare = any(row.sync_state == "potential" for row in rows)
            self.journal.record(
                SemiSyncAdjusted(node.name, 0, Condition(len(chosen), chosen) if has_spare else None)
            )
        self.mirror.believe(node, node.name, [row[0] for row in senders], "I'm streaming to {peers}.")


class WalStream(Stream):
    """One direction of the streaming replication protocol (PostgreSQL manual, Frontend/Backend Protocol)."""

    watcher: PostgresqlWatcher

    def __init__(
        self, watcher: PostgresqlWatcher, source: NodeId, target: NodeId, is_from_caller: bool
    ) -> None:
        super().__init__(watcher, source, target)
        self.buffer += b"\0" * is_from_caller  # The startup message is the only one without a type byte.

    def take_packet(self) -> bytes | None:
        """Return a message: its type, its length, and its body."""
        return self.take(1 + int.from_bytes(self.buffer[1:5], "big")) if len(self.buffer) >= 5 else None

    def read(self, packet: bytes) -> Passing | None:
        """Read XLogData, keepalives and status updates. WAL without a commit is drawn as a keepalive."""
        node, index_at, kind = self.source, self.watcher.index_at, packet[:1] + packet[5:6]
        if kind in (b"dw", b"dk"):
            (start,) = struct.unpack_from(">Q", packet, 6)
            end = start + len(packet) - 30 if kind == b"dw" else start
            return self.carrying(index_at(node.log, start), index_at(node.log, end))
        if kind != b"dr" or self.is_crowded:
            return None
        positions = struct.unpack_from(">QQQ", packet, 6)
        self.watcher.note_positions(node, *positions)
        shared_index = node.shared_index(self.target.log)
        written, flushed, replayed = (min(shared_index, index_at(node.log, each)) for each in positions)
        return AppendEntriesReply(node.term, True, written, flushed, replayed, 0)
