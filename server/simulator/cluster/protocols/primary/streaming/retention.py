"""How much of its log a server keeps: replication slots, and the disk that they can fill.

The rules are those of `KeepLogSeg` and `InvalidateObsoleteReplicationSlots`, with a checkpoint after every
write.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import LogRetained
from server.simulator.cluster.messages import NodeId

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica


class Retention:
    """One server's slots. They're on its disk, and no other server has a copy."""

    def __init__(self, replica: StreamingReplica) -> None:
        self._replica = replica
        self.slots: dict[NodeId, int | None] = {}
        """For each standby, the index after which the log is kept; None once the slot is lost."""
        self._recorded: tuple[int, tuple[tuple[NodeId, int | None], ...]] = (0, ())

    @property
    def kept_count(self) -> int:
        """How many of its newest entries the log has to keep."""
        settings, last_index = self._replica.machine.settings, self._replica.log.last_index
        needed = max((last_index - index for index in self.slots.values() if index is not None), default=0)
        return max(settings.keep_log, min(needed, settings.slot_limit or needed))

    @property
    def is_full(self) -> bool:
        """True if the disk has no room for another entry."""
        return 0 < self._replica.machine.settings.disk_size <= len(self._replica.log.entries)

    def confirm(self, standby: NodeId, flushed_index: int) -> None:
        """Move a standby's slot to what it has on disk. That revives a lost slot, as in PostgreSQL 15."""
        if self.slots[standby] != flushed_index >= self._replica.log.snapshot_index:
            self.slots[standby] = flushed_index
            self._replica.recycle()

    def review(self, is_missed: bool = False) -> None:
        """Give up the slots whose entries are gone, and record what has changed if anybody could care.

        `is_missed` says that a standby has just asked for a recycled entry.
        """
        recycled_index = self._replica.log.snapshot_index
        for standby, index in self.slots.items():
            if index is not None and index < recycled_index:
                self.slots[standby] = None
        # In any other case, the event would shift the positions in older links.
        if is_missed or self.slots or self._recorded != (0, ()) or self._replica.machine.settings.disk_size:
            retained = recycled_index, tuple(sorted(self.slots.items()))
            if retained != self._recorded:
                self._recorded = retained
                self._replica.record(LogRetained, *retained)
