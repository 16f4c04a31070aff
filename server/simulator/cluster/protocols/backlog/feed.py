"""The sending side of replication: a node's connections to the replicas that copy it."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.events import ReplicasCounted, ResyncStarted
from server.simulator.cluster.limits import BACKLOG_ENTRY_BYTES, MILLISECOND, SECOND
from server.simulator.cluster.messages import LogEntry, NodeId
from server.simulator.cluster.protocols.backlog.messages import (
    ConnectionReset,
    OffsetReport,
    Psync,
    Resync,
    StreamedWrites,
)

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.backlog.replica import BacklogReplica

RETRANSMIT_US = 200 * MILLISECOND
"""The shortest time after which TCP sends lost bytes again."""
BACKLOG_BYTES_MIN = 2**14
"""Redis accepts a smaller `repl-backlog-size`, and keeps this much."""


@dataclass(slots=True)
class Downstream:
    """One connected replica."""

    connection: int
    heard_us: int
    resync: Resync | None = None
    """The answer to its `Psync`, until that's known to have arrived."""
    is_streaming: bool = False
    """False while it waits for a full copy."""
    is_online: bool = False
    """True once it counts: at once after a partial resync, and with its first report after a full one."""
    is_checking: bool = False
    applied_index: int = 0
    flushed_index: int = 0


