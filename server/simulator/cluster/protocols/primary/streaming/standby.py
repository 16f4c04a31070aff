"""A standby that connects to its primary and reports three positions (PostgreSQL: the walreceiver)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import ReplicationStarted, ReplicationStopped, StandbyReplaying
from server.simulator.cluster.messages import AppendEntries, InstallSnapshot, NodeId
from server.simulator.cluster.protocols.primary.standby import Standby
from server.simulator.cluster.protocols.primary.streaming.relay import Relay
from server.simulator.cluster.protocols.primary.streaming.signals import CloseConnection, StartReplication

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica
    from server.simulator.cluster.simulation import Timer


class StreamingStandby(Standby):
    """A standby that shows each write once it has replayed it, whether or not the primary does."""

    replica: StreamingReplica

    def __init__(self, replica: StreamingReplica) -> None:
        super().__init__(replica)
        self.connected_to: NodeId | None = None
        self._heard_us = 0
        self._timer: Timer | None = None
        self._timing = self._timing_now()
        self.is_replaying_first = False
        """True while it has no connection, and replays the rest of its log before it opens one."""
        self.relay: Relay | None = None
        """Its connections to other standbys, once one has asked."""
        self._backup_index: int | None = None
        """While it's copying: the end of the upstream's log when this connection began."""

    # --- the connection ---------------------------------------------------------------------------

    def connect(self) -> None:
        """Open a new connection, and try again after each `reconnect-interval` until that works.

        Recovery only asks for a connection when it runs out of log (`WaitForWALToBecomeAvailable`)."""
        replica, was_replaying = self.replica, self.is_replaying_first
        self._disconnect()
        self.matched_index, self._backup_index = 0, None
        self.is_replaying_first = replica.applied_index < replica.log.last_index
        if replica.upstream is None:
            return
        if not self.is_replaying_first:
            replica.send(
                replica.upstream, StartReplication(replica.log.last_index, replica.needs_base_backup)
            )
            self._connect_later()
        elif self.machine.settings.apply_delay_us and not was_replaying:
            replica.record(StandbyReplaying, replica.upstream)

    def _connect_later(self) -> None:
        self._timer = self.machine.set_timer(self.machine.settings.reconnect_interval_us, self.connect)

    def on_recycled(self) -> None:
        """Note that the upstream lacks the next entry. It keeps asking, like a real one, and in vain."""
        if self.is_replaying_first:
            return
        self.connected_to = None
        self._disconnect()
        self._connect_later()
        if not self.replica.lacks_log:
            self.replica.lacks_log = True
            self.replica.record(ReplicationStopped, "purged", None)

    def on_closed(self, source: NodeId) -> None:
        """Connect again if the primary has closed the connection."""
        if source == self.connected_to:
            self.connected_to = None
            self.connect()

    def on_leader_heard(self) -> None:
        """Note that the connection works."""
        self._heard_us = self.machine.now_us
        if self.connected_to is None:
            self._disconnect()
            self.connected_to = self.replica.upstream
            self._watch()

    def _timing_now(self) -> tuple[int, int]:
        return self.machine.settings.reconnect_interval_us, self.machine.settings.receiver_timeout_us

    def on_settings_changed(self) -> None:
        """Reload the configuration: a new interval or timeout applies to the wait that has begun."""
        (interval_us, timeout_us), self._timing = self._timing, self._timing_now()
        if self.connected_to is None and interval_us != self._timing[0]:
            self.connect()
        elif self.connected_to is not None and self._timer is not None and timeout_us != self._timing[1]:
            self._timer.cancel()
            self._watch()
        if self.relay is not None:
            self.relay.on_settings_changed()

    def _watch(self) -> None:
        """Send a silent primary a status, and give up on it after `receiver-timeout`."""
        settings, clock, now_us = self.machine.settings, self.machine.clock, self.machine.now_us
        limit_us = clock.due_us(self._heard_us, settings.receiver_timeout_us)
        if settings.receiver_timeout_us and limit_us <= now_us:
            self.connect()
            return
        if self.machine.elapsed_us(self._heard_us) >= 2 * settings.heartbeat_us:
            self.reply()
        next_us = clock.due_us(now_us, settings.heartbeat_us)
        self._timer = self.machine.set_alarm(
            limit_us if now_us < limit_us < next_us else next_us, self._watch
        )

    def stop(self) -> None:
        """Close all connections."""
        self._disconnect()
        self.stop_relay()

    def stop_relay(self) -> None:
        """Close the connections of other standbys."""
        if self.relay is not None:
            self.relay.stop()
            self.relay = None

    def on_connect(self, standby: NodeId, request: StartReplication) -> None:
        """Pass this log on to another standby, unless that's where it comes from. A server doesn't run
        until its base backup is complete."""
        if standby != self.replica.upstream and not self.replica.is_copying:
            self.relay = self.relay or Relay(self)
            self.relay.on_connect(standby, request.last_index, request.needs_base_backup)

    def _disconnect(self) -> None:
        """Close the connection, or stop trying to open it."""
        if self._timer is not None:
            self._timer.cancel()
        if self.connected_to is not None:
            self.replica.send(self.connected_to, CloseConnection())
            self.connected_to = None

    # --- write, flush, replay ---------------------------------------------------------------------

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Report new entries as written, before they're flushed."""
        if self.is_replaying_first:  # It's from an earlier connection.
            self.replica.send(source, CloseConnection())
            return
        log = self.replica.log
        last_index = log.last_index
        if self.replica.is_copying and self._backup_index is None:
            self._backup_index = message.last_index
        super().on_append_entries(source, message)
        if log.last_index > max(last_index, log.flushed_index):
            self.reply()
        if self.matched_index >= message.previous_index and not self.has_diverged:
            self._on_copied(source)

    def on_install_snapshot(self, source: NodeId, message: InstallSnapshot) -> None:
        """Take over a base backup."""
        if not self.is_replaying_first:
            super().on_install_snapshot(source, message)
            if not self.has_diverged:
                self._on_copied(source)

    def _on_copied(self, source: NodeId) -> None:
        replica = self.replica
        replica.needs_base_backup = False
        if replica.lacks_log:
            replica.lacks_log = False
            replica.record(ReplicationStarted, source)
        self._check_backup()

    def _check_backup(self) -> None:
        replica, index = self.replica, self._backup_index
        if replica.is_copying and index is not None and replica.applied_index >= index:
            replica.end_copy(index)

    def readable_index(self) -> int:
        """Show a base backup's rows at once: `apply-delay` only holds back what comes after it."""
        replica, index = self.replica, self._backup_index
        if replica.is_copying and (index is None or replica.applied_index < index):
            return replica.applied_index + 1
        return super().readable_index()

    def on_flushed(self) -> None:
        """Report the flush, and pass the entries on, whether or not they've been replayed."""
        super().on_flushed()
        if self.relay is not None:
            self.relay.on_flushed()

    def on_applied(self) -> None:
        """Report how far this standby has replayed, or connect if that was the end of its log."""
        self._check_backup()
        if self.is_replaying_first and self.replica.applied_index == self.replica.log.last_index:
            self.connect()
        self.reply()

    def reply(self) -> None:
        """Report all three positions, if there's a connection."""
        if self.connected_to is not None:
            super().reply()
