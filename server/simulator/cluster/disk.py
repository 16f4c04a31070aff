"""A machine's disk, shared by its replicas: it does one flush at a time.

Everything that arrives during a flush shares the next one, and so becomes durable together (group commit).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import DiskStalled

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.replica import Replica
    from server.simulator.cluster.simulation import Timer


class Disk:
    """The disk of one machine. Killing the machine ends the flush in progress; its entries aren't durable."""

    __slots__ = ("_began_us", "_flush", "_is_stalled", "_targets", "_waiting", "machine")

    def __init__(self, machine: Node) -> None:
        self.machine = machine
        self._flush: Timer | None = None
        self._began_us = 0
        self._is_stalled = False
        self._targets: dict[Replica, int] = {}
        """The last entry of each replica that the flush in progress includes."""
        self._waiting: dict[Replica, None] = {}
        """Replicas that have asked for a flush since it began."""

    def flush(self, replica: Replica) -> None:
        """Make everything durable that this replica has received, once the flush in progress is over."""
        if self._flush is None and not self._waiting:
            if replica.log.flushed_index < replica.log.last_index:
                self._write({replica: replica.log.last_index})
            return
        self._waiting[replica] = None
        if self._flush is None:
            self._begin()

    @property
    def is_stalled(self) -> bool:
        """True if the flush in progress has been noticed to stall."""
        return self._is_stalled and self._flush is not None

    def notice_stall(self) -> bool:
        """Return whether the flush in progress has taken more than a heartbeat, and record that once."""
        machine = self.machine
        if self._flush is None or machine.elapsed_us(self._began_us) <= machine.settings.heartbeat_us:
            return False
        if not self._is_stalled:
            self._is_stalled = True
            machine.record(DiskStalled(machine.name))
        return True

    def _begin(self) -> None:
        waiting, self._waiting, targets = self._waiting, {}, {}
        for replica in waiting:
            last_index = replica.log.last_index
            if replica.log.flushed_index < last_index:
                targets[replica] = last_index
        if targets:
            self._write(targets)

    def _write(self, targets: dict[Replica, int]) -> None:
        self._targets = targets
        settings = self.machine.settings
        if delay_us := settings.flush_us:
            self._began_us, self._is_stalled = self.machine.now_us, False
            self._flush = self.machine.set_timer(delay_us, self._finish)
            if settings.blocking_flush and delay_us > settings.heartbeat_us:
                for replica, index in targets.items():
                    replica.role.on_blocking_flush(index)
        else:
            self._finish()

    def _finish(self) -> None:
        self._flush = None
        targets, self._targets = self._targets, {}
        for replica, index in targets.items():
            replica.on_flushed(index)
        if self._waiting and self._flush is None:
            self._begin()
        for replica in targets:
            replica.apply()

    def forget(self, replica: Replica, index: int) -> None:
        """Leave a replica out of the flush in progress if that includes the entry at `index`, which no longer
        exists: the flush must not mark a new one as durable."""
        if self._targets.get(replica, 0) < index:
            return
        del self._targets[replica]
        if not self._targets and self._flush is not None:
            self._flush.cancel()
            self._flush = None

    def release(self, replica: Replica) -> None:
        """Leave a replica out of all flushes."""
        self._targets.pop(replica, None)
        self._waiting.pop(replica, None)