class Feed:
    """Serves the replicas of a master, or of a replica that passes its stream on."""

    def __init__(self, replica: BacklogReplica) -> None:
        self.replica = replica
        self.machine = replica.machine
        self.links: dict[NodeId, Downstream] = {}
        self.is_refusing = False
        """True while too few replicas are good (`NOREPLICAS`)."""
        self._closed: dict[NodeId, int] = {}
        """Each replica's last connection that has ended. A late message can't open it again."""
        self._counted: tuple[tuple[NodeId, ...], tuple[NodeId, ...], int] = (), (), 0
        self._pinged_us = 0

    @property
    def _end_index(self) -> int:
        """The end of the stream. It leaves out a master's send queue, unless the snapshot includes that."""
        log = self.replica.log
        return max(log.snapshot_index, self.replica.role.sendable(log.last_index))

    # --- connecting ---------------------------------------------------------------------------------

    def on_psync(self, peer: NodeId, message: Psync) -> None:
        """Continue from the backlog (`masterTryPartialResynchronization`), or else send a copy."""
        replica, known = self.replica, self.links.get(peer)
        if known is not None and message.connection <= known.connection:
            return
        if message.connection <= self._closed.get(peer, 0) or not replica.has_stream:
            replica.send(peer, ConnectionReset(message.connection, False))
            return
        link = self.links[peer] = Downstream(message.connection, self.machine.now_us)
        reason = self._resync_reason(message)
        delay_us = 0 if reason == "backlog" else self.machine.settings.copy_delay_us
        self.machine.blame(replica.record(ResyncStarted, peer, reason, delay_us))
        if reason == "backlog":
            link.is_online = True
            self._resync(peer, link, message.last_index)
        else:
            self.machine.set_timer(delay_us, partial(self._resync, peer, link, None))
        self.count()

    def _resync_reason(self, message: Psync) -> str:
        replica, log = self.replica, self.replica.log
        ends = {replica.history: log.last_index, replica.earlier_history: replica.earlier_index}
        if not message.history or message.last_index > ends.get(message.history, -1):
            return "history"
        kept_count = max(BACKLOG_BYTES_MIN, self.machine.settings.backlog_bytes) // BACKLOG_ENTRY_BYTES
        reach_index = max(replica.backlog_index, log.snapshot_index, log.last_index - kept_count)
        return "backlog" if message.last_index >= reach_index else "behind"

    def _resync(self, peer: NodeId, link: Downstream, after_index: int | None) -> None:
        if self.links.get(peer) is not link:
            return
        replica, log = self.replica, self.replica.log
        snapshot = replica.snapshot() if after_index is None else None
        rest = log.slice((log.snapshot_index if after_index is None else after_index) + 1, self._end_index)
        link.resync = Resync(link.connection, replica.history, replica.term, snapshot, rest)
        link.is_streaming, link.heard_us = True, self.machine.now_us
        replica.send(peer, link.resync)
        self._check_later(peer, link)

    def close(self, peer: NodeId, tells: bool = True) -> None:
        """End a replica's connection."""
        connection = self._closed[peer] = self.links.pop(peer).connection
        if tells:
            self.replica.send(peer, ConnectionReset(connection, False))
        self.count()

    def close_all(self) -> None:
        """End every connection."""
        for peer in list(self.links):
            self.close(peer)

    def on_reset(self, peer: NodeId, message: ConnectionReset) -> None:
        """Forget a replica that has hung up or died."""
        if peer in self.links and self.links[peer].connection == message.connection:
            self.close(peer, tells=False)

    # --- streaming ----------------------------------------------------------------------------------

    def send(self, entries: tuple[LogEntry, ...], wants_ack: bool = False) -> None:
        """Pass new entries on to every replica."""
        for peer, link in self.links.items():
            if link.is_streaming:
                self.replica.send(peer, StreamedWrites(link.connection, entries, wants_ack))
                if entries and not link.is_checking:
                    self._check_later(peer, link)

    def _check_later(self, peer: NodeId, link: Downstream) -> None:
        network = self.machine.simulation.network
        delay_us = RETRANSMIT_US + 2 * network.latency_us(network.link(self.machine.name, peer))
        link.is_checking = True
        self.machine.set_timer(delay_us, partial(self._check, peer, link, self._end_index))

    def _check(self, peer: NodeId, link: Downstream, sent_index: int) -> None:
        """Do TCP's job: send again what the network has lost. So a short cut only delays the stream."""
        simulation, log = self.machine.simulation, self.replica.log
        if self.links.get(peer) is not link or peer not in simulation.nodes:
            return
        received_index = self.replica.peer(peer).received_over(link.connection)
        if received_index is not None:
            link.resync = None
        if received_index == self._end_index:
            link.is_checking = False
            return
        is_held = simulation.network.link(self.machine.name, peer).is_cut or simulation.network.is_by_hand
        if not is_held and simulation.nodes[peer].state != "paused":
            if link.resync is not None:
                self.replica.send(peer, link.resync)
            elif received_index is None or received_index < log.snapshot_index:
                self.close(peer)
                return
            elif received_index < sent_index:
                entries = log.slice(received_index + 1, self._end_index)
                self.replica.send(peer, StreamedWrites(link.connection, entries, True))
        self._check_later(peer, link)

    def on_report(self, peer: NodeId, message: OffsetReport) -> None:
        """Note a replica's offset."""
        link = self.links.get(peer)
        if link is None or link.connection != message.connection:
            self.replica.send(peer, ConnectionReset(message.connection, False))
            return
        link.heard_us = self.machine.now_us
        link.applied_index = max(link.applied_index, message.applied_index)
        link.flushed_index = max(link.flushed_index, message.flushed_index)
        if not link.is_online:
            link.is_online = True
            self.count()

    # --- once a second ------------------------------------------------------------------------------

    def tick(self, pings: bool) -> None:
        """Drop silent replicas, count the good ones, and send a sign of life (`replicationCron`)."""
        machine = self.machine
        for peer, link in list(self.links.items()):
            if link.is_streaming and machine.elapsed_us(link.heard_us) > machine.settings.link_timeout_us:
                self.close(peer)
        self.count()
        if pings and machine.elapsed_us(self._pinged_us) >= machine.settings.ping_interval_us:
            self._pinged_us = machine.now_us
            self.send(())

    def count(self) -> None:
        """Count the good replicas. Redis measures their lag in whole seconds (`refreshGoodSlavesCount`)."""
        settings, second = self.machine.settings, self.machine.now_us // SECOND
        connected = tuple(sorted(peer for peer, link in self.links.items() if link.is_online))
        lag_us = settings.follower_lag_us
        good = tuple(
            peer for peer in connected if second - self.links[peer].heard_us // SECOND <= lag_us // SECOND
        )
        needed = settings.min_followers if lag_us and self.replica.role.name == "leader" else 0
        self.is_refusing = len(good) < needed
        if (counted := (connected, good if needed else connected, needed)) != self._counted:
            self._counted = counted
            self.replica.record(ReplicasCounted, *counted)
