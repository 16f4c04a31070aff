"""A replica's own binary log, as it goes to the servers that still point at that replica.

A server has no role that would stop it from serving them. Its binary log has only what it has applied
(`log_replica_updates`), and no commit ever waits for them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.messages import AppendEntries, AppendEntriesReply, NodeId

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.binlog.replica import BinlogReplica
    from server.simulator.cluster.simulation import Timer


class Forwarder:
    """Sends one batch at a time to each of them, and again with each heartbeat until it's answered."""

    def __init__(self, replica: BinlogReplica) -> None:
        self._replica = replica
        self._held: dict[NodeId, int] = {}
        """The end of each one's log, as far as this server knows."""
        self._awaited: set[NodeId] = set()
        self._heartbeat: Timer | None = None

    @property
    def replica_count(self) -> int:
        """The number of servers that point at this one."""
        return len(self._held)

    def send_round(self) -> None:
        """Send each of them entries or a heartbeat, for as long as there are any."""
        replica, machine = self._replica, self._replica.machine
        self.stop()
        peers = {name: replica.peer(name) for name in replica.placement.nodes if name != replica.upstream}
        self._held = {
            name: self._held.get(name, replica.applied_index)
            for name, peer in peers.items()
            if peer is not None and peer.upstream == machine.name
        }
        if self._held:
            self._heartbeat = machine.set_timer(machine.settings.heartbeat_us, self.send_round)
        for name in self._held:
            self._send(name)

    def on_connect(self, name: NodeId, last_index: int) -> None:
        """Begin after the end of a server's log."""
        self._held[name] = last_index
        self.send_round()

    def on_reply(self, name: NodeId, reply: AppendEntriesReply) -> None:
        """Go on where a server's log agrees with this one."""
        held = self._held.get(name)
        if held is not None and (
            reply.received_index > held if reply.success else reply.received_index < held
        ):
            self._held[name] = reply.received_index
            self._awaited.discard(name)
            self.send_news()

    def send_news(self) -> None:
        """Send what has been applied to those that lack it, and have answered."""
        for name, index in self._held.items():
            if index < self._replica.applied_index and name not in self._awaited:
                self._send(name)

    def _send(self, name: NodeId) -> None:
        replica, log = self._replica, self._replica.log
        if replica.is_rebuilding:
            return
        previous = min(self._held[name], replica.applied_index)
        last_index = min(replica.applied_index, previous + replica.machine.settings.batch)
        (self._awaited.add if last_index > previous else self._awaited.discard)(name)
        if previous < log.snapshot_index:
            replica.send(name, replica.snapshot())
            return
        entries = log.slice(previous + 1, last_index)
        fields = replica.term, previous, log.term_at(previous), entries, replica.commit_index
        replica.send(name, AppendEntries(*fields, last_index=log.last_index))

    def stop(self) -> None:
        """Stop the heartbeats."""
        if self._heartbeat is not None:
            self._heartbeat.cancel()
            self._heartbeat = None
