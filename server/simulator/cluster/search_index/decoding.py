"""A primary that also sends its changes to the search index (PostgreSQL 15: a logical walsender).

It sends what's on its own disk, whether or not the commit still waits for a standby. It starts at the
index's position or the slot's, whichever is later (`CreateDecodingContext`), and never compares histories.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.messages import LogEntry, NodeId, Signal
from server.simulator.cluster.protocols.primary.streaming.primary import StreamingPrimary
from server.simulator.cluster.search_index.senders import IndexSenders
from server.simulator.cluster.search_index.signals import (
    ConfirmPosition,
    DataCopy,
    DecodedChanges,
    SlotMissing,
    StartDecoding,
)

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica


class DecodingPrimary(StreamingPrimary):
    """The primary of a run with a search index."""

    standbys: IndexSenders

    def __init__(self, replica: StreamingReplica) -> None:
        super().__init__(replica)
        self.standbys = IndexSenders(self)
        self._position: int | None = None
        """The index's position once it has all that was sent; None while it isn't connected."""

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Open for writes. A run begins with the index connected."""
        if how == "initial" and self.machine.settings.search_index == "log":
            self.standbys.open(INDEX, "streaming")
        super().start(how, votes)
        if how == "initial":
            self._follow_from(0)

    def _follow_from(self, position: int) -> None:
        """Send what comes after a position. A slot that begins earlier stays, in case the copy gets lost."""
        if self.machine.settings.search_index == "log":
            slots, self._position = self.replica.retention.slots, position
            slots[INDEX] = position if (kept := slots.get(INDEX)) is None else min(kept, position)
            self.replica.recycle()

    def on_index_signal(self, message: Signal) -> None:
        """Start sending, or move the slot on and end the commits that waited for the index."""
        replica, slots = self.replica, self.replica.retention.slots
        match message:
            case StartDecoding(position=None):
                rows = tuple((key, replica.store[key][0]) for key in sorted(replica.store))
                replica.send(INDEX, DataCopy(replica.applied_index, rows))
                self._follow_from(replica.applied_index)
                self._decode()
            case StartDecoding(position=position):
                self._position = position
                self._decode(must_answer=True)
            case ConfirmPosition(position=position) if (kept := slots.get(INDEX)) is not None:
                position = min(position, replica.log.flushed_index)
                replica.retention.confirm(INDEX, max(kept, position))
                self.standbys.hear_index(position)
                if self.standbys.matches_index:
                    self._advance()

    def on_index_gone(self) -> None:
        """Close the index's connection."""
        self.standbys.close(INDEX)

    def _holders(self, index: int) -> tuple[NodeId, ...]:
        """Name the index too, if it counts and has the entry."""
        has_confirmed = self.standbys.matches_index and self.standbys.index.flushed_index >= index
        return super()._holders(index) + (INDEX,) * has_confirmed

    def has_drained(self, waited_us: int) -> bool:
        """Wait for a connected index that's behind, too. It needn't confirm the last checkpoint."""
        is_behind = self.standbys.index.flushed_index < self.replica.log.last_index
        return not (is_behind and INDEX in self.standbys.connections) and super().has_drained(waited_us)

    def on_flushed(self) -> None:
        """Send the new changes, before a commit can recycle them."""
        self._decode()
        super().on_flushed()

    def send_round(self) -> None:
        """Send the index a sign of life, too."""
        super().send_round()
        self._decode(must_answer=True)

    def _decode(self, must_answer: bool = False) -> None:
        replica, slots, previous = self.replica, self.replica.retention.slots, self._position
        if previous is None or self._is_replaying:
            return
        if (kept := slots.get(INDEX)) is None:
            self._position = None
            replica.send(INDEX, SlotMissing("slot lost" if INDEX in slots else "no slot"))
            self.machine.set_timer(0, self.on_index_gone)  # The standbys get this flush first.
            return
        position = self._position = max(previous, replica.log.flushed_index)
        self.standbys.index.next_index = position + 1
        entries = filter(self._changes_a_row, replica.log.slice(max(previous, kept) + 1, position))
        changes = tuple(each._replace(kind="write", expected=None) if each.kind == "cas" else each
                        for each in entries)  # fmt: skip
        if must_answer or position > previous:
            replica.send(INDEX, DecodedChanges(previous, position, changes))

    def _changes_a_row(self, entry: LogEntry) -> bool:
        """Return False for an empty entry or a failed `cas`. A waiting one still has its row locked."""
        replica = self.replica
        if entry.kind != "cas" or entry.key is None:
            return entry.key is not None
        if entry.index <= replica.applied_index or entry.index in replica.revealed:
            return entry.index not in replica.refused_cas
        return replica.store.get(entry.key, (None,))[0] == entry.expected
