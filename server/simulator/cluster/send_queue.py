"""The writes that a leader has in its log, but hasn't sent to its followers yet.

A real leader's sender runs behind its commits, usually by a millisecond or so. What it hasn't sent when the
leader dies is on no other machine: that's how asynchronous replication loses acknowledged writes.
"""

from __future__ import annotations

import sys
from collections import deque
from typing import TYPE_CHECKING

from server.simulator.cluster.events import CopiesQueued, CopiesReleased
from server.simulator.cluster.messages import LogEntry

if TYPE_CHECKING:
    from server.simulator.cluster.role import LeaderRole
    from server.simulator.cluster.simulation import Timer


class SendQueue:
    """Holds each client's write back for `send-delay`. Other entries only wait behind such a write."""

    __slots__ = ("_leader", "_timer", "_waiting", "sendable_index")

    def __init__(self, leader: LeaderRole) -> None:
        self._leader = leader
        self.sendable_index = sys.maxsize
        """No entry after this one may be sent yet."""
        self._waiting: deque[tuple[LogEntry, int]] = deque()
        """Each entry with the time at which it may leave, oldest first."""
        self._timer: Timer | None = None

    def add(self, entry: LogEntry) -> bool:
        """Queue a write that was just appended. Return False if it needn't wait."""
        machine = self._leader.machine
        if not machine.settings.send_delay_us and not self._waiting:
            return False
        leaves_at_us = machine.clock.due_us(machine.now_us, machine.settings.send_delay_us)
        if self._waiting:
            leaves_at_us = max(leaves_at_us, self._waiting[-1][1])
        self._waiting.append((entry, leaves_at_us))
        cause = machine.simulation.cause
        machine.blame(self._leader.replica.record(CopiesQueued, entry.index, leaves_at_us))
        if self._timer is None:
            self._wait_for_oldest()
        machine.blame(cause)
        return True

    def _wait_for_oldest(self) -> None:
        entry, leaves_at_us = self._waiting[0]
        self.sendable_index = entry.index - 1
        self._timer = self._leader.machine.set_alarm(leaves_at_us, self._on_timer)

    def _on_timer(self) -> None:
        self._release(max(self._waiting[0][1], self._leader.machine.now_us))

    def release_all(self) -> None:
        """Send everything now, as a leader does before a planned stop."""
        if self._waiting:
            self._release(self._waiting[-1][1])

    def _release(self, due_us: int) -> None:
        entries = []
        while self._waiting and self._waiting[0][1] <= due_us:
            entries.append(self._waiting.popleft()[0])
        self.stop()
        if self._waiting:
            self._wait_for_oldest()
        else:
            self.sendable_index = sys.maxsize
        self._leader.machine.blame(self._leader.replica.record(CopiesReleased, entries[-1].index))
        self._leader.on_released(tuple(entries))

    def stop(self) -> None:
        """Cancel the timer."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
