"""The source's side of semi-sync on a replica, which got it by name: `set replication semi-sync on C`.

The applier's commits go into the replica's own binary log, so they wait for an acknowledgement like any
other. Without replicas of its own, the first one waits for the whole timeout, and then semi-sync falls back.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.events import ApplierBlocked, ApplierFellBack

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.binlog.replica import BinlogReplica
    from server.simulator.cluster.simulation import Timer


class ApplierWait:
    """One applier's wait for an acknowledgement that nobody sends."""

    def __init__(self, replica: BinlogReplica) -> None:
        self._replica = replica
        self.is_waiting = False
        self._has_fallen_back = False
        self._timeout: Timer | None = None

    @property
    def is_enabled(self) -> bool:
        """True if this node's own setting is semi-sync. The cluster's only applies to the source."""
        machine = self._replica.machine
        return "replication" in machine.overrides and machine.settings.replication == "semi-sync"

    def is_due(self, replica_count: int) -> bool:
        """Return whether the next commit has to wait, if this many servers copy this one."""
        if not self.is_enabled or self.is_waiting or self._has_fallen_back:
            return False
        return replica_count < self._replica.machine.settings.semi_sync_followers

    def begin(self) -> None:
        """Hold the applier up."""
        machine = self._replica.machine
        timeout_us = machine.settings.semi_sync_timeout_us
        self.is_waiting = True
        cause = machine.simulation.cause
        machine.blame(self._replica.record(ApplierBlocked, timeout_us))
        if timeout_us:
            self._timeout = machine.set_timer(timeout_us, partial(self._fall_back, timeout_us))
        machine.blame(cause)

    def _fall_back(self, waited_us: int) -> None:
        self.is_waiting, self._has_fallen_back, self._timeout = False, True, None
        self._replica.record(ApplierFellBack, waited_us)
        self._replica.apply()

    def reset(self) -> None:
        """End the wait and forget a fallback, as turning semi-sync off does."""
        if self._timeout is not None:
            self._timeout.cancel()
        self.is_waiting, self._has_fallen_back, self._timeout = False, False, None
