"""A standby that connects to its primary and reports three positions (PostgreSQL: the walreceiver)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.cluster.messages import AppendEntries, NodeId
from server.cluster.protocols.primary.standby import Standby
from server.cluster.protocols.primary.streaming.signals import CloseConnection, StartReplication

if TYPE_CHECKING:
    from server.cluster.protocols.primary.replica import PrimaryReplica
    from server.cluster.simulation import Timer


class StreamingStandby(Standby):
    """A standby that shows each write once it has replayed it, whether or not the primary does."""

    def __init__(self, replica: PrimaryReplica) -> None:
        super().__init__(replica)
        self.connected_to: NodeId | None = None
        self._heard_us = 0
        self._timer: Timer | None = None

    # --- the connection ---------------------------------------------------------------------------

    def connect(self) -> None:
        """Open a new connection, and try again after each `reconnect-interval` until that works."""
        self.stop()
        self.matched_index = 0
        if self.replica.upstream is not None:
            self.replica.send(self.replica.upstream, StartReplication(self.replica.log.last_index))
            self._timer = self.machine.set_timer(self.machine.settings.reconnect_interval_us, self.connect)

    def on_closed(self, source: NodeId) -> None:
        """Connect again if the primary has closed the connection."""
        if source == self.connected_to:
            self.connected_to = None
            self.connect()

    def on_leader_heard(self) -> None:
        """Note that the connection works."""
        self._heard_us = self.machine.now_us
        if self.connected_to is None:
            self.stop()
            self.connected_to = self.replica.upstream
            self._watch()

    def _watch(self) -> None:
        """Send a silent primary a status, and give up on it after `receiver-timeout`."""
        settings, silent_us = self.machine.settings, self.machine.now_us - self._heard_us
        left_us = settings.receiver_timeout_us - silent_us
        if settings.receiver_timeout_us and left_us <= 0:
            self.connect()
            return
        if silent_us >= 2 * settings.heartbeat_us:
            self.reply()
        wait_us = left_us if 0 < left_us < settings.heartbeat_us else settings.heartbeat_us
        self._timer = self.machine.set_alarm(self.machine.now_us + wait_us, self._watch)

    def stop(self) -> None:
        """Close the connection, or stop trying to open it."""
        if self._timer is not None:
            self._timer.cancel()
        if self.connected_to is not None:
            self.replica.send(self.connected_to, CloseConnection())
            self.connected_to = None

    # --- write, flush, replay ---------------------------------------------------------------------

    def on_append_entries(self, source: NodeId, message: AppendEntries) -> None:
        """Report new entries as written, before they're flushed."""
        log = self.replica.log
        last_index = log.last_index
        super().on_append_entries(source, message)
        if log.last_index > max(last_index, log.flushed_index):
            self.reply()

    def on_applied(self) -> None:
        """Report how far this standby has replayed."""
        self.reply()

    def reply(self) -> None:
        """Report all three positions, if there's a connection."""
        if self.connected_to is not None:
            super().reply()
